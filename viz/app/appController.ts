/**
 * Wires together the independent components that act on a run: forks, comparison, filters,
 * keyboard shortcuts, the address bar and files.
 */
import { AddressBar } from './addressBar.ts';
import { showAdvice } from './showAdvice.ts';
import { ReplacedError, Router } from './router.ts';
import { ViewKeeper } from './viewKeeper.ts';
import type { LoadingView } from './loadingView.ts';
import type { ScenarioPicker } from './scenarioPicker.ts';
import type { Dock, PanelName } from './dock.ts';
import { element, find } from '../ui/dom.ts';
import { ForkController } from './forkController.ts';
import { bareAddress, withLesson } from './link.ts';
import { type ActionTarget, targetStatusAt } from '../model/actions.ts';
import { NodeConsole } from './nodeConsole.ts';
import { type CustomLesson, customLessonText, readCustomLessonFile } from '../model/lessons/customLesson.ts';
import { NONE } from '../model/recording.ts';
import type { RunOrigin, RunView } from '../model/runStore.ts';
import type { Session } from './session.ts';
import { type Stage, messageOf } from './stage.ts';
import { storyWords } from '../ui/storyWords.ts';
import { LANGUAGES, language, messageText, setLanguage, text } from '../texts/text.ts';
import type { ClaimsLoader } from '../claims/claimsLoader.ts';
import { StoppedError, type RunStoreClient } from '../worker/runStoreClient.ts';
import { isOneFile } from '../ui/pages.ts';
import { toggleTheme } from './theme.ts';
import { type SaveFormat, acceptDrops, copyLink, filesPanel, saveFile } from '../panels/filesPanel.ts';
import type { Filter } from '../model/window/filter.ts';
import { filterPanel } from '../panels/filters.ts';
import type { Hit } from '../timeline/hit.ts';
import { type KeyRow, keySheet, listenForKeys } from '../panels/keys.ts';
import { legend } from '../panels/legend.ts';
import { LessonEditor } from '../panels/lessonEditor.ts';
import { Menu } from '../panels/menu.ts';
import { moreMenu } from '../panels/moreMenu.ts';
import type { Player } from '../timeline/player.ts';
import { type TimelineScene, xOf } from '../timeline/scene.ts';
import { clearAlert, showAlert } from '../ui/alert.ts';
import { openSheet } from '../ui/sheet.ts';
import type { Timeline } from '../timeline/timeline.ts';
import { phrase } from '../../sim/base/text/phrase.ts';

/** A view that accepts dropped files. */
interface DropTarget {
  drop(transfer: DataTransfer): Promise<void>;
}

export interface AppControllerDependencies {
  readonly stage: Stage;
  readonly session: Session;
  readonly choice: ScenarioPicker;
  readonly loading: LoadingView;
}

const PAN_STEP = 0.2;

export class AppController {
  readonly session: Session;
  private readonly client: RunStoreClient;
  private readonly timeline: Timeline;
  private readonly player: Player;
  private readonly stage: Stage;
  private readonly choice: ScenarioPicker;
  private readonly dock: Dock;
  /** The form for forking with a changed setting, in the comparison panel. */
  private readonly setting = element('section', { id: 'setting', 'aria-label': text('tool.setting') });
  private readonly menu: Menu;
  private readonly forking: ForkController;
  private readonly console: NodeConsole;
  readonly address: AddressBar;
  private readonly sheet: HTMLDialogElement;
  private hit: Hit | null = null;
  /** The deployment check page, which receives files dropped on the web UI. */
  testing: DropTarget | null = null;
  logs: (DropTarget & { wants(transfer: DataTransfer): boolean }) | null = null;
  claims: ClaimsLoader | null = null;

  constructor({ stage, session, choice, loading }: AppControllerDependencies) {
    const { client, timeline, player, dock } = stage;
    this.client = client;
    this.timeline = timeline;
    this.player = player;
    this.stage = stage;
    this.choice = choice;
    this.session = session;
    this.dock = dock;
    this.menu = new Menu(document.body, {
      chosen: (entries) => void this.forking.inject(entries).catch((error: unknown) => this.showError(error)),
      record: () => {
        const row = this.hit?.row ?? null;
        return row === null ? null : () => void stage.selection.openRecord(row);
      },
      inspect: (node, at) => {
        void stage.ask(node, stage.taskTime === null ? at : player.now);
        this.console.prompt.focus();
      },
      nodes: () => this.session.current?.view.lanes.map(({ name }) => name) ?? [],
    });
    const keys = this.keys();
    this.sheet = keySheet(keys);
    document.body.append(this.sheet);
    listenForKeys(keys);
    dock.panel('files').append(...filesPanel(this.files));
    dock.panel('legend').append(...legend());
    dock.panel('own').append(this.editor.root);
    const tree = element('section', { id: 'forks' });
    dock
      .panel('forks')
      .append(
        tree,
        element('details', { class: 'setting' }, element('summary', {}, text('tool.setting')), this.setting),
      );
    dock.opened = (name) => {
      this.fill(name);
      this.moved();
    };
    stage.range.onFilterOpened = () => void this.fillFilters();
    acceptDrops(
      (transfer) =>
        void (this.logs?.wants(transfer) === true ? this.logs : this.testing)
          ?.drop(transfer)
          .catch((error: unknown) => this.showError(error)),
      this.files.say,
    );
    find('tools', HTMLElement).prepend(...(isOneFile() ? [] : [this.shareButton()]), this.more());
    document.querySelector('.stage')?.setAttribute('aria-label', text('key.picture'));
    const router = new Router(stage);
    this.forking = new ForkController({
      stage,
      session,
      router,
      tree,
      setting: this.setting,
      reveal: () => dock.show(document.body.hasAttribute('data-task') ? 'story' : 'forks'),
    });
    this.console = new NodeConsole(stage, session, this.forking);
    dock.panel('node').prepend(this.console.root);
    stage.onInspected = (node) => this.console.use(node);
    const view = new ViewKeeper(stage, this.forking, (filter) => {
      this.apply(filter);
      void this.fillFilters();
    });
    this.address = new AddressBar({ stage, session, router, view, loading });
  }

  onRunShown(run: RunView): void {
    const earlier = this.session.branches;
    const branch = this.session.note(run);
    const { branches } = this.session;
    this.dock.keepTab('forks', branches.length > 1);
    if (!earlier.includes(branch)) {
      this.console.clear();
      this.dock.keepTab('node', false);
    }
    clearAlert();
    this.choice.show(this.session.source?.kind === 'named' ? run.report.scenario : null, run.report.seed);
    this.claims?.showRun(run.report, this.session.source?.kind === 'named' && run.fork === null);
    this.forking.fillTree();
    this.fill(this.dock.current);
    void this.fillFilters();
    void this.fillRemedy(run);
    const notice = noticeOf(run.origin, run);
    if (notice !== '') this.stage.say(notice);
    this.address.runShown();
  }

  /** Called when the playback time, the visible range or the selection changes. */
  moved(): void {
    this.address.moved();
  }

  /** Moves to the previous or next event, from the selected event or else from the playback time. */
  async step(by: 1 | -1): Promise<void> {
    const run = this.session.current?.view;
    if (run === undefined) return;
    const { selection } = this.stage;
    const isOpen = selection.record?.at === this.player.now;
    let row = (selection.record?.row ?? 0) + by;
    if (!isOpen) {
      const last = await this.session.ask((id) => this.client.ask('rowAt', { run: id, at: this.player.now }));
      row = by < 0 ? last : last + 1;
    }
    if (row <= NONE || row >= run.records) return;
    this.dock.show('story');
    await selection.openRecord(row, 'seek');
  }

  /** Opens the context menu for the diagram, a lane label or a key press. `x` and `y` are window coordinates. */
  openMenu(hit: Hit, x: number, y: number): void {
    const scene = this.timeline.scene();
    if (scene === null || this.isCovered) return;
    this.hit = hit;
    this.player.pause();
    this.menu.open(menuTargetOf({ ...hit, at: this.stage.taskTime ?? hit.at }, scene), x, y);
  }

  private shareButton(): HTMLElement {
    const made = element('button', { type: 'button', id: 'share' }, text('tool.share'));
    made.addEventListener('click', () => void copyLink(this.files));
    return made;
  }

  private more(): HTMLElement {
    const { dock, stage } = this;
    const panels = (['files', 'own', 'legend'] as const).map((name) => ({
      name,
      said: text(`dock.${name}`),
      chosen: () => dock.show(name),
    }));
    return moreMenu([
      ...[
        { name: 'report', said: text('report.title'), chosen: () => openSheet('reports') },
        { name: 'search', said: text('tool.search'), chosen: () => stage.search() },
        { name: 'forks', said: text('tool.setting'), chosen: () => this.revealSetting() },
        ...panels,
        { name: 'violation', said: text('control.violation'), chosen: () => stage.jumpToViolation() },
      ].map((choice) => ({ ...choice, isOfRun: choice.name !== 'files' })),
      { name: 'projector', said: text('tool.projector'), chosen: () => stage.toggleProjector() },
      ...LANGUAGES.filter(([other]) => other !== language).map(([other, name]) => ({
        name: other,
        said: name,
        chosen: () => setLanguage(other),
      })),
      {
        name: 'theme',
        said: text('tool.theme'),
        chosen: () => {
          toggleTheme();
          this.timeline.repaint();
        },
      },
      { name: 'keys', said: text('tool.keys'), chosen: () => this.sheet.showModal() },
    ]);
  }

  /** Shows, below the run's explanation, which change to the deployment would have improved the outcome. */
  private fillRemedy(run: RunView): Promise<void> {
    return showAdvice(run, {
      stage: this.stage,
      session: this.session,
      compare: ({ change }) => void this.forking.forkAndWatch(change).catch((error: unknown) => this.showError(error)),
      inject: () => this.openMenuByKey(),
    });
  }

  private openMenuByKey(): void {
    const scene = this.timeline.scene();
    if (scene === null) return;
    const focused =
      document.activeElement instanceof HTMLElement && document.activeElement.classList.contains('lane')
        ? document.activeElement.title
        : null;
    const record = focused === null ? this.stage.selection.record : null;
    const hit: Hit =
      record === null ? { row: null, lane: focused, at: this.player.now, text: '' } : { ...record, lane: record.node };
    const box = document
      .querySelector(focused !== null || this.stage.isFull ? '.stage' : '#picture')
      ?.getBoundingClientRect();
    const top = scene.layout.nodeRows.get(hit.lane ?? '')?.top ?? 0;
    this.openMenu(
      hit,
      (box?.left ?? 0) + Math.max(0, Math.min(scene.width, xOf(scene, hit.at))),
      (box?.top ?? 0) + top,
    );
  }

  private keys(): readonly KeyRow[] {
    const { timeline, player, stage } = this;
    return [
      { keys: [' '], shown: '␣', says: 'key.play', press: () => stage.transport.playOrPause() },
      {
        keys: ['ArrowLeft', 'ArrowRight'],
        shown: '← →',
        says: 'key.pan',
        // When not zoomed in, arrow keys step through the run's key events, since some presentation remotes send them.
        press: (key) =>
          timeline.isZoomed
            ? timeline.pan(key === 'ArrowLeft' ? -PAN_STEP : PAN_STEP)
            : stage.transport.step(key === 'ArrowLeft' ? -1 : 1),
      },
      {
        keys: ['+', '=', '-', '_'],
        shown: '+ −',
        says: 'key.zoom',
        press: (key) => timeline.zoom(key === '+' || key === '=' ? 0.5 : 2),
      },
      { keys: ['0'], shown: '0', says: 'key.whole', press: () => timeline.showWhole() },
      {
        keys: ['Home', 'End'],
        shown: 'Home End',
        says: 'key.ends',
        press: (key) => player.seek(key === 'Home' ? 0 : (this.session.current?.view.endAt ?? 0)),
      },
      { keys: [',', '.'], shown: ', .', says: 'key.step', press: (key) => void this.step(key === ',' ? -1 : 1) },
      // Presentation remotes send PageDown and PageUp.
      {
        keys: ['n', 'p', 'PageDown', 'PageUp'],
        shown: 'n p',
        says: 'key.moment',
        press: (key) => stage.transport.step(key === 'n' || key === 'PageDown' ? 1 : -1),
      },
      { keys: ['b'], shown: 'b', says: 'tool.projector', isEverywhere: true, press: () => stage.toggleProjector() },
      { keys: ['t'], shown: 't', says: 'tool.lanes', press: () => (stage.isFull = !stage.isFull) },
      { keys: ['v'], shown: 'v', says: 'key.violation', press: () => stage.jumpToViolation() },
      { keys: ['l'], shown: 'l', says: 'key.loss', press: () => this.jumpToLoss() },
      { keys: ['/'], shown: '/', says: 'key.search', press: () => stage.search() },
      { keys: ['m'], shown: 'm', says: 'key.menu', press: () => this.openMenuByKey() },
      { keys: ['f'], shown: 'f', says: 'key.forks', press: () => this.reveal('forks') },
      { keys: ['c'], shown: 'c', says: 'key.setting', press: () => this.revealSetting() },
      { keys: ['o'], shown: 'o', says: 'key.files', press: () => this.reveal('files') },
      { keys: ['?'], shown: '?', says: 'key.sheet', press: () => this.sheet.showModal() },
    ];
  }

  /** Whether the rest of the run is hidden until the user answers a lesson's question. */
  private get isCovered(): boolean {
    return this.timeline.coveredFrom !== null;
  }

  private reveal(name: PanelName): void {
    if (!this.isCovered) this.dock.show(name);
  }

  private revealSetting(): void {
    if (this.isCovered) return;
    this.dock.show('forks');
    (this.setting.closest('details') as HTMLDetailsElement).open = true;
    this.setting.querySelector('select')?.focus();
  }

  private jumpToLoss(): void {
    const run = this.stage.current();
    if (run?.operations.losses.length !== 0) return void this.stage.selection.openEvidence('loss-0');
    const { data } = run.report.outcome ?? {};
    const claim = data?.measured === false ? phrase('account.lossUnknown', { reason: data.reason.phrase }) : null;
    this.stage.say(claim === null ? text('key.noLoss') : messageText(phrase('account.sentence', { claim })));
  }

  /** Fills a panel when it becomes visible. */
  private fill(name: PanelName): void {
    if (this.session.current === null || name !== 'forks') return;
    this.forking.fillTree();
    void this.forking.fillSetting();
  }

  private async fillFilters(): Promise<void> {
    const { filter: panel } = this.stage.range;
    if (panel.hidden) return;
    const words = await this.session.ask((run) => this.client.ask('messageWords', { run }));
    const names = this.session.current?.view.lanes.map(({ name }) => name) ?? [];
    panel.replaceChildren(...filterPanel(words, names, this.timeline.filter, (filter) => this.apply(filter)));
  }

  private apply(filter: Filter): void {
    this.timeline.setFilter(filter);
    this.stage.range.moved();
    this.address.moved();
  }

  /** The editor for a custom lesson about the displayed run. */
  readonly editor: LessonEditor = new LessonEditor({
    here: () => {
      const at = Math.round(this.player.now);
      const moment = this.stage.current()?.board.story.findLast((candidate) => candidate.at <= at + 1);
      const words = moment === undefined ? null : storyWords(moment);
      return { at, text: words === null ? '' : `${words.title} ${words.why}` };
    },
    seek: (at) => this.player.seek(at),
    take: (lesson) =>
      void this.lessonAddress(lesson).then((address) => {
        if (address !== null) reloadAt(address);
      }),
    link: (lesson) => void copyLink({ link: () => this.lessonAddress(lesson), say: this.files.say }),
    save: (lesson) =>
      void this.lessonAddress(null).then((address) => {
        if (address === null) return;
        const { search, hash } = new URL(address);
        saveFile(
          `${lesson.title.replace(/[^\p{L}\p{N}]+/gu, '-')}.lesson.json`,
          new Blob([customLessonText(`${search}${hash}`, lesson)], { type: 'application/json' }),
        );
      }),
  });

  /**
   * Returns the URL of the run with this lesson. Shows a notice and returns null if there is no run or it is too large
   * for a link.
   */
  private async lessonAddress(lesson: CustomLesson | null): Promise<string | null> {
    const address = await this.address.address();
    if (address === null) this.stage.say(text('files.noLink'));
    return address === null || lesson === null ? address : withLesson(address, lesson);
  }

  private readonly files = {
    link: (): Promise<string | null> => this.address.address(),
    open: (name: string, content: string): void => void this.openFile(name, content),
    save: (format: SaveFormat): void => void this.save(format).catch((error: unknown) => this.showError(error)),
    say: (message: string): void => this.stage.say(message),
  };

  /**
   * Opens a file in any format that `source.ts` reads. `seed` applies if the file has none, and defaults to the
   * displayed run's seed.
   */
  async openFile(
    name: string,
    content: string,
    seed: number = this.session.current?.view.report.seed ?? 1,
  ): Promise<void> {
    try {
      const lesson = readCustomLessonFile(content);
      if (lesson !== null) {
        reloadAt(await withLesson(new URL(lesson.run, bareAddress(location.href)).href, lesson));
        return;
      }
      await this.address.open({ kind: 'text', name, text: content, seed });
    } catch (error) {
      this.showError(error);
    }
  }

  private async save(format: SaveFormat): Promise<void> {
    const scene = this.timeline.scene();
    const report = this.session.current?.view.report;
    if (scene === null || report === undefined) return;
    const name = `${report.scenario.replace(/[^A-Za-z0-9-]+/g, '-')}-seed${report.seed}`;
    if (format === 'film') {
      const run = this.session.current?.view;
      if (run === undefined) return;
      const { renderStoryGif } = await import('../export/exportGif.ts');
      const film = await renderStoryGif(run, report.scenario, (share) =>
        this.stage.say(text('files.filming', { percent: Math.round(share * 100) })),
      );
      this.stage.say('');
      saveFile(`${name}.gif`, film);
    } else if (format === 'svg') {
      const { sceneSvg } = await import('../export/exportSvg.ts');
      saveFile(
        `${name}.svg`,
        new Blob([sceneSvg(scene, `${report.scenario}, seed ${report.seed}`)], { type: 'image/svg+xml' }),
      );
    } else if (format === 'png') {
      const { scenePng } = await import('../export/exportPng.ts');
      saveFile(`${name}.png`, await scenePng(scene));
    } else {
      const { from, to } = this.timeline.range;
      const content = await this.session.ask((run) => this.client.ask('export', { run, format, from, to }));
      const type = format === 'shiviz' ? 'text/plain' : 'application/json';
      saveFile(format === 'shiviz' ? `${name}.shiviz.log` : `${name}.${format}.json`, new Blob([content], { type }));
    }
  }

  showError(error: unknown): void {
    if (error instanceof ReplacedError) return;
    void messageOf(error).then((message) => {
      this.stage.say(message);
      if (!(error instanceof StoppedError)) showAlert(message);
    });
  }
}

/** Reloads the page at a new URL, even if only the fragment differs. */
const reloadAt = (address: string): void => {
  history.pushState(null, '', address);
  location.reload();
};

/** Returns the menu target for a click: the link that a message crossed, a lane's node, or only a time. */
const menuTargetOf = ({ arrow, lane, at }: Hit, { run }: TimelineScene): ActionTarget => {
  if (arrow) return { at, what: 'link', node: '', from: arrow.from, to: arrow.to };
  const kind = run.lanes.find(({ name }) => name === lane)?.kind;
  const what =
    kind === undefined || kind === 'other' ? 'time' : kind === 'client' || kind === 'probe' ? 'client' : 'server';
  const node = what === 'time' ? '' : (lane ?? '');
  return {
    at,
    what,
    node,
    from: '',
    to: '',
    ...(what === 'server' ? { standing: targetStatusAt(run, node, at) } : {}),
  };
};

const noticeOf = (origin: RunOrigin, { report: { traceHash } }: RunView): string => {
  switch (origin.kind) {
    case 'fresh':
      return '';
    case 'saved':
      return origin.traceHash === traceHash
        ? text('origin.same')
        : text('origin.mismatch', { wanted: origin.traceHash, got: traceHash });
    case 'trace':
      return origin.differsAt === null
        ? text('origin.trace')
        : text('origin.traceDiffers', { number: origin.differsAt });
    case 'traceAlone':
      return text(
        origin.hasBinaries === true ? 'origin.binaries' : traceHash === '' ? 'origin.traceAlone' : 'origin.modules',
      );
  }
};
