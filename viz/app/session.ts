/**
 * The web UI's runs as a tree: the root that was opened, and its forks. Each run's source and changes are kept, so a
 * run that the worker has evicted can be recomputed on demand.
 *
 * Invariants: a parent precedes its branches in the list, the same changes to the same root produce the same runs, and
 * a link can hold all the forks.
 */
import type { WorkerRequests } from '../worker/messages.ts';
import type { Difference } from '../model/difference.ts';
import type { ForkChange, RunView } from '../model/runStore.ts';
import type { RunStoreClient } from '../worker/runStoreClient.ts';
import type { RunBranch } from '../panels/forkTree.ts';
import { type LinkFork, checkForksFit } from './link.ts';
import type { RunRules } from '../../sim/fault/runRules.ts';

/** The source of a root run: a built-in scenario or the text of a file. */
export type RootRunSource =
  | {
      readonly kind: 'named';
      readonly scenario: string;
      readonly seed: number;
      /** Default: today's rules. */
      readonly rules?: RunRules | undefined;
    }
  | {
      readonly kind: 'text';
      readonly name: string;
      readonly text: string;
      readonly seed: number;
      /** Set if the text is the saved run of a link, whatever format the file `name` had. */
      readonly isLinked?: true;
    };

/** What accompanies a computation of runs. */
export interface Computation {
  readonly onProgress?: (virtualMs: number) => void;
  /** Once this is aborted, the computation rejects and leaves the session unchanged. */
  readonly signal?: AbortSignal;
}

interface Tree {
  readonly source: RootRunSource;
  readonly branches: RunBranch[];
}

export class Session {
  private readonly client: RunStoreClient;
  private tree: Tree | null = null;
  private shown: RunBranch | null = null;
  /** The tree that has been opened but not shown yet. */
  private pending: Tree | null = null;

  constructor(client: RunStoreClient) {
    this.client = client;
  }

  /** The root first, then forks in the order in which they were made. */
  get branches(): readonly RunBranch[] {
    return this.tree?.branches ?? [];
  }

  get current(): RunBranch | null {
    return this.shown;
  }

  get source(): RootRunSource | null {
    return this.tree?.source ?? null;
  }

  /** The forks as a link stores them. */
  get forks(): readonly LinkFork[] {
    const { branches } = this;
    return branches.flatMap(({ parent, change }) =>
      parent === null || change === null ? [] : [{ parent: branches.indexOf(parent), change }],
    );
  }

  /** Must be called for every run that is shown. A run that is not in the tree replaces the tree. */
  note(view: RunView): RunBranch {
    const branchIn = (tree: Tree | null): RunBranch | undefined =>
      tree?.branches.find((branch) => branch.view.id === view.id);
    const known = branchIn(this.tree);
    if (known !== undefined) return (this.shown = known);
    const { scenario, seed } = view.report;
    const opened = branchIn(this.pending);
    this.shown = opened ?? { parent: null, change: null, view };
    this.tree =
      opened === undefined ? { source: { kind: 'named', scenario, seed }, branches: [this.shown] } : this.pending;
    this.pending = null;
    return this.shown;
  }

  /**
   * Computes a root run and its forks, and returns the branch with the index `shown`. The tree is replaced only when
   * that run is passed to `note`. Rejects with a one-line error.
   */
  async open(
    source: RootRunSource,
    { forks, shown }: { readonly forks: readonly LinkFork[]; readonly shown: number } = { forks: [], shown: 0 },
    computation: Computation = {},
  ): Promise<RunView> {
    const tree: Tree = { source, branches: [{ parent: null, change: null, view: await this.run(source) }] };
    for (const { parent, change } of forks) await this.grow(tree, tree.branches[parent], change, computation);
    const branch = tree.branches[shown] as RunBranch;
    await this.restore(tree, branch, computation);
    this.pending = tree;
    return branch.view;
  }

  /**
   * Forks `parent`, by default the displayed run. The fork is added to the tree but not shown. Rejects with
   * `ScenarioError` if a link could not hold it.
   */
  async fork(
    change: ForkChange,
    parent: RunBranch | null = this.shown,
    computation: Computation = {},
  ): Promise<RunBranch> {
    const { tree } = this;
    if (parent === null || tree === null) throw new Error('no run to fork from');
    await checkForksFit([...this.forks, { parent: tree.branches.indexOf(parent), change }]);
    return this.grow(tree, parent, change, computation);
  }

  /** Returns the worker's ID for the branch's run, recomputing the run if it was evicted. */
  async idOf(branch: RunBranch, computation: Computation = {}): Promise<number> {
    if (this.tree?.branches.includes(branch) !== true) throw new Error('the run is no longer open');
    return this.restore(this.tree, branch, computation);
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

  private async grow(
    tree: Tree,
    parent: RunBranch | undefined,
    change: ForkChange,
    computation: Computation,
  ): Promise<RunBranch> {
    if (parent === undefined) throw new Error('no run to fork from');
    const branch = { parent, change, view: await this.runFork(tree, parent, change, computation) };
    computation.signal?.throwIfAborted();
    tree.branches.push(branch);
    return branch;
  }

  private async restore(tree: Tree, branch: RunBranch, computation: Computation): Promise<number> {
    const { parent, change } = branch;
    const open = await this.client.ask('openRuns', {});
    computation.signal?.throwIfAborted();
    if (open.includes(branch.view.id)) return branch.view.id;
    branch.view = await (parent === null || change === null
      ? this.run(tree.source, computation)
      : this.runFork(tree, parent, change, computation));
    computation.signal?.throwIfAborted();
    return branch.view.id;
  }

  private async runFork(tree: Tree, parent: RunBranch, change: ForkChange, computation: Computation): Promise<RunView> {
    const id = await this.restore(tree, parent, computation);
    return this.client.ask('fork', { parent: id, change }, computation.onProgress);
  }

  private run(source: RootRunSource, { onProgress }: Computation = {}): Promise<WorkerRequests['open']['answer']> {
    if (source.kind === 'text') {
      const { text, name, seed, isLinked } = source;
      return this.client.ask('openText', { text, name: isLinked ? 'link' : name, seed }, onProgress);
    }
    const { scenario, seed, rules } = source;
    return this.client.ask('open', { scenario, seed, rules }, onProgress);
  }
}
