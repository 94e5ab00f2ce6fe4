// A trial beside the real flanneld and kube-proxy. OVN and Open vSwitch are those of the test bed, so either datapath will do.
import { bareNodes } from '../../support/bed/beside-flannel.ts';
import { underlayDevice } from '../../support/bed/datapath.ts';
import { installFlannel } from '../../support/bed/flannel.ts';
import { describeTrialBeside } from './trial.ts';

describeTrialBeside(
  'Flannel',
  () => bareNodes(3),
  (cluster) => installFlannel(cluster, underlayDevice),
);
