/**
 * Generates steps that hit a node in a transient state. Most states last only milliseconds, so a step at a fixed time
 * seldom coincides with them. Each row generates a step that causes the state, and a step that waits for it.
 */
import { CLIENT_TYPE_PRIMARY } from '../../../engine/index.ts';
import type { RandomStream } from '../../base/random/streams.ts';
import type { AwaitedState, PlanEntry, PlanTime } from '../../model/scenario.ts';
import { commandText } from '../../base/schema/commandWords.ts';
import { type ChaosRow, type FailoverMode, type PlanContext, entry, randomTimeMs } from '../generate/planContext.ts';
import { THE_OTHERS } from '../linkKinds.ts';
import { oneIn } from './choices.ts';

/** For each transient node state, such as `syncing`, the generated faults and actions that can put a node in it. */
const CAUSES: Readonly<Record<AwaitedState, readonly string[]>> = {
  saving: ['save', 'rewrite', 'slowRewrite', 'switchAof'],
  restarted: ['restart', 'powerCycle', 'reschedule'],
  handshake: ['restart', 'powerCycle', 'swapRoles', 'manualFailover', 'sentinelFailover'],
  syncing: ['powerCycle', 'recreate', 'moveReplica'],
  synced: ['restart', 'powerCycle', 'swapRoles', 'takeover', 'sentinelFailover'],
  electing: ['primaryLost', 'manualFailover', 'forcedFailover', 'sentinelFailover'],
  promoted: ['primaryLost', 'switchover', 'swapRoles', 'manualFailover', 'takeover', 'sentinelFailover'],
  migrating: ['moveSlot'],
  importing: ['moveSlot'],
};

const statesOf = (deployment: FailoverMode): readonly AwaitedState[] => [
  ...(['saving', 'restarted', 'handshake', 'syncing', 'synced', 'promoted'] as const),
  ...(deployment === 'replication' ? [] : (['electing'] as const)),
  ...(deployment === 'cluster' ? (['migrating', 'importing'] as const) : []),
];

const LASTING_FAULTS: readonly string[] = ['power', 'terminate', 'pause', 'partition'];
const FAULTS: readonly string[] = ['kill', 'reset', ...LASTING_FAULTS];
const COMMANDS: readonly string[] = [
  'BGSAVE',
  'BGREWRITEAOF',
  'CLIENT PAUSE 1000 WRITE',
  'CLIENT KILL TYPE replica',
  `CLIENT KILL TYPE ${CLIENT_TYPE_PRIMARY}`,
  'CONFIG SET appendonly yes',
  'CONFIG SET appendonly no',
];
const OWN_STEPS: Readonly<Record<FailoverMode, readonly string[]>> = {
  replication: ['promote'],
  sentinel: ['stop', 'promote'],
  cluster: ['stop', 'CLUSTER FAILOVER', 'CLUSTER FAILOVER FORCE', 'CLUSTER FAILOVER TAKEOVER', 'CLUSTER BUMPEPOCH'],
};

/**
 * Returns the steps that may hit a node in the given state: kinds of faults and actions, and Redis commands in upper
 * case. A sentinel gets only faults, because it supports none of the commands.
 */
const stepsFor = (deployment: FailoverMode, state: AwaitedState): readonly string[] =>
  deployment === 'sentinel' && state === 'electing' ? FAULTS : [...FAULTS, ...COMMANDS, ...OWN_STEPS[deployment]];

const pairName = (state: AwaitedState, step: string): string => `${state}: ${step}`;

/** Returns the state and step pairs that can be generated for this kind of deployment, such as `syncing: power`. */
export const statePairsOf = (deployment: FailoverMode): readonly string[] =>
  statesOf(deployment).flatMap((state) => stepsFor(deployment, state).map((step) => pairName(state, step)));

/** Returns the `state: step` label of a step that waits for a state and targets it, or null for other steps. */
export const statePairOf = ({ when, do: kind, target, with: options }: PlanEntry): string | null =>
  'waitsFor' in when && (target?.endsWith(when.waitsFor) ?? true)
    ? pairName(when.waitsFor, kind === 'command' ? commandText(options?.['argv']) : kind)
    : null;

const stepOf = (random: RandomStream, when: PlanTime, step: string, target: string): PlanEntry => {
  if (/^[A-Z]/.test(step)) return entry(when, 'command', { target, with: { argv: step.split(' ') } });
  const length = LASTING_FAULTS.includes(step) ? { forMs: random.pick([500, 1000, 3000]) } : {};
  return entry(when, step, {
    ...length,
    ...(step === 'partition' ? { with: { groups: [[target], [THE_OTHERS]] } } : { target }),
  });
};

/**
 * The possible targets of faults that wait for a node's state. If both are hit, the node's peer (its primary or
 * replica) comes first, because a fault on the node itself may end that state.
 */
const VICTIMS: readonly (readonly string[])[] = [
  ['a node'],
  ['a node'],
  ['the nodes'],
  ['the peer of a node'],
  ['the peer of a node', 'a node'],
];

const generateStateSteps = (
  random: RandomStream,
  { deployment }: PlanContext,
  state: AwaitedState,
  atMs: number,
): readonly PlanEntry[] => {
  const isBrief = state === 'handshake' || (state === 'electing' && deployment === 'cluster');
  // During a save, also try a delay of 2500 ms, which exceeds the 2 s that `appendfsync everysec` may postpone a flush.
  const delaysMs = [2, 20, 200, ...(state === 'saving' ? [2500] : [])];
  const when = { atMs, waitsFor: state, ...(isBrief || oneIn(random, 3) ? {} : { delayMs: random.pick(delaysMs) }) };
  return random
    .pick(VICTIMS)
    .map((who) => stepOf(random, when, random.pick(stepsFor(deployment, state)), `${who} in state ${state}`));
};

/** Returns one generator per node state. `rows` are all the other generators that suit the deployment. */
export const stateRows = (deployment: FailoverMode, rows: readonly ChaosRow[]): readonly ChaosRow[] =>
  statesOf(deployment).map((state) => {
    const causes = rows.filter(({ name }) => CAUSES[state].includes(name));
    return {
      name: `in state ${state}`,
      fits: ({ replicas }) =>
        causes.length > 0 && (replicas > 0 || !['handshake', 'syncing', 'synced'].includes(state)),
      draw: (random, planContext) => {
        const atMs = randomTimeMs(random, planContext);
        const cause = random.pick(causes).draw(random, { ...planContext, firstMs: atMs, lastMs: atMs });
        return [...cause, ...generateStateSteps(random, planContext, state, atMs)];
      },
    };
  });
