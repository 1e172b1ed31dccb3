/**
 * The lessons as cards in their order, with what is done. Each is a link: it can be copied, opened beside, gone back
 * from.
 */
import { lessons } from '../../scenarios/catalog/lessons/index.ts';
import { button, element } from '../ui/dom.ts';
import type { LessonProgress } from './lessonProgress.ts';
import { text, textOf } from '../texts/text.ts';

export const lessonTitle = (name: string): string => textOf(`lesson.${name}.title`);

/** The page with this lesson, in the current language and projector mode; null: without any. */
export const lessonAddress = (name: string | null): string => {
  const lang = new URLSearchParams(location.search).get('lang');
  const query = new URLSearchParams({
    ...(name === null ? {} : { lesson: name }),
    ...(lang === null ? {} : { lang }),
    ...(name !== null && document.body.hasAttribute('data-projector') ? { projector: '1' } : {}),
  }).toString();
  return query === '' ? location.pathname : `?${query}`;
};

/** Fills `root`, and again whenever `fill` is called. */
export const lessonList = (progress: LessonProgress): { readonly root: HTMLElement; fill(): void } => {
  const summary = element('p', { class: 'done' });
  const list = element('ol', { class: 'cards' });
  const forget = button(text('lessons.forget'), text('lessons.forget'), () => {
    progress.forget();
    fill();
  });
  const fill = (): void => {
    const { done } = progress;
    const finished = lessons.filter(({ name }) => done.has(name)).length;
    summary.textContent = text('lessons.open', { done: finished, all: lessons.length });
    forget.hidden = finished === 0;
    list.replaceChildren(
      ...lessons.map(({ name }, place) =>
        element(
          'li',
          {},
          element(
            'a',
            { href: lessonAddress(name), class: done.has(name) ? 'card taken' : 'card' },
            element('b', {}, `${place + 1}. ${lessonTitle(name)}`),
            element('span', {}, textOf(`lesson.${name}.question`)),
            ...(done.has(name) ? [element('small', { class: 'good' }, `✓ ${text('lessons.done')}`)] : []),
          ),
        ),
      ),
    );
  };
  fill();
  return {
    root: element('div', { class: 'lesson-list' }, element('div', { class: 'row' }, summary, forget), list),
    fill,
  };
};
