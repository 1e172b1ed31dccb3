/**
 * Finds the source lines of commands. A client may write a command long after it was given, so the stack is taken at
 * the call, and paired with the command on the wire by its machine and its first arguments.
 */
import type { SentCommand } from '../../../../sim/app/appTraffic.ts';
import { patternName } from '../../../../sim/client/commands/commandPattern.ts';
import { append } from '../../../../sim/app/observedCommand.ts';
import { withLongStacks } from '../../app/js/longStacks.ts';
import { userFrames } from '../../app/js/userFrames.ts';

const CALLS_MAX = 10_000;
const WORDS_COMPARED = 6;
const WORD_LENGTH_MAX = 100;

const keyOf = (machine: string, [command = '', ...args]: readonly string[]): string => {
  const name = patternName(command.toLowerCase());
  // A script is sent as its source or as its hash.
  const words = args.slice(name.startsWith('eval') ? 1 : 0, WORDS_COMPARED);
  return JSON.stringify([machine, name, args.length, words.map((word) => word.slice(0, WORD_LENGTH_MAX))]);
};

const bytesOf = (word: unknown): string =>
  (word instanceof Uint8Array ? Buffer.from(word) : Buffer.from(String(word))).toString('latin1', 0, WORD_LENGTH_MAX);

/** Returns the commands of an argument: an ioredis command, node-redis's words, or its list of queued commands. */
const commandsIn = (given: object, isTransaction: boolean): readonly (readonly unknown[])[] => {
  if ('name' in given && 'args' in given && Array.isArray(given.args)) return [[given.name, ...given.args]];
  if (!Array.isArray(given)) return [];
  if (typeof given[0] === 'string') return [given];
  const queued = given.flatMap((one: { args?: unknown } | null) => (Array.isArray(one?.args) ? [one.args] : []));
  return isTransaction ? [['multi'], ['exec']] : queued;
};

/** Returns the innermost line of the user's code in an error's stack, as `file:line`. */
export const sourceLineOf = (error: unknown): string | undefined =>
  /^(?:.+? \()?(.+:\d+):\d+\)?$/.exec(userFrames(error)[0] ?? '')?.[1];

export class CommandOrigins {
  private readonly calls: Map<string, Error[]> = new Map();
  /** A command passes through several methods, such as those of a pipeline and of its client. */
  private readonly seen: WeakSet<object> = new WeakSet();
  private count = 0;

  /** Notes a call of a client's method that queues commands. The stack is that of an error of the class `Own`. */
  add(machine: string, method: string, args: readonly unknown[], Own: ErrorConstructor = Error): void {
    for (const given of args) {
      if (typeof given !== 'object' || given === null || this.seen.has(given) || this.count >= CALLS_MAX) continue;
      this.seen.add(given);
      for (const words of commandsIn(given, /multi/i.test(method))) {
        const compared = words.map((word, index) => (index > WORDS_COMPARED ? '' : bytesOf(word)));
        append(
          this.calls,
          keyOf(machine, compared),
          withLongStacks(Own, () => new Own()),
        );
        this.count++;
      }
    }
  }

  /** Returns the source line of one of the commands `sent`, unless its calls cannot be paired with them. */
  lineOf(command: SentCommand, sent: readonly SentCommand[]): string | undefined {
    const key = keyOf(command.by, command.argv);
    const same = sent.filter(({ by, argv }) => keyOf(by, argv) === key);
    const lines = (this.calls.get(key) ?? []).map(sourceLineOf);
    if (!same.includes(command)) return undefined;
    if (new Set(lines).size === 1) return lines[0];
    return lines.length === same.length ? lines[same.indexOf(command)] : undefined;
  }
}
