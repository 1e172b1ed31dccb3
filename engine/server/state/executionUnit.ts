/**
 * Collects the commands that one execution unit (a command, or an EXEC) propagates. A single command is written as it
 * is, even from MULTI. Two or more are wrapped in MULTI and EXEC. PUBLISH goes only to replicas but counts towards the
 * two, so the AOF can get MULTI and EXEC around one command or none.
 * Source: server.c of Redis 7.0 (propagatePendingCommands, alsoPropagate).
 */
import type { Bytes } from '../../core/bytes.ts';
import type { RequestDecoder } from '../../protocol/requestDecoder.ts';
import { type EncodedUnit, type StreamCommand, StreamUnit } from '../../protocol/streamUnit.ts';

const STAR = 42;
const CR = 13;
const LF = 10;

export class ExecutionUnit {
  /** Nesting depth of the running commands; the unit ends when it returns to 0. */
  depth = 0;
  private commands: StreamCommand[] = [];
  /** The first command's bytes as the client sent them; null if our own encoding would differ. */
  private frame: Bytes | null = null;
  private readonly selectsWithin: boolean;

  /** If `selectsWithin` is set, SELECT is written after MULTI rather than before it. */
  constructor(selectsWithin = false) {
    this.selectsWithin = selectsWithin;
  }

  /** Adds the request that `decoder` returned last. If possible, its bytes are reused in the stream. */
  addRequest(database: number, argv: readonly Bytes[], decoder: RequestDecoder): void {
    if (this.commands.length === 0) {
      const frame = decoder.takeFrame();
      if (isAsEncoded(frame, argv)) this.frame = frame;
    }
    this.add(database, argv);
  }

  add(database: number, argv: readonly Bytes[]): void {
    // Most units have one command, and a one-element list takes less memory than a grown one.
    if (this.commands.length === 0) this.commands = [{ database, argv }];
    else this.commands.push({ database, argv });
  }

  /** Adds a command for replicas only. It changes no data, so the AOF does not need it. */
  addForReplicas(database: number, argv: readonly Bytes[]): void {
    this.commands.push({ database, argv, target: 'replicas' });
  }

  /** Adds a script's write that goes only to the AOF. */
  addForFile(database: number, argv: readonly Bytes[]): void {
    this.commands.push({ database, argv, target: 'file' });
  }

  get isEmpty(): boolean {
    return this.commands.length === 0;
  }

  /** Returns what was collected as one unit, and starts a new one. */
  take(wrap: boolean): StreamUnit {
    const { commands, frame } = this;
    this.commands = [];
    this.frame = null;
    return frame !== null && commands.length === 1
      ? new RequestUnit(commands, frame)
      : new StreamUnit(commands, wrap, this.selectsWithin);
  }
}

/** A stream unit with a single request. It reuses the client's bytes if the stream needs no SELECT. */
class RequestUnit extends StreamUnit {
  private readonly asSent: EncodedUnit;

  constructor(commands: readonly StreamCommand[], frame: Bytes) {
    super(commands, false);
    this.asSent = { text: frame, database: (commands[0] as StreamCommand).database };
  }

  override encode(selected: number): EncodedUnit {
    return selected === this.asSent.database ? this.asSent : super.encode(selected);
  }
}

/**
 * Whether our own encoding of the request would give the same bytes: an array of bulk strings, each ending with CR LF
 * (the decoder does not check these).
 */
const isAsEncoded = (frame: Bytes, argv: readonly Bytes[]): boolean => {
  if (frame.charCodeAt(0) !== STAR) return false;
  let at = 1 + digits(argv.length);
  if (!endsLine(frame, at)) return false;
  for (const argument of argv) {
    const start = at + 3 + digits(argument.length);
    if (!endsLine(frame, start)) return false;
    at = start + 2 + argument.length;
    if (!endsLine(frame, at)) return false;
  }
  return at + 2 === frame.length;
};

const endsLine = (frame: Bytes, at: number): boolean => frame.charCodeAt(at) === CR && frame.charCodeAt(at + 1) === LF;

const digits = (count: number): number => {
  let length = 1;
  for (let limit = 10; count >= limit; limit *= 10) length++;
  return length;
};
