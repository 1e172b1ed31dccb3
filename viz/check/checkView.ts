/**
 * Renders the report of `faultline check`: the verdict, faults and findings, with the same text and order as on the
 * terminal. It includes collapsed matrices of component against fault and fault against fault. Clicking a fault opens
 * its worst run.
 */
import type { Sentence } from '../../engine/core/said.ts';
import { scenarioByFaultName } from '../../scenarios/check/caseScenario.ts';
import { type CheckDocument, checkTitle } from '../../scenarios/check/checkDocument.ts';
import type { FaultCase } from '../../scenarios/check/failures.ts';
import { varied } from '../../scenarios/check/variants.ts';
import { suspectsOf } from '../../scenarios/check/findings/findingRules.ts';
import { SLOWER } from '../../scenarios/check/marginal.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { type Finding, type Rollout, inReadingOrder } from '../../scenarios/check/findings/finding.ts';
import { type CheckRow, shownNameOf } from '../../scenarios/check/table.ts';
import { element } from '../ui/dom.ts';
import type { Localize } from '../texts/localizer.ts';
import { language, messageText, text } from '../texts/text.ts';
import { withoutFlags } from '../texts/browserWording.ts';
import type { CheckState } from './browserCheck.ts';
import { openingOf } from '../../scenarios/check/summary/opening.ts';
import { checkMaps } from './checkMaps.ts';
import { faultList } from './faultList.ts';
import { headroomView } from './headroomView.ts';
import { summaryView } from '../panels/summary.ts';
import { MS_PER_SECOND } from '../../engine/core/units.ts';
import { type FixText, fixWords, rolloutText, severityLabel } from '../../scenarios/check/findings/fixText.ts';
import { namedCaseProof } from '../../scenarios/check/findings/proofs.ts';

/** Opens the run of a fault case, given its scenario as JSON. */
export type OpenRun = (name: string, scenario: string, seed: number) => void;

/** Renders a check, finished or not. `localizer` localises the messages of importers and findings. */
export const checkView = (
  { document, cells, phase, fixed }: CheckState,
  open: OpenRun,
  localizer: Localize,
): readonly Node[] => {
  const localize = document.inBrowser === undefined ? localizer : withoutFlags(localizer, language);
  const groups = [document, ...(document.others ?? [])];
  return [
    ...leadView(document, phase === 'table' || phase === 'findings' ? [] : groups, localize),
    ...groups.flatMap((group) =>
      groupView(
        group,
        open,
        localize,
        group === document ? cells : [],
        group.group === fixed?.group ? (fixed?.rollout ?? null) : null,
      ),
    ),
  ];
};

/** Renders what precedes any verdict: what was stopped or left out, and then the verdicts of several groups together. */
const leadView = (
  { inBrowser }: CheckDocument,
  groups: readonly CheckDocument[],
  localize: Localize,
): readonly Node[] => {
  const { stopped = [], leftOut = [], assumed = [] } = inBrowser ?? {};
  const verdicts = groups.flatMap((one) =>
    (one.opening ?? openingOf(one))
      .filter(({ topic }) => topic === 'verdict')
      .map((line) => ({ ...line, phrase: { code: '{0}: {1}', values: { 0: one.group ?? '', 1: line.phrase } } })),
  );
  const lines = [
    ...[...stopped, ...leftOut].map((message) => element('p', { class: 'warn' }, messageText(message))),
    ...assumed.map((message) => element('p', { class: 'quiet' }, messageText(message))),
    ...(groups.length < 2
      ? []
      : [element('p', {}, text('check.groups', { count: groups.length })), summaryView(verdicts, localize)]),
  ];
  return lines.length === 0 ? [] : [element('div', { class: 'check-lead' }, ...lines)];
};

/** `cells` lists the planned fault cases while the group is being checked. `rollout` is that of its fixed files. */
const groupView = (
  document: CheckDocument,
  open: OpenRun,
  localize: Localize,
  cells: readonly FaultCase[],
  rollout: Rollout | null,
): readonly Node[] => {
  const { report, findings, topology } = document;
  const said = (english: string): string => localize((report.phrases?.[english] ?? english) as Sentence);
  const watch = (row: CheckRow): void =>
    open(
      `${shownNameOf(row)}.json`,
      JSON.stringify(scenarioByFaultName(topology, shownNameOf(row), report.withinMs)),
      row.seed,
    );
  const ordered = inReadingOrder(findings);
  const findingViews = ordered.flatMap((finding, index) => [
    ...(index === 0 ? [element('h3', {}, text('check.findings'))] : []),
    findingView(finding, index === 0, localize, evidenceLink(finding, topology, open)),
  ]);
  const opening = document.opening ?? openingOf(document);
  const about = (...topics: readonly string[]): HTMLElement =>
    summaryView(
      opening.filter(({ topic }) => topics.includes(topic)),
      localize,
    );
  const isRunning = cells.some(({ name }) => report.faults.every((row) => row.cell !== name));
  const isPartial = isRunning || (cells.length > 0 && report.outcome.coverage.partlyRun.length > 0);
  const folded = (title: string, ...content: readonly Node[]): HTMLElement =>
    element('details', {}, element('summary', {}, title), ...content);
  const warnings = [...report.warnings, ...report.notes];
  const title = element('h2', {}, text('check.title', { topology: checkTitle(report, document.group) }));
  const answers = element('div', { class: 'answers' }, about('verdict', 'read', 'change', 'limits'));
  const assumed = element('ul', {}, ...warnings.map((warning) => element('li', {}, said(warning))));
  if (report.cannotStart !== undefined) return [title, answers, assumed];
  return [
    title,
    // Hide the verdict while results are partial, since it could change while the user reads it.
    ...(isPartial ? [] : [answers]),
    ...(rollout === null ? [] : [element('h3', {}, text('test.rollout')), ...fixView(rolloutText(rollout), localize)]),
    ...(isRunning ? [] : [...faultList(document, watch, localize), checkMaps(document, watch, localize)]),
    ...(report.headroom?.measured === true
      ? [element('h3', {}, text('headroom.title')), headroomView(report.headroom.value)]
      : []),
    ...findingViews,
    folded(text('check.summary'), about('loss', 'downtime'), summaryView(report.outcome.summary, localize)),
    folded(
      text('check.assumptions', { count: warnings.length }),
      element(
        'p',
        {},
        text(report.seeds.asNeeded === true ? 'check.explainsAsNeeded' : 'check.explains', {
          seconds: report.withinMs / MS_PER_SECOND,
          runs: report.seeds.singles,
        }),
      ),
      assumed,
    ),
  ];
};

/**
 * Returns a button that opens the run that demonstrates a configuration problem. Returns null if this version
 * no longer detects the problem.
 */
const evidenceLink = (
  { id, proof, marginal, covers }: Finding,
  topology: Topology,
  open: OpenRun,
): HTMLElement | null => {
  const suspect = suspectsOf(topology).find((candidate) => candidate.id === id);
  const own = (marginal === 'slower' ? suspect?.atSpeed?.(SLOWER) : suspect)?.proof;
  const isOfTable = marginal !== 'slower' && covers?.includes(proof.failure) === true;
  const scenario = (isOfTable ? namedCaseProof(topology, proof.failure) : own)?.scenario;
  if (scenario === undefined) return null;
  const made = element('button', { type: 'button', class: 'link evidence-run' }, text('test.evidence'));
  made.addEventListener('click', () => open(`${id}.json`, JSON.stringify(varied(scenario, proof.variant)), proof.seed));
  return made;
};

const fixView = ({ paragraphs, steps }: FixText, localize: Localize): readonly HTMLElement[] => [
  ...paragraphs.map((paragraph) => element('p', {}, localize(paragraph))),
  ...(steps.length === 0 ? [] : [element('ol', {}, ...steps.map((step) => element('li', {}, localize(step))))]),
];

const findingView = (finding: Finding, isOpen: boolean, localize: Localize, link: HTMLElement | null): HTMLElement => {
  const { id, severity, says, where, proof, mend, phrases } = finding;
  const said = (english: string): string => localize((phrases?.[english] ?? english) as Sentence);
  const failure = text('story.runCalled', { name: said(proof.failure) });
  const title = severity === undefined ? id : `${id} (${localize(severityLabel(severity))})`;
  return element(
    'details',
    { class: 'finding', ...(isOpen && { open: '' }) },
    element('summary', {}, element('b', {}, title), ` ${said(says)}`),
    element('p', {}, text('check.where', { where: where.join('; ') })),
    element(
      'p',
      {},
      text('check.shown', { failure, seed: proof.seed, evidence: said(proof.evidence) }),
      ...(link === null ? [] : [' ', link]),
    ),
    ...fixView(fixWords(finding), localize),
    ...(mend?.verified === true && !mend.isManual ? [element('pre', { tabindex: '0' }, mend.diff ?? '')] : []),
  );
};
