/** Counts the subscriptions of the clients, and their connections that wait in a blocking command. */
import { patternFor } from '../../../sim/applications/traps/passage.ts';
import type { World } from '../../../sim/run/world.ts';
import { isConsuming, isLive } from './wire.ts';

/** A machine's listeners of one kind. */
export interface Listeners {
  readonly machine: string;
  readonly kind: 'subscription' | 'blocking consumer';
  /** The channel or first key of each, with `*` for IDs. */
  readonly names: readonly string[];
}

/** Some of a machine's listeners that have not returned. */
export interface LostListeners extends Listeners {
  /** The number of all that it should have. */
  readonly wanted: number;
}

/** Removes one item of `names` for each equal one of `others`. */
const without = (names: readonly string[], others: readonly string[]): readonly string[] => {
  const left = Map.groupBy(others, (name) => name);
  return names.filter((name) => left.get(name)?.pop() === undefined);
};

/** The listeners of each machine and kind, from the moment at which there were most. */
export class ListenerCounts {
  readonly #world: World;
  readonly #most = new Map<string, Listeners>();

  /** Begins with those of this moment. */
  constructor(world: World) {
    this.#world = world;
    this.look();
  }

  get all(): readonly Listeners[] {
    return [...this.#most.values()];
  }

  /** Counts the listeners now. A connection to a process that has since been replaced is not one. */
  look(): void {
    const { applications } = this.#world;
    const nameOf = (subject: Parameters<typeof patternFor>[0]): string => patternFor(subject).replace(/^\S+ /, '');
    for (const { name: machine, traffic } of applications.runs) {
      const live = traffic.openConnections().filter((one) => isLive(this.#world, one));
      const channels = live.flatMap(({ subscriptions }) => [...subscriptions.values()].map(({ channel }) => channel));
      const waits = live.flatMap((one) => one.pending().find(isConsuming) ?? []);
      this.#note(machine, 'subscription', channels, (key) => nameOf({ name: 'subscribe', keys: [key] }));
      this.#note(machine, 'blocking consumer', waits, (one) => nameOf(applications.traps.subjectOf(one)));
    }
  }

  /**
   * Returns those of the `usual` listeners that have not been seen here. No more must return than this run has `had`. A
   * listener with an unknown name stands for any other, since a client may make up a channel for each connection.
   */
  lost(usual: readonly Listeners[], had: ListenerCounts): readonly LostListeners[] {
    return usual.flatMap((listeners) => {
      const [before, now] = [had.#namesOf(listeners), this.#namesOf(listeners)];
      const others = without(before, listeners.names);
      const wanted = [...without(before, others), ...others].slice(0, listeners.names.length);
      const unknown = now.filter((name) => !wanted.includes(name) && !listeners.names.includes(name));
      const names = without(wanted, now).slice(unknown.length).toSorted();
      return names.length === 0 ? [] : { ...listeners, names, wanted: wanted.length };
    });
  }

  #namesOf({ machine, kind }: Omit<Listeners, 'names'>): readonly string[] {
    return this.#most.get(`${kind} ${machine}`)?.names ?? [];
  }

  #note<Item>(machine: string, kind: Listeners['kind'], items: readonly Item[], nameOf: (item: Item) => string): void {
    if (items.length > this.#namesOf({ machine, kind }).length)
      this.#most.set(`${kind} ${machine}`, { machine, kind, names: items.map(nameOf) });
  }
}
