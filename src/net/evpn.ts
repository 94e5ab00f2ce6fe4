/** What the controller and the agents must agree on for EVPN. Nodes keep these names across upgrades. */

/** The UDP port of VXLAN to and from the fabric. */
export const evpnPort = 4789;

/** The interfaces through which ovn-controller and FRR exchange the addresses of a VNI. They carry no traffic. */
export const evpnDevices = (vni: number) =>
  ({
    bridge: `subnbr${vni}`,
    vxlan: `subnvx${vni}`,
    /** ovn-controller enters the MAC addresses of the node's pods here, and removes all others. */
    pods: `subnad${vni}`,
    /** The agent enters that of the Vpc's router here. */
    router: `subnrt${vni}`,
  }) as const;

/** Whether an interface is one of them. */
export const isEvpnDevice = (name: string): boolean => /^subn(br|vx|ad|rt)[0-9]+$/.test(name);
