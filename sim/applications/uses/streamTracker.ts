/**
 * Tracks the entries of streams that applications read in consumer groups. Each entry should be delivered once in every
 * group that an application reads, unless the group starts after the entry.
 *
 * Invariant: if a client library retries an XADD and so adds an entry again under another ID, both count as one entry.
 */
import type { Bytes, Reply } from '../../../engine/index.ts';
import type { Operation } from '../../world/client/history.ts';
import type { AppStreamsReport } from '../../model/report.ts';
import {
  IN_FLIGHT_MICROS,
  type LogicalRequest,
  type ObservedCommand,
  RetryDeduplicator,
  type UsageTracker,
  type WriteOutcomes,
  append,
  isScript,
  itemsOf,
  nameOf,
  textsIn,
} from '../observedCommand.ts';
import { StreamTrims } from './streamTrims.ts';

interface Entry {
  readonly by: string;
  readonly key: Bytes;
  readonly intent: LogicalRequest;
  readonly sentAt: number;
  /** The entry's position among the entries added to all streams. */
  readonly ordinal: number;
  /** The consumer groups in which an application has received the entry. */
  readonly received: Set<Bytes>;
}

/** An ID in the pending entries list of a group. */
interface Claimed {
  readonly claims: { readonly by: string; readonly operation: Operation }[];
  readonly acks: Operation[];
}

interface Reader {
  processed: number;
  twice: number;
}

interface Taken {
  readonly key: Bytes;
  readonly group: Bytes;
  /** The ID of the claimed entry, or null if only the group's last delivered ID advanced, as with NOACK. */
  readonly id: Bytes | null;
}

const ID = /^\d+-\d+$/;
const READS: ReadonlySet<string> = new Set(['xreadgroup', 'xclaim', 'xautoclaim']);

export class StreamTracker implements UsageTracker {
  private readonly created: RetryDeduplicator<Entry> = new RetryDeduplicator();
  private readonly entries: Entry[] = [];
  /** The stream entries, keyed by ID and fields as they appear in replies. */
  private readonly byContent: Map<string, Entry[]> = new Map();
  /** The latest entry for each stream and ID. */
  private readonly byId: Map<string, Entry> = new Map();
  /** The consumer groups that applications read, by stream. */
  private readonly groups: Map<Bytes, Set<Bytes>> = new Map();
  /** The `Entry.ordinal` from which each consumer group should receive entries, by stream and group. */
  private readonly starts: Map<string, number> = new Map();
  /** The claims and acknowledgements of each delivered entry, by stream, group and ID. */
  private readonly claimed: Map<string, Claimed> = new Map();
  /** The counts of processed entries, by application and stream. */
  private readonly readers: Map<string, Map<Bytes, Reader>> = new Map();
  /**
   * The stream entries that each Lua script has claimed from consumer groups, kept until the script's reply arrives.
   */
  private readonly taken: Map<Operation, Taken[]> = new Map();
  /** The streams that cannot be tracked, because a script claimed entries without returning them. */
  private readonly doubtful: Set<Bytes> = new Set();
  private readonly trims: StreamTrims<Entry> = new StreamTrims();

  sent({ by, name, argv }: ObservedCommand): void {
    if (name !== 'xreadgroup') return;
    const rest = argv.slice(argv.findIndex((word, index) => index > 3 && word.toLowerCase() === 'streams') + 1);
    for (const key of rest.slice(0, rest.length / 2)) this.readerOf(by, key, argv[2] as Bytes);
  }

  executed(command: ObservedCommand, effect: readonly Bytes[], operation: Operation): void {
    const name = nameOf(effect);
    const [, key, group] = effect;
    if (isScript(command) && name === 'xclaim' && key !== undefined && group !== undefined)
      append(this.taken, operation, { key, group, id: effect[5] ?? null });
    else if (isScript(command) && name === 'xgroup' && key?.toLowerCase() === 'setid')
      append(this.taken, operation, { key: effect[2] as Bytes, group: effect[3] as Bytes, id: null });
    if (name === 'xadd') this.add(command, effect, operation);
    else if (name === 'xtrim') this.trims.trimmed(effect, operation);
    // Redis replicates the delivery of a stream entry to a consumer as an XCLAIM.
    else if (name === 'xclaim') this.claimOf(key, group, effect[5]).claims.push({ by: command.by, operation });
    else if (name === 'xack') for (const id of effect.slice(3)) this.claimOf(key, group, id).acks.push(operation);
    else if (name === 'xgroup' && key?.toLowerCase() === 'create') {
      const mapKey = `${effect[2]}\0${effect[3]}`;
      if (!this.starts.has(mapKey))
        this.starts.set(mapKey, /^0(?:-0)?$/.test(effect[4] ?? '') ? 0 : this.entries.length);
    }
  }

  answered(command: ObservedCommand, reply: Reply, operation: Operation | null): void {
    const { by, name, argv } = command;
    if (operation !== null && isScript(command)) this.scriptAnswered(by, reply, operation);
    if (!READS.has(name)) return;
    for (const content of contentsIn(reply)) {
      const entry = this.byContent.get(content)?.find(({ key }) => argv.includes(key));
      const key = entry?.key ?? [...this.groups.keys()].find((one) => argv.includes(one)) ?? (argv[1] as Bytes);
      this.receive(by, key, argv[2] as Bytes, entry);
    }
  }

  /** Returns the application's streams whose entries cannot be tracked. */
  unmeasured(by: string): readonly string[] {
    return [...this.doubtful].filter(
      (key) =>
        this.readers.get(by)?.has(key) === true || this.entries.some((entry) => entry.by === by && entry.key === key),
    );
  }

  /** Returns an application's stream statistics, or null if it uses no stream that is read by a consumer group. */
  report(by: string, { survives, endAt }: WriteOutcomes): AppStreamsReport | null {
    const own = this.entries.filter(
      (entry) =>
        entry.by === by && entry.intent.isAcknowledged && this.groups.has(entry.key) && !this.doubtful.has(entry.key),
    );
    const readers = [...(this.readers.get(by) ?? [])].flatMap(([key, reader]) =>
      this.doubtful.has(key) ? [] : [reader],
    );
    if (own.length === 0 && readers.length === 0) return null;
    const pending = new Map<string, string>();
    for (const [mapKey, { claims, acks }] of this.claimed) {
      const owner = acks.some(survives) ? undefined : claims.findLast(({ operation }) => survives(operation));
      if (owner !== undefined) pending.set(mapKey, owner.by);
    }
    const kept = this.trims.kept(survives);
    const missed = own.flatMap((entry) =>
      [...(this.groups.get(entry.key) ?? [])]
        .filter(
          (group) => !entry.received.has(group) && entry.ordinal >= (this.starts.get(`${entry.key}\0${group}`) ?? 0),
        )
        .map(() => ({ entry, isKept: kept.has(entry) })),
    );
    return {
      added: own.length,
      lost: missed.filter(({ isKept }) => !isKept).length,
      neverProcessed: missed.filter(({ entry, isKept }) => !isKept || endAt - entry.sentAt > IN_FLIGHT_MICROS).length,
      processed: readers.reduce((sum, { processed }) => sum + processed, 0),
      processedTwice: readers.reduce((sum, { twice }) => sum + twice, 0),
      pending: [...pending.values()].filter((owner) => owner === by).length,
    };
  }

  /**
   * Counts the entries that a script claimed and returned. If the script claims an entry that the group has already
   * received and does not return it, the claim is ignored: its purpose may be only to reset the entry's idle time.
   */
  private scriptAnswered(by: string, reply: Reply, operation: Operation): void {
    const taken = this.taken.get(operation) ?? [];
    this.taken.delete(operation);
    if (taken.length === 0) return;
    const returned = contentsIn(reply).flatMap((content) => this.byContent.get(content) ?? []);
    for (const { key, group, id } of taken) {
      this.readerOf(by, key, group);
      if (id === null) {
        if (!taken.some((candidate) => candidate.key === key && candidate.id !== null)) this.doubtful.add(key);
        continue;
      }
      const entry = this.byId.get(`${key}\0${id}`);
      if (entry !== undefined && returned.includes(entry)) this.receive(by, key, group, entry);
      else if (entry?.received.has(group) !== true) this.doubtful.add(key);
    }
  }

  private receive(by: string, key: Bytes, group: Bytes, entry: Entry | undefined): void {
    const reader = this.readerOf(by, key, group);
    reader.processed++;
    if (entry?.received.has(group) === true) reader.twice++;
    entry?.received.add(group);
  }

  private readerOf(by: string, key: Bytes, group: Bytes): Reader {
    const own = this.readers.get(by) ?? new Map<Bytes, Reader>();
    const reader = own.get(key) ?? { processed: 0, twice: 0 };
    this.readers.set(by, own.set(key, reader));
    this.groups.set(key, (this.groups.get(key) ?? new Set<Bytes>()).add(group));
    return reader;
  }

  private add({ by, intent, sentAt }: ObservedCommand, effect: readonly Bytes[], operation: Operation): void {
    const key = effect[1] as Bytes;
    // Find the entry's ID, skipping a MINID threshold, which has the same form.
    const at = effect.findIndex(
      (word, index) => index > 1 && ID.test(word) && !/^(?:minid|[=~])$/i.test(effect[index - 1] ?? ''),
    );
    const entry = this.created.next(intent, operation, () => {
      const fresh = { by, key, intent, sentAt, ordinal: this.entries.length, received: new Set<Bytes>() };
      this.entries.push(fresh);
      return fresh;
    });
    this.byId.set(`${key}\0${effect[at]}`, entry);
    this.trims.added(key, effect[at] as Bytes, entry, operation);
    this.trims.trimmed(effect.slice(0, at), operation);
    append(this.byContent, effect.slice(at).join('\0'), entry);
  }

  private claimOf(...words: readonly (Bytes | undefined)[]): Claimed {
    const mapKey = words.join('\0');
    const claimed = this.claimed.get(mapKey) ?? { claims: [], acks: [] };
    this.claimed.set(mapKey, claimed);
    return claimed;
  }
}

/** The ID and fields of each entry in a reply, at any depth. */
const contentsIn = (reply: Reply): readonly string[] => {
  const items = itemsOf(reply);
  const [id, fields] = items;
  const isEntry = typeof id === 'string' && ID.test(id) && typeof itemsOf(fields)[0] === 'string';
  return isEntry ? [[id, ...textsIn(fields ?? null)].join('\0')] : items.flatMap(contentsIn);
};
