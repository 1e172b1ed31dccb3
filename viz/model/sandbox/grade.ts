/**
 * Grades a sandbox challenge: replays the user's faults and commands, or tests the user's deployment with fixed faults.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { describeOperation } from '../../../sim/world/client/history.ts';
import type { Step } from '../../../sim/run/live/steps.ts';
import { runScenario } from '../../../sim/run/run.ts';
import { withChanges } from '../../../sim/search/why/changes.ts';
import { stepChanges } from '../../../sim/search/why/stepChanges.ts';
import { categoriesOf } from '../console/commandWords.ts';
import type { Challenge } from './challenges.ts';
import { copiesOf } from './copies.ts';
import type { ExchangeView } from './frame.ts';
import { Sandbox } from './sandbox.ts';
import { END_MICROS, SEED, type Script, newScript } from './script.ts';
import { CONSOLES, type Setup, isSameSetup } from './setup.ts';

export type ConditionName =
  | 'sameSetup'
  | 'noAdmin'
  | 'byFaults'
  | 'noScript'
  | 'readBack'
  | 'wroteFirst'
  | 'elected'
  | 'wroteAfter'
  | 'noneLost'
  | 'networkOnly'
  | 'oneLost'
  | 'oneNode'
  | 'everywhereLost'
  | 'twoKills'
  | 'staysDown'
  | 'noCluster'
  | 'fenced'
  | 'majorityWrites'
  | 'replicaDown'
  | 'primaryKilled'
  | 'sentinelAndPrimary'
  | 'primaryRestarted';

export interface Condition {
  readonly name: ConditionName;
  readonly isMet: boolean;
  /** The extra sandbox session that was run to test this condition. Absent if the user's own session was graded. */
  readonly trial?: Script;
}

const SECOND = 1_000_000;
/** The time within which a deployment must accept writes again. An outage must last this long to count. */
const RECOVERY_SECONDS = 15;
const FENCE_SECONDS = 5;
const NETWORK: readonly string[] = ['partition', 'heal', 'repair', 'clog', 'jitter', 'lossy', 'bandwidth', 'reset'];
const [CLI1, CLI2] = CONSOLES;

const pass = (sandbox: Sandbox, seconds: number): void => sandbox.goTo(sandbox.run.nowMicros + seconds * SECOND);

const isAcknowledged = ({ state, copies }: ExchangeView): boolean => state === 'ok' && copies !== null;

const write = (sandbox: Sandbox, client: string, node: string): ExchangeView => {
  sandbox.act({ client, node, argv: ['SET', `key:${sandbox.script.moves.length}`, 'value'] });
  pass(sandbox, 0.1);
  return sandbox.frames.scene().exchanges.at(-1) as ExchangeView;
};

/** Whether any running primary that the client can reach acknowledges a write. */
const canWrite = (sandbox: Sandbox, client: string): boolean =>
  sandbox.frames
    .scene()
    .servers.filter(({ role, reachedBy }) => role === 'primary' && reachedBy.includes(client))
    .some(({ name }) => isAcknowledged(write(sandbox, client, name)));

const stepsOf = ({ moves }: Script): readonly (Step & { readonly at: number })[] =>
  moves.flatMap((move) => ('step' in move ? [{ ...move.step, at: move.at }] : []));

/**
 * Returns whether the user ran an administrative command, such as REPLICAOF, SHUTDOWN or DEBUG, which could substitute
 * for a fault.
 */
const usesAdmin = (script: Script): boolean =>
  script.moves.some((move) => 'argv' in move && categoriesOf(move.argv).includes('control')) ||
  stepsOf(script).some((step) => ['command', 'promote', 'follow'].includes(step.do));

const failover = (script: Script): readonly Condition[] => {
  const sandbox = new Sandbox(script);
  const { events, exchanges, board } = sandbox.frames.scene();
  const promoted = events.find(({ type }) => type === 'promoted');
  const at = (promoted?.atMs ?? Infinity) * MICROS_PER_MS;
  const written = exchanges.filter(isAcknowledged);
  const changes = board.board.contents.find(({ node }) => node === promoted?.node)?.changes ?? [];
  const since = changes.slice(changes.findLastIndex((change) => change.at <= at));
  const isKept = since.length > 0 && since.every(({ keys }) => keys.some(({ key }) => key === written[0]?.argv[1]));
  const { ledger } = sandbox.run.finish();
  return [
    { name: 'wroteFirst', isMet: written.some((view) => view.at < at) },
    { name: 'elected', isMet: promoted !== undefined && events.some(({ type }) => type === 'elected') },
    { name: 'wroteAfter', isMet: written.some((view) => view.at >= at && view.node === promoted?.node) },
    { name: 'noneLost', isMet: ledger.lost + ledger.unknown === 0 },
    { name: 'readBack', isMet: isKept },
  ];
};

const lose = (script: Script): readonly Condition[] => [
  { name: 'networkOnly', isMet: stepsOf(script).every((step) => NETWORK.includes(step.do)) },
  { name: 'oneLost', isMet: new Sandbox(script).run.finish().ledger.lost > 0 },
];

const wipe = (script: Script): readonly Condition[] => {
  const steps = stepsOf(script).filter((step) => step.do !== 'repair' || step.target !== undefined);
  const before = new Sandbox({ ...script, now: steps[0]?.at ?? script.now });
  const { world } = before.run;
  // Check that the node has keys, since an expired or deleted key cannot be lost.
  const hasKeys = (): boolean => {
    before.act({ client: CLI2, node: 'n1', argv: ['INFO', 'keyspace'] });
    pass(before, 0.1);
    return JSON.stringify(before.frames.scene().exchanges.at(-1)?.reply).includes('keys=');
  };
  const everywhere = world.history.operations
    .filter((operation) => copiesOf(world, operation)?.holders.length === world.views.length)
    .map((operation) => `${operation.client} ${describeOperation(operation)}`);
  const { lostWrites } = new Sandbox(script).run.finish().ledger;
  return [
    {
      name: 'oneNode',
      isMet: steps.length > 0 && steps.every(({ target }) => target !== undefined && target === steps[0]?.target),
    },
    {
      name: 'everywhereLost',
      isMet:
        lostWrites.some((candidate) => everywhere.includes(`${candidate.client} ${candidate.operation}`)) && hasKeys(),
    },
  ];
};

const stall = (script: Script): readonly Condition[] => {
  const steps = stepsOf(script);
  const sandbox = new Sandbox({ ...script, now: Math.min(script.now, END_MICROS - 2 * RECOVERY_SECONDS * SECOND) });
  // Any new action discards the user's actions at later times. Close a console's connection to get that effect without
  // changing anything else.
  sandbox.act({ client: CLI1, node: 'n1', argv: [] });
  pass(sandbox, RECOVERY_SECONDS);
  const running = sandbox.frames.scene().servers.filter(({ state }) => state === 'running');
  const replies = running.map(({ name }) => {
    sandbox.act({ client: CLI1, node: name, argv: [] });
    return write(sandbox, CLI1, name).reply;
  });
  return [
    { name: 'twoKills', isMet: steps.length <= 2 && steps.every((step) => step.do === 'kill') },
    {
      name: 'staysDown',
      isMet: replies.every((reply) => reply.startsWith('(error) CLUSTERDOWN')),
      trial: sandbox.script,
    },
  ];
};

/** Tests a deployment: writes once, injects the steps, waits, and evaluates `isMet`, which may finish the run. */
const trial = (
  name: ConditionName,
  setup: Setup,
  steps: readonly Step[],
  seconds: number,
  isMet: (sandbox: Sandbox) => boolean,
): Condition => {
  const sandbox = new Sandbox(newScript(setup));
  const hasWritten = isAcknowledged(write(sandbox, CLI1, 'n1'));
  pass(sandbox, 2);
  for (const step of steps) sandbox.act({ step });
  pass(sandbox, seconds);
  return { name, isMet: isMet(sandbox) && hasWritten, trial: sandbox.script };
};

/** Returns whether some primary acknowledges a new write and still has the write from before the fault. */
const survives = (sandbox: Sandbox): boolean => {
  if (!canWrite(sandbox, CLI2)) return false;
  const { exchanges } = sandbox.frames.scene();
  return exchanges[0]?.copies?.holders.includes(exchanges.at(-1)?.node ?? '') === true;
};

const kill = (target: string): Step => ({ do: 'kill', target });

const fence = ({ setup }: Script): readonly Condition[] => {
  const isolate: Step = { do: 'partition', with: { groups: [['n1', CLI1]] } };
  return [
    trial('fenced', setup, [isolate], FENCE_SECONDS, (sandbox) => !canWrite(sandbox, CLI1)),
    trial('majorityWrites', setup, [isolate], RECOVERY_SECONDS, survives),
    setup.replicas === 0
      ? { name: 'replicaDown', isMet: false }
      : trial('replicaDown', setup, [kill('n2')], RECOVERY_SECONDS, survives),
  ];
};

const survive = ({ setup }: Script): readonly Condition[] => [
  trial('primaryKilled', setup, [kill('n1')], RECOVERY_SECONDS, survives),
  trial(
    'sentinelAndPrimary',
    setup,
    [...(setup.sentinels > 0 ? [kill('s1')] : []), kill('n1')],
    RECOVERY_SECONDS,
    survives,
  ),
  trial('primaryRestarted', setup, [{ ...kill('n1'), forMs: 100 }], RECOVERY_SECONDS, survives),
];

const GRADERS: Readonly<Record<Challenge['name'], (script: Script) => readonly Condition[]>> = {
  failover,
  lose,
  wipe,
  stall,
  fence,
  survive,
};

/**
 * Returns whether the user's faults caused the result: a rerun without them must have no lost writes and no failover.
 */
const needsFaults = (script: Script): boolean => {
  const { run } = new Sandbox({ ...script, now: Math.min(END_MICROS, script.now + RECOVERY_SECONDS * SECOND) });
  const scenario = run.recording();
  if (scenario === null) return false;
  const { ledger, failovers = [] } = runScenario(withChanges(scenario, stepChanges(scenario)), SEED);
  return ledger.lost === 0 && failovers.length === 0;
};

const SCRIPTS_AND_FLUSHES = /^(?:eval|fcall|flush)/i;

/**
 * Returns whether the user did not rely on EVAL, FCALL or FLUSH commands. Each condition that was met must also be met
 * in a rerun without those commands.
 */
const needsNoScript = (name: Challenge['name'], script: Script, conditions: readonly Condition[]): boolean => {
  const moves = script.moves.filter((move) => !('argv' in move && SCRIPTS_AND_FLUSHES.test(move.argv[0] ?? '')));
  if (moves.length === script.moves.length) return true;
  return GRADERS[name]({ ...script, moves }).every(({ isMet }, index) => isMet || conditions[index]?.isMet === false);
};

/**
 * Returns a challenge's conditions; it is solved if all are met. User actions after the current playback time do not
 * count.
 */
export const grade = ({ name, kind, setup }: Challenge, whole: Script): readonly Condition[] => {
  const script = { ...whole, moves: whole.moves.filter(({ at }) => at < whole.now) };
  if (kind === 'build') return script.setup.isCluster ? [{ name: 'noCluster', isMet: false }] : GRADERS[name](script);
  if (!isSameSetup(setup, script.setup)) return [{ name: 'sameSetup', isMet: false }];
  const conditions = GRADERS[name](script);
  const isReached = conditions.every(({ isMet }) => isMet);
  const causes: readonly Condition[] = [
    { name: 'byFaults', isMet: needsFaults(script) },
    { name: 'noScript', isMet: needsNoScript(name, script, conditions) },
  ];
  // Conditions on how the goal was reached, such as "by faults", are shown as met only once the goal is reached.
  return [
    ...conditions,
    { name: 'noAdmin', isMet: !usesAdmin(script) },
    ...causes.filter(({ isMet }) => isReached || !isMet),
  ];
};
