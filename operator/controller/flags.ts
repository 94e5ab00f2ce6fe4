/** The controller's flags. docs/reference/flags.md has the same table; test/unit/operator/process/flags.test.ts compares them. */
import { commonFlags, databaseFlags, type Flags, roleFlags } from '../process/index.ts';

/** What `controller --help` shows and `main.ts` reads. */
export const controllerFlags = {
  summary: 'Allocates addresses, writes the OVN northbound database, and reports conditions.',
  example: '--kubeconfig=admin.conf --northbound=unix:/run/ovn/ovnnb_db.sock --southbound=unix:/run/ovn/ovnsb_db.sock',
  options: {
    ...commonFlags,
    ...roleFlags,
    ...databaseFlags,
    'lease-namespace': {
      type: 'string',
      value: 'NAME',
      default: 'subnetes-system',
      meaning: 'namespace of the Lease that elects the leader',
    },
    'lease-duration': {
      type: 'string',
      value: 'SECONDS',
      default: '15',
      meaning: 'a standby controller takes over if the leader has not renewed its Lease for this time',
    },
    'renew-deadline': {
      type: 'string',
      value: 'SECONDS',
      default: '10',
      meaning:
        "the leader stops writing if it can't renew its Lease for this time; it resumes after a renewal, or exits if another controller has become the leader",
    },
    'retry-period': { type: 'string', value: 'SECONDS', default: '2', meaning: 'time between renewals of the Lease' },
    'northd-check-interval': {
      type: 'string',
      value: 'SECONDS',
      default: '300',
      meaning:
        "minimum time between checks that ovn-northd's incremental results equal a full recomputation; 0 turns the check off",
    },
    'health-address': {
      type: 'string',
      value: 'HOST:PORT',
      default: '127.0.0.1:9460',
      meaning: 'where to serve /healthz, /readyz and /metrics',
    },
  },
} as const satisfies Flags;
