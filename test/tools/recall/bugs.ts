/** Bugs that Redis and Valkey have fixed, with a release that has each and one that does not. */
export type Family = 'replication' | 'persistence' | 'sentinel' | 'cluster';

export interface Bug {
  readonly issue: string;
  readonly says: string;
  /** The family whose `random` scenario is expected to trigger the bug. */
  readonly family: Family;
  readonly affected: string;
  readonly fixed: string;
  /**
   * Matches the failure message that the bug causes. Absent if Faultline recognises the bug as a known defect, which
   * the run must then report.
   */
  readonly symptom?: RegExp;
  /** A pattern that the JSON of the shrunk scenario must match. */
  readonly trigger?: RegExp;
  /** A release on which the shrunk failure must still fail, because another bug with this symptom is fixed there. */
  readonly stillIn?: string;
  /** For a bug of mixed versions: the release that the servers run until they are upgraded. */
  readonly upgradedFrom?: string;
}

const VALKEY = 'valkey-9.0.3';
const STALL = /^the deployment does not recover/;
const CRASH = /^\S+ (?:crashed|hung) at /;

const bug = (
  issue: string,
  family: Family,
  affected: string,
  fixed: string,
  says: string,
  more: Partial<Bug> = {},
): Bug => ({
  issue,
  family,
  affected: `redis-${affected}`,
  fixed: fixed === VALKEY ? fixed : `redis-${fixed}`,
  says,
  ...more,
});

/** The twenty bugs for which the scenarios were tuned. */
export const BUGS: readonly Bug[] = [
  bug('redis#10798', 'cluster', '7.0.0', '7.0.4', 'A takeover after a restart gets no new epoch.', {
    symptom: /owned it in that epoch|^the deployment does not recover/,
    trigger: /TAKEOVER/,
  }),
  bug('valkey#2178', 'cluster', '7.2.11', VALKEY, 'A replica that missed an epoch is denied every vote.'),
  bug('valkey#782', 'cluster', '7.2.11', VALKEY, 'A replica wins again with old votes.'),
  bug('redis#11263', 'cluster', '7.0.4', '7.0.10', 'A node follows itself after crossed takeovers, and crashes.', {
    symptom: /^\S+ crashed at .*myself/,
  }),
  bug('valkey#965', 'cluster', '7.2.4', VALKEY, 'A replica keeps connecting to the old address of its primary.'),
  bug('redis#11176', 'cluster', '7.0.0', '7.0.10', 'An expired key in a migrating slot crashes the source.', {
    symptom: /^\S+ crashed at .*also_propagate/,
    trigger: /moveSlots/,
  }),
  bug('redis#11084', 'cluster', '7.0.12', '7.2.0', 'Replicas keep the keys of a lost slot.'),
  bug('redis#12344', 'cluster', '7.0.12', '7.2.0', 'A moved slot reverts to its source.', {
    symptom:
      /as the owner of slot \d+(?: with epoch|, but)|slot \d+ (?:has no owner|belongs to)|which it (?:does not own|should have)/,
    trigger: /moveSlots/,
  }),
  bug('valkey#445', 'cluster', '7.2.11', VALKEY, 'A failover interrupts a slot migration.'),
  bug('redis#13311', 'cluster', '7.2.4', '7.4.0', 'A blocked stream reader is redirected, and the server crashes.', {
    symptom: /^\S+ crashed at .*c->duration == 0/,
    trigger: /BLOCK/,
  }),
  bug('redis#9448', 'replication', '6.2.5', '6.2.6', 'A paused replica counts writes that it has not applied.', {
    symptom: /reports a history|the ledger expects|(?:which|and|differs from) its primary|lost without explanation/,
    trigger: /PAUSE/,
  }),
  bug('redis#12898', 'replication', '7.2.4', '7.4.0', 'The read counter of a consumer group is not replicated.'),
  bug('redis#8474', 'replication', '6.2.6', '7.0.0', 'A relative expiry starts later on a replica.'),
  bug('redis#11615', 'replication', '7.0.4', '7.0.10', 'An expiring key on a writable replica crashes it.', {
    symptom: CRASH,
    trigger: /replica-read-only/,
  }),
  bug('redis#11419', 'sentinel', '7.0.0', '7.0.10', 'Sentinels disconnect replicas while a name does not resolve.', {
    symptom: STALL,
    trigger: /wrongName|silentNames/,
  }),
  bug('redis#11775', 'sentinel', '7.0.12', '7.2.0', 'A sentinel rejects the configuration that it has rewritten.', {
    symptom: /does not start: it rejects/,
    trigger: /known-slave/,
  }),
  bug('redis#10197', 'sentinel', '6.2.6', '7.0.0', 'Sentinels in containers split the vote again and again.', {
    symptom:
      /^the deployment does not recover[^:]*: (?:writes were accepted again|writes still fail|clients cannot find|no node serves)/,
    trigger: /"isContainer":true/,
  }),
  bug('redis#11004', 'persistence', '7.0.0', '7.0.10', 'The old AOF is not synced when a rewrite starts.', {
    symptom: /lost without explanation|the allowed window is|reports a history/,
    trigger: /"power"/,
    stillIn: 'redis-7.0.4',
  }),
  bug('redis#10737', 'persistence', '7.0.0', '7.0.4', 'A power loss undoes the rename of a manifest or snapshot.'),
  bug('redis#11973', 'persistence', '7.0.10', '7.0.11', 'Writes before an idle period are never synced.', {
    symptom: /the allowed window is/,
  }),
];

/** A random sample from release notes, drawn after version 2 of the generator was final. Do not tune for these. */
export const UNSEEN_BUGS: readonly Bug[] = [
  bug('redis#14794', 'persistence', '8.6.1', '8.6.2', 'An AOF rewrite drops the IDMP state of streams.', {
    symptom: /other IDMP settings|restart from its AOF: .*stream/,
    trigger: /IDMP|XCFGSET/,
  }),
  bug('redis#12604', 'cluster', '7.2.1', '7.2.2', 'A node crashes when a slot leaves a node of Redis 7.0.', {
    symptom: /^\S+ crashed at .*nodes_for_slot/,
    upgradedFrom: 'redis-7.0.12',
  }),
  bug('redis#13465', 'cluster', '7.4.0', '7.4.7', 'Nodes of Redis 6.2 discard the pings of an upgraded node.', {
    symptom: /^the deployment does not recover|\blists?\b/,
    trigger: /"upgrade"|"redis-7\.4"/,
    upgradedFrom: 'redis-6.2.6',
  }),
  bug('redis#12451', 'persistence', '7.0.12', '7.2.0', 'A slow server times out while it loads stored functions.', {
    symptom: /FUNCTION LOAD timeout|function libraries|does not start/,
    trigger: /FUNCTION LOAD/,
  }),
  bug('redis#9323', 'replication', '6.2.6', '7.0.0', 'No snapshot is saved after a diskless load.', {
    symptom: /lost without explanation/,
    trigger: /"repl-diskless-load","(?:swapdb|on-empty-db)"/,
  }),
  bug('redis#11463', 'replication', '7.0.4', '7.0.10', 'The child of a diskless sync hangs after its parent dies.', {
    symptom: /hung at /,
    trigger: /"kill"/,
  }),
  bug('redis#13853', 'replication', '7.4.0', '7.4.7', '`REPLICAOF` during a blocking flush crashes the server.', {
    symptom: /^\S+ crashed at .*c->duration == 0/,
    trigger: /FLUSH(?:ALL|DB)/,
  }),
  bug('redis#14420', 'replication', '7.4.7', '8.6.0', 'A command after a cancelled `SHUTDOWN` crashes the server.', {
    symptom: /^\S+ crashed at .*c->argc == 0/,
  }),
  bug('redis#10400', 'sentinel', '6.2.6', '7.0.0', 'A sentinel does not reconnect with a new password.', {
    symptom: STALL,
    trigger: /auth-pass/,
  }),
  bug('redis#9776', 'persistence', '6.2.6', '7.0.0', 'Compression damages a value of more than 4 GB.', {
    symptom: /has another value|does not start/,
    trigger: /proto-max-bulk-len/,
  }),
];
