/** Priorities in the routers of Vpcs and Gateways. The larger wins. */

/** A Vpc's `policyRoutes` go before everything but platform access, and have the priorities from here to 32766. */
export const firstPolicyRoute = 17_752;

/** @param priority of a policy route, 0 to 1000; the smaller wins */
export const policyRoutePriority = (priority: number): number => firstPolicyRoute + 15 * (1000 - priority);

/** `Logical_Router_Policy.priority` in a Vpc's router. All but the first come after its policyRoutes. */
export const routerPriority = {
  /** Requests and replies of `platformAccess`, which no route may lead to another host. */
  platform: 32_767,
  /** Addresses of Services that no load balancer of the Vpc took: a node would only send them back. */
  unserved: 17_500,
  /** Replies to the clients that the pod's node has forwarded without SNAT. */
  nodeReplies: 17_300,
  /** Ranges of the hybrid overlay's peers, which pods reach through their own node. */
  hybrid: 17_200,
  /** What pods on physical networks send to nodes: it leaves through their own node. */
  nodeClients: 17_100,
  /** What crosses a VpcPeering to pods on physical networks. A static route may lead to the hosts beside them. */
  peeredPods: 17_050,
  /** Replies to the clients of shared Services, which a static route could take. */
  sharedClients: 17_025,
  /** What the shared ranges send across a VpcPeering that leaves other ranges out. */
  peeredSenders: 17_011,
  /** What all other senders address to that peer. */
  unpeeredSenders: 17_010,
  /** What stays inside, and what the Vpc's static routes lead to. */
  local: 17_000,
  /** `NetworkConfig.spec.nodeLocalCidrs`, which pods reach through their own node. */
  nodeLocal: 16_950,
  /** Answers of a Service's endpoints, which leave through the Gateway that the client used. */
  answers: 16_900,
  /** The Service ranges in a Vpc without nodeAttachment, whose Subnets, routes and clients outside may have such addresses. */
  serviceRanges: 16_850,
  /** Pods with a floating address, which leave through its Gateway. */
  floating: 16_800,
  /** Pods of Egresses that no policy has sent to a Gateway: they must not leave as their Subnet does. */
  egressRest: 12_000,
  /** Subnets that leave through Gateways. */
  gateways: 11_000,
  /** Subnets that must not leave by the nodes. */
  stay: 10_500,
  /** The pods of each node. */
  nodes: 10_000,
  /** Everything else. */
  drop: 1,
} as const;

/** `Logical_Router_Policy.priority` in a platform router, and in the chains for platform access of a Vpc's router. */
export const platformPriority = { requests: 4, replies: 3, rest: 2 } as const;

/** How many Egresses of one priority have a router priority of their own. */
const EGRESS_SLOTS = 3;

/**
 * The priority of an Egress in a Vpc's router: 13000 to 16002, between floating addresses and Subnets.
 *
 * @param priority of the Egress, 0 to 1000; the smaller wins
 * @param slot among those of equal priority, the oldest first
 */
export const egressPriority = (priority: number, slot: number): number =>
  13_000 + EGRESS_SLOTS * (1000 - priority) + EGRESS_SLOTS - 1 - Math.min(slot, EGRESS_SLOTS - 1);

/** `Logical_Router_Policy.priority` in a Gateway's router. */
export const gatewayRouterPriority = {
  /** What passed connection tracking and still has a destination outside: another port of a Service's address. */
  unserved: 1001,
  /** What was translated on its way in: for a floating address, a Service, or as an answer. */
  translated: 1000,
  /** Answers to pods that leave without source NAT. */
  untranslated: 999,
} as const;

/**
 * The policies in a Gateway's router that exist only for their counters. Agents recognise the flows by these priorities, also during an upgrade,
 * so the numbers never change.
 */
export const meteringPriority = {
  ingress: { load_balancer: 1003, floating_ip: 1002 },
  egress: { load_balancer: 903, floating_ip: 902 },
} as const;

/** `Logical_Router_Policy.priority` in the border router of a peering with another cluster. */
export const borderRouterPriority = { allow: 1000, drop: 1 } as const;

/**
 * `NAT.priority` in a Gateway's router, for rows with a `match` (OVN 24.03). Rows without a match lose to all of these.
 * An Egress has at most 3003: {@link egressPriority} less 12999.
 */
export const natPriority = { floating: 4000, moved: 3500, answers: 0 } as const;

/** `NAT.priority` of an Egress with this priority in the Vpc's router: 1 to 3003. */
export const egressNatPriority = (place: number): number => place - 12_999;
