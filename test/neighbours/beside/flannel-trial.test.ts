// A trial beside the real flanneld and kube-proxy. OVN and Open vSwitch are those of the test bed, so either datapath will do.
import { bareNodes } from '../../support/bed/beside-flannel.ts';
import { underlayDevice } from '../../support/bed/datapath.ts';
import { installFlannel } from '../../support/bed/flannel.ts';
import { describeTrialBeside } from './trial.ts';

describeTrialBeside(
  'Flannel',
  () => bareNodes(3),
  async (cluster) => {
    await installFlannel(cluster, underlayDevice);
    // This condition is the last thing that flanneld changes at its start.
    await cluster.kubectl('wait', '--for=condition=NetworkUnavailable=false', '--timeout=60s', 'node', '--all');
  },
);
