/**
 * Aggregates the results of a check: the worst data loss, downtime and redundancy of its rows, its coverage and
 * assumptions, and its summary.
 *
 * Invariant: the summary claims nothing about faults that were not run, and names every finding whose result is worse
 * than the table's.
 */
import { groupBy } from '../../../sim/base/groupBy.ts';
import {
  type DataLoss,
  type Downtime,
  type Measurement,
  type Redundancy,
  type Scope,
  type SummaryLine,
  notMeasured,
  statement,
} from '../../../sim/model/results/outcome.ts';
import { runOmissionsOf, scopeOf, withRunOmissions } from '../../../sim/analysis/outcome/scope.ts';
import {
  type Severity,
  compareSeverity,
  downtimeSeverity,
  lossSeverity,
  redundancySeverity,
  worstOf,
} from '../../../sim/analysis/outcome/severity.ts';
import { duration, listPhrase } from '../../../sim/base/text/formatValues.ts';
import {
  describeMeasurement,
  downtimePhrase,
  extentPhrase,
  scopePhrase,
  speedPhrases,
  unmodelledPhrases,
} from '../../../sim/model/results/outcomeText.ts';
import { type Phrase, type Wording, joinMessages, phrase } from '../../../sim/base/text/phrase.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { baselineScenario } from '../caseScenario.ts';
import { sharedHosts } from '../components.ts';
import { dnsScopePhrases, slowDnsPhrases } from './dnsSummary.ts';
import { LAG_MS } from '../failures.ts';
import type { Finding } from '../findings/finding.ts';
import { sizeMessages } from './sizeSummary.ts';
import type { Headroom } from '../headroom.ts';
import { type CheckRow, isSurvived } from '../table.ts';
import { HARM_NAMES, worstHarms } from '../../../sim/analysis/outcome/appMetrics.ts';
import { unmodelledOf } from '../../../sim/analysis/outcome/unmodelled.ts';

/** Which faults a deployment check has run. */
export interface FaultCoverage {
  /** The name filter that selected the faults, or `null` if all are selected. */
  readonly only: string | null;
  /** Total number of faults that apply to the deployment. `selected` counts those selected. */
  readonly all: number;
  readonly selected: number;
  /** Selected faults that were not run with any seed. `partlyRun` lists those run with only some of their seeds. */
  readonly notRun: readonly string[];
  readonly partlyRun: readonly string[];
  /** Suspected problems whose runs did not all complete. */
  readonly unfinishedFindings: readonly string[];
  /** Findings that could not be tested, because another problem masks them or because of `only`. */
  readonly untestedFindings?: readonly string[];
}

export type CheckTopic =
  | 'coverage'
  | 'omissions'
  | 'availability'
  | 'host'
  | 'data'
  | 'applications'
  | 'findings'
  | 'redundancy'
  | 'size'
  | 'scope';

export interface CheckOutcome {
  /** The worst data loss across the selected faults. Not measured if any of them was not measured or not run. */
  readonly data: Measurement<DataLoss>;
  readonly downtime: Measurement<Downtime>;
  readonly redundancy: Measurement<Redundancy>;
  readonly coverage: FaultCoverage;
  readonly scope: Scope;
  readonly summary: readonly SummaryLine<CheckTopic>[];
}

export interface CheckFacts {
  readonly topology: Topology;
  readonly rows: readonly CheckRow[];
  readonly findings: readonly Finding[];
  readonly coverage: FaultCoverage;
  readonly withinMs: number;
  readonly headroom?: Measurement<Headroom> | undefined;
  /** Why no client is served even without a fault, or null if clients are served. */
  readonly unserved: Wording | null;
}

type Line = SummaryLine<CheckTopic>;

/** The maximum number of kinds of data loss that the summary describes. */
const EXTENTS_MAX = 3;

const line = (topic: CheckTopic, tone: Line['tone'], message: Phrase): Line => ({ topic, tone, ...statement(message) });
const namesOf = (rows: readonly CheckRow[]): Wording => listPhrase(rows.map(({ cell }) => cell));

export const checkOutcomeOf = (facts: CheckFacts): CheckOutcome => {
  const { topology, rows, coverage, unserved } = facts;
  const hosts = sharedHosts(topology);
  const { containers: _containers, ...separate } = withRunOmissions(scopeOf(baselineScenario(topology)), rows);
  const real = [...new Set(rows.flatMap(({ realVersions = [] }) => realVersions))];
  const scope = {
    ...separate,
    machines: hosts.reduce((count, { machines }) => count - machines.length + 1, separate.machines),
    ...unmodelledOf(rows),
    ...(real.length === 0 ? {} : { versions: real.sort(), hasBinaries: true as const }),
  };
  const missing = coverage.notRun.length + coverage.partlyRun.length;
  const worst = <Value>(
    of: (row: CheckRow) => Measurement<Value>,
    severityOf: (measurement: Measurement<Value>) => Severity,
  ): Measurement<Value> => {
    const all = rows.map(of);
    const found = missing > 0 ? undefined : (all.find(({ measured }) => !measured) ?? worstOf(all, severityOf));
    return (
      found ??
      notMeasured(
        unserved === null ? phrase('gate.incomplete', { count: missing }) : phrase('gate.unserved', { why: unserved }),
      )
    );
  };
  const summary =
    unserved === null
      ? [
          ...coverageLines(facts),
          ...omissionLines(scope),
          ...(rows.length === 0 ? [] : resultLines(facts)),
          ...twinLines(facts),
          scopeLine(facts, scope, hosts.length > 0),
          ...[...dnsScopePhrases(topology), ...speedPhrases(scope), ...unmodelledPhrases(scope)].map((message) =>
            line('scope', 'neutral', message),
          ),
        ]
      : [line('availability', 'bad', phrase('gate.notChecked', { why: unserved })), ...omissionLines(scope)];
  return {
    data: worst(({ outcome }) => outcome.data, lossSeverity),
    downtime: worst(({ outcome }) => outcome.downtime, downtimeSeverity),
    redundancy: worst(({ outcome }) => outcome.redundancy, redundancySeverity),
    coverage,
    scope,
    summary,
  };
};

/** Returns the summary as up to two paragraphs: one on availability and its caveats, and one on data. */
export const summaryTexts = ({ summary }: CheckOutcome): readonly string[] =>
  [
    ['coverage', 'omissions', 'availability', 'host'],
    ['data', 'applications', 'findings', 'size'],
  ]
    .map((topics) =>
      summary
        .filter(({ topic }) => topics.includes(topic))
        .map(({ text }) => text)
        .join(' '),
    )
    .filter((text) => text !== '');

const coverageLines = ({
  coverage: { only, all, selected, notRun, partlyRun, unfinishedFindings },
}: CheckFacts): readonly Line[] =>
  [
    ...(only === null ? [] : [phrase('gate.only', { count: selected, all, only })]),
    ...(notRun.length === 0 ? [] : [phrase('gate.notRun', { count: selected - notRun.length, selected })]),
    ...(partlyRun.length === 0 ? [] : [phrase('gate.partlyRun', { count: partlyRun.length })]),
    ...(unfinishedFindings.length === 0
      ? []
      : [phrase('gate.unfinishedFindings', { names: listPhrase(unfinishedFindings) })]),
  ].map((message) => line('coverage', 'warning', message));

const omissionLines = ({ omissions }: Scope): readonly Line[] =>
  omissions.length === 0
    ? []
    : [
        line(
          'omissions',
          'warning',
          phrase('gate.omissions', { names: [...new Set(omissions.map(({ name }) => name))].join(', ') }),
        ),
        ...(runOmissionsOf([{ omissions }]).omissions ?? []).map((omission) =>
          line('omissions', 'warning', omission.phrase),
        ),
      ];

const resultLines = (facts: CheckFacts): readonly Line[] => [
  ...availabilityLines(facts),
  ...hostLines(facts),
  ...proxyLines(facts),
  ...dataLines(facts),
  ...appLines(facts),
  ...findingLines(facts),
  ...slowDnsPhrases(facts.findings).map((message) => line('findings', 'warning', message)),
  ...redundancyLines(facts),
  ...sizeMessages(facts.rows, facts.headroom).map(([tone, message]) => line('size', tone, message)),
];

const availabilityLines = ({ rows, withinMs }: CheckFacts): readonly Line[] => {
  const survived = rows.filter(isSurvived);
  const unknown = rows.filter(
    ({ outcome, availability }) => !outcome.downtime.measured && availability !== 'when repaired',
  );
  const down = rows.filter((row) => !isSurvived(row) && !unknown.includes(row));
  const slowest = worstOf(survived, ({ outcome }) => downtimeSeverity(outcome.downtime));
  const counts = { count: survived.length, all: rows.length };
  const isUninterrupted = slowest !== undefined && downtimeSeverity(slowest.outcome.downtime)[1] === 0;
  const lead =
    slowest === undefined
      ? phrase('gate.survivesNone', counts)
      : isUninterrupted
        ? phrase('gate.uninterrupted', counts)
        : phrase('gate.survives', {
            ...counts,
            time: describeMeasurement(slowest.outcome.downtime, downtimePhrase),
            fault: slowest.cell,
          });
  const stranded = rows.filter(({ outcome }) => outcome.stranded.length > 0);
  return [
    line('availability', survived.length === rows.length ? 'good' : 'neutral', lead),
    ...groupBy(down, ({ outcome }) => outcome.application).map((same) => {
      const values = { faults: namesOf(same), within: duration(withinMs) };
      const app = same[0].outcome.application;
      return line(
        'availability',
        'bad',
        app === null ? phrase('gate.down', values) : phrase('gate.appDown', { ...values, app }),
      );
    }),
    ...unknown
      .slice(0, 1)
      .map(({ outcome }) =>
        line(
          'availability',
          'warning',
          phrase('gate.downtimeUnknown', { faults: namesOf(unknown), why: reasonOf(outcome.downtime) }),
        ),
      ),
    ...(stranded.length === 0
      ? []
      : [
          line(
            'availability',
            'warning',
            phrase('gate.stranded', {
              clients: listPhrase([...new Set(stranded.flatMap(({ outcome }) => outcome.stranded))]),
              faults: namesOf(stranded),
            }),
          ),
        ]),
  ];
};

const reasonOf = (measurement: Measurement<unknown>): Wording =>
  measurement.measured ? '' : measurement.reason.phrase;

const hostLines = ({ rows, topology }: CheckFacts): readonly Line[] => {
  const fatal = rows.filter((row) => row.isSharedHost === true && !isSurvived(row)).map(({ component }) => component);
  return sharedHosts(topology)
    .filter(({ name }) => fatal.includes(name))
    .slice(0, 1)
    .map(({ name, processes }) => line('host', 'bad', phrase('gate.host', { count: processes.length, host: name })));
};

/** Returns summary lines if the proxy sends writes to replicas, or if a fault of the proxy stops all writes. */
const proxyLines = ({ rows, topology: { proxies = [], omissions = [] } }: CheckFacts): readonly Line[] =>
  proxies.slice(0, 1).flatMap(({ name }) => {
    const fatal = rows.filter((row) => row.component === name && !isSurvived(row));
    const isBlind = omissions.some((omission) => omission.name === 'client');
    return [
      ...(isBlind ? [phrase('gate.blindProxy', { proxy: name })] : []),
      ...(fatal.length === 0 ? [] : [phrase('gate.proxy', { proxy: name, faults: namesOf(fatal) })]),
    ].map((message) => line('host', 'bad', message));
  });

const dataLines = ({ rows }: CheckFacts): readonly Line[] => {
  const losing = rows.filter(({ verdict }) => verdict === 'loses data');
  const unknown = rows.filter(({ outcome }) => !outcome.data.measured);
  const intact = rows.filter((row) => !losing.includes(row) && !unknown.includes(row)).length;
  const losses = losing
    .flatMap(({ cell, outcome: { data } }) => (data.measured ? [{ cell, data }] : []))
    .sort((left, right) => compareSeverity(lossSeverity(right.data), lossSeverity(left.data)));
  const extents = groupBy(losses, ({ data }) => data.value.extent)
    .slice(0, EXTENTS_MAX)
    .map(([{ cell, data }]) =>
      phrase(data.value.extent === 'evicted' ? 'gate.extentAnyway' : 'gate.extent', {
        extent: extentPhrase(data.value),
        fault: cell,
      }),
    );
  const restarted = rows.filter(({ outcome }) => outcome.restarted.length > 0);
  const counts = { count: losing.length, all: rows.length };
  return [
    ...(losing.length === 0
      ? []
      : [
          line(
            'data',
            'bad',
            extents.length === 0
              ? phrase('gate.losesSome', counts)
              : phrase('gate.loses', { ...counts, extents: joinMessages(extents) }),
          ),
        ]),
    ...unknown
      .slice(0, 1)
      .map(({ outcome }) =>
        line('data', 'warning', phrase('gate.lossUnknown', { faults: namesOf(unknown), why: reasonOf(outcome.data) })),
      ),
    ...(losing.length > 0 || intact === 0
      ? []
      : [
          unknown.length > 0
            ? line('data', 'neutral', phrase('gate.othersIntact', { count: intact }))
            : line('data', 'good', phrase('gate.intact', { count: intact })),
        ]),
    ...(restarted.length === 0
      ? []
      : [line('data', 'neutral', phrase('gate.restarted', { faults: namesOf(restarted) }))]),
  ];
};

const appLines = ({ rows }: CheckFacts): readonly Line[] => {
  const all = rows.flatMap(({ app }) => app?.harms ?? []);
  if (all.length === 0) return [];
  const worst = worstHarms(all);
  const occurred = HARM_NAMES.flatMap((name) => {
    const count = worst[name] ?? 0;
    const fault = rows.find(({ app }) => app?.harms?.[name] === count)?.cell ?? '';
    return count === 0 ? [] : [phrase('gate.appHarm', { harm: phrase(`harm.${name}`, { count }), fault })];
  });
  const unknown = HARM_NAMES.filter((name) => worst[name] === null);
  const parts = [...occurred, ...(unknown.length === 0 ? [] : [phrase('harm.unknown', { names: unknown.join(', ') })])];
  const harms = parts.length === 0 ? phrase('harm.none') : joinMessages(parts);
  return [line('applications', parts.length === 0 ? 'good' : 'warning', phrase('gate.apps', { harms }))];
};

/** Returns summary lines for findings whose own runs show a loss or outage that the selected faults do not. */
const findingLines = ({ rows, findings }: CheckFacts): readonly Line[] => {
  const isShown = (row: CheckRow, harm: 'losesData' | 'staysDown'): boolean =>
    harm === 'losesData' ? row.verdict === 'loses data' : !isSurvived(row);
  return (
    [
      ['losesData', 'gate.findingLoses'],
      ['staysDown', 'gate.findingDown'],
    ] as const
  ).flatMap(([harm, code]) => {
    const ids = findings
      .filter(
        (finding) =>
          finding.harm?.[harm] === true &&
          finding.isAdvisory !== true &&
          !rows.some((row) => row.cell === finding.proof.failure && isShown(row, harm)),
      )
      .map(({ id }) => id);
    return ids.length === 0
      ? []
      : [line('findings', 'bad', phrase(code, { count: ids.length, names: ids.join(', ') }))];
  });
};

const redundancyLines = ({ rows }: CheckFacts): readonly Line[] => {
  const states = rows.flatMap((row) =>
    row.outcome.redundancy.measured ? [{ row, value: row.outcome.redundancy.value }] : [],
  );
  if (states.length < rows.length) return [];
  if (states.every(({ value }) => value.state === 'none'))
    return [line('redundancy', 'warning', phrase('gate.noReplicas'))];
  const degraded = states.filter(({ value }) => value.state === 'degraded').map(({ row }) => row);
  if (degraded.length > 0)
    return [line('redundancy', 'warning', phrase('gate.degraded', { faults: namesOf(degraded) }))];
  const restored = states.flatMap(({ row, value }) => (value.state === 'restored' ? [{ row, ...value }] : []));
  const slowest = worstOf(restored, ({ afterMs }) => [0, afterMs]);
  return [
    line(
      'redundancy',
      'neutral',
      slowest === undefined
        ? phrase('gate.inSync')
        : phrase(restored.some(({ isAfterRepair }) => isAfterRepair) ? 'gate.resyncedAfterRepair' : 'gate.resynced', {
            time: duration(slowest.afterMs),
            fault: slowest.row.cell,
          }),
    ),
  ];
};

const twinLines = ({ rows }: CheckFacts): readonly Line[] => {
  const count = rows.filter(({ sameAs }) => sameAs !== undefined).length;
  return count === 0 ? [] : [line('scope', 'neutral', phrase('gate.twins', { run: rows.length - count, count }))];
};

const scopeLine = ({ rows, withinMs }: CheckFacts, scope: Scope, isShared: boolean): Line => {
  const placement = phrase('scope.placement', { machines: scope.machines, zones: scope.zones });
  const assumed = scopePhrase(scope, isShared ? phrase('gate.sharedPlacement', { placement }) : placement);
  const values = { scope: assumed, within: duration(withinMs), lag: duration(LAG_MS) };
  return line(
    'scope',
    'neutral',
    phrase(rows.some(({ fault }) => fault === 'lag then crash') ? 'gate.scopeWithLag' : 'gate.scope', values),
  );
};
