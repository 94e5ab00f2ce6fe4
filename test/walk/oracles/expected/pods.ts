// Connections from a pod to the addresses of pods and nodes.
import type { End } from '../../../../src/checks/routes.ts';
import { interfaceNetworks } from '../../../../src/preview/pod-network.ts';
import type { LivePod } from '../../stage/pods.ts';
import type { Family } from '../../steps/setting.ts';
import type { Cell, Path } from './cell.ts';
import { answeredBy, type View } from './view.ts';

const pathOf = {
  same: 'pod in the same Vpc',
  peering: 'pod across a peering',
  platform: 'pod by platformAccess',
} as const;

function pathAmong(view: View, pods: readonly LivePod[], relation: keyof typeof pathOf | undefined): Path {
  if (relation === 'same' && pods.some((pod) => view.isPhysical(pod))) return 'pod on a physical network';
  if (relation === 'same' && pods.some(({ machine }) => machine)) return 'virtual machine';
  return relation ? pathOf[relation] : 'pod of an unrelated Vpc';
}

/** Pods of several tenants can have the same address. */
export function toPods(view: View, client: LivePod, family: Family): readonly Cell[] {
  const addresses = new Set(view.pods(family).map((pod) => pod[family]!));
  addresses.delete(client[family]!);
  return [...addresses].map((address) => {
    const [how, port] = [view.how(), view.dice.pick([8080, 8080, 9090])];
    const owners = view.pods(family).filter((pod) => pod[family] === address);
    const may = owners.filter((pod) => view.passes(view.end(client, family), view.end(pod, family), how, port));
    const [relation] = [...may, ...owners].flatMap(
      (pod) => view.areRelated(view.place(client).vpc, view.place(pod).vpc) ?? [],
    );
    const path = pathAmong(view, [client, ...owners], relation);
    return answeredBy(path, [client.witness, how, address, port], may, true, [client[family]!]);
  });
}

function additionalEnd(view: View, { namespace, name }: LivePod, family: Family): End | undefined {
  const key = `${namespace}/${name}`;
  const network = interfaceNetworks(view.simulation.world, key).get('net1');
  const address = network?.addresses.find((each) => each.includes(':') === (family === 'ipv6'));
  return network && address ? { address, pod: { ...network, key } } : undefined;
}

/** A pod without such an interface must not reach those of the others. */
export function toAdditionalInterfaces(view: View, client: LivePod, family: Family): readonly Cell[] {
  const from = additionalEnd(view, client, family);
  return view.pods(family).flatMap((pod) => {
    const [to, how] = [additionalEnd(view, pod, family), view.how()];
    if (to === undefined || pod === client || (from === undefined && view.dice.chance(0.7))) return [];
    const may = from && view.passes(from, to, how, 8080) ? [pod] : [];
    return answeredBy(
      'additional interface',
      [client.witness, how, to.address, 8080],
      may,
      true,
      from && [from.address],
    );
  });
}

/** Only the pods of the default Vpc reach nodes. */
export function toNode(view: View, client: LivePod, family: Family): Cell {
  const node = view.dice.pick(view.stage.nodes.running);
  const may = view.place(client).vpc === 'default' ? [node.name] : [];
  const question = [client.witness, view.how(), node.address[family], 8080] as const;
  return { path: 'node from a pod', question, may, must: may.length > 0 && view.sendsFreely(client) };
}

/** The pairs of pods in one Subnet that no policy restricts. The second must hear the broadcasts of the first. */
export function neighbours(view: View): readonly (readonly [string, string])[] {
  const free = view.pods('ipv4').filter((pod) => view.admitsAll(pod) && view.sendsFreely(pod));
  return free.flatMap((one) =>
    free
      .filter((other) => other !== one && view.place(other).subnet === view.place(one).subnet)
      .map((other) => [one.witness, other.witness] as const),
  );
}
