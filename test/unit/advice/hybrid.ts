// The reasons of the hybrid overlay. Other kinds have some of them too, so their troubles are added to those entries.
import type { Reason } from '../../../src/api/index.ts';
import { announced, flannelSays, hybridConfig, ownNode, windowsNode } from '../../support/topology/hybrid-world.ts';
import { agent, pod, red, type Trouble, web } from './case.ts';

const object = 'NetworkConfig/default';
const on = [ownNode(1), hybridConfig()];
const otherPort = hybridConfig('agent: Flannel, port: 8472');
const ofRed = hybridConfig('agent: Flannel, subnet: web');
const stretched = web('excludes: [10.1.0.9], evpn: {vni: 100}');

export const hybrid: Partial<Record<Reason, readonly Trouble[]>> = {
  PeersOmitted: [
    { world: [on, windowsNode(1, {})], object, cures: [[/Start Flannel on that node/, windowsNode(1)]] },
    {
      world: [on, windowsNode(1, flannelSays('172.30.0.21', '{"VNI":1,"VtepMAC":"02:00:00:00:00:21"}'))],
      object,
      cures: [[/has VNI (\d+), .* Write Flannel's VNI/, hybridConfig('agent: Flannel, vni: 1, port: 8472')]],
    },
    {
      world: [on, windowsNode(1, announced(1), '')],
      object,
      cures: [[/Run kube-controller-manager with --allocate-node-cidrs/, windowsNode(1)]],
    },
    {
      world: [pod('old'), on, windowsNode(1, announced(1), '10.244.0.0/24')],
      object,
      cures: [[/pod t\/old\. Recreate them/, '-Pod/t/old', pod('old')]],
    },
    {
      world: [on, windowsNode(1), windowsNode(2, announced(1))],
      object,
      cures: [[/Give it another one/, windowsNode(2)]],
    },
  ],
  VXLANPortTaken: [
    {
      world: [['Vpc red {}', stretched], on],
      object,
      incumbent: 'Subnet/web',
      cures: [
        [/Write another spec.hybridOverlay.port/, otherPort],
        [/remove evpn from all Subnets/, web()],
      ],
    },
    {
      world: [agent('n1', 'Ready', '', 'tunnel: {encapsulation: VXLAN}'), on],
      object,
      cures: [[/use Geneve on all nodes/, agent('n1')]],
    },
  ],
  NotAttached: [
    {
      world: [red, ofRed],
      object,
      cures: [[/add nodeAttachment to the Vpc/, 'Vpc red {nodeAttachment: {interface: ovn1, cidrs: [100.65.0.0/24]}}']],
    },
  ],
  RefNotFound: [
    {
      world: [ofRed],
      object,
      cures: [[/Create it with the range/, 'Subnet web {vpc: default, cidrs: [10.1.0.0/24]}']],
    },
  ],
};
