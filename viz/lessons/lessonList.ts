/**
 * The list of lessons: a button that starts or continues the course, and cards grouped by chapter. Each card is a real
 * link, so it can be copied or opened in a new tab, and Back works.
 */
import { chapters, lessons } from '../../scenarios/catalog/lessons/index.ts';
import type { Lesson } from '../../scenarios/catalog/lessons/lesson.ts';
import { button, element } from '../ui/dom.ts';
import { openSheet } from '../ui/sheet.ts';
import type { LessonProgress } from './lessonProgress.ts';
import { text, textOf } from '../texts/text.ts';

export const lessonTitle = (name: string): string => textOf(`lesson.${name}.title`);

/** Returns a lesson's URL, keeping the language and projector mode. A null name gives the URL without a lesson. */
export const lessonAddress = (name: string | null): string => {
  const lang = new URLSearchParams(location.search).get('lang');
  const query = new URLSearchParams({
    ...(name === null ? {} : { lesson: name }),
    ...(lang === null ? {} : { lang }),
    ...(name !== null && document.body.hasAttribute('data-projector') ? { projector: '1' } : {}),
  }).toString();
  return query === '' ? location.pathname : `?${query}`;
};

/** Creates the lesson list in `root`. Calling `fill` refreshes it. */
export const lessonList = (progress: LessonProgress): { readonly root: HTMLElement; fill(): void } => {
  const summary = element('p', { class: 'done' });
  const start = element('a', { id: 'start-course', class: 'choose', autofocus: '' });
  const list = element('div');
  const forget = button(text('lessons.forget'), text('lessons.forget'), () => {
    progress.forget();
    fill();
  });
  const fill = (): void => {
    const { done } = progress;
    const finished = lessons.filter(({ name }) => done.has(name)).length;
    summary.textContent = text('lessons.open', { done: finished, all: lessons.length });
    forget.hidden = finished === 0;
    const next = lessons.find(({ name }) => !done.has(name))?.name ?? lessons[0]?.name ?? '';
    start.href = lessonAddress(next);
    start.textContent =
      next === lessons[0]?.name ? text('lessons.start') : text('lessons.continue', { title: lessonTitle(next) });
    list.replaceChildren(
      ...chapters.flatMap((chapter) => [
        element('h3', {}, textOf(`chapter.${chapter.name}`)),
        element('ol', { class: 'cards' }, ...chapter.lessons.map((lesson) => cardOf(lesson, done.has(lesson.name)))),
      ]),
    );
  };
  fill();
  return {
    root: element(
      'div',
      { class: 'lesson-list' },
      element('div', { class: 'row' }, start, summary, forget, ...(['claims', 'quorum'] as const).map(pageButton)),
      list,
    ),
    fill,
  };
};

const pageButton = (name: 'claims' | 'quorum'): HTMLElement => {
  const made = element('button', { type: 'button', 'data-choice': name }, text(`nav.${name}`));
  made.addEventListener('click', () => openSheet(name));
  return made;
};

const cardOf = (lesson: Lesson, isDone: boolean): HTMLElement =>
  element(
    'li',
    {},
    element(
      'a',
      { href: lessonAddress(lesson.name), class: isDone ? 'card taken' : 'card' },
      element('b', {}, `${lessons.indexOf(lesson) + 1}. ${lessonTitle(lesson.name)}`),
      element('span', {}, textOf(`lesson.${lesson.name}.about`)),
      ...(isDone ? [element('small', { class: 'good' }, `✓ ${text('lessons.done')}`)] : []),
    ),
  );
