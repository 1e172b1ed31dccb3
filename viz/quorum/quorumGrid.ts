/**
 * The quorum availability table as a grid. Each cell first shows the result predicted by counting votes, then the
 * result of its simulation, which runs in the background. Clicking a cell opens its run.
 */
import { SENTINELS_MAX, majorityOf, survivableFailures } from '../../scenarios/catalog/quorum/cells.ts';
import { PRIMARIES_MAX } from '../../scenarios/catalog/quorum/clusterCells.ts';
import { text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import { RunStoreClient } from '../worker/runStoreClient.ts';
import { type GridCell, type GridResult, arithmeticOf, countedResult } from '../worker/gridCell.ts';

/** The symbol and the CSS class of each result. */
const LOOKS: Readonly<Record<GridResult, readonly [string, string]>> = {
  failover: ['●', 'serves'],
  noLeader: ['▲', 'hand'],
  noQuorum: ['■', 'stuck'],
  all: ['●', 'serves'],
  part: ['◐', 'recovers'],
  nothing: ['■', 'stuck'],
};

/** The maximum number of columns with text on a phone. A wider table shows only the symbols. */
const COLUMNS_NARROW_MAX = 4;

interface Row {
  readonly title: string;
  readonly isChosen: boolean;
  readonly cells: readonly GridCell[];
}

const range = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, index) => from + index);

const select = (name: string, options: readonly (readonly [string, string])[], value: string): HTMLSelectElement =>
  element('select', { name }, ...options.map(([key, label]) => new Option(label, key, false, key === value)));

const numbers = (to: number): readonly (readonly [string, string])[] => range(1, to).map((one) => [`${one}`, `${one}`]);

export class QuorumGrid {
  private readonly mode = select(
    'mode',
    [
      ['sentinel', text('tag.sentinel')],
      ['cluster', text('tag.cluster')],
    ],
    'sentinel',
  );
  private readonly sentinels = select('sentinels', numbers(SENTINELS_MAX), '3');
  private readonly quorum = select('quorum', numbers(SENTINELS_MAX), '2');
  private readonly primaries = select('primaries', numbers(PRIMARIES_MAX), '3');
  private readonly coverage = select(
    'coverage',
    ['yes', 'no'].map((word) => [word, word]),
    'yes',
  );
  private readonly body = element('div', { class: 'quorum-body' });
  private readonly status = element('p', { class: 'quiet', role: 'status' });
  private readonly results: Map<string, GridResult> = new Map();
  private readonly sheet: HTMLDialogElement;
  private readonly open: (cell: GridCell) => void;
  /** The cells that are shown, those of the chosen row first. */
  private shown: readonly { readonly cell: GridCell; readonly made: HTMLElement; readonly where: string }[] = [];
  private client: RunStoreClient | null = null;
  /** Called with the names and values of the form controls that currently apply. */
  onChosen: (choices: readonly (readonly [string, string])[]) => void = () => undefined;

  constructor(sheet: HTMLDialogElement, open: (cell: GridCell) => void) {
    this.sheet = sheet;
    this.open = open;
    const field = (label: string, control: HTMLElement): HTMLElement => element('label', {}, label, control);
    const form = element(
      'div',
      { class: 'row' },
      field(text('quorum.mode'), this.mode),
      field(text('quorum.sentinels'), this.sentinels),
      field(text('quorum.quorum'), this.quorum),
      field(text('quorum.primaries'), this.primaries),
      field(text('quorum.coverage'), this.coverage),
    );
    form.addEventListener('change', () => this.draw());
    sheet.addEventListener('close', () => {
      this.client?.end();
      this.client = null;
    });
    sheet.append(form, this.body, this.status);
  }

  /** Sets the form controls from a URL's query, ignoring invalid values. */
  choose(query: URLSearchParams): void {
    for (const control of this.controls) {
      const value = query.get(control.name);
      if ([...control.options].some((option) => option.value === value)) control.value = value ?? '';
    }
  }

  private get controls(): readonly HTMLSelectElement[] {
    return [this.mode, this.sentinels, this.quorum, this.primaries, this.coverage];
  }

  draw(): void {
    const isSentinel = this.mode.value === 'sentinel';
    for (const control of [this.sentinels, this.quorum, this.primaries, this.coverage])
      control.parentElement?.toggleAttribute('hidden', isSentinel !== [this.sentinels, this.quorum].includes(control));
    const count = Number((isSentinel ? this.sentinels : this.primaries).value);
    const quorum = Math.min(Number(this.sentinels.value), Number(this.quorum.value));
    this.quorum.value = String(quorum);
    for (const option of this.quorum.options) option.disabled = Number(option.value) > count;
    this.onChosen(
      this.controls
        .filter((control) => control.parentElement?.hidden !== true)
        .map((control) => [control.name, control.value]),
    );
    const majority = majorityOf(count);
    const failures = range(isSentinel ? 0 : 1, count);
    const rows = isSentinel ? sentinelRows(count, quorum) : clusterRows(count, this.coverage.value === 'yes');
    const summary = isSentinel
      ? text(count < Math.max(quorum, majority) + 1 ? 'quorum.survivesNone' : 'quorum.survives', {
          count,
          quorum,
          needed: Math.max(quorum, majority),
          spare: survivableFailures(count, quorum),
        })
      : text('quorum.clusterSurvives', { count, needed: majority, spare: count - majority });
    const results: readonly GridResult[] = isSentinel
      ? ['failover', 'noLeader', 'noQuorum']
      : ['all', 'part', 'nothing'];
    this.body.replaceChildren(
      element('p', { class: 'quorum-summary', 'aria-live': 'polite' }, summary),
      this.table(rows, failures, text(isSentinel ? 'quorum.failedSentinels' : 'quorum.failedPrimaries')),
      element(
        'ul',
        { class: 'check-legend' },
        ...results.map((result) =>
          element(
            'li',
            {},
            element('span', { class: `cell ${LOOKS[result][1]}`, 'aria-hidden': 'true' }, LOOKS[result][0]),
            ` ${text(`quorum.${result}.means`)}`,
          ),
        ),
      ),
      element('p', { class: 'quiet' }, text(isSentinel ? 'quorum.premises' : 'quorum.clusterPremises')),
    );
    this.fill();
    if (this.client === null) this.simulate().catch((error: unknown) => (this.status.textContent = String(error)));
  }

  private table(rows: readonly Row[], failures: readonly number[], caption: string): HTMLElement {
    const shown: QuorumGrid['shown'][number][] = [];
    const body = rows.map(({ title, isChosen, cells }) => {
      const made = cells.map((cell) => {
        const button = element('button', { type: 'button' });
        button.addEventListener('click', () => this.open(cell));
        shown[isChosen ? 'unshift' : 'push']({ cell, made: button, where: `${title}; ${caption}: ${cell.failed}` });
        return element('td', {}, button);
      });
      return element('tr', isChosen ? { 'aria-current': 'true' } : {}, element('th', { scope: 'row' }, title), ...made);
    });
    this.shown = shown;
    const head = failures.map((failed) => element('th', { scope: 'col' }, String(failed)));
    return element(
      'table',
      { class: 'quorum-grid', 'data-wide': String(failures.length > COLUMNS_NARROW_MAX) },
      element('caption', {}, caption),
      element('thead', {}, element('tr', {}, element('td', {}), ...head)),
      element('tbody', {}, ...body),
    );
  }

  private fill(): void {
    for (const { cell, made, where } of this.shown) {
      const simulated = this.results.get(JSON.stringify(cell));
      const result = simulated ?? countedResult(cell);
      const { kind, ...values } = arithmeticOf(cell);
      const counted = text(`quorum.${kind}`, values);
      if (made.dataset['result'] !== result) {
        made.dataset['result'] = result;
        made.replaceChildren(
          element('b', {}, LOOKS[result][0], element('span', {}, ` ${text(`quorum.${result}`)}`)),
          element('small', {}, ` ${counted}`),
        );
      }
      made.className = `cell ${LOOKS[result][1]}${simulated === undefined ? ' counted' : ''}`;
      made.title = `${text(`quorum.${result}`)} ${counted} (${where}); ${text(simulated === undefined ? 'quorum.counted' : 'quorum.simulated')}`;
      made.setAttribute('aria-label', `${LOOKS[result][0]} ${made.title}`);
    }
    const done = this.shown.filter(({ cell }) => this.results.has(JSON.stringify(cell))).length;
    this.status.textContent = text(done < this.shown.length ? 'quorum.running' : 'quorum.done', {
      done,
      all: this.shown.length,
    });
  }

  private async simulate(): Promise<void> {
    const next = (): GridCell | undefined =>
      this.shown.find(({ cell }) => !this.results.has(JSON.stringify(cell)))?.cell;
    if (!this.sheet.open || next() === undefined) return;
    const client = new RunStoreClient();
    this.client = client;
    try {
      for (let cell = next(); cell !== undefined; cell = next()) {
        this.results.set(JSON.stringify(cell), await client.ask('quorumResult', cell));
        this.fill();
      }
    } finally {
      client.end();
      this.client = null;
    }
  }
}

const sentinelRows = (sentinels: number, chosen: number): readonly Row[] =>
  range(1, sentinels).map((quorum) => ({
    title: text('quorum.row', { quorum }),
    isChosen: quorum === chosen,
    cells: range(0, sentinels).map((failed) => ({ sentinels, quorum, failed })),
  }));

const CLUSTER_ROWS = [
  [1, 'at once', 'quorum.replicasAtOnce'],
  [1, 'one by one', 'quorum.replicasInTurn'],
  [0, 'at once', 'quorum.aloneAtOnce'],
  [0, 'one by one', 'quorum.aloneInTurn'],
] as const;

const clusterRows = (primaries: number, fullCoverage: boolean): readonly Row[] =>
  CLUSTER_ROWS.map(([replicas, order, title]) => ({
    title: text(title),
    isChosen: false,
    // With one failed primary, "at once" and "one by one" are the same case, so both rows use one simulation.
    cells: range(1, primaries).map((failed) => ({
      primaries,
      replicas,
      failed,
      order: failed === 1 ? 'at once' : order,
      fullCoverage,
    })),
  }));
