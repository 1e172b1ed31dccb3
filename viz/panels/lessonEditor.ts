/** The editor for custom lessons: annotated moments of the displayed run, and a question. */
import { isOneFile } from '../ui/pages.ts';
import { button, element } from '../ui/dom.ts';
import {
  type CustomLesson,
  type CustomLessonStep,
  OPTIONS_MAX,
  STEPS_MAX,
  TEXT_MAX,
} from '../model/lessons/customLesson.ts';
import { number, text } from '../texts/text.ts';

export interface EditorEvents {
  /** Returns a lesson step for the current playback time, with the story's text for that moment. */
  here(): CustomLessonStep;
  seek(at: number): void;
  take(lesson: CustomLesson): void;
  link(lesson: CustomLesson): void;
  save(lesson: CustomLesson): void;
}

export class LessonEditor {
  readonly root: HTMLElement = element('div', { class: 'editor' });
  private readonly events: EditorEvents;
  private readonly title = element('input', { maxlength: '200', class: 'wide' });
  private readonly list = element('ol', {});
  private readonly question = element('textarea', { rows: '2', maxlength: String(TEXT_MAX) });
  private readonly options = element('textarea', { rows: '3', maxlength: String(TEXT_MAX) });
  private readonly reveal = element('textarea', { rows: '2', maxlength: String(TEXT_MAX) });
  private readonly answer = element('select');
  private readonly after = element('select');
  private readonly problem = element('p', { class: 'bad', role: 'alert' });
  private steps: readonly CustomLessonStep[] = [];

  constructor(events: EditorEvents) {
    this.events = events;
    const field = (says: Parameters<typeof text>[0], input: HTMLElement): HTMLElement =>
      element('label', { class: 'wide' }, text(says), input);
    const done = (
      says: 'own.take' | 'own.link' | 'own.save',
      then: (lesson: CustomLesson) => void,
    ): HTMLButtonElement =>
      button(text(says), text(says), () => {
        const lesson = this.read();
        if (lesson !== null) then(lesson);
      });
    const take = done('own.take', events.take);
    take.classList.add('primary');
    this.options.addEventListener('input', () => this.fillChoices());
    this.root.append(
      element('p', { class: 'quiet' }, text('own.about')),
      field('own.title', this.title),
      this.list,
      button(text('own.add'), text('own.add'), () => this.add()),
      element(
        'details',
        {},
        element('summary', {}, text('own.question')),
        field('own.asked', this.question),
        field('own.options', this.options),
        field('own.answer', this.answer),
        field('own.reveal', this.reveal),
        field('own.after', this.after),
      ),
      this.problem,
      element(
        'p',
        { class: 'row' },
        take,
        ...(isOneFile() ? [] : [done('own.link', events.link)]),
        done('own.save', events.save),
      ),
    );
    this.draw();
  }

  /** Loads an existing lesson for further editing. */
  load({ title, steps, question }: CustomLesson): void {
    this.title.value = title;
    this.steps = steps;
    this.question.value = question?.text ?? '';
    this.options.value = question?.options.join('\n') ?? '';
    this.reveal.value = question?.reveal ?? '';
    this.draw();
    this.answer.value = String(question?.answer ?? 0);
    this.after.value = String(question?.after ?? 0);
  }

  private add(): void {
    if (this.steps.length >= STEPS_MAX) return;
    const step = this.events.here();
    this.steps = [...this.steps, step].sort((left, right) => left.at - right.at);
    this.draw();
    this.list.querySelectorAll('textarea')[this.steps.indexOf(step)]?.focus();
  }

  private draw(): void {
    this.list.replaceChildren(
      ...this.steps.map((step, index) => {
        const time = text('report.seconds', { seconds: number(step.at / 1e6, 1) });
        const words = element('textarea', {
          rows: '2',
          maxlength: String(TEXT_MAX),
          'aria-label': text('own.words', { time }),
        });
        words.value = step.text;
        words.addEventListener('input', () => {
          this.steps = this.steps.with(index, { ...step, text: words.value });
        });
        return element(
          'li',
          {},
          button(time, text('own.show', { time }), () => this.events.seek(step.at)),
          words,
          button('✕', text('own.remove', { time }), () => {
            this.steps = this.steps.filter((_, place) => place !== index);
            this.draw();
          }),
        );
      }),
    );
    this.fillChoices();
  }

  private get answers(): readonly string[] {
    return this.options.value
      .split('\n')
      .map((option) => option.trim())
      .filter((option) => option !== '')
      .slice(0, OPTIONS_MAX);
  }

  private fillChoices(): void {
    const fill = (select: HTMLSelectElement, names: readonly string[]): void => {
      const { value } = select;
      select.replaceChildren(...names.map((name, place) => new Option(name, String(place))));
      if (Number(value) < names.length) select.value = value;
    };
    fill(this.answer, this.answers);
    fill(
      this.after,
      this.steps.map(({ at }) => text('report.seconds', { seconds: number(at / 1e6, 1) })),
    );
  }

  /** Reads the lesson from the form. If it is incomplete, shows the problem and returns null. */
  private read(): CustomLesson | null {
    const { answers, steps } = this;
    const asked = this.question.value.trim();
    const missing = steps.length === 0 ? 'own.noSteps' : asked !== '' && answers.length < 2 ? 'own.noOptions' : null;
    this.problem.textContent = missing === null ? '' : text(missing);
    return missing !== null
      ? null
      : {
          title: this.title.value.trim() || text('own.untitled'),
          steps,
          question:
            asked === ''
              ? null
              : {
                  after: Number(this.after.value),
                  text: asked,
                  options: answers,
                  answer: Number(this.answer.value),
                  reveal: this.reveal.value.trim(),
                },
        };
  }
}
