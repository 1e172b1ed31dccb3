/**
 * Renders the open runs as a tree of forks, each with its change, time and outcome. Clicking a run shows it, and any
 * two can be compared.
 */
import type { PlanEntry } from '../../sim/model/scenario.ts';
import { element } from '../ui/dom.ts';
import { verdictOf } from '../model/story/verdict.ts';
import type { ForkChange, RunView } from '../model/runStore.ts';
import { stepName, targetText } from '../ui/actionTexts.ts';
import { commandText } from '../../sim/world/trace/commandText.ts';
import { messageText, text } from '../texts/text.ts';
import { microsAsSeconds } from '../../engine/core/units.ts';

export interface RunBranch {
  readonly parent: RunBranch | null;
  readonly change: ForkChange | null;
  /** The worker's latest view of this run. Only its IDs change when the run is recomputed. */
  view: RunView;
}

export type BranchPair = readonly [left: RunBranch, right: RunBranch];

export interface ForkTreeEvents {
  show(branch: RunBranch): void;
  compare(pair: BranchPair): void;
}

/** Renders the fork tree, and below it the choice of the two compared runs. */
export const forkTree = (
  branches: readonly RunBranch[],
  current: RunBranch | null,
  compared: BranchPair | null,
  events: ForkTreeEvents,
): readonly HTMLElement[] => {
  const [root] = branches;
  if (root === undefined) return [];
  const below = (parent: RunBranch): HTMLElement => {
    const forks = branches.filter((branch) => branch.parent === parent);
    return element(
      'li',
      {},
      entry(parent, branches.indexOf(parent), parent === current, events),
      ...(forks.length === 0 ? [] : [element('ul', {}, ...forks.map(below))]),
    );
  };
  return [
    element('h2', {}, text('fork.title')),
    element('ul', { class: 'forks' }, below(root)),
    compared === null ? element('p', { class: 'quiet' }, text('fork.none')) : choice(branches, compared, events),
  ];
};

/** Returns the letter that labels a run in the fork tree and in tables. A is the root. */
export const letterOf = (index: number): string =>
  index < LETTERS ? String.fromCharCode(FIRST_LETTER + index) : `#${index + 1}`;

const FIRST_LETTER = 65;
const LETTERS = 26;

const entry = (branch: RunBranch, index: number, isShown: boolean, { show }: ForkTreeEvents): HTMLElement => {
  const made = element(
    'button',
    { type: 'button', class: 'fork', ...(isShown ? { 'aria-current': 'true' } : {}) },
    element('b', {}, letterOf(index)),
    ` ${changeText(branch.change)} `,
    element('span', { class: 'outcome' }, ...outcomeOf(branch)),
  );
  made.title = text('fork.hash', { hash: branch.view.report.traceHash });
  made.addEventListener('click', () => show(branch));
  return made;
};

const TONES = { good: 'good', outage: 'warn', loss: 'bad' } as const;

const outcomeOf = ({ view: { report } }: RunBranch): readonly HTMLElement[] =>
  verdictOf(report, true).map(({ tone, phrase }) => element('span', { class: TONES[tone] }, messageText(phrase)));

export const changeText = (change: ForkChange | null): string => {
  if (change === null) return text('fork.original');
  if (change.kind === 'plan') return change.entries.map(entryText).join(', ');
  if (change.kind === 'console')
    return text('fork.at', {
      what: `${change.node}> ${commandText(change.argv)}`,
      seconds: microsAsSeconds(change.at, 3),
    });
  const process =
    change.process === 'data'
      ? text('setting.data')
      : change.process === 'sentinels'
        ? text('setting.sentinels')
        : change.process;
  return text('fork.setting', { process, directive: change.directive, value: change.value });
};

export const entryText = (entry: PlanEntry): string => {
  const what = `${stepName(entry)} ${targetText(entry)}`.trim();
  const { when } = entry;
  if ('after' in when) return what;
  const micros = 'atMicros' in when ? when.atMicros : when.atMs * 1000;
  return text('fork.at', { what, seconds: microsAsSeconds(micros, 6) });
};

const choice = (branches: readonly RunBranch[], compared: BranchPair, { compare }: ForkTreeEvents): HTMLElement => {
  const selects = compared.map((chosen) =>
    element(
      'select',
      {},
      ...branches.map(
        (branch, index) => new Option(`${letterOf(index)} ${changeText(branch.change)}`, '', false, branch === chosen),
      ),
    ),
  );
  const labels = selects.map((select, side) =>
    element('label', {}, text(side === 0 ? 'fork.compare' : 'fork.with'), select),
  );
  const form = element('form', { class: 'compared' }, ...labels);
  form.addEventListener('change', () => {
    const [left, right] = selects.map(({ selectedIndex }) => branches[selectedIndex]);
    if (left !== undefined && right !== undefined) compare([left, right]);
  });
  return form;
};
