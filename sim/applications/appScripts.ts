/**
 * Tracks one application's Lua scripts: their hashes, and the scripts whose source the application did not send after a
 * NOSCRIPT error.
 */
import { scriptHashOf } from '../../engine/core/sha.ts';
import type { Bytes } from '../../engine/index.ts';
import { LATE_MICROS, isScriptLoad } from '../world/client/commands/appCommands.ts';
import type { ObservedCommand } from './observedCommand.ts';

/** A script call this soon after the reply to its SCRIPT LOAD is assumed to have waited for the load. */
const FOLLOWS_MICROS = 100_000;
/** The maximum number of NOSCRIPT failures, and of SCRIPT LOADs, that are remembered. */
const PRELUDES_MAX = 1000;

export class AppScripts {
  /** When the application requested each command that got NOSCRIPT, by command text. */
  private readonly noScriptCalls: Map<string, number> = new Map();
  /** The recently completed SCRIPT LOADs whose script has not been called yet. */
  private loads: { readonly hash: string | undefined; readonly askedAt: number; readonly answeredAt: number }[] = [];
  private readonly sources: Map<string, Bytes>;
  /** For each script hash, the NOSCRIPT replies since the application last sent the source. */
  private readonly missing: Map<string, { readonly sinceMicros: number; count: number }> = new Map();

  /** `sources` maps hashes to scripts. All applications share it, because one may run a script that another loaded. */
  constructor(sources: Map<string, Bytes>) {
    this.sources = sources;
  }

  /**
   * Returns the hash of the script that a command runs, or null if it runs none. Also remembers the script's source if
   * the command contains it, as EVAL and SCRIPT LOAD do.
   */
  hashOf(name: string, argv: readonly Bytes[]): string | null {
    if (name.startsWith('evalsha')) return (argv[1] ?? '').toLowerCase();
    const isLoad = isScriptLoad(name, argv);
    const source = isLoad ? argv[2] : name.startsWith('eval') ? argv[1] : undefined;
    if (source === undefined) return null;
    const hash = scriptHashOf(source);
    this.sources.set(hash, source);
    this.missing.delete(hash);
    return isLoad ? null : hash;
  }

  sourceOf(hash: string | null): Bytes | null {
    return hash === null ? null : (this.sources.get(hash) ?? null);
  }

  /**
   * Records a SCRIPT LOAD reply or a NOSCRIPT error, after which the same library call continues with another command.
   */
  continues({ name, argv, text, askedAt }: ObservedCommand & { readonly text: string }, nowMicros: number): void {
    if (isScriptLoad(name, argv)) {
      const load = { hash: argv[2] && scriptHashOf(argv[2]), askedAt, answeredAt: nowMicros };
      this.loads = [...this.loads.slice(-PRELUDES_MAX), load];
    } else if (this.noScriptCalls.size < PRELUDES_MAX) this.noScriptCalls.set(text, askedAt);
  }

  /**
   * Returns when the application first requested this script call, if the library had to send SCRIPT LOAD or got
   * NOSCRIPT before this command. Otherwise returns `Infinity`.
   */
  begunAt(hash: string, text: string, nowMicros: number): number {
    const refusedAt = this.noScriptCalls.get(text) ?? Infinity;
    this.noScriptCalls.delete(text);
    this.loads = this.loads.filter(({ answeredAt }) => nowMicros - answeredAt <= FOLLOWS_MICROS);
    const index = this.loads.findIndex((load) => load.hash === hash);
    const [load] = index < 0 ? [] : this.loads.splice(index, 1);
    return Math.min(refusedAt, load?.askedAt ?? Infinity);
  }

  /**
   * Records a NOSCRIPT reply. If the script has been missing for over a second without the application sending its
   * source, returns the time of the first NOSCRIPT. Otherwise returns null.
   */
  refused(argv: readonly Bytes[], nowMicros: number): number | null {
    const hash = (argv[1] ?? '').toLowerCase();
    const missing = this.missing.get(hash) ?? { sinceMicros: nowMicros, count: 0 };
    missing.count++;
    this.missing.set(hash, missing);
    return nowMicros - missing.sinceMicros > LATE_MICROS ? missing.sinceMicros : null;
  }

  /** Counts the NOSCRIPT replies after which the application never sent the script's source. */
  unanswered(nowMicros: number): number {
    return [...this.missing.values()]
      .filter(({ sinceMicros }) => nowMicros - sinceMicros > LATE_MICROS)
      .reduce((sum, { count }) => sum + count, 0);
  }
}
