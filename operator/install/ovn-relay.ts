/** The container of ovn-central at which nodes reach OVN_Southbound (operator/ovn/relay). */
import { ovnContainer, unprivileged } from './ovn-workloads.ts';
import type { BundledOvnSettings } from './settings.ts';

export const relayContainer = (settings: BundledOvnSettings) => ({
  ...ovnContainer(settings, 'relay', ['relay.sh'], ['certificates', 'sockets', 'relay']),
  readinessProbe: { exec: { command: ['/usr/lib/subnetes/relay-ready.sh'] }, periodSeconds: 5, timeoutSeconds: 6 },
  resources: { requests: { cpu: '50m', memory: '150Mi' } },
  securityContext: unprivileged,
});

export const relayVolume = { name: 'relay', emptyDir: {} } as const;
