/** Keeps the forecast of a session current, on a worker of its own. The stage waits for it only after a fault. */
import type { Forecast } from '../model/sandbox/forecast.ts';
import { END_MICROS, type Script } from '../model/sandbox/script.ts';
import type { Speak } from '../texts/spoken.ts';
import { attempt } from './chrome.ts';
import { SandboxClient } from './client.ts';
import type { Narrator } from './narrator.ts';
import { words } from './words.ts';

/** A new forecast is made this long before the last one ends, in simulated microseconds. */
const RENEW_MICROS = 25_000_000;

export class Forecaster {
  private readonly speak: Promise<Speak>;
  private readonly narrator: Narrator;
  private client: SandboxClient | null = null;
  private script: Script | null = null;
  /** The session's deployment and its moves, as JSON. */
  private parts: readonly string[] = [];
  private until = 0;
  /** From when the session differs from the one whose forecast was last asked for. */
  private changedAt = Infinity;
  /** The consequences of a fault are not known yet, so the captions could not keep up with the clock. */
  isBehind = false;

  constructor(speak: Promise<Speak>, narrator: Narrator) {
    this.speak = speak;
    this.narrator = narrator;
  }

  /** The session has another deployment or other moves. */
  change(script: Script): void {
    const parts = [script.setup, ...script.moves].map((part) => JSON.stringify(part));
    const first = [...parts, ''].findIndex((part, index) => part !== this.parts[index]);
    const times = [script, this.script].map((one) => one?.moves[first - 1]?.at ?? Infinity);
    const changedAt = first === 0 ? 0 : Math.min(...times);
    const last = script.moves.at(-1);
    this.isBehind = last !== undefined && 'step' in last && last.at === changedAt;
    if (last === undefined) this.narrator.tell([]);
    else this.narrator.forgetFrom(changedAt, this.isBehind ? words('acted') : null);
    this.changedAt = Math.min(this.changedAt, changedAt);
    this.parts = parts;
    this.until = script.moves.length === 0 ? END_MICROS : 0;
    this.follow(script);
  }

  /** Its time has changed. */
  follow(script: Script): void {
    this.script = script;
    if (this.until >= Math.min(END_MICROS, script.now + RENEW_MICROS) || this.client?.isBusy === true) return;
    const { parts } = this;
    this.client ??= new SandboxClient(this.speak);
    // After a failure, only the next move tries again.
    this.until = END_MICROS;
    this.changedAt = Infinity;
    const coming = this.client.ask('forecast', script);
    coming.catch(() => (this.isBehind = false));
    attempt(coming.then((made) => this.take(made, parts)));
  }

  private take({ steps, until }: Forecast, parts: readonly string[]): void {
    if (parts === this.parts) {
      this.until = until;
      this.isBehind = false;
      this.narrator.tell(steps);
    } else if (this.script?.moves.length !== 0) {
      // Somebody who keeps acting would otherwise never be told anything.
      this.narrator.tell(
        steps.filter(({ at }) => at < this.changedAt),
        false,
      );
    }
    if (this.script !== null) this.follow(this.script);
  }
}
