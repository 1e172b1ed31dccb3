/**
 * The dock on the right, which always shows exactly one panel. The explanation has a permanent tab. Another panel has a
 * tab while it is open, or while it holds something to return to.
 */
import { element } from '../ui/dom.ts';
import { text } from '../texts/text.ts';

/** `story` is the explanation of the run. `lanes` is the timeline, which is a panel on phones. */
const ALL = ['story', 'forks', 'node', 'lanes', 'files', 'own', 'legend'] as const;

export type PanelName = (typeof ALL)[number];

export class Dock {
  private readonly tabs: ReadonlyMap<PanelName, HTMLButtonElement>;
  private readonly panels: ReadonlyMap<PanelName, HTMLElement>;
  private readonly greeting = element('section', { id: 'welcome' });
  private readonly kept = new Set<PanelName>(['story', 'lanes']);
  private shown: PanelName = 'story';
  /** Called when a panel becomes visible. */
  opened: (name: PanelName) => void = () => undefined;

  constructor(root: HTMLElement) {
    this.panels = new Map(
      ALL.map((name) => [
        name,
        element('section', {
          id: `panel-${name}`,
          class: 'panel',
          role: 'tabpanel',
          tabindex: '0',
          'aria-labelledby': `tab-${name}`,
          ...(name === 'story' ? {} : { hidden: '' }),
        }),
      ]),
    );
    this.tabs = new Map(
      ALL.map((name) => {
        const made = element(
          'button',
          {
            type: 'button',
            role: 'tab',
            id: `tab-${name}`,
            'aria-controls': `panel-${name}`,
            'aria-selected': String(name === 'story'),
            tabindex: name === 'story' ? '0' : '-1',
            ...(this.kept.has(name) ? {} : { hidden: '' }),
          },
          text(`dock.${name}`),
        );
        made.addEventListener('click', () => this.show(name));
        return [name, made];
      }),
    );
    const bar = element(
      'div',
      { class: 'tabs', role: 'tablist', 'aria-label': text('dock.label') },
      ...this.tabs.values(),
    );
    bar.addEventListener('keydown', (event) => this.key(event));
    root.append(this.greeting, bar, element('div', { class: 'panels' }, ...this.panels.values()));
  }

  panel(name: PanelName): HTMLElement {
    return this.panels.get(name) as HTMLElement;
  }

  get current(): PanelName {
    return this.shown;
  }

  show(name: PanelName): void {
    this.shown = name;
    document.body.dataset['panel'] = name;
    for (const [each, panel] of this.panels) {
      const isShown = each === name;
      // A lesson's task and its grade stay in view above the console.
      panel.hidden = !isShown && !(each === 'story' && name === 'node' && document.body.hasAttribute('data-task'));
      const tab = this.tabs.get(each) as HTMLButtonElement;
      tab.setAttribute('aria-selected', String(isShown));
      tab.tabIndex = isShown ? 0 : -1;
      tab.hidden = !isShown && !this.kept.has(each);
      if (isShown) tab.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    }
    this.opened(name);
  }

  /** Sets whether a panel keeps its tab while another is shown. */
  keepTab(name: PanelName, isKept: boolean): void {
    if (isKept) this.kept.add(name);
    else this.kept.delete(name);
    (this.tabs.get(name) as HTMLButtonElement).hidden = !isKept && name !== this.shown;
  }

  /** Shows welcome content instead of the panels until a run is opened. */
  showWelcome(content: readonly HTMLElement[]): void {
    this.greeting.replaceChildren(...content);
    document.body.dataset['first'] = '';
  }

  /** Changes the label of a panel's tab. */
  rename(name: PanelName, said: string): void {
    (this.tabs.get(name) as HTMLButtonElement).textContent = said;
  }

  /** Moves between tabs with the arrow keys. */
  private key(event: KeyboardEvent): void {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (step === 0) return;
    event.preventDefault();
    event.stopPropagation();
    const seen = [...this.tabs].filter(([, tab]) => tab.offsetParent !== null);
    const index = seen.findIndex(([name]) => name === this.shown);
    const [name, tab] = seen[(index + step + seen.length) % seen.length] ?? [];
    if (name === undefined || tab === undefined) return;
    this.show(name);
    tab.focus();
  }
}
