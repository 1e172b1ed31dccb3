/**
 * The script of a sandbox session: its deployment and all the user's faults and commands. It reproduces the session and
 * is stored in share links.
 *
 * Invariant: a script that `readScript` returns is bounded in time, in size and in its deployment.
 */
import { isBytes, utf8 } from '../../../engine/core/bytes.ts';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { Step } from '../../../sim/run/live/steps.ts';
import { ANYTHING, TEXT, count, listOf, record } from '../../../sim/base/schema/stored.ts';
import { text } from '../../../sim/base/schema/parameters.ts';
import { readAs } from '../../../sim/base/schema/readField.ts';
import { CONSOLES, type Count, PERSISTENCES, type Setup, boundsOf, serversOf } from './setup.ts';

/** A command typed at a console. An empty `argv` closes the console's connection to the node. */
export interface ConsoleCommand {
  readonly client: string;
  readonly node: string;
  readonly argv: readonly string[];
}

export type SandboxAction = { readonly step: Step } | ConsoleCommand;

/** A user action with its time `at`, in simulated microseconds. */
export type Move = SandboxAction & { readonly at: number };

export interface Script {
  readonly setup: Setup;
  /** The faults that the user injected and the commands that they typed, in chronological order. */
  readonly moves: readonly Move[];
  /** The simulated time that is shown, in microseconds. */
  readonly now: number;
  /**
   * `spread` gives each cluster node's timer a random phase. Older share links lack this field, and their sessions are
   * replayed without random phases.
   */
  readonly timers?: 'spread';
  /**
   * `independent` makes overlapping faults each last for their own duration. Older share links lack this field, and in
   * their sessions the first such fault to end clears the others.
   */
  readonly overlaps?: 'independent';
}

export const SEED = 1;
/** The simulated time at which a session starts, after the deployment has had time to form. */
export const START_MICROS = 15_000_000;
export const END_MICROS = 600_000_000;
export const MOVES_MAX = 500;
/**
 * The most bytes that the JSON of a session's actions may have. A link holds that much even if it cannot be compressed.
 * Links of earlier releases may have more, so only new actions are refused.
 */
const MOVES_BYTES_MAX = 60_000;
const COMMAND_LENGTH_MAX = 2000;

/** Returns whether a session may grow to these actions. */
export const isWithinLimits = (moves: readonly Move[]): boolean =>
  moves.length <= MOVES_MAX && utf8(JSON.stringify(moves)).length <= MOVES_BYTES_MAX;

export const newScript = (setup: Setup): Script => ({
  setup,
  moves: [],
  now: START_MICROS,
  timers: 'spread',
  overlaps: 'independent',
});

const TIME = count(START_MICROS, END_MICROS);
const SCRIPT = record(
  { setup: ANYTHING, moves: listOf(ANYTHING, MOVES_MAX), now: TIME },
  { timers: text('', ['spread']), overlaps: text('', ['independent']) },
);
const STEP = record({ at: TIME, step: ANYTHING });
const TYPED = record({ at: TIME, client: TEXT, node: TEXT, argv: listOf(ANYTHING, COMMAND_LENGTH_MAX) });

const invalid = (path: string): ScenarioError => new ScenarioError(said`${path}: is not valid in a sandbox`);

const readSetup = (value: unknown): Setup => {
  const isCluster = (value as Partial<Setup> | null)?.isCluster === true;
  const counts = Object.entries(boundsOf(isCluster)).map(([name, [min, max]]) => [name as Count, count(min, max)]);
  const setup = readAs<Setup>(
    record({ ...Object.fromEntries(counts), isCluster: ANYTHING, persistence: TEXT }),
    value,
    'link.setup',
  );
  if (!PERSISTENCES.includes(setup.persistence)) throw invalid('link.setup.persistence');
  return { ...setup, isCluster };
};

/** Validates a console command. Throws `ScenarioError` unless a console of this setup could have sent it. */
export const checkConsoleCommand = ({ client, node, argv }: ConsoleCommand, setup: Setup, path: string): void => {
  if (!CONSOLES.some((name) => name === client)) throw invalid(`${path}.client`);
  if (!serversOf(setup).includes(node)) throw invalid(`${path}.node`);
  if (!argv.every((word) => typeof word === 'string' && isBytes(word))) throw invalid(`${path}.argv`);
  if (argv.join(' ').length > COMMAND_LENGTH_MAX)
    throw new ScenarioError(said`${path}: exceeds ${COMMAND_LENGTH_MAX} characters`);
};

/**
 * Validates a script from a link, and throws `ScenarioError` if it is invalid. Plan steps are validated when they are
 * injected.
 */
export const readScript = (value: unknown): Script => {
  const script = readAs<Script>(SCRIPT, value, 'link');
  const setup = readSetup(script.setup);
  let lastAt = 0;
  const moves = script.moves.map((given: unknown, index) => {
    const path = `link.moves[${index}]`;
    const isStep = typeof given === 'object' && given !== null && 'step' in given;
    const move = readAs<Move>(isStep ? STEP : TYPED, given, path);
    if (move.at <= lastAt) throw invalid(`${path}.at`);
    lastAt = move.at;
    if (!('step' in move)) checkConsoleCommand(move, setup, path);
    return move;
  });
  return { ...script, setup, moves };
};

/**
 * Adapts a sandbox session to another deployment. Servers that no longer exist are removed from partitions, and other
 * faults and commands that name them are dropped.
 */
export const adaptToSetup = (script: Script, setup: Setup): Script => {
  const kept = serversOf(setup);
  const gone = new Set<unknown>(serversOf(script.setup).filter((name) => !kept.includes(name)));
  const moves = script.moves.flatMap((move): readonly Move[] => {
    if (!('step' in move)) return gone.has(move.node) ? [] : [move];
    const { target, with: given = {} } = move.step;
    if ([target, ...Object.values(given)].some((name) => gone.has(name))) return [];
    if (!Array.isArray(given['groups'])) return [move];
    const groups = (given['groups'] as string[][]).map((group) => group.filter((name) => !gone.has(name)));
    if (groups.some(({ length }) => length === 0)) return [];
    return [{ ...move, step: { ...move.step, with: { ...given, groups } } }];
  });
  return { ...script, setup, moves };
};
