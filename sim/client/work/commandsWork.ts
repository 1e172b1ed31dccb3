/**
 * `commands`: sends commands that the scenario lists, in random order, with random values for their placeholders. No
 * ledger follows them; they are there to be replicated, saved and moved.
 *
 * Always holds: removing a command from the list changes only the operations that would have used it, so a failure
 * survives shrinking.
 */
import { type Bytes, ErrorReply, bytes } from '../../../engine/index.ts';
import { hashText, mix32 } from '../../../engine/core/hash.ts';
import type { ClientSpec } from '../../scenario.ts';
import { type ServerClient, pinnedTo } from '../serverClient.ts';
import { type Errand, type ErrandEnd, type Work, type Worker, choose, endOfReply } from './work.ts';

/** Separates commands that are sent together, as those of a transaction. */
const SEPARATOR = ' ; ';
const PLACEHOLDER = /^<([a-z]+)>$/;
const KEYS_DEFAULT = 2;
const MEMBERS = 8;
const TTLS_MS: readonly number[] = [1, 50, 300, 1000, 3000, 600_000, 600_000];
const TTLS_SECONDS: readonly number[] = [1, 3, 600];
const CHOICES = 0x7fff_ffff;

type CommandsSpec = Pick<ClientSpec, 'commands' | 'hashTag' | 'keys' | 'valueBytes'>;

export class CommandsWork implements Work {
  private readonly worker: Worker;
  private readonly spec: CommandsSpec;
  private readonly lines: readonly { readonly hash: number; readonly commands: readonly (readonly string[])[] }[];
  private readonly prefix: string;
  private sent = 0;

  constructor(worker: Worker, spec: CommandsSpec) {
    this.worker = worker;
    this.spec = spec;
    this.prefix = `data:{${spec.hashTag ?? 'data'}}:`;
    this.lines = (spec.commands ?? []).map((line) => ({
      hash: hashText(line),
      commands: line.split(SEPARATOR).map((command) => command.trim().split(/ +/)),
    }));
  }

  next(): Errand | null {
    const ordinal = this.sent++;
    let draw = choose(this.worker, ordinal, CHOICES);
    const rankOf = ({ hash }: { readonly hash: number }): number => mix32(hash ^ draw) >>> 0;
    const [first, ...others] = this.lines;
    if (first === undefined) return null;
    const { commands } = others.reduce((best, line) => (rankOf(line) > rankOf(best) ? line : best), first);
    const below = (count: number): number => ((draw = mix32(draw + 1)) >>> 0) % count;
    const filled = commands.map((words) => words.map((word) => bytes(this.filled(word, ordinal, below))));
    const key = bytes(this.prefix);
    const { unknownCommands } = this.worker.recorder.history;
    return {
      key,
      complete: () => undefined,
      send: (client, over) => sendAll(client, key, filled, unknownCommands, over),
    };
  }

  private filled(word: string, ordinal: number, below: (count: number) => number): string {
    const { keys = KEYS_DEFAULT, valueBytes = 0 } = this.spec;
    const [, name] = PLACEHOLDER.exec(word) ?? [];
    switch (name) {
      case undefined:
        return word;
      case 'value':
        return `${this.worker.name}-${ordinal}`.padEnd(valueBytes, '.');
      case 'member':
        return `m${below(MEMBERS)}`;
      case 'number':
        return String(1 + below(MEMBERS));
      case 'ms':
        return String(TTLS_MS[below(TTLS_MS.length)]);
      case 'seconds':
        return String(TTLS_SECONDS[below(TTLS_SECONDS.length)]);
      default:
        return `${this.prefix}${name}:${below(keys)}`;
    }
  }
}

/** A cluster client follows redirections only for a single command whose first argument is its key. */
const sendAll = (
  client: ServerClient,
  key: Bytes,
  commands: readonly (readonly Bytes[])[],
  unknown: Set<string>,
  over: (end: ErrandEnd) => void,
): void => {
  const sender = commands.length === 1 && commands[0]?.[1]?.startsWith(key) === true ? client : pinnedTo(client, key);
  if (sender === null) return over('failed');
  const ends: ErrandEnd[] = [];
  for (const argv of commands)
    sender.send(argv, (reply) => {
      if (reply instanceof ErrorReply && reply.text.startsWith('ERR unknown command')) unknown.add(argv[0] ?? '');
      if (ends.push(endOfReply(reply)) === commands.length) over(ends.includes('refused') ? 'refused' : 'ok');
    });
};
