/** Statements about RDB and AOF persistence that `faultline claims` tests by simulation. */
import { type Said, said } from '../../../engine/core/said.ts';
import { persistedRestart } from '../persistence/primaryRestart.ts';
import { powerLossSnapshots } from '../persistence/powerLoss.ts';
import { unpersistedPrimaryReborn } from '../sentinel/undetectedFailures.ts';
import type { Claim } from './claim.ts';
import { loadsLog, loadsSnapshot, logAndSnapshot } from './persistenceRuns.ts';
import { type ObservedRun, countSwitches, infoField, replyTo, seconds, downtimeMs } from './observedRun.ts';

const BYTES_PER_KB = 1000;
const LOADED = /^DB loaded from (?:disk|append only file): ([0-9.]+) seconds$/;

/** Returns the duration of the last data load in the server log, in simulated ms, or null if nothing was loaded. */
const loadedMs = ({ log }: ObservedRun): number | null => {
  const last = log.map(({ message }) => LOADED.exec(message)?.[1]).findLast((found) => found !== undefined);
  return last === undefined ? null : Number(last) * 1000;
};

const sizes = (run: ObservedRun, nth: number): { readonly base: number; readonly whole: number } => {
  const info = replyTo(run, 'redis-main', 'INFO persistence', nth);
  return { base: Number(infoField(info, 'aof_base_size')), whole: Number(infoField(info, 'aof_current_size')) };
};

const outage = (run: ObservedRun): Said =>
  downtimeMs(run) === 0 ? said`no outage` : said`${seconds(downtimeMs(run))} of downtime`;

const kilobytes = (count: number): number => Math.floor(count / BYTES_PER_KB);

export const persistenceClaims: readonly Claim[] = [
  {
    n: 32,
    group: 'persistence',
    expected: 'holds',
    statement: said`RDB: a snapshot; what was written after it is lost at a crash; loads faster than AOF.`,
    cases: [
      {
        scenario: powerLossSnapshots,
        observe: ({ report: { ledger } }) => ({
          holds: ledger.lost > 0,
          evidence: said`when the power failed a few seconds after a snapshot, ${ledger.lost} of ${ledger.acknowledged} writes were lost`,
        }),
      },
      {
        scenario: loadsSnapshot,
        against: loadsLog,
        // The snapshot and AOF load times are not real measurements: both come from the simulator's cost model.
        observe: (snapshot, _runs, log) => {
          const [fast, slow] = [loadedMs(snapshot), loadedMs(log)];
          return {
            holds: fast !== null && slow !== null && fast < slow,
            evidence: said`900 keys, after ${snapshot.operations.length} writes, loaded in ${fast ?? 0} ms from a snapshot and in ${slow ?? 0} ms from the AOF (simulated time)`,
          };
        },
      },
    ],
  },
  {
    n: 33,
    group: 'persistence',
    expected: 'holds if',
    statement: said`AOF: every write is logged and replayed at start; larger on disk than RDB.`,
    condition: said`the AOF has grown since its last rewrite: by default, a rewritten AOF starts with a snapshot`,
    cases: [
      {
        condition: 'met',
        scenario: persistedRestart,
        observe: ({ report: { ledger } }) => ({
          holds: ledger.lost === 0,
          evidence: said`a server that was killed and restarted lost ${ledger.lost} of ${ledger.acknowledged} writes`,
        }),
      },
      {
        condition: 'met',
        scenario: logAndSnapshot,
        observe: (run) => ({
          holds: sizes(run, 0).whole > sizes(run, 1).base * 2,
          evidence: said`after 30 s of writes the AOF is ${kilobytes(sizes(run, 0).whole)} kB, and a snapshot of the same data is ${kilobytes(sizes(run, 1).base)} kB`,
        }),
      },
      {
        condition: 'not met',
        scenario: logAndSnapshot,
        observe: (run) => {
          const { base, whole } = sizes(run, 1);
          return {
            holds: base > 0 && whole > base * 2,
            evidence: said`0.1 s after BGREWRITEAOF the AOF is ${kilobytes(whole)} kB, of which ${kilobytes(base)} kB is a snapshot`,
          };
        },
      },
    ],
  },
  {
    n: 34,
    group: 'persistence',
    expected: 'refuted',
    statement: said`With replication or Sentinel, no persistence is needed since a restarted node is filled again by replication.`,
    cases: [
      {
        scenario: unpersistedPrimaryReborn,
        observe: (run) => ({
          holds: run.report.ledger.lost === 0,
          evidence: said`the primary restarted empty before it was marked down; with ${countSwitches(run)} {0|failover|failovers} and ${outage(run)}, ${run.report.ledger.lost} of ${run.report.ledger.acknowledged} acknowledged writes were lost on every node`,
        }),
      },
    ],
  },
];
