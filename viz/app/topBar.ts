/** The bar above: what the scenario teaches, which run it is, and what came of it. */
import { find } from '../ui/dom.ts';
import { scenarios } from '../../scenarios/index.ts';
import type { RunReport } from '../../sim/report.ts';
import { teachesOf, text } from '../texts/text.ts';
import { verdictPills } from '../board/verdictPills.ts';

/** A file's name says enough. */
const FOLDERS = /^\S*\/(?=[^/\s]*\.(?:ya?ml|conf|json)\b)/;

export interface ShownRun {
  readonly report: RunReport;
  /** The file that was opened; null: one of our scenarios by its name. */
  readonly file: string | null;
  /** What a fork changed, in words; empty: nothing. */
  readonly changes: string;
  readonly planted: readonly string[];
  /** Replaces the scenario's description if something was changed. */
  readonly forkTitle?: string;
}

export class TopBar {
  private readonly sentence = find('sentence', HTMLHeadingElement);
  private readonly source = find('source', HTMLButtonElement);
  private readonly verdict = find('verdict', HTMLElement);
  /** What a lesson is called stands in the place of what its run teaches: that would be the answer. */
  title: string | null = null;

  show({ report, file, changes, planted, forkTitle = changes }: ShownRun): void {
    this.say(this.title ?? (changes === '' ? sentenceOf(report, file) : forkTitle));
    const named = text('top.source', {
      name: file === null || file === '' ? report.scenario : file,
      seed: report.seed,
    });
    const run = planted.length === 0 ? named : text('top.planted', { run: named, bugs: planted.join(', ') });
    this.source.textContent = changes === '' ? run : text('top.changed', { run, changes });
    this.source.title = this.source.textContent;
    this.verdict.replaceChildren(...verdictPills(report, changes !== ''));
  }

  say(sentence: string): void {
    this.sentence.textContent = sentence;
    this.sentence.title = sentence;
  }
}

/** What a scenario of ours teaches. A file may have its name and another plan: then the name is all that is known. */
const sentenceOf = ({ scenario, plan }: RunReport, file: string | null): string => {
  const ours = scenarios.find(({ name }) => name === scenario);
  // What a fork adds stands behind it, and is said beside the name.
  const isOurs =
    ours !== undefined &&
    (file === null ||
      ('length' in ours.plan && JSON.stringify(ours.plan) === JSON.stringify(plan.slice(0, ours.plan.length))));
  return isOurs ? teachesOf(ours.name, ours.teaches) : scenario.replace(FOLDERS, '');
};
