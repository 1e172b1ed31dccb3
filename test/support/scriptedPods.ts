/** Manifests of three data nodes and three sentinels, whose start scripts a test supplies. */
import { stringify } from 'yaml';

/** A start script that asks Sentinel for the primary. Only a first installation falls back to store-0. */
export const ASKS_SENTINEL = `leader=$(redis-cli -h watch -p 26379 sentinel get-master-addr-by-name main | head -n 1)
if [ -n "$leader" ]; then
  exec redis-server --appendonly yes --replicaof "$leader" 6379
elif [ "$(hostname)" = store-0 ]; then
  exec redis-server --appendonly yes
fi
exec redis-server --appendonly yes --replicaof store-0.store 6379
`;

export const SENTINEL_LINES = `sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel monitor main store-0.store 6379 2
sentinel down-after-milliseconds main 5000
`;

export interface ScriptedSet {
  readonly script: string;
  /** The script of an init container. */
  readonly init?: string;
  readonly env?: readonly object[];
  /** The spec of the StatefulSet's Service. The default is a headless Service. */
  readonly service?: object;
  /** Whether /data is lost with the pod. */
  readonly isEphemeral?: boolean;
}

const documents = (
  name: string,
  { script, init, env = [], service = { clusterIP: 'None' }, isEphemeral }: ScriptedSet,
): readonly object[] => {
  const container = (own: string, text: string): object => ({
    name: own,
    image: 'redis:7.0',
    command: ['sh', '-c'],
    args: [text],
    env,
    volumeMounts: [
      { name: 'data', mountPath: '/data' },
      { name: 'conf', mountPath: '/conf' },
    ],
  });
  const spec = {
    ...(init === undefined ? {} : { initContainers: [container('prepare', init)] }),
    containers: [container(name === 'watch' ? 'sentinel' : 'redis', script)],
    volumes: ['conf', ...(isEphemeral === true ? ['data'] : [])].map((volume) => ({ name: volume, emptyDir: {} })),
  };
  const claims = isEphemeral === true ? [] : [{ metadata: { name: 'data' } }];
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name },
      spec: {
        serviceName: name,
        replicas: 3,
        template: { metadata: { labels: { app: name } }, spec },
        volumeClaimTemplates: claims,
      },
    },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { ...service, selector: { app: name } } },
  ];
};

/**
 * Returns the manifests of the StatefulSets `store` (data nodes) and `watch` (sentinels), and of the objects in `more`.
 */
export const scriptedPods = (
  store: ScriptedSet,
  watch: Partial<ScriptedSet> = {},
  more: readonly object[] = [],
): string =>
  [
    ...documents('store', store),
    ...documents('watch', {
      script: `cat > /conf/s.conf <<END\n${SENTINEL_LINES}END\nexec redis-sentinel /conf/s.conf`,
      ...watch,
    }),
    ...more,
  ]
    .map((document) => stringify(document, { aliasDuplicateObjects: false, lineWidth: 0 }))
    .join('---\n');
