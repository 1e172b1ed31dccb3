/**
 * Shows the report that an interactive run would have if it ended now, and lets the user save the run or open it as a
 * story.
 */
import type { RunTopic, SummaryLine } from '../../sim/model/results/outcome.ts';
import type { RunReport } from '../../sim/model/report.ts';
import type { Phrase } from '../../sim/base/text/phrase.ts';
import { addressOf } from '../app/link.ts';
import { pageAddress } from '../ui/pages.ts';
import { saveFile } from '../panels/filesPanel.ts';
import type { Localize } from '../texts/localizer.ts';
import { number } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import type { SandboxClient } from './client.ts';
import { action, sandboxText } from './sandboxText.ts';

const LOST_SHOWN_MAX = 20;
const TONES = { good: 'good', neutral: '', warning: 'warn', bad: 'bad' } as const;

/** Replaces references to zones in a phrase, since the sandbox shows neither zones nor availability probes. */
const withoutZones = ({ code, values }: Phrase): Phrase =>
  code === 'group.zone'
    ? { code: 'group.others', values: {} }
    : {
        code,
        values: Object.fromEntries(
          Object.entries(values).map(([name, value]) => [
            name,
            typeof value === 'object' ? withoutZones(value) : value,
          ]),
        ),
      };

/** Returns whether to show a summary line. The diagram already shows the faults and the deployment. */
const isShown = ({ topic }: SummaryLine<RunTopic>): boolean => topic !== 'faults' && topic !== 'scope';

const linesOf = (
  { outcome, ledger, traceHash }: RunReport,
  about: string,
  localize: Localize,
): readonly HTMLElement[] => {
  const lost = ledger.lostWrites
    .slice(0, LOST_SHOWN_MAX)
    .map(({ operation, client, acknowledgedMs, cause, phrase }) =>
      sandboxText('reportLost', {
        operation: operation.replace(/^\d+: /, ''),
        client,
        seconds: number(acknowledgedMs / 1000, 1),
        cause: localize(phrase ?? cause),
      }),
    );
  const more =
    ledger.lost > lost.length ? [sandboxText('reportMore', { count: number(ledger.lost - lost.length) })] : [];
  // The list of lost writes replaces the summary's lines about the extent and cause of the loss.
  const isListed = ({ topic }: SummaryLine<RunTopic>): boolean =>
    lost.length > 0 && (topic === 'data' || topic === 'cause');
  return [
    ...(lost.length === 0
      ? []
      : [element('ul', { class: 'bad' }, ...[...lost, ...more].map((line) => element('li', {}, line)))]),
    ...(outcome?.summary ?? [])
      .filter((line) => isShown(line) && !isListed(line))
      .map(({ tone, phrase }) => element('p', { class: TONES[tone] }, localize(withoutZones(phrase)))),
    element('p', { class: 'quiet' }, about),
    element('p', { class: 'quiet' }, sandboxText('reportHash', { hash: traceHash })),
  ];
};

export interface ReportPanelDependencies {
  readonly client: SandboxClient;
  /** Computes the report at the present time, and passes it to `show`. */
  renew(): void;
  /** The latest simulated time that has been shown. */
  reached(): number;
  /** Returns whether the hidden client that measures availability connects to a fixed address. */
  isFixed?(): boolean;
  /** Lets `work` continue in the background, and shows an alert if it fails. */
  attempt(work: Promise<unknown>): void;
}

export class ReportPanel {
  readonly root: HTMLElement;
  private readonly deps: ReportPanelDependencies;
  private readonly lines = element('div', { 'aria-live': 'polite' });

  constructor(deps: ReportPanelDependencies) {
    this.deps = deps;
    const again = action('reportAgain', () => this.update());
    const story = action('story', () => this.openAsStory());
    this.root = element('div', { id: 'outcome' }, this.lines, element('div', { class: 'row' }, again, story));
  }

  update(): void {
    this.wait();
    this.deps.renew();
  }

  /** Removes the report until `show` is called. */
  wait(): void {
    this.lines.replaceChildren(element('p', { class: 'quiet' }, sandboxText('loading')));
  }

  /** Shows the report of a run that was ended at `at`, in simulated microseconds. */
  show(report: RunReport, at: number, localize: Localize): void {
    const fixed = this.deps.isFixed?.() === true ? sandboxText('reportFixed') : '';
    const about = `${sandboxText('reportAbout', { seconds: number(at / 1e6, 1) })} ${fixed}`;
    this.lines.replaceChildren(...linesOf(report, about, localize));
  }

  save(): void {
    const { client, reached, attempt } = this.deps;
    const saved = (text: string): void => saveFile('sandbox.json', new Blob([text], { type: 'application/json' }));
    attempt(client.ask('scenario', reached()).then(({ text }) => saved(text)));
  }

  openAsStory(): void {
    const { client, reached, attempt } = this.deps;
    const rest = { forks: [], shown: 0, traceHash: null, view: null };
    attempt(
      client
        .ask('scenario', reached())
        .then(({ text, seed }) => addressOf({ source: { run: text }, seed, ...rest }, pageAddress('./index.html')))
        .then((address) => location.assign(address)),
    );
  }
}
