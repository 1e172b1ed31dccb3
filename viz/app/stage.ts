/**
 * The main view of a run: the diagram and the timeline, which share a playback time, and the dock's panels about the
 * run. Tools and lessons control it and are notified of user actions.
 */
import type { ComparedRun } from '../board/comparedRunView.ts';
import type { BoardSource } from '../model/story/boardState.ts';
import type { Dock } from './dock.ts';
import { element, find } from '../ui/dom.ts';
import type { ForkChange, RunView } from '../model/runStore.ts';
import { showReport } from './reportView.ts';
import { besideNode } from '../panels/menu.ts';
import { BoardPlayer, momentAt } from './boardPlayer.ts';
import type { Session } from './session.ts';
import { type RunBranch, changeText } from '../panels/forkTree.ts';
import { errorText, loadLocalizer } from '../texts/localizer.ts';
import { language, text } from '../texts/text.ts';
import type { RunStoreClient } from '../worker/runStoreClient.ts';
import { TopBar } from './topBar.ts';
import { PlaybackBar } from './playbackBar.ts';
import type { Hit } from '../timeline/hit.ts';
import { commandsFor, nodePanel } from '../panels/inspector.ts';
import { ledgerPanel } from '../panels/ledgerTable.ts';
import { Overview } from '../timeline/overview.ts';
import { type Pace, paceOf } from '../timeline/pace.ts';
import { Player } from '../timeline/player.ts';
import { SlotField } from '../panels/slotField.ts';
import { StoryPanel } from '../panels/storyPanel.ts';
import { forkTitle } from '../ui/storyWords.ts';
import { type TimeMode, timesOf } from '../timeline/timeMap.ts';
import { Timeline } from '../timeline/timeline.ts';
import { Selection } from './selection.ts';
import { type RangeEvents, RangePanel } from '../panels/rangePanel.ts';

export interface StageListener {
  /** Called when another run is shown. */
  onRunShown(run: RunView): void;
  /** Called when the playback time, the visible range or the selection changes. */
  moved(): void;
  /** Opens the context menu at the window coordinates `x` and `y`. */
  openMenu(hit: Hit, x: number, y: number): void;
}

const NO_LISTENER: StageListener = { onRunShown: () => undefined, moved: () => undefined, openMenu: () => undefined };

export class Stage {
  readonly client: RunStoreClient;
  readonly dock: Dock;
  readonly player: Player;
  readonly timeline: Timeline;
  readonly selection: Selection;
  readonly top: TopBar = new TopBar();
  readonly transport: PlaybackBar;
  readonly storyPanel: StoryPanel;
  /**
   * The toolbar field that selects the cluster slot whose owner is shown. `modes` selects the timeline's time scale.
   */
  readonly slots: SlotField = new SlotField(() => void this.showSlotOwners());
  readonly modes: HTMLSelectElement = element(
    'select',
    { id: 'mode', 'aria-label': text('control.timeScale') },
    new Option(text('control.real'), 'real'),
    new Option(text('control.warped'), 'warped'),
    new Option(text('control.steps'), 'steps'),
  );
  listener: StageListener = NO_LISTENER;
  /** Called for each run that is shown, with all the changes that forks have made to it. */
  onShown: (run: RunView, changes: readonly ForkChange[]) => void = () => undefined;
  /** While a lesson's task waits for the student, the time of the next action, whatever time is displayed. */
  taskTime: number | null = null;
  /** Called just before a node is shown in the node panel. */
  onInspected: (name: string) => void = () => undefined;
  private readonly session: Session;
  readonly boardPlayer: BoardPlayer;
  private readonly overview: Overview;
  readonly range: RangePanel;
  private readonly node = element('section', { id: 'node', 'aria-live': 'polite', 'aria-label': text('dock.node') });
  private readonly ledger = element('details', { id: 'ledger' });
  private readonly report = find('report', HTMLElement);
  private readonly status = find('status', HTMLParagraphElement);
  private readonly full = find('full', HTMLButtonElement);
  private run: RunView | null = null;

  constructor(client: RunStoreClient, session: Session, dock: Dock) {
    this.client = client;
    this.session = session;
    this.dock = dock;
    this.selection = new Selection(this);
    dock.panel('node').append(this.node);
    dock.panel('story').append(this.ledger);
    this.player = new Player((at) => {
      this.renderAt(at);
      this.moved();
    });
    this.transport = new PlaybackBar(find('transport', HTMLElement), this.player);
    this.storyPanel = new StoryPanel(find('story', HTMLElement), {
      go: (moment) => this.transport.go(moment),
      explain: (moment) => void this.selection.explainMoment(moment),
    });
    this.boardPlayer = new BoardPlayer({
      pause: () => this.player.pause(),
      chosen: (name) => this.onNodeSelected(name),
      menu: (lane, x, y) => this.listener.openMenu({ row: null, lane, at: this.player.now, text: '' }, x, y),
    });
    this.modes.addEventListener('change', () => this.timeline.setMode(this.mode));
    this.overview = new Overview(find('overview', HTMLElement), (at) => this.player.seek(at));
    this.timeline = new Timeline(find('timeline', HTMLElement), client, {
      chosen: ({ row, at }) => (row === null ? this.pauseAt(at) : void this.selection.explain(row)),
      named: (node) => void this.ask(node, this.player.now),
      scrubbed: (at) => this.pauseAt(at),
      menu: (hit, x, y) => this.listener.openMenu(hit, x, y),
      moved: () => this.moved(),
    });
    this.range = new RangePanel(find('range', HTMLDetailsElement), {
      wanted: () => this.rangeInView(),
      read: (request) => session.ask((run) => client.ask('range', { run, request })),
      search: (query) => session.ask((run) => client.ask('search', { run, text: query })),
      go: (row) => void this.selection.openRecord(row),
    });
    for (const made of [this.full, this.transport.view])
      made.addEventListener('click', () => (this.isFull = !this.isFull));
  }

  /** Returns the displayed run, or null if there is none yet. */
  current(): RunView | null {
    return this.run;
  }

  /** Whether the timeline has the full height, replacing the diagram and listing messages and logs. */
  get isFull(): boolean {
    return document.body.hasAttribute('data-timeline');
  }

  set isFull(isFull: boolean) {
    document.body.toggleAttribute('data-timeline', isFull);
    this.full.setAttribute('aria-pressed', String(isFull));
    this.moved();
  }

  show(run: RunView): void {
    if (this.timeline.evidence !== null) this.isFull = false;
    this.run = run;
    const isFailedTest = run.test?.failure !== undefined;
    document.body.toggleAttribute('data-test', isFailedTest);
    delete document.body.dataset['first'];
    this.player.isLooping = false;
    this.timeline.show(run);
    this.play(run);
    this.slots.show(isCluster(run));
    if (this.slots.slot !== 0) void this.showSlotOwners();
    this.overview.show(run);
    this.selection.reset(run);
    this.range.reset(run.report.actions !== undefined);
    this.node.replaceChildren(element('p', { class: 'quiet' }, text('node.choose')));
    this.ledger.replaceChildren(
      ...ledgerPanel(run, (loss) => void this.selection.openEvidence(`loss-${run.operations.losses.indexOf(loss)}`)),
    );
    this.listener.onRunShown(run);
    const { current: branch, source } = this.session;
    const changes = changesOf(branch).map(changeText).join(' + ');
    this.top.show({
      report: run.report,
      file: source?.kind === 'text' ? source.name : null,
      test: run.test?.name,
      changes,
      planted: run.planted,
      forkTitle: forkTitle(run.board.story, changes),
      open: isFailedTest ? ({ mark }) => void this.selection.openMark(mark) : undefined,
    });
    showReport(this.report, run.report, branch?.parent === null && source?.kind === 'named');
    const failure = run.evidence.find(({ isFailure }) => isFailure);
    if (failure !== undefined && !document.body.hasAttribute('data-lesson'))
      void this.selection.openEvidence(failure.key);
    this.onShown(run, changesOf(branch));
  }

  /** Shows these runs side by side on a shared clock. An empty list restores the current run. */
  compare(runs: readonly ComparedRun[]): void {
    this.boardPlayer.compare(runs);
    this.renderAt(this.player.now);
  }

  /** Loads a run into the diagram, the story and the playback bar, positioned at its first moment. */
  play(recorded: BoardSource, pace: Pace = paceOf(recorded.board.story, recorded.endAt)): void {
    const {
      endAt,
      board: { story },
    } = recorded;
    document.body.dataset['shown'] = this.run === null ? 'recorded' : 'run';
    // Disable clicks while the start screen plays its pre-recorded run.
    find('whiteboard', HTMLElement).inert = this.run === null;
    this.boardPlayer.show(recorded);
    this.transport.load(story, endAt);
    this.storyPanel.show(story);
    this.player.load(endAt, pace, story[0]?.at ?? 0);
    this.renderAt(this.player.now);
  }

  say(message: string): void {
    this.status.textContent = message;
  }

  /** Shows the progress of a run that is being computed, given in virtual milliseconds. */
  showProgress(virtualMs: number): void {
    this.say(text('page.runningAt', { seconds: Math.round(virtualMs / 1000) }));
  }

  get mode(): TimeMode {
    return this.modes.value as TimeMode;
  }

  set mode(mode: TimeMode) {
    this.modes.value = mode;
    this.timeline.setMode(mode);
  }

  /** Selects the cluster slot whose owner is shown, as each node sees it. */
  selectSlot(slot: number): void {
    this.slots.slot = slot;
    void this.showSlotOwners();
  }

  /** Hides what happens after the time `from`, so that a lesson's answer is not given away. Null hides nothing. */
  cover(from: number | null): void {
    this.timeline.cover(from);
    this.boardPlayer.cover(from);
    this.selection.why.cover(from);
    this.renderAt(this.player.now);
  }

  /** Toggles projector mode, which shows only the diagram, in large type. */
  toggleProjector(): void {
    const isOn = document.body.toggleAttribute('data-projector');
    // If the browser refuses full screen, the page just fills its window.
    if (isOn) document.documentElement.requestFullscreen?.().catch(() => undefined);
    else if (document.fullscreenElement !== null) void document.exitFullscreen();
  }

  /** Moves the focus to the search field, unless a lesson hides the rest of the run. */
  search(): void {
    if (this.run === null || this.timeline.coveredFrom !== null) return;
    this.isFull = true;
    this.range.focusSearch();
  }

  jumpToViolation(): void {
    const first = this.run?.evidence[0];
    if (first === undefined) this.say(text('page.noViolation'));
    else void this.selection.openEvidence(first.key);
  }

  /** Pauses playback at the given time. */
  pauseAt(at: number): void {
    this.player.pause();
    this.player.seek(at);
  }

  /** If this record acknowledges a write that was later lost, makes the diagram follow that write. */
  followWrite(row: number): void {
    const write = this.run?.board.lost.find((candidate) => candidate.row === row);
    if (write !== undefined) this.boardPlayer.follow(write);
  }

  /** Opens the node panel with the replies to the node's status commands at time `at`. */
  async ask(node: string, at: number): Promise<void> {
    if (this.run === null) return;
    this.dock.show('node');
    await this.inspect(node, at);
  }

  async inspect(name: string, at: number): Promise<void> {
    const { run, node: panel } = this;
    const lane = run?.lanes.find((candidate) => candidate.name === name);
    if (run === null || lane === undefined) return;
    this.dock.keepTab('node', true);
    this.onInspected(name);
    const commands = commandsFor(lane.kind, isCluster(run));
    this.pauseAt(at);
    if (commands.length === 0) {
      panel.replaceChildren(element('p', { class: 'quiet' }, text('node.client', { node: name })));
      return;
    }
    panel.replaceChildren(element('p', {}, text('page.asking', { node: name })));
    try {
      const answers = await this.client.ask('console', { run: run.id, at, node: name, commands });
      if (this.run === run) panel.replaceChildren(...nodePanel(name, at, commands, answers));
    } catch (error) {
      panel.replaceChildren(element('p', { class: 'bad' }, await messageOf(error)));
    }
  }

  /** Called when a node on the whiteboard is selected. Opens its panel and its menu of actions. */
  private onNodeSelected(name: string): void {
    const at = this.player.now;
    // Do not open the node panel over a lesson's task.
    if (!document.body.hasAttribute('data-task')) void this.ask(name, at);
    this.listener.openMenu({ row: null, lane: name, at, text: '' }, ...besideNode(name));
  }

  /** Moves every component that does not need the worker to the given playback time. */
  private renderAt(at: number): void {
    this.boardPlayer.seek(at, this.player.rate);
    this.transport.seek(at);
    if (this.run !== null) this.timeline.seek(at);
    const story = this.run?.board.story;
    if (story !== undefined) this.storyPanel.seek(momentAt(story, at));
  }

  /** Called when the playback time, the visible range or the selection changes. */
  private moved(): void {
    const { range, only, evidence } = this.timeline;
    const { classList } = find('lanes', HTMLElement);
    classList.toggle('partial', only !== null);
    classList.toggle('fitted', evidence !== null && timesOf(evidence).length > 1);
    this.overview.frameAt(range.from, range.to);
    this.range.moved();
    this.listener.moved();
  }

  private rangeInView(): ReturnType<RangeEvents['wanted']> {
    const scene = this.isFull ? this.timeline.scene() : null;
    if (scene === null) return null;
    const { layout, evidence, selected, coveredFrom } = scene;
    const { from, to } = this.timeline.range;
    return {
      from,
      to: Math.min(to, (coveredFrom ?? Infinity) - 1),
      around: this.player.now,
      nodes: [...layout.nodeRows.keys()],
      filter: this.timeline.filter,
      kinds: new Map(scene.run.lanes.map(({ name, kind }) => [name, kind])),
      marked: [selected, ...(evidence?.items.map(({ arrow }) => arrow) ?? [])].flatMap((one) => one?.row ?? []),
    };
  }

  private async showSlotOwners(): Promise<void> {
    const { run } = this;
    if (run === null || !isCluster(run)) return;
    const beliefs = await this.client.ask('beliefs', { run: run.id, slot: this.slots.slot });
    if (this.run !== run) return;
    this.run = { ...run, beliefs };
    this.timeline.update(this.run);
  }
}

/** Returns an error's message in the language of the web UI. */
export const messageOf = async (error: unknown): Promise<string> => errorText(error, await loadLocalizer(language));

/** Returns all the changes from the root run to this branch. */
const changesOf = (branch: RunBranch | null): readonly ForkChange[] =>
  branch === null || branch.change === null ? [] : [...changesOf(branch.parent), branch.change];

const isCluster = (run: RunView): boolean => run.nodes.includes('cluster-creator');
