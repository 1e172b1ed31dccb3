/** The start screen: a headline and four main choices, next to an animation of a lost write. */
import { lessons, scenarios } from '../../scenarios/index.ts';
import { element } from '../ui/dom.ts';
import { number, text } from '../texts/text.ts';

const MAIN = ['learn', 'sandbox', 'test', 'logs'] as const;
const FURTHER = ['look', 'explore', 'quorum'] as const;

export type WelcomeActions = Readonly<Record<(typeof MAIN | typeof FURTHER)[number], () => void>>;

export const welcome = (ways: WelcomeActions): readonly HTMLElement[] => {
  const way = (
    name: keyof WelcomeActions,
    look: string,
    ...content: readonly (HTMLElement | string)[]
  ): HTMLElement => {
    const made = element('button', { type: 'button', class: look, 'data-way': name }, ...content);
    made.addEventListener('click', () => ways[name]());
    return made;
  };
  return [
    element('h2', {}, text('welcome.line'), element('br'), element('span', { class: 'bad' }, text('welcome.punch'))),
    ...MAIN.map((name) =>
      way(
        name,
        'way',
        element('b', {}, text(`welcome.${name}`)),
        element('span', {}, text(`welcome.${name}.why`, { count: number(lessons.length) })),
      ),
    ),
    element(
      'p',
      { class: 'further' },
      ...FURTHER.map((name) => way(name, 'link', text(`welcome.${name}`, { count: number(scenarios.length) }))),
    ),
  ];
};
