/**
 * Builds the first sentence of a check's report. It states the worst loss or downtime from a fault that is common in
 * production, such as a crash. If no common fault is serious, it considers all faults.
 *
 * Invariant: the headline claims that no data is lost only if every selected fault was run and measured.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { downtimeSeverity, lossSeverity, unresumedIn, worstOf } from '../../../sim/analysis/outcome/severity.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import type { Finding } from '../findings/finding.ts';
import type { CheckReport, CheckRow } from '../table.ts';
import { assuming } from '../variants.ts';
import { HARM, downtimeHarm, harmOf, isLikely, isUnmeasured, lossHarm, rankedRows } from './harms.ts';
import { downtimeClause, faultClause, lossClause, mayBeSupervised, needsOperator, roughDuration } from './rowText.ts';

const join = (first: Said, second: Said): Said => said`${first} ${second}`;

export const headlineOf = (report: CheckReport, topology: Topology, findings: readonly Finding[]): Said => {
  const { faults, isCache, outcome } = report;
  if (faults.length === 0) return said`No fault was run.`;
  const ranked = rankedRows(report);
  const [lead] = ranked;
  const isOpen = outcome.coverage.notRun.length + outcome.coverage.partlyRun.length > 0;
  const unknown = faults.find(isUnmeasured) ?? faults.find(isAppUnknown);
  const doubts = [
    ...(isOpen ? [said`Time ran out, so the worst loss and downtime are not known.`] : []),
    ...(unknown === undefined || isOpen ? [] : [unknownOf(unknown)]),
  ];
  const omitted =
    outcome.scope.omissions.length === 0 ? [] : [said`This may be wrong, since a part of the files is not modelled.`];
  if (lead === undefined || harmOf(lead, report) <= HARM.small)
    return [...(doubts.length === 0 ? [boundsOf(report)] : doubts), ...beyondTable(findings, true), ...omitted].reduce(
      join,
    );
  const isOfLoss = isCache !== true && lossHarm(lead) > downtimeHarm(lead);
  const endless = ranked.find((row) => row !== lead && isLikely(row) && downtimeHarm(row) === HARM.endless);
  const second = isOfLoss && downtimeHarm(lead) < HARM.endless && endless !== undefined ? [endless] : [];
  const beyond = lossHarm(lead) === HARM.emptied || isCache === true ? [] : beyondTable(findings, false);
  return [
    ...[lead, ...second].map((row) => sentenceOf(row, report, topology)),
    ...(findings.some((finding) => finding.neverFailsOver)
      ? [said`This deployment never fails over, even with every sentinel up.`]
      : []),
    ...beyond,
    ...doubts,
    ...omitted,
  ].reduce(join);
};

const unknownOf = ({ cell, outcome }: CheckRow): Said =>
  !outcome.data.measured
    ? said`Whether ${cell} loses data could not be measured.`
    : outcome.downtime.measured
      ? said`Whether the application recovers from ${cell} could not be measured.`
      : said`The downtime of ${cell} could not be measured.`;

/**
 * Returns a sentence about a finding whose own test run loses a whole dataset. With `hasOutages`, a finding whose run
 * keeps writes down qualifies too. Such a run may use a fault that the results table does not have.
 */
const beyondTable = (findings: readonly Finding[], hasOutages: boolean): readonly Said[] => {
  const certain = findings.filter(({ isAdvisory }) => isAdvisory !== true);
  const losing = certain.find(({ harm }) => harm?.losesAll === true);
  const down = certain.find(({ harm }) => hasOutages && harm?.staysDown === true);
  if (losing !== undefined) return [said`The finding ${losing.id} shows how a whole dataset is lost.`];
  return down === undefined ? [] : [said`The finding ${down.id} shows a longer outage.`];
};

/** Whether the runs leave open if an application, or one of its loops, works again after the fault. */
const isAppUnknown = ({ app }: CheckRow): boolean =>
  app !== undefined && (!app.downtime.measured || unresumedIn(app.downtime) !== undefined);

const sentenceOf = (row: CheckRow, { isCache }: CheckReport, topology: Topology): Said => {
  const { data, downtime, lossCause, downtimeCause } = row.outcome;
  const loss = isCache !== true && data.measured && data.value.extent !== 'none' ? lossClause(data.value) : null;
  // A serious loss is reported without its downtime, which includes the period of the lost writes.
  const isBrief = downtimeHarm(row) < HARM.endless && lossHarm(row) > HARM.small && loss !== null;
  const during = isBrief ? null : downtimeClause(row, topology);
  const isAppEndless = row.app?.downtime.measured === true && row.app.downtime.value.recovery === 'never';
  const fails =
    during &&
    (downtime.measured && downtime.value.recovery === 'afterRepair' && !isAppUnknown(row) && !isAppEndless
      ? said`${during}, then resume by themselves`
      : during);
  const both = loss !== null && fails !== null ? said`${loss}, and ${fails}` : (loss ?? fails ?? said`writes are lost`);
  const harm = mayBeSupervised(row, topology) ? said`${both}, assuming that nothing restarts it` : both;
  const sentence = assuming(said`If ${faultClause(row)}, ${harm}`, row.race?.variant ?? row.race?.downtimeVariant);
  if (
    downtimeHarm(row) === HARM.endless &&
    !needsOperator(row, topology) &&
    loss === null &&
    downtimeCause !== undefined
  )
    return said`${sentence}. ${downtimeCause.phrase}`;
  // Omit the cause for a lost dataset or a missing AOF, since their findings explain it.
  const hasOwnFinding = lossHarm(row) === HARM.emptied || (data.measured && data.value.extent === 'snapshot');
  return isBrief && !hasOwnFinding && lossCause !== undefined
    ? said`${sentence}: ${lossCause.phrase}.`
    : said`${sentence}.`;
};

/** States the upper bounds of loss and downtime, for a report whose rows are all measured and none is serious. */
const boundsOf = ({ faults, isCache, outcome: { coverage } }: CheckReport): Said => {
  const [, lossMs] = worstOf(
    faults.map(({ outcome }) => lossSeverity(outcome.data)),
    (severity) => severity,
  ) ?? [0, 0];
  const [, downMs] = worstOf(
    faults.map(({ outcome }) => downtimeSeverity(outcome.downtime)),
    (severity) => severity,
  ) ?? [0, 0];
  const which = coverage.only === null ? said`In these runs of each fault` : said`In these runs of the selected faults`;
  const outage = downMs === 0 ? said`writes continue` : said`the downtime is at most ${roughDuration(downMs)}`;
  if (isCache === true) return said`${which}, ${outage}.`;
  const loses = faults.some(({ verdict }) => verdict === 'loses data');
  const loss = !loses
    ? said`no data is lost`
    : lossMs === 0
      ? said`some writes are lost`
      : said`at most ${roughDuration(lossMs)} of writes are lost`;
  return said`${which}, ${outage}, and ${loss}.`;
};
