/**
 * Tracks the write commands that the plan sent, such as FLUSHALL or DEL, and the client writes that they removed. A
 * command has an offset in the replication stream, so it affects only the histories that contain it: a failover to a
 * replica that never received the command undoes it.
 *
 * What FLUSHALL, FLUSHDB, DEL, UNLINK and SREM remove is known. For a key that any other command names (RENAME, SET,
 * EXPIRE and so on), the value that the final read finds decides whether a write was removed. Commands appear as they
 * are replicated: GETDEL as DEL, SPOP as SREM, a script as its effects.
 *
 * Invariant: if the plan sends no write command, no client write is examined.
 */
import {
  type Bytes,
  type CauseId,
  type HistoryNote,
  type Micros,
  type WriteNote,
  lower,
} from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import type { NodeView } from '../views/nodeView.ts';
import type { FinalReadResult } from './finalRead.ts';
import type { KeyMoves } from './keyMoves.ts';
import type { WriteRecord } from './ledger.ts';
import { stepOf } from './loss.ts';
import type { LossExplanation } from './lossExplanation.ts';

/** A write command from the plan, with the replication position at which it was executed. */
export interface PlanCommand extends Pick<WriteNote, 'id' | 'offset'> {
  /** The command name, in lower case. */
  readonly name: string;
  readonly words: readonly Bytes[];
  /** The replication position just before the command. */
  readonly before: { readonly id: Bytes; readonly offset: number };
  readonly node: NodeView;
  readonly event: CauseId;
  readonly at: Micros;
}

/**
 * Why a write in a node's history is gone: the plan command that removed it, or `replaced` if it had been overwritten
 * by a write that was then removed.
 */
export type Removal = PlanCommand | 'replaced';

const OF_ALL_KEYS: readonly string[] = ['flushall', 'flushdb', 'swapdb'];
const OF_ALL_DATABASES: readonly string[] = ['flushall', 'swapdb', 'move', 'copy'];
/** The deleting commands, whose effect is known without reading the key. */
const DELETING: readonly string[] = ['flushall', 'flushdb', 'del', 'unlink', 'srem'];
/** The commands that move their first key (or all keys) elsewhere, from where a later command can bring it back. */
const MOVING: readonly string[] = ['swapdb', 'move', 'rename', 'renamenx'];

/** The plan's write commands of one run. */
export class PlanCommands {
  /** The address that the plan sends its commands from. */
  sender: Bytes | null = null;
  /** What the final read found, once it is over. */
  finalValues: FinalReadResult['values'] = new Map();
  private readonly moves: KeyMoves;
  private readonly commands: PlanCommand[] = [];

  constructor(moves: KeyMoves) {
    this.moves = moves;
  }

  /** Records a write command if the plan sent it. */
  note(node: NodeView, { address, database, argv, id, offset }: WriteNote, event: CauseId, at: Micros): void {
    if (address !== this.sender) return;
    const name = lower(argv[0] as Bytes);
    // Clients write only to database 0, so skip commands that cannot affect it.
    if (database !== 0 && !OF_ALL_DATABASES.includes(name)) return;
    this.commands.push({ name, words: argv.slice(1), id, offset, before: { id, offset: offset - 1 }, node, event, at });
  }

  /**
   * Handles a node that starts a replication history from the empty snapshot that FLUSHALL saved. The snapshot has the
   * offset from before the command, so the FLUSHALL is recorded again for the new history. See `NodeView.flushedAt`.
   */
  historyBegan({ flushedAt: before }: NodeView, { reason, id, offset, parent }: HistoryNote): void {
    if (before === null || id === parent || (reason !== 'load' && reason !== 'promotion')) return;
    const flush = this.commands.find(
      (command) => command.name === 'flushall' && command.id === before.id && command.offset > before.offset,
    );
    if (flush !== undefined) this.commands.push({ ...flush, id, offset, before });
  }

  /** Whether a command may have put a value into this key that the ledger cannot predict. */
  hasChanged(key: Bytes): boolean {
    return this.commands.some((command) => !DELETING.includes(command.name) && affectsKey(command, key));
  }

  /** Returns the writes that plan commands removed from `primary`. `writes` are those in its history, oldest first. */
  removals(primary: NodeView, writes: readonly WriteRecord[]): ReadonlyMap<WriteRecord, Removal> {
    const removals = new Map<WriteRecord, Removal>();
    if (this.commands.length === 0) return removals;
    /** For each register (a key written with SET), the write that followed the one being examined. */
    const newer = new Map<Bytes, WriteRecord>();
    for (const write of writes.toReversed()) {
      const { key, kind } = write.operation;
      const next = newer.get(key);
      const later = this.after(write, primary);
      const removal =
        next === undefined
          ? this.remover(write, later)
          : (later.find((command) => deletes(command, write) && !this.comesAfter(command, next)) ??
            (removals.has(next) ? 'replaced' : undefined));
      if (removal !== undefined) removals.set(write, removal);
      if (kind === 'register') newer.set(key, write);
    }
    return removals;
  }

  /**
   * Returns the plan command that deleted the write on any of these nodes. Checking only the current owner of the key's
   * slot is not enough, since the slot may have migrated after the deletion.
   */
  deleterOn(views: readonly NodeView[], write: WriteRecord): PlanCommand | undefined {
    if (this.commands.length === 0) return undefined;
    return views.flatMap((view) => this.after(write, view)).find((command) => deletes(command, write));
  }

  /** Returns the command in `later` that removed a write that no client has overwritten, if any. */
  private remover(write: WriteRecord, later: readonly PlanCommand[]): PlanCommand | undefined {
    const { key, kind, token } = write.operation;
    const taker = later.find((command) => deletes(command, write) || movesAway(command, key));
    const value = this.finalValues.get(key);
    if (kind === 'command' || value === undefined || !this.hasChanged(key)) return taker;
    const isThere = value instanceof Set ? value.has(token) : value === token;
    return isThere ? undefined : (taker ?? later.find(({ name }) => name !== 'sadd' && name !== 'srem'));
  }

  /** The commands on the write's key that came after it in the history of this node. */
  private after(write: WriteRecord, { id, offset }: NodeView): readonly PlanCommand[] {
    const { operation } = write;
    return id === null
      ? []
      : this.commands.filter(
          (command) =>
            affectsKey(command, operation.key) &&
            this.comesAfter(command, write) &&
            this.moves.holds(id, offset, { id: command.id, offset: command.offset, operation }),
        );
  }

  /** Whether the plan command came after the write: the replication history just before the command has the write. */
  private comesAfter({ before }: PlanCommand, write: WriteRecord): boolean {
    return this.moves.holds(before.id, before.offset, write);
  }
}

const affectsKey = ({ name, words }: PlanCommand, key: Bytes): boolean => {
  if (name === 'swapdb') return words.some((word) => Number(word) === 0) && words[0] !== words[1];
  return OF_ALL_KEYS.includes(name) || words.includes(key);
};

/** Whether a command deletes the write. The command must already be known to name the write's key. */
const deletes = ({ name, words }: PlanCommand, { operation: { key, token } }: WriteRecord): boolean =>
  DELETING.includes(name) && (name !== 'srem' || (words[0] === key && words.includes(token, 1)));

const movesAway = ({ name, words }: PlanCommand, key: Bytes): boolean =>
  MOVING.includes(name) && (name === 'swapdb' || words[0] === key);

/** The explanation of a write that this command removed. */
export const removedBy = (removal: PlanCommand): LossExplanation => {
  const command = removal.name.toUpperCase();
  return {
    permitted: true,
    cause: phrase('cause.removed', { command }),
    chain: [stepOf(removal.node, removal, 'taken', phrase('step.removed', { command }), 'rule.commanded')],
  };
};
