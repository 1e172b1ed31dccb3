/** Statements about Redis Cluster that `faultline claims` tests by simulation. */
import { type Said, said } from '../../../engine/core/said.ts';
import { addingANode, removingANode } from '../cluster/members.ts';
import { minorityPartition } from '../cluster/minorityPartition.ts';
import { resharding } from '../cluster/resharding.ts';
import type { ClusterCell } from '../quorum/clusterCells.ts';
import type { ClusterRow } from '../quorum/clusterTable.ts';
import type { Claim } from './claim.ts';
import {
  clusterInfo,
  dyingFullCoverage,
  dyingPartialCoverage,
  primaryComesBackLate,
  primaryComesBackSoon,
} from './clusterRuns.ts';
import {
  type ObservedRun,
  infoField,
  joinSentences,
  joinValues,
  nodeOf,
  notesOf,
  outageOf,
  pluralise,
  replyTo,
  roleOf,
  seconds,
  downtimeMs,
} from './observedRun.ts';

const FIRST = 'n1';
/** The replica of n1. */
const SECOND = 'n5';
const SLOTS = 16_384;

const cell = (primaries: number, failed: number, order: ClusterCell['order']): ClusterCell => ({
  primaries,
  replicas: 1,
  failed,
  order,
  fullCoverage: true,
});

const SERVED: Readonly<Record<ClusterRow['state'], Said>> = {
  all: said`all slots were served`,
  part: said`some slots were served`,
  nothing: said`no slots were served`,
  mixed: said`all or no slots were served, depending on the seed`,
};
const ORDERS: Readonly<Record<ClusterRow['order'], Said>> = {
  'at once': said`at once`,
  'one by one': said`one by one`,
};

const served = (row: ClusterRow): Said =>
  said`after ${row.failed} of ${row.primaries} primaries failed ${ORDERS[row.order]}, ${SERVED[row.state]}`;

/** Returns the downtime of the dead primary's slot range, and the longest downtime of the other ranges. */
const outages = (run: ObservedRun): { readonly own: number; readonly others: number } => ({
  own: outageOf(run, 'range-1'),
  others: Math.max(outageOf(run, 'range-2'), outageOf(run, 'range-3')),
});

const whileDying = (run: ObservedRun): Said => {
  const { own, others } = outages(run);
  return said`${SECOND} took over after ${seconds(own)} of downtime for the affected slots; the other slots were down for ${seconds(others)}`;
};

/** The fields of CLUSTER INFO in Redis 7.0, except the counters for each message type. */
const INFO_LINES = [
  'cluster_state',
  'cluster_slots_assigned',
  'cluster_slots_ok',
  'cluster_slots_pfail',
  'cluster_slots_fail',
  'cluster_known_nodes',
  'cluster_size',
  'cluster_current_epoch',
  'cluster_my_epoch',
  'cluster_stats_messages_sent',
  'cluster_stats_messages_received',
  'total_cluster_links_buffer_limit_exceeded',
] as const;

const KIND_LINE = /^cluster_stats_messages_([a-z-]+)_(?:sent|received)$/;

const linesOf = (info: string): readonly string[] =>
  info
    .split(/\r?\n/)
    .filter((line) => line !== '')
    .map((line) => line.split(':')[0] ?? '');

const asksInfo = (run: ObservedRun, nth: number): string => replyTo(run, 'n2', 'CLUSTER INFO', nth);

export const clusterClaims: readonly Claim[] = [
  {
    n: 24,
    group: 'cluster',
    expected: 'holds if',
    statement: said`Automatic failover and sharding; a dead primary's replica takes over without stopping the service.`,
    condition: said`cluster-require-full-coverage is no and "the service" means the other slots: the dead primary's slots are unavailable until the failover`,
    cases: [
      {
        condition: 'met',
        scenario: dyingPartialCoverage,
        observe: (run) => ({
          holds: outages(run).others === 0 && nodeOf(run, SECOND)?.role === 'primary',
          evidence: said`without full coverage, ${whileDying(run)}`,
        }),
      },
      {
        condition: 'not met',
        scenario: dyingFullCoverage,
        observe: (run) => ({ holds: outages(run).others === 0, evidence: said`by default, ${whileDying(run)}` }),
      },
    ],
  },
  {
    n: 25,
    group: 'cluster',
    statement: said`Nodes gossip over direct connections on a second port (bus port).`,
    expected: 'holds',
    cases: [
      {
        scenario: clusterInfo,
        observe: (run) => {
          const places = replyTo(run, 'n2', 'CLUSTER NODES')
            .split('\n')
            .map((line) => line.split(' ')[1] ?? '')
            .filter((place) => place !== '');
          const second = places.filter((place) => place.endsWith(':6379@16379')).length;
          const pings = Number(infoField(asksInfo(run, 0), 'cluster_stats_messages_ping_sent'));
          return {
            holds: second === places.length && second === run.topology.processes.length && pings > 0,
            evidence: said`${second} of ${places.length} nodes listen on port 6379 for clients and on 16379 for the bus; one of them sent ${pings} PINGs over the bus in 25 s`,
          };
        },
      },
    ],
  },
  {
    n: 26,
    group: 'cluster',
    statement: said`A primary that comes back becomes a replica.`,
    expected: 'holds if',
    condition: said`another node was elected to take over its slots in the meantime`,
    cases: [
      {
        condition: 'met',
        scenario: primaryComesBackLate,
        observe: (run) => ({
          holds: nodeOf(run, FIRST)?.role === 'replica',
          evidence: said`restarted after 20 s, when ${SECOND} already owned its slots, ${FIRST} ended up as a ${roleOf(run, FIRST)}`,
        }),
      },
      {
        condition: 'not met',
        scenario: primaryComesBackSoon,
        observe: (run) => ({
          holds: nodeOf(run, FIRST)?.role === 'replica',
          evidence: said`restarted after 1.5 s, before any election, the node ended up as a ${roleOf(run, FIRST)}`,
        }),
      },
    ],
  },
  {
    n: 27,
    group: 'cluster',
    expected: 'holds',
    statement: said`Slots can be moved while serving: nodes are added and removed without downtime.`,
    cases: (
      [
        [said`moving slots`, resharding],
        [said`adding a node`, addingANode],
        [said`removing a node`, removingANode],
      ] as const
    ).map(([what, scenario]) => ({
      scenario,
      observe: (run: ObservedRun) => ({
        holds: downtimeMs(run) === 0 && run.report.ledger.lost === 0,
        evidence: said`${what} caused ${seconds(downtimeMs(run))} of downtime, and lost ${run.report.ledger.lost} of ${run.report.ledger.acknowledged} writes`,
      }),
    })),
  },
  {
    n: 28,
    group: 'cluster',
    statement: said`When half or more of the primaries fail, the cluster stops.`,
    expected: 'holds if',
    condition: said`they fail before the first one is replaced: if they fail one at a time, there is a majority to replace each`,
    cases: [
      {
        condition: 'met',
        clusterCells: [cell(3, 2, 'at once'), cell(4, 2, 'at once')],
        observe: (rows) => ({
          holds: rows.every(({ state }) => state === 'nothing'),
          evidence: joinSentences(rows.map(served)),
        }),
      },
      {
        condition: 'not met',
        clusterCells: [cell(3, 2, 'one by one')],
        observe: (rows) => ({
          holds: rows.every(({ state }) => state === 'nothing'),
          evidence: joinSentences(rows.map(served)),
        }),
      },
    ],
  },
  {
    n: 29,
    group: 'cluster',
    statement: said`Where data disagree, the primary's data win.`,
    expected: 'holds',
    cases: [
      {
        scenario: minorityPartition,
        observe: (run) => {
          const [old, now] = [nodeOf(run, FIRST), nodeOf(run, SECOND)];
          const isSame = old?.digest !== null && old?.digest === now?.digest;
          return {
            holds: isSame && now?.role === 'primary' && old?.role === 'replica' && run.report.ledger.lost > 0,
            evidence: said`${FIRST} and ${SECOND} (elected on the other side of the partition) both accepted writes: ${FIRST} became a replica, ${run.report.ledger.lost} of its writes were discarded, and both ended up with ${SECOND}'s data`,
          };
        },
      },
    ],
  },
  {
    n: 30,
    group: 'cluster',
    expected: 'holds',
    statement: said`A node asked for a key it does not serve answers with the right node, and the client asks again there.`,
    cases: [
      {
        scenario: clusterInfo,
        observe: (run) => {
          const [moved, there] = [replyTo(run, FIRST, 'GET foo'), replyTo(run, 'n3', 'GET foo')];
          return {
            holds: moved === 'MOVED 12182 10.0.0.3:6379' && there === 'bar',
            evidence: said`GET foo on ${FIRST} returned ${moved ?? ''}; on 10.0.0.3, it returned ${there ?? ''}`,
          };
        },
      },
      {
        scenario: resharding,
        observe: (run) => {
          const redirects = notesOf(run, 'redirect');
          const hops = redirects.reduce((most, { note }) => Math.max(most, note.hops), 0);
          return {
            holds: redirects.length > 0 && run.report.ledger.lost === 0,
            evidence: said`during slot migration, ${pluralise(redirects.length, said`1 request`, said`${redirects.length} requests`)} had to be redirected to another node, with at most ${pluralise(hops, said`1 redirection`, said`${hops} redirections`)} each`,
          };
        },
      },
    ],
  },
  {
    n: 31,
    group: 'cluster',
    expected: 'holds',
    statement: said`16384 hash slots spread the keys; the exact state lines of \`CLUSTER INFO\` (state, slots assigned / ok / pfail / fail, known nodes, size, current epoch, my epoch, messages sent and received by kind).`,
    cases: [
      {
        scenario: clusterInfo,
        observe: (run) => {
          const [well, ill] = [asksInfo(run, 0), asksInfo(run, 1)];
          const others = [...linesOf(well), ...linesOf(ill)].filter(
            (line) => !INFO_LINES.some((known) => known === line),
          );
          const kinds = [...new Set(others.map((line) => KIND_LINE.exec(line)?.[1] ?? line))].sort();
          const missing = INFO_LINES.filter((line) => !linesOf(well).includes(line));
          const counts = (info: string): readonly number[] =>
            ['ok', 'pfail', 'fail'].map((name) => Number(infoField(info, `cluster_slots_${name}`)));
          const whole = [well, ill].every(
            (info) =>
              counts(info).reduce((sum, count) => sum + count, 0) === SLOTS &&
              infoField(info, 'cluster_slots_assigned') === String(SLOTS),
          );
          return {
            holds:
              missing.length === 0 &&
              whole &&
              others.every((line) => KIND_LINE.test(line)) &&
              infoField(well, 'cluster_state') === 'ok' &&
              infoField(ill, 'cluster_state') === 'fail' &&
              replyTo(run, 'n2', 'CLUSTER KEYSLOT foo') === '12182',
            evidence: said`all ${INFO_LINES.length} lines are present, with message types ${kinds.join(', ')}; the key foo hashes to slot ${replyTo(run, 'n2', 'CLUSTER KEYSLOT foo')}; slots ok, pfail and fail are ${joinValues(counts(well))}, and the state is ${infoField(well, 'cluster_state')}; with a primary and its replica dead they are ${joinValues(counts(ill))}, and the state is ${infoField(ill, 'cluster_state')}`,
          };
        },
      },
    ],
  },
];
