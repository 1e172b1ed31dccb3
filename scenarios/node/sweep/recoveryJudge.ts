/**
 * Judges on the wire whether the clients have recovered from a fault, on either clock. Listeners must return, periodic
 * work must resume, and each client of a call that is repeated must work again.
 */
import { scriptHashOf } from '../../../engine/core/sha.ts';
import type { AppConnectionTraffic } from '../../../sim/applications/appConnection.ts';
import type { SentCommand } from '../../../sim/applications/appTraffic.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import type { World } from '../../../sim/run/world.ts';
import { isScriptLoad } from '../../../sim/world/client/commands/appCommands.ts';
import { ListenerCounts, type Listeners, type LostListeners } from './listeners.ts';
import type { RoundClock } from './outageSteps.ts';
import { type UsualClient, missingWork, periodicClients, workIn } from './usualWork.ts';
import { type CommandResult, type Wire, remainingErrors } from './wire.ts';

/** What the clients do by themselves without a fault. */
export interface Background {
  readonly listeners: readonly Listeners[];
  readonly periodic: readonly UsualClient[];
}

/** What has stayed broken in the background. */
export type BackgroundProblem =
  | ({ readonly problem: 'listeners' } & LostListeners)
  | {
      readonly problem: 'periodic';
      readonly machine: string;
      readonly client: UsualClient;
      readonly names: readonly string[];
    };

/** What the replies show against a call. */
export type WireProblem =
  | { readonly problem: 'refused'; readonly result: CommandResult }
  | { readonly problem: 'unserved'; readonly machine: string; readonly client: UsualClient }
  /** The client works, but no call gets as far as these kinds of command, as behind a lock that is never released. */
  | { readonly problem: 'skipped'; readonly machine: string; readonly names: readonly string[] };

/** What a run with a fault has started, and must therefore have again. */
export interface Started {
  readonly listeners: ListenerCounts;
  /** Whether the run has begun the periodic work with this pattern. */
  hasBegun(pattern: string): boolean;
}

/** A period in which nothing is called. It ends early once it has this many results, which take real time. */
export interface IdlePeriod {
  readonly ms: number;
  readonly resultsMax: number;
}

const LOOKS_PER_PERIOD = 30;

/** Waits for a period, and returns its results and listeners. */
export const watchIdle = async (
  wire: Wire,
  clock: RoundClock,
  { ms, resultsMax }: IdlePeriod,
): Promise<{ readonly results: readonly CommandResult[]; readonly listeners: ListenerCounts }> => {
  const [fromMicros, count, endMs] = [wire.nowMicros, wire.results.length, clock.nowMs() + ms];
  const listeners = new ListenerCounts(wire.world);
  while (clock.nowMs() < endMs && wire.results.length - count < resultsMax) {
    await clock.sleep(ms / LOOKS_PER_PERIOD);
    listeners.look();
  }
  return { results: wire.since(fromMicros), listeners };
};

/** Returns what the clients have done in each of the periods. */
export const backgroundOf = (world: World, periods: readonly Awaited<ReturnType<typeof watchIdle>>[]): Background => ({
  listeners: periods.at(-1)?.listeners.all ?? [],
  periodic: periodicClients(
    world,
    periods.map(({ results }) => results),
  ),
});

/** Names an error so that the name is the same for other keys. */
export const errorKindOf = ({ code, command, pattern }: CommandResult): string =>
  `${code} ${command.hash} ${pattern.split(' ', 1).join()}`;

/** A replica refuses a transaction with EXECABORT. In a cluster, that stands for a redirection. */
const isReadOnly = ({ views, groups }: World, { command: { connection }, code }: CommandResult): boolean =>
  views.some(
    ({ name, role }) =>
      name === connection.server &&
      role === 'replica' &&
      (code === 'READONLY' || (code === 'EXECABORT' && groups.of(name).topology.cluster === undefined)),
  );

/** Returns the hash of the script whose source the command carries, or null. */
const loadedBy = ({ name, argv, hash }: SentCommand): string | null => {
  if (isScriptLoad(name, argv)) return argv[2] === undefined ? null : scriptHashOf(argv[2]);
  return name.startsWith('evalsha') ? null : hash;
};

/**
 * Returns the errors that the next call would get too, for code that cannot be called again. One failed call proves
 * nothing, unless the client has neither loaded its script, nor left the replica. It has kept the connections in `open`.
 * `isMissed` says whether a pattern has worked for fewer clients than usual, so that its successes are those of others.
 */
export const lastingErrors = (
  wire: Wire,
  open: ReadonlySet<AppConnectionTraffic>,
  isMissed: (pattern: string) => boolean = () => false,
): readonly CommandResult[] => {
  const isLoaded = ({ command: { hash }, atMicros }: CommandResult): boolean =>
    wire.since(atMicros).some(({ command }) => hash !== null && loadedBy(command) === hash);
  const ofMissed = groupBy(wire.results, ({ command }) => command.connection)
    .flatMap((own) => remainingErrors(own))
    .filter(({ pattern }) => isMissed(pattern));
  return [...new Set([...remainingErrors(wire.results), ...ofMissed])].filter((result) =>
    result.code === 'NOSCRIPT'
      ? !isLoaded(result)
      : isReadOnly(wire.world, result) && open.has(result.command.connection),
  );
};

export class RecoveryJudge {
  protected readonly wire: Wire;
  readonly #usual: Background;
  readonly #started: Started;
  readonly #fromMicros: number;
  readonly #returned: ListenerCounts;

  /** The successes count from `fromMicros`, and the listeners from now. */
  constructor(wire: Wire, usual: Background, started: Started, fromMicros: number = wire.nowMicros) {
    this.wire = wire;
    this.#usual = usual;
    this.#started = started;
    this.#fromMicros = fromMicros;
    this.#returned = new ListenerCounts(wire.world);
  }

  /** Returns the listeners and the periodic work that have not been seen again so far. */
  background(): readonly BackgroundProblem[] {
    const { listeners, periodic } = this.#usual;
    this.#returned.look();
    const done = workIn(this.wire.world, periodic.length === 0 ? [] : this.wire.since(this.#fromMicros));
    return [
      ...this.#returned
        .lost(listeners, this.#started.listeners)
        .map((lost) => ({ problem: 'listeners', ...lost }) as const),
      ...periodic.flatMap((client): readonly BackgroundProblem[] => {
        const names = missingWork(client, done).filter((pattern) => this.#started.hasBegun(pattern));
        return names.length === 0
          ? []
          : [{ problem: 'periodic', machine: client.machine, client, names: names.toSorted() }];
      }),
    ];
  }

  /** Judges the attempts of a repeated call by their results. `errors` has the kinds that remain even without a fault. */
  call(
    usual: { readonly clients: readonly UsualClient[]; readonly errors: ReadonlySet<string> },
    attempts: readonly (readonly CommandResult[])[],
  ): readonly WireProblem[] {
    const periodic = new Set(this.#usual.periodic.flatMap(({ work }) => [...work.keys()]));
    const background = this.wire.since(this.#fromMicros).filter(({ pattern }) => periodic.has(pattern));
    const works = attempts.map((results) => workIn(this.wire.world, [...results, ...background]));
    const refused = remainingErrors(attempts.at(-1) ?? []).filter((result) => !usual.errors.has(errorKindOf(result)));
    const problemOf = (client: UsualClient): readonly WireProblem[] => {
      const [{ machine, work }, missing] = [client, works.map((done) => new Set(missingWork(client, done)))];
      const names = [...work.keys()].filter((kind) => missing.every((kinds) => kinds.has(kind)));
      if (names.length === 0 || refused.some(({ pattern }) => work.has(pattern))) return [];
      return [
        names.length < work.size ? { problem: 'skipped', machine, names } : { problem: 'unserved', machine, client },
      ];
    };
    return [...refused.map((result) => ({ problem: 'refused', result }) as const), ...usual.clients.flatMap(problemOf)];
  }
}
