/** Records how the clients' commands end. That also exposes code which swallows its errors. */
import { type Bytes, ErrorReply, type Reply, Status } from '../../../engine/index.ts';
import type { AppConnectionTraffic } from '../../../sim/applications/appConnection.ts';
import type { SentCommand } from '../../../sim/applications/appTraffic.ts';
import { itemsOf } from '../../../sim/applications/observedCommand.ts';
import { type Passage, passageLabel, patternFor } from '../../../sim/applications/traps/passage.ts';
import type { World } from '../../../sim/run/world.ts';

/** How a command has ended. Each command of a transaction has its own result, and its EXEC has none. */
export interface CommandResult {
  readonly command: SentCommand;
  readonly atMicros: number;
  /** The command's name and first key, with `*` for IDs. */
  readonly pattern: string;
  /** The same without wildcards. */
  readonly label: string;
  readonly keys: readonly Bytes[];
  readonly reply: Reply | undefined;
  /** The code of an error reply, or null. */
  readonly code: string | null;
}

/** Tells replies apart as far as code usually does: by their type, their status, and whether they are zero or empty. */
export const kindOfReply = (reply: Reply | undefined): string => {
  if (reply instanceof ErrorReply) return reply.code;
  if (reply instanceof Status) return reply.text;
  if (typeof reply === 'number' || typeof reply === 'bigint') return `:${Math.sign(Number(reply))}`;
  return typeof reply === 'object' && reply !== null ? `*${Math.sign(itemsOf(reply).length)}` : typeof reply;
};

/** Whether the process that has accepted the connection still runs. */
export const isLive = (world: World, { server, openedAt }: AppConnectionTraffic): boolean => {
  const process = world.process(server ?? '');
  return process?.state === 'running' && process.startedAt <= openedAt;
};

export const liveConnections = (world: World): readonly AppConnectionTraffic[] =>
  world.applications.runs.flatMap(({ traffic }) => traffic.openConnections().filter((one) => isLive(world, one)));

export const resultsOf = (passage: Passage, atMicros: number): readonly CommandResult[] => {
  const { command: sent, side, subjects, reply: whole } = passage;
  if (sent === null || side === 'request' || sent.name === 'multi') return [];
  const queued = sent.transaction === 'queued' ? [] : sent.transaction;
  return (queued.length === 0 ? [sent] : queued).map((command, index) => {
    const subject = subjects[command === sent ? 0 : index + 1] ?? subjects[0];
    // A transaction that is refused or aborted has one reply for all.
    const [own = whole] = command === sent ? [] : itemsOf(whole).slice(index, index + 1);
    return {
      ...{ command, atMicros, pattern: patternFor(subject), keys: subject.keys, reply: own },
      label: passageLabel({ ...passage, command, subjects: [subject] }),
      code: own instanceof ErrorReply ? own.code : null,
    };
  });
};

/** Returns the errors after which no command like theirs has succeeded on their machine. */
export const remainingErrors = (results: readonly CommandResult[]): readonly CommandResult[] => {
  const errors = new Map<string, CommandResult>();
  for (const result of results) {
    const key = `${result.command.by} ${result.pattern} ${result.command.hash}`;
    if (result.code === null) errors.delete(key);
    else errors.set(key, result);
  }
  return [...errors.values()];
};

/** Whether the command waits for work. Such a connection counts as a listener. */
export const isConsuming = ({ isBlocking, name }: SentCommand): boolean => isBlocking && !name.startsWith('wait');

export class Wire {
  readonly world: World;
  /** The results from the construction until `stop`. */
  readonly results: CommandResult[] = [];

  constructor(world: World) {
    this.world = world;
    world.applications.traps.observers.add(this.#observe);
  }

  get nowMicros(): number {
    return this.world.kernel.now;
  }

  /** Returns the results of the commands that were sent from that time on. */
  since(micros: number): readonly CommandResult[] {
    const first = this.results.findLastIndex(({ atMicros }) => atMicros < micros) + 1;
    return this.results.slice(first).filter(({ command }) => command.sentAt >= micros);
  }

  stop(): void {
    this.world.applications.traps.observers.delete(this.#observe);
  }

  readonly #observe = (passage: Passage): void => void this.results.push(...resultsOf(passage, this.nowMicros));
}
