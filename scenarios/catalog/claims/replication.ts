/** Statements about replication that `faultline claims` tests by simulation. */
import { type Said, said } from '../../../engine/core/said.ts';
import { INFO_REPLICATION } from '../../../sim/base/protocolNames.ts';
import { chainedSubtree } from '../replication/chainedSubtree.ts';
import { linkCut } from '../replication/linkCut.ts';
import { primaryIsolated } from '../replication/primaryIsolated.ts';
import { primaryKilled } from '../replication/primaryKilled.ts';
import { primaryPowerLoss } from '../replication/primaryPowerLoss.ts';
import { promotionKeepsPartialSync } from '../replication/promotionKeepsPartialSync.ts';
import { replicaPowerLoss } from '../replication/replicaPowerLoss.ts';
import { slowReplicaDropped } from '../replication/slowReplica.ts';
import type { Claim } from './claim.ts';
import { nobodyPromotes, offsetMoves, readFromReplicas } from './replicationRuns.ts';
import {
  type ObservedRun,
  infoField,
  injectedMs,
  joinValues,
  notesOf,
  pluralise,
  promotions,
  replyTo,
  seconds,
  downtimeMs,
} from './observedRun.ts';

const MAIN = 'redis-main';
const REPLICAS = ['redis-replica-1', 'redis-replica-2'] as const;

/** Returns the distinct replication IDs that a node had, in order. */
const idsOf = (run: ObservedRun, node: string): readonly string[] => [
  ...new Set<string>(
    notesOf(run, 'history')
      .filter((seen) => seen.node === node)
      .map(({ note }) => note.id),
  ),
];

const shortId = (id: string | undefined): string => `${(id ?? 'none').slice(0, 8)}…`;

const snapshots = (count: number): Said => pluralise(count, said`1 full sync`, said`${count} full syncs`);

const resumed = (run: ObservedRun): number => notesOf(run, 'replica', ({ event }) => event === 'partial-sync').length;

export const replicationClaims: readonly Claim[] = [
  {
    n: 2,
    group: 'replication',
    statement: said`A value written to the primary can be read from the replicas.`,
    condition: said`the replica's link to the primary is up and the write has arrived`,
    expected: 'holds if',
    cases: [
      {
        condition: 'met',
        scenario: readFromReplicas,
        observe: (run) => {
          const read = REPLICAS.map((replica) => replyTo(run, replica, 'GET greeting', 0));
          return {
            holds: read.every((value) => value === 'hello'),
            evidence: said`0.5 s after SET greeting hello on the primary, GET greeting on the two replicas returned ${joinValues(read)}`,
          };
        },
      },
      {
        condition: 'not met',
        scenario: readFromReplicas,
        observe: (run) => {
          const [cut, linked] = REPLICAS.map((replica) => replyTo(run, replica, 'GET greeting', 1));
          return {
            holds: cut === 'goodbye',
            evidence: said`after SET greeting goodbye, a replica that was partitioned from the primary returned ${cut ?? ''}, and the other returned ${linked ?? ''}`,
          };
        },
      },
    ],
  },
  {
    n: 3,
    group: 'replication',
    statement: said`Because the data has a copy, losing one node loses no data.`,
    expected: 'refuted',
    cases: [
      {
        scenario: replicaPowerLoss,
        observe: ({ report }) => ({
          holds: report.ledger.lost === 0,
          evidence: said`when a replica lost power, ${report.ledger.lost} of ${report.ledger.acknowledged} acknowledged writes were lost`,
        }),
      },
      {
        scenario: primaryPowerLoss,
        seeds: 3,
        observe: (_first, runs) => {
          const lost = runs.map(({ report }) => report.ledger.lost);
          return {
            holds: lost.every((count) => count === 0),
            evidence: said`when the primary lost power, three runs lost ${joinValues(lost)} acknowledged writes`,
          };
        },
      },
    ],
  },
  {
    n: 4,
    group: 'replication',
    statement: said`After the primary dies nothing is promoted until somebody does it by hand.`,
    expected: 'holds',
    cases: [
      {
        scenario: nobodyPromotes,
        observe: (run) => {
          const [first] = promotions(run, injectedMs(run, 0));
          const byHandMs = injectedMs(run, 1);
          return {
            holds: first !== undefined && first.atMs >= byHandMs,
            evidence: said`nothing was promoted for ${seconds(byHandMs - injectedMs(run, 0))} after the primary died; a replica was promoted only by the operator's command, after ${seconds(downtimeMs(run))} of downtime`,
          };
        },
      },
    ],
  },
  {
    n: 5,
    group: 'replication',
    expected: 'holds',
    statement: said`Each primary has a replication ID and an offset; same ID and different offset means the replica must catch up.`,
    cases: [
      {
        scenario: linkCut,
        observe: (run) => {
          const [again] = notesOf(run, 'replica', ({ event }) => event === 'partial-sync');
          const ids = [MAIN, ...REPLICAS].map((name) => run.report.nodes.find((node) => node.name === name));
          const isOne = new Set(ids.map((node) => `${node?.replicationId} ${node?.offset}`)).size === 1;
          const { full } = run.report.syncs;
          return {
            holds: again !== undefined && isOne && full === REPLICAS.length,
            evidence: said`after a 75 s partition, a replica reconnected with the same ID at offset ${again?.note.offset ?? 0} and received only the missing data; all nodes ended with ID ${shortId(ids[0]?.replicationId ?? undefined)} at offset ${ids[0]?.offset ?? 0}; there was no full sync after the initial ${full}`,
          };
        },
      },
    ],
  },
  {
    n: 6,
    group: 'replication',
    expected: 'holds',
    statement: said`The replication ID changes when an instance is promoted, or restarts from scratch as a primary.`,
    cases: [
      {
        scenario: promotionKeepsPartialSync,
        observe: (run) => {
          const [promoted] = notesOf(run, 'history', ({ reason }) => reason === 'promotion');
          const { id, parent } = promoted?.note ?? { id: '', parent: '' };
          return {
            holds: id !== '' && id !== parent,
            evidence: said`the ID changed from ${shortId(parent ?? '')} to ${shortId(id)} after a promotion`,
          };
        },
      },
      {
        scenario: primaryKilled,
        observe: (run) => {
          const starts = notesOf(run, 'history', ({ reason }) => reason === 'start').filter(
            ({ node }) => node === MAIN,
          );
          const [before, after] = [idsOf(run, MAIN)[1], starts[1]?.note.id];
          return {
            holds: after !== undefined && before !== after,
            evidence: said`the ID changed from ${shortId(before)} to ${shortId(after)} after an empty restart`,
          };
        },
      },
      {
        scenario: linkCut,
        observe: (run) => {
          const kept = new Set(run.report.nodes.map(({ replicationId }) => replicationId)).size === 1;
          return { holds: kept && resumed(run) > 0, evidence: said`a broken link alone did not change any ID` };
        },
      },
    ],
  },
  {
    n: 7,
    group: 'replication',
    statement: said`The offset advances with the stream of writes.`,
    expected: 'holds',
    cases: [
      {
        scenario: offsetMoves,
        observe: (run) => {
          const infos = [0, 1, 2].map((nth) => replyTo(run, MAIN, 'INFO replication', nth));
          const [before, after, restarted] = infos.map((info) =>
            Number(infoField(info, INFO_REPLICATION.replicationOffset)),
          );
          const [id, , newId] = infos.map((info) => infoField(info, INFO_REPLICATION.replicationId));
          const replica = Number(
            infoField(replyTo(run, REPLICAS[0], 'INFO replication'), INFO_REPLICATION.replicaReplOffset),
          );
          const advanced = before !== undefined && after !== undefined && after > before && replica === after;
          return {
            holds: advanced && id !== newId && restarted === 0,
            evidence: said`one SET advanced it from ${before ?? 0} to ${after ?? 0}, on the replica too; restarting the primary, as a deployment does, did not advance it but started a new ID at offset ${restarted ?? 0}`,
          };
        },
      },
    ],
  },
  {
    n: 8,
    group: 'replication',
    statement: said`Synchronisation is by a snapshot (RDB) or by sending what is missing.`,
    expected: 'holds',
    cases: [
      {
        scenario: linkCut,
        observe: (run) => ({
          holds: run.report.syncs.full > 0 && resumed(run) > 0,
          evidence: said`after ${snapshots(run.report.syncs.full)} at startup, a replica whose link was cut caught up with ${resumed(run)} partial {1|resync|resyncs}`,
        }),
      },
      {
        scenario: slowReplicaDropped,
        observe: ({ report: { syncs } }) => ({
          holds: syncs.full > REPLICAS.length - 1 && syncs.partialRefused > 0,
          evidence: said`when a replica fell further behind than the backlog covers, the primary refused ${pluralise(syncs.partialRefused, said`1 request`, said`${syncs.partialRefused} requests`)} for a partial resync; the run had ${snapshots(syncs.full)} in all`,
        }),
      },
      {
        scenario: chainedSubtree,
        observe: ({ report: { syncs } }) => ({
          holds: syncs.partialOk > 0,
          evidence: said`the replicas of a promoted replica continued with ${syncs.partialOk} partial {0|resync|resyncs} under its new ID`,
        }),
      },
    ],
  },
  {
    n: 9,
    group: 'replication',
    statement: said`Replication is asynchronous.`,
    expected: 'holds',
    cases: [
      {
        scenario: primaryIsolated,
        observe: (run) => {
          const alone = run.report.ledger.lost;
          const [cutMs, healedMs] = [injectedMs(run, 0), injectedMs(run, 4)];
          const answered = run.operations.filter(
            ({ client, outcome, invokedAt, completedAt }) =>
              client === 'C1' && outcome === 'ok' && invokedAt > cutMs * 1000 && (completedAt ?? 0) < healedMs * 1000,
          );
          const slowest = answered.reduce(
            (most, { invokedAt, completedAt }) => Math.max(most, (completedAt ?? 0) - invokedAt),
            0,
          );
          return {
            holds: alone > 0 && answered.length > 0,
            evidence: said`partitioned from all replicas, the primary kept acknowledging writes, ${alone} of which never reached a replica; the slowest reply took ${(slowest / 1000).toFixed(1)} ms`,
          };
        },
      },
    ],
  },
];
