/** Below the story: a setting that may have helped, run side by side; or something else to break. */
import { element } from '../ui/dom.ts';
import type { Remedy } from '../model/remedy.ts';
import { text } from '../texts/text.ts';

export const remedyBox = (
  remedy: Remedy | null,
  run: (remedy: Remedy) => void,
  breakIt: () => void,
): readonly HTMLElement[] => {
  const other = element(
    'button',
    { type: 'button', class: 'link' },
    text(remedy === null ? 'remedy.break' : 'remedy.other'),
  );
  other.addEventListener('click', breakIt);
  if (remedy === null)
    return [
      element(
        'div',
        { class: 'remedy' },
        element('h3', {}, text('remedy.what')),
        element('p', {}, text('remedy.hint')),
        other,
      ),
    ];
  const side = element('button', { type: 'button', class: 'primary' }, text('remedy.run'));
  side.addEventListener('click', () => run(remedy));
  return [
    element(
      'div',
      { class: 'remedy' },
      element('h3', {}, text('remedy.title')),
      element('p', {}, element('code', {}, `${remedy.directive} ${remedy.value}`), ' ', text(`remedy.${remedy.code}`)),
      element('p', { class: 'row' }, side, other),
    ),
  ];
};
