/**
 * Tracks up to which replication ID and offset a real server's RDB and AOF files contain data. Each file gets the ID
 * and offset that the server had when it wrote the file.
 */
import { mark } from '../../../../engine/core/marks.ts';
import { type Bytes, type Host, type LoggedNote, replOffset } from '../../../../engine/index.ts';
import type { SimDirectory } from '../../../../sim/world/disk/simDirectory.ts';
import type { Inode } from '../../../../sim/world/disk/inode.ts';
import type { Task } from '../kernel/task.ts';
import { type History, type ReplicationPosition, positionWithin, writeBytesOf } from './history.ts';

/** The replication position that the first `size` bytes of a file reach. */
export interface Extent {
  readonly size: number;
  readonly place: ReplicationPosition;
}

/** For each data file of a run, its size and replication position after each write. */
export type Contents = WeakMap<Inode, Extent[]>;

const COMMAND_END = /\r\n(?=\*\d+\r\n\$)/g;
const SNAPSHOT = /^temp-[\d.]+\.rdb$/;
const RECEIVED_SNAPSHOT = /^temp-\d+\.\d+\.rdb$/;
const REWRITTEN_AOF = /^temp-rewriteaof-bg-\d+\.aof$/;
const AOF_BASE = /\.base\.(?:rdb|aof)$/;
/** Matches the names under which a server creates RDB and AOF files. */
const DATA_FILE = /^temp-.*\.rdb$|\.aof(?:\.incr)?$/;

export class Storage {
  policy: LoggedNote['policy'];
  isAofOn = false;
  /** Whether `no-appendfsync-on-rewrite` is set, which suspends AOF fsyncs while a child process runs. */
  suspends = false;
  /** Returns the replication position of the last data file that the server opened for loading. */
  loaded: (() => ReplicationPosition | null) | null = null;
  /** The replication position of the snapshot that the primary has announced for a full sync. */
  announced: ReplicationPosition | null = null;
  private readonly host: Host;
  private readonly history: History;
  private readonly directory: SimDirectory;
  private readonly contents: Contents;
  private readonly forkedAt: WeakMap<Task, ReplicationPosition | null> = new WeakMap();
  /** The replication position up to which the server's main process has written its AOF. */
  private written: ReplicationPosition | null = null;
  private hasSyncFailed = false;
  child: Task | null = null;

  constructor(host: Host, history: History, directory: SimDirectory, contents: Contents, policy: LoggedNote['policy']) {
    this.host = host;
    this.history = history;
    this.directory = directory;
    this.contents = contents;
    this.policy = policy;
  }

  forked(child: Task): void {
    this.child = child;
    this.forkedAt.set(child, this.history.place);
  }

  /**
   * Records a data file that the server has opened for loading. The file's replication position is looked up later,
   * because the server may first truncate an incomplete AOF.
   */
  opened(path: Bytes): void {
    const inode = this.directory.find(path);
    const earlier = this.loaded;
    if (inode !== null && this.contents.has(inode)) this.loaded = () => this.positionOf(inode) ?? earlier?.() ?? null;
  }

  /** Charges simulated time for each command read from an AOF, at the same cost as in the built-in engine. */
  readFrom(path: Bytes, chunk: Bytes): void {
    if (!path.endsWith('.aof')) return;
    const commands = chunk.match(COMMAND_END)?.length ?? 0;
    this.host.cost('command', commands);
    this.host.cost('keyLoaded', commands);
  }

  /**
   * Records the replication offsets of the data in `chunk`, which the server has appended to an RDB or AOF file. The
   * offset of each AOF command is found by matching it to the replication stream. If nothing matches, the offsets come
   * from the clients' `requests`. Returns the matches with the stream, or null if the file is not the live AOF.
   */
  appended(
    path: Bytes,
    chunk: Bytes,
    task: Task,
    hasFailed: boolean,
    requests: () => readonly Extent[],
  ): readonly Extent[] | null {
    const inode = this.directory.find(path);
    if (inode === null || !(this.contents.has(inode) || DATA_FILE.test(path))) return null;
    const own = RECEIVED_SNAPSHOT.test(path) ? this.announced : this.history.place;
    const place = task.parent === null ? own : (this.forkedAt.get(task) ?? null);
    if (place === null) return null;
    const isLog = task.parent === null && !path.startsWith('temp-');
    if (isLog) this.noteLogged(hasFailed ? 'failed' : 'written', hasFailed ? this.written : (this.written = place));
    if (hasFailed) return null;
    const sizes = this.contents.getOrInsert(inode, []);
    while ((sizes.at(-1)?.size ?? 0) >= inode.size && sizes.length > 0) sizes.pop();
    const streamed = isLog ? this.positionsWithin(chunk, sizes.at(-1)?.place ?? null) : [];
    for (const extent of isLog && streamed.length === 0 ? requests() : streamed)
      sizes.push({ place: extent.place, size: inode.size - chunk.length + extent.size });
    // Record size 0 for a snapshot received from the primary, so that the record is valid at any file length. The file
    // shrinks when the replica removes its EOF marker.
    sizes.push({ size: RECEIVED_SNAPSHOT.test(path) ? 0 : inode.size, place });
    return isLog ? streamed : null;
  }

  syncing(path: Bytes): ((hasFailed: boolean) => void) | null {
    const { written } = this;
    const inode = this.directory.find(path);
    if (inode === null || written === null || path.startsWith('temp-') || this.positionOf(inode) !== written)
      return null;
    return (hasFailed) => {
      if (hasFailed || this.hasSyncFailed) mark(this.host, hasFailed ? 'aofSyncFailed' : 'aofSyncMended');
      this.hasSyncFailed = hasFailed;
      if (!hasFailed) this.noteLogged('synced', written);
    };
  }

  /** Called when CONFIG SET turns the AOF off. */
  stopped(): void {
    this.isAofOn = false;
    this.noteLogged('stopped', this.written);
    this.written = null;
  }

  renamed(from: Bytes, to: Bytes): void {
    const inode = this.directory.find(to);
    if (inode !== null && this.isAofOn && REWRITTEN_AOF.test(from) && !AOF_BASE.test(to)) this.replacedAof(inode);
    const position = inode === null ? null : this.positionOf(inode);
    if (position !== null && SNAPSHOT.test(from))
      this.host.note({ kind: 'saved', id: position.id, offset: replOffset(position.offset) });
  }

  /**
   * Records a finished AOF rewrite on a server older than Redis 7. The new AOF contains all writes since the fork, even
   * those that were missing from the old AOF.
   */
  private replacedAof(inode: Inode): void {
    const { place } = this.history;
    if (place === null) return;
    this.contents.getOrInsert(inode, []).push({ size: inode.size, place });
    this.noteLogged('written', (this.written = place));
    if (inode.durable === inode.size) this.noteLogged('synced', place);
  }

  /**
   * Finds the replication offset of each command in an AOF write, since a power loss may keep only some of them. It
   * matches commands by byte length to the recent increases of the server's replication offset.
   */
  private positionsWithin(chunk: Bytes, before: ReplicationPosition | null): readonly Extent[] {
    const found: Extent[] = [];
    const steps = this.history.takeSteps().filter(({ id, offset }) => id !== before?.id || offset > before.offset);
    // Fast path for the usual case: a write of a single command.
    if (steps.length === 1 && steps[0]?.bytes === chunk.length && !chunk.includes('\r\n*'))
      return [{ size: chunk.length, place: { id: steps[0].id, offset: steps[0].offset } }];
    const ends = [...chunk.matchAll(COMMAND_END)].map(({ index }) => index + 2);
    const starts = new Set([0, ...ends]);
    ends.push(chunk.length);
    let at = chunk.length;
    for (const step of steps.reverse()) {
      const total = writeBytesOf(step).find((bytes) => bytes > 0 && starts.has(at - bytes));
      if (total === undefined) continue;
      const from = at - total;
      for (let one = ends.at(-1) ?? 0; one > from; ends.pop(), one = ends.at(-1) ?? 0)
        found.push({ size: one, place: positionWithin(step, one - from, total) });
      at = from;
    }
    return found.reverse();
  }

  private positionOf(inode: Inode): ReplicationPosition | null {
    return this.contents.get(inode)?.findLast(({ size }) => size <= inode.size)?.place ?? null;
  }

  private noteLogged(state: LoggedNote['state'], position: ReplicationPosition | null): void {
    const { policy } = this;
    if (position !== null)
      this.host.note({
        kind: 'logged',
        state,
        id: position.id,
        offset: replOffset(position.offset),
        policy,
        isSuspended: this.suspends && this.child?.isReaped === false,
      });
  }
}
