/**
 * The `commands` workload: sends the commands that the scenario lists, in random order, with random values for their
 * placeholders. The write ledger does not track them. They exercise replication, persistence and slot migration.
 *
 * Invariant: removing a command from the list changes only the operations that would have used it, so a failure still
 * reproduces while the list is being minimised.
 */
import { type Bytes, ErrorReply, type Reply, bytes } from '../../../../engine/index.ts';
import { hashText, mix32 } from '../../../../engine/core/hash.ts';
import type { ClientSpec } from '../../../model/scenario.ts';
import { type ServerClient, pinnedTo } from '../serverClient.ts';
import { type PlaceholderContext, expandPlaceholder } from './placeholders.ts';
import {
  type OperationResult,
  type OperationSource,
  type WorkloadClientContext,
  type WorkloadOperation,
  choose,
  resultOfReply,
} from './operationSource.ts';

/** Separates commands that are sent together, as those of a transaction. */
const SEPARATOR = ' ; ';
const KEYS_DEFAULT = 2;
const REPLIES_KEPT = 3;
/**
 * If the client sets `countsChanges`, one operation in this many is wrapped in INFO calls to see if it changed data.
 */
const MEASURED_ONE_IN = 4;
const CHOICES = 0x7fff_ffff;

type CommandsSpec = Pick<ClientSpec, 'commands' | 'hashTag' | 'keys' | 'valueBytes' | 'newKeysAfter' | 'countsChanges'>;
type Words = readonly string[];

/** Returns a command's name, such as `HSET` or `XGROUP CREATE`. An upper-case option is included, as in `BITOP AND`. */
const nameOf = ([first = '', second = '']: Words): string => (/^[A-Z]+$/.test(second) ? `${first} ${second}` : first);

const INFO: readonly string[] = ['INFO', 'persistence'];
const changesIn = (info: unknown): number => Number(/rdb_changes_since_last_save:(\d+)/.exec(String(info))?.[1]);

export class CommandsWork implements OperationSource {
  private readonly worker: WorkloadClientContext;
  private readonly spec: CommandsSpec;
  private readonly lines: readonly { readonly hash: number; readonly commands: readonly (readonly string[])[] }[];
  private readonly prefix: string;
  private readonly replies: Map<string, Words> = new Map();
  private sent = 0;

  constructor(worker: WorkloadClientContext, spec: CommandsSpec) {
    this.worker = worker;
    this.spec = spec;
    this.prefix = `data:{${spec.hashTag ?? 'data'}}:`;
    this.lines = (spec.commands ?? []).map((line) => ({
      hash: hashText(line),
      commands: line.split(SEPARATOR).map((command) => command.trim().split(/ +/)),
    }));
  }

  next(): WorkloadOperation | null {
    const ordinal = this.sent++;
    let draw = choose(this.worker, ordinal, CHOICES);
    const rankOf = ({ hash }: { readonly hash: number }): number => mix32(hash ^ draw) >>> 0;
    const [first, ...others] = this.lines;
    if (first === undefined) return null;
    const { commands } = others.reduce((best, line) => (rankOf(line) > rankOf(best) ? line : best), first);
    const below = (count: number): number => ((draw = mix32(draw + 1)) >>> 0) % count;
    const filling = this.fillingOf(ordinal, below);
    const [only] = commands;
    const isMeasured = this.spec.countsChanges === true && commands.length === 1 && mix32(draw) % MEASURED_ONE_IN === 0;
    const sent = isMeasured ? [['MULTI'], INFO, ...commands, INFO, ['EXEC']] : commands;
    const filled = sent.map((words) => words.flatMap((word) => expandPlaceholder(word, filling)).map(bytes));
    const key = bytes(this.prefix);
    const onReply = (index: number, reply: Reply | undefined): void => {
      if (isMeasured && Array.isArray(reply)) this.measured(only ?? [], reply);
      else this.answered(sent[index] ?? [], reply);
    };
    return {
      key,
      complete: () => undefined,
      send: (client, over) => sendAll(client, key, filled, this.worker, onReply, over),
    };
  }

  private fillingOf(ordinal: number, below: PlaceholderContext['below']): PlaceholderContext {
    const { keys = KEYS_DEFAULT, valueBytes = 0, newKeysAfter = Infinity } = this.spec;
    const firstKey = keys * Math.floor(ordinal / newKeysAfter);
    return {
      below,
      key: (name) => `${this.prefix}${name}:${firstKey + below(keys)}`,
      value: `${this.worker.name}-${ordinal}`,
      valueBytes,
      nowMs: this.worker.host.wallMs(),
      replies: this.replies,
    };
  }

  private measured(command: Words, [before, reply, after]: readonly Reply[]): void {
    if (changesIn(after) > changesIn(before)) this.worker.recorder.history.changingCommands.add(nameOf(command));
    this.answered(command, reply);
  }

  private answered(command: Words, reply: Reply | undefined): void {
    const name = nameOf(command);
    if (typeof reply === 'string')
      this.replies.set(name, [reply, ...(this.replies.get(name) ?? [])].slice(0, REPLIES_KEPT));
    if (reply instanceof ErrorReply && reply.text.startsWith('ERR unknown command'))
      this.worker.recorder.history.unknownCommands.add(command[0] ?? '');
  }
}

/**
 * Sends a batch of commands on one connection. In a cluster, redirections are followed only for a single command whose
 * first argument is its key.
 */
const sendAll = (
  client: ServerClient,
  key: Bytes,
  commands: readonly (readonly Bytes[])[],
  { name, recorder }: WorkloadClientContext,
  onReply: (index: number, reply: Reply | undefined) => void,
  over: (end: OperationResult) => void,
): void => {
  const sender = commands.length === 1 && commands[0]?.[1]?.startsWith(key) === true ? client : pinnedTo(client, key);
  if (sender === null) return over('failed');
  const ends: OperationResult[] = [];
  const open = { sentAt: recorder.now(), unanswered: [...commands], isLast: false };
  recorder.history.openCommands.set(name, open);
  for (const [index, argv] of commands.entries())
    sender.send(argv, (reply) => {
      open.unanswered.shift();
      if (open.isLast) return;
      onReply(index, reply);
      if (ends.push(resultOfReply(reply)) === commands.length) over(ends.includes('refused') ? 'refused' : 'ok');
    });
};
