/**
 * Puts a directory of a pod's container on a PersistentVolumeClaim.
 *
 * Invariant: no two pods get the same claim, and containers that shared the directory still do.
 */
import { isWithin } from '../../../world/shell/shellFiles.ts';
import { POD_VOLUMES } from '../kubernetes/podMounts.ts';
import type { ManifestEdit } from './manifestEdits.ts';
import type { YamlEdit } from './yamlEdit.ts';

const SIZE_DEFAULT = '8Gi';

interface Directory {
  /** The editor for the pod spec. */
  readonly pod: YamlEdit;
  readonly container: YamlEdit;
  readonly path: string;
}

const nameOf = (item: YamlEdit): string => item.scalar(['name']) ?? '';
const targetOf = (mount: YamlEdit): string => (mount.scalar(['mountPath']) ?? '').replace(/\/+$/, '');

const unusedName = (wanted: string, taken: readonly (string | null)[]): string =>
  [wanted, ...taken.map((_, index) => `${wanted}-${index + 2}`)].find((name) => !taken.includes(name)) ?? wanted;

/**
 * Puts the directory on a PersistentVolumeClaim. Returns true on success or if it is already persistent. `all` holds
 * the objects of all files.
 */
export const claimVolume = (
  own: ManifestEdit,
  { pod, container, path }: Directory,
  all: readonly ManifestEdit[],
): boolean => {
  const volumes = pod.items(['volumes']);
  const templates = own.edit.items(['spec', 'volumeClaimTemplates']).map((edit) => nameOf(edit.at('metadata')));
  const fresh = unusedName('data', [...volumes.map(nameOf), ...templates]);
  const [mount] = container
    .items(['volumeMounts'])
    .filter((edit) => isWithin(path, targetOf(edit)))
    .toSorted((one, other) => targetOf(other).length - targetOf(one).length);
  if (mount === undefined)
    return (
      container.append(['volumeMounts'], { name: fresh, mountPath: path }) &&
      addClaim(own, pod, { name: fresh, storage: SIZE_DEFAULT }, all)
    );
  const name = nameOf(mount);
  const volume = volumes.find((edit) => nameOf(edit) === name);
  if (volume === undefined || templates.includes(name) || !volume.keys().some((key) => POD_VOLUMES.includes(key)))
    return true;
  const storage = volume.scalar(['emptyDir', 'sizeLimit']) ?? SIZE_DEFAULT;
  const users = [...pod.items(['initContainers']), ...pod.items(['containers'])]
    .flatMap((edit) => edit.items(['volumeMounts']))
    .filter((edit) => nameOf(edit) === name);
  const alike = users.filter((user) => user.scalar(['subPath']) === mount.scalar(['subPath']));
  if (alike.length < users.length && users.every((user) => user.has(['subPath'])))
    return alike.every((edit) => edit.set(['name'], fresh)) && addClaim(own, pod, { name: fresh, storage }, all);
  return (
    addClaim(own, pod, { name, storage }, all) &&
    (pod.items(['volumes']).length === 1 ? pod.remove(['volumes']) : volume.remove([]))
  );
};

const addClaim = (
  { manifest: { kind, name: owner, namespace }, edit }: ManifestEdit,
  pod: YamlEdit,
  { name, storage }: { readonly name: string; readonly storage: string },
  all: readonly ManifestEdit[],
): boolean => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } };
  if (kind === 'StatefulSet') return edit.append(['spec', 'volumeClaimTemplates'], { metadata: { name }, spec });
  if (kind === 'DaemonSet' || Number(edit.scalar(['spec', 'replicas']) ?? 1) > 1) return false;
  const claimName = unusedName(name.startsWith(`${owner}-`) ? name : `${owner}-${name}`, [
    ...all.filter(({ manifest }) => manifest.kind === 'PersistentVolumeClaim').map(({ manifest }) => manifest.name),
    ...[pod, ...all.map((one) => one.edit.at('spec', 'template', 'spec'))]
      .flatMap((one) => one.items(['volumes']))
      .map((volume) => volume.scalar(['persistentVolumeClaim', 'claimName'])),
  ]);
  const metadata = { name: claimName, ...(namespace === '' ? {} : { namespace }) };
  return (
    pod.append(['volumes'], { name, persistentVolumeClaim: { claimName } }) &&
    edit.addDocument({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec })
  );
};
