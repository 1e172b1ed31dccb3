/** The page of the incidents, `docs/reference/incidents.md`: made of the data alone, so the same data give the same bytes. */
import type { Incident } from '../../../scenarios/catalog/incidents/incident.ts';
import { FAULTLINE } from '../../../sim/text/command.ts';

const HEAD = `# Public reports as scenarios

Each of these incidents was reported publicly. Its scenario reproduces it as Redis 7.0.15 behaves, or shows that it has been fixed. CI checks
the scenario's expectations. This page is generated from \`scenarios/catalog/incidents\`.
`;

const FOUND_BY_SEARCH = `## A damaged AOF after a full disk

This one comes from \`explore cluster/chaos\` on [real servers](../guides/binaries.md), not from a public report. Redis 7.0 to 8.8 and Valkey 9 open the file that a rewrite creates without \`O_APPEND\`. After a partial write the server truncates it but keeps its position, so the next write leaves zero bytes in between. The server then accepts writes, and its next start fails with "Bad file format". Run \`BGREWRITEAOF\` after the disk has been full, before any restart.

No upstream report was found, and the engine does not model it. To reproduce: \`${FAULTLINE} run node_modules/faultline/scenarios/examples/aof-hole.json --binary redis-server\`.

On an ordinary process with \`appendonly yes\` that ignores SIGXFSZ: send \`BGREWRITEAOF\`, limit the file size to a few bytes more than the increment with \`prlimit --fsize\`, write a key, lift the limit, write another, and restart.

## A vote counted twice

The same search found that a replica of Valkey 9.1 can count a late vote for an abandoned election towards its next one. A higher epoch resets the election and its count. A vote that arrives before the next election begins is still accepted, so the same primary can vote twice. A maintainer describes the missing guard in <https://github.com/valkey-io/valkey/issues/4655>.

The engine does not model that reset, but can count a vote that a slow disk has delayed, as in seed 101386 of \`cluster/random\`. To reproduce the reset: \`${FAULTLINE} run cluster/chaos --seed 20129 --binary valkey-server\`, which violates \`elected-by-majority\`. Two primaries did grant that epoch, so this seed shows a miscount, not a takeover without a majority.

On ordinary processes, start three primaries, two replicas of the first, and a node without slots. Kill the first primary and one replica. When the other replica logs "Start of election delayed", stop both remaining primaries with SIGSTOP. After "Starting a failover election", send \`CLUSTER BUMPEPOCH\` to the node without slots, and continue one primary as soon as the replica has delayed its next election. In one of our three attempts, it voted twice and the replica won.

## Five bugs from the random scenarios

The [\`*/random\` scenarios](../guides/server-bugs.md) found these. Each is confirmed on ordinary processes, and no upstream report was found. The engine does not model them.

**A replica's AOF lacks the writes of a dual-channel sync** (Valkey 9.1.0, but not 9.0.3). The replica reuses the received snapshot as the base of its AOF, and appends none of the writes that it has buffered meanwhile. They are gone after a clean restart, and later writes are not. To reproduce: \`${FAULTLINE} run node_modules/faultline/scenarios/examples/aof-misses-sync.json --binary valkey-server\`.

1. Start a primary with \`dual-channel-replication-enabled yes\`, \`repl-diskless-sync-delay 0\` and \`rdb-key-save-delay 1000000\`, and write two keys.
2. Start a replica with \`dual-channel-replication-enabled yes\` and \`appendonly yes\`. One second later, write a third key.
3. After the sync, shut the replica down and start it without \`replicaof\`. The third key is missing.

**A replica that lags loses a field that \`HPERSIST\` has kept** (Redis 7.4.7 and 8.8.0). Seed 20448 of \`replication/random\` shows it.

1. Send \`HSET h f v g w\` to a primary, and stop its replica with SIGSTOP.
2. Send \`HPEXPIRE h 500 FIELDS 1 f\` and \`HPERSIST h FIELDS 1 f\`.
3. Continue the replica after one second. \`HGETALL h\` has \`f\` only on the primary.

**A replica that changes its primary during a pause applies nothing more** (Redis 7.4.7 and 8.8.0). Seed 20699 of \`replication/random\` shows it.

1. Start a primary and two replicas. Send \`CLIENT PAUSE 2000 ALL\` to the first replica.
2. During the pause, send it \`REPLICAOF\` with the address of the second, and then write to the primary.
3. The replica resynchronises partially and reports its link as connected, but its offset stays where it was.

**A takeover is replicated, and crashes the other replica** (Valkey 9.1.0). The new primary deletes the keys of a slot that its shard has lost, and then sends \`CLUSTER FAILOVER TAKEOVER\` itself to its replicas. Seed 10139 of \`cluster/random\` shows it.

1. Start three primaries, and two replicas of the first. Write the key \`{3}k\`, which is in slot 1584, and kill the first primary.
2. Send \`CLUSTER SETSLOT 1584 NODE\` with its own ID and \`CLUSTER BUMPEPOCH\` to the second primary.
3. After three seconds, send \`CLUSTER FAILOVER TAKEOVER\` to one replica. The other fails the assertion \`c->conn\`.

**A key expires on a paused writable replica, and crashes it** (Redis 8.8.0 and Valkey 9.1.0). Send \`SET k v PX 500\` and \`CLIENT PAUSE 2000 WRITE\` to a replica with \`appendonly yes\` and \`replica-read-only no\`. It fails an assertion about \`PAUSE_ACTION_REPLICA\`. Seed 10081 of \`sentinel/random\` shows it on Valkey.

## Two defects of Sentinel

No upstream report was found for these. They are [excused](../guides/server-bugs.md#known-defects) on all versions.

**A failover that never ends.** While the promoted replica is down, the leader does not apply \`failover-timeout\` to the reconfiguration of the other replicas. With a single sentinel, no further failover starts. To reproduce: \`npx --no -- faultline run node_modules/faultline/scenarios/examples/failover-never-ends.json\`, with or without \`--binary\`.

On ordinary processes of Redis 8.8.0 or Valkey 9.1.0, start a primary, two replicas and one sentinel with \`down-after-milliseconds 1000\` and \`failover-timeout 3000\`. Kill the primary, and kill the promoted replica as soon as the sentinel logs \`+promoted-slave\`. After 20 s, the sentinel still names the dead replica, and answers \`SENTINEL FAILOVER\` with \`INPROG\`.

**Two primaries with one epoch.** A leader that is waiting for its replicas hears of a newer failover back to the primary that it is replacing. It adopts that epoch, and then switches to its own choice under it. This has not been confirmed on ordinary processes.
`;

const TODAY: Readonly<Record<Incident['today'], string>> = {
  shown: 'Redis 7.0.15 behaves the same way.',
  mended: 'This has since been fixed; the scenario shows the current behaviour.',
  remedy: 'Redis 7.0.15 has no such option.',
};

export const incidentsPage = (incidents: readonly Incident[]): string =>
  [HEAD, ...incidents.map(section), FOUND_BY_SEARCH].join('\n');

const section = ({ scenario, reports, says, today, notes = [] }: Incident): string =>
  [
    `## \`${scenario.name}\``,
    `${says} ${TODAY[today]}`,
    `**${scenario.teaches}**`,
    ...notes,
    `${reports.map((report) => `<${report}>`).join(', ')}. To reproduce: \`${FAULTLINE} run ${scenario.name}\`.`,
  ]
    .map((paragraph) => `${paragraph}\n`)
    .join('\n');
