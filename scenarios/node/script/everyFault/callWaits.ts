/** Tells what a call of the function waits for: the test's own `sim.until`, or a command of a client. */
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';
import { patternFor } from '../../../../sim/applications/traps/passage.ts';
import { promiseState } from '../../errors/promiseState.ts';
import { bytesOf, commandsIn } from '../body/commandOrigins.ts';
import type { Harness } from '../body/harness.ts';
import type { Bytes } from '../../../../engine/index.ts';

/** A command that a client library has been given, and has not answered. */
export interface WaitingCommand {
  readonly client: object;
  /** Its name and first key, with `*` for IDs, if the library shows them. */
  readonly pattern: string | null;
}

export class CallWaits {
  readonly #harness: Harness;
  readonly #untils: { readonly fromMs: number; toMs: number }[] = [];

  constructor(harness: Harness) {
    this.#harness = harness;
  }

  /** Notes the start of `sim.until`. Returns a function that notes its end. */
  beginUntil(): () => void {
    const until = { fromMs: this.#nowMs, toMs: Infinity };
    if (this.#harness.hasResumed) this.#untils.push(until);
    return () => void (until.toMs = this.#nowMs);
  }

  /** Returns the time spent in those calls of `sim.until` that have begun since then. */
  untilMs(sinceMs: number): number {
    let [sum, coveredMs] = [0, sinceMs];
    for (const { fromMs, toMs } of this.#untils.filter((one) => one.fromMs >= sinceMs)) {
      const endMs = Math.max(coveredMs, Math.min(toMs, this.#nowMs));
      [sum, coveredMs] = [sum + endMs - Math.max(fromMs, coveredMs), endMs];
    }
    return sum;
  }

  /** Begins to follow the clients' commands. Returns a function that lists those that are still waiting. */
  followCommands(): () => readonly WaitingCommand[] {
    const { traffic, loop } = this.#harness;
    const calls: (readonly [unknown, unknown, object])[] = [];
    traffic.callListeners.add((promise, command, client) => void (client && calls.push([promise, command, client])));
    return () =>
      calls
        .filter(([promise]) => promiseState(promise) === '<pending>')
        .map(([, command, client]) => {
          const argv = (commandsIn(Object(command) as object, false)[0] ?? []).map((word) => bytesOf(word) as Bytes);
          const subject = loop.run.world.applications.traps.subjectOf({ name: argv[0]?.toLowerCase() ?? '', argv });
          return { client, pattern: argv.length === 0 ? null : patternFor(subject) };
        });
  }

  get #nowMs(): number {
    return this.#harness.loop.run.nowMicros / MICROS_PER_MS;
  }
}
