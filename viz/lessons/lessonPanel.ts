/**
 * Renders a lesson's panel: the navigation, narration, question and comparison. It only draws the given state and
 * reports clicks; `LessonPlayer` controls the flow.
 */
import { lessons } from '../../scenarios/catalog/lessons/index.ts';
import type { Lesson } from '../../scenarios/catalog/lessons/lesson.ts';
import { button, element, linkButton } from '../ui/dom.ts';
import type { FoundAnchor } from '../model/anchors.ts';
import type { Flight } from '../model/story/flights.ts';
import type { TaskResult } from '../model/lessons/lessonTask.ts';
import type { RunView } from '../model/runStore.ts';
import { lessonsEnglish } from '../texts/lessonsEnglish.ts';
import { lessonsKorean } from '../texts/lessonsKorean.ts';
import { language, number, text } from '../texts/text.ts';
import { lessonAddress, lessonTitle } from './lessonList.ts';
import { unbroken } from '../board/statusRows.ts';
import { attemptTable, comparisonTable } from './figureTables.ts';

/** A screen of a lesson. Screens appear in this order, except that the question follows one of the steps. */
export type LessonScreen =
  | { readonly kind: 'intro' }
  | { readonly kind: 'step'; readonly index: number }
  | { readonly kind: 'question' }
  | { readonly kind: 'compare' }
  | { readonly kind: 'task' }
  | { readonly kind: 'closing' };

/** What the student is told about an attempt at the task. */
export interface TaskFeedback extends TaskResult {
  /** Whether the attempt must be undone before the hint can work, or null while that is not known. */
  readonly isBlocking: boolean | null;
}

export interface PanelState {
  readonly lesson: Lesson;
  /** The answers, in the order in which they are shown. */
  readonly options: readonly string[];
  readonly places: readonly LessonScreen[];
  readonly at: number;
  /** The index of the furthest screen that the student may open. */
  readonly furthest: number;
  /** The current step's position in the run, or null if there is none or it is not known yet. */
  readonly anchor: FoundAnchor | null;
  /** The student's answer: null while the question is open, or empty if it was revealed without a prediction. */
  readonly answer: string | null;
  /** The lesson's main run, or null while it is being computed and only the introduction is available. */
  readonly a: RunView | null;
  /** The run with the lesson's one change, or null until it has been computed. */
  readonly b: RunView | null;
  /** Null until the task's run has been graded. */
  readonly feedback: TaskFeedback | null;
  /** Whether the timeline and the tabs are shown beside the diagram. */
  readonly isFullView: boolean;
}

export interface PanelEvents {
  go(place: number): void;
  answered(option: string): void;
  /** Opens the trace records of the current step. */
  open(): void;
  /** Plays the task's run to its end. */
  watch(): void;
  /** Undoes the student's actions in the task. */
  restart(): void;
  toggleFullView(): void;
}

const NARRATION: Readonly<Record<string, string>> = language === 'ko' ? lessonsKorean : lessonsEnglish;

/** Messages up to this length fit in their diagram label, so the panel does not repeat them. */
const LABEL_LENGTH = 12;

/** Returns one of a lesson's texts, such as `intro` or `step.kill`. */
export const say = (lesson: Lesson, part: string): string => unbroken(NARRATION[`lesson.${lesson.name}.${part}`] ?? '');

export const lessonPanel = (state: PanelState, events: PanelEvents): readonly HTMLElement[] => {
  const { lesson } = state;
  const ordinal = lessons.indexOf(lesson) + 1;
  const fullView = linkButton(text(state.isFullView ? 'lessons.plainView' : 'lessons.fullView'), events.toggleFullView);
  fullView.id = 'full-view';
  return [
    element(
      'header',
      {},
      element('p', { class: 'quiet' }, text('lessons.number', { number: ordinal, all: lessons.length })),
      element('h2', { tabindex: '-1' }, lessonTitle(lesson.name)),
      fullView,
      element('a', { href: lessonAddress(null) }, text('lessons.leave')),
    ),
    screensBar(state, events),
    element('div', { class: 'narration', 'aria-live': 'polite' }, ...screenBody(state, events)),
    movesBar(state, events),
  ];
};

const screenLabel = (place: LessonScreen): string => {
  switch (place.kind) {
    case 'intro':
      return text('lessons.setup');
    case 'step':
      return String(place.index + 1);
    case 'question':
      return text('lessons.predict');
    case 'compare':
      return text('lessons.compare');
    case 'task':
      return text('task.title');
    case 'closing':
      return text('lessons.closing');
  }
};

const screenName = ({ lesson }: PanelState, place: LessonScreen): string =>
  place.kind === 'step'
    ? text('lessons.step', { number: place.index + 1, all: lesson.steps.length })
    : screenLabel(place);

const screensBar = (state: PanelState, events: PanelEvents): HTMLElement =>
  element(
    'nav',
    { 'aria-label': text('lessons.title') },
    element(
      'ol',
      { class: 'places' },
      ...state.places.map((place, index) => {
        const made = button(screenLabel(place), screenName(state, place), () => events.go(index));
        made.dataset['kind'] = place.kind;
        made.disabled = index > state.furthest;
        if (index === state.at) made.setAttribute('aria-current', 'step');
        return element('li', {}, made);
      }),
    ),
  );

const screenBody = (state: PanelState, events: PanelEvents): readonly HTMLElement[] => {
  const { lesson } = state;
  const place = state.places[state.at];
  switch (place?.kind) {
    case 'step':
      return [stepBody(state, place.index, events), ...messageBody(state.anchor?.messages ?? [])];
    case 'question':
      return questionBody(state, events);
    case 'compare':
      return compareBody(state);
    case 'task':
      return taskBody(state, events);
    default:
      return [element('p', {}, say(lesson, place?.kind ?? 'intro'))];
  }
};

const stepBody = ({ lesson, anchor, isFullView }: PanelState, index: number, events: PanelEvents): HTMLElement => {
  const why = linkButton(text('lessons.why'), () => events.open());
  return element(
    'p',
    {},
    ...(anchor === null
      ? []
      : [element('b', {}, text('lessons.stepAt', { seconds: number(anchor.at / 1e6, 3) })), ' ']),
    say(lesson, `step.${lesson.steps[index]?.key ?? ''}`),
    ...(isFullView ? [' ', why] : []),
  );
};

/** Renders the full text of the step's message, which may not fit in the diagram. */
const messageBody = (messages: readonly Flight[]): readonly HTMLElement[] => {
  const [first] = messages;
  if (first === undefined || first.text.length <= LABEL_LENGTH) return [];
  const receivers = messages
    .map(({ to }) => to)
    .sort()
    .join(', ');
  return [element('p', { class: 'sent' }, `${first.from} → ${receivers}: `, element('code', {}, first.text))];
};

const questionBody = (state: PanelState, events: PanelEvents): readonly HTMLElement[] => {
  const { lesson, answer } = state;
  if (answer !== null) return answeredBody(lesson, answer);
  const problem = element('p', { role: 'alert', class: 'bad' });
  const form = element(
    'form',
    { class: 'prediction', id: 'prediction' },
    element(
      'fieldset',
      {},
      element('legend', {}, say(lesson, 'question')),
      ...state.options.map((option) =>
        element(
          'label',
          {},
          element('input', { type: 'radio', name: 'prediction', value: option }),
          say(lesson, `option.${option}`),
        ),
      ),
    ),
    element('p', { class: 'quiet covered' }, text('lessons.covered')),
    problem,
  );
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const chosen = new FormData(form).get('prediction');
    if (typeof chosen === 'string') events.answered(chosen);
    else problem.textContent = text('lessons.chooseFirst');
  });
  return [form];
};

const answeredBody = (lesson: Lesson, answer: string): readonly HTMLElement[] => [
  element('p', {}, say(lesson, 'question')),
  ...gradedAnswer(
    answer === '' ? null : say(lesson, `option.${answer}`),
    say(lesson, `option.${lesson.prediction.answer}`),
  ),
  element('p', {}, say(lesson, 'reveal')),
];

/** Renders the graded answer, with the correct answer in green. `given` is null if the student made no prediction. */
export const gradedAnswer = (given: string | null, right: string): readonly HTMLElement[] => [
  ...(given === null || given === right
    ? []
    : [element('p', { class: 'warn' }, text('lessons.wrong', { answer: given }))]),
  element('p', { class: 'good verdict' }, text(given === right ? 'lessons.right' : 'lessons.shown', { answer: right })),
];

const compareBody = ({ lesson, a, b }: PanelState): readonly HTMLElement[] => [
  element('p', {}, say(lesson, 'change')),
  ...(a === null || b === null
    ? [element('p', { role: 'status' }, text('lessons.comparing'))]
    : [comparisonTable(lesson, a, b), element('p', { class: 'conclusion' }, say(lesson, 'conclusion'))]),
];

const GRADE_TONES = { open: 'quiet', missed: 'warn', otherMeans: 'warn', solved: 'good' } as const;

const hintOf = (lesson: Lesson, isBlocking: boolean | null): HTMLElement =>
  isBlocking === null
    ? element('p', { role: 'status' }, text('page.running'))
    : element(
        'p',
        { class: 'hint' },
        text(isBlocking ? 'task.hintAfresh' : 'task.hint', { hint: say(lesson, 'hint') }),
      );

const taskBody = ({ lesson, feedback }: PanelState, events: PanelEvents): readonly HTMLElement[] => {
  const task = element('p', {}, say(lesson, 'task'));
  if (feedback === null) return [task, element('p', { role: 'status' }, text('page.running'))];
  const { grade, goals, isBlocking } = feedback;
  const graded = element('p', { class: `grade ${GRADE_TONES[grade]}`, 'data-grade': grade }, text(`task.${grade}`));
  if (grade === 'open') return [task, graded];
  return [
    task,
    graded,
    ...(grade === 'missed' ? [attemptTable(goals)] : []),
    ...(grade === 'solved' ? [] : [hintOf(lesson, isBlocking)]),
    element(
      'p',
      { class: 'row' },
      button(text('task.watch'), text('task.watch'), () => events.watch()),
      button(text('task.again'), text('task.again'), () => events.restart()),
    ),
  ];
};

const movesBar = (state: PanelState, events: PanelEvents): HTMLElement => {
  const { lesson, at, furthest, places } = state;
  const back = button(text('lessons.backward'), text('lessons.backward'), () => events.go(at - 1));
  back.disabled = at === 0;
  const on = button(text('lessons.forward'), text('lessons.forward'), () => events.go(at + 1));
  on.classList.add('primary');
  on.disabled = at >= furthest;
  const isAsking = places[at]?.kind === 'question' && state.answer === null;
  on.hidden = at === places.length - 1 || isAsking;
  const submit = element('button', { type: 'submit', form: 'prediction', class: 'primary' }, text('lessons.answer'));
  const next = lessons[lessons.indexOf(lesson) + 1];
  const after =
    at < places.length - 1
      ? []
      : [
          next === undefined
            ? element('p', { class: 'good' }, text('lessons.last'))
            : element(
                'a',
                { href: lessonAddress(next.name), class: 'next' },
                text('lessons.next', { title: lessonTitle(next.name) }),
              ),
        ];
  return element('p', { class: 'moves' }, back, isAsking ? submit : on, ...after);
};
