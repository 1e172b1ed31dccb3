/** The names and descriptions of all built-in invariants. Scenarios refer to these names in their expected verdicts. */

export interface CheckRow {
  /** The name of the invariant. */
  readonly name: string;
  /** A description of what the invariant verifies. */
  readonly says: string;
  /** When the invariant is evaluated: in every run, with sentinels, in a cluster, or only if the scenario lists it. */
  readonly of: 'every run' | 'sentinels' | 'a cluster' | 'named alone';
}

export const MEMBERS_CHECK = 'members-agree';
export const LISTS_CHECK = 'sentinel-lists-agree';

const rows = (of: CheckRow['of'], named: Readonly<Record<string, string>>): readonly CheckRow[] =>
  Object.entries(named).map(([name, says]) => ({ name, says, of }));

export const CHECKS: readonly CheckRow[] = [
  ...rows('every run', {
    'clients-served': 'Clients were served before the first fault; otherwise nothing was tested.',
    'applications-served': 'Every application completed commands and kept working after errors.',
    'application-assertions': 'No assertion of an application failed. It is listed only if one did.',
    'service-restored': 'After the faults, every key can be written.',
    'stall-is-excusable':
      'If the deployment is unavailable at the end, the reason is proven. Only a run that lists it fails without that proof.',
    'ledger-no-bugs': 'Every lost acknowledged write has a cause that is expected under this configuration.',
    'model-agrees': 'The final read matches the result of the surviving writes.',
    convergence:
      'At the end, clients find a primary, and all running nodes have the same replication history and data as theirs.',
    'replica-data-matches':
      'At the end, each replica has the values, expiry times and stream groups of its primary. Evaluated with real binaries, without excuses, or if listed.',
    'aof-data-matches':
      'A server that restarts from a copy of its final AOF has the data that it had. Evaluated if listed, or with replica-data-matches if a client is of kind commands.',
    'no-stuck-clients':
      'At the end, no server still blocks a client for something that has happened. Evaluated if listed, or with replica-data-matches, for clients of kind commands with a closed loop.',
    'no-crash': 'No server fails an assertion, panics or gets a fatal signal, unless a step or a fault explains it.',
    'loads-own-files': 'A server starts with the undamaged files that it wrote.',
    'history-prefix': 'Replicas apply exactly the stream that their primary produced.',
    'equal-offset-equal-data': 'Nodes at the same offset of the same replication history have the same data.',
    'fresh-reads': 'Readers saw every write that was acknowledged before their read.',
    'loads-own-prefix': 'On startup, a node loads one of its own earlier states.',
    'always-no-loss': 'With appendfsync always, acknowledged writes stay on disk after any crash.',
    'everysec-window': 'With appendfsync everysec, a power loss loses only the last few seconds of writes.',
    'wait-counts-replicas': 'WAIT counts only replicas that received the write.',
    'waitaof-is-durable': 'A node that WAITAOF counted still has the write after a restart.',
    'min-replicas-stop-writes': 'A primary with fewer replicas than min-replicas-to-write rejects writes.',
  }),
  ...rows('sentinels', {
    'one-vote-per-epoch': 'A sentinel votes at most once per epoch.',
    'one-leader-per-epoch': 'At most one sentinel is elected per epoch.',
    'epochs-never-go-back': "A sentinel's epochs never decrease, even across restarts.",
    'failover-needs-quorum-and-majority': 'A failover starts only with a quorum and a majority of the votes.',
    'priority-zero-never-promoted': 'A replica with priority 0 is never promoted.',
    'only-listed-replicas-promoted': 'Only replicas listed by a primary are promoted.',
    'sentinels-agree': 'At the end, all sentinels report the same primary.',
    'sentinel-lists-agree':
      'At the end, each sentinel lists every running sentinel and connected replica once. Evaluated with replica-data-matches.',
    'one-writable-primary':
      'At the end, each monitored name has exactly one primary, and all other nodes replicate from it.',
  }),
  ...rows('a cluster', {
    'one-owner-per-slot-and-epoch': 'At most one node claims a slot in each config epoch.',
    'newest-claim-stays': 'A slot belongs to the node with the most recent claim.',
    'slot-epochs-never-go-back': 'No node reverts to an earlier owner of a slot.',
    'one-cluster-vote-per-epoch': 'A primary votes at most once per epoch.',
    'one-elected-per-epoch': 'At most one replica is elected per epoch.',
    'elected-by-majority': 'A replica is elected only with votes from a majority of the primaries.',
    'minority-stops-writes': 'A primary that cannot reach a majority stops accepting writes.',
    'only-fresh-replicas-elected': 'A replica whose data is too old does not request votes.',
    'redirects-bounded': 'Clients reach the right node within a few redirections.',
    'config-epochs-unique': 'At the end, all primaries have different config epochs.',
    'slot-maps-agree': 'At the end, all nodes have the same slot map, and every slot has an owner.',
    'members-agree':
      'At the end, each node lists every running member with its role. Evaluated with replica-data-matches.',
    'no-key-lost-or-doubled': 'Slot migrations leave no key behind, and lose none of those that model-agrees compares.',
  }),
  ...rows('named alone', {
    'recovers-in-time': 'After the faults, service returns within a bound that follows from the timeouts.',
    'syncs-end': 'After that bound, no replica synchronises repeatedly.',
    linearizable: 'The operations that clients saw on each key are consistent with a single sequential order.',
    'read-your-writes': 'A client sees its own writes.',
    'monotonic-reads': 'A client never sees a value older than one it has already seen.',
    'monotonic-writes': "A client's writes take effect in the order it sent them.",
    'writes-follow-reads': 'A write is ordered after the values that its client had read.',
    'lock-mutual-exclusion': 'No two clients hold a lock at the same time.',
    'queue-no-loss': 'No acknowledged queue element is lost.',
    'queue-no-duplicates': 'No queue element is delivered twice.',
    'counter-exact': 'A counter includes every acknowledged increment exactly once.',
  }),
];
