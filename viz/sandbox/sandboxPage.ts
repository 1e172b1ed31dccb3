/**
 * The sandbox page: connects a session in the worker to its views and to the URL.
 *
 * Invariant: before a control removes any of the user's actions, the session is kept in the browser's history, and the
 * status line says so.
 */
import type { Challenge } from '../model/sandbox/challenges.ts';
import type { SandboxScene } from '../model/sandbox/frame.ts';
import type { SandboxOutcome } from '../model/sandbox/outcome.ts';
import {
  END_MICROS,
  START_MICROS,
  type SandboxAction,
  type Script,
  adaptToSetup,
  newScript,
} from '../model/sandbox/script.ts';
import { SETUP_PRESETS, type Setup } from '../model/sandbox/setup.ts';
import type { BoardSource } from '../model/story/boardState.ts';
import { copyLink } from '../panels/filesPanel.ts';
import { legend } from '../panels/legend.ts';
import type { Localize } from '../texts/localizer.ts';
import { text } from '../texts/text.ts';
import { clearAlert, showAlert } from '../ui/alert.ts';
import { button, element, find } from '../ui/dom.ts';
import type { SandboxSnapshot } from '../worker/sandboxMessages.ts';
import { sandboxAddress, sandboxLinkIn } from './address.ts';
import { Builder } from './builder.ts';
import { ChallengeView } from './challengeView.ts';
import { alertOnError, fillTop, showError, showStatus } from './chrome.ts';
import { SandboxClient } from './client.ts';
import { ClockBar } from './clockBar.ts';
import { ConsoleView } from './consoleView.ts';
import { Forecaster } from './forecaster.ts';
import { OutcomeTracker } from './outcomeTracker.ts';
import { ReportPanel } from './reportPanel.ts';
import { SceneView } from './sceneView.ts';
import { Tabs } from './tabs.ts';
import { sandboxText } from './sandboxText.ts';

/** The minimum and maximum real time that one frame covers. If the simulation cannot keep up, playback slows down. */
const FRAME_MS_MIN = 30;
const FRAME_MS_MAX = 200;
const ADDRESS_MS = 500;

export class SandboxPage {
  private readonly client: SandboxClient;
  private readonly report: ReportPanel;
  private readonly tabs: Tabs;
  private readonly console = new ConsoleView((typed) => this.act(typed));
  private readonly scene = new SceneView({
    inject: (step) => this.act({ step }),
    talk: (node) => {
      this.tabs.show('console');
      this.console.talkTo(node);
    },
    say: showStatus,
    pause: () => this.clock.play(false),
    actions: (flight) =>
      (['delay', 'reset'] as const).map((how) => ({
        label: sandboxText(`message.${how}`),
        act: () => this.change(this.client.ask('hinder', { flight, how })),
      })),
  });
  private readonly forecaster: Forecaster;
  private readonly outcomes: OutcomeTracker;
  private readonly clock = new ClockBar({
    preview: (at) => void (this.furthest !== null && this.scene.draw(this.furthest.board, at, this.clock.speed)),
    goTo: (at) => this.goTo(at),
    pass: (micros) => alertOnError(this.client.ask('pass', micros).then((shown) => this.show(shown))),
    toggled: () => (this.frameAt = performance.now()),
  });
  private readonly builder = new Builder({ change: (setup) => this.rebuild(setup) });
  private readonly challenges = new ChallengeView({
    choose: (challenge) => this.choose(challenge),
    check: (challenge) =>
      alertOnError(this.client.ask('grade', challenge).then((grade) => this.challenges.showGrade(challenge, grade))),
    watch: (trial) => this.replace({ ...trial, now: START_MICROS }, true),
  });
  private script: Script = newScript(SETUP_PRESETS.sentinel);
  private shownScene: SandboxScene | null = null;
  private outcome: SandboxOutcome | null = null;
  /** Says how many actions the latest control has removed. It stays until the user acts again. */
  private notice = '';
  private traceHash: string | null = null;
  private challenge: Challenge | null = null;
  /**
   * The latest simulated time reached since the user's last action, with the diagram data up to then. The time slider
   * uses both.
   */
  private furthest: { readonly at: number; readonly board: BoardSource } | null = null;
  private frameAt = 0;
  /** The number of requests to open a session. Only the response to the latest is shown. */
  private opened = 0;
  /** The target time of the seek in progress, or null. */
  private seekTarget: number | null = null;
  private isAddressStale = false;
  /** Whether the URL has a session that is not displayed yet. It must not be overwritten meanwhile. */
  private isFollowing = false;
  /** The latest write to the address bar. Writes are chained, because compressing a session is asynchronous. */
  private written: Promise<unknown> = Promise.resolve();

  constructor(speak: Promise<Localize>) {
    this.forecaster = new Forecaster(speak, this.scene.narrator);
    this.client = new SandboxClient(speak);
    this.outcomes = new OutcomeTracker(speak, (outcome) => {
      this.outcome = outcome;
      this.showOutcome();
      if (outcome === null) this.report.wait();
      else alertOnError(speak.then((localize) => this.report.show(outcome.report, outcome.at, localize)));
    });
    this.report = new ReportPanel({
      client: this.client,
      renew: () => this.outcomes.renew(),
      reached: () => this.furthest?.at ?? this.script.now,
      isFixed: () => !this.script.setup.isCluster && this.script.setup.sentinels === 0,
      attempt: alertOnError,
    });
    this.tabs = new Tabs(
      [
        ['console', this.console.root],
        ['settings', this.builder.settings],
        ['challenges', this.challenges.list],
        ['report', this.report.root],
        ['legend', ...legend()],
      ],
      (name) => {
        this.outcomes.watch(name === 'report');
        if (name === 'report') this.report.update();
      },
    );
    find('scene', HTMLElement).prepend(this.builder.bar);
    find('side', HTMLElement).prepend(this.challenges.card);
    const share = button(text('tool.share'), text('tool.share'), () =>
      alertOnError(copyLink({ link: () => this.writeAddress(), say: showStatus })),
    );
    share.id = 'share';
    find('tools', HTMLElement).append(share);
    fillTop(sandboxText('title'), [
      { name: 'export', said: sandboxText('export'), chosen: () => this.report.save() },
      { name: 'story', said: sandboxText('story'), chosen: () => this.report.openAsStory() },
      { name: 'over', said: sandboxText('over'), chosen: () => this.replace(newScript(this.script.setup), true) },
    ]);
  }

  start(): void {
    // `hashchange` comes a task later, when a pending write may already have replaced the address.
    addEventListener('popstate', () => void this.follow());
    addEventListener('keydown', (event) => {
      if (event.key === ' ' && event.target === document.body) this.clock.play(!this.clock.isPlaying);
    });
    setInterval(() => void (this.isAddressStale && this.writeAddress()), ADDRESS_MS);
    alertOnError(this.follow());
    this.tick();
  }

  /** Opens the session in the URL, paused, or else starts a new session. */
  private async follow(): Promise<void> {
    this.isFollowing = true;
    this.notice = '';
    this.clock.play(false);
    try {
      const { script, traceHash, challenge } = await sandboxLinkIn(location.href);
      this.showChallenge(challenge);
      await this.open(script ?? newScript(challenge?.setup ?? SETUP_PRESETS.sentinel), script === null);
      this.console.remember(this.script.moves.flatMap((move) => ('argv' in move ? [move.argv] : [])));
      if (traceHash === null) return;
      if (traceHash === this.traceHash) showStatus(text('link.same'));
      else showAlert(text('link.mismatch', { wanted: traceHash, got: this.traceHash ?? '' }));
    } catch (error) {
      this.showChallenge(null);
      await this.open(newScript(SETUP_PRESETS.sentinel), true);
      await showError(error);
    } finally {
      this.isFollowing = false;
    }
  }

  /** Replays the session on another deployment, without the actions on servers that it lacks. */
  private rebuild(setup: Setup): void {
    const script = adaptToSetup(this.script, setup);
    this.replace(script, this.clock.isPlaying, this.script.moves.length - script.moves.length);
  }

  /** Opens another session, which lacks `removed` of the user's actions. */
  private replace(script: Script, isPlaying: boolean, removed: number = this.script.moves.length): void {
    this.setAside(removed);
    this.open(script, isPlaying).catch((error: unknown) => {
      this.builder.show(this.script.setup, this.challenge?.kind === 'play');
      return showError(error);
    });
  }

  /** If `count` actions are about to be removed, keeps the session as an entry of the browser's history. */
  private setAside(count: number): void {
    this.notice = count === 0 ? '' : sandboxText('removed', { count });
    if (count > 0) this.written = this.writeAddress().then(() => history.pushState(null, ''));
  }

  /** Opens a session. `script` may come from an untrusted link, so the worker validates it. */
  private async open(script: unknown, isPlaying: boolean): Promise<void> {
    const ordinal = ++this.opened;
    showStatus(sandboxText('loading'));
    const shown = await this.client.ask('open', script).finally(() => showStatus(''));
    if (ordinal !== this.opened) return;
    clearAlert();
    this.furthest = null;
    this.outcomes.forget();
    this.forecaster.change(shown.script);
    this.show(shown, true);
    this.builder.show(shown.script.setup, this.challenge?.kind === 'play');
    this.clock.play(isPlaying);
    void this.writeAddress();
  }

  private choose(challenge: Challenge | null): void {
    if (challenge !== null) this.replace(newScript(challenge.setup), true);
    this.showChallenge(challenge);
    if (challenge === null) return this.builder.show(this.script.setup, false);
    this.tabs.show(challenge.kind === 'play' ? 'console' : 'settings');
    this.challenges.card.scrollIntoView({ block: 'nearest' });
  }

  private showChallenge(challenge: Challenge | null): void {
    this.challenge = challenge;
    this.challenges.show(challenge);
    this.isAddressStale = this.traceHash !== null;
  }

  private act(deed: SandboxAction): void {
    this.change(this.client.ask('act', deed));
  }

  private change(coming: Promise<SandboxSnapshot>): void {
    alertOnError(
      coming.then((shown) => {
        this.setAside(this.script.moves.length + 1 - shown.script.moves.length);
        this.furthest = null;
        this.challenges.forgetGrade();
        this.forecaster.change(shown.script);
        this.show(shown, true);
        void this.writeAddress();
      }),
    );
  }

  /** Seeks to a time. Going back needs a new run, so seeks requested in the meantime are merged into one. */
  private goTo(at: number): void {
    const isWaiting = this.seekTarget !== null;
    this.seekTarget = at;
    if (isWaiting) return;
    const go = async (): Promise<void> => {
      for (let target = null; target !== this.seekTarget && this.seekTarget !== null;) {
        target = this.seekTarget;
        const shown = await this.client.ask('goTo', target);
        if (target === this.seekTarget) this.show(shown);
      }
    };
    alertOnError(go().finally(() => (this.seekTarget = null)));
  }

  private tick(): void {
    requestAnimationFrame(() => this.tick());
    const elapsedMs = performance.now() - this.frameAt;
    if (!this.clock.isPlaying || this.client.isBusy || this.forecaster.isBehind || elapsedMs < FRAME_MS_MIN) return;
    this.frameAt = performance.now();
    this.client.ask('pass', Math.min(elapsedMs, FRAME_MS_MAX) * 1000 * this.clock.speed).then(
      (shown) => this.show(shown),
      (error: unknown) => {
        this.clock.play(false);
        return showError(error);
      },
    );
  }

  /** `isNew` means that the user has just changed or replaced the session. */
  private show({ frame, script }: SandboxSnapshot, isNew = false): void {
    const { now, scene, traceHash } = frame;
    const hadLater = this.script.moves.some(({ at }) => at >= this.script.now);
    this.script = script;
    this.forecaster.follow(script);
    this.traceHash = traceHash;
    this.isAddressStale = true;
    const board = scene?.board ?? this.furthest?.board;
    if (board !== undefined && now >= (this.furthest?.at ?? 0)) this.furthest = { at: now, board };
    this.clock.show(now, [START_MICROS, this.furthest?.at ?? now]);
    this.scene.show(frame, this.clock.speed);
    const count = script.moves.filter(({ at }) => at >= now).length;
    if (count > 0 || hadLater || isNew)
      showStatus([this.notice, count === 0 ? '' : sandboxText('ahead', { count })].join(' ').trim());
    if (now >= END_MICROS) {
      this.clock.play(false);
      showStatus(sandboxText('ended'));
    }
    this.shownScene = scene ?? this.shownScene;
    this.outcomes.follow(script, scene);
    if (scene !== null) this.showOutcome();
  }

  /** Shows the outcome in the console and in the header. */
  private showOutcome(): void {
    const { shownScene: scene, outcome } = this;
    if (scene === null) return;
    this.console.show(scene, outcome);
    const count = outcome?.report.ledger.lost ?? 0;
    const isHeld = scene.exchanges.some(
      ({ copies }, index) => outcome?.fates.get(index) === 'lost' && (copies?.holders.length ?? 0) > 0,
    );
    const verdict = find('verdict', HTMLElement);
    const said = count === 0 ? '' : sandboxText(isHeld ? 'lostCountAtEnd' : 'lostCount', { count });
    if (verdict.textContent === said) return;
    verdict.replaceChildren(...(count === 0 ? [] : [element('span', { class: 'pill loss' }, said)]));
  }

  /** Writes the session to the address bar and returns the URL, or null if the session is too large for a link. */
  private writeAddress(): Promise<string | null> {
    const { script, traceHash, challenge, isFollowing } = this;
    this.isAddressStale = isFollowing;
    const write = async (): Promise<string | null> => {
      const address = await sandboxAddress({ script, traceHash, challenge }, location.href).catch(() => null);
      if (!isFollowing && !this.isFollowing)
        history.replaceState(null, '', address ?? location.pathname + location.search);
      return address;
    };
    // A browser may refuse frequent writes. The next one makes up for that.
    const address = this.written.catch(() => null).then(write);
    this.written = address;
    return address;
  }
}
