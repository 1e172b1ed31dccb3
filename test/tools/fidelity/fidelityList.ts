/**
 * The scenarios that `docs/reference/fidelity-real-time.md` compares, in page order, and those that it omits, with
 * reasons.
 */

export const FIDELITY_SCENARIOS: readonly string[] = [
  'replication/primary-power-loss',
  'replication/wait-and-still-lost',
  'replication/promotion-keeps-partial-sync',
  'replication/chained-subtree',
  'replication/manual-failover',
  'replication/stale-replica-reads',
  'replication/slow-replica-dropped',
  'replication/slow-replica-resumes',
  'replication/one-node-is-linearizable',
  'replication/not-linearizable-reads',
  'persistence/power-loss-snapshots',
  'persistence/power-loss-everysec',
  'persistence/power-loss-always',
  'persistence/unpersisted-restart',
  'persistence/persisted-restart',
  'sentinel/primary-killed',
  'sentinel/primary-paused',
  'sentinel/primary-isolated',
  'sentinel/minority-primary',
  'sentinel/manual-failover-under-load',
  'sentinel/unpersisted-primary-reborn',
  'cluster/primary-killed',
  'cluster/manual-failover',
  'cluster/epoch-collision',
  'cluster/one-way-partition',
  'cluster/partial-coverage',
  'cluster/minority-partition',
  'cluster/resharding',
  'cluster/adding-a-node',
  'cluster/resharding-crash-mover-keys',
  'cluster/loading-primary-replaced',
  'cluster/moved-replica-elected',
  'cluster/moves-missed',
  'cluster/takeover-by-hand',
  'cluster/two-primaries-one-after-the-other',
  'cluster/second-failover',
  'cluster/three-primaries-at-once',
  'cluster/repeated-manual-failover',
  'cluster/interrupted-slot-move',
  'replication/min-replicas',
  'replication/link-cut',
  'sentinel/two-sentinels',
  'sentinel/replica-priorities',
  'incidents/redis-7145',
];

/** The scenarios that are also run on servers of other versions. */
export const VERSION_SCENARIOS: readonly string[] = [
  'replication/primary-power-loss',
  'replication/manual-failover',
  'persistence/power-loss-everysec',
  'sentinel/primary-killed',
  'sentinel/minority-primary',
  'cluster/primary-killed',
  'cluster/minority-partition',
  'cluster/second-failover',
  'cluster/three-primaries-at-once',
  'cluster/repeated-manual-failover',
  'cluster/interrupted-slot-move',
];

/** Built-in scenarios that cannot run on real processes, or would take too long, with the reasons. */
export const OMITTED_SCENARIOS: readonly { readonly scenarios: string; readonly why: string }[] = [
  { scenarios: '`persistence/slow-disk-primary`', why: 'real disks cannot be slowed down here' },
  { scenarios: '`sentinel/clock-jump`', why: 'processes on the same kernel share one clock' },
  { scenarios: '`sentinel/haproxy-*`', why: 'HAProxy runs only in the simulation' },
  { scenarios: '`*/chaos`', why: 'their generated plans include clock and disk faults' },
  { scenarios: '`cluster/hundred-nodes`', why: 'the machine cannot run a hundred processes alongside other runs' },
  { scenarios: 'the others', why: 'they cover the same behaviour as a listed scenario and take longer' },
];
