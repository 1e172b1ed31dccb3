/**
 * Parses and evaluates a deployment's requirements, written in one line for CI: `survives=1machine,rpo<=1s,rto<=15s`.
 *
 * - `survives=1machine`: after any one fault of a machine, writes continue or recover while the fault lasts.
 * - `survives=2machine`: the same also holds after any two such faults.
 * - `rpo`, `lost` and `rto` (or `outage`): limits on the worst run of the faults that `survives` covers. Without
 *   `survives`, they apply to all selected faults.
 *
 * Invariant: a requirement is met only by evidence. What was not measured, not run or not modelled does not meet it.
 */
import { ConfigError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { groupBy } from '../../sim/base/groupBy.ts';
import {
  type DataLoss,
  type Downtime,
  type Measurement,
  type Statement,
  statement,
} from '../../sim/model/results/outcome.ts';
import { type Severity, compareSeverity, downtimeSeverity, lossSeverity } from '../../sim/analysis/outcome/severity.ts';
import { listPhrase } from '../../sim/base/text/formatValues.ts';
import { downtimePhrase, extentPhrase } from '../../sim/model/results/outcomeText.ts';
import { type Phrase, phrase, renderMessage } from '../../sim/base/text/phrase.ts';
import type { Omission, OmissionName } from '../../sim/model/topology/topology.ts';
import { COMPONENT_KINDS, type ComponentKind } from './components.ts';
import type { FaultCase } from './failures.ts';
import { type CheckReport, type CheckRow, isSurvived, lostOf, runsIn } from './table.ts';
import { MS_PER_SECOND, PER_CENT } from '../../engine/core/units.ts';
import { type AppHarmName, type AppHarms, HARM_NAMES } from '../../sim/analysis/outcome/appMetrics.ts';
import { parseDuration } from '../../sim/base/text/parseDuration.ts';

export interface Requirements {
  readonly text: string;
  readonly survives: { readonly count: 1 | 2; readonly kind: ComponentKind | 'failure' } | null;
  /** The largest fraction of acknowledged writes that may be lost, from 0 to 1. */
  readonly lostMax: number | null;
  readonly rpoMsMax: number | null;
  readonly outageMsMax: number | null;
  /** The limits on application problems, such as lost jobs, by name. */
  readonly harmsMax: Readonly<Partial<Record<AppHarmName, number>>>;
}

/** The result of evaluating the requirements. */
export interface Judgement {
  readonly ok: boolean;
  /** A one-line summary that starts with `met:` or `not met:`. */
  readonly line: string;
  readonly phrase: Phrase;
  /** The number of runs on which the result is based. */
  readonly runs: number;
  /** Names of the faults under which the requirements are not met. */
  readonly broken: readonly string[];
  /** Why the requirements are not met, and what to do next. */
  readonly reasons: readonly Statement[];
}

/** Parses the value of `--require`. Throws a `ConfigError` that names any invalid part. */
export const parseRequirements = (text: string): Requirements => {
  let survives: Requirements['survives'] = null;
  let lostMax: number | null = null;
  let rpoMsMax: number | null = null;
  let outageMsMax: number | null = null;
  const harmsMax: Partial<Record<AppHarmName, number>> = {};
  for (const part of text.split(',').map((word) => word.trim())) {
    const surviving = /^survives=([12])\s*(set|process|machine|zone|links|failure)e?s?$/.exec(part);
    const lost = /^lost\s*<=\s*(\d+(?:\.\d+)?)\s*%$/.exec(part);
    const [, bound, limit = ''] = /^(outage|rto|rpo)\s*<=\s*(.*)$/.exec(part.toLowerCase()) ?? [];
    const ms = parseDuration(limit);
    const timed = ms === null ? undefined : bound;
    const [, counted, count] = /^([a-z-]+)\s*<=\s*(\d{1,9})$/.exec(part) ?? [];
    const harm = HARM_NAMES.find((name) => name === counted && !(name in harmsMax));
    if (harm !== undefined) harmsMax[harm] = Number(count);
    else if (surviving !== null && survives === null)
      survives = { count: surviving[1] === '2' ? 2 : 1, kind: surviving[2] as ComponentKind | 'failure' };
    else if (lost !== null && lostMax === null) lostMax = Number(lost[1]) / PER_CENT;
    else if (timed === 'rpo' && rpoMsMax === null) rpoMsMax = ms;
    else if (timed !== undefined && timed !== 'rpo' && outageMsMax === null) outageMsMax = ms;
    else {
      throw new ConfigError(
        said`--require: invalid or repeated requirement '${part}'; expected survives=1machine (the count is 1 or 2, the kind ${COMPONENT_KINDS.join(', ')} or failure), rpo<=1s, lost<=0.1%, rto<=15s (in ms, s, m, h or d), or NAME<=0 for applications (${HARM_NAMES.join(', ')}); quote the value, because a shell reads < as a redirection`,
      );
    }
  }
  return { text, survives, lostMax, rpoMsMax, outageMsMax, harmsMax };
};

/** Whether the requirements need pairs of faults to be run. */
export const needsPairs = ({ survives }: Requirements): boolean => survives?.count === 2;

type Fault = Pick<CheckRow, 'kinds' | 'isSharedHost'>;

/**
 * Whether the requirements apply to a fault. The loss of the Docker host that all containers share counts for
 * `survives` and for limits on data loss. It does not count if there is only a downtime limit, since no failover could
 * help.
 */
const isInScope = ({ survives, lostMax, rpoMsMax }: Requirements, { kinds, isSharedHost }: Fault): boolean =>
  survives === null
    ? isSharedHost !== true || lostMax !== null || rpoMsMax !== null
    : kinds.length <= survives.count && kinds.every((kind) => survives.kind === 'failure' || kind === survives.kind);

const faultOf = ({ failures }: FaultCase): Fault => ({
  kinds: failures.map(({ component }) => component.kind),
  ...(failures.some(({ component }) => component.isSharedHost) ? { isSharedHost: true } : {}),
});

/** Whether the requirements are about this fault. */
export const appliesTo = (requirements: Requirements, faultCase: FaultCase): boolean =>
  isInScope(requirements, faultOf(faultCase));

/**
 * Evaluates the requirements on a report. `selected` lists the faults that were to be run, and `accepted` the
 * unmodelled parts that the user accepts.
 */
export const judgeRequirements = (
  requirements: Requirements,
  { faults, outcome, unserved }: CheckReport,
  selected: readonly FaultCase[],
  accepted: readonly OmissionName[] = [],
): Judgement => {
  const {
    coverage: { only, notRun, partlyRun },
    scope: { omissions },
  } = outcome;
  const rows = faults.filter((row) => isInScope(requirements, row));
  const wanted = selected.filter((faultCase) => appliesTo(requirements, faultCase)).map(({ name }) => name);
  const unfinished = wanted.filter((name) => notRun.includes(name) || partlyRun.includes(name));
  const breaches = rows
    .flatMap((row) => breachesOf(requirements, row))
    .sort((left, right) => compareSeverity(right.severity, left.severity));
  const omitted = unaccepted(requirements, omissions);
  const reasons =
    unserved !== undefined
      ? [phrase('require.unserved')]
      : [
          ...(wanted.length === 0 ? [phrase('require.noFault')] : []),
          ...groupBy(breaches, ({ reason }) => reason.code).map((same) =>
            phrase('require.breach', { faults: listPhrase(same.map(({ cell }) => cell)), reason: same[0].reason }),
          ),
          ...(unfinished.length === 0 ? [] : [phrase('require.notRun', { count: unfinished.length })]),
          ...omitted.filter((name) => !accepted.includes(name)).map((name) => phrase('require.omitted', { name })),
        ];
  const ok = reasons.length === 0;
  const broken = rows.map(({ cell }) => cell).filter((name) => breaches.some(({ cell }) => cell === name));
  const counted = phrase(only === null ? 'require.faults' : 'require.subset', {
    count: wanted.length,
    only: only ?? '',
  });
  const evidence = ok
    ? phrase(omitted.length === 0 ? 'require.inAll' : 'require.inAllAccepting', {
        // `count` and `only` are repeated here because programs read them at this position in the JSON.
        faults: phrase('require.runs', { ...counted.values, faults: counted, runs: runsIn(rows) }),
        names: omitted.join(', '),
      })
    : broken.length > 0
      ? phrase('require.inSome', { count: broken.length, faults: counted })
      : phrase('require.noEvidence');
  const verdict = phrase(ok ? 'require.met' : 'require.notMet', { text: requirements.text, evidence });
  return {
    ok,
    line: renderMessage(verdict),
    phrase: verdict,
    runs: runsIn(rows),
    broken,
    reasons: reasons.map(statement),
  };
};

/** One way in which a row breaks the requirements. */
export interface Breach {
  readonly cell: string;
  readonly about: 'loss' | 'downtime' | 'other';
  readonly reason: Phrase;
  readonly severity: Severity;
}

export const breachesOf = (requirements: Requirements, row: CheckRow): readonly Breach[] => {
  if (!isInScope(requirements, row)) return [];
  const {
    cell,
    outcome: { data, downtime },
  } = row;
  if (row.isUnsound === true) return [{ cell, about: 'other', reason: phrase('require.unsound'), severity: [1, 0] }];
  const [loss, outage] = [lossBreach(requirements, data, lostOf(row)), downtimeBreach(requirements, row)];
  return [
    ...(loss === null ? [] : [{ cell, about: 'loss' as const, reason: loss, severity: lossSeverity(data) }]),
    ...(outage === null
      ? []
      : [{ cell, about: 'downtime' as const, reason: outage, severity: downtimeSeverity(downtime) }]),
    ...harmBreaches(requirements, row),
  ];
};

/**
 * Returns why the count of an application problem, such as lost jobs, breaks the requirements, or null if it does not.
 */
export const harmBreach = ({ harmsMax }: Requirements, name: AppHarmName, harms: AppHarms = {}): Phrase | null => {
  const [limit, count = null] = [harmsMax[name], harms[name]];
  if (limit === undefined || (count !== null && count <= limit)) return null;
  if (count !== null) return phrase(`harm.${name}`, { count });
  return phrase(name in harms ? 'require.harmUncounted' : 'require.harmUnknown', { name });
};

const harmBreaches = (requirements: Requirements, { cell, app }: CheckRow): readonly Breach[] =>
  HARM_NAMES.flatMap((name): readonly Breach[] => {
    const reason = harmBreach(requirements, name, app?.harms);
    return reason === null ? [] : [{ cell, about: 'other', reason, severity: [0, app?.harms?.[name] ?? 0] }];
  });

/**
 * Returns the parts of the deployment that are not modelled and that the user has not accepted. Any such part prevents
 * a pass. Unmodelled storage counts only if there is a limit on data loss.
 */
export const unaccepted = (
  { lostMax, rpoMsMax }: Requirements,
  omissions: readonly Omission[],
  accepted: readonly OmissionName[] = [],
): readonly OmissionName[] =>
  [...new Set(omissions.map(({ name }) => name))].filter(
    (name) => !accepted.includes(name) && (name !== 'storage' || lostMax !== null || rpoMsMax !== null),
  );

/** Returns why a data loss breaks the requirements, or null if it does not. `share` is the fraction of writes lost. */
export const lossBreach = (
  { lostMax, rpoMsMax }: Requirements,
  data: Measurement<DataLoss>,
  share: number,
): Phrase | null => {
  if (lostMax === null && rpoMsMax === null) return null;
  if (!data.measured) return phrase('require.lossUnknown', { why: data.reason.phrase });
  const { rpoMs, allowedMs = 0 } = data.value;
  const extent = extentPhrase(data.value);
  if (rpoMsMax !== null && rpoMs === null) return phrase('require.rpoUnbounded', { extent });
  if (rpoMsMax !== null && rpoMs !== null && rpoMs > rpoMsMax)
    return phrase('require.rpo', { extent, seconds: rpoMs / MS_PER_SECOND });
  if (rpoMsMax !== null && allowedMs > rpoMsMax)
    return phrase('require.rpoAllowed', { extent, seconds: allowedMs / MS_PER_SECOND });
  return lostMax !== null && share > lostMax
    ? phrase('require.lost', { extent, percent: (share * PER_CENT).toFixed(2) })
    : null;
};

/**
 * Returns why a downtime breaks the limit, or null if it does not. All commands, matchers and plugins use this
 * function.
 */
export const rtoBreach = (msMax: number, downtime: Measurement<Downtime>): Phrase | null => {
  if (!downtime.measured) return phrase('require.downtimeUnknown', { why: downtime.reason.phrase });
  const { value } = downtime;
  if (!('totalMs' in value)) return said`downtime: ${downtimePhrase(value)}`;
  if (value.totalMs > msMax) return phrase('require.rto', { seconds: value.totalMs / MS_PER_SECOND });
  return value.unresumed === undefined ? null : phrase('require.downtimeUnknown', { why: value.unresumed.phrase });
};

const downtimeBreach = ({ survives, outageMsMax }: Requirements, row: CheckRow): Phrase | null => {
  const { downtime, application } = row.outcome;
  if (survives === null && (outageMsMax === null || row.isSharedHost === true)) return null;
  if (!downtime.measured || ('totalMs' in downtime.value && isSurvived(row)))
    return rtoBreach(outageMsMax ?? Infinity, downtime);
  if (row.isSharedHost === true) return phrase('require.host');
  return application === null ? phrase('require.down') : phrase('require.appDown', { app: application });
};
