/**
 * Determines which entries added by applications remain in their streams after MAXLEN and MINID trimming. Trims that
 * were themselves lost, as in a failover, are ignored.
 */
import type { Bytes } from '../../../engine/index.ts';
import type { Operation } from '../../world/client/history.ts';
import { append } from '../observedCommand.ts';

type Change<Entry> = { readonly operation: Operation } & (
  | { readonly kind: 'add'; readonly id: Bytes; readonly entry: Entry }
  | { readonly kind: 'maxlen' | 'minid'; readonly limit: Bytes }
);

const isBefore = (id: string, limit: string): boolean => {
  const [[ms = 0n, sequence = 0n], [limitMs = 0n, limitSequence = 0n]] = [
    id.split('-').map(BigInt),
    limit.split('-').map(BigInt),
  ];
  return ms < limitMs || (ms === limitMs && sequence < limitSequence);
};

export class StreamTrims<Entry> {
  private readonly changes: Map<Bytes, Change<Entry>[]> = new Map();

  added(key: Bytes, id: Bytes, entry: Entry, operation: Operation): void {
    append(this.changes, key, { kind: 'add', id, entry, operation });
  }

  /**
   * Records a trim from an XTRIM, or from an XADD's arguments before its ID. Approximate trims are replicated as exact.
   */
  trimmed([, key, ...options]: readonly Bytes[], operation: Operation): void {
    const at = options.findIndex((word) => /^(?:maxlen|minid)$/i.test(word));
    const limit = options.slice(at + 1).find((word) => /^\d+(?:-\d+)?$/.test(word));
    if (at < 0 || key === undefined || limit === undefined) return;
    append(this.changes, key, { kind: options[at]?.toLowerCase() === 'minid' ? 'minid' : 'maxlen', limit, operation });
  }

  kept(survives: (operation: Operation) => boolean): ReadonlySet<Entry> {
    return new Set(
      [...this.changes.values()].flatMap((changes) => {
        const added: { readonly id: Bytes; readonly entry: Entry }[] = [];
        let first = 0;
        for (const change of changes.filter(({ operation }) => survives(operation))) {
          if (change.kind === 'add') added.push(change);
          else if (change.kind === 'maxlen') first = Math.max(first, added.length - Number(change.limit));
          else while (first < added.length && isBefore(added[first]?.id ?? '', change.limit)) first++;
        }
        return added.slice(first).map(({ entry }) => entry);
      }),
    );
  }
}
