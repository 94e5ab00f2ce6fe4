/** The agent's flags. docs/reference/flags.md has the same table; test/unit/operator/process/flags.test.ts compares them. */
import { commonFlags, type Flags, nodeFlags, roleFlags } from '../process/index.ts';

/** What `agent --help` shows and `main.ts` reads. */
export const agentFlags = {
  summary: "Connects the pods of one node, and configures the node's Open vSwitch and kernel.",
  example: '--kubeconfig=agent.conf --node=n1',
  options: {
    ...commonFlags,
    ...roleFlags,
    ...nodeFlags,
    'cni-socket': {
      type: 'string',
      value: 'FILE',
      meaning: 'socket on which the CNI plugin reaches the agent',
      absent: 'cni.sock in --state-dir',
    },
    plugin: {
      type: 'string',
      value: 'FILE',
      meaning: 'executable of the CNI plugin, which the agent copies into --cni-bin-dir',
      absent: 'none is installed',
    },
    southbound: {
      type: 'string',
      value: 'ENDPOINTS',
      meaning: 'servers of OVN_Southbound that the agent configures for ovn-controller, separated by commas',
      absent: 'spec.database.southbound of the NetworkConfig',
    },
    datapath: {
      type: 'string',
      value: 'TYPE',
      meaning: 'datapath of Open vSwitch: system (kernel) or netdev (userspace)',
      absent: 'detected',
    },
    'node-root': {
      type: 'string',
      value: 'FOLDER',
      meaning:
        "path at which the agent sees the node's root file system; the agent needs the kubelet's folder and /sys there to give pods SR-IOV and vhost-user interfaces",
      absent: '/proc/1/root',
    },
    'probe-interval': {
      type: 'string',
      value: 'SECONDS',
      default: '15',
      meaning:
        'time between the test packets with which the agent checks its tunnels to other nodes; 0 turns the check off',
    },
    'health-address': {
      type: 'string',
      value: 'HOST:PORT',
      default: '127.0.0.1:9461',
      meaning: 'where to serve /healthz, /readyz and /metrics',
    },
  },
} as const satisfies Flags;
