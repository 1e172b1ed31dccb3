/**
 * Generates scenario files without a plan for healthy deployments with random size, timing, version and harmless
 * settings.
 */
import seedrandom from 'seedrandom';

export type DeploymentShape = 'single' | 'replicated' | 'sentinel' | 'cluster' | 'proxy';

export interface Process {
  name: string;
  kind?: string;
  directives: string[][];
  [field: string]: unknown;
}

export interface ScenarioFile {
  name: string;
  topology: { processes: Process[]; proxies?: { name: string; config: string[] }[]; [field: string]: unknown };
  plan: object[];
  durationMs: number;
  [field: string]: unknown;
}

/** A mistake in a deployment, with a fault that exposes it. */
export interface ScenarioDefect {
  readonly name: string;
  readonly shape: DeploymentShape;
  /** Adds the defect's preconditions, such as passwords. The deployment must still survive `plan` afterwards. */
  readonly prepare?: (scenario: ScenarioFile) => void;
  readonly plant: (scenario: ScenarioFile) => void;
  readonly plan: readonly object[];
  /** Matches a sentence that names the defect or its direct fix. */
  readonly named: RegExp;
}

/** Settings that are unrelated to any defect. Many are simulated, and some change the timing of a run. */
export const HARMLESS: readonly string[] = [
  'hz 20',
  'tcp-keepalive 60',
  'timeout 600',
  'maxclients 5000',
  'loglevel warning',
  'slowlog-max-len 256',
  'slowlog-log-slower-than 5000',
  'latency-monitor-threshold 100',
  'lazyfree-lazy-expire yes',
  'lazyfree-lazy-server-del yes',
  'rdbchecksum no',
  'rdbcompression no',
  'repl-backlog-ttl 7200',
  'notify-keyspace-events Ex',
  'hash-max-listpack-entries 256',
  'zset-max-listpack-entries 64',
  'lua-time-limit 3000',
  'auto-aof-rewrite-percentage 200',
  'activerehashing no',
  'acllog-max-len 64',
];

const VERSIONS = ['redis-7.0', 'redis-7.2', 'redis-7.4', 'valkey-8'];

export const dataNodes = ({ topology }: ScenarioFile): Process[] =>
  topology.processes.filter(({ kind }) => kind !== 'sentinel');
export const sentinels = ({ topology }: ScenarioFile): Process[] =>
  topology.processes.filter(({ kind }) => kind === 'sentinel');
/** Returns the replicas: all data nodes except the first, or except the first three in a cluster. */
export const replicas = (scenario: ScenarioFile): Process[] =>
  dataNodes(scenario).slice(scenario.topology['cluster'] === undefined ? 1 : 3);

/** Sets a directive on each process, replacing a directive whose first `keyWords` words are the same. */
export const set = (processes: readonly Process[], line: string | string[], keyWords = 1): void => {
  const words = typeof line === 'string' ? line.split(' ') : line;
  const key = words.slice(0, keyWords).join(' ');
  for (const process of processes) {
    const index = process.directives.findIndex((one) => one.slice(0, keyWords).join(' ') === key);
    if (index < 0) process.directives.push(words);
    else process.directives[index] = words;
  }
};

/** Generates a healthy deployment. n1 at 10.0.0.1 is always a primary, and sentinels monitor it as `main`. */
export const healthy = (shape: DeploymentShape, seed: number, harmless = 4): ScenarioFile => {
  const random = seedrandom(`${shape} ${seed}`);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)] as Item;
  const noise = HARMLESS.map((line) => ({ line, rank: random() }))
    .sort((left, right) => left.rank - right.rank)
    .slice(0, harmless)
    .map(({ line }) => line.split(' '));
  const version = pick(VERSIONS);
  const timeoutMs = pick([2000, 3000, 4000]);
  const count = shape === 'single' ? 1 : shape === 'cluster' ? 6 : pick([2, 3]);
  const nodes = Array.from({ length: count }, (_, index): Process => ({
    name: `n${index + 1}`,
    version,
    ...(index === 0 || shape === 'cluster' ? {} : { follows: 'n1' }),
    directives: [
      ['appendonly', 'yes'],
      ...(shape === 'cluster' ? [['cluster-node-timeout', String(timeoutMs)]] : []),
      ...noise,
    ],
  }));
  const watchers = Array.from({ length: shape === 'sentinel' || shape === 'proxy' ? 3 : 0 }, (_, index): Process => ({
    name: `s${index + 1}`,
    kind: 'sentinel',
    version,
    directives: [
      ['port', '26379'],
      ['sentinel', 'monitor', 'main', '10.0.0.1', '6379', '2'],
      ['sentinel', 'down-after-milliseconds', 'main', String(timeoutMs)],
      ['sentinel', 'failover-timeout', 'main', '10000'],
    ],
  }));
  const config = [
    'listen redis',
    'bind *:6379',
    'timeout connect 2s',
    'timeout check 1s',
    'option tcp-check',
    'tcp-check send info\\ replication\\r\\n',
    'tcp-check expect string role:master',
    ...nodes.map(({ name }) => `server ${name} ${name}:6379 check inter 500 on-marked-down shutdown-sessions`),
  ];
  return {
    name: `${shape}-${seed}`,
    topology: {
      processes: [...nodes, ...watchers],
      ...(shape === 'cluster' ? { cluster: { replicas: 1 } } : {}),
      ...(shape === 'proxy' ? { proxies: [{ name: 'haproxy', config }] } : {}),
    },
    plan: [],
    durationMs: 45_000,
  };
};

/** Returns a scenario with the defect's plan. It also has the defect itself unless `isPlanted` is false. */
export const withDefect = (
  { shape, prepare, plant, plan }: ScenarioDefect,
  seed: number,
  isPlanted = true,
): ScenarioFile => {
  const scenario = structuredClone(healthy(shape, seed));
  scenario.plan = structuredClone([...plan]);
  prepare?.(scenario);
  if (isPlanted) plant(scenario);
  return scenario;
};
