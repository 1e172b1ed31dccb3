/**
 * Checks whether a simulated run reproduces a logged incident. The simulated servers write logs too, and both sets of
 * logs are analysed in the same way.
 *
 * Invariant: only what the user's logs could show is compared. The fault is inferred from those logs alone, never from
 * the result of a simulated run.
 */
import type { Phrase } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { groupBy } from '../../../base/groupBy.ts';
import { type Statement, statement } from '../../../model/results/outcome.ts';
import type { RunReport } from '../../../model/report.ts';
import { runScenario } from '../../../run/run.ts';
import type { ResolvedScenario } from '../../../model/scenario.ts';
import { joinMessages } from '../../../base/text/phrase.ts';
import { LogCollector } from '../read/logCollector.ts';
import type { LogEvent } from '../history/logEvent.ts';
import { type LogAnalysis, analyseLogs } from '../logReport.ts';
import type { PrimaryIncident } from '../incidents/primaryIncident.ts';

const stagePhrase = (stage: Stage): Phrase =>
  ({
    suspected: said`SDOWN`,
    agreed: said`ODOWN or FAIL`,
    notElected: said`a lost election`,
    noGoodReplica: said`no good replica`,
    timedOut: said`a failover that timed out`,
    tooOld: said`a replica with old data`,
    promoted: said`a promotion`,
    restarted: said`a restart of the primary`,
    emptied: said`an empty restart of the primary`,
    demoted: said`its demotion`,
    requested: said`a requested failover`,
    noMajority: said`a lost majority`,
    otherPrimary: said`a second failed primary`,
    MISCONF: said`a failed save`,
    overflowed: said`a full output buffer`,
    overflowedAgain: said`another`,
  })[stage];

type Stage =
  | ('MISCONF' | 'requested' | 'noMajority' | 'otherPrimary' | 'overflowed' | 'overflowedAgain' | 'suspected')
  | (
      | 'agreed'
      | 'notElected'
      | 'noGoodReplica'
      | 'timedOut'
      | 'tooOld'
      | 'promoted'
      | 'restarted'
      | 'emptied'
      | 'demoted'
    );

const stageOf = (event: LogEvent): Stage | null => {
  switch (event.kind) {
    case 'suspected':
    case 'agreed':
    case 'notElected':
    case 'noGoodReplica':
    case 'timedOut':
    case 'tooOld':
    case 'MISCONF':
      return event.kind;
    case 'failed':
    case 'toldFailed':
      return 'agreed';
    case 'promotionSeen':
    case 'switched':
      return 'promoted';
    case 'role':
      return event.change === 'unchanged'
        ? null
        : event.change !== 'started'
          ? event.change
          : event.isEmpty
            ? 'emptied'
            : 'restarted';
    default:
      return null;
  }
};

const PRIMARY_STAGES: readonly Stage[] = ['MISCONF', 'restarted', 'emptied', 'demoted'];
/**
 * The failover stages of detection and election. If logged after the promotion, they are only late reactions of other
 * sentinels.
 */
const DETECTION_STAGES: readonly Stage[] = ['suspected', 'agreed', 'notElected', 'noGoodReplica', 'timedOut', 'tooOld'];

/** The longest time between an expired election and its retry. A log excerpt may begin with the expired election. */
const RETRY_MS_MAX = 60 * MS_PER_SECOND;

/** Returns the stages of a primary's failure, each once, in order of first occurrence. */
const stagesOf = ({ history, primaries }: LogAnalysis, found: PrimaryIncident): readonly Stage[] => {
  const { events, primary, untilMs, replaced } = found.episode;
  const all = [...events, ...history.between('role', events[0]?.atMs ?? 0, untilMs, primary)].sort(
    (a, b) => a.atMs - b.atMs,
  );
  const stages = all.flatMap((event): readonly Stage[] => {
    const stage = stageOf(event);
    return stage === null || (DETECTION_STAGES.includes(stage) && event.atMs > (replaced?.atMs ?? Infinity))
      ? []
      : [stage];
  });
  // In a cluster, an overlapping failure of another primary matters, because primaries vote in elections.
  const isJoint =
    history.isCluster &&
    primaries.some(
      ({ episode, incident }) =>
        episode.primary !== primary &&
        incident.fromMs < (replaced?.atMs ?? found.incident.toMs) &&
        found.incident.fromMs < (episode.replaced?.atMs ?? incident.toMs),
    );
  // A failover request that starts the incident is skipped: it is the fault that the scenario injects.
  const isHelped = history
    .between('requested', (events[0]?.atMs ?? 0) + MS_PER_SECOND, (replaced?.atMs ?? 0) + 1)
    .some(({ node, subject }) => subject === primary || node === found.episode.successor);
  const isRetried = history
    .between('cannotFailOver', (events[0]?.atMs ?? 0) - RETRY_MS_MAX, replaced?.atMs ?? found.incident.toMs)
    .some(
      ({ node, subject, text = '' }) =>
        text.includes('expired') && (subject === primary || node === found.episode.successor),
    );
  const before = stages.includes('promoted') ? stages.indexOf('promoted') : stages.length;
  if (isRetried) stages.splice(before, 0, 'notElected');
  if (found.incident.statements.some(({ kind }) => kind === 'noMajority')) stages.unshift('noMajority');
  if (isHelped) stages.splice(stages.indexOf('promoted'), 0, 'requested');
  return [...new Set([...(isJoint ? (['otherPrimary'] as const) : []), ...stages])];
};

/** The comparison of a run with the logs. */
export interface Reproduction {
  /** The seed whose run came closest to the logs. */
  readonly seed: number;
  /**
   * Whether the simulated run had the same stages as the logs (such as SDOWN, then promotion), in order and with no
   * others between.
   */
  readonly isReproduced: boolean;
  /** The stages in the logs, such as `suspected` and `promoted`. */
  readonly logged: readonly string[];
  /**
   * The failover stages of the simulated run, such as `promoted`, limited to those that the user's logs could have
   * shown.
   */
  readonly simulated: readonly string[];
  /** A sentence that describes the result. */
  readonly result: Statement;
}

/** The seeds to try. Several are needed because elections are random. */
const SEEDS: readonly number[] = [1, 2, 3, 4, 5];

/** The criteria for comparing the logs of a simulated run with the user's logs. */
export interface ReproductionCriteria {
  readonly logged: readonly Stage[];
  /**
   * Returns a simulated run's failover stages, such as `promoted`, limited to those that the user's logs could have
   * shown.
   */
  readonly stagesIn: (analysis: LogAnalysis) => readonly Stage[];
  /**
   * Whether the logs rule out a later promotion. If so, the simulated run may continue past the end of the logs, but
   * must not fail over in that time.
   */
  readonly excludesPromotion: boolean;
  /** Whether the logs show the loss of all data, which the run must then have too. */
  readonly losesAll: boolean;
}

/** Returns the criteria for reproducing a primary's failure. `primary` is the failed primary's name in the scenario. */
export const failureComparison = (
  analysis: LogAnalysis,
  found: PrimaryIncident,
  primary: string,
): ReproductionCriteria => {
  const { history } = analysis;
  const logged = stagesOf(analysis, found);
  const [first] = found.episode.events;
  // An excerpt that begins in the middle of a failover cannot show its detection.
  const isCut = first !== undefined && !history.covers(first.node, first.atMs - RETRY_MS_MAX, -Infinity);
  const isVisible = (stage: Stage): boolean =>
    logged.includes(stage) ||
    (PRIMARY_STAGES.includes(stage)
      ? history.of(found.episode.primary).length > 0
      : stage === 'promoted' || (history.hasWatchers && stage !== 'agreed' && !(isCut && stage === 'suspected')));
  return {
    logged,
    stagesIn: (run) => {
      const same = run.primaries.find(({ episode }) => episode.primary === primary);
      return same === undefined ? [] : stagesOf(run, same).filter(isVisible);
    },
    excludesPromotion:
      (found.episode.served !== null && found.episode.replaced === null) ||
      logged.some((stage) => !['suspected', 'agreed'].includes(stage)),
    losesAll: found.incident.loss?.extent === 'everything',
  };
};

const overflowStages = (count: number): readonly Stage[] =>
  (['overflowed', 'overflowedAgain'] as const).slice(0, count);

/** Returns the criteria for reproducing buffer overflows. `fromMs` is when the scenario restarts the replica. */
export const overflowComparison = (count: number, fromMs: number): ReproductionCriteria => ({
  logged: overflowStages(count),
  stagesIn: ({ history }) =>
    overflowStages(history.between('overflowed', (history.events[0]?.atMs ?? 0) + fromMs, Infinity).length),
  excludesPromotion: false,
  losesAll: false,
});

const analysedRun = (scenario: ResolvedScenario, seed: number): readonly [LogAnalysis, RunReport] => {
  const lines: (readonly [string, string])[] = [];
  const report = runScenario(scenario, seed, { onServerLine: (server, line) => lines.push([server, line]) });
  const collector = new LogCollector();
  for (const same of groupBy(lines, ([server]) => server)) {
    collector.begin(same[0][0]);
    for (const [, line] of same) collector.write(`${line}\n`);
  }
  return [analyseLogs(collector), report];
};

const resultOf = (logged: readonly Stage[], simulated: readonly Stage[], common: number, seed: number): Phrase => {
  const words = (stages: readonly Stage[]): ReturnType<typeof joinMessages> =>
    joinMessages(stages.map(stagePhrase), 'list');
  const [wanted, got] = [logged[common], simulated[common]];
  if (logged.length === 0) return said`The logs show no stage that a run could be compared with.`;
  if (wanted === undefined) return said`With seed ${seed} it reproduces the logged sequence: ${words(logged)}.`;
  const where = common === 0 ? said`from the start` : said`after ${words(logged.slice(0, common))}`;
  return said`It does not reproduce the logs with seeds 1 to ${SEEDS.length}. It departs ${where}: the logs show ${stagePhrase(wanted)}, the run ${got === undefined ? said`nothing more` : stagePhrase(got)}.`;
};

const hasLostAll = ({ outcome }: RunReport): boolean =>
  outcome?.data.measured === true && ['dataset', 'shard'].includes(outcome.data.value.extent);

export const reproduce = (
  scenario: ResolvedScenario,
  { logged, stagesIn, excludesPromotion, losesAll }: ReproductionCriteria,
): { readonly reproduction: Reproduction; readonly report: RunReport } => {
  const results: (ReturnType<typeof reproduce> & { readonly common: number })[] = [];
  for (const seed of SEEDS) {
    const [analysis, report] = analysedRun(scenario, seed);
    const simulated = stagesIn(analysis);
    const departure = logged.findIndex((stage, index) => stage !== simulated[index]);
    const common = departure < 0 ? logged.length : departure;
    const isExcessive = departure < 0 && excludesPromotion && simulated.slice(common).includes('promoted');
    const isTooMild = departure < 0 && losesAll && !hasLostAll(report);
    const isReproduced = logged.length > 0 && departure < 0 && !isExcessive && !isTooMild;
    const result = isExcessive
      ? said`It does not reproduce the logs with seeds 1 to ${SEEDS.length}: the run promotes a replica, and the logs show no promotion.`
      : isTooMild
        ? said`It does not reproduce the logs with seeds 1 to ${SEEDS.length}: the logs show the loss of all data, and the run shows no such loss.`
        : resultOf(logged, simulated, common, seed);
    const one = { reproduction: { seed, isReproduced, logged, simulated, result: statement(result) }, report, common };
    if (isReproduced || logged.length === 0) return one;
    results.push(one);
  }
  return results.reduce((best, one) => (one.common > best.common ? one : best));
};
