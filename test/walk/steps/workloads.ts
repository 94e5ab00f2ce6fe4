// Random specs of pods, their further addresses and their Services.
import type { Dice } from './dice.ts';
import { podSelector } from './policies.ts';
import { clusterIPsOf, hostPortOf, nodePortOf, nodes, type Place, places, subnetOf } from './setting.ts';
import type { Content } from './step.ts';

const protocols = ['TCP', 'UDP'];

/** @param old the pod as it runs, of which only labels can change */
export function pod(dice: Dice, tenant: string, name: string, old?: Content): Content {
  const place = old?.labels?.place ?? (name === 'kept' ? 'a' : dice.pick(['a', ...places]));
  const labels = { place, app: dice.pick(['web', 'web', 'db']), tier: dice.maybe(0.4, 'gold') };
  const hostPorts = protocols.map((protocol) => ({ containerPort: 8080, hostPort: hostPortOf(tenant), protocol }));
  const spec = {
    nodeName: dice.pick(nodes),
    terminationGracePeriodSeconds: dice.pick([0, 30]),
    containers: [{ name: 'main', image: 'none', ports: name === 'p0' ? hostPorts : undefined }],
  };
  return { spec: old?.spec ?? spec, labels };
}

/** @param old the machine as it runs. Another node makes it migrate. */
export function machine(dice: Dice, tenant: string, old?: Content): Content {
  return { ...pod(dice, tenant, 'vm', old), spec: { nodeName: dice.pick(nodes) } };
}

/** An address, and so a logical port, that outlives its pod. */
export function fixedAddress(tenant: string): Content {
  const place: Place = 'a';
  return { spec: { subnet: subnetOf(tenant, place), target: { kind: 'Pod', name: 'kept' } }, labels: { place } };
}

export function virtualAddress(dice: Dice, tenant: string): Content {
  const place: Place = 'a';
  return { spec: { subnet: subnetOf(tenant, place), virtual: { podSelector: podSelector(dice) } }, labels: { place } };
}

export function floatingAddress(dice: Dice): Content {
  const target = dice.chance(0.2) ? { kind: 'VirtualMachine', name: 'vm' } : { kind: 'Pod', name: `p${dice.below(4)}` };
  return { spec: { subnet: 'campus', floating: true, target } };
}

export function attachment(dice: Dice): Content {
  return { spec: { podSelector: podSelector(dice), interface: 'net1', subnet: 'storage' } };
}

/** @param isSimple keeps to what ovn-northd takes up incrementally */
export function service(dice: Dice, slot: number, isSimple: boolean): Content {
  const type = dice.pick(['ClusterIP', 'NodePort', 'NodePort', ...(isSimple ? [] : ['LoadBalancer', 'LoadBalancer'])]);
  const targetPort = dice.pick([8080, 8080, 9090]);
  const nodePort = type === 'ClusterIP' ? undefined : nodePortOf(slot);
  const isLocal = type !== 'ClusterIP' && !isSimple && dice.chance(0.35);
  const { ipv4, ipv6 } = clusterIPsOf(slot);
  const spec = {
    type,
    selector: dice.pick([{ app: 'web' }, { app: 'web' }, { app: 'db' }, { tier: 'gold' }]),
    ipFamilyPolicy: 'RequireDualStack',
    clusterIP: ipv4,
    clusterIPs: [ipv4, ipv6],
    ports: protocols.map((protocol) => ({ name: protocol.toLowerCase(), protocol, port: 80, targetPort, nodePort })),
    sessionAffinity: dice.maybe(0.2, 'ClientIP'),
    internalTrafficPolicy: dice.maybe(isSimple ? 0 : 0.1, 'Local'),
    externalTrafficPolicy: isLocal ? 'Local' : undefined,
    healthCheckNodePort: isLocal && type === 'LoadBalancer' ? nodePortOf(slot) + 100 : undefined,
  };
  return type === 'LoadBalancer' ? { spec, labels: { pool: dice.pick(['campus', 'nodes']) } } : { spec };
}
