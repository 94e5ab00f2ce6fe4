// How the agent finds the kubelet.
import assert from 'node:assert/strict';
import { kubeletPortOf } from '../../../../operator/agent/node-links/kubelet-watch.ts';

describe('the watch of the kubelet', () => {
  it('asks for the port that the kubelet reports, else for the usual one', () => {
    const node = (Port: number) => ({ status: { daemonEndpoints: { kubeletEndpoint: { Port } } } });
    assert.deepEqual([node(10_260), node(0), {}, undefined].map(kubeletPortOf), [10_260, 10_250, 10_250, 10_250]);
  });
});
