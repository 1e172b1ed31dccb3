/** Tests that the `volume` fix gives pods a PersistentVolumeClaim and changes nothing else. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { editFiles } from '../../../sim/inputs/importers/fix/editFiles.ts';
import { fewerInCi } from '../../support/tiers.ts';
import { load } from '../../support/sim/operatorRuns.ts';
import { type ManifestOptions, type StorageKind, manifestsOf } from './manifests.ts';

const fixed = (text: string): string | undefined => {
  const directory = load(text).processes[0]?.dataDirectory?.path;
  return editFiles([{ file: 'a.yaml', text }], { kind: 'volume', ...(directory && { directory }) })?.[0]?.text;
};

/** Returns the imported topology without its storage fields, including the `volumes` list of a start script. */
const besidesStorage = (text: string): unknown => {
  const { machines, processes, omissions } = load(text);
  return JSON.parse(JSON.stringify({ machines, processes, omissions }), (key, value: unknown) =>
    ['persistentData', 'dataDirectory', 'holdsVolume', 'volumes'].includes(key) ? undefined : value,
  );
};

const SERVERS = fc
  .record({
    kind: fc.constantFrom('StatefulSet', 'Deployment', 'Pod'),
    start: fc.constantFrom('arguments', 'script', 'bitnami'),
    path: fc.constantFrom('/data', '/var/lib'),
    isAbove: fc.boolean(),
    place: fc.constantFrom<StorageKind | object>('layer', 'emptyDir', { emptyDir: { sizeLimit: '20Gi' } }),
    other: fc.constantFrom('layer', 'emptyDir', 'claim'),
  })
  .map(({ kind, start, path, isAbove, place, other }): ManifestOptions => {
    const directory = start === 'bitnami' ? '/bitnami/redis/data' : path;
    const target = isAbove ? directory.replace(/(?<=.)\/\w+$/, '') : directory;
    const options = start === 'bitnami' ? '' : `--dir ${path}`;
    return { kind, start, options, places: { '/opt/store-data': other, [target]: place } };
  });

test('the fix for a missing volume adds a persistent one to the manifests, and changes nothing else', async () => {
  await fc.assert(
    fc.property(SERVERS, fc.constantFrom('block', 'flow'), (servers, style) => {
      const before = manifestsOf(servers, style);
      const after = fixed(before) ?? before;
      expect(load(after).processes.filter(({ persistentData }) => !persistentData)).toEqual([]);
      expect(besidesStorage(after)).toEqual(besidesStorage(before));
      expect(after).toContain(servers.kind === 'StatefulSet' ? 'volumeClaimTemplates' : 'kind: PersistentVolumeClaim');
      expect(after.includes('20Gi')).toBe(before.includes('20Gi'));
    }),
    { numRuns: fewerInCi(300, 40) },
  );
});

test('the volume fix leaves other mounts of the same emptyDir temporary', () => {
  const volumeMounts = ['data', 'tmp'].map((subPath) => ({ name: 'data', mountPath: `/${subPath}`, subPath }));
  const after = fixed(manifestsOf({ places: { '/data': 'emptyDir' }, container: { volumeMounts } })) ?? '';
  expect(load(after).processes[0]?.persistentData).toBe(true);
  expect(after).toMatch(/name: data\s+mountPath: \/tmp[^]*name: data\s+emptyDir/);
});

test('the volume fix adds no PersistentVolumeClaim if the pods already have a claim or would share it', () => {
  expect(fixed(manifestsOf({ places: { '/data': 'claim' } }))).toBeUndefined();
  expect(fixed(manifestsOf({ kind: 'Deployment', replicas: 3, options: '--cluster-enabled yes' }))).toBeUndefined();
});
