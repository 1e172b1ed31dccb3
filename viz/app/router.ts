/**
 * Runs the navigations that change the displayed run: opening a run, forking it, and selecting one of its branches.
 *
 * Invariant: one navigation runs at a time. A later one cancels it, and it then changes nothing more, because it checks
 * its signal after each wait.
 */
import { text } from '../texts/text.ts';
import { StoppedError } from '../worker/runStoreClient.ts';
import type { Computation } from './session.ts';
import type { Stage } from './stage.ts';

type NavigationKind = 'open' | 'fork' | 'select';

/** The error with which a navigation is rejected when another takes its place. It needs no message of its own. */
export class ReplacedError extends StoppedError {}

export class Router {
  private readonly stage: Pick<Stage, 'client' | 'say' | 'showProgress'>;
  private running: {
    readonly kind: NavigationKind;
    readonly abort: AbortController;
    /** Whether this navigation, or one that it replaced, cancelled a fork. */
    readonly dropsFork: boolean;
  } | null = null;

  constructor(stage: Router['stage']) {
    this.stage = stage;
  }

  /** Whether a run is being opened, so that the URL may name a run that is not displayed yet. */
  get isOpening(): boolean {
    return this.running?.kind === 'open';
  }

  /**
   * Runs a navigation. A fork or a selection is refused while a run is being opened, since the run to which it refers
   * is about to be replaced.
   */
  async navigate<Result>(
    kind: NavigationKind,
    work: (computation: Required<Computation>) => Promise<Result>,
  ): Promise<Result> {
    if (kind !== 'open' && this.isOpening) throw new ReplacedError(text('page.stopped'));
    const { stage } = this;
    const dropsFork = this.cancel();
    const abort = new AbortController();
    const { signal } = abort;
    this.running = { kind, abort, dropsFork };
    try {
      const result = await work({ signal, onProgress: (ms) => (signal.aborted ? undefined : stage.showProgress(ms)) });
      signal.throwIfAborted();
      if (dropsFork) stage.say(text('fork.cancelled'));
      return result;
    } catch (error) {
      signal.throwIfAborted();
      stage.say('');
      throw error;
    } finally {
      if (!signal.aborted) this.running = null;
    }
  }

  /** Cancels the running navigation, if any. Returns whether that discarded a fork, which the user is then told. */
  cancel(): boolean {
    const { running, stage } = this;
    if (running === null) return false;
    const dropsFork = running.dropsFork || running.kind === 'fork';
    this.running = null;
    running.abort.abort(new ReplacedError(text('page.stopped')));
    stage.client.stop();
    stage.say(dropsFork ? text('fork.cancelled') : '');
    return dropsFork;
  }
}
