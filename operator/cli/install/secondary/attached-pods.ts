/** The pods that an uninstallation beside another network plugin affects. */
import { type IP, kinds, type NetworkAttachment } from '../../../../src/api/index.ts';
import { counted } from '../../../../src/preview/words.ts';
import type { Api } from '../../cluster/api.ts';
import { isReserved } from '../../cluster/pod-interfaces.ts';
import { progress } from '../../report.ts';

const MAX_LISTED_PODS = 50;

/** Prints the pods that have interfaces of Subnetes. @returns the end of the sentence that asks for confirmation */
export async function listAttachedPods(api: Pick<Api, 'listAll'>): Promise<string> {
  const interfaces = new Map<string, readonly string[]>();
  for (const ip of await api.listAll<IP>(kinds.IP)) {
    const { metadata, spec, status } = ip;
    const pod = spec.target?.kind === 'Pod' ? spec.target.name : status?.pod;
    if (!pod || !spec.interface || spec.floating || !(status?.node ?? spec.node) || isReserved(ip)) continue;
    const key = `${metadata.namespace}/${pod}`;
    interfaces.set(key, [...(interfaces.get(key) ?? []), spec.interface]);
  }
  const lines = [...interfaces].map(([pod, names]) => `pod ${pod} loses ${names.join(', ')}`).sort();
  for (const line of lines.slice(0, MAX_LISTED_PODS)) progress('warning', line);
  if (lines.length > MAX_LISTED_PODS) progress('warning', '"kubectl get ips.subnetes.io -A" lists the other pods');
  const attachments = await api.listAll<NetworkAttachment>(kinds.NetworkAttachment);
  if (lines.length > 0 && attachments.some(({ spec }) => spec.provision === 'OnRequest'))
    progress(
      'warning',
      'first stop the pods and virtual machines that got their interfaces through Multus, because Multus needs the CNI plugin of Subnetes to delete them',
    );
  return `removes additional interfaces from ${counted(lines.length, 'pod')}. All pods keep eth0`;
}
