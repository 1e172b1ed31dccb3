/**
 * The cells of the Sentinel availability table. Each has a number of sentinels, a quorum, and a number of sentinels
 * that die with the primary. This file also predicts each result from the voting rules, for comparison with runs.
 *
 * Source: the Sentinel documentation of Redis (quorum and majority).
 */

export const SENTINELS_MAX = 7;

export interface QuorumCell {
  readonly sentinels: number;
  readonly quorum: number;
  readonly failed: number;
}

/** Returns every cell for 1 to `sentinelsMax` sentinels, in table order. */
export const quorumCells = (sentinelsMax: number = SENTINELS_MAX): readonly QuorumCell[] => {
  const cells: QuorumCell[] = [];
  for (let sentinels = 1; sentinels <= sentinelsMax; sentinels++) {
    for (let quorum = 1; quorum <= sentinels; quorum++) {
      for (let failed = 0; failed <= sentinels; failed++) cells.push({ sentinels, quorum, failed });
    }
  }
  return cells;
};

export const majorityOf = (sentinels: number): number => Math.floor(sentinels / 2) + 1;

/** Whether enough sentinels survive to reach ODOWN. */
export const canDetect = ({ sentinels, quorum, failed }: QuorumCell): boolean => sentinels - failed >= quorum;

/**
 * Whether the survivors can elect a leader. That takes the quorum and a majority of all known sentinels, even dead
 * ones.
 */
export const canFailOver = ({ sentinels, quorum, failed }: QuorumCell): boolean =>
  sentinels - failed >= Math.max(quorum, majorityOf(sentinels));

/** Returns how many sentinels may fail together with the primary without preventing a failover. */
export const survivableFailures = (sentinels: number, quorum: number): number =>
  Math.max(0, sentinels - Math.max(quorum, majorityOf(sentinels)));

/** A claim to verify: `servers` sentinels with this `quorum` can still fail over after `survives` of them fail. */
export interface DocumentRow {
  readonly servers: number;
  readonly quorum: number;
  readonly survives: number;
}

/** The table of fault tolerance that is commonly quoted for Sentinel. */
export const DOCUMENT_ROWS: readonly DocumentRow[] = [
  { servers: 1, quorum: 1, survives: 0 },
  { servers: 2, quorum: 2, survives: 0 },
  { servers: 3, quorum: 2, survives: 1 },
  { servers: 4, quorum: 3, survives: 1 },
  { servers: 5, quorum: 3, survives: 2 },
];

/** The assumptions under which the quorum table holds, which are shown with it. */
export const PREMISES: readonly string[] = [
  'Every sentinel had discovered all other sentinels and the replicas before the fault.',
  'The surviving nodes can reach each other, an eligible replica is alive, and no sentinel is in TILT.',
  'The primary dies at the same moment as the failed sentinels.',
  'A failover counts if it succeeds within three attempts: after a lost or split vote, the next attempt waits 2 x failover-timeout.',
  'down-after-milliseconds 3000, failover-timeout 18000.',
];

/** Corrections of common misconceptions about the quorum, each with the table cells that demonstrate it. */
export const MISREADINGS: readonly { readonly text: string; readonly shows: readonly QuorumCell[] }[] = [
  {
    text: 'Quorum 2 of 5 detects a failure with two live sentinels, but still needs three to fail over.',
    shows: [
      { sentinels: 5, quorum: 2, failed: 3 },
      { sentinels: 5, quorum: 2, failed: 2 },
    ],
  },
  {
    text: 'Quorum 4 of 5 needs four live sentinels: more than a majority.',
    shows: [
      { sentinels: 5, quorum: 4, failed: 2 },
      { sentinels: 5, quorum: 4, failed: 1 },
    ],
  },
  {
    text: 'A sentinel can vote without seeing SDOWN itself: quorum 1 of 5 needs one observer and three voters.',
    shows: [
      { sentinels: 5, quorum: 1, failed: 3 },
      { sentinels: 5, quorum: 1, failed: 2 },
    ],
  },
  {
    text: 'A second sentinel adds nothing: with quorum 1 of 2, the survivor detects the failure but cannot authorise a failover.',
    shows: [{ sentinels: 2, quorum: 1, failed: 1 }],
  },
  {
    text: 'A sentinel co-located with the primary dies with its machine: count it among the failed sentinels.',
    shows: [
      { sentinels: 3, quorum: 2, failed: 1 },
      { sentinels: 2, quorum: 1, failed: 1 },
    ],
  },
];
