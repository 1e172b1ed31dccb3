/** The top bar: the scenario's description, the run's name and seed, and its verdict. */
import { find } from '../ui/dom.ts';
import { isOneFile, pageAddress } from '../ui/pages.ts';
import { quorumTitle } from '../ui/quorumTitle.ts';
import { scenarios } from '../../scenarios/index.ts';
import type { RunReport } from '../../sim/model/report.ts';
import { scenarioDescription, text } from '../texts/text.ts';
import type { Pill } from '../model/story/verdict.ts';
import { verdictPills } from '../board/verdictPills.ts';

/** Matches the directories before a file name, which are omitted from the title. */
const FOLDERS = /^\S*\/(?=[^/\s]*\.(?:ya?ml|conf|json)\b)/;

export interface ShownRun {
  readonly report: RunReport;
  /** The name of the opened file, or null for a built-in scenario. */
  readonly file: string | null;
  /** The name of the test that has saved the run. */
  readonly test?: string | undefined;
  /** A description of the changes made by forks, or an empty string if there are none. */
  readonly changes: string;
  readonly planted: readonly string[];
  /** The title shown instead of the scenario's description if the user has forked the run with changes. */
  readonly forkTitle?: string;
  /** Shows what a badge counts. Without it, the badges cannot be clicked. */
  readonly open?: ((pill: Pill) => void) | undefined;
}

export class TopBar {
  private readonly sentence = find('sentence', HTMLHeadingElement);
  private readonly source = find('source', HTMLButtonElement);
  private readonly verdict = find('verdict', HTMLElement);
  private readonly pageTitle = document.title;
  /** The lesson's title. It replaces the scenario's description, which would give away the answer. */
  title: string | null = null;

  constructor() {
    // An HTML report has no start screen, and its folder is no page of Faultline.
    if (isOneFile()) find('home', HTMLAnchorElement).href = pageAddress(location.pathname);
  }

  show({ report, file, test, changes, planted, forkTitle = changes, open }: ShownRun): void {
    const cell = quorumTitle(report.scenario);
    this.say(this.title ?? (changes === '' ? (test ?? cell ?? sentenceOf(report, file)) : forkTitle));
    document.title = test === undefined ? this.pageTitle : `Faultline: ${test}`;
    const named = text('top.source', {
      name: cell === null ? file || report.scenario : text('quorum.title'),
      seed: report.seed,
    });
    const run = planted.length === 0 ? named : text('top.planted', { run: named, bugs: planted.join(', ') });
    this.source.textContent = changes === '' ? run : text('top.changed', { run, changes });
    this.source.title = this.source.textContent;
    this.verdict.replaceChildren(...verdictPills(report, changes !== '', open));
  }

  say(sentence: string): void {
    this.sentence.textContent = sentence;
    this.sentence.title = sentence;
  }
}

/**
 * Returns a built-in scenario's description. A file may reuse the name with a different plan, and then only the name is
 * returned.
 */
const sentenceOf = ({ scenario, plan }: RunReport, file: string | null): string => {
  const builtIn = scenarios.find(({ name }) => name === scenario);
  // Compare only the start of the plan: a fork's steps come after it, and are shown next to the name.
  const isBuiltIn =
    builtIn !== undefined &&
    (file === null ||
      ('length' in builtIn.plan &&
        JSON.stringify(builtIn.plan) === JSON.stringify(plan.slice(0, builtIn.plan.length))));
  return isBuiltIn ? scenarioDescription(builtIn.name, builtIn.teaches) : scenario.replace(FOLDERS, '');
};
