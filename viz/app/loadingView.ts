/** The loading screen shown while a run is computed: its name, its deployment by zone, and a progress bar. */
import { findScenario } from '../../scenarios/index.ts';
import type { Lane } from '../model/lanes.ts';
import type { RunOutline } from '../model/runStore.ts';
import { scenarioDescription, text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import type { OpeningListener } from '../worker/runStoreClient.ts';

export class LoadingView implements OpeningListener {
  private readonly root: HTMLElement;
  private readonly title = element('h2');
  private readonly zones = element('div', { class: 'zones' });
  private readonly bar = element('progress', { 'aria-label': text('page.running') });
  private readonly statusText = element('p', { class: 'quiet' });
  /** The number of unfinished calls of `stayDuring`. */
  private holds = 0;

  constructor(root: HTMLElement) {
    this.root = root;
    root.append(this.title, this.bar, this.statusText, this.zones);
  }

  begin(name: string): void {
    const known = findScenario(name);
    this.title.textContent = known === null ? name : scenarioDescription(name, known.teaches);
    this.zones.replaceChildren();
    this.bar.removeAttribute('value');
    this.statusText.textContent = text('page.running');
    this.root.hidden = false;
  }

  outline({ name, lengthMs, lanes }: RunOutline): void {
    const shown = lanes
      .filter(({ kind }) => kind !== 'probe')
      .sort((left, right) => Number(left.kind === 'client') - Number(right.kind === 'client'));
    const zoneOf = (zone: string): HTMLElement =>
      element(
        'div',
        {},
        element('p', { class: 'quiet' }, zone),
        ...shown.filter((lane) => lane.zone === zone).map(cardOf),
      );
    this.title.textContent ||= name;
    this.zones.replaceChildren(...[...new Set(shown.map(({ zone }) => zone))].map(zoneOf));
    this.bar.max = lengthMs;
    this.advance(0);
  }

  advance(virtualMs: number): void {
    const { bar } = this;
    // A run with a large dataset may last longer than planned.
    bar.max = Math.max(bar.max, virtualMs);
    bar.value = virtualMs;
    this.statusText.textContent = text('loading.progress', {
      done: Math.round(virtualMs / 1000),
      total: Math.round(bar.max / 1000),
    });
  }

  end(): void {
    if (this.holds === 0) this.root.hidden = true;
  }

  /** Keeps the screen up until `work` has settled, although the run that it describes has been computed. */
  stayDuring<Result>(work: Promise<Result>): Promise<Result> {
    this.holds++;
    return work.finally(() => {
      this.holds--;
      this.end();
    });
  }
}

const cardOf = ({ name, kind }: Lane): HTMLElement => {
  const role = text(
    kind === 'sentinel' || kind === 'proxy' ? `state.${kind}` : kind === 'data' ? 'loading.data' : 'loading.client',
  );
  return element('div', { 'data-kind': kind }, element('b', {}, name), element('span', {}, role));
};
