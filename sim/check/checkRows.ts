/** Every check by its name, with what it promises. A scenario expects verdicts by these names. */

export interface CheckRow {
  readonly name: string;
  readonly says: string;
  /** Where it is judged: in every run, with sentinels, in a cluster, or only where the scenario names it. */
  readonly of: 'every run' | 'sentinels' | 'a cluster' | 'named alone';
}

const rows = (of: CheckRow['of'], named: Readonly<Record<string, string>>): readonly CheckRow[] =>
  Object.entries(named).map(([name, says]) => ({ name, says, of }));

export const CHECKS: readonly CheckRow[] = [
  ...rows('every run', {
    'clients-served': 'Clients were served before the first fault; otherwise nothing was tested.',
    'applications-served': 'Each application completed commands, and did not stop working after an error.',
    'service-restored': 'After the faults somebody takes writes for every key.',
    'ledger-no-bugs': 'Every acknowledged write that was lost has a cause that this configuration permits.',
    'model-agrees': 'What is read in the end is what the surviving writes have left.',
    convergence: 'In the end all living nodes have the history and the data of their primary.',
    'history-prefix': 'Replicas apply exactly what their primary has produced.',
    'equal-offset-equal-data': 'Nodes at the same place of the same history have the same data.',
    'fresh-reads': 'Readers saw every write that had been acknowledged before they asked.',
    'loads-own-prefix': 'A start loads an earlier state of that same node.',
    'always-no-loss': 'With appendfsync always no crash takes an acknowledged write from its disk.',
    'everysec-window': 'With appendfsync everysec a power loss takes only the writes of the last seconds.',
    'wait-counts-replicas': 'WAIT counts only replicas that have had the write.',
    'min-replicas-stop-writes': 'With min-replicas-to-write a primary with fewer replicas takes no writes.',
  }),
  ...rows('sentinels', {
    'one-vote-per-epoch': 'A sentinel votes once in each epoch.',
    'one-leader-per-epoch': 'At most one sentinel is elected in each epoch.',
    'epochs-never-go-back': 'No epoch of a sentinel goes back, restarts included.',
    'failover-needs-quorum-and-majority': 'A failover begins only with the quorum, and the votes of a majority.',
    'priority-zero-never-promoted': 'A replica with priority 0 is never promoted.',
    'only-listed-replicas-promoted': 'Only replicas that a primary has listed are promoted.',
    'sentinels-agree': 'In the end all sentinels name the same primary.',
    'one-writable-primary': 'In the end each name has exactly one primary, and all others follow it.',
  }),
  ...rows('a cluster', {
    'one-owner-per-slot-and-epoch': 'In one configuration epoch at most one node claims a slot.',
    'newest-claim-stays': 'A slot stays with the node that claimed it last.',
    'slot-epochs-never-go-back': 'No node goes back to an older owner of a slot.',
    'one-cluster-vote-per-epoch': 'A primary votes once in each epoch.',
    'one-elected-per-epoch': 'At most one replica is elected in each epoch.',
    'elected-by-majority': 'A replica is elected only with the votes of a majority of the primaries.',
    'minority-stops-writes': 'A primary that reaches no majority stops taking writes.',
    'only-fresh-replicas-elected': 'A replica with data that are too old asks for no votes.',
    'redirects-bounded': 'Clients find the right node after few redirections.',
    'config-epochs-unique': 'In the end all primaries have different configuration epochs.',
    'slot-maps-agree': 'In the end all nodes have the same map of the slots, and each slot has an owner.',
    'no-key-lost-or-doubled': 'Slots that moved have lost no key, and left none behind.',
  }),
  ...rows('named alone', {
    'stall-is-excusable': 'A deployment without service in the end could not have any, and it is proven why.',
    linearizable: 'All that clients saw of a key could have happened in one order, one after the other.',
    'read-your-writes': 'A client sees its own writes.',
    'monotonic-reads': 'A client never sees an older value than before.',
    'monotonic-writes': 'Writes of a client take effect in their order.',
    'writes-follow-reads': 'A write comes behind the values that its client had read.',
    'lock-mutual-exclusion': 'No two clients hold a lock at once.',
    'queue-no-loss': 'No acknowledged element of a queue is lost.',
    'queue-no-duplicates': 'No element of a queue is delivered twice.',
    'counter-exact': 'A counter holds every acknowledged increment once.',
  }),
];
