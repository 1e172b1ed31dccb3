/**
 * Pairs the calls of client libraries with the commands on the wire, by their machine and first arguments. That gives
 * the source line of a command, which a client may write long after its call, and shows what a library sent again or
 * rejected by itself. An HTTP request is paired by its machine and the instant at which it is sent.
 */
import type { SentCommand } from '../../../../sim/applications/appTraffic.ts';
import {
  type ActionLog,
  type CommandEntry,
  type RequestEntry,
  isListed,
} from '../../../../sim/applications/outside/actionLog.ts';
import { groupBy } from '../../../../sim/base/groupBy.ts';
import type { SavedTest } from '../../../../sim/model/results/testActions.ts';
import { patternName } from '../../../../sim/world/client/commands/commandPattern.ts';
import { append } from '../../../../sim/applications/observedCommand.ts';
import { isHandshake } from '../../../../sim/world/client/commands/appCommands.ts';
import { withLongStacks } from '../../runtime/longStacks.ts';
import { userFrames } from '../../runtime/userFrames.ts';
import { ScriptNames } from './scriptNames.ts';

/** The number of latest calls whose stacks are kept. */
const STACKS_MAX = 10_000;
/** The most calls whose lines are compared, if they cannot be paired one by one with their commands. */
const COMPARED_MAX = 100;
/** The number of latest rejections that are kept. */
const REJECTIONS_MAX = 300;
const WORDS_COMPARED = 6;
const WORD_LENGTH_MAX = 100;

const keyOf = (machine: string, [command = '', ...args]: readonly string[]): string => {
  const name = patternName(command.toLowerCase());
  // A script is sent as its source or as its hash.
  const words = args.slice(name.startsWith('eval') ? 1 : 0, WORDS_COMPARED);
  return JSON.stringify([machine, name, args.length, words.map((word) => word.slice(0, WORD_LENGTH_MAX))]);
};

/** Returns the first bytes of a command's word. */
export const bytesOf = (word: unknown): string =>
  (word instanceof Uint8Array ? Buffer.from(word) : Buffer.from(String(word))).toString('latin1', 0, WORD_LENGTH_MAX);

/** Returns the commands of an argument: an ioredis command, node-redis's words, or its list of queued commands. */
export const commandsIn = (given: object, isTransaction: boolean): readonly (readonly unknown[])[] => {
  if ('name' in given && 'args' in given && Array.isArray(given.args)) return [[given.name, ...given.args]];
  if (!Array.isArray(given)) return [];
  if (typeof given[0] === 'string') return [given];
  const queued = given.flatMap((one: { args?: unknown } | null) => (Array.isArray(one?.args) ? [one.args] : []));
  return isTransaction ? [['multi'], ['exec']] : queued;
};

/** Returns the innermost line of the user's code in an error's stack, as `file:line`. */
export const sourceLineOf = (error: unknown): string | undefined =>
  /^(?:.+? \()?(.+:\d+):\d+\)?$/.exec(userFrames(error)[0] ?? '')?.[1];

export interface ClientCall {
  /** An error whose stack leads to the call. */
  origin: Error | null;
}

/** A command that ioredis rejected by itself. */
export interface ClientRejection {
  readonly machine: string;
  readonly at: number;
  readonly error: Error;
  /** The command's words, whole, so that a secret can be found in them before they are shortened. */
  readonly words: readonly unknown[];
  readonly origin: Error | null;
  /** The command on the wire that was still waiting for its reply, or null if none was sent. */
  readonly entry: CommandEntry | null;
}

/** The commands with the same machine and first arguments. */
interface Pairing {
  readonly calls: readonly ClientCall[];
  /** The previous attempt of each command that its library has sent again. */
  readonly previous: ReadonlyMap<CommandEntry, CommandEntry>;
  readonly firstAttempts: readonly CommandEntry[];
}

/** A library sends a command again if the wire has one more for each that failed than the library was given. */
const pair = (entries: readonly CommandEntry[], calls: readonly ClientCall[]): Pairing => {
  const failed = entries.filter(
    ({ end }) => end !== null && (end.how === 'broken' || end.how === 'closed' || end.isError),
  );
  const previous = new Map<CommandEntry, CommandEntry>();
  let next = 0;
  for (const entry of calls.length > 0 && entries.length > calls.length ? entries : []) {
    const first = failed[next];
    if (first !== undefined && first !== entry && (first.end?.at ?? Infinity) <= entry.at)
      previous.set(entry, failed[next++] as CommandEntry);
  }
  if (previous.size > entries.length - calls.length) previous.clear();
  return { calls, previous, firstAttempts: entries.filter((entry) => !previous.has(entry)) };
};

export class CommandOrigins {
  readonly log: ActionLog;
  readonly scriptNames: ScriptNames = new ScriptNames();
  private readonly calls: Map<string, ClientCall[]> = new Map();
  /** The calls of HTTP requests, by their machine and time. */
  private readonly requests: Map<string, ClientCall> = new Map();
  private readonly latest: ClientCall[] = [];
  /** A command passes through several methods, such as those of a pipeline and of its client. */
  private readonly seen: WeakSet<object> = new WeakSet();
  private readonly rejections: (Omit<ClientRejection, 'entry'> & { readonly calledAt: number })[] = [];
  /** The machines that are between MULTI and EXEC. The log has only the EXEC of a transaction. */
  private readonly queueing: Set<string> = new Set();
  /** For each machine with a program: the `Error` class of its latest start, and that start's calls by their slots. */
  private readonly starts: Map<string, { readonly Own: ErrorConstructor; readonly calls: ClientCall[] }> = new Map();
  private count = 0;
  private pairings: ReadonlyMap<string, Pairing> | null = null;
  /** The simulated time for which `pairings` holds. */
  private pairedAt = 0;

  constructor(log: ActionLog) {
    this.log = log;
  }

  /** Notes a call of a client's method that queues commands. The stack is that of an error of the class `Own`. */
  add(machine: string, method: string, args: readonly unknown[], Own: ErrorConstructor = Error): void {
    for (const given of args) {
      if (typeof given !== 'object' || given === null || this.seen.has(given)) continue;
      this.seen.add(given);
      for (const words of commandsIn(given, /multi/i.test(method))) {
        if (!isListed(String(words[0]).toLowerCase(), bytesOf(words[1]))) continue;
        const compared = words.map((word, index) => (index > WORDS_COMPARED ? '' : bytesOf(word)));
        const call = this.capture(machine, Own);
        append(this.calls, keyOf(machine, compared), call);
        this.watch(machine, given, words, call);
      }
    }
  }

  /** Returns the current call. It keeps its stack while it is among the latest. */
  capture(machine: string, Own: ErrorConstructor = Error): ClientCall {
    const [call, slot] = [{ origin: withLongStacks(Own, () => new Own()) }, this.count++ % STACKS_MAX];
    Object.assign(this.latest[slot] ?? {}, { origin: null });
    this.latest[slot] = call;
    if (Own !== Error) this.callsOf(machine, Own)[slot] = call;
    return call;
  }

  /** Notes the call of the HTTP request that a machine sends at the time `at`. */
  addRequest(machine: string, at: number, call: ClientCall): void {
    this.requests.set(`${machine} ${at}`, call);
  }

  /** Returns an error whose stack leads to the request's call, or null if that is unknown. */
  originOfRequest({ machine, dueAt }: RequestEntry): Error | null {
    return this.requests.get(`${machine} ${dueAt}`)?.origin ?? null;
  }

  /** Returns an error whose stack leads to the command's call, or null if that is unknown. */
  originOf(command: SentCommand): Error | null {
    const { calls = [], previous, firstAttempts = [] } = this.paired().get(keyOf(command.by, command.argv)) ?? {};
    let entry = [...(previous?.keys() ?? []), ...firstAttempts].find((one) => one.command === command);
    while (entry !== undefined && previous?.has(entry) === true) entry = previous.get(entry);
    if (entry !== undefined && calls.length === firstAttempts.length)
      return calls[firstAttempts.indexOf(entry)]?.origin ?? null;
    const own = this.calls.get(keyOf(command.by, command.argv)) ?? [];
    const lines = new Set(own.length > COMPARED_MAX ? [] : own.map(({ origin }) => sourceLineOf(origin)));
    return lines.size === 1 ? (own[0]?.origin ?? null) : null;
  }

  /** Returns the commands that their libraries have sent again. Call it after the run. */
  resent(): NonNullable<SavedTest['resent']> {
    return [...this.paired().values()].flatMap(({ previous }) =>
      [...previous].map(([again, first]) => ({ command: first.index, again: again.index })),
    );
  }

  /** Returns the commands that ioredis rejected before it sent them, or before their replies. Call it after the run. */
  rejected(): readonly ClientRejection[] {
    const taken = new Set<CommandEntry>();
    return this.rejections.flatMap(({ calledAt, ...rejection }): readonly ClientRejection[] => {
      const { firstAttempts = [], previous } =
        this.paired().get(keyOf(rejection.machine, rejection.words.map(bytesOf))) ?? {};
      const sent = [...firstAttempts, ...(previous?.keys() ?? [])].filter(
        ({ at }) => calledAt <= at && at <= rejection.at,
      );
      if (sent.length === 0) return [{ ...rejection, entry: null }];
      // The client has hung up by itself, or the log tells how the connection ended.
      if (rejection.error.message === 'Connection is closed.') return [];
      const entry = sent.find((one) => !taken.has(one) && (one.end?.at ?? Infinity) > rejection.at);
      if (entry !== undefined) taken.add(entry);
      return entry === undefined ? [] : [{ ...rejection, entry }];
    });
  }

  /** Returns the calls of a program's start. An error keeps its program in memory, so earlier starts keep only text. */
  private callsOf(machine: string, Own: ErrorConstructor): ClientCall[] {
    const known = this.starts.get(machine);
    if (known?.Own === Own) return known.calls;
    for (const call of Object.values(known?.calls ?? []))
      call.origin &&= Object.assign(Object.create(Error.prototype) as Error, { stack: call.origin.stack });
    const calls: ClientCall[] = [];
    this.starts.set(machine, { Own, calls });
    return calls;
  }

  /** Wraps the `reject` of an ioredis command. A handler on its promise would hide an unhandled rejection. */
  private watch(machine: string, command: object, words: readonly unknown[], call: ClientCall): void {
    if (!('reject' in command) || typeof command.reject !== 'function') return;
    const name = String(words[0]).toLowerCase();
    if (name === 'multi') this.queueing.add(machine);
    if (name === 'exec' || name === 'discard') this.queueing.delete(machine);
    // The log has no commands to sentinels, to which a library also subscribes.
    if (this.queueing.has(machine) || isHandshake(name) || name === 'sentinel' || name === 'subscribe') return;
    const [reject, calledAt] = [command.reject, this.log.now()];
    let isFirst = true;
    command.reject = (error: Error): unknown => {
      if (isFirst && error?.name !== 'ReplyError' && error?.name !== 'AbortError') {
        const at = this.log.now();
        this.rejections.push({ machine, at, calledAt, error, words, origin: call.origin });
        if (this.rejections.length > REJECTIONS_MAX) this.rejections.shift();
      }
      isFirst = false;
      return reject.call(command, error);
    };
  }

  private paired(): ReadonlyMap<string, Pairing> {
    if (this.pairedAt !== this.log.now()) [this.pairings, this.pairedAt] = [null, this.log.now()];
    const commands = this.pairings === null ? this.log.entries.filter((entry) => 'command' in entry) : [];
    const keyed = commands.map((entry) => ({ entry, key: keyOf(entry.machine, entry.command.argv) }));
    return (this.pairings ??= new Map(
      groupBy(keyed, ({ key }) => key).map((same) => [
        same[0].key,
        pair(
          same.map(({ entry }) => entry),
          this.calls.get(same[0].key) ?? [],
        ),
      ]),
    ));
  }
}
