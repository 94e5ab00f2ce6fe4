/**
 * The certificate of this node's chassis. It is kept on the node, so ovn-controller starts without the API server. Key and certificate are one
 * file, which is replaced in one step; ovn-controller loads it without a restart.
 */
import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { isFromFuture, renewalTime } from '../lifetime.ts';

const ownFile = '/var/lib/ovn-chassis/chassis.pem';
const authorityFile = '/etc/ovn-certificates/nodes.crt';

/** ovn-controller can start with one that is `due`, and needs another soon. */
export type CertificateState = 'good' | 'due' | 'unusable';

/** @param own the node's file; it may be empty or damaged @param authority the certificate of the nodes' authority */
export function stateOf(own: string, authority: string, node: string, now = Date.now()): CertificateState {
  let certificate: X509Certificate;
  try {
    certificate = new X509Certificate(own);
  } catch {
    return 'unusable';
  }
  if (certificate.subject !== `CN=${node}` || Date.parse(certificate.validTo) <= now) return 'unusable';
  if (isFromFuture(own, now)) return 'unusable';
  // While the authorities are replaced, the databases may still trust the one that signed it.
  return certificate.verify(new X509Certificate(authority).publicKey) && now < renewalTime(own) ? 'good' : 'due';
}

/** Gets a certificate if the node's is in one of these states. */
async function replaceIf(states: readonly CertificateState[]): Promise<void> {
  const node = process.env.NODE_NAME ?? '';
  const own = await readFile(ownFile, 'utf8').catch(() => '');
  if (!states.includes(stateOf(own, await readFile(authorityFile, 'utf8'), node))) return;
  // Loaded only now: the check runs every minute on every node.
  const { obtainInPod } = await import('./chassis-request.ts');
  await obtainInPod(node, ownFile);
  console.log(`chassis ${node} has a new certificate`);
  if (isFromFuture(await readFile(ownFile, 'utf8')))
    console.error(
      'the new certificate is not valid yet: correct the clock of this node, or of the node of ovn-certificates',
    );
}

function complain({ message, code, path }: NodeJS.ErrnoException): void {
  const isWiped = code === 'ENOENT' && path?.startsWith(ownFile);
  const fix = isWiped ? '. Its folder on the node was deleted: delete this pod, and the next one creates it' : '';
  console.error(`no certificate for this node's chassis: ${message}${fix}`);
}

/** Before ovn-controller starts. The API server may be starting too, and the kubelet would restart the container ever later. */
export async function awaitCertificate(): Promise<void> {
  for (;;) {
    try {
      return await replaceIf(['unusable']);
    } catch (error) {
      complain(error as Error);
      await delay(5_000);
    }
  }
}

/** Once a minute. After a failure ovn-controller goes on with the certificate that it has. */
export const renewCertificate = (): Promise<void> => replaceIf(['unusable', 'due']).catch(complain);
