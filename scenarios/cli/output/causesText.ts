/** The result of `--why` as text: the experiments that helped, how to repeat them, and what else was tried. */
import { capitalised } from '../../../sim/why/causeWords.ts';
import type { Causes, ChangeReport } from '../../../sim/why/causes.ts';
import { say, shown, worded } from '../../node/io/language.ts';
import { type Style, indent, plural, wrap } from './tables.ts';

const hasSetting = (experiments: Causes['experiments']): boolean =>
  experiments.some(({ changes }) => changes.some(({ kind }) => kind !== 'step'));

/** For the head of the report. Its lines are not wrapped, so that there are few. */
export const causeLines = ({ harms, experiments, undecided, runs }: Causes): readonly string[] =>
  harms.length === 0
    ? [say`Experiments: none, since nothing was lost, unavailable or violated`]
    : [
        say`Experiments (${plural(runs + 1, 'run')}):`,
        ...experiments.map(({ phrase, cost }, index) =>
          indent(
            [`${index + 1}.`, capitalised(worded(phrase)), ...(cost === null ? [] : [worded(cost.phrase)])].join(' '),
          ),
        ),
        ...harms.flatMap(({ note }) => (note === undefined ? [] : [indent(worded(note.phrase))])),
        ...(experiments.length > 0 && !hasSetting(experiments) && undecided.every(({ kind }) => kind === 'step')
          ? [indent(say`No setting that was tried clearly helps without doing other harm.`)]
          : []),
      ];

/** `lists`: name the changes that did not help even if each harm has a cause among the settings. */
export const causeDetails = (
  style: Style,
  { harms, experiments, tried, undecided }: Causes,
  lists: boolean,
): string => {
  const names = (changes: readonly ChangeReport[]): string => shown(changes.map(({ id }) => id).join(', '));
  const seeds = [...new Set(experiments.flatMap((one) => one.seeds))].sort((left, right) => left - right);
  const isListed = lists || !hasSetting(experiments) || harms.some(({ note }) => note !== undefined);
  return [
    ...(experiments.length === 0
      ? []
      : [say`Each experiment was confirmed on at least three of the seeds ${seeds.join(', ')}. To repeat one:`]),
    ...experiments.flatMap(({ replay }, index) => (replay === null ? [] : [indent(`${index + 1}. ${replay}`)])),
    ...(tried.length === 0
      ? []
      : [
          isListed
            ? wrap(
                style,
                say`Also tried, without a clear gain or with other harm (names for --change): ${names(tried)}`,
                2,
              )
            : say`Also tried, without a clear gain or with other harm: ${tried.length} other {0|change|changes} (--verbose lists them)`,
        ]),
    ...(undecided.length === 0
      ? []
      : [
          wrap(
            style,
            say`Undecided, because they could not be run, or not be confirmed on other seeds: ${names(undecided)}`,
            2,
          ),
        ]),
  ].join('\n');
};
