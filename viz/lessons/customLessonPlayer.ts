/** Plays a custom lesson step by step, hiding everything after its question until the student answers. */
import { button, element } from '../ui/dom.ts';
import type { CustomLesson } from '../model/lessons/customLesson.ts';
import type { Stage } from '../app/stage.ts';
import { number, text } from '../texts/text.ts';
import { gradedAnswer } from './lessonPanel.ts';
import { recalled, remember } from './lessonMemory.ts';
import { listenToRemote, selectedAnswer } from './remote.ts';
import { prefersReducedMotion } from '../app/playbackBar.ts';

const PLAY_SECONDS = 2.5;
const REVEALED = -1;

type CustomLessonScreen = { readonly kind: 'step'; readonly index: number } | { readonly kind: 'question' };

export class CustomLessonPlayer {
  private readonly lesson: CustomLesson;
  private readonly root: HTMLElement;
  private readonly stage: Stage;
  private readonly edit: () => void;
  private readonly screens: readonly CustomLessonScreen[];
  private at = 0;
  /** The index of the chosen answer: null while the question is open, or `REVEALED` if there was no prediction. */
  private answer: number | null = null;

  /** `edit` opens the lesson in the editor. */
  constructor(lesson: CustomLesson, root: HTMLElement, stage: Stage, edit: () => void) {
    this.lesson = lesson;
    this.root = root;
    this.stage = stage;
    this.edit = edit;
    this.screens = lesson.steps.flatMap((_, index): readonly CustomLessonScreen[] =>
      index === lesson.question?.after ? [{ kind: 'step', index }, { kind: 'question' }] : [{ kind: 'step', index }],
    );
  }

  start(): void {
    document.body.dataset['lesson'] = 'open';
    this.root.hidden = false;
    const { answer, at } = recalled();
    this.answer = answer === null ? null : Number(answer);
    this.cover();
    // A question has no time of its own, so its step is shown first.
    if (this.screens[at]?.kind === 'question') this.go(at - 1);
    this.go(at);
    listenToRemote((by) => {
      if (by === 1 && this.screens[this.at]?.kind === 'question' && this.answer === null) this.submitAnswer();
      else this.go(this.at + by);
    });
  }

  private submitAnswer(): void {
    this.answer = Number(selectedAnswer(this.root) ?? REVEALED);
    remember({ answer: String(this.answer) });
    this.cover();
    this.draw();
  }

  private get furthest(): number {
    const question = this.screens.findIndex(({ kind }) => kind === 'question');
    return question < 0 || this.answer !== null ? this.screens.length - 1 : question;
  }

  private cover(): void {
    const {
      lesson: { question, steps },
      stage,
    } = this;
    const last = question === null || this.answer !== null ? null : (steps[question.after]?.at ?? null);
    stage.player.limit = last ?? Infinity;
    document.body.toggleAttribute('data-covered', last !== null);
    stage.cover(last === null ? null : last + 1);
  }

  private go(at: number): void {
    const place = this.screens[at];
    if (place === undefined || at > this.furthest) return;
    this.at = at;
    remember({ at });
    if (place.kind === 'step')
      this.stage.player.playTo(
        this.lesson.steps[place.index]?.at ?? 0,
        prefersReducedMotion() ? 0 : PLAY_SECONDS,
        () => undefined,
      );
    this.draw();
  }

  private draw(): void {
    const { lesson, screens, at, root, furthest } = this;
    const place = screens[at];
    const move = (by: 1 | -1, says: 'lessons.backward' | 'lessons.forward'): HTMLButtonElement => {
      const made = button(text(says), text(says), () => this.go(at + by));
      made.disabled = at + by < 0 || at + by > furthest;
      return made;
    };
    const on = move(1, 'lessons.forward');
    on.classList.add('primary');
    const leave = element('a', { href: location.pathname }, text('lessons.leave'));
    root.replaceChildren(
      element(
        'header',
        {},
        element('p', { class: 'quiet' }, text('own.label')),
        element('h2', {}, lesson.title),
        leave,
      ),
      element(
        'nav',
        { 'aria-label': text('lessons.title') },
        element(
          'ol',
          { class: 'places' },
          ...screens.map((screen, index) => {
            const label = screen.kind === 'question' ? '?' : String(screen.index + 1);
            const made = button(
              label,
              screen.kind === 'question'
                ? text('lessons.predict')
                : text('lessons.step', { number: label, all: lesson.steps.length }),
              () => this.go(index),
            );
            made.disabled = index > furthest;
            if (index === at) made.setAttribute('aria-current', 'step');
            return element('li', {}, made);
          }),
        ),
      ),
      element(
        'div',
        { class: 'narration', 'aria-live': 'polite' },
        ...(place?.kind === 'question' ? this.question() : this.step(place?.index ?? 0)),
      ),
      element(
        'p',
        { class: 'moves' },
        move(-1, 'lessons.backward'),
        on,
        ...(at === screens.length - 1 && (lesson.question === null || this.answer !== null)
          ? [button(text('own.edit'), text('own.edit'), this.edit)]
          : []),
      ),
    );
  }

  private step(index: number): readonly HTMLElement[] {
    const step = this.lesson.steps[index];
    return step === undefined
      ? []
      : [
          element(
            'p',
            { class: 'own' },
            element('b', {}, text('report.seconds', { seconds: number(step.at / 1e6, 1) })),
            ` ${step.text}`,
          ),
        ];
  }

  private question(): readonly HTMLElement[] {
    const { question } = this.lesson;
    if (question === null) return [];
    const { options, answer: right, reveal, text: asked } = question;
    if (this.answer !== null) {
      const graded = gradedAnswer(options[this.answer] ?? null, options[right] ?? '');
      return [element('p', {}, asked), ...graded, element('p', { class: 'own' }, reveal)];
    }
    const form = element(
      'form',
      { class: 'prediction' },
      element(
        'fieldset',
        {},
        element('legend', {}, asked),
        ...options.map((option, index) =>
          element(
            'label',
            {},
            element('input', { type: 'radio', name: 'own', value: String(index), required: '' }),
            option,
          ),
        ),
      ),
      element('p', { class: 'quiet' }, text('lessons.covered')),
      element('button', { type: 'submit' }, text('lessons.answer')),
    );
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.submitAnswer();
    });
    return [form];
  }
}
