/**
 * Creates forks of a run, from the menu or from a changed setting. Shows each fork at its parent's playback position,
 * lists the forks as a tree, and compares them.
 */
import type { PlanEntry } from '../../sim/model/scenario.ts';
import { element } from '../ui/dom.ts';
import { NONE } from '../model/recording.ts';
import type { ForkChange } from '../model/runStore.ts';
import type { Session } from './session.ts';
import { ReplacedError, type Router } from './router.ts';
import { type BranchPair, type RunBranch, changeText, forkTree, letterOf } from '../panels/forkTree.ts';
import { type Stage, messageOf } from './stage.ts';
import { text } from '../texts/text.ts';
import { type ComparisonSide, comparePanel } from '../panels/comparePanel.ts';
import { settingForm } from '../panels/settingForm.ts';
import type { ComparedRun } from '../board/comparedRunView.ts';
import { SideBySideDialog } from '../panels/sideBySideDialog.ts';
import { prefersReducedMotion } from './playbackBar.ts';
import { isDeployed } from '../model/lanes.ts';

export interface ForkControllerDependencies {
  readonly stage: Stage;
  readonly session: Session;
  readonly router: Router;
  /** The container of the fork tree. `setting` is the container of the settings form. */
  readonly tree: HTMLElement;
  readonly setting: HTMLElement;
  /** Brings the fork tree into view. */
  readonly reveal: () => void;
}

export class ForkController {
  private readonly deps: ForkControllerDependencies;
  private readonly comparison: HTMLElement = element('div', { class: 'comparison', 'aria-live': 'polite' });
  private stages: SideBySideDialog | null = null;
  /** The two runs that the form names and the table compares. */
  private compared: BranchPair | null = null;
  /** The two runs whose table is displayed or being computed. */
  private tabled: BranchPair | null = null;

  constructor(deps: ForkControllerDependencies) {
    this.deps = deps;
  }

  /** The indexes of the compared runs, or null if there is no fork. */
  get comparedIndexes(): readonly [number, number] | null {
    const { branches } = this.deps.session;
    return this.compared && [branches.indexOf(this.compared[0]), branches.indexOf(this.compared[1])];
  }

  /** Brings the comparison of the runs with these indexes into view. */
  revealComparison(indexes: readonly [number, number]): void {
    const [left, right] = indexes.map((index) => this.deps.session.branches[index]);
    if (left === undefined || right === undefined) return;
    this.compared = [left, right];
    this.deps.reveal();
  }

  /** Redraws the fork tree, and the comparison if it is in view. */
  fillTree(): void {
    const { session, tree } = this.deps;
    const { branches, current } = session;
    if (this.compared === null || !branches.includes(this.compared[0]))
      this.compared = withParent(current) ?? withParent(branches.at(-1) ?? null);
    tree.replaceChildren(
      ...forkTree(branches, current, this.compared, {
        show: (branch) => this.start(this.select(branch, null, withParent(branch))),
        compare: (pair) => {
          this.compared = pair;
          this.fillComparison();
        },
      }),
      this.comparison,
    );
    this.fillComparison();
  }

  /** Renders the form for forking the displayed run with a changed setting. */
  async fillSetting(): Promise<void> {
    const {
      session,
      setting: panel,
      stage: { client },
    } = this.deps;
    const servers = session.current?.view.lanes.filter(isDeployed).map(({ name }) => name) ?? [];
    const letter = letterOf(session.branches.findIndex((branch) => branch === session.current));
    try {
      const presets = await session.ask((run) => client.ask('presets', { run }));
      panel.replaceChildren(...settingForm(letter, presets, servers, (change) => this.fork(change)));
    } catch (error) {
      panel.replaceChildren(element('p', { class: 'bad' }, await messageOf(error)));
    }
  }

  /** Creates a fork, and shows it at the time `at`, by default at its parent's playback position. */
  createFork(change: ForkChange, at: number | null = null): Promise<RunBranch> {
    const { session, router, stage } = this.deps;
    return router.navigate('fork', async (computation) => {
      stage.say(text('tool.running'));
      const branch = await session.fork(change, session.current, computation);
      this.display(branch, at, withParent(branch));
      return branch;
    });
  }

  /** Creates a fork, and compares it with its parent. */
  async fork(change: ForkChange): Promise<void> {
    await this.createFork(change);
    this.deps.reveal();
  }

  /** Forks the run with these plan steps added, and resumes playback from the last of them. */
  async inject(entries: readonly PlanEntry[]): Promise<void> {
    const { stage } = this.deps;
    const { player } = stage;
    await this.fork({ kind: 'plan', entries });
    if (stage.taskTime !== null) return stage.pauseAt(stage.taskTime);
    player.seek(Math.max(player.now, ...entries.map(({ when }) => ('atMicros' in when ? when.atMicros : 0))));
    if (!prefersReducedMotion()) player.play();
  }

  /** Forks, and plays both runs side by side. */
  async forkAndWatch(change: ForkChange): Promise<void> {
    await this.fork(change);
    if (this.compared !== null) this.watch(...this.compared);
  }

  private watch(left: RunBranch, right: RunBranch): void {
    const staged = (branch: RunBranch): ComparedRun => ({
      letter: letterOf(this.deps.session.branches.indexOf(branch)),
      name: changeText(branch.change),
      view: branch.view,
    });
    this.deps.stage.player.pause();
    this.stages ??= new SideBySideDialog(document.body);
    this.stages.open(staged(left), staged(right), !prefersReducedMotion());
  }

  /** Shows a branch at the time `at`, by default at the playback position. `compared` replaces the compared runs. */
  select(branch: RunBranch, at: number | null = null, compared: BranchPair | null = null): Promise<void> {
    const { session, router } = this.deps;
    return router.navigate('select', async (computation) => {
      await session.idOf(branch, computation);
      this.display(branch, at, compared);
    });
  }

  private display(branch: RunBranch, at: number | null, compared: BranchPair | null): void {
    const { stage } = this.deps;
    const { timeline, player } = stage;
    const { range, isZoomed } = timeline;
    const now = at ?? player.now;
    this.compared = compared ?? this.compared;
    stage.say('');
    stage.show(branch.view);
    if (timeline.evidence !== null) return;
    if (isZoomed) timeline.lookAt(range.from, range.to);
    player.seek(now);
  }

  private fillComparison(): void {
    const { compared, comparison, deps } = this;
    deps.stage.listener.moved();
    if (compared === this.tabled) return;
    this.tabled = deps.stage.dock.current === 'forks' ? compared : null;
    comparison.replaceChildren();
    if (compared === null || this.tabled === null) return;
    comparison.append(element('p', {}, text('fork.comparing')));
    this.compare(...compared).then(
      (table) => this.tabled === compared && comparison.replaceChildren(...table),
      async (error: unknown) => {
        const message = await messageOf(error);
        if (this.tabled !== compared) return;
        this.tabled = null;
        comparison.replaceChildren(element('p', { class: 'bad' }, message));
      },
    );
  }

  private async compare(left: RunBranch, right: RunBranch): Promise<readonly HTMLElement[]> {
    const { session, stage } = this.deps;
    const { client } = stage;
    const difference = await session.difference(left, right);
    const side = async (branch: RunBranch): Promise<ComparisonSide> => {
      const row = difference?.row ?? NONE;
      const run = await session.idOf(branch);
      const record = row === NONE || row >= branch.view.records ? null : await client.ask('record', { run, row });
      const jump = (): void =>
        this.start(this.select(branch, record?.at ?? null).then(() => stage.selection.openRecord(row)));
      return {
        letter: letterOf(session.branches.indexOf(branch)),
        name: changeText(branch.change),
        view: branch.view,
        record,
        jump,
      };
    };
    const sides = [await side(left), await side(right)] as const;
    return comparePanel(...sides, difference, () => this.watch(left, right));
  }

  /** Lets `work` continue in the background, and shows its error if it fails. */
  private start(work: Promise<void>): void {
    work.catch(async (error: unknown) => {
      if (!(error instanceof ReplacedError)) this.deps.stage.say(await messageOf(error));
    });
  }
}

const withParent = (branch: RunBranch | null): BranchPair | null => (branch?.parent ? [branch.parent, branch] : null);
