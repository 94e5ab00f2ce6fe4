/** Subnets of type Unmanaged are switches without a Vpc. An IP there has a MAC and a port, and no addresses. */

import type { Inputs } from '../facts.ts';

/** Whether a DHCP server or the machines themselves choose the addresses in a Subnet. */
export const isUnmanaged = (subnet: Inputs['Subnet'] | undefined): boolean => subnet?.spec.type === 'Unmanaged';

/** Whether the network of an accepted Subnet is that of an Unmanaged one. */
export const hasNoRanges = ({ families }: { readonly families: readonly unknown[] }): boolean => families.length === 0;
