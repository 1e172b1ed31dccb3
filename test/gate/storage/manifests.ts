/** Builds Kubernetes manifests with each kind of storage, and defines which faults each kind survives. */
import { stringify } from 'yaml';

/** The kinds of storage. `layer` is the container's own file system. */
export const STORAGE_KINDS = ['layer', 'emptyDir', 'claim'] as const;
export type StorageKind = (typeof STORAGE_KINDS)[number];

export const FAULTS = ['kill', 'terminate', 'power', 'deletePod'] as const;
export type Fault = (typeof FAULTS)[number];

/** Returns whether files in this storage survive the fault. Source: Kubernetes documentation, "Volumes". */
export const survives = (place: StorageKind, fault: Fault): boolean =>
  place === 'claim' || (place === 'emptyDir' && fault !== 'deletePod');

export interface ManifestOptions {
  readonly kind?: 'StatefulSet' | 'Deployment' | 'Pod';
  readonly replicas?: number;
  readonly start?: 'arguments' | 'script' | 'bitnami';
  readonly options?: string;
  /** The kind of storage, or a volume definition, for each mount path. */
  readonly places?: Readonly<Record<string, StorageKind | object>>;
  readonly container?: object;
  readonly spec?: object;
  readonly metadata?: object;
}

const startOf = ({ start = 'arguments', options = '' }: ManifestOptions): object => {
  const flags = `--appendonly yes --appendfsync always ${options}`.trim();
  if (start === 'arguments') return { image: 'redis:7.4', args: flags.split(' ') };
  if (start === 'script') {
    const script = `[ -f /data/seen ] || touch /data/seen; exec redis-server ${flags}`;
    return { image: 'redis:7.4', command: ['sh', '-c', script] };
  }
  const env = [
    { name: 'ALLOW_EMPTY_PASSWORD', value: 'yes' },
    { name: 'REDIS_EXTRA_FLAGS', value: flags },
  ];
  return { image: 'bitnami/redis:7.4', env };
};

export const manifestsOf = (servers: ManifestOptions, style: 'block' | 'flow' = 'block'): string => {
  const { kind = 'StatefulSet', replicas = 1, places = {} } = servers;
  const mounted = Object.entries(places)
    .filter(([, place]) => place !== 'layer')
    .map(([mountPath, place]) => ({ name: mountPath.split('/').at(-1), mountPath, place }));
  const claimed = mounted.filter(({ place }) => place === 'claim' && kind === 'StatefulSet');
  const volumes = mounted
    .filter((one) => !claimed.includes(one))
    .map(({ name, place }) => {
      if (typeof place === 'object') return { name, ...place };
      return place === 'claim' ? { name, persistentVolumeClaim: { claimName: name } } : { name, emptyDir: {} };
    });
  const volumeMounts = mounted.map(({ name, mountPath }) => ({ name, mountPath }));
  const labels = { app: 'store' };
  const server = { name: 'server', ...startOf(servers), ...(mounted.length > 0 && { volumeMounts }) };
  const template = {
    metadata: { name: 'store', labels, ...servers.metadata },
    spec: { containers: [{ ...server, ...servers.container }], ...(volumes.length > 0 && { volumes }) },
  };
  const spec = {
    replicas,
    ...(kind === 'StatefulSet' && { serviceName: 'store' }),
    selector: { matchLabels: labels },
    template,
    ...(claimed.length > 0 && { volumeClaimTemplates: claimed.map(({ name }) => ({ metadata: { name } })) }),
    ...servers.spec,
  };
  const metadata = { name: 'store' };
  return [
    kind === 'Pod' ? { apiVersion: 'v1', kind, ...template } : { apiVersion: 'apps/v1', kind, metadata, spec },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { clusterIP: 'None', selector: labels } },
  ]
    .map((object) =>
      Object.entries(object)
        .map(([key, value]) =>
          style === 'flow'
            ? `${key}: ${JSON.stringify(value)}\n`
            : stringify({ [key]: value }, { aliasDuplicateObjects: false }),
        )
        .join(''),
    )
    .join('---\n');
};
