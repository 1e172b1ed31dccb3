/** The application section of a run report: a column of metrics for each instance, its errors and its output. */
import { downtimePhrase } from '../../../sim/model/results/outcomeText.ts';
import type { AppReport, RunReport } from '../../../sim/model/report.ts';
import type { Downtime, Measurement } from '../../../sim/model/results/outcome.ts';
import type { Column } from '../../../sim/analysis/outcome/appMetrics.ts';
import { columnRanges, metricRows } from './appMetrics.ts';
import { appOutputText } from './appOutputText.ts';
import { escapeControls, localize, translate } from '../../node/io/language.ts';
import { type Style, indent, plural, seconds, table, wrap } from '../../node/io/tables.ts';

const downtimeText = (downtime: Measurement<Downtime>): string =>
  downtime.measured ? localize(downtimePhrase(downtime.value)) : translate`not measured`;

/** Returns a downtime row for each command pattern that the user tracks with `--progress`, such as `SET order:*`. */
const workRows = (apps: readonly AppReport[]): readonly (readonly string[])[] =>
  [...new Set(apps.flatMap(({ progress = [] }) => progress.map(({ work }) => work)))].map((work) => [
    `  ${escapeControls(work)}`,
    ...apps.map(({ progress }) => {
      const own = progress?.find((candidate) => candidate.work === work);
      return own === undefined ? '-' : downtimeText(own.downtime);
    }),
  ]);

export const appsText = (style: Style, { apps = [], outcome, strikes }: RunReport): string => {
  if (apps.length === 0) return '';
  const tables = columnRanges(apps.length).map(([from, to]) => {
    const some = apps.slice(from, to);
    const groups = some.map(({ name }) =>
      outcome?.availability.groups.find((group) => group.kind === 'application' && group.name === name),
    );
    const downtimes = groups.flatMap((group) => (group === undefined ? [] : [downtimeText(group.downtime)]));
    // Reports of real processes have no `outcome`, so they show the application's own outage metric instead.
    const hasOutcome = downtimes.length === some.length;
    const rows = metricRows(
      some.map(
        (app): Column =>
          (figure) =>
            hasOutcome && figure.key === 'outageMs' ? null : figure.of(app),
      ),
    );
    const undiscarded = groups.some((group) => (group?.discarded.length ?? 0) > 0)
      ? [
          [
            translate`  without discarded writes`,
            ...some.map((app) =>
              app.isOutageUnmeasured === true
                ? translate`not measured`
                : app.isOutageEndless === true
                  ? '-'
                  : seconds(app.outageMs),
            ),
          ],
        ]
      : [];
    return table(
      style,
      ['', ...some.map(({ name }) => name)],
      hasOutcome ? [[translate`downtime`, ...downtimes], ...workRows(some), ...undiscarded, ...rows] : rows,
    );
  });
  return [
    style.colours.bold(translate`Application`),
    ...tables,
    ...apps.flatMap((app) => [...notesOf(style, app), ...errorsOf(style, app), ...appOutputText(style, app, strikes)]),
  ].join('\n');
};

/** Returns notes on how an application's longest outage began, and on queues whose jobs could not be tracked. */
const notesOf = (
  style: Style,
  { name, outageSource: source, unmeasuredQueues: queues }: AppReport,
): readonly string[] => {
  const outage =
    source === undefined
      ? null
      : source.command === null
        ? translate`The longest outage of ${name} began when it lost ${source.server}.`
        : translate`The longest outage of ${name} began with ${source.command} on its connection to ${source.server}.`;
  const jobs =
    queues === undefined
      ? null
      : translate`Jobs on ${queues.slice(0, QUEUES_MAX).join(', ')} are not measured: a script hands them out in another form, the list is changed by more than pushes and pops, or a worker put them back.`;
  return [outage, jobs].flatMap((text) => (text === null ? [] : [indent(wrap(style, escapeControls(text), 2))]));
};

const QUEUES_MAX = 3;

const errorsOf = (style: Style, { name, errors, calls }: AppReport): readonly string[] => [
  ...listed(style, translate`${name} received`, calls?.errors ?? {}),
  ...listed(style, translate`server reply to ${name}`, errors),
];

const listed = (style: Style, what: string, errors: Readonly<Record<string, number>>): readonly string[] =>
  Object.entries(errors).map(([text, times]) =>
    indent(wrap(style, `${what}, ${plural(times, 'time')}: ${escapeControls(text)}`, 4)),
  );
