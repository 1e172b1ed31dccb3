/**
 * The claims about what Sentinel monitors, when it acts, and which replica it promotes. Claims about the number of
 * sentinels are in `sentinelCounting.ts`.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { SENTINEL_EVENT, SENTINEL_FIELD } from '../../../sim/base/protocolNames.ts';
import { whichReplica } from '../lessons/promotion.ts';
import { primaryIsolated, primaryKilled, primaryPowerLoss } from '../sentinel/primaryDies.ts';
import { besideEachRedis, twoSentinels } from '../sentinel/quorum.ts';
import { replicaPriorities } from '../sentinel/replicaSelection.ts';
import type { Claim } from './claim.ts';
import {
  type ObservedRun,
  countSwitches,
  injectedMs,
  joinValues,
  listField,
  nodeOf,
  notesOf,
  pluralise,
  primaryEvents,
  processAt,
  promotions,
  replyTo,
  seconds,
  sentinelEvents,
  downtimeMs,
} from './observedRun.ts';
import {
  ASK_ADDRESS,
  ASK_PRIMARY,
  infoUnanswered,
  sdownAlone,
  secondLevelKnown,
  secondLevelUnknown,
  sentinelDuties,
  sentinelsMeet,
  sentinelsOnOneMachine,
  sentinelsWithoutPubSub,
} from './sentinelRuns.ts';

const MAIN = 'redis-main';
const WHERE = ASK_ADDRESS.join(' ');
const WATCHED = ASK_PRIMARY.join(' ');

/** Returns the name of the replica promoted by the run's last completed failover. */
const promoted = (run: ObservedRun): string => {
  const last = (run.report.failovers ?? []).findLast(({ switchedMs }) => switchedMs !== null);
  return last !== undefined && 'sentinel' in last ? processAt(run, last.chosen) : 'nobody';
};

const failedOver = (run: ObservedRun): boolean => countSwitches(run) > 0;

const outcome = (run: ObservedRun): Said =>
  failedOver(run) ? said`${promoted(run)} was promoted` : said`no replica was promoted`;

const known = (run: ObservedRun): readonly string[] =>
  ['s1', 's2', 's3'].map((sentinel) => listField(replyTo(run, sentinel, WATCHED), 'num-other-sentinels'));

export const sentinelClaims: readonly Claim[] = [
  {
    n: 10,
    group: 'sentinel',
    expected: 'holds',
    statement: said`Sentinels monitor primary and replicas, notify, fail over automatically, and tell clients the primary's address.`,
    cases: [
      {
        scenario: sentinelDuties,
        observe: (run) => {
          const killedMs = injectedMs(run, 1);
          const downMs = (primaryEvents(run, '+sdown')[0]?.atMs ?? killedMs) - killedMs;
          const published = sentinelEvents(run, SENTINEL_EVENT.switchPrimary).length;
          const [before, after] = [0, 1].map((nth) => replyTo(run, 'redis-sentinel-3', WHERE, nth));
          return {
            holds: downMs > 0 && published === 3 && failedOver(run) && before !== after && downtimeMs(run) < 10_000,
            evidence: said`the sentinels marked the dead primary down after ${seconds(downMs)}, and promoted ${promoted(run)}; to notify subscribed clients, the new address was published on the Pub/Sub channel ${SENTINEL_EVENT.switchPrimary} by ${published} sentinels; asked for the primary's address, a sentinel replied ${before ?? ''} before and ${after ?? ''} afterwards; writes resumed after ${seconds(downtimeMs(run))}`,
          };
        },
      },
    ],
  },
  {
    n: 12,
    group: 'sentinel',
    statement: said`The other replicas are reconfigured to follow the new primary.`,
    expected: 'holds',
    cases: [
      {
        scenario: primaryKilled,
        observe: (run) => {
          const chosen = promoted(run);
          const others = run.report.nodes.filter(({ name }) => name !== chosen && name !== MAIN);
          const follow = others.filter(({ primary }) => processAt(run, primary) === chosen);
          const atMs = Math.min(...sentinelEvents(run, SENTINEL_EVENT.reconfDone).map((seen) => seen.atMs));
          return {
            holds: others.length > 0 && follow.length === others.length,
            evidence: said`${follow.length} of ${others.length} other {1|replica|replicas} switched to ${chosen}, ${seconds(atMs - injectedMs(run, 0))} after the kill`,
          };
        },
      },
    ],
  },
  {
    n: 14,
    group: 'sentinel',
    statement: said`Only first-level replicas can be promoted, never a replica of a replica.`,
    expected: 'holds if',
    condition: said`the chained replica was never a direct replica: Sentinel discovers replicas from the primary's INFO and never forgets them`,
    cases: [
      {
        condition: 'met',
        scenario: secondLevelUnknown,
        observe: (run) => ({
          holds: !failedOver(run),
          evidence: said`n3 replicated from the replica n2 from the start, and replica-priority 0 ruled out n2; when the primary died, ${outcome(run)}`,
        }),
      },
      {
        condition: 'not met',
        scenario: secondLevelKnown,
        observe: (run) => ({
          holds: promoted(run) !== 'n3',
          evidence: said`n3 was a direct replica of the primary before it was chained behind n2; when the primary died, ${outcome(run)}`,
        }),
      },
    ],
  },
  {
    n: 15,
    group: 'sentinel',
    expected: 'holds',
    statement: said`The replica with the smallest replica-priority is chosen; 0 is never promoted; ties are broken by the engine.`,
    cases: [
      {
        scenario: replicaPriorities,
        observe: (run) => {
          const [chosen] = notesOf(run, 'selected');
          const zero = nodeOf(run, 'n4')?.role;
          return {
            holds: processAt(run, chosen?.note.replica ?? null) === 'n3' && zero === 'replica',
            evidence: said`of priorities 100, 10 and 0, the replica with ${chosen?.note.priority ?? 0} was chosen; with only priority 0 left, no replica was promoted`,
          };
        },
      },
      {
        scenario: whichReplica.scenario,
        observe: (run) => {
          const [chosen] = notesOf(run, 'selected');
          const most = notesOf(run, 'selected').every(({ note }) => note.priority === 100);
          return {
            holds: processAt(run, chosen?.note.replica ?? null) === 'n2' && most,
            evidence: said`of two replicas with priority 100, the one with more data was chosen`,
          };
        },
      },
    ],
  },
  {
    n: 16,
    group: 'sentinel',
    statement: said`Three or more sentinels, on machines that fail independently.`,
    expected: 'holds',
    cases: [
      {
        scenario: besideEachRedis,
        observe: (run) => ({
          holds: failedOver(run),
          evidence: said`with three sentinels on three machines and one machine lost, ${outcome(run)}`,
        }),
      },
      {
        scenario: twoSentinels,
        observe: (run) => ({
          holds: !failedOver(run),
          evidence: said`with two sentinels on two machines and one machine lost, ${outcome(run)}`,
        }),
      },
      {
        scenario: sentinelsOnOneMachine,
        observe: (run) => ({
          holds: !failedOver(run),
          evidence: said`with three sentinels on the primary's machine and that machine lost, ${outcome(run)}`,
        }),
      },
    ],
  },
  {
    n: 17,
    group: 'sentinel',
    statement: said`Sentinels find each other and talk through Redis Pub/Sub.`,
    expected: 'holds if',
    condition: said`"talk" means announcing themselves and new configurations: sentinels use direct connections to agree that the primary is down and to request votes`,
    cases: [
      {
        condition: 'met',
        scenario: sentinelsMeet,
        observe: (run) => ({
          holds: known(run).every((count) => count === '2'),
          evidence: said`partitioned from each other from the start, the sentinels discovered ${joinValues(known(run))} peers`,
        }),
      },
      {
        condition: 'met',
        scenario: sentinelsWithoutPubSub,
        observe: (run) => ({
          holds: known(run).every((count) => count === '0'),
          evidence: said`with PUBLISH disabled on the data nodes, the sentinels discovered ${joinValues(known(run))} peers`,
        }),
      },
      {
        condition: 'not met',
        scenario: sentinelsMeet,
        observe: (run) => {
          const healMs = injectedMs(run, 0) + 60_000;
          const alone = promotions(run, injectedMs(run, 4)).filter(({ atMs }) => atMs < healMs);
          const holders = new Set(primaryEvents(run, '+sdown').map(({ node }) => node));
          return {
            holds: alone.length > 0,
            evidence: said`with Pub/Sub alone, ${pluralise(holders.size, said`1 sentinel`, said`${holders.size} sentinels`)} marked a dead primary down, but it was not replaced for ${seconds(healMs - injectedMs(run, 4))}, until the sentinels could reach each other again`,
          };
        },
      },
    ],
  },
  {
    n: 18,
    group: 'sentinel',
    expected: 'holds',
    statement: said`Writes made during the failure may be lost, because replication is asynchronous.`,
    cases: [
      {
        scenario: primaryPowerLoss,
        seeds: 3,
        observe: (_first, runs) => {
          const lost = runs.map(({ report }) => report.ledger.lost);
          return {
            holds: lost.some((count) => count > 0),
            evidence: said`when the primary lost power on a lossy network, three runs lost ${joinValues(lost)} acknowledged writes`,
          };
        },
      },
      {
        scenario: primaryIsolated,
        observe: ({ report: { ledger } }) => ({
          holds: ledger.lost > 0,
          evidence: said`when the primary was partitioned together with one client, ${ledger.lost} of ${ledger.acknowledged} writes were lost`,
        }),
      },
    ],
  },
  {
    n: 19,
    group: 'sentinel',
    statement: said`A sentinel may run on the same machine as a Redis node or on its own.`,
    expected: 'holds',
    cases: [
      {
        scenario: besideEachRedis,
        observe: (run) => ({
          holds: failedOver(run),
          evidence: said`with a sentinel on the machine of each Redis node, ${outcome(run)}; the downtime was ${seconds(downtimeMs(run))}`,
        }),
      },
      {
        scenario: primaryKilled,
        observe: (run) => ({
          holds: failedOver(run),
          evidence: said`with the sentinels on separate machines, ${outcome(run)}; the downtime was ${seconds(downtimeMs(run))}`,
        }),
      },
    ],
  },
  {
    n: 20,
    group: 'sentinel',
    expected: 'holds if',
    statement: said`SDOWN: one sentinel got no valid reply to PING/INFO for 3 seconds (its configured time); SDOWN alone starts no failover.`,
    condition: said`PING gets no valid reply; INFO alone does not count`,
    cases: [
      {
        condition: 'met',
        scenario: sdownAlone,
        observe: (run) => {
          const [down] = primaryEvents(run, '+sdown');
          const agreed = primaryEvents(run, '+odown').length;
          const afterMs = (down?.atMs ?? 0) - injectedMs(run, 0);
          return {
            holds:
              down?.node === 's1' &&
              afterMs >= 2000 &&
              afterMs < 5000 &&
              agreed === 0 &&
              (run.report.failovers ?? []).length === 0,
            evidence: said`${down?.node ?? ''} was partitioned for 40 s, and reported SDOWN after ${seconds(afterMs)}; there were ${agreed} ODOWN events and no failover`,
          };
        },
      },
      {
        condition: 'not met',
        scenario: infoUnanswered,
        observe: (run) => {
          const down = primaryEvents(run, '+sdown').length;
          const refreshed = listField(replyTo(run, 's1', WATCHED), SENTINEL_FIELD.replicaCount);
          return {
            holds: down > 0,
            evidence: said`with every INFO rejected for a minute, the sentinels discovered ${refreshed} replicas, and reported SDOWN ${down} times`,
          };
        },
      },
    ],
  },
];
