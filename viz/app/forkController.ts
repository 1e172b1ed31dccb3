/**
 * Creates forks of a run, from the menu or from a changed setting. Shows each fork at its parent's playback position,
 * lists the forks as a tree, and compares them.
 */
import type { PlanEntry } from '../../sim/model/scenario.ts';
import { element } from '../ui/dom.ts';
import { NONE } from '../model/recording.ts';
import type { ForkChange } from '../model/runStore.ts';
import type { Session } from './session.ts';
import { type RunBranch, changeText, forkTree, letterOf } from '../panels/forkTree.ts';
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

  constructor(deps: ForkControllerDependencies) {
    this.deps = deps;
  }

  /** Redraws the fork tree. */
  fillTree(): void {
    const { session, tree } = this.deps;
    // A new root run has been opened, so clear the old comparison.
    if (session.branches.length === 1) this.comparison.replaceChildren();
    tree.replaceChildren(
      ...forkTree(session.branches, session.current, this.comparison, {
        show: (branch) => this.start(this.showBranch(branch)),
        compare: (left, right) => this.start(this.compare(left, right)),
      }),
    );
  }

  /** Renders the form for forking the displayed run with a changed setting. */
  async fillSetting(): Promise<void> {
    const {
      session,
      setting: panel,
      stage: { client },
    } = this.deps;
    const servers = session.current?.view.lanes.filter(isDeployed).map(({ name }) => name) ?? [];
    try {
      const presets = await session.ask((run) => client.ask('presets', { run }));
      panel.replaceChildren(...settingForm(presets, servers, (change) => this.fork(change)));
    } catch (error) {
      panel.replaceChildren(element('p', { class: 'bad' }, await messageOf(error)));
    }
  }

  /** Creates a fork, shows it at its parent's playback position, and compares it with the parent. */
  async fork(change: ForkChange, shown?: () => void): Promise<void> {
    const { session, reveal, stage } = this.deps;
    const parent = session.current;
    if (parent === null) return;
    stage.say(text('tool.running'));
    const branch = await session
      .fork(change, parent, (virtualMs) => stage.showProgress(virtualMs))
      .finally(() => stage.say(''));
    await this.showBranch(branch);
    shown?.();
    reveal();
    await this.compare(parent, branch);
  }

  /** Forks the run with these plan steps added, and resumes playback from the last of them. */
  async inject(entries: readonly PlanEntry[]): Promise<void> {
    const { stage } = this.deps;
    const { player } = stage;
    await this.fork({ kind: 'plan', entries }, () => {
      if (stage.taskTime !== null) return stage.pauseAt(stage.taskTime);
      player.seek(Math.max(player.now, ...entries.map(({ when }) => ('atMicros' in when ? when.atMicros : 0))));
      if (!prefersReducedMotion()) player.play();
    });
  }

  /** Forks, and plays both runs side by side. */
  async forkAndWatch(change: ForkChange): Promise<void> {
    await this.fork(change);
    const branch = this.deps.session.current;
    if (branch?.change === change && branch.parent !== null) this.watch(branch.parent, branch);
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

  async showBranch(branch: RunBranch, at: number | null = null): Promise<void> {
    const { session, stage } = this.deps;
    const { timeline, player } = stage;
    const { range, isZoomed } = timeline;
    const now = at ?? player.now;
    await session.idOf(branch, (virtualMs) => stage.showProgress(virtualMs));
    stage.say('');
    stage.show(branch.view);
    if (timeline.evidence !== null) return;
    if (isZoomed) timeline.lookAt(range.from, range.to);
    player.seek(now);
  }

  private async compare(left: RunBranch, right: RunBranch): Promise<void> {
    const { session, stage } = this.deps;
    const { client } = stage;
    this.comparison.replaceChildren(element('p', {}, text('fork.comparing')));
    const difference = await session.difference(left, right);
    const side = async (branch: RunBranch): Promise<ComparisonSide> => {
      const row = difference?.row ?? NONE;
      const run = await session.idOf(branch);
      const record = row === NONE || row >= branch.view.records ? null : await client.ask('record', { run, row });
      const jump = (): void =>
        this.start(this.showBranch(branch, record?.at ?? null).then(() => stage.selection.openRecord(row)));
      return {
        letter: letterOf(session.branches.indexOf(branch)),
        name: changeText(branch.change),
        view: branch.view,
        record,
        jump,
      };
    };
    const sides = [await side(left), await side(right)] as const;
    this.comparison.replaceChildren(...comparePanel(...sides, difference, () => this.watch(left, right)));
  }

  /** Lets `work` continue in the background, and shows its error if it fails. */
  private start(work: Promise<void>): void {
    work.catch(async (error: unknown) => this.deps.stage.say(await messageOf(error)));
  }
}
