/** The objects for Prometheus Operator: where the metrics are, and the alerts. */
import { systemNamespace } from '../../src/api/group.ts';
import { installationLabels, type Manifest } from '../install/manifest.ts';
import { ruleGroups } from './alerts.ts';

/** Name of the port of the pods that serves the metrics. */
export const metricsPort = 'metrics';

const apiVersion = 'monitoring.coreos.com/v1';
const metadata = { name: 'subnetes', namespace: systemNamespace, labels: installationLabels };

/** Lets Prometheus Operator find the pods. */
export const podMonitor: Manifest = {
  apiVersion,
  kind: 'PodMonitor',
  metadata,
  spec: {
    selector: {
      matchExpressions: [{ key: 'app.kubernetes.io/component', operator: 'In', values: ['controller', 'agent'] }],
    },
    podMetricsEndpoints: [{ port: metricsPort }],
  },
};

/** The alerts for Prometheus Operator. */
export const prometheusRule = (runbookUrl?: string): Manifest => ({
  apiVersion,
  kind: 'PrometheusRule',
  metadata,
  spec: { groups: ruleGroups(runbookUrl) },
});
