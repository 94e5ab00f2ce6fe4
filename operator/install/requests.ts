/** What the containers request, apart from controller and agent (programs.ts). The defaults fit 1,000 pods. */

import { amountOf } from '../../src/manifests/server/defaults.ts';
import type { BundledOvnSettings, ContainerResources, OvnContainer } from './settings.ts';

/** Every new pod waits for ovn-northd, and on a crowded node its share of the processors follows its request. */
export const ovnRequests = {
  northbound: { cpu: '50m', memory: '130Mi' },
  southbound: { cpu: '50m', memory: '130Mi' },
  northd: { cpu: '200m', memory: '130Mi' },
  relay: { cpu: '50m', memory: '150Mi' },
  controller: { cpu: '50m', memory: '100Mi' },
  vswitchd: { cpu: '50m', memory: '100Mi' },
  ovsdb: { cpu: '50m', memory: '50Mi' },
  keeper: { cpu: '5m', memory: '60Mi' },
  certificates: { cpu: '5m', memory: '60Mi' },
} as const satisfies Record<OvnContainer, object>;

/** By the part of the settings that has their `resources`. */
export const otherRequests = {
  bgp: { cpu: '50m', memory: '50Mi' },
  dpdk: { cpu: '1', memory: '256Mi' },
  jobs: { cpu: '5m', memory: '50Mi' },
} as const;

/** The names that a container's requests and limits may have. */
export const resourceName = /^(cpu|memory|ephemeral-storage|hugepages-.+|.+[/].+)$/;

/** The `resources` of a container. Requests that are left out keep their defaults. */
export const withRequests = (
  defaults: NonNullable<ContainerResources['requests']>,
  chosen: ContainerResources | undefined,
): ContainerResources => ({
  ...chosen,
  requests: { ...defaults, ...chosen?.requests },
});

/** The same for a container of the bundled OVN. */
export const ovnResources = ({ resources }: BundledOvnSettings, name: OvnContainer): ContainerResources =>
  withRequests(ovnRequests[name], resources?.[name]);

/** A quantity in bytes or cores. */
export function numberOf(quantity: string | number): number {
  const amount = amountOf(String(quantity));
  return Number.parseInt(amount, 10) / (amount.endsWith('m') ? 1000 : 1);
}
