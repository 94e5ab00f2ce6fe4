/** The Grafana dashboard: a panel is a title, a unit and its queries; places and ids follow from the order. */

/** A graph with one line per series of its queries. */
export interface Panel {
  readonly title: string;
  /** What the reader learns from it. */
  readonly description: string;
  /** Grafana's name of the unit. */
  readonly unit: string;
  readonly queries: readonly { readonly query: string; readonly legend: string }[];
}

const quantile = (q: number, metric: string, by: string): string =>
  `histogram_quantile(${q}, sum by (le, ${by}) (rate(${metric}_bucket[$__rate_interval])))`;

export const panels: readonly Panel[] = [
  {
    title: 'Leading controllers',
    description: 'Must be 1. At 0 new pods wait and changes have no effect.',
    unit: 'short',
    queries: [{ query: 'sum(subnetes_leader{program="controller"})', legend: 'leaders' }],
  },
  {
    title: 'Pod interfaces by node',
    description: 'Interfaces that the agents have attached.',
    unit: 'short',
    queries: [{ query: 'subnetes_agent_sandboxes', legend: '{{instance}}' }],
  },
  {
    title: 'Time until a pod has its network (99 %)',
    description: 'By part: the address, the link, the port in Open vSwitch, the flows of OVN.',
    unit: 's',
    queries: [{ query: quantile(0.99, 'subnetes_cni_add_seconds', 'part'), legend: '{{part}}' }],
  },
  {
    title: 'Packets that policies drop',
    description: 'The ten policies that drop most. "subnetes flows --verdict dropped" shows the connections.',
    unit: 'pps',
    queries: [
      {
        query: 'topk(10, sum by (pod_namespace, policy) (rate(subnetes_policy_dropped_packets_total[5m])))',
        legend: '{{pod_namespace}} {{policy}}',
      },
    ],
  },
  {
    title: 'Time of a commit to the database (99 %)',
    description: 'Controller: the northbound database; agent: Open vSwitch on the node.',
    unit: 's',
    queries: [{ query: quantile(0.99, 'subnetes_line_commit_seconds', 'program'), legend: '{{program}}' }],
  },
  {
    title: 'Changes of rows',
    description: 'What the programs write to their databases.',
    unit: 'ops',
    queries: [
      { query: 'sum by (program) (rate(subnetes_line_changes_total[$__rate_interval]))', legend: '{{program}}' },
    ],
  },
  {
    title: 'Refusals and repairs',
    description: 'Objects that the database refused, and rows that another client changed and Subnetes wrote again.',
    unit: 'short',
    queries: [
      { query: 'sum(increase(subnetes_line_failures_total[$__rate_interval]))', legend: 'refused' },
      {
        query: 'sum by (program) (increase(subnetes_line_heals_total[$__rate_interval]))',
        legend: 'repaired by {{program}}',
      },
    ],
  },
  {
    title: 'Requests to the API server',
    description: 'By program and HTTP status; 0 means that no answer came.',
    unit: 'reqps',
    queries: [
      {
        query: 'sum by (program, status) (rate(subnetes_api_requests_total[$__rate_interval]))',
        legend: '{{program}} {{status}}',
      },
    ],
  },
  {
    title: 'Memory',
    description: 'Resident memory of each program.',
    unit: 'bytes',
    queries: [
      { query: 'process_resident_memory_bytes{program=~"controller|agent"}', legend: '{{program}} {{instance}}' },
    ],
  },
];

const datasource = { type: 'prometheus', uid: '$' + '{datasource}' };

/** The dashboard as Grafana imports it. */
export function dashboard(): string {
  const [width, height] = [12, 8];
  const content = {
    title: 'Subnetes',
    uid: 'subnetes',
    tags: ['kubernetes', 'network'],
    schemaVersion: 39,
    refresh: '30s',
    time: { from: 'now-3h', to: 'now' },
    templating: { list: [{ name: 'datasource', label: 'Data source', type: 'datasource', query: 'prometheus' }] },
    panels: panels.map(({ title, description, unit, queries }, index) => ({
      id: index + 1,
      type: 'timeseries',
      title,
      description,
      datasource,
      gridPos: { x: (index % 2) * width, y: Math.floor(index / 2) * height, w: width, h: height },
      fieldConfig: { defaults: { unit, min: 0 }, overrides: [] },
      targets: queries.map(({ query, legend }, target) => ({
        refId: String.fromCharCode(65 + target),
        datasource,
        expr: query,
        legendFormat: legend,
      })),
    })),
  };
  return `${JSON.stringify(content, undefined, 2)}\n`;
}
