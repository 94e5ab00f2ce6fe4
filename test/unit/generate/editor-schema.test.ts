// The schema for editors takes whole manifests.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { allExamples } from '../../../examples/catalog.ts';
import { readManifest } from '../../../src/manifests/documents.ts';

const file = new URL('../../../crds/editor/manifests.schema.json', import.meta.url);

describe('the schema for editors', function () {
  this.timeout(60_000);
  let mistakes: (object: unknown) => readonly string[];

  before(() => {
    const ajv = new Ajv({ keywords: ['doNotSuggest'], strictTypes: false });
    const validate = ajv.compile(JSON.parse(readFileSync(file, 'utf8')));
    mistakes = (object) =>
      validate(object) ? [] : [`${validate.errors![0]!.instancePath} ${validate.errors![0]!.keyword}`];
  });

  it('accepts the examples, with their objects of other kinds', async () => {
    for (const { yaml } of await allExamples())
      for (const { written } of readManifest(yaml, readFileSync(yaml, 'utf8')).documents)
        assert.deepEqual(mistakes(written), [], `${yaml}: ${written.metadata.name}`);
  });

  it('refuses wrong kinds, fields and values', () => {
    const spec = { vpc: 'a', cidrs: ['10.1.0.0/24'] };
    const subnet = { apiVersion: 'subnetes.io/v1alpha1', kind: 'Subnet', metadata: { name: 'a' }, spec };
    const changes = [
      {},
      { kind: 'Subnett' },
      { spec: { ...spec, cidr: '' } },
      { spec: { ...spec, egress: { mode: 'none' } } },
    ];
    assert.deepEqual(
      changes.map((change) => mistakes({ ...subnet, ...change })),
      [[], ['/kind enum'], ['/spec additionalProperties'], ['/spec/egress/mode enum']],
    );
  });
});
