/** Records what the service sends, and what the servers execute for it. */
import type { Bytes } from '../../../engine/index.ts';
import type { AppTraffic, SentCommand } from '../../../sim/applications/appTraffic.ts';
import type { Passage } from '../../../sim/applications/traps/passage.ts';
import type { World } from '../../../sim/run/world.ts';
import { errorKindOf } from '../sweep/recoveryJudge.ts';
import { remainingErrors, resultsOf } from '../sweep/wire.ts';
import { SERVICE_MACHINE } from './serviceOptions.ts';

/** A command or a Pub/Sub message of the service. */
export interface Exchange {
  /** Its reply, or its request if it has none yet. */
  passage: Passage;
  /** When it was first seen, and when `passage` was. */
  readonly atMicros: number;
  lastMicros: number;
  /** What the server has replicated for it, so nothing if it has changed no data. */
  readonly effects: (readonly Bytes[])[];
}

export const serviceTraffic = ({ applications }: World): AppTraffic =>
  (applications.runs.find(({ name }) => name === SERVICE_MACHINE) as { readonly traffic: AppTraffic }).traffic;

/** Names the error replies after which no such command has succeeded. */
export const errorKindsIn = (exchanges: readonly Exchange[]): ReadonlySet<string> =>
  new Set(remainingErrors(exchanges.flatMap(({ passage }) => resultsOf(passage, 0))).map(errorKindOf));

export class Activity {
  readonly world: World;
  readonly #exchanges = new Map<object, Exchange>();

  /** Records from now until `stop`. */
  constructor(world: World) {
    this.world = world;
    world.applications.traps.observers.add(this.#observe);
    serviceTraffic(world).effectObservers.add(this.#noteEffect);
  }

  /** In the order in which they were first seen. */
  get exchanges(): readonly Exchange[] {
    return [...this.#exchanges.values()];
  }

  stop(): void {
    this.world.applications.traps.observers.delete(this.#observe);
    serviceTraffic(this.world).effectObservers.delete(this.#noteEffect);
  }

  #exchangeOf(passage: Passage): Exchange {
    const fresh = (): Exchange => ({ passage, atMicros: this.world.kernel.now, lastMicros: 0, effects: [] });
    return this.#exchanges.getOrInsertComputed(passage.command ?? passage, fresh);
  }

  readonly #observe = (passage: Passage): void => {
    if (passage.machine === SERVICE_MACHINE)
      Object.assign(this.#exchangeOf(passage), { passage, lastMicros: this.world.kernel.now });
  };

  readonly #noteEffect = (sent: SentCommand, effect: readonly Bytes[]): void => {
    const request = this.world.applications.traps.passageOf(sent);
    if (request !== null) this.#exchangeOf(request).effects.push(effect);
  };
}
