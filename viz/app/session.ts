/**
 * The web UI's runs as a tree: the root that was opened, and its forks. Each run's source and changes are kept, so a
 * run that the worker has evicted can be recomputed on demand.
 *
 * Invariant: a parent precedes its branches in the list, and the same changes to the same root produce the same runs.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { WorkerRequests } from '../worker/messages.ts';
import type { Difference } from '../model/difference.ts';
import type { ForkChange, RunView } from '../model/runStore.ts';
import type { RunStoreClient } from '../worker/runStoreClient.ts';
import type { RunBranch } from '../panels/forkTree.ts';

/** The source of a root run: a built-in scenario or the text of a file. */
export type RootRunSource =
  | {
      readonly kind: 'named';
      readonly scenario: string;
      readonly seed: number;
      readonly isAligned?: boolean;
      readonly hasLinkedOverlaps?: boolean;
      readonly generator?: number;
    }
  | { readonly kind: 'text'; readonly name: string; readonly text: string; readonly seed: number };

/** The maximum number of runs in the tree. A link with more is not opened. */
const BRANCHES_MAX = 64;

export type Progress = (virtualMs: number) => void;

export class Session {
  private readonly client: RunStoreClient;
  private opened: RootRunSource | null = null;
  private tree: RunBranch[] = [];
  private shown: RunBranch | null = null;
  /** The run that has been opened but not shown yet. */
  private pending: { readonly view: RunView; readonly opened: RootRunSource } | null = null;

  constructor(client: RunStoreClient) {
    this.client = client;
  }

  /** The root first, then forks in the order in which they were made. */
  get branches(): readonly RunBranch[] {
    return this.tree;
  }

  get current(): RunBranch | null {
    return this.shown;
  }

  get source(): RootRunSource | null {
    return this.opened;
  }

  /**
   * Must be called for every run that is shown. A fork of a known run joins the tree; any other run starts a new tree.
   */
  note(view: RunView): RunBranch {
    const known = this.tree.find((branch) => branch.view.id === view.id);
    if (known !== undefined) return (this.shown = known);
    const parent = view.fork === null ? undefined : this.tree.find((branch) => branch.view.id === view.fork?.parent);
    if (view.fork !== null && parent !== undefined) {
      return (this.shown = this.add({ parent, change: view.fork.change, view }));
    }
    const { scenario, seed } = view.report;
    this.opened = this.pending?.view === view ? this.pending.opened : { kind: 'named', scenario, seed };
    this.pending = null;
    this.tree = [];
    return (this.shown = this.add({ parent: null, change: null, view }));
  }

  /** Computes a root run without showing it. The code that shows it must call `note`. Rejects with a one-line error. */
  async open(opened: RootRunSource, onProgress?: Progress): Promise<RunView> {
    const view = await this.run(opened, onProgress);
    this.pending = { view, opened };
    return view;
  }

  /** Forks `parent`, by default the displayed run. The fork is added to the tree but not shown. */
  async fork(change: ForkChange, parent: RunBranch | null = this.shown, onProgress?: Progress): Promise<RunBranch> {
    if (parent === null) throw new Error('no run to fork from');
    if (this.tree.length >= BRANCHES_MAX)
      throw new ScenarioError(said`a run can have at most ${BRANCHES_MAX - 1} forks`);
    const id = await this.idOf(parent, onProgress);
    const view = await this.client.ask('fork', { parent: id, change }, onProgress);
    return this.add({ parent, change, view });
  }

  /** Returns the worker's ID for the branch's run, recomputing the run if it was evicted. */
  async idOf(branch: RunBranch, onProgress?: Progress): Promise<number> {
    const open = await this.client.ask('openRuns', {});
    if (open.includes(branch.view.id)) return branch.view.id;
    if (branch.parent === null || branch.change === null) {
      if (this.opened === null) throw new Error('the run is no longer open');
      branch.view = await this.run(this.opened, onProgress);
    } else {
      const parent = await this.idOf(branch.parent, onProgress);
      branch.view = await this.client.ask('fork', { parent, change: branch.change }, onProgress);
    }
    return branch.view.id;
  }

  /** Sends the worker a request about the displayed run. */
  async ask<Answer>(question: (run: number) => Promise<Answer>): Promise<Answer> {
    if (this.shown === null) throw new Error('no run is open');
    return question(await this.idOf(this.shown));
  }

  async difference(left: RunBranch, right: RunBranch): Promise<Difference | null> {
    await this.idOf(left);
    await this.idOf(right);
    // Recomputing the right run may have evicted the left run from the worker.
    return this.client.ask('difference', { left: await this.idOf(left), right: right.view.id });
  }

  private add(branch: RunBranch): RunBranch {
    this.tree = [...this.tree, branch];
    return branch;
  }

  private run(opened: RootRunSource, onProgress?: Progress): Promise<WorkerRequests['open']['answer']> {
    return opened.kind === 'named'
      ? this.client.ask(
          'open',
          {
            scenario: opened.scenario,
            seed: opened.seed,
            isAligned: opened.isAligned === true,
            hasLinkedOverlaps: opened.hasLinkedOverlaps === true,
            generator: opened.generator,
          },
          onProgress,
        )
      : this.client.ask('openText', { text: opened.text, name: opened.name, seed: opened.seed }, onProgress);
  }
}
