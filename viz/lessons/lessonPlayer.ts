/**
 * Plays a lesson in the web UI. It opens the run, steps through its events, and hides everything after the question
 * until the student answers. It then shows run B (the same seed with one change) and the student's task. Some
 * lessons have a closing screen after that.
 *
 * Invariants: nothing after the question's event is shown, played or opened until the student has answered. In the
 * task, time passes only when the student plays the run, and every action happens at the task's own time.
 */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { LESSON_EXHIBITS } from '../../scenarios/catalog/lessons/exhibits.ts';
import { type Lesson, type LessonDiagram, stagedScenario } from '../../scenarios/catalog/lessons/lesson.ts';
import { ExhibitView } from './exhibitView.ts';
import { lessons } from '../../scenarios/catalog/lessons/index.ts';
import { lessonAddress } from './lessonList.ts';
import { listenToRemote, selectedAnswer } from './remote.ts';
import { shuffled } from './shuffled.ts';
import type { LessonProgress } from './lessonProgress.ts';
import type { FoundAnchor } from '../model/anchors.ts';
import type { ForkChange, RunView } from '../model/runStore.ts';
import { type LessonScreen, type PanelEvents, type TaskFeedback, lessonPanel, say } from './lessonPanel.ts';
import { LESSON_TASKS, type LessonTask } from '../../scenarios/catalog/lessons/tasks.ts';
import type { Stage } from '../app/stage.ts';
import type { Session } from '../app/session.ts';
import { type Attempt, blocksHint, gradeTask, nextActionAt, taskScenario } from '../model/lessons/lessonTask.ts';
import { recalled, remember } from './lessonMemory.ts';
import { type TaskSource, TaskTrials } from './taskTrials.ts';
import { text } from '../texts/text.ts';
import { type PlaybackSegment, playbackSegments } from './playbackSegments.ts';
import { prefersReducedMotion } from '../app/playbackBar.ts';

/** The introduction shows the deployment this long before the first step. */
const INTRO_MICROS = 500_000;
const WATCH_SECONDS = 6;
const USUAL_DIAGRAM: LessonDiagram = { shows: ['writes'] };

export class LessonPlayer {
  private readonly lesson: Lesson;
  private readonly root: HTMLElement;
  private readonly stage: Stage;
  private readonly session: Session;
  private readonly progress: LessonProgress;
  private readonly screens: readonly LessonScreen[];
  private readonly options: readonly string[];
  private readonly finished: () => void;
  private readonly exhibit: ExhibitView;
  private a: RunView | null = null;
  private anchors: readonly (FoundAnchor | null)[] = [];
  private b: RunView | null = null;
  private answer: string | null = null;
  /** The attempt that is displayed, or null outside the task. */
  private attempt: Attempt | null = null;
  private feedback: TaskFeedback | null = null;
  private trials: TaskTrials | null = null;
  private isFullView = new URLSearchParams(location.search).has('full');
  private at = 0;

  /** `finished` is called when the student completes the lesson. */
  constructor(
    lesson: Lesson,
    root: HTMLElement,
    stage: Stage,
    session: Session,
    progress: LessonProgress,
    finished: () => void,
  ) {
    this.lesson = lesson;
    this.root = root;
    this.stage = stage;
    this.session = session;
    this.progress = progress;
    this.finished = finished;
    this.exhibit = new ExhibitView(stage.client);
    this.screens = screensOf(lesson);
    this.options = shuffled(lesson.prediction.options);
  }

  /** Opens the lesson's run and starts the lesson. Rejects with the worker's error. */
  async start(): Promise<void> {
    const { client } = this.stage;
    const { scenario, staged, seed, steps, diagram = USUAL_DIAGRAM } = this.lesson;
    // Hide the whole run until the time of the question is known.
    this.stage.cover(0);
    document.body.dataset['lesson'] = 'opening';
    document.body.dataset['covered'] = '';
    this.stage.boardPlayer.diagram = diagram;
    this.root.hidden = false;
    this.draw();
    const a = await (staged === undefined
      ? client.ask('open', { scenario: scenario.name, seed })
      : this.openScenario(staged));
    this.anchors = await client.ask('anchors', { run: a.id, anchors: steps.map(({ when }) => when) });
    this.a = a;
    this.stage.onShown = (run, changes) => this.judge({ run, changes });
    const at = this.readAddress();
    this.cover();
    this.show(a);
    this.go(at);
    listenToRemote((by) => this.step(by));
    document.body.dataset['lesson'] = 'open';
  }

  private openScenario(scenario: Lesson['scenario']): Promise<RunView> {
    const { name } = scenario;
    return this.stage.client.ask('openText', { name, text: JSON.stringify(scenario), seed: this.lesson.seed });
  }

  /** Returns the step in the URL. If that step comes after the question, the answer is revealed. */
  private readAddress(): number {
    const step = Number(new URLSearchParams(location.search).get('step'));
    const at = this.screens[step] === undefined ? 0 : step;
    this.answer = recalled().answer ?? (at > this.furthest ? '' : null);
    return at;
  }

  /** Writes the current step to the URL, and remembers the answer. */
  private writeAddress(): void {
    const address = new URL(location.href);
    if (this.at === 0) address.searchParams.delete('step');
    else address.searchParams.set('step', String(this.at));
    if (this.isFullView) address.searchParams.set('full', '1');
    else address.searchParams.delete('full');
    remember({ answer: this.answer }, address);
  }

  /**
   * Moves to the previous or next step, or to the adjacent lesson at either end. At the question, moving forward
   * submits the selected answer or reveals the correct one.
   */
  private step(by: 1 | -1): void {
    const { screens, at } = this;
    if (by === 1 && screens[at]?.kind === 'question' && this.answer === null)
      this.submitAnswer(selectedAnswer(this.root) ?? '');
    else if (screens[at + by] !== undefined) this.go(at + by);
    else {
      const other = lessons[lessons.indexOf(this.lesson) + by];
      if (other !== undefined) location.assign(lessonAddress(other.name));
    }
  }

  private submitAnswer(answer: string): void {
    this.answer = answer;
    this.writeAddress();
    this.cover();
    this.draw();
  }

  private get furthest(): number {
    if (this.a === null) return 0;
    return this.answer === null ? this.screens.findIndex(({ kind }) => kind === 'question') : this.screens.length - 1;
  }

  private show(run: RunView): void {
    // The session is ahead of the stage while an attempt is being restored.
    if (this.stage.current()?.id !== run.id || this.session.current?.view.id !== run.id) this.stage.show(run);
  }

  private cover(): void {
    const { player } = this.stage;
    const last = this.timeOf(this.lesson.prediction.after);
    player.limit = this.answer === null ? last : Infinity;
    if (this.answer === null) document.body.dataset['covered'] = '';
    else delete document.body.dataset['covered'];
    this.stage.cover(this.answer === null ? last + 1 : null);
  }

  /** Shows a screen. If it is the task, it continues after `changes`, by default the student's actions so far. */
  private go(at: number, changes: readonly ForkChange[] = recalled().changes): void {
    const place = this.screens[at];
    if (this.a === null || place === undefined || at > this.furthest) return;
    this.at = at;
    this.attempt = null;
    this.feedback = null;
    this.stage.taskTime = null;
    this.writeAddress();
    if (this.stage.timeline.evidence !== null) this.stage.isFull = false;
    this.stage.timeline.showWhole();
    const told = this.screens[place.kind === 'question' ? at - 1 : at];
    this.stage.boardPlayer.feature(told?.kind === 'step' ? (this.anchors[told.index]?.messages ?? []) : []);
    this.stage.compare([]);
    if (document.body.hasAttribute('data-task')) this.stage.dock.show('story');
    document.body.toggleAttribute('data-task', place.kind === 'task');
    const { report } = this;
    const step = told?.kind === 'step' ? this.lesson.steps[told.index]?.key : undefined;
    const exhibit = LESSON_EXHIBITS[this.lesson.name]?.[step ?? place.kind];
    this.exhibit.show(exhibit, this.a.id, this.timeOf(step ?? '')).catch(report);
    document.body.toggleAttribute('data-closing', place.kind === 'closing');
    if (place.kind !== 'task') this.show(this.a);
    if (place.kind === 'step') this.playTo(place.index);
    else if (place.kind === 'question') this.stage.pauseAt(this.timeOf(this.lesson.prediction.after));
    else if (place.kind === 'compare') this.compare().catch(report);
    else if (place.kind === 'task') this.beginTask(changes).catch(report);
    else {
      this.stage.timeline.highlight([]);
      this.stage.pauseAt(Math.max(0, (this.anchors[0]?.at ?? 0) - INTRO_MICROS));
    }
    this.draw();
  }

  private timeOf(key: string): number {
    return this.anchors[this.lesson.steps.findIndex((step) => step.key === key)]?.at ?? 0;
  }

  private readonly report = (error: unknown): void =>
    this.stage.say(error instanceof Error ? error.message : String(error));

  private async beginTask(changes: readonly ForkChange[]): Promise<void> {
    const { lesson, at, session, stage } = this;
    const task = LESSON_TASKS[lesson.name];
    if (task === undefined) return;
    const scenario = taskScenario(lesson, task);
    const source: TaskSource = { kind: 'text', name: scenario.name, text: JSON.stringify(scenario), seed: lesson.seed };
    this.trials ??= new TaskTrials(source);
    let run = await session.open(source);
    for (const change of changes) {
      if (this.at !== at) return;
      run = (await session.fork(change, session.note(run))).view;
    }
    if (this.at !== at) return;
    stage.show(run);
    stage.pauseAt(nextActionAt(this.timeOf(task.from), changes));
  }

  private judge(attempt: Attempt): void {
    const task = LESSON_TASKS[this.lesson.name];
    if (task === undefined || this.trials === null || this.screens[this.at]?.kind !== 'task') return;
    this.attempt = attempt;
    this.stage.taskTime = nextActionAt(this.timeOf(task.from), attempt.changes);
    remember({ changes: attempt.changes });
    this.tell(attempt, null);
    this.assess(task, attempt, this.trials).catch(this.report);
  }

  /** Shows the grade, and then the hint once it is known whether the attempt is in its way. */
  private async assess(task: LessonTask, attempt: Attempt, trials: TaskTrials): Promise<void> {
    const result = await gradeTask(task, attempt, trials);
    this.tell(attempt, { ...result, isBlocking: null });
    if (attempt !== this.attempt || result.grade === 'open' || result.grade === 'solved') return;
    this.tell(attempt, { ...result, isBlocking: await blocksHint(task, attempt, this.timeOf(task.from), trials) });
  }

  private tell(attempt: Attempt, feedback: TaskFeedback | null): void {
    if (attempt !== this.attempt) return;
    this.feedback = feedback;
    this.draw();
    this.root.querySelector('.hint, [data-grade=solved]')?.scrollIntoView({ block: 'nearest' });
  }

  private watch(): void {
    const end = (this.stage.current()?.recoveryAt ?? 0) - 1;
    this.stage.player.playTo(end, prefersReducedMotion() ? 0 : WATCH_SECONDS, () => undefined);
  }

  private playTo(index: number): void {
    const anchor = this.anchors[index];
    const step = this.lesson.steps[index];
    if (anchor === undefined || anchor === null || step === undefined) return;
    const { player } = this.stage;
    this.stage.timeline.highlight([anchor.node, ...(step.about ?? [])]);
    const play = ([leg, ...later]: readonly PlaybackSegment[]): void =>
      leg === undefined
        ? this.open()
        : player.playTo(leg.at, prefersReducedMotion() ? 0 : leg.seconds, () => play(later));
    // Only a lesson with a scripted client has few enough messages to follow each.
    const isScripted = stagedScenario(this.lesson).workload.outside !== undefined;
    const flights = isScripted ? [...(this.a?.board.flights ?? []), ...(anchor.messages ?? [])] : [];
    play(playbackSegments(flights, player.now, anchor.at));
  }

  private open(isAsked = false): void {
    const place = this.screens[this.at];
    const anchor = place?.kind === 'step' ? this.anchors[place.index] : null;
    if (anchor === undefined || anchor === null) return;
    void this.stage.selection.openRecord(anchor.row, isAsked ? 'seek' : 'stay');
  }

  private async compare(): Promise<void> {
    const { a, at, lesson } = this;
    const { change } = lesson;
    if (a === null) return;
    if (this.b === null) {
      this.b = await (change.kind === 'variant'
        ? this.openScenario(change.scenario)
        : this.stage.client.ask('fork', { parent: a.id, change }));
      this.progress.finish(lesson.name);
      this.finished();
    }
    if (this.at !== at) return;
    const changed = say(lesson, 'variant') || (change.kind === 'setting' ? `${change.directive} ${change.value}` : '');
    const moment = lesson.compareAtMs * MICROS_PER_MS;
    this.stage.compare([
      { letter: 'A', name: text('lessons.original'), view: a, described: { at: moment, text: say(lesson, 'a') } },
      { letter: 'B', name: changed, view: this.b, described: { at: moment, text: say(lesson, 'b') } },
    ]);
    this.stage.pauseAt(moment);
    this.draw();
  }

  private toggleFullView(): void {
    this.isFullView = !this.isFullView;
    this.stage.isFull = false;
    this.stage.dock.show('story');
    this.writeAddress();
    this.draw();
    this.root.querySelector<HTMLElement>('#full-view')?.focus();
  }

  private draw(): void {
    const { a, lesson, options, screens: places, at, furthest, answer, b, feedback, isFullView, root } = this;
    document.body.toggleAttribute('data-plain', !isFullView);
    const place = places[at];
    const anchor = place?.kind === 'step' ? this.anchors[place.index] : null;
    const hadFocus = root.contains(document.activeElement);
    const events: PanelEvents = {
      go: (next) => this.go(next),
      answered: (option) => this.submitAnswer(option),
      open: () => this.open(true),
      watch: () => this.watch(),
      restart: () => this.go(at, []),
      toggleFullView: () => this.toggleFullView(),
    };
    root.replaceChildren(
      ...lessonPanel(
        { lesson, options, places, at, furthest, anchor: anchor ?? null, answer, a, b, feedback, isFullView },
        events,
      ),
    );
    if (hadFocus)
      root
        .querySelector<HTMLElement>('.prediction input, .moves button.primary:not([hidden]), .moves a')
        ?.focus({ preventScroll: true });
    if (hadFocus && !root.contains(document.activeElement)) root.querySelector('h2')?.focus();
  }
}

const screensOf = ({ name, steps, prediction }: Lesson): readonly LessonScreen[] => [
  { kind: 'intro' },
  ...steps.flatMap(({ key }, index): readonly LessonScreen[] =>
    key === prediction.after ? [{ kind: 'step', index }, { kind: 'question' }] : [{ kind: 'step', index }],
  ),
  { kind: 'compare' },
  { kind: 'task' },
  ...(LESSON_EXHIBITS[name]?.['closing'] === undefined ? [] : [{ kind: 'closing' } as const]),
];
