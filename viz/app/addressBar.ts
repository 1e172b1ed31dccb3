/**
 * Keeps the URL and the web UI in sync. When the UI is idle, the current run, its forks and the view are written to the
 * URL; a run in the URL is opened. The trace hash shows whether a link reproduced its run exactly.
 */
import { GENERATOR_VERSION } from '../../sim/fault/random/generatorVersion.ts';
import {
  type LinkFork,
  type LinkView,
  type RunLink,
  addressOf,
  bareAddress,
  hasLesson,
  parseLink,
  parseView,
  withView,
} from './link.ts';
import type { ForkController } from './forkController.ts';
import type { ForkChange } from '../model/runStore.ts';
import type { RootRunSource, Session } from './session.ts';
import type { RunBranch } from '../panels/forkTree.ts';
import { type Stage, messageOf } from './stage.ts';
import { text } from '../texts/text.ts';
import type { Filter } from '../model/window/filter.ts';
import { currentPage, ownsAddress, pageAddress, visit, withPage } from '../ui/pages.ts';

const DEBOUNCE_MS = 300;

export interface AddressBarDependencies {
  readonly stage: Stage;
  readonly session: Session;
  readonly forking: ForkController;
  /** Returns the current filter for the messages on the timeline. */
  filter(): Filter;
  refilter(filter: Filter): void;
}

export class AddressBar {
  private readonly deps: AddressBarDependencies;
  private debounceTimer = 0;
  /** The number of runs being opened. While it is above zero, the URL may name a run that is not displayed yet. */
  private openings = 0;
  /** The URL of the displayed run, without any overlay page. */
  private written = withPage(null);
  /**
   * The original run, without forks, in the saved run format. It is cached for building links, and not needed for a
   * built-in scenario.
   */
  private rootText: { readonly root: RunBranch; readonly text: Promise<string> } | null = null;

  constructor(deps: AddressBarDependencies) {
    this.deps = deps;
    addEventListener('popstate', () => void this.onPopState());
  }

  /** Called when the view changes. Updates the URL once the changes stop. */
  moved(): void {
    clearTimeout(this.debounceTimer);
    this.debounceTimer = window.setTimeout(() => void this.write(), DEBOUNCE_MS);
  }

  /** Opens the run in the URL, or else the file supplied to the web UI. Lessons are opened elsewhere. */
  async start(given: RootRunSource | null = null): Promise<void> {
    const { searchParams } = new URL(location.href);
    if (searchParams.has('lesson')) return;
    await this.opening(async () => {
      const link = await parseLink(location.href);
      if (link !== null) await this.openLink(link);
      else if (given !== null) await this.show(given).then(() => this.restore(parseView(searchParams)));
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
    const before = location.href;
    this.deps.stage.client.stop();
    visit(address.href);
    try {
      await this.opening(() => this.show(opened));
    } catch (error) {
      if (this.openings === 0 && location.href === address.href) visit(before, 'replace');
      throw error;
    }
  }

  private async opening(work: () => Promise<void>): Promise<void> {
    this.openings++;
    await work().finally(() => this.openings--);
    this.written = withPage(null);
    if (this.deps.session.current !== null) await this.write();
  }

  private async show(opened: RootRunSource): Promise<void> {
    const { session, stage } = this.deps;
    stage.player.pause();
    stage.say('');
    stage.show(await session.open(opened));
  }

  /** Returns an up-to-date URL for the displayed run and playback time, or null if no link can encode the run. */
  address(): Promise<string | null> {
    return this.link()
      .then((link) => (link === null ? null : addressOf(link, location.href)))
      .catch(() => null);
  }

  /**
   * Writes the displayed run's URL to the address bar. If no link can encode the run, writes only the view and returns
   * null.
   */
  async write(): Promise<string | null> {
    const before = location.href;
    const isOurs = (): boolean =>
      this.openings === 0 && location.href === before && !hasLesson(before) && currentPage() === null;
    if (!isOurs() || this.deps.session.current === null) return before;
    const address = await this.address();
    if (!isOurs()) return address;
    history.replaceState(null, '', address ?? withView(bareAddress(before), this.view()));
    this.written = withPage(null);
    return address;
  }

  private view(): LinkView {
    const { timeline, player, mode, slots, isFull } = this.deps.stage;
    return {
      ...(isFull && { isFull }),
      ...(timeline.evidence && { evidence: timeline.evidence.key }),
      ...timeline.range,
      mode,
      now: player.now,
      row: timeline.selected?.row ?? null,
      slot: slots.slot,
      filter: this.deps.filter(),
    };
  }

  private async restore(view: LinkView | null): Promise<void> {
    const { stage } = this.deps;
    const { timeline, selection, player } = stage;
    if (view === null) return;
    timeline.showAll();
    stage.mode = view.mode;
    if (view.slot !== stage.slots.slot) stage.selectSlot(view.slot);
    this.deps.refilter(view.filter);
    if (view.evidence !== undefined) await selection.openEvidence(view.evidence);
    stage.isFull = view.isFull === true;
    if (view.row !== null && view.row < (stage.current()?.records ?? 0)) {
      stage.dock.show('story');
      await selection.openRecord(view.row, 'seek');
    }
    if (view.now !== null) player.seek(view.now);
    timeline.lookAt(view.from, view.to);
  }

  private async link(): Promise<RunLink | null> {
    const { current, branches, source } = this.deps.session;
    const [root] = branches;
    if (current === null || source === null || root === undefined || root.view.origin.kind === 'traceAlone')
      return null;
    const forks = branches
      .slice(1)
      .map(({ parent, change }): LinkFork => ({
        parent: parent === null ? 0 : branches.indexOf(parent),
        change: change as ForkChange,
      }));
    return {
      source: source.kind === 'named' ? { scenario: source.scenario } : { run: await this.savedRoot(root) },
      seed: root.view.report.seed,
      isAligned: root.view.report.timers === 'aligned',
      hasLinkedOverlaps: root.view.report.overlaps === 'linked',
      generator: root.view.report.drawnByVersion,
      forks,
      shown: branches.indexOf(current),
      traceHash: current.view.report.traceHash,
      view: this.view(),
    };
  }

  private savedRoot(root: RunBranch): Promise<string> {
    if (this.rootText?.root !== root) {
      const {
        session,
        stage: { client },
      } = this.deps;
      const saved = session.idOf(root).then((run) => client.ask('export', { run, format: 'run', from: 0, to: 0 }));
      this.rootText = { root, text: saved };
    }
    return this.rootText?.text ?? Promise.resolve('');
  }

  /**
   * Handles Back, Forward and fragment changes. A URL that names no run, such as the start screen, reloads the page.
   */
  private async onPopState(): Promise<void> {
    const { stage } = this.deps;
    if (this.openings > 0) stage.client.stop();
    const isLesson = hasLesson(location.href);
    const hidesRun = currentPage() === 'check' || ownsAddress(currentPage());
    if (hidesRun || withPage(null) === this.written || (isLesson && hasLesson(this.written))) return;
    try {
      if (isLesson || (await parseLink(location.href)) === null) location.reload();
      else await this.start();
    } catch (error) {
      stage.say(await messageOf(error));
    }
  }

  private async openLink(link: RunLink): Promise<void> {
    const {
      source,
      seed,
      isAligned = false,
      hasLinkedOverlaps = false,
      generator = 1,
      forks,
      shown,
      traceHash,
      view,
    } = link;
    const { session, forking, stage } = this.deps;
    const running = (virtualMs: number): void => stage.showProgress(virtualMs);
    await this.show(
      'scenario' in source
        ? { kind: 'named', scenario: source.scenario, seed, isAligned, hasLinkedOverlaps, generator }
        : { kind: 'text', name: 'link', text: source.run, seed },
    );
    for (const { parent, change } of forks) await session.fork(change, session.branches[parent] ?? null, running);
    const branch = session.branches[shown];
    if (branch === undefined) return;
    if (shown > 0) await forking.showBranch(branch);
    stage.say('');
    await this.restore(view);
    const got = branch.view.report.traceHash;
    if (traceHash !== null)
      stage.say(got === traceHash ? text('link.same') : text('link.mismatch', { wanted: traceHash, got }));
  }
}
