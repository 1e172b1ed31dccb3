/** A change to a deployment as data, whatever file and key it needs. `editFiles.ts` makes it in each kind of file. */
import { type Sentence, said } from '../../../engine/core/said.ts';

export type Mend =
  /** A directive for every data node: `['min-replicas-to-write', '1']`. */
  | { readonly kind: 'directive'; readonly words: readonly string[] }
  /** Turns the append-only file on at every data node. */
  | { readonly kind: 'appendOnly' }
  | { readonly kind: 'quorum'; readonly quorum: number }
  | { readonly kind: 'downAfter'; readonly ms: number }
  | { readonly kind: 'failoverTimeout'; readonly ms: number }
  /** The number of sentinels, and the quorum. */
  | { readonly kind: 'sentinels'; readonly count: number; readonly quorum: number }
  /** The number of replicas of the primary. */
  | { readonly kind: 'replicas'; readonly count: number }
  /** The restart policy. */
  | { readonly kind: 'restart' }
  /** Puts the data directory of every data node on a volume. */
  | { readonly kind: 'volume' }
  | { readonly kind: 'password'; readonly password: string }
  /** A node for each pod. */
  | { readonly kind: 'apart' }
  /** How many pods may be away at once while nodes are drained. */
  | { readonly kind: 'budget'; readonly away: number }
  /** How often in a row the liveness probe of a data node may fail. */
  | { readonly kind: 'liveness'; readonly failures: number }
  /** The machine of each process and the zone of each machine: a placement file. */
  | {
      readonly kind: 'place';
      readonly machines: Readonly<Record<string, readonly string[]>>;
      readonly zones: Readonly<Record<string, readonly string[]>>;
    };

/** As text for tables: `quorum 2`. */
export const describeMend = (mend: Mend): Sentence => {
  switch (mend.kind) {
    case 'directive':
      return mend.words.join(' ');
    case 'appendOnly':
      return 'appendonly yes';
    case 'quorum':
      return said`quorum ${mend.quorum}`;
    case 'downAfter':
      return `down-after-milliseconds ${mend.ms}`;
    case 'failoverTimeout':
      return `failover-timeout ${mend.ms}`;
    case 'sentinels':
      return said`${mend.count} sentinels, quorum ${mend.quorum}`;
    case 'replicas':
      return said`${mend.count} replicas`;
    case 'restart':
      return said`restart policy unless-stopped`;
    case 'volume':
      return said`a volume for the data directory`;
    case 'password':
      return said`a password`;
    case 'apart':
      return said`a separate node for each pod`;
    case 'budget':
      return said`a disruption budget with maxUnavailable ${mend.away}`;
    case 'liveness':
      return said`liveness probe failureThreshold ${mend.failures}`;
    case 'place':
      return said`a different placement`;
  }
};
