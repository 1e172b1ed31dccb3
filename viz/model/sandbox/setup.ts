/** The deployment of a sandbox, as the few numbers and choices that its user can change. */

export const PERSISTENCES = ['none', 'everysec', 'always'] as const;

export interface Setup {
  readonly isCluster: boolean;
  /** The number of primaries. Only a cluster has more than one. */
  readonly primaries: number;
  /** The number of replicas per primary. */
  readonly replicas: number;
  readonly sentinels: number;
  readonly quorum: number;
  /** The failure detection timeout: `down-after-milliseconds`, or `cluster-node-timeout` in a cluster. */
  readonly timeoutMs: number;
  /** The value of `min-replicas-to-write`. `maxLagSeconds` is `min-replicas-max-lag`. */
  readonly minReplicas: number;
  readonly maxLagSeconds: number;
  /** The `appendfsync` policy, or `none` to disable the AOF. */
  readonly persistence: (typeof PERSISTENCES)[number];
}

export type Count = Exclude<keyof Setup, 'isCluster' | 'persistence'>;

const STANDALONE: Setup = {
  isCluster: false,
  primaries: 1,
  replicas: 0,
  sentinels: 0,
  quorum: 2,
  timeoutMs: 2000,
  minReplicas: 0,
  maxLagSeconds: 10,
  persistence: 'none',
};

export type SetupPreset = 'standalone' | 'replication' | 'sentinel' | 'cluster';

/** The preset deployments, which match those of `shapeTopology`. */
export const SETUP_PRESETS: Readonly<Record<SetupPreset, Setup>> = {
  standalone: STANDALONE,
  replication: { ...STANDALONE, replicas: 2 },
  sentinel: { ...STANDALONE, replicas: 2, sentinels: 3 },
  cluster: { ...STANDALONE, isCluster: true, primaries: 3, replicas: 1 },
};

export const presetOf = ({ isCluster, sentinels, replicas }: Setup): SetupPreset =>
  isCluster ? 'cluster' : sentinels > 0 ? 'sentinel' : replicas > 0 ? 'replication' : 'standalone';

/**
 * Returns the allowed range of each setting. Deployments must fit a phone screen and simulate faster than real time in
 * a browser.
 */
export const boundsOf = (isCluster: boolean): Readonly<Record<Count, readonly [min: number, max: number]>> => ({
  primaries: isCluster ? [3, 4] : [1, 1],
  replicas: isCluster ? [0, 2] : [0, 4],
  sentinels: isCluster ? [0, 0] : [0, 5],
  quorum: [1, 5],
  timeoutMs: [500, 60_000],
  minReplicas: [0, 4],
  maxLagSeconds: [1, 60],
});

/** The two consoles are clients on machines of their own, so each side of a partition can have one. */
export const CONSOLES = ['cli1', 'cli2'] as const;

const numbered = (letter: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `${letter}${index + 1}`);

export const serversOf = ({ primaries, replicas, sentinels }: Setup): readonly string[] => [
  ...numbered('n', primaries * (1 + replicas)),
  ...numbered('s', sentinels),
];

export const isSameSetup = (one: Setup, other: Setup): boolean =>
  (Object.keys(STANDALONE) as (keyof Setup)[]).every((name) => one[name] === other[name]);
