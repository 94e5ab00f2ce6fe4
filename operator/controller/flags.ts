/** The controller's flags. docs/reference/flags.md has the same table; test/unit/operator/process/flags.test.ts compares them. */
import { commonFlags, databaseFlags, type Flags } from '../process/index.ts';

/** What `controller --help` shows and `main.ts` reads. */
export const controllerFlags = {
  summary: 'Allocates addresses, writes the OVN northbound database, and reports conditions.',
  example: '--kubeconfig=admin.conf --northbound=unix:/run/ovn/ovnnb_db.sock --southbound=unix:/run/ovn/ovnsb_db.sock',
  options: {
    ...commonFlags,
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
      meaning: 'a standby takes over after this time without a renewal of the Lease',
    },
    'renew-deadline': {
      type: 'string',
      value: 'SECONDS',
      default: '10',
      meaning:
        "a leader that can't renew for this time stops writing; it resumes when it can renew, and exits if another has taken over",
    },
    'retry-period': { type: 'string', value: 'SECONDS', default: '2', meaning: 'time between renewals of the Lease' },
    'health-address': {
      type: 'string',
      value: 'HOST:PORT',
      default: '127.0.0.1:9460',
      meaning: 'where to serve /healthz, /readyz and /metrics',
    },
  },
} as const satisfies Flags;
