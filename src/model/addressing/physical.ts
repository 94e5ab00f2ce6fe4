/** Pods on a physical network: those of an External Subnet that names a Vpc. */
import type { Inputs, IPFacts } from '../facts.ts';

/** Whether pods of a Subnet are on a physical network. */
export const isPhysical = (subnet: Inputs['Subnet'] | undefined): boolean =>
  subnet?.spec.type === 'External' && subnet.spec.vpc !== undefined;

/** Whether an IP holds the addresses of the Vpc's router on a physical network. It goes with its Subnet. */
export const isRouterIP = ({ made, spec }: IPFacts): boolean => made && ['Subnet'].includes(spec.target?.kind ?? '');
