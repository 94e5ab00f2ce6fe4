// Which of upstream's specs are not run and why, and which need the guest kernel.
import type { Spec } from './suite.ts';

/** Specs that are not run. */
interface Exclusion {
  readonly pattern: RegExp;
  readonly reason: string;
}

const exclusions: readonly Exclusion[] = [
  {
    pattern: /should handle load balancer cleanup finalizer/,
    reason:
      "cannot pass: it waits for the finalizer of a cloud's service controller. Subnetes sets no finalizer, because it has nothing " +
      'to clean up outside the cluster',
  },
  { pattern: /\[Provider:GCE\]/, reason: "needs Google's cloud" },
  // The second asks the real DNS for the name of 8.8.8.8 before it puts a server of its own in front of it.
  {
    pattern: /^Networking should provider? Internet connection|should forward PTR records lookup/,
    reason: 'needs the Internet',
  },
  {
    pattern:
      /^KubeProxy |^kube-proxy |should check kube-proxy urls|restarting kube-proxy|should recreate its iptables rules/,
    reason: 'tests kube-proxy itself, which this cluster does not run',
  },
  {
    pattern: /work after restarting apiserver/,
    reason: 'needs the API server to be a static pod, not a plain process. make test covers API server restarts',
  },
  {
    pattern: /^\[Feature:PerformanceDNS\]/,
    reason: 'a load test of the cluster DNS with 10,000 Services',
  },
  {
    pattern: /^Networking IPerf2/,
    reason: 'only measures the bandwidth, without a threshold to pass, and needs iperf 2',
  },
];

/** Specs that need SCTP sockets, which not every machine has. */
const sctp = /^Netpol \[Feature:SCTPConnectivity\]|: sctp\b/;

/** Specs that send fragments to a Service. OVN's load balancers match ports, and only the kernel's datapath reassembles before that. */
const fragments =
  /should be able to handle large requests: udp|should function for service endpoints using hostNetwork/;

/** Specs that need OVN to remember clients, which it does only on the kernel's datapath. */
const affinity = /session affinity timeout work/;

/** Whether a spec runs on the guest kernel. */
export const needsGuestKernel = (spec: Spec): boolean =>
  [sctp, fragments, affinity].some((each) => each.test(shortName(spec)));

/** A spec's name without the name of its group, which all have. */
export const shortName = ({ name }: Spec): string => name.replace(/^\[sig-network\] /, '');

/** Why a spec is not run; undefined when it is. */
export function exclusionOf(spec: Spec): string | undefined {
  return exclusions.find(({ pattern }) => pattern.test(shortName(spec)))?.reason;
}

/** Exclusions that no spec of the suite is affected by: leftovers of another version. */
export function staleExclusions(specs: readonly Spec[]): readonly RegExp[] {
  return exclusions.flatMap(({ pattern }) => (specs.some((spec) => pattern.test(shortName(spec))) ? [] : [pattern]));
}
