/** The "More" menu of rarely used commands. It closes when an item is chosen. */
import { element } from '../ui/dom.ts';
import { text } from '../texts/text.ts';

export interface MoreMenuItem {
  readonly name: string;
  /** The menu item's label. */
  readonly said: string;
  /** Whether the item is offered only while a run is shown. */
  readonly isOfRun?: boolean;
  chosen(): void;
}

export const moreMenu = (choices: readonly MoreMenuItem[]): HTMLElement => {
  const list = element(
    'div',
    { class: 'list' },
    ...choices.map(({ name, said, isOfRun, chosen }) => {
      const made = element(
        'button',
        { type: 'button', 'data-choice': name, class: isOfRun === true ? 'of-run' : '' },
        said,
      );
      made.addEventListener('click', () => {
        root.open = false;
        chosen();
      });
      return made;
    }),
  );
  const root = element(
    'details',
    { class: 'more' },
    element('summary', { 'aria-label': text('tool.more'), title: text('tool.more') }, '⋯'),
    list,
  );
  document.addEventListener('pointerdown', ({ target }) => {
    if (target instanceof Node && !root.contains(target)) root.open = false;
  });
  root.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape' || !root.open) return;
    event.stopPropagation();
    root.open = false;
    root.querySelector('summary')?.focus();
  });
  return root;
};
