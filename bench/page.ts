// The manual's page of benchmarks: the main figures, each with its method. Goals and earlier figures are only in details.md and results.json.
import { table } from '../tools/reference/markdown.ts';
import type { ItemName, ItemResult, Measurement } from './measurement.ts';
import { rounded } from './runner.ts';

interface Section {
  readonly question: string;
  /** How each item measures. The page shows the figures of these items that have a headline. */
  readonly methods: Readonly<Partial<Record<ItemName, string>>>;
}

const sections: readonly Section[] = [
  {
    question: 'How fast does a pod start?',
    methods: {
      'pod-start':
        'creates pods in a cluster with a real scheduler, kubelet and containerd, and waits until they are Ready. The baseline is a second cluster with the reference CNI plugins, which only create an interface and assign an address.',
      'first-packet':
        'measures the time from when a pod is scheduled until the pod gets the first reply to its packets. No kubelet takes part. The cluster has many pods, and its Services and policies keep changing. The figure is the 99th percentile.',
    },
  },
  {
    question: 'How fast is the traffic?',
    methods: {
      'kernel-path':
        "sends TCP traffic from pods through Open vSwitch's kernel datapath. It runs in a virtual machine with one core, so the absolute rates say little about real servers.",
      encryption:
        'sends TCP traffic through [encrypted tunnels](../guides/encryption.md#cost). It runs in a virtual machine with one core.',
      dpdk: 'sends small packets between two [DPDK](../guides/dpdk.md) interfaces of one node, without huge pages or a physical NIC. Open vSwitch has one core, and the packet generator has another.',
    },
  },
  {
    question: 'What does a large cluster cost?',
    methods: {
      'node-tenants':
        'measures the memory and CPU time of one node, while other nodes run many pods. These pods belong to other tenants, whose Vpcs are private (isolated from the nodes). The CPU time is what the node spends on changes that concern none of its own pods.',
      'node-cost':
        "measures the memory and CPU time of one node, while other nodes run many pods. These pods are in the same Vpc as the measured node's own pods.",
      'node-subnet':
        'measures one node while other nodes run many pods in a single Subnet. The measured node has a pod in that Subnet too.',
      agents:
        'simulates many node agents by opening their watches on a real API server. It then creates pods, and measures the CPU time that the API server spends on each pod. [Large clusters](../operate/scale.md) has advice on sizing.',
    },
  },
  {
    question: 'How long does recovery take?',
    methods: {
      restart:
        'starts a controller in a cluster that already has many pods, and waits until the controller has set up the network for one new pod. The baseline is a program that only reads the same Kubernetes objects and OVN database rows.',
      failover:
        "kills the leader of OVN's southbound database while a pod starts, and waits until all nodes have that pod's forwarding rules. The benchmark sends no packets. The baseline is the same failure with only two nodes.",
    },
  },
];

function row({ headline = '', value, unit, ceiling, ratio = Number.NaN, ratios = [] }: Measurement): readonly string[] {
  const spread = ratios.length < 2 ? '' : ` (${rounded(Math.min(...ratios))} to ${rounded(Math.max(...ratios))})`;
  const baseline = ceiling === undefined ? '' : `${rounded(ceiling.value)} ${unit}: ${ceiling.what}`;
  return [headline, `${rounded(value)} ${unit}`, baseline, `**${rounded(ratio)}**${spread}`];
}

function sectionText({ question, methods }: Section, all: readonly ItemResult[]): readonly string[] {
  const results = Object.keys(methods).flatMap((name) => all.filter(({ item }) => item === name));
  if (results.length === 0) return [];
  const figures = results.flatMap(({ measurements }) => measurements).filter(({ headline }) => headline !== undefined);
  const notes = results.map(
    ({ item, failure }) =>
      `- The benchmark \`${item}\` ${methods[item]}${failure === undefined ? '' : ' **Its last run failed.**'}`,
  );
  return [
    `## ${question}`,
    table(['measurement', 'Subnetes', 'baseline', 'ratio'], figures.map(row)),
    notes.join('\n'),
  ];
}

export function benchmarkPage(results: readonly ItemResult[]): string {
  const machines = new Set(results.map(({ machine }) => `- ${machine.processor}, with ${machine.memory} of memory`));
  return `${[
    '<!-- Generated from bench/page.ts by `make bench`: do not edit. -->',
    '# Benchmarks',
    'Each figure is compared with a baseline that was measured on the same machine, in the same run. The absolute numbers depend on the machine, so look at the ratio: the figure for Subnetes divided by the baseline. ' +
      'A lower ratio is better for times and memory, and a higher ratio is better for rates. If a benchmark ran several rounds, the numbers in parentheses are the lowest and the highest ratio among these rounds.',
    ...sections.flatMap((section) => sectionText(section, results)),
    '## Repeat a measurement',
    'To repeat a benchmark, run `make bench ONLY=NAME` in a clone of the repository. [results.json](results.json) has all figures, including those of benchmarks that this page omits. It also records the date, commit, machine and cluster size of each run. The figures come from these machines:',
    [...machines].join('\n'),
  ].join('\n\n')}\n`;
}
