// A real controller reads the version of a real ovn-northd, and warns about its known faults.
import assert from 'node:assert/strict';
import { installation } from '../../../../operator/install/install.ts';
import { faultsOf } from '../../../../src/model/ovn-faults.ts';
import { ControllerBed } from '../../../support/operator/controller/controller-bed.ts';

describe('a controller on an OVN with known faults', function () {
  this.timeout(180_000);
  let bed: ControllerBed;
  let version: string;

  before(async () => {
    bed = await ControllerBed.up();
    version = await bed.until('the status has the version', () => {
      const written = bed.get('networkconfigs', 'default')?.status?.ovnVersion;
      return typeof written === 'string' && written;
    });
  });
  after(() => bed?.down());

  const reported = async (): Promise<string> => {
    const body = (await bed.controller.get('/metrics'))?.body ?? '';
    return (body.match(/(?<=^subnetes_ovn_known_fault\{fault=")[\w-]+/gm) ?? []).join();
  };

  const hasEvent = (note: string): Promise<void> =>
    bed.untilAsync(`an event says "${note}"`, async () => {
      const { items } = await bed.bed.kube.api.call<{ items: { type: string; reason: string; note: string }[] }>(
        'GET',
        '/apis/events.k8s.io/v1/events',
      );
      return items.some(
        (each) => each.type === 'Warning' && each.reason === 'OvnHasKnownFaults' && each.note.includes(note),
      );
    });

  it("warns about a user's own OVN with an event and a metric", async () => {
    assert.match(version, /^\d\d\.\d\d\.\d+$/);
    await hasEvent(`Your own OVN ${version}`);
    assert.equal(
      await reported(),
      faultsOf({ version })
        .map(({ name }) => name)
        .join(),
    );
    assert.match(await reported(), /migration-port-security/);
  });

  it('takes the patches of the bundled image into account', async () => {
    const image = 'subnetes-ovn:0.4.0-26.03';
    const central = installation([], { ovn: { databaseSelector: 'a', image } }).find(
      ({ kind, metadata }) => kind === 'DaemonSet' && metadata.name === 'ovn-central',
    );
    const path = '/apis/apps/v1/namespaces/subnetes-system/daemonsets';
    await bed.bed.kube.api.call('POST', path, central);
    try {
      await bed.killController();
      await bed.startController();
      await hasEvent(`The bundled OVN ${version}`);
      assert.equal(
        await reported(),
        faultsOf({ version, image })
          .map(({ name }) => name)
          .join(),
      );
    } finally {
      await bed.bed.kube.api.call('DELETE', `${path}/ovn-central`);
    }
  });
});
