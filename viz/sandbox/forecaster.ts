/**
 * Keeps the sandbox's captions up to date by simulating the session ahead (a forecast) on a dedicated worker. Playback
 * waits for the result only after the user injects a fault.
 */
import type { Forecast } from '../model/sandbox/forecast.ts';
import { END_MICROS, type Script } from '../model/sandbox/script.ts';
import type { Localize } from '../texts/localizer.ts';
import { alertOnError } from './chrome.ts';
import { SandboxClient } from './client.ts';
import type { Narrator } from './narrator.ts';
import { sandboxText } from './sandboxText.ts';

/**
 * The sandbox is simulated ahead to produce captions. This is redone when playback comes within this many simulated
 * microseconds of where it stopped.
 */
const RENEW_MICROS = 25_000_000;

export class Forecaster {
  private readonly speak: Promise<Localize>;
  private readonly narrator: Narrator;
  private client: SandboxClient | null = null;
  private script: Script | null = null;
  /** The session's deployment and each of the user's faults and commands, as JSON, used to detect what has changed. */
  private parts: readonly string[] = [];
  private until = 0;
  /**
   * The simulated time of the user's earliest change since events were last predicted. Predictions from then on are
   * invalid.
   */
  private changedAt = Infinity;
  /** Whether a fault's consequences are still being computed. Playback waits meanwhile, or the captions would lag. */
  isBehind = false;

  constructor(speak: Promise<Localize>, narrator: Narrator) {
    this.speak = speak;
    this.narrator = narrator;
  }

  /**
   * Called when the user changes the deployment, injects a fault or types a command. Predicts the session's events
   * again.
   */
  change(script: Script): void {
    const parts = [script.setup, ...script.moves].map((part) => JSON.stringify(part));
    const first = [...parts, ''].findIndex((part, index) => part !== this.parts[index]);
    const times = [script, this.script].map((one) => one?.moves[first - 1]?.at ?? Infinity);
    const changedAt = first === 0 ? 0 : Math.min(...times);
    const last = script.moves.at(-1);
    this.isBehind = last !== undefined && 'step' in last && last.at === changedAt;
    if (last === undefined) this.narrator.setSteps([]);
    else this.narrator.forgetFrom(changedAt, this.isBehind ? sandboxText('acted') : null);
    this.changedAt = Math.min(this.changedAt, changedAt);
    this.parts = parts;
    this.until = script.moves.length === 0 ? END_MICROS : 0;
    this.follow(script);
  }

  /**
   * Called when playback advances or seeks. Simulates the session further ahead if its predicted events are about to
   * run out.
   */
  follow(script: Script): void {
    this.script = script;
    if (this.until >= Math.min(END_MICROS, script.now + RENEW_MICROS) || this.client?.isBusy === true) return;
    const { parts } = this;
    this.client ??= new SandboxClient(this.speak);
    // Mark the forecast as complete, so that a failed request is not retried until the user acts again.
    this.until = END_MICROS;
    this.changedAt = Infinity;
    const coming = this.client.ask('forecast', script);
    coming.catch(() => (this.isBehind = false));
    alertOnError(coming.then((made) => this.take(made, parts)));
  }

  private take({ steps, until }: Forecast, parts: readonly string[]): void {
    if (parts === this.parts) {
      this.until = until;
      this.isBehind = false;
      this.narrator.setSteps(steps);
    } else if (this.script?.moves.length !== 0) {
      // The user acted while these events were being predicted. Show those before that action, or a user who keeps
      // acting would never get captions.
      this.narrator.setSteps(
        steps.filter(({ at }) => at < this.changedAt),
        false,
      );
    }
    if (this.script !== null) this.follow(this.script);
  }
}
