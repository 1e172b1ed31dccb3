/**
 * Keeps the outcome of a sandbox session up to date. It needs a rerun of the session, which a dedicated worker makes
 * after each action and event, one at a time.
 *
 * Invariant: a reported outcome belongs to the displayed session, at its present time or an earlier one.
 */
import type { SandboxScene } from '../model/sandbox/frame.ts';
import type { SandboxOutcome } from '../model/sandbox/outcome.ts';
import type { Script } from '../model/sandbox/script.ts';
import type { Localize } from '../texts/localizer.ts';
import { alertOnError } from './chrome.ts';
import { SandboxClient } from './client.ts';

export class OutcomeTracker {
  private readonly speak: Promise<Localize>;
  private readonly changed: (outcome: SandboxOutcome | null) => void;
  private client: SandboxClient | null = null;
  private script: Script | null = null;
  /** A summary of what has happened in the session. The outcome is stale once it differs. */
  private progress = '';
  private isStale = false;
  /** Counts the times that the session was replaced or rewound. A rerun from before that is discarded. */
  private generation = 0;
  /** Whether the outcome is needed even if there is no write to lose. */
  private isWatched = false;

  /** `changed` receives each new outcome, or null if there is none for the displayed session. */
  constructor(speak: Promise<Localize>, changed: (outcome: SandboxOutcome | null) => void) {
    this.speak = speak;
    this.changed = changed;
  }

  /** Called when the session is replaced. */
  forget(): void {
    this.generation++;
    this.progress = '';
    this.changed(null);
  }

  /** Called for each frame. `scene` is null if it has not changed. */
  follow(script: Script, scene: SandboxScene | null): void {
    if (script.now < (this.script?.now ?? 0)) this.forget();
    this.script = script;
    if (scene === null) return;
    const { events, exchanges, strikes } = scene;
    const progress = JSON.stringify([
      events.at(-1)?.atMs,
      strikes.length,
      exchanges.map(({ state, copies }) => [state, copies]),
    ]);
    if (progress === this.progress) return;
    this.progress = progress;
    if (this.isWatched || exchanges.some(({ state, copies }) => state === 'ok' && copies !== null)) this.renew();
  }

  /** Sets whether the report is displayed. */
  watch(isWatched: boolean): void {
    this.isWatched = isWatched;
  }

  /** Computes the outcome at the present time. */
  renew(): void {
    this.isStale = true;
    this.client ??= new SandboxClient(this.speak);
    if (!this.client.isBusy) alertOnError(this.catchUp(this.client));
  }

  private async catchUp(client: SandboxClient): Promise<void> {
    while (this.isStale && this.script !== null) {
      const { generation } = this;
      this.isStale = false;
      const outcome = await client.ask('outcome', this.script);
      if (generation === this.generation) this.changed(outcome);
    }
  }
}
