/**
 * Detects the writes that a real server executes. A write command counts as executed as soon as it appears in the AOF,
 * or gets a reply other than an error or nil.
 */
import { mark } from '../../../../engine/core/marks.ts';
import { dataCommands } from '../../../../engine/server/dataCommands.ts';
import {
  type Bytes,
  type Connection,
  ErrorReply,
  type Host,
  type MarkName,
  type Reply,
  encodeCommand,
  replOffset,
} from '../../../../engine/index.ts';
import type { History } from './history.ts';
import type { Request, RequestListener } from './requests.ts';
import type { Extent } from './storage.ts';

const WRITES: ReadonlySet<string> = new Set([
  ...dataCommands.flat().flatMap(({ name, flags }) => (flags.includes('write') ? [name] : [])),
  'restore-asking',
  'flushall',
  'flushdb',
]);

/** The commands that either do not write, or whose writes can be observed from their requests. */
const TRANSPARENT: ReadonlySet<string> = new Set([
  ...WRITES,
  ...dataCommands.flat().map(({ name }) => name),
  ...'multi exec discard watch unwatch wait waitaof asking reset eval_ro evalsha_ro fcall_ro'.split(' '),
  ...'publish spublish pubsub subscribe psubscribe ssubscribe unsubscribe punsubscribe sunsubscribe'.split(' '),
  ...'acl config dbsize debug echo time memory slowlog save bgsave bgrewriteaof lastsave replicaof failover shutdown'.split(
    ' ',
  ),
]);

/** Whether a command may write without that being observable, as scripts and module commands can. */
export const hidesWrites = (name: string): boolean => !TRANSPARENT.has(name);

export const REFUSALS: Readonly<Record<string, MarkName>> = {
  ASK: 'clusterAskAnswered',
  MOVED: 'clusterMovedAnswered',
  NOREPLICAS: 'minReplicasRefused',
  MISCONF: 'misconfRefused',
  LOADING: 'loadingRefused',
  READONLY: 'readOnlyRefused',
};

/** Bounds the list of writes that await the AOF, which would grow forever if the AOF is off. */
const POSTPONED_KEPT = 1024;

export class Writes {
  private readonly host: Host;
  private readonly history: History;
  private readonly keys: Set<Bytes>;
  /**
   * The write commands that the server has read since its last system call. The server executes them before its next
   * system call, unless they are blocked.
   */
  private fresh: Request[] = [];
  private isFull = false;
  /** The writes not yet confirmed by a reply or by the AOF, each with the function that reports it. */
  private readonly unproven: Map<Request, () => void> = new Map();
  /** The writes that were acknowledged before they reached the AOF, as happens during an fsync. */
  private postponed: Pick<Request, 'argv' | 'place'>[] = [];
  private readonly proven: WeakSet<Request> = new WeakSet();

  /** The key of each observed write is added to `keys`. */
  constructor(host: Host, history: History, keys: Set<Bytes>) {
    this.keys = keys;
    this.host = host;
    this.history = history;
  }

  calling(): void {
    if (this.fresh.length === 0) return;
    const positions = this.history.wroteAll(this.fresh.map(({ argv }) => encodeCommand(argv).length));
    for (const [index, request] of this.fresh.entries()) request.place = positions[index] ?? null;
    this.fresh = [];
  }

  /**
   * Called when the server goes idle. Unanswered writes may be blocked or paused and run later, so this discards the
   * replication offsets assumed for them.
   */
  idle(): void {
    for (const request of this.unproven.keys()) request.place = null;
  }

  /**
   * Called when the server writes `chunk` to the AOF. A request in it that was blocked or paused has just been
   * executed, so it gets the current replication position.
   */
  appending(chunk: Bytes): void {
    for (const request of this.unproven.keys())
      if (request.place === null && chunk.includes(encodeCommand(request.argv))) request.place = this.history.wrote();
  }

  /**
   * Finds the pending requests in a chunk written to the AOF. Returns each one's end offset and replication position.
   */
  endsIn(chunk: Bytes): readonly Extent[] {
    let size = 0;
    return [...this.postponed, ...this.unproven.keys()].flatMap(({ argv, place }) => {
      const command = encodeCommand(argv);
      const index = chunk.indexOf(command, size);
      return index < 0 || place === null ? [] : [{ size: (size = index + command.length), place }];
    });
  }

  /**
   * Reports as executed each unanswered write command that appears in `chunk`, an AOF write. A command's replication
   * offset is looked up in `streamed`, by where the command ends in the chunk.
   */
  logged(chunk: Bytes, streamed: readonly Extent[]): void {
    for (const [request, report] of this.unproven) {
      const command = encodeCommand(request.argv);
      const index = chunk.indexOf(command);
      if (index < 0) continue;
      if (index === chunk.lastIndexOf(command))
        request.place = streamed.find(({ size }) => size === index + command.length)?.place ?? request.place;
      report();
    }
    this.postponed = [];
  }

  listenerFor({ remoteAddress: address, remotePort: port }: Connection): RequestListener {
    let database = 0;
    /** The writes since MULTI; null outside a transaction. */
    let queued: Request[] | null = null;
    const report = (request: Request, { argv }: Request = request): void => {
      const place = request.place ?? this.history.wrote();
      this.proven.add(request);
      this.unproven.delete(request);
      if (place === null) return;
      const { id, offset } = place;
      if (this.postponed.push({ argv, place }) > 2 * POSTPONED_KEPT) this.postponed.splice(0, POSTPONED_KEPT);
      if (argv[1] !== undefined) this.keys.add(argv[1]);
      this.host.note({
        kind: 'write',
        id,
        offset: replOffset(offset),
        database,
        argv,
        address,
        port,
        request: request.number,
      });
    };
    const received = (request: Request): void => {
      if (!WRITES.has(request.name) && request.name !== 'exec') return;
      this.fresh.push(request);
      this.unproven.set(request, () => request.name === 'exec' || report(request));
    };
    const answered = (request: Request, reply: Reply): void => {
      const { name, argv } = request;
      this.unproven.delete(request);
      const isDone = reply !== null && !(reply instanceof ErrorReply);
      const isRefusedAsFull = reply instanceof ErrorReply && reply.code === 'OOM';
      const refusal = reply instanceof ErrorReply ? REFUSALS[reply.code] : undefined;
      if (refusal !== undefined) mark(this.host, refusal);
      if (WRITES.has(name) && (isDone || isRefusedAsFull)) this.noteMemory(isRefusedAsFull);
      if (name === 'exec' && isDone) for (const one of queued ?? []) report(request, one);
      if (name === 'exec' || name === 'discard' || name === 'reset') queued = null;
      if (name === 'multi') queued ??= [];
      if ((name === 'select' || name === 'reset') && isDone) database = Number(argv[1] ?? 0);
      if (!isDone || !WRITES.has(name) || this.proven.has(request)) return;
      if (queued === null) report(request);
      else queued.push(request);
    };
    return { received, answered };
  }

  private noteMemory(isFull: boolean): void {
    if (isFull !== this.isFull) mark(this.host, isFull ? 'memoryFull' : 'memoryFreed');
    this.isFull = isFull;
  }
}
