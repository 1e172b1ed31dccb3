/**
 * Encodes an execution unit, the commands that are propagated together, for the replication stream or the append-only
 * file. Both have the same format, and each has its own selected database.
 * Source: propagatePendingCommands and feedAppendOnlyFile of Redis 7.0, for behaviour.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { encodeCommand } from './encode.ts';

/** A command to propagate to the replication stream and the AOF. */
export interface StreamCommand {
  readonly database: number;
  readonly argv: readonly Bytes[];
  /**
   * Set if the command goes only to replicas or only to the AOF. PUBLISH changes no data and is not written to the AOF,
   * and scripts can limit where their writes go.
   */
  readonly target?: StreamTarget;
}

export type StreamTarget = 'replicas' | 'file';

export interface EncodedUnit {
  readonly text: Bytes;
  /** The database that is selected in the stream after the unit. */
  readonly database: number;
}

const MULTI: Bytes = encodeCommand([bytes('MULTI')]);
const EXEC: Bytes = encodeCommand([bytes('EXEC')]);

/**
 * Commands that are propagated together to the replication stream and the AOF. Both usually have the same database
 * selected, so the text is encoded only once. A single command is written as it is, even from MULTI; two or more are
 * wrapped in MULTI and EXEC if `wrap` is set. SELECT precedes the MULTI, or follows it if `selectsWithin` is set.
 */
export class StreamUnit {
  readonly commands: readonly StreamCommand[];
  private readonly isWrapped: boolean;
  private readonly selectsWithin: boolean;
  /** The destination to encode for, omitting commands meant only for the other destination. Null keeps all commands. */
  private readonly stream: StreamTarget | null;
  private encoded: EncodedUnit | null = null;
  private encodedFor = 0;

  constructor(
    commands: readonly StreamCommand[],
    wrap: boolean,
    selectsWithin = false,
    stream: StreamTarget | null = null,
  ) {
    this.commands = commands;
    this.isWrapped = wrap && commands.length > 1;
    this.selectsWithin = selectsWithin;
    this.stream = stream;
  }

  /**
   * Returns the unit to write to the AOF, or null if its only command is not for the AOF. Omitted commands still count
   * for wrapping: MULTI and EXEC are written, in the databases of the first and last command.
   */
  forFile(): StreamUnit | null {
    return this.forStream('file');
  }

  /** Returns the unit to send to replicas, or null if its only command is not for replicas. */
  forReplicas(): StreamUnit | null {
    return this.forStream('replicas');
  }

  /** Returns a copy of the unit with `rewrite` applied to each command. */
  rewritten(rewrite: (argv: readonly Bytes[]) => readonly Bytes[]): StreamUnit {
    const commands = this.commands.map((command) => ({ ...command, argv: rewrite(command.argv) }));
    return new StreamUnit(commands, this.isWrapped, this.selectsWithin, this.stream);
  }

  private forStream(stream: StreamTarget): StreamUnit | null {
    const isAllKept = this.commands.every(({ target }) => target === undefined || target === stream);
    if (isAllKept) return this;
    return this.commands.length === 1
      ? null
      : new StreamUnit(this.commands, this.isWrapped, this.selectsWithin, stream);
  }

  /** Encodes the unit for a stream whose selected database is `selected`, or -1 if none is selected yet. */
  encode(selected: number): EncodedUnit {
    if (this.encoded === null || this.encodedFor !== selected) {
      this.encoded = this.encodeUncached(selected);
      this.encodedFor = selected;
    }
    return this.encoded;
  }

  private encodeUncached(selected: number): EncodedUnit {
    let text = '';
    let at = selected;
    for (let index = 0; index < this.commands.length; index++) {
      const { database, argv, target } = this.commands[index] as StreamCommand;
      const isFirst = this.isWrapped && index === 0;
      const isLast = this.isWrapped && index === this.commands.length - 1;
      const isLeftOut = this.stream !== null && target !== undefined && target !== this.stream;
      if (isFirst && this.selectsWithin) text += MULTI;
      if (database !== at && (!isLeftOut || (!this.selectsWithin && (isFirst || isLast)))) {
        text += encodeCommand([bytes('SELECT'), bytes(String(database))]);
        at = database;
      }
      if (isFirst && !this.selectsWithin) text += MULTI;
      if (!isLeftOut) text += encodeCommand(argv);
      if (isLast) text += EXEC;
    }
    return { text: bytes(text), database: at };
  }
}
