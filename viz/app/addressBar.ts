/**
 * Keeps the URL and the web UI in sync. The displayed run, its forks and the view are written to the URL; a run in the
 * URL is opened. The trace hash shows whether a link reproduced its run exactly.
 *
 * Invariant: an entry of the browser's history is overwritten only with the run that is displayed for it.
 */
import { GENERATOR_VERSION } from '../../sim/fault/random/generatorVersion.ts';
import {
  type LinkPlace,
  type RunLink,
  addressOf,
  bareAddress,
  hasLesson,
  parseLink,
  parsePlace,
  withForks,
  withView,
} from './link.ts';
import type { Computation, RootRunSource, Session } from './session.ts';
import type { RunBranch } from '../panels/forkTree.ts';
import { type Stage, messageOf } from './stage.ts';
import { text } from '../texts/text.ts';
import { currentPage, ownsAddress, pageAddress, visit, watchVisits, withPage } from '../ui/pages.ts';
import { ReplacedError, type Router } from './router.ts';
import type { ViewKeeper } from './viewKeeper.ts';
import type { LoadingView } from './loadingView.ts';
import { upgradeRun } from '../../sim/stored/upgradeRun.ts';

/** How long the URL may lag behind the view. Browsers limit how often it changes, and log each change. */
const [LAG_MS, LAG_PLAYING_MS] = [300, 1000];

export interface AddressBarDependencies {
  readonly stage: Stage;
  readonly session: Session;
  readonly router: Router;
  readonly view: ViewKeeper;
  readonly loading: LoadingView;
}

/** The URL of a run and its forks, without the view. */
interface RunAddress {
  readonly href: string;
  /** Whether the URL holds the root run too. If not, it cannot be shared. */
  readonly isWhole: boolean;
}

const hidesRun = (page: string | null): boolean => page === 'check' || ownsAddress(page);

export class AddressBar {
  private readonly deps: AddressBarDependencies;
  private isWriteDue = false;
  /** The URL of what is displayed, without any overlay page. Null while the first run is being opened. */
  private written: string | null = withPage(null);
  /** The key of the history entry that has the displayed run, if the browser has the Navigation API. */
  private entry: string | undefined;
  /** Whether the browser is on its way back to `entry`. */
  private isReturning = false;
  /** The file that was supplied to the web UI. A reload opens it again, so the URL need not hold it. */
  private given: RootRunSource | null = null;
  /** The encoding of the displayed run. `encoded` is its result, and null until that is ready. */
  private encoding: Promise<RunAddress> | null = null;
  private encoded: RunAddress | null = null;
  /** The root run in the saved run format, which is not needed for a built-in scenario. */
  private rootText: { readonly root: RunBranch; readonly text: Promise<string> } | null = null;

  constructor(deps: AddressBarDependencies) {
    this.deps = deps;
    addEventListener('popstate', () => this.onPopState());
    watchVisits(() => this.moved());
  }

  /** Called when the view changes. */
  moved(): void {
    if (this.isWriteDue) return;
    this.isWriteDue = true;
    setTimeout(
      () => {
        this.isWriteDue = false;
        this.write();
      },
      this.deps.stage.player.isPlaying ? LAG_PLAYING_MS : LAG_MS,
    );
  }

  /** Called when another run or branch is shown. It enters the URL immediately. */
  runShown(): void {
    const encoding = this.encode();
    this.encoding = encoding;
    this.encoded = null;
    void encoding.then((encoded) => {
      if (this.encoding !== encoding) return;
      const { session, stage } = this.deps;
      this.encoded = encoded;
      this.write();
      if (session.forks.length > 0 && !encoded.isWhole && !new URL(encoded.href).searchParams.has('shown'))
        stage.say(text('files.forksNotKept'));
    });
  }

  /** Opens the run in the URL, or else the file supplied to the web UI. Lessons are opened elsewhere. */
  async start(given: RootRunSource | null = null): Promise<void> {
    const { href } = location;
    if (new URL(href).searchParams.has('lesson')) return;
    this.given = given;
    this.written = null;
    await this.opening(async (computation) => {
      if (given !== null) return this.show(given, await parsePlace(href), computation);
      const link = await parseLink(href);
      if (link !== null) await this.openLink(link, computation);
    });
  }

  /** Opens a run as a new browser history entry. If that fails, the previous URL is restored. */
  async open(opened: RootRunSource): Promise<void> {
    const address = new URL(pageAddress(location.pathname));
    if (opened.kind === 'named') {
      address.searchParams.set('scenario', opened.scenario);
      address.searchParams.set('seed', String(opened.seed));
      if (opened.scenario.endsWith('/random')) address.searchParams.set('generator', String(GENERATOR_VERSION));
      if (hasLesson(location.href)) return location.assign(address);
    }
    this.write();
    const before = (this.deps.router.isOpening ? this.written : null) ?? location.href;
    visit(address.href);
    try {
      await this.opening((computation) => this.show(opened, { forks: [], shown: 0, view: null }, computation));
    } catch (error) {
      if (!(error instanceof ReplacedError) && location.href === address.href) visit(before, 'replace');
      throw error;
    }
  }

  /** Returns an up-to-date URL for the displayed run and playback time, or null if no link can encode the run. */
  async address(): Promise<string | null> {
    const encoded = await this.encoding;
    this.write();
    return encoded?.isWhole === true ? withView(encoded.href, this.deps.view.read()) : null;
  }

  private write(): void {
    const { router, view } = this.deps;
    const page = currentPage();
    if (this.encoded === null || router.isOpening || this.isReturning || hidesRun(page) || hasLesson(location.href))
      return;
    const address = new URL(withView(this.encoded.href, view.read()));
    for (const [name, value] of new URLSearchParams(location.search))
      if (name === 'page' || name === 'lang') address.searchParams.set(name, value);
    history.replaceState(null, '', address);
    this.noteEntry();
  }

  private noteEntry(): void {
    this.written = withPage(null);
    this.entry = window.navigation?.currentEntry?.key;
  }

  private async opening(work: (computation: Required<Computation>) => Promise<void>): Promise<void> {
    await this.deps.router.navigate('open', work);
    this.noteEntry();
    this.write();
  }

  private async show(source: RootRunSource, place: LinkPlace, computation: Required<Computation>): Promise<void> {
    const { session, stage, view, loading } = this.deps;
    const { signal } = computation;
    signal.throwIfAborted();
    stage.player.pause();
    stage.say('');
    const run = await loading.stayDuring(session.open(source, place, computation));
    signal.throwIfAborted();
    stage.say('');
    stage.show(run);
    this.noteEntry();
    await view.restore(place.view, signal);
  }

  private async openLink(link: RunLink, computation: Required<Computation>): Promise<void> {
    const { source, seed, rules, traceHash } = link;
    const { stage } = this.deps;
    await this.show(
      'scenario' in source
        ? { kind: 'named', scenario: source.scenario, seed, rules }
        : { kind: 'text', name: source.name ?? 'link', text: source.run, seed, isLinked: true },
      link,
      computation,
    );
    const got = stage.current()?.report.traceHash ?? '';
    if (traceHash !== null)
      stage.say(got === traceHash ? text('link.same') : text('link.mismatch', { wanted: traceHash, got }));
  }

  /** Encodes the displayed run. If it is too large, the URL has only the forks of a supplied file, or else nothing. */
  private async encode(): Promise<RunAddress> {
    const { current, branches, source, forks } = this.deps.session;
    const [root] = branches;
    const base = bareAddress(location.href);
    if (current === null || source === null || root === undefined) return { href: base, isWhole: false };
    const place = { forks, shown: branches.indexOf(current), view: null };
    const { seed, timers, overlaps, drawnByVersion } = root.view.report;
    try {
      const link: RunLink = {
        ...place,
        source:
          source.kind === 'named'
            ? { scenario: source.scenario }
            : { run: await this.savedRoot(root), name: source.name },
        seed,
        rules: upgradeRun({ timers, overlaps, generator: drawnByVersion }),
        traceHash: current.view.report.traceHash,
      };
      return { href: await addressOf(link, base), isWhole: true };
    } catch {
      // The run is too large for a link, or is only a trace.
      return { href: source === this.given ? await withForks(base, place) : base, isWhole: false };
    }
  }

  private savedRoot(root: RunBranch): Promise<string> {
    const { session, stage } = this.deps;
    if (this.rootText?.root === root) return this.rootText.text;
    const saved = session.idOf(root).then((run) => stage.client.ask('export', { run, format: 'run', from: 0, to: 0 }));
    this.rootText = { root, text: saved };
    return saved;
  }

  /**
   * Handles Back, Forward and fragment changes. A URL that names no run, such as the start screen, reloads the page.
   */
  private onPopState(): void {
    const { stage, router } = this.deps;
    const { href } = location;
    const isLesson = hasLesson(href);
    this.isReturning = false;
    const isDisplayed = isLesson ? this.written !== null && hasLesson(this.written) : withPage(null) === this.written;
    if (isDisplayed || hidesRun(currentPage())) {
      router.cancel();
      this.write();
      return;
    }
    this.opening(async (computation) => {
      const link = isLesson ? null : await parseLink(href);
      computation.signal.throwIfAborted();
      if (link !== null) return this.openLink(link, computation);
      location.reload();
      // Stay in the navigation, so that nothing is written to the URL before the page is unloaded.
      return new Promise<never>(() => undefined);
    }).catch(async (error: unknown) => {
      if (error instanceof ReplacedError) return;
      this.returnToRun();
      stage.say(await messageOf(error));
    });
  }

  /** Leaves a history entry that did not open, without overwriting it, for the entry of the displayed run. */
  private returnToRun(): void {
    const { navigation } = window;
    if (this.deps.session.current === null || this.written === null) return;
    if (this.entry === undefined || !navigation.entries().some(({ key }) => key === this.entry)) {
      visit(this.written);
      return;
    }
    this.isReturning = true;
    navigation.traverseTo(this.entry);
  }
}
