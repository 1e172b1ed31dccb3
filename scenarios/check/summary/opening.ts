/**
 * The first lines of every report of a check: the outcome, what was read, the worst loss, the worst downtime, the first
 * thing to change, and what limits the result.
 *
 * Invariant: there are at most six opening lines. Each only restates a row of the results table, a finding, or the
 * assumptions of the simulation.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { type DataLoss, type Statement, type SummaryLine, statement } from '../../../sim/model/results/outcome.ts';
import { downtimeSeverity, lossSeverity, worstOf } from '../../../sim/analysis/outcome/severity.ts';
import { type Phrase, type Wording, joinMessages } from '../../../sim/base/text/phrase.ts';
import { amountText, duration, listPhrase } from '../../../sim/base/text/formatValues.ts';
import { chartPhrases, extentPhrase } from '../../../sim/model/results/outcomeText.ts';
import { type Topology, directiveOf } from '../../../sim/model/topology/topology.ts';
import type { Finding } from '../findings/finding.ts';
import { instructionText, isUsable } from '../findings/fixText.ts';
import { UNEXPLAINED } from '../findings/unexplained.ts';
import { assuming } from '../variants.ts';
import { type CheckReport, type CheckRow, isSurvived } from '../table.ts';
import { HARM, harmOf, isUnmeasured, rankedRows } from './harms.ts';
import { headlineOf } from './headline.ts';
import { faultClause, mayBeSupervised, outageText } from './rowText.ts';
import {
  clusterPrimariesOf,
  dataNodesOf,
  hasAof,
  hasSavePoints,
  isSpare,
} from '../../../sim/inputs/importers/roles.ts';

export type OpeningLine = SummaryLine<'verdict' | 'read' | 'loss' | 'downtime' | 'change' | 'limits'>;

export interface OpeningFacts {
  readonly topology: Topology;
  readonly report: CheckReport;
  readonly findings: readonly Finding[];
  /**
   * Whether the check passes, and why. This decides the exit status. Absent if the user set no pass condition, such as
   * `--require`, and nothing failed.
   */
  readonly decision?: { readonly ok: boolean; readonly why: Wording } | undefined;
  /** Whether the check searched for findings. Default: true if there are any. */
  readonly wasSearched?: boolean;
  /** The advice to show if no finding proposes a change. */
  readonly otherwise?: Said | undefined;
}

/** Says why a check fails although the user set no pass condition. `cells` are the names of the faults. */
export const violationPhrase = (cells: readonly string[]): Said =>
  said`an invariant is violated in ${listPhrase(cells)}`;

const line = (topic: OpeningLine['topic'], tone: OpeningLine['tone'], message: Phrase): OpeningLine => ({
  topic,
  tone,
  ...statement(message),
});

export const openingOf = (facts: OpeningFacts): readonly OpeningLine[] => {
  const { report } = facts;
  const [unserved] = report.unserved === undefined ? [] : report.outcome.summary;
  if (unserved !== undefined) return [{ ...unserved, topic: 'verdict' }, readLine(facts), ...limitLines(report)];
  const harms = report.faults.length === 0 ? [] : [lossLine(facts), downtimeLine(facts)];
  return [
    verdictLine(facts),
    readLine(facts),
    ...(report.isCache === true ? harms.reverse() : harms),
    ...changeLines(facts),
    ...limitLines(report),
  ];
};

const verdictLine = ({ report, topology, findings, decision }: OpeningFacts): OpeningLine => {
  const { faults, outcome } = report;
  const worst = Math.max(HARM.none, ...faults.map((row) => harmOf(row, report)));
  const loses = report.isCache !== true && faults.some(({ verdict }) => verdict === 'loses data');
  const isOpen = faults.length === 0 || outcome.coverage.notRun.length > 0 || faults.some(isUnmeasured);
  const tone =
    worst > HARM.outage || !faults.every(isSurvived)
      ? 'bad'
      : isOpen || loses || worst > HARM.small
        ? 'warning'
        : 'good';
  const headline = headlineOf(report, topology, findings);
  if (decision === undefined) return line('verdict', tone, headline);
  return decision.ok
    ? line('verdict', tone === 'good' ? tone : 'warning', said`PASSED: ${decision.why}. ${headline}`)
    : line('verdict', 'bad', said`FAILED: ${decision.why}. ${headline}`);
};

const readLine = ({ topology, report }: OpeningFacts): OpeningLine => {
  const { scope } = report.outcome;
  const running = topology.processes.filter((process) => !isSpare(topology, process));
  const nodes = running.filter(({ kind }) => kind === 'redis');
  const primaries =
    topology.cluster === undefined
      ? nodes.filter((node) => directiveOf(node, 'replicaof') === null).length
      : (topology.cluster.parts?.filter(({ kind }) => kind === 'primary') ?? clusterPrimariesOf(topology)).length;
  const [replicas, sentinels] = [nodes.length - primaries, running.length - nodes.length];
  const proxies = (topology.proxies ?? []).filter((proxy) => !isSpare(topology, proxy)).length;
  const servers = [
    topology.cluster === undefined
      ? said`${primaries} {0|primary|primaries}`
      : said`a cluster of ${primaries} {0|primary|primaries}`,
    replicas === 0 ? said`no replica` : said`${replicas} {0|replica|replicas}`,
    ...(topology.cluster === undefined
      ? [sentinels === 0 ? said`no sentinel` : said`${sentinels} {0|sentinel|sentinels}`]
      : []),
    ...(proxies === 0 ? [] : [said`${proxies} {0|proxy|proxies}`]),
  ];
  const substituted = scope.hasBinaries === true ? [] : (topology.substitutedImages ?? []);
  const versions = [
    ...substituted.map(({ image, version }) => said`${image}, simulated as ${version}`),
    ...scope.versions.filter((name) => substituted.every(({ version }) => version !== name)),
  ];
  const software = joinMessages([...versions, ...chartPhrases(scope)], 'list');
  const data = scope.size === undefined ? said`a tiny dataset` : said`${amountText(scope.size.data)} of data`;
  const more = (report.files ?? 1) - 1;
  const name = more === 0 ? report.topology : said`${report.topology} and ${more} more {1|file|files}`;
  return line('read', 'neutral', said`Read ${name}: ${joinMessages(servers, 'list')}; ${software}; ${data}.`);
};

const because = (harm: Said, cause: Statement | undefined): Said =>
  cause === undefined ? said`${harm} (cause not determined)` : said`${harm}: ${cause.phrase}`;

/** Returns the rows of the faults that were actually run. Rows copied from an interchangeable fault have no causes. */
const ownRows = ({ faults }: CheckReport): readonly CheckRow[] => faults.filter(({ sameAs }) => sameAs === undefined);

const withUnknown = (
  known: Wording | null,
  { faults: rows, outcome }: CheckReport,
  of: 'data' | 'downtime',
): Wording => {
  const { notRun, partlyRun, only } = outcome.coverage;
  const open = [...notRun, ...partlyRun];
  if (open.length > 0)
    return known === null ? said`not known, because time ran out before ${listPhrase(open, 2)}` : said`so far ${known}`;
  const unknown = rows.flatMap(({ cell, outcome: { [of]: value } }) => (value.measured ? [] : [{ cell, ...value }]));
  const [first] = unknown;
  if (first === undefined) return known ?? (only === null ? said`none` : said`none in the selected faults`);
  const names = listPhrase(
    unknown.map(({ cell }) => cell),
    1,
  );
  return known === null
    ? said`not measured after ${names}: ${first.reason.phrase}`
    : said`${known}; not measured after ${names}`;
};

const lossLine = ({ report, findings }: OpeningFacts): OpeningLine => {
  const losses = ownRows(report).flatMap((row) =>
    row.outcome.data.measured && row.outcome.data.value.extent !== 'none'
      ? [{ row, loss: row.outcome.data.value }]
      : [],
  );
  const worst = worstOf(losses, ({ row }) => lossSeverity(row.outcome.data));
  const description = worst && because(lossAfter(worst.row, briefExtent(worst.loss)), worst.row.outcome.lossCause);
  // A finding's own run may show a loss from a fault that the table lacks.
  const beyond = findings.find(
    ({ harm, isAdvisory }) =>
      isAdvisory !== true &&
      (worst === undefined
        ? harm?.losesData === true
        : harm?.losesAll === true && !['shard', 'dataset'].includes(worst.loss.extent)),
  );
  const inTable = withUnknown(description ?? null, report, 'data');
  const all =
    beyond === undefined
      ? inTable
      : beyond.harm?.losesAll === true
        ? said`${inTable}; beyond the table, everything (${beyond.id})`
        : said`${inTable}; beyond the table, some writes (${beyond.id})`;
  const isKnown = report.outcome.data.measured;
  if (report.isCache === true) return line('loss', 'neutral', said`Worst loss (declared a cache): ${all}.`);
  return line(
    'loss',
    worst !== undefined ? 'bad' : isKnown && beyond === undefined ? 'good' : 'warning',
    said`Worst loss: ${all}.`,
  );
};

/** Describes a loss without naming the node or clients, which the fault's name already identifies. */
const briefExtent = (loss: DataLoss): Phrase => {
  const { extent, rpoMs, atSize } = loss;
  if (atSize !== undefined) return extentPhrase(loss);
  if (extent === 'isolated')
    return rpoMs === null
      ? said`all writes to the isolated primary`
      : said`${duration(rpoMs)} of writes to the isolated primary`;
  return extent === 'recent' && rpoMs !== null ? said`${duration(rpoMs)} of writes` : extentPhrase(loss);
};

const lossAfter = ({ cell, race, outcome: { data } }: CheckRow, extent: Phrase): Said => {
  if (data.measured && data.value.extent === 'evicted') return said`${extent}`;
  return assuming(said`${extent}, after ${cell}`, race?.variant);
};

const downtimeLine = ({ report, topology }: OpeningFacts): OpeningLine => {
  const worstIn = (rows: readonly CheckRow[]): CheckRow | undefined =>
    worstOf(
      rows.filter(({ outcome }) => outcome.downtime.measured && outcome.downtime.value.recovery !== 'uninterrupted'),
      ({ outcome }) => downtimeSeverity(outcome.downtime),
    );
  const lengthOf = (row: CheckRow): Said => {
    const { cell, race } = row;
    const { downtime, application } = row.outcome;
    const harm =
      downtime.measured && 'totalMs' in downtime.value
        ? said`${duration(downtime.value.totalMs)}, after ${cell}`
        : downtime.measured && downtime.value.recovery === 'never'
          ? mayBeSupervised(row, topology)
            ? said`${outageText(row, topology) ?? ''}, after ${cell}, assuming that nothing restarts it`
            : said`${outageText(row, topology) ?? ''}, after ${cell}`
          : said`as long as ${cell} lasts (over ${duration(report.withinMs)})`;
    return assuming(application === null ? harm : said`${harm}, for ${application}`, race?.downtimeVariant);
  };
  const worst = worstIn(ownRows(report));
  const isAssumed = worst !== undefined && mayBeSupervised(worst, topology);
  const cause = isAssumed ? undefined : worst?.outcome.downtimeCause;
  const description =
    worst && (cause === undefined && !isAssumed ? because(lengthOf(worst), undefined) : lengthOf(worst));
  const isKnown = report.outcome.downtime.measured;
  const tone = worst !== undefined && !isSurvived(worst) ? 'bad' : worst === undefined && isKnown ? 'good' : 'warning';
  const sentence = said`Worst downtime: ${withUnknown(description ?? null, report, 'downtime')}.`;
  return line('downtime', tone, cause === undefined ? sentence : said`${sentence} ${cause.phrase}`);
};

const changeLines = ({
  topology,
  report,
  findings,
  otherwise,
  wasSearched = findings.length > 0,
}: OpeningFacts): readonly OpeningLine[] => {
  const first = findings.find((finding) => finding.first !== undefined);
  if (first !== undefined) {
    const [lead] = rankedRows(report);
    const isUnhelped =
      isUsable(first.mend) &&
      lead !== undefined &&
      harmOf(lead, report) > HARM.outage &&
      first.first?.helps !== lead.cell;
    const change = changeOf(first, report);
    const description = isUnhelped ? said`${change} It was not seen to help if ${faultClause(lead)}.` : change;
    const mayBeCache = !report.isCache && dataNodesOf(topology).every((node) => !hasAof(node) && !hasSavePoints(node));
    const offer = said`Persistence is switched off: if this is a cache, pass --cache.`;
    return [
      line('change', 'neutral', mayBeCache && first.harm?.losesData ? said`${description} ${offer}` : description),
    ];
  }
  const { unfinishedFindings, notRun, partlyRun, only } = report.outcome.coverage;
  if (!wasSearched || unfinishedFindings.length + notRun.length > 0) return [];
  if (otherwise !== undefined) return [line('change', 'neutral', said`Change first: ${otherwise}.`)];
  const isSound = report.faults.every((row) => harmOf(row, report) <= HARM.outage && !isUnmeasured(row));
  const isComplete = only === null && partlyRun.length === 0 && report.outcome.scope.omissions.length === 0;
  const isUnexplained = findings.some(({ id }) => id === UNEXPLAINED.loss.id || id === UNEXPLAINED.downtime.id);
  if (!isSound || !isComplete || isUnexplained) {
    const sentence = findings.some(({ mend }) => isUsable(mend))
      ? said`There is no first change to recommend, but a finding has a fix.`
      : said`No finding proposes a change.`;
    return [line('change', 'neutral', sentence)];
  }
  return findings.some(({ id }) => id === 'single-node')
    ? [line('change', 'good', said`Nothing to change, unless Redis must keep serving while this one server is down.`)]
    : [line('change', 'good', said`Nothing to change.`)];
};

const changeOf = (finding: Finding, { faults }: CheckReport): Said => {
  const { id, mend, first } = finding;
  const instruction = instructionText(finding);
  const { kind, phrase = '' } = mend?.decision ?? {};
  const [worst] = mend?.worse ?? [];
  const row = faults.find(({ cell }) => cell === first?.helps);
  const change =
    kind === 'trade-off'
      ? said`Change first: ${instruction} [${id}], but ${worst === undefined ? phrase : said`it ${worst.phrase}`}.`
      : isUsable(mend)
        ? said`Change first: ${instruction} [${id}].`
        : said`Change first: ${instruction} [${id}], which was not simulated.`;
  const sentence = row === undefined ? change : said`${change} It helps if ${faultClause(row)}.`;
  if (!isUsable(mend) || mend.rollout?.safety === 'direct') return sentence;
  return said`${sentence} Read its rollout before you deploy it.`;
};

const limitLines = ({ unserved, outcome: { coverage, scope } }: CheckReport): readonly OpeningLine[] => {
  const { only, all, selected, notRun, partlyRun, unfinishedFindings } = coverage;
  const omitted = [...new Set(scope.omissions.map(({ name }) => name))];
  const unfinished = unserved === undefined ? notRun.length + partlyRun.length : 0;
  const limits = [
    ...(unfinished === 0 ? [] : [said`INCOMPLETE, ${unfinished} of ${selected} faults {0|was|were} not run in full`]),
    ...(omitted.length === 0 ? [] : [said`not modelled: ${omitted.join(', ')}`]),
    ...(only === null ? [] : [said`--only selects ${selected} of ${all} faults`]),
    ...(unfinishedFindings.length === 0 ? [] : [said`undecided findings: ${listPhrase(unfinishedFindings)}`]),
  ];
  return limits.length === 0 ? [] : [line('limits', 'warning', said`Limits: ${joinMessages(limits)}.`)];
};
