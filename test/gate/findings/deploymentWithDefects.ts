/**
 * Builds otherwise sound deployments with injected defects, in several equivalent file forms. Building one without a
 * defect gives the fixed deployment without using `--fix`.
 */
import { stringify } from 'yaml';
import { ScenarioError } from '../../../engine/core/errors.ts';

/** For each defect, a pattern that matches the description of its fix in a finding. */
export const FIXES = {
  noAof: /appendonly yes/,
  noSnapshots: /\bsave /,
  noFsync: /appendfsync/,
  noVolume: /a volume/,
  noRestart: /restart policy/,
  noExec: /\bexec\b/,
  surge: /Recreate/,
  noFence: /min-replicas-to-write/,
  longLag: /min-replicas-max-lag/,
  oneReplica: /2 replicas/,
  oneSentinel: /3 sentinels/,
  highQuorum: /quorum 2/,
  noPriority: /replica-priority/,
  slowDetection: /down-after|node-timeout/,
};
export type DefectName = keyof typeof FIXES;

const OF_DATA = ['noAof', 'noSnapshots', 'noFsync', 'noVolume'] as const;
export const DEFECTS = {
  standalone: [...OF_DATA, 'noRestart', 'noExec'],
  pod: [...OF_DATA, 'noExec'],
  deployment: [...OF_DATA, 'surge'],
  replication: [...OF_DATA, 'noRestart', 'oneReplica'],
  sentinel: Object.keys(FIXES).filter((name) => name !== 'surge') as DefectName[],
  cluster: [...OF_DATA, 'noRestart', 'slowDetection'],
} satisfies Record<string, DefectName[]>;
export type Kind = keyof typeof DEFECTS;

export const CONFIG_FORMS = ['flags', 'file', 'build', 'anchors'] as const;
export type ConfigForm = (typeof CONFIG_FORMS)[number];

const IMAGE = 'redis:7.4';

const numbered = (prefix: string, count: number) => Array.from({ length: count }, (_, index) => prefix + (index + 1));

export const deploymentWithDefects = (kind: Kind, defects: readonly DefectName[], spelling: ConfigForm = 'flags') => {
  const has = (defect: DefectName) => defects.includes(defect);
  const isPod = kind === 'pod' || kind === 'deployment';
  const timeout = has('slowDetection') ? 35_000 : 3000;
  const settings = [
    `appendonly ${has('noAof') ? 'no' : 'yes'}`,
    `save ${has('noSnapshots') ? '""' : '300 1'}`,
    `appendfsync ${has('noFsync') ? 'no' : 'everysec'}`,
    // Compose keeps the image's anonymous volume at /data.
    `dir ${has('noVolume') && !isPod ? '/tmp' : '/data'}`,
    `min-replicas-to-write ${kind === 'sentinel' && !has('noFence') ? 1 : 0}`,
    `min-replicas-max-lag ${has('longLag') ? 20 : 2}`,
    `replica-priority ${has('noPriority') ? 0 : 100}`,
    ...(kind === 'cluster' ? ['cluster-enabled yes', `cluster-node-timeout ${timeout}`] : []),
  ];
  const started = (line: string) => ['sh', '-c', has('noExec') ? line : `exec ${line}`];
  const withFlags = (lines: string[]) => started(`redis-server --${lines.join(' --')}`);
  if (isPod)
    return {
      files: [
        podFile(
          withFlags(settings),
          !has('noVolume'),
          kind === 'pod' ? null : has('surge') ? 'RollingUpdate' : 'Recreate',
        ),
      ],
    };

  const others = new Map<string, string>();
  const common = { image: IMAGE, ...(!has('noRestart') && { restart: 'unless-stopped' }) };
  const service = (name: string, command: string[], volumes: string[]) => {
    others.set(`${name}/Dockerfile`, `FROM ${IMAGE}\nCMD ${JSON.stringify(command)}\n`);
    if (spelling === 'build') return [name, { ...common, image: undefined, build: `./${name}`, volumes }] as const;
    return [name, { ...(spelling === 'anchors' ? { '<<': common } : common), command, volumes }] as const;
  };
  const server = (name: string, ...own: string[]) => {
    const volumes = has('noVolume') ? [] : [`./${name}-data:/data`];
    others.set(`${name}.conf`, `${[...settings, ...own].join('\n')}\n`);
    return spelling === 'file'
      ? service(name, started('redis-server /etc/redis.conf'), [...volumes, `./${name}.conf:/etc/redis.conf:ro`])
      : service(name, withFlags([...settings, ...own]), volumes);
  };
  const sentinel = `cat > /tmp/sentinel.conf <<END
sentinel resolve-hostnames yes
sentinel monitor shop main 6379 ${(has('oneSentinel') ? 1 : 2) + (has('highQuorum') ? 1 : 0)}
sentinel down-after-milliseconds shop ${timeout}
sentinel failover-timeout shop 6000
END
exec redis-sentinel /tmp/sentinel.conf`;
  const nodes = numbered('node', 6);
  const create = `redis-cli --cluster create ${nodes.join(':6379 ')}:6379 --cluster-replicas 1 --cluster-yes`;
  const replicas = numbered('copy', kind === 'standalone' ? 0 : has('oneReplica') ? 1 : 2);
  const sentinels = numbered('watch', kind !== 'sentinel' ? 0 : has('oneSentinel') ? 1 : 3);
  const services =
    kind === 'cluster'
      ? [...nodes.map((name) => server(name)), ['create', { image: IMAGE, command: create }] as const]
      : [
          server('main'),
          ...replicas.map((name) => server(name, 'replicaof main 6379')),
          ...sentinels.map((name) => service(name, ['sh', '-c', sentinel], [])),
        ];
  const text = stringify({ 'x-common': common, services: Object.fromEntries<object>(services) }, { lineWidth: 0 });
  const read = (file: string) => {
    const found = others.get(file.replace(/^\.\//, ''));
    if (found === undefined) throw new ScenarioError(`${file}: no such file`);
    return found;
  };
  return { files: [{ file: 'compose.yaml', text }], read };
};

/** Builds the manifest of a Deployment with this update `strategy`, or of a StatefulSet if it is null. */
const podFile = (command: string[], hasVolume: boolean, strategy: string | null) => ({
  file: 'store.yaml',
  text: stringify({
    apiVersion: 'apps/v1',
    kind: strategy ? 'Deployment' : 'StatefulSet',
    metadata: { name: 'store' },
    spec: {
      ...(strategy ? { strategy: { type: strategy } } : { serviceName: 'store' }),
      template: {
        spec: {
          ...(hasVolume && strategy && { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }),
          containers: [
            {
              name: 'server',
              image: IMAGE,
              command,
              readinessProbe: { tcpSocket: { port: 6379 }, initialDelaySeconds: 8 },
              ...(hasVolume && { volumeMounts: [{ name: 'data', mountPath: '/data' }] }),
            },
          ],
        },
      },
      ...(hasVolume && !strategy && { volumeClaimTemplates: [{ metadata: { name: 'data' } }] }),
    },
  }),
});
