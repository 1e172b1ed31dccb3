/** Which positions a real server's snapshots and AOFs contain, from where it was when it wrote them. */
import { mark } from '../../../../engine/core/marks.ts';
import { type Bytes, type Host, type LoggedNote, replOffset } from '../../../../engine/index.ts';
import type { DataDirectory } from '../../../../sim/disk/dataDirectory.ts';
import type { Inode } from '../../../../sim/disk/inode.ts';
import type { Task } from '../kernel/task.ts';
import { type History, type Place, placeWithin, writeBytesOf } from './history.ts';

/** The position that the first `size` bytes of a file contain. */
export interface Extent {
  readonly size: number;
  readonly place: Place;
}

/** For each data file of a run: its size after each write, and the position that it then contained. */
export type Contents = WeakMap<Inode, Extent[]>;

const COMMAND_END = /\r\n(?=\*\d+\r\n\$)/g;
const SNAPSHOT = /^temp-[\d.]+\.rdb$/;
const RECEIVED_SNAPSHOT = /^temp-\d+\.\d+\.rdb$/;
const REWRITTEN_AOF = /^temp-rewriteaof-bg-\d+\.aof$/;
const AOF_BASE = /\.base\.(?:rdb|aof)$/;
/** The name under which a server creates a file with data. */
const DATA_FILE = /^temp-.*\.rdb$|\.aof(?:\.incr)?$/;

export class Storage {
  policy: LoggedNote['policy'];
  isAofOn = false;
  /** Whether the AOF is not synced while a child runs. */
  suspends = false;
  /** The position of the last data file that was read. */
  loaded: (() => Place | null) | null = null;
  /** The position of the snapshot that a primary has announced. */
  announced: Place | null = null;
  private readonly host: Host;
  private readonly history: History;
  private readonly directory: DataDirectory;
  private readonly contents: Contents;
  private readonly forkedAt: WeakMap<Task, Place | null> = new WeakMap();
  /** The end of what the server itself has appended to its AOF. */
  private written: Place | null = null;
  private hasSyncFailed = false;
  child: Task | null = null;

  constructor(
    host: Host,
    history: History,
    directory: DataDirectory,
    contents: Contents,
    policy: LoggedNote['policy'],
  ) {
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

  /** The server may yet truncate an AOF with an incomplete end, so the position is looked up when it has loaded. */
  opened(path: Bytes): void {
    const inode = this.directory.find(path);
    const earlier = this.loaded;
    if (inode !== null && this.contents.has(inode)) this.loaded = () => this.placeOf(inode) ?? earlier?.() ?? null;
  }

  /** Each command that is read from an AOF takes the time that it takes in the engine. */
  readFrom(path: Bytes, chunk: Bytes): void {
    if (!path.endsWith('.aof')) return;
    const commands = chunk.match(COMMAND_END)?.length ?? 0;
    this.host.cost('command', commands);
    this.host.cost('keyLoaded', commands);
  }

  /**
   * `requests`: the extents of the chunk that clients' requests show. Returns those that the replication stream shows,
   * or null if the chunk was not written to the server's own AOF.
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
    const sizes = this.contents.get(inode) ?? [];
    while ((sizes.at(-1)?.size ?? 0) >= inode.size && sizes.length > 0) sizes.pop();
    const streamed = isLog ? this.placesWithin(chunk, sizes.at(-1)?.place ?? null) : [];
    for (const one of isLog && streamed.length === 0 ? requests() : streamed)
      sizes.push({ place: one.place, size: inode.size - chunk.length + one.size });
    // A replica cuts the end mark off a streamed snapshot, so its last size is less than any that was written.
    sizes.push({ size: RECEIVED_SNAPSHOT.test(path) ? 0 : inode.size, place });
    this.contents.set(inode, sizes);
    return isLog ? streamed : null;
  }

  syncing(path: Bytes): ((hasFailed: boolean) => void) | null {
    const { written } = this;
    const inode = this.directory.find(path);
    if (inode === null || written === null || path.startsWith('temp-') || this.placeOf(inode) !== written) return null;
    return (hasFailed) => {
      if (hasFailed || this.hasSyncFailed) mark(this.host, hasFailed ? 'aofSyncFailed' : 'aofSyncMended');
      this.hasSyncFailed = hasFailed;
      if (!hasFailed) this.noteLogged('synced', written);
    };
  }

  /** A command has switched the AOF off. */
  stopped(): void {
    this.isAofOn = false;
    this.noteLogged('stopped', this.written);
    this.written = null;
  }

  renamed(from: Bytes, to: Bytes): void {
    const inode = this.directory.find(to);
    if (inode !== null && this.isAofOn && REWRITTEN_AOF.test(from) && !AOF_BASE.test(to)) this.replacedAof(inode);
    const place = inode === null ? null : this.placeOf(inode);
    if (place !== null && SNAPSHOT.test(from))
      this.host.note({ kind: 'saved', id: place.id, offset: replOffset(place.offset) });
  }

  /** Before Redis 7, a rewritten AOF also contains all writes since the fork, even those that the old file lacks. */
  private replacedAof(inode: Inode): void {
    const { place } = this.history;
    if (place === null) return;
    this.contents.set(inode, [...(this.contents.get(inode) ?? []), { size: inode.size, place }]);
    this.noteLogged('written', (this.written = place));
    if (inode.durable === inode.size) this.noteLogged('synced', place);
  }

  /**
   * A power loss may keep only some commands of one write. Each has its position if the stream has grown by as many
   * bytes in one step, since the server then wrote the same bytes to both.
   */
  private placesWithin(chunk: Bytes, before: Place | null): readonly Extent[] {
    const found: Extent[] = [];
    const steps = this.history.takeSteps().filter(({ id, offset }) => id !== before?.id || offset > before.offset);
    // The usual write, of one command.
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
        found.push({ size: one, place: placeWithin(step, one - from, total) });
      at = from;
    }
    return found.reverse();
  }

  private placeOf(inode: Inode): Place | null {
    return this.contents.get(inode)?.findLast(({ size }) => size <= inode.size)?.place ?? null;
  }

  private noteLogged(state: LoggedNote['state'], place: Place | null): void {
    const { policy } = this;
    if (place !== null)
      this.host.note({
        kind: 'logged',
        state,
        id: place.id,
        offset: replOffset(place.offset),
        policy,
        isSuspended: this.suspends && this.child?.isCollected === false,
      });
  }
}
