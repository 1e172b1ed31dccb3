/** The tabbed panels next to the sandbox's diagram. */
import { element, find } from '../ui/dom.ts';
import { sandboxText } from './sandboxText.ts';

export type TabName = 'console' | 'settings' | 'challenges' | 'report' | 'legend';

export class Tabs {
  private readonly parts: readonly { readonly name: TabName; readonly tab: HTMLElement; readonly panel: HTMLElement }[];
  private readonly opened: (name: TabName) => void;

  /** Creates the tabs and shows the first. `opened` is called when the user selects a tab. */
  constructor(contents: readonly (readonly [TabName, ...HTMLElement[]])[], opened: (name: TabName) => void) {
    this.opened = opened;
    this.parts = contents.map(([name, ...content], index) => {
      const ids = { tab: `tab-${name}`, panel: `panel-${name}` };
      const tab = element('button', { type: 'button', role: 'tab', id: ids.tab, 'aria-controls': ids.panel });
      tab.textContent = sandboxText(`tab.${name}`);
      tab.addEventListener('click', () => this.choose(index));
      tab.addEventListener('keydown', ({ key }) => {
        if (key === 'ArrowLeft' || key === 'ArrowRight') this.choose(index + (key === 'ArrowLeft' ? -1 : 1));
      });
      const attributes = { class: 'panel', role: 'tabpanel', id: ids.panel, 'aria-labelledby': ids.tab, tabindex: '0' };
      return { name, tab, panel: element('section', attributes, ...content) };
    });
    const tabs = this.parts.map(({ tab }) => tab);
    find('side', HTMLElement).append(
      element('div', { class: 'tabs', role: 'tablist', 'aria-label': sandboxText('panels') }, ...tabs),
      ...this.parts.map(({ panel }) => panel),
    );
    this.show(contents[0]?.[0] ?? 'console');
  }

  show(shown: TabName): void {
    for (const { name, tab, panel } of this.parts) {
      tab.setAttribute('aria-selected', String(name === shown));
      tab.tabIndex = name === shown ? 0 : -1;
      panel.hidden = name !== shown;
    }
  }

  private choose(index: number): void {
    const part = this.parts.at(index % this.parts.length);
    if (part === undefined) return;
    this.show(part.name);
    part.tab.focus();
    this.opened(part.name);
  }
}
