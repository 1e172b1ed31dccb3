/**
 * Formats the result of `--why`, which reruns a scenario with changed settings or faults. Each such change is an
 * experiment. The table shows the data loss and downtime of each, and `--verbose` adds the commands that repeat them.
 */
import type { RunReport } from '../../../sim/model/report.ts';
import { duration, listPhrase } from '../../../sim/base/text/formatValues.ts';
import { capitalised } from '../../../sim/search/why/describeCauses.ts';
import type { Causes, ChangeReport, Experiment, RunObservation } from '../../../sim/model/results/experiments.ts';
import { worsened } from '../../../sim/search/why/observation.ts';
import { lineCount } from '../../node/io/accountText.ts';
import { escapeControls, localize, translate } from '../../node/io/language.ts';
import { type Style, grouped, indent, plural, table, wrap } from '../../node/io/tables.ts';

/** The maximum number of ineffective fixes that the short report lists. */
const TRIED_MAX = 3;
const CHANGE_COLUMNS_MAX = 40;

const isSetting = ({ changes }: Pick<Experiment, 'changes'>): boolean => changes.some(({ kind }) => kind !== 'step');

const rowOf = (changes: readonly ChangeReport[], run: RunObservation, price: string): readonly string[] => [
  changes
    .map(
      ({ label, text, places }) =>
        `${localize(label, text).replaceAll('`', '')}${places.length === 0 ? '' : ` (${localize(listPhrase(places, 1))})`}`,
    )
    .join(', ') || translate`as it ran`,
  run.acknowledged === 0
    ? translate`unknown`
    : run.unverified > 0
      ? translate`${grouped(run.lost)} or more`
      : grouped(run.lost),
  run.isEndless
    ? translate`endless`
    : run.downtimeMs === null
      ? translate`unknown`
      : run.downtimeMs === 0
        ? translate`none`
        : localize(duration(run.downtimeMs)),
  price,
];

/**
 * Formats the table of `--why` experiments. Changes that the user can make come first. If the table would be longer
 * than `linesMax` lines, its last rows are replaced with a count.
 */
export const causesTable = (style: Style, { explanation }: RunReport, causes: Causes, linesMax: number): string => {
  const { original, harms, experiments, tried, undecided, runs } = causes;
  if (harms.length === 0) return translate`No experiments were run: no loss, downtime or violation was found.`;
  const { steps = [], account } = explanation ?? {};
  const planIndexesOf = (faults: readonly number[]): readonly (readonly number[])[] =>
    faults.map((index) => steps[index]?.planIndexes ?? []);
  const removes = ({ planIndexes = [] }: ChangeReport, fault: readonly number[]): boolean =>
    fault.some((index) => planIndexes.includes(index));
  // If a single fault caused the loss, downtime or violation, removing that fault obviously helps. Hide such
  // experiments.
  const isObvious = (experiment: Experiment): boolean =>
    experiment.reduces.every(({ kind }) => {
      const [fault, ...others] = planIndexesOf(account?.faults[kind === 'invariant' ? 'violation' : kind] ?? []);
      return fault !== undefined && others.length === 0 && experiment.changes.some((change) => removes(change, fault));
    });
  const named = planIndexesOf(Object.values(account?.faults ?? {}).flat());
  const unneeded = tried.filter((change) => named.some((fault) => removes(change, fault)));
  const fixes = tried
    .filter(({ kind }) => kind === 'fix')
    .slice(0, linesMax === Infinity ? Infinity : experiments.some(isSetting) ? 0 : TRIED_MAX);
  const rows = [
    rowOf([], original, ''),
    ...experiments
      .filter((experiment) => !isObvious(experiment))
      .map(({ changes, result, price }) => rowOf(changes, result, localize(price?.phrase))),
    ...[...unneeded, ...fixes].flatMap(({ result, ...change }) => {
      if (result === undefined) return [];
      const verdict =
        worsened(original, result).length > 0 ? translate`It does other harm.` : translate`No clear gain.`;
      return [rowOf([change], result, change.kind === 'step' ? '' : verdict)];
    }),
  ];
  const seeds = new Set(harms.flatMap((harm) => harm.seeds)).size;
  const notes = [
    ...harms.flatMap(({ note }) => (note === undefined ? [] : [localize(note.phrase)])),
    ...(experiments.length > 0 && !experiments.some(isSetting)
      ? [translate`No setting that was tried clearly helps without doing other harm.`]
      : []),
    ...(undecided.length === 0
      ? []
      : [translate`${undecided.length} {0|change|changes} could not be run, or not be confirmed.`]),
  ];
  const textOf = (count: number): string =>
    [
      style.colours.bold(translate`What would have changed it (${plural(runs, 'rerun')}, ${plural(seeds, 'seed')})`),
      table(style, ['change', 'lost', 'downtime', 'price'], rows.slice(0, count), CHANGE_COLUMNS_MAX),
      ...[
        ...notes,
        ...(count < rows.length ? [translate`--verbose shows ${rows.length - count} more {0|row|rows}.`] : []),
      ].map((note) => indent(wrap(style, note))),
    ].join('\n');
  let count = rows.length;
  while (count > 2 && lineCount(textOf(count)) > linesMax) count--;
  return textOf(count);
};

/** Returns the `--quiet` output of `--why`: one line for each experiment. */
export const causeLines = ({ harms, experiments, undecided, runs }: Causes): readonly string[] =>
  harms.length === 0
    ? [translate`Experiments: none, since nothing was lost, unavailable or violated`]
    : [
        translate`Experiments (${plural(runs + 1, 'run')}):`,
        ...experiments.map(({ phrase, cost }, index) =>
          indent(
            [`${index + 1}.`, capitalised(localize(phrase)), ...(cost === null ? [] : [localize(cost.phrase)])].join(
              ' ',
            ),
          ),
        ),
        ...harms.flatMap(({ note }) => (note === undefined ? [] : [indent(localize(note.phrase))])),
        ...(experiments.length > 0 && !experiments.some(isSetting) && undecided.every(({ kind }) => kind === 'step')
          ? [indent(translate`No setting that was tried clearly helps without doing other harm.`)]
          : []),
      ];

/** Returns the commands that repeat the helpful experiments, and the `--change` names of the other changes tried. */
export const causeDetails = (style: Style, { experiments, tried, undecided }: Causes): string => {
  const names = (changes: readonly ChangeReport[]): string => escapeControls(changes.map(({ id }) => id).join(', '));
  const seeds = [...new Set(experiments.flatMap((experiment) => experiment.seeds))].sort((left, right) => left - right);
  return [
    ...(experiments.length === 0
      ? []
      : [translate`Each experiment was confirmed on at least three of the seeds ${seeds.join(', ')}. To repeat one:`]),
    ...experiments.flatMap(({ replay }) => (replay === null ? [] : [indent(replay)])),
    ...[
      ...(tried.length === 0
        ? []
        : [translate`Also tried, without a clear gain or with other harm (names for --change): ${names(tried)}`]),
      ...(undecided.length === 0
        ? []
        : [
            translate`Undecided, because they could not be run, or not be confirmed on other seeds: ${names(undecided)}`,
          ]),
    ].map((line) => wrap(style, line, 2)),
  ].join('\n');
};
