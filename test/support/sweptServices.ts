/**
 * Generates small HTTP services for `faultline sweep`. Each has one defect, and a remedy that differs only in that. The
 * seed varies what must neither hide a defect nor fail a remedy: keys, commands, workers, a lock and a set-up.
 */
import type { SweepFault } from '../../scenarios/api/test.ts';
import { type RandomStream, RandomStreams } from '../../sim/base/random/streams.ts';
import { SEED } from './seed.ts';
import type { Library, ServicePlan, Step, Worker } from './sweptServices/plan.ts';

export type Verdict = 'exit' | 'slow' | 'unrecovered' | 'error' | 'twice' | 'unwritten';
export type Deployment = 'standalone' | 'managed' | 'sentinel';

/** How a service differs from the usual one, which is correct. */
interface Traits extends Partial<Pick<ServicePlan, 'hasTimeout' | 'resends' | 'leavesReplica' | 'probesAtStart'>> {
  /** The request's last step, which has its write. */
  readonly write?: Partial<Pick<Step, 'via' | 'onError'>>;
  /** Whether the write is a script that does nothing when it runs again for the same request. */
  readonly isIdempotent?: boolean;
  readonly worker?: Omit<Worker, 'key'>;
  /** Whether the request gives that worker a job before its own write, whatever the seed. */
  readonly feeds?: boolean;
}

interface Defect {
  readonly verdict: Verdict;
  /** Kinds of fault that must give this verdict, and no other. More kinds may give it. */
  readonly exposedBy: readonly SweepFault[];
  readonly isCache?: boolean;
  readonly on?: Deployment;
  readonly bug: Traits;
  readonly remedy?: Traits;
}

const ofWorker = (kind: Worker['kind'], onError: Worker['onError']): Pick<Defect, 'bug' | 'remedy'> => ({
  bug: { worker: { kind, onError } },
  remedy: { worker: { kind, onError: 'restart' } },
});

const DEFECTS = {
  'crashes when its write fails': { verdict: 'exit', exposedBy: ['full'], bug: { write: { onError: 'crash' } } },
  'crashes with its consumer': { verdict: 'exit', exposedBy: ['restarted'], ...ofWorker('consumer', 'crash') },
  'has no timeout': { verdict: 'slow', exposedBy: ['frozen'], bug: { hasTimeout: false } },
  'retries without a limit': {
    verdict: 'slow',
    exposedBy: ['down', 'frozen'],
    isCache: true,
    bug: { write: { onError: 'retry' } },
  },
  'loads its script only once': {
    verdict: 'unrecovered',
    exposedBy: ['restarted'],
    bug: { write: { via: 'sha loaded once' } },
    remedy: { write: { via: 'sha' } },
  },
  'loses its subscriber': { verdict: 'unrecovered', exposedBy: ['resetTwice'], ...ofWorker('subscriber', 'stop') },
  'loses its blocking consumer': { verdict: 'unrecovered', exposedBy: ['restarted'], ...ofWorker('consumer', 'stop') },
  'loses its polling worker': { verdict: 'unrecovered', exposedBy: ['down'], ...ofWorker('poller', 'stop') },
  'creates its group only once': { verdict: 'unrecovered', exposedBy: ['emptied'], ...ofWorker('group', 'reconnect') },
  'disables its cache after an error': {
    verdict: 'unrecovered',
    exposedBy: ['requestLost'],
    isCache: true,
    bug: { write: { onError: 'disable' } },
  },
  'disables its cache at the start': {
    verdict: 'unrecovered',
    exposedBy: ['downAtStart'],
    isCache: true,
    bug: { probesAtStart: true },
  },
  'stays with a former primary': {
    verdict: 'unrecovered',
    exposedBy: ['demoted'],
    on: 'managed',
    bug: { leavesReplica: false },
  },
  'needs its cache for a write': {
    verdict: 'error',
    exposedBy: ['requestLost', 'full'],
    isCache: true,
    bug: { write: { onError: 'fail' } },
  },
  'retries a write that adds': { verdict: 'twice', exposedBy: ['replyLost'], bug: { resends: true } },
  'retries a script that is not idempotent': {
    verdict: 'twice',
    exposedBy: ['replyLost'],
    bug: { resends: true, write: { via: 'sha' } },
    remedy: { resends: true, write: { via: 'sha' }, isIdempotent: true },
  },
  'hides a failed write': {
    verdict: 'unwritten',
    exposedBy: ['requestLost', 'full'],
    bug: { write: { onError: 'ignore' } },
  },
  'hides a failed write after it has published': {
    verdict: 'unwritten',
    exposedBy: ['requestLost', 'full'],
    bug: { worker: { kind: 'subscriber', onError: 'restart' }, feeds: true, write: { onError: 'ignore' } },
    remedy: { worker: { kind: 'subscriber', onError: 'restart' }, feeds: true },
  },
  'hides a failed write after it has queued a job': {
    verdict: 'unwritten',
    exposedBy: ['requestLost'],
    bug: { worker: { kind: 'consumer', onError: 'restart' }, feeds: true, write: { onError: 'ignore' } },
    remedy: { worker: { kind: 'consumer', onError: 'restart' }, feeds: true },
  },
} as const satisfies Record<string, Defect>;

export type DefectName = keyof typeof DEFECTS;
export const DEFECT_NAMES = Object.keys(DEFECTS) as readonly DefectName[];

export interface SweptService {
  readonly on: Deployment;
  readonly plan: ServicePlan;
  readonly isCache: boolean;
  /** Whether the sweep makes its request with `--call` instead of `--url`. */
  readonly isCalled: boolean;
  /** A Lua script that returns how often the write of the requests has run. */
  readonly countScript: string;
}

export interface ServicePair extends Pick<Defect, 'verdict' | 'exposedBy'> {
  readonly defect: DefectName;
  readonly library: Library;
  readonly on: Deployment;
  readonly bug: SweptService;
  readonly remedy: SweptService;
}

/** The writes that add: the command, its arguments after the key, and the call that counts its executions. */
const WRITES = [
  ['INCR', [], "'GET', key"],
  ['HINCRBY', ['count', '1'], "'HGET', key, 'count'"],
  ['LPUSH', ['<id>'], "'LLEN', key"],
  ['RPUSH', ['item'], "'LLEN', key"],
  ['XADD', ['*', 'id', '<id>'], "'XLEN', key"],
] as const;

/** The commands with which a request gives work to a worker. */
const FEEDS: Partial<Record<Worker['kind'], string>> = { subscriber: 'PUBLISH', consumer: 'RPUSH', poller: 'RPUSH' };

const surroundingsOf = (random: RandomStream) => {
  const isChosen = (): boolean => random.below(2) === 0;
  const name = `${random.pick(['order', 'cart', 'visit'])}${random.pick([':', '-', '/'])}`;
  return {
    name,
    key: name + random.pick(['<id>', 'total', String(random.below(1000))]),
    write: random.pick(WRITES),
    form: random.pick(['plain', 'pipeline', 'multi', 'script', 'sha'] as const),
    read: isChosen() ? random.pick([['GET', 'flags'] as const, ['HGETALL', 'user:<id>'] as const]) : null,
    kinds: (['heartbeat', 'subscriber', 'poller'] as const).filter(isChosen),
    feeds: isChosen(),
    hasLock: isChosen(),
    hasSetUp: isChosen(),
    isCalled: random.below(4) === 0,
  };
};
type Surroundings = ReturnType<typeof surroundingsOf>;

const writeOf = ({ key, write: [command, rest], form }: Surroundings, traits: Traits): Omit<Step, 'onError'> => {
  const [chosen, words] = [traits.write?.via ?? form, [command, key, ...rest]];
  if (chosen === 'plain') return { via: chosen, commands: [words] };
  if (chosen === 'pipeline' || chosen === 'multi') return { via: chosen, commands: [words, ['EXPIRE', key, '3600']] };
  const guard = traits.isIdempotent ? "if not redis.call('SET', KEYS[2], 1, 'NX', 'EX', 3600) then return 0 end " : '';
  const script = `${guard}redis.call('${command}', KEYS[1], unpack(ARGV)) return 1`;
  return { via: chosen === 'script' ? 'plain' : chosen, commands: [['EVAL', script, '2', key, 'seen:<id>', ...rest]] };
};

const serviceOf = (defect: Defect, around: Surroundings, traits: Traits, library: Library, on: Deployment) => {
  const { isCache = false } = defect;
  const { hasTimeout = true, resends = false, leavesReplica = true, probesAtStart = false } = traits;
  const onError = isCache ? 'ignore' : 'fail';
  const workers: Worker[] = around.kinds.map((kind) => ({ kind, key: `side:${kind}`, onError: 'restart' }));
  if (traits.worker) workers.push({ ...traits.worker, key: 'jobs' });
  // A retried feed would add twice, also in a remedy.
  const fed = (traits.feeds ?? around.feeds) && !resends ? workers.findLast(({ kind }) => FEEDS[kind]) : undefined;
  const earlier = [around.read, fed && [FEEDS[fed.kind] ?? '', fed.key, '<id>']].filter((words) => !!words);
  // The first step meets an outage, so it needs the loop too.
  const onEarlierError = traits.write?.onError === 'retry' ? 'retry' : onError;
  const steps: Step[] = [
    ...earlier.map((words) => ({ via: 'plain', commands: [words], onError: onEarlierError }) as const),
    { ...writeOf(around, traits), onError: traits.write?.onError ?? onError },
  ];
  const [needs, lock] = [around.hasSetUp && !isCache ? 'price' : null, around.hasLock && !isCache ? 'lock' : null];
  return {
    on,
    plan: { library, hasTimeout, resends, leavesReplica, probesAtStart, needs, lock, steps, workers },
    isCache,
    isCalled: around.isCalled,
    countScript: `local sum = 0 for _, key in ipairs(redis.call('KEYS', '${around.name}*')) do sum = sum + redis.call(${around.write[2]}) end return sum`,
  } satisfies SweptService;
};

/** Generates a defective service and its remedy. Another `variant` gives them other surroundings. */
export const servicePair = (
  name: DefectName,
  library: Library,
  { variant = 0, on: wanted = 'standalone' }: { readonly variant?: number; readonly on?: Deployment } = {},
): ServicePair => {
  const defect: Defect = DEFECTS[name];
  const { verdict, exposedBy, on = wanted, bug, remedy = {} } = defect;
  const around = surroundingsOf(new RandomStreams(SEED).named(`${name}, ${library}, ${on}, ${variant}`));
  const service = (traits: Traits): SweptService => serviceOf(defect, around, traits, library, on);
  return { defect: name, library, on, verdict, exposedBy, bug: service(bug), remedy: service(remedy) };
};
