/** What each agent of foreign nodes says in annotations, and what it needs to read there. */
import type { NodeNetworkHybridOverlay } from '../../api/index.ts';
import { type Annotations, type ForeignAgent, hybridAnnotations } from '../../model/hybrid/hybrid-annotations.ts';
import type { NodeFacts } from '../../model/kubernetes/kubernetes.ts';
import { familyOf } from '../../net/address.ts';

/** Where a node takes VXLAN, or what is wrong with its annotations, as the end of a sentence and the fix. */
export type Announcement = { readonly address: string; readonly mac: string } | { readonly problem: string };

/** The protocol of one agent. */
export interface Protocol {
  /** The VNI unless the spec names one. */
  readonly vni: number;
  /** Whether it sends to any address of a node. Otherwise it sends to the first InternalIP. */
  readonly namesAddress: boolean;
  read(node: NodeFacts, vni: number): Announcement;
  /** The MAC address that a Node has announced, whatever else it says. */
  macOf(annotations: Annotations): string | undefined;
  /** What it needs on one of our nodes. */
  ofOwnNode(device: NodeNetworkHybridOverlay): Annotations;
  /** What it needs on its own Node before it starts. */
  ofForeignNode(podCidr: string): Annotations;
}

/** The first IPv4 InternalIP of a node. */
export const internalIPv4 = (node: NodeFacts | undefined): string | undefined =>
  node?.internalAddresses.find((each) => familyOf(each) === 'ipv4');

/** A unicast MAC address in the usual form. Windows writes capital letters and dashes. */
function usualMac(value: unknown): string | undefined {
  const text = typeof value === 'string' ? value.toLowerCase().replaceAll('-', ':') : '';
  return /^[0-9a-f][02468ace](:[0-9a-f]{2}){5}$/.test(text) && text !== '00:00:00:00:00:00' ? text : undefined;
}

const { Flannel: flannel, OVNKubernetes: ovn } = hybridAnnotations;

function backendData(annotations: Annotations): { readonly VNI?: unknown; readonly VtepMAC?: unknown } {
  try {
    return Object(JSON.parse(annotations[flannel.data] ?? '{}'));
  } catch {
    return {};
  }
}

function readFlannel({ hybridAnnotations: annotations = {} }: NodeFacts, vni: number): Announcement {
  const [backend, address = ''] = [annotations[flannel.backend], annotations[flannel.address]];
  if (backend === undefined) return { problem: 'Flannel has not annotated it. Start Flannel on that node.' };
  if (backend !== 'vxlan') return { problem: 'its Flannel has another backend than vxlan. Configure that backend.' };
  const { VNI: theirs = vni, VtepMAC } = backendData(annotations);
  const mac = usualMac(VtepMAC);
  const unreadable = (name: string, what: string) => ({
    problem: `its annotation ${name} has no ${what}. See the log of Flannel on that node.`,
  });
  if (mac === undefined) return unreadable(flannel.data, 'unicast MAC address');
  if (typeof theirs !== 'number') return unreadable(flannel.data, 'VNI');
  if (familyOf(address) !== 'ipv4') return unreadable(flannel.address, 'IPv4 address');
  if (theirs === vni) return { address, mac };
  return {
    problem: `its Flannel has VNI ${theirs}, not ${vni}. Write Flannel's VNI and port into spec.hybridOverlay.`,
  };
}

function readOVNKubernetes(node: NodeFacts): Announcement {
  const { hybridAnnotations: annotations = {}, podCidr } = node;
  const [address, mac] = [internalIPv4(node), usualMac(annotations[ovn.mac])];
  if (address === undefined) return { problem: "it has no IPv4 InternalIP. Set its kubelet's --node-ip." };
  if (mac !== undefined && annotations[ovn.range] === podCidr) return { address, mac };
  return {
    problem: `its annotation ${ovn.mac} has no unicast MAC address for its range. Start hybrid-overlay-node on that node, or see its log.`,
  };
}

/** The protocols. */
export const protocols: Readonly<Record<ForeignAgent, Protocol>> = {
  Flannel: {
    // The lowest that Windows takes.
    vni: 4096,
    namesAddress: true,
    read: readFlannel,
    macOf: (annotations) => usualMac(backendData(annotations).VtepMAC),
    ofOwnNode: ({ address, mac, vni }) => ({
      [flannel.address]: address,
      [flannel.backend]: 'vxlan',
      [flannel.data]: JSON.stringify({ VNI: vni, VtepMAC: mac }),
      [flannel.managed]: 'true',
    }),
    ofForeignNode: () => ({}),
  },
  OVNKubernetes: {
    vni: 4097,
    namesAddress: false,
    read: readOVNKubernetes,
    macOf: (annotations) => usualMac(annotations[ovn.mac]),
    ofOwnNode: ({ cidr, mac }) => ({ [ovn.range]: cidr, [ovn.mac]: mac }),
    ofForeignNode: (podCidr) => ({ [ovn.range]: podCidr }),
  },
};
