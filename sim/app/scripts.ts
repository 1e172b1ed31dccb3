/** The scripts of one application: their hashes, and those that a server lacks and the application does not send again. */
import { toHex } from '../../engine/core/bytes.ts';
import { sha1 } from '../../engine/core/sha1.ts';
import type { Bytes } from '../../engine/index.ts';
import { LATE_MICROS, isScriptLoad } from './appCommands.ts';
import type { Command } from './command.ts';

/** A script that is run this soon after its SCRIPT LOAD was answered has waited for that. */
const FOLLOWS_MICROS = 100_000;
/** The number of refused commands, and of loads, that are remembered. */
const PRELUDES_MAX = 1000;

export class Scripts {
  /** By their text: when the commands that got NOSCRIPT were asked for. */
  private readonly refusedAsks: Map<string, number> = new Map();
  /** The SCRIPT LOADs that were answered last, and that no command has followed. */
  private loads: { readonly hash: string | undefined; readonly askedAt: number; readonly answeredAt: number }[] = [];
  private readonly sources: Map<string, Bytes>;
  private readonly hashes: Map<Bytes, string> = new Map();
  /** By hash: the NOSCRIPT replies since the application last sent the source. */
  private readonly missing: Map<string, { readonly sinceMicros: number; count: number }> = new Map();

  /** `sources`: by hash, for all applications of the run. One may run a script that another has loaded. */
  constructor(sources: Map<string, Bytes>) {
    this.sources = sources;
  }

  /** The hash of the script that a command runs; null if it runs none. Learns the sources that are sent. */
  hashOf(name: string, argv: readonly Bytes[]): string | null {
    if (name.startsWith('evalsha')) return (argv[1] ?? '').toLowerCase();
    const isLoad = isScriptLoad(name, argv);
    const source = isLoad ? argv[2] : name.startsWith('eval') ? argv[1] : undefined;
    if (source === undefined) return null;
    const hash = this.hashes.get(source) ?? toHex(sha1(source));
    this.hashes.set(source, hash);
    this.sources.set(hash, source);
    this.missing.delete(hash);
    return isLoad ? null : hash;
  }

  sourceOf(hash: string | null): Bytes | null {
    return hash === null ? null : (this.sources.get(hash) ?? null);
  }

  /** A SCRIPT LOAD was answered, or the command with this text got NOSCRIPT: the call behind it continues. */
  continues({ name, argv, text, askedAt }: Command & { readonly text: string }, nowMicros: number): void {
    if (isScriptLoad(name, argv)) {
      const load = { hash: this.hashes.get(argv[2] as Bytes), askedAt, answeredAt: nowMicros };
      this.loads = [...this.loads.slice(-PRELUDES_MAX), load];
    } else if (this.refusedAsks.size < PRELUDES_MAX) this.refusedAsks.set(text, askedAt);
  }

  /** When the call began that this command continues; infinite if it continues none. */
  begunAt(hash: string, text: string, nowMicros: number): number {
    const refusedAt = this.refusedAsks.get(text) ?? Infinity;
    this.refusedAsks.delete(text);
    this.loads = this.loads.filter(({ answeredAt }) => nowMicros - answeredAt <= FOLLOWS_MICROS);
    const index = this.loads.findIndex((load) => load.hash === hash);
    const [load] = index < 0 ? [] : this.loads.splice(index, 1);
    return Math.min(refusedAt, load?.askedAt ?? Infinity);
  }

  /** A server has replied NOSCRIPT to this EVALSHA. Returns since when the application has failed to send the source, if that is long. */
  refused(argv: readonly Bytes[], nowMicros: number): number | null {
    const hash = (argv[1] ?? '').toLowerCase();
    const missing = this.missing.get(hash) ?? { sinceMicros: nowMicros, count: 0 };
    missing.count++;
    this.missing.set(hash, missing);
    return nowMicros - missing.sinceMicros > LATE_MICROS ? missing.sinceMicros : null;
  }

  /** The NOSCRIPT replies that the application never answered with the source. */
  unanswered(nowMicros: number): number {
    return [...this.missing.values()]
      .filter(({ sinceMicros }) => nowMicros - sinceMicros > LATE_MICROS)
      .reduce((sum, { count }) => sum + count, 0);
  }
}
