/**
 * The filter for the timeline's messages: by family (which kinds of node communicate), by message type, and by node.
 */
import { button, element } from '../ui/dom.ts';
import type { WordCount } from '../model/events.ts';
import { number, text } from '../texts/text.ts';
import { type Filter, MESSAGE_FAMILIES } from '../model/window/filter.ts';

/** Renders the filter panel. `changed` receives the whole filter after each change. */
export const filterPanel = (
  words: readonly WordCount[],
  names: readonly string[],
  filter: Filter,
  changed: (filter: Filter) => void,
): readonly HTMLElement[] => {
  const families = new Set(filter.hiddenFamilies);
  const hidden = new Set(filter.hiddenWords);
  const nodes = new Set(filter.hiddenNodes);
  const notify = (): void =>
    changed({ hiddenFamilies: new Set(families), hiddenWords: new Set(hidden), hiddenNodes: new Set(nodes) });
  const box = <Name extends string>(name: Name, set: Set<Name>, shown: string): HTMLElement => {
    const input = element('input', { type: 'checkbox' });
    input.checked = !set.has(name);
    input.addEventListener('change', () => {
      if (input.checked) set.delete(name);
      else set.add(name);
      notify();
    });
    return element('label', { class: 'check' }, input, shown);
  };
  /** Renders a group of checkboxes with buttons to select all or none. */
  const group = <Name extends string>(
    title: string,
    set: Set<Name>,
    entries: readonly (readonly [Name, string])[],
  ): HTMLElement => {
    const boxes = entries.map(([name, shown]) => box(name, set, shown));
    const all = (isShown: boolean): void => {
      for (const [name] of entries) {
        if (isShown) set.delete(name);
        else set.add(name);
      }
      for (const label of boxes) (label.firstChild as HTMLInputElement).checked = isShown;
      notify();
    };
    return element(
      'fieldset',
      {},
      element('legend', {}, title),
      element(
        'div',
        { class: 'row' },
        button(text('filter.all'), text('filter.all'), () => all(true)),
        button(text('filter.none'), text('filter.none'), () => all(false)),
      ),
      ...boxes,
    );
  };
  return [
    group(
      text('filter.families'),
      families,
      MESSAGE_FAMILIES.map((family) => [family, text(`family.${family}`)] as const),
    ),
    group(
      text('filter.nodes'),
      nodes,
      names.map((name) => [name, name] as const),
    ),
    group(
      text('filter.words'),
      hidden,
      words.map(
        ({ word, count }) => [word, `${word === '' ? text('filter.plain') : word} (${number(count)})`] as const,
      ),
    ),
  ];
};
