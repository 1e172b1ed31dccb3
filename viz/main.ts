/**
 * The entry point of the web UI. A worker computes a run, which is shown in the diagram and on the timeline. The URL
 * identifies the run, so a link reproduces it. `window.faultline` exposes runs to tests.
 */
import { isCheckDocument } from '../scenarios/check/isCheckDocument.ts';
import { findLesson } from '../scenarios/index.ts';
import type { RunReport } from '../sim/model/report.ts';
import { ScenarioPicker } from './app/scenarioPicker.ts';
import { controls } from './app/controls.ts';
import { Dock } from './app/dock.ts';
import { element, find } from './ui/dom.ts';
import { loadInitialRun } from './app/initialRun.ts';
import { hasLesson, parseLesson } from './app/link.ts';
import { LessonProgress } from './lessons/lessonProgress.ts';
import type { RunView } from './model/runStore.ts';
import type { BoardSource } from './model/story/boardState.ts';
import { openingRun } from './app/opening.ts';
import { openSandbox } from './ui/pages.ts';
import { evenPace } from './timeline/pace.ts';
import { Session } from './app/session.ts';
import { Stage, messageOf } from './app/stage.ts';
import { setUpStopButton } from './app/stopButton.ts';
import { languageSwitch, text, translatePage } from './texts/text.ts';
import { RunStoreClient } from './worker/runStoreClient.ts';
import { CheckPage } from './check/checkPage.ts';
import { startTheme } from './app/theme.ts';
import { prefersReducedMotion } from './app/playbackBar.ts';
import { AppController } from './app/appController.ts';
import { lessonList, lessonTitle } from './lessons/lessonList.ts';
import { openSheet, prepareSheets, sheet } from './ui/sheet.ts';
import { QuorumSheet } from './quorum/quorumSheet.ts';
import { ClaimsLoader } from './claims/claimsLoader.ts';
import { isLogDocument } from '../sim/inputs/logs/logDocument.ts';
import { LogsSheet } from './logs/logsSheet.ts';
import { welcome } from './app/welcome.ts';
import { LoadingView } from './app/loadingView.ts';
import { navigationLinks } from './ui/navigationLinks.ts';

declare global {
  interface Window {
    faultline: { run(scenario: string, seed: number): Promise<RunReport>; readonly current: RunView | null };
  }
}

/** The delay before the engine is loaded in the background, while the user reads the start screen. */
const ENGINE_AFTER_MS = 800;
const SPLIT_BRAIN = 'lessons/split-brain';

startTheme();
translatePage();
prepareSheets();
const client = new RunStoreClient();
setUpStopButton(find('stop', HTMLButtonElement), client);
const loading = new LoadingView(find('loading', HTMLElement));
client.opening = loading;
const session = new Session(client);
const dock = new Dock(find('dock', HTMLElement));
const lessonRoot = element('section', { id: 'lesson', hidden: '', 'aria-label': text('lessons.title') });
dock.panel('story').append(lessonRoot, element('div', { id: 'story' }));
const stage = new Stage(client, session, dock);

/** Shows the start screen, with a recorded run playing next to the main choices. */
const showWelcome = (recorded: BoardSource): void => {
  const { player } = stage;
  dock.showWelcome(
    welcome({
      learn: () => openSheet('lessons'),
      sandbox: openSandbox,
      test: () => openSheet('test'),
      logs: () => openSheet('logs'),
      look: () => void run(SPLIT_BRAIN, 1).then((isShown) => isShown && !prefersReducedMotion() && player.play()),
      explore: () => openSheet('explore'),
      quorum: () => openSheet('quorum'),
    }),
  );
  stage.top.say(text('welcome.about'));
  stage.play(recorded, evenPace(recorded.board.story[0]?.at ?? 0, recorded.endAt));
  player.isLooping = true;
  if (!prefersReducedMotion()) player.play();
};

const picker = new ScenarioPicker(client);
const controller = new AppController({ stage, session, choice: picker, loading });
stage.listener = controller;

/** Shows the button that leads back to the page from which a run is being opened, if any. */
const comeFrom = (page: 'check' | 'quorum' | null): void => {
  checkPage.setOwnsRun(page === 'check');
  quorum.back.hidden = page !== 'quorum';
};

const openFrom =
  (page: 'check' | 'quorum' | null) =>
  (name: string, content: string, seed?: number): Promise<void> => {
    comeFrom(page);
    return controller.openFile(name, content, seed);
  };

/** Opens a built-in scenario, and resolves to whether its run is shown. */
const run = (scenario: string, seed: number): Promise<boolean> => {
  comeFrom(null);
  return controller.address.open({ kind: 'named', scenario, seed }).then(
    () => true,
    (error: unknown) => {
      controller.showError(error);
      return false;
    },
  );
};

const checkPage = new CheckPage({
  open: (name, scenario, seed) => void openFrom('check')(name, scenario, seed),
  openFile: ({ file, text: content }) => void openFrom(null)(file, content),
});
controller.testing = checkPage;
const logs = new LogsSheet();
controller.logs = logs;
controller.claims = new ClaimsLoader(find('story', HTMLElement));
const quorum = new QuorumSheet(client, openFrom('quorum'));

/** Starts the custom lesson in the URL. The run stays hidden until the lesson has decided how much to reveal. */
const startCustomLesson = async (): Promise<void> => {
  const own = await parseLesson(location.href);
  if (own === null) return;
  stage.cover(0);
  document.body.dataset['lesson'] = 'opening';
  document.body.dataset['covered'] = '';
  dock.rename('story', text('dock.lesson'));
  stage.top.title = own.title;
  const [{ CustomLessonPlayer }] = await Promise.all([
    import('./lessons/customLessonPlayer.ts'),
    controller.address.start(),
  ]);
  new CustomLessonPlayer(own, lessonRoot, stage, () => {
    controller.editor.load(own);
    dock.show('own');
  }).start();
};

/** Opens the content that the URL names, or else the file supplied to the web UI. */
const open = async (): Promise<void> => {
  if (!query.has('lesson') && hasLesson(location.href)) {
    await startCustomLesson();
    return;
  }
  const given = await loadInitialRun(location.href);
  if (given === null) await Promise.all([checkPage.resume(), controller.address.start()]);
  else if (isCheckDocument(given.text)) await checkPage.show(given.text);
  else if (isLogDocument(given.text)) await logs.showDocument(given.text);
  else await controller.address.start({ kind: 'text', ...given, seed: 1 });
};

const startLesson = (name: string, progress: LessonProgress, done: () => void): void => {
  const lesson = findLesson(name);
  if (lesson === null) {
    stage.say(text('lessons.noSuch', { name }));
    return;
  }
  stage.say(text('page.running'));
  dock.rename('story', text('dock.lesson'));
  stage.top.title = lessonTitle(name);
  stage.top.say(stage.top.title);
  import('./lessons/lessonPlayer.ts')
    .then(({ LessonPlayer }) => new LessonPlayer(lesson, lessonRoot, stage, session, progress, done).start())
    .then(
      () => stage.say(''),
      async (error: unknown) => stage.say(await messageOf(error)),
    );
};

find('home', HTMLElement).after(navigationLinks(openSheet));
find('tools', HTMLElement).prepend(checkPage.back, quorum.back);
find('tools', HTMLElement).append(languageSwitch());
find('controls', HTMLElement).replaceChildren(...controls(stage, (by) => void controller.step(by)));
find('source', HTMLButtonElement).addEventListener('click', () => openSheet('explore'));
picker.listen((scenario, seed) => void run(scenario, seed));
window.faultline = {
  run: (scenario, seed) => client.ask('report', { scenario, seed }),
  get current() {
    return stage.current();
  },
};
const query = new URLSearchParams(location.search);
const progress = new LessonProgress();
const lessons = lessonList(progress);
sheet('lessons').append(lessons.root);
const lessonName = query.get('lesson');
const isLesson = lessonName !== null && findLesson(lessonName) !== null;

/** Shows the start screen and preloads the engine. Used when there is nothing to open, or opening fails. */
const showStartScreen = (): void => {
  if (openingRun === null) return;
  showWelcome(openingRun);
  setTimeout(() => void client.ask('openRuns', {}), ENGINE_AFTER_MS);
};
const isEmpty = !isLesson && !['scenario', 'open'].some((name) => query.has(name)) && location.hash === '';
if (isEmpty) showStartScreen();
open().catch((error: unknown) => {
  if (!isEmpty && stage.current() === null) showStartScreen();
  controller.showError(error);
});
if (lessonName !== null) startLesson(lessonName, progress, () => lessons.fill());
