/** Assertions about the network of a cdk8s App, which need no cluster and work in every test runner. */
export type { Endpoint } from './endpoints.ts';
export {
  type ConnectionOptions,
  type ConnectionResult,
  type EgressOptions,
  NetworkSimulation,
  simulate,
} from './network-simulation.ts';
