/** Formats the actions of a failed test for the terminal. */
import { MICROS_PER_MS, msAsSeconds } from '../../../engine/core/units.ts';
import { actionWords, hiddenBefore, hiddenWords, markWords } from '../../../sim/analysis/actions/actionWords.ts';
import { deploymentEventsOf } from '../../../sim/analysis/actions/testAccount.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import type { TestAction } from '../../../sim/model/results/testActions.ts';
import { type Wording, phrase } from '../../../sim/base/text/phrase.ts';
import { escapeControls, localize } from './language.ts';

const MARK = '!';

/** Returns the heading and the rows of the actions that are shown first, or nothing if the test only failed. */
export const actionLines = (
  actions: readonly TestAction[],
  heading: Wording = phrase('action.heading'),
): readonly string[] => {
  if (actions.every(({ kind }) => kind === 'failure')) return [];
  const shown = actions.filter(({ isShown }) => isShown);
  const timeOf = ({ at }: TestAction): string => `${msAsSeconds(at / MICROS_PER_MS, 3)} s`;
  const widthOf = (texts: readonly string[]): number => Math.max(...texts.map(({ length }) => length));
  const [timeWidth, routeWidth] = [
    widthOf(shown.map(timeOf)),
    widthOf(shown.map((one) => localize(actionWords(one).route))),
  ];
  const indent = ' '.repeat(timeWidth + routeWidth + 6);
  const rows = shown.flatMap((action) => {
    const { route, text, result, time, repeats } = actionWords(action);
    const { marks, place } = action;
    const notes = [time, place].flatMap((note) => (note === null || note === undefined ? [] : [localize(note)]));
    const hidden = hiddenBefore(actions, action);
    const first = [
      `${marks.length > 0 ? MARK : ' '} ${timeOf(action).padStart(timeWidth)}`,
      localize(route).padEnd(routeWidth),
      localize(text) +
        (result === null
          ? ''
          : `${action.kind === 'fault' || action.kind === 'failure' ? ' ' : ' → '}${localize(result)}`),
      ...(notes.length === 0 ? [] : [`(${notes.join(', ')})`]),
    ];
    return [
      ...(hidden.length === 0 ? [] : [`${indent}… ${localize(hiddenWords(hidden))}`]),
      first.join('  '),
      ...(repeats === null ? [] : [indent + localize(repeats)]),
      ...markWords(actions, action).map((mark) => indent + localize(mark)),
    ];
  });
  const isPlain = actions.every(({ marks }) => marks.length === 0);
  return [
    localize(heading),
    ...rows.map((row) => escapeControls(row)),
    ...(isPlain ? [localize(phrase('action.none'))] : []),
  ];
};

/** Returns the most important events of the deployment up to the time `endAt`, or nothing if it had none. */
export const deploymentLines = (report: RunReport, endAt: number): readonly string[] => {
  const rows = deploymentEventsOf(report, endAt).map(
    ({ atMs, phrase: what }) => `  ${msAsSeconds(atMs, 3)} s  ${localize(what)}`,
  );
  return rows.length === 0 ? [] : [localize(phrase('action.meanwhile')), ...rows];
};
