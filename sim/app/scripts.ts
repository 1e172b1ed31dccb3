/** The scripts of one application: their hashes, and those that a server lacks and the application does not send again. */
import { toHex } from '../../engine/core/bytes.ts';
import { sha1 } from '../../engine/core/sha1.ts';
import type { Bytes } from '../../engine/index.ts';
import { LATE_MICROS } from './appCommands.ts';

export class Scripts {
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
    const isLoad = name === 'script' && argv[1]?.toLowerCase() === 'load';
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

  /** A server has replied NOSCRIPT to this EVALSHA. Returns whether the application has long failed to send the source. */
  refused(argv: readonly Bytes[], nowMicros: number): boolean {
    const hash = (argv[1] ?? '').toLowerCase();
    const missing = this.missing.get(hash) ?? { sinceMicros: nowMicros, count: 0 };
    missing.count++;
    this.missing.set(hash, missing);
    return nowMicros - missing.sinceMicros > LATE_MICROS;
  }

  /** The NOSCRIPT replies that the application never answered with the source. */
  unanswered(nowMicros: number): number {
    return [...this.missing.values()]
      .filter(({ sinceMicros }) => nowMicros - sinceMicros > LATE_MICROS)
      .reduce((sum, { count }) => sum + count, 0);
  }
}
