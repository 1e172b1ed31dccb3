/**
 * The summary of a run, one line for each topic: what was injected, what was lost, for how long, and what the
 * result assumes. `sim/analysis/story/harmCauses.ts` adds the causes.
 */
import { type Phrase, type Wording, joinMessages, phrase } from '../../base/text/phrase.ts';
import type { RunReport } from '../../model/report.ts';
import { groupBy } from '../../base/groupBy.ts';
import {
  type Availability,
  type ClientGroup,
  type GroupOutcome,
  type RunOutcome,
  type RunTopic,
  type SizeOutcome,
  type SummaryLine,
  statement,
} from '../../model/results/outcome.ts';
import { compareSeverity, downtimeSeverity } from './severity.ts';
import { probesLostMs } from './availability.ts';
import { LATE_MS } from './spans.ts';
import { duration, instant, listPhrase } from '../../base/text/formatValues.ts';
import {
  describeMeasurement,
  downtimePhrase,
  extentPhrase,
  loopPhrase,
  redundancyPhrase,
  scopePhrase,
  speedPhrases,
  unmodelledPhrases,
} from '../../model/results/outcomeText.ts';
import { describeHarms, harmsOf, sum } from './appMetrics.ts';
import { quoteArgument } from '../../base/text/command.ts';
import { runOmissionsOf } from './scope.ts';

type Facts = Omit<RunOutcome, 'summary'>;
/** The parts of a run's report from which its summary is built. */
export type SummarySource = Pick<
  RunReport,
  'clients' | 'strikes' | 'ledger' | 'failovers' | 'verdicts' | 'addresses' | 'apps'
>;
type Line = SummaryLine<RunTopic>;

/** The maximum number of client groups that the downtime line describes individually. */
const GROUPS_MAX = 3;

const line = (topic: RunTopic, tone: Line['tone'], message: Phrase): Line => ({ topic, tone, ...statement(message) });

/** The facts about the servers that a run's summary needs. */
export interface ServerFacts {
  /** The servers that are down at the end only because they have no restart policy. */
  readonly unrestarted: readonly string[];
  /** The servers that have exited with an error, and have no restart policy. */
  readonly failed: readonly string[];
  /** Whether the run was interactive, and so has no scenario file to edit. */
  readonly isInteractive: boolean;
}

export const summarise = (facts: Facts, events: SummarySource, servers: ServerFacts): readonly Line[] => {
  const { unrestarted, failed, isInteractive } = servers;
  const { redundancy, scope } = facts;
  const omitted = [...new Set(scope.omissions.map(({ name }) => name))];
  return [
    line('faults', 'neutral', faultsOf(events)),
    dataLine(facts, events),
    downtimeLine(facts.availability),
    ...(facts.serverGroups ?? []).map(groupLine),
    ...beyondDelayLines(facts.availability),
    ...appLines(events),
    ...crashLines(events),
    ...crashAdvice(events),
    ...otherWorkLines(events),
    ...progressLines(facts.availability, events),
    line(
      'redundancy',
      redundancy.measured && redundancy.value.state !== 'degraded' ? 'neutral' : 'warning',
      phrase('summary.redundancy', { state: describeMeasurement(redundancy, redundancyPhrase) }),
    ),
    ...(unrestarted.length === 0
      ? []
      : [
          line(
            'redundancy',
            'warning',
            phrase(isInteractive ? 'summary.stillDown' : 'summary.unrestarted', { nodes: listPhrase(unrestarted) }),
          ),
        ]),
    ...(failed.length === 0
      ? []
      : [line('redundancy', 'warning', phrase('summary.exited', { nodes: listPhrase(failed) }))]),
    ...(facts.size === undefined ? [] : [sizeLine(facts.size)]),
    line(
      'scope',
      omitted.length === 0 ? 'neutral' : 'warning',
      phrase(omitted.length === 0 ? 'summary.scope' : 'summary.scopeOmitting', {
        scope: scopePhrase(scope),
        names: omitted.join(', '),
      }),
    ),
    ...(runOmissionsOf([scope]).omissions ?? []).map((omission) => line('scope', 'warning', omission.phrase)),
    ...[...speedPhrases(scope), ...unmodelledPhrases(scope)].map((message) => line('scope', 'neutral', message)),
    ...(isInteractive && scope.failoverDelayMs !== undefined
      ? [line('scope', 'neutral', phrase('summary.loopbackOnly'))]
      : []),
  ];
};

const sizeLine = (size: SizeOutcome): Line => {
  const { unfilled, loops, interruptions, unfinished } = size;
  const isTroubled = unfilled !== undefined || interruptions.length + unfinished.length > 0;
  const tone = loops.length > 0 ? 'bad' : isTroubled ? 'warning' : 'neutral';
  return line('size', tone, phrase('size.summary', { facts: sizeFacts(size) }));
};

/** Describes the effects of the declared data size, with the problems first. */
export const sizeFacts = (size: SizeOutcome): Wording => {
  const { unfilled, loops, interruptions, unfinished, fullSyncs, longestSyncMs, longestLoadMs } = size;
  const passing = groupBy(
    interruptions.filter(({ node }) => loops.every((loop) => loop.node !== node)),
    ({ cause }) => cause,
  );
  const facts = [
    ...(unfilled === undefined ? [] : [unfilled.phrase]),
    ...loops.map(loopPhrase),
    ...passing.map(([{ node, atMs, cause }]) =>
      phrase('size.interrupted', { node, at: instant(atMs), cause: phrase(`size.${cause}`) }),
    ),
    ...(unfinished.length === 0 ? [] : [phrase('size.unfinished', { nodes: listPhrase(unfinished) })]),
    ...(longestSyncMs === null ? [] : [phrase('size.synced', { time: duration(longestSyncMs) })]),
    ...(longestSyncMs !== null || fullSyncs === 0 || loops.length > 0
      ? []
      : [phrase('size.noneSynced', { count: fullSyncs })]),
    ...(longestLoadMs === null ? [] : [phrase('size.loaded', { time: duration(longestLoadMs) })]),
  ];
  return facts.length === 0 ? phrase('size.noWork') : joinMessages(facts);
};

/** Describes the injected faults. Steps of the same kind at the same time are named once. */
const faultsOf = ({ strikes }: SummarySource): Phrase => {
  const done = strikes
    .filter(({ targets }) => targets !== undefined)
    .sort((left, right) => (left.atMs ?? 0) - (right.atMs ?? 0));
  const steps = groupBy(done, ({ entry, atMs }) => `${entry.do} ${atMs}`).map((same) => {
    const [what, at] = [same[0].entry.do, instant(same[0].atMs ?? 0)];
    // For a partition, name only its smallest side.
    const names = same.flatMap(({ targets = [], sides = [] }) =>
      what === 'partition' ? (sides.toSorted((left, right) => left.length - right.length)[0] ?? []) : targets,
    );
    return names.length === 0
      ? phrase('summary.untargeted', { what, at })
      : phrase('summary.step', { what, targets: listPhrase([...new Set(names)]), at });
  });
  return steps.length === 0 ? phrase('summary.noFaults') : phrase('summary.faults', { steps: listPhrase(steps, 2) });
};

/** `probedMs` is the time for which only the availability probes lost writes. */
const lossPhrase = (data: Facts['data'], acknowledged: number, probedMs: number = 0): Phrase =>
  describeMeasurement(data, (value) =>
    value.extent === 'none'
      ? probedMs === 0
        ? phrase('loss.none', { acknowledged })
        : phrase('loss.ofProbes', { acknowledged, time: duration(probedMs) })
      : phrase(value.losses > 1 ? 'loss.several' : 'loss.some', {
          count: value.writes,
          losses: value.losses,
          acknowledged,
          extent:
            value.isUnsaved === true ? phrase('extent.unsaved', { later: extentPhrase(value) }) : extentPhrase(value),
        }),
  );

const groupLine = ({ name, acknowledged, data, downtime }: GroupOutcome): Line => {
  const [rank, amount] = downtimeSeverity(downtime);
  const isLost = data.measured && data.value.writes > 0;
  return line(
    'group',
    isLost || rank > 1 ? 'bad' : rank === 1 || amount > 0 ? 'warning' : data.measured ? 'good' : 'neutral',
    phrase('summary.group', {
      name,
      loss: lossPhrase(data, acknowledged),
      downtime: describeMeasurement(downtime, downtimePhrase),
    }),
  );
};

const dataLine = ({ data, restarted, availability }: Facts, { ledger: { acknowledged } }: SummarySource): Line => {
  const probedMs = probesLostMs(availability);
  const loss = lossPhrase(data, acknowledged, probedMs);
  const description =
    restarted.length === 0 || !data.measured
      ? loss
      : phrase('loss.afterRestart', { loss, nodes: listPhrase(restarted) });
  return line(
    'data',
    data.measured && data.value.extent !== 'none' ? 'bad' : data.measured && probedMs === 0 ? 'good' : 'warning',
    phrase('summary.data', { loss: description }),
  );
};

const appLines = ({ apps = [] }: SummarySource): readonly Line[] => {
  if (apps.every(({ commands, messages }) => commands === 0 && messages === undefined)) return [];
  const harms = harmsOf(apps);
  // The calls of clients outside the simulation are not observed, so omit the line if no harm was counted.
  if (apps.every(({ isOutside }) => isOutside) && Object.values(harms).every((count) => count === 0)) return [];
  const count = sum(apps.map(({ calls }) => calls?.neverSettled ?? 0));
  const isClean = Object.values(harms).every((value) => value === 0);
  const parts = [
    ...(count === 0 ? [] : [phrase('harm.neverSettled', { count })]),
    ...(isClean && count > 0 ? [] : [describeHarms(harms)]),
  ];
  return [
    line(
      'applications',
      isClean && count === 0 ? 'good' : 'warning',
      phrase('summary.apps', { harms: joinMessages(parts, 'list') }),
    ),
  ];
};

const crashLines = ({ apps = [] }: SummarySource): readonly Line[] =>
  apps.flatMap(({ name: app, crashes = [] }) =>
    crashes.map(({ atMs, status, error, count }) => {
      const values = { app, count, at: instant(atMs), error: error ?? phrase('summary.status', { status }) };
      return line('applications', 'warning', phrase(count > 1 ? 'summary.appCrashes' : 'summary.appCrash', values));
    }),
  );

/**
 * Returns a warning that the run can pass although an application crashed. A crash from a failed assertion gets no
 * warning, because it does fail the run.
 */
const crashAdvice = ({ apps = [] }: SummarySource): readonly Line[] =>
  apps.some(({ crashes = [] }) => crashes.some(({ error }) => error?.includes('AssertionError') !== true))
    ? [line('applications', 'warning', phrase('summary.crashPasses'))]
    : [];

const otherWorkLines = ({ apps = [] }: SummarySource): readonly Line[] =>
  apps.flatMap(({ name: app, otherWork }) =>
    otherWork === undefined
      ? []
      : [line('applications', 'warning', phrase('summary.otherWork', { app, reason: otherWork.phrase }))],
  );

/**
 * Returns summary lines that suggest a `--progress` pattern for applications that have none. Without a pattern, the
 * downtime is based only on the requests that failed or waited.
 */
const progressLines = ({ groups }: Availability, { apps = [], strikes }: SummarySource): readonly Line[] => {
  const open = apps.flatMap(({ name, suggestedProgress: [pattern] = [], isOutageEndless }) => {
    const { downtime } = groups.find((group) => group.kind === 'application' && group.name === name) ?? {};
    const isSuggested = downtime?.measured === false && downtime.reason.phrase.code.startsWith('unmeasured.undeclared');
    return pattern === undefined || downtime === undefined || isOutageEndless === true || isSuggested
      ? []
      : [{ name, pattern, code: downtime.measured ? ('summary.observed' as const) : ('summary.undeclared' as const) }];
  });
  return groupBy(strikes.every(({ resolved }) => resolved === null) ? [] : open, ({ code }) => code).map((same) => {
    const values = { apps: listPhrase(same.map(({ name }) => name)), pattern: quoteArgument(same[0].pattern) };
    return line('applications', 'neutral', phrase(same[0].code, values));
  });
};

const groupName = ({ kind, name }: ClientGroup): Wording => (kind === 'zone' ? phrase('group.zone', { name }) : name);

/**
 * Builds the summary's downtime line. The worst groups come first, and groups with similar downtime are named together.
 */
export const downtimeLine = (
  { downtime, groups }: Availability,
  code: 'summary.downtime' | 'summary.beyondDelay' = 'summary.downtime',
): Line => {
  const sorted = [...groups].sort((left, right) =>
    compareSeverity(downtimeSeverity(right.downtime), downtimeSeverity(left.downtime)),
  );
  const alike: ClientGroup[][] = [];
  for (const group of sorted) {
    const last = alike.at(-1);
    if (last !== undefined && isSimilar(last[0] as ClientGroup, group)) last.push(group);
    else alike.push([group]);
  }
  const parts = alike.map((same): Phrase => {
    const [first] = same as [ClientGroup];
    const time = describeMeasurement(first.downtime, downtimePhrase);
    const description =
      first.discarded.length === 0 || !first.downtime.measured ? time : phrase('downtime.discarded', { time });
    if (alike.length === 1 || !first.downtime.measured) return description;
    return phrase('downtime.ofGroups', { time: description, groups: listPhrase(same.map(groupName)) });
  });
  const [worst] = sorted;
  const [rank, amount] = downtimeSeverity(worst?.downtime ?? downtime);
  const shown =
    parts.length === 0
      ? describeMeasurement(downtime, downtimePhrase)
      : joinMessages([
          ...parts.slice(0, GROUPS_MAX),
          ...(parts.length > GROUPS_MAX ? [phrase('downtime.others')] : []),
        ]);
  return line(
    'downtime',
    rank > 1 ? 'bad' : rank === 1 || amount > 0 ? 'warning' : 'good',
    phrase(code, { downtime: shown }),
  );
};

/**
 * Returns the summary line for the time that applications stayed down beyond a managed service's own failover. Client
 * groups whose downtime was not measured are omitted, since the main downtime line already says why.
 */
const beyondDelayLines = (availability: Availability): readonly Line[] => {
  const groups = availability.groups.flatMap(({ beyondDelay, ...group }) =>
    beyondDelay?.measured === true ? [{ ...group, downtime: beyondDelay, discarded: [] }] : [],
  );
  return groups.length === 0
    ? []
    : [{ ...downtimeLine({ ...availability, groups }, 'summary.beyondDelay'), topic: 'applications' }];
};

const isSimilar = (left: ClientGroup, right: ClientGroup): boolean => {
  const [[rank, amount], [otherRank, otherAmount]] = [
    downtimeSeverity(left.downtime),
    downtimeSeverity(right.downtime),
  ];
  return (
    left.downtime.measured &&
    rank === otherRank &&
    Math.abs(amount - otherAmount) < LATE_MS / 2 &&
    (left.discarded.length === 0) === (right.discarded.length === 0)
  );
};
