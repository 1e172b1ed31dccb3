/**
 * Tracks the active faults on each direction of each link between the machines of a real run.
 *
 * Overlapping faults combine as in the simulation: a direction stays cut until all its partitions end, delays and loss
 * rates add up, and the lowest bandwidth limit applies.
 */

/** The effect of one fault on one direction of a link. */
export interface LinkEffect {
  readonly isCut?: boolean;
  readonly delayMs?: number;
  readonly lossPercent?: number;
  readonly bytesPerSecond?: number;
}

/** The combined effect of all active faults on one direction of a link. */
export interface LinkState {
  readonly isCut: boolean;
  readonly delayMs: number;
  readonly lossPercent: number;
  /** The bandwidth limit, or null if there is none. */
  readonly bytesPerSecond: number | null;
}

const CLEAR: LinkState = Object.freeze({ isCut: false, delayMs: 0, lossPercent: 0, bytesPerSecond: null });
const PERCENT_MAX = 100;

export class LinkRules {
  private readonly effects: Map<string, LinkEffect[]> = new Map();
  private readonly states: Map<string, LinkState> = new Map();
  /** Machines without power. */
  private readonly silent: Set<string> = new Set();

  /**
   * Applies an effect to every direction from a machine in `from` to one in `to`. Returns a function that removes it.
   */
  add(from: readonly string[], to: readonly string[], effect: LinkEffect): () => void {
    const keys = from.flatMap((left) => to.filter((right) => right !== left).map((right) => keyOf(left, right)));
    for (const key of keys) this.set(key, [...(this.effects.get(key) ?? []), effect]);
    let isOver = false;
    return () => {
      if (isOver) return;
      isOver = true;
      for (const key of keys) this.set(key, without(this.effects.get(key) ?? [], effect));
    };
  }

  /** Drops all traffic to and from a machine until `unsilence` is called. */
  silence(machine: string): void {
    this.silent.add(machine);
  }

  unsilence(machine: string): void {
    this.silent.delete(machine);
  }

  isSilent(machine: string): boolean {
    return this.silent.has(machine);
  }

  /** Returns the state of the link from one machine to another, or null if either has no power. */
  between(from: string, to: string): LinkState | null {
    if (this.silent.has(from) || this.silent.has(to)) return null;
    return this.states.get(keyOf(from, to)) ?? CLEAR;
  }

  private set(key: string, effects: LinkEffect[]): void {
    if (effects.length === 0) {
      this.effects.delete(key);
      this.states.delete(key);
      return;
    }
    this.effects.set(key, effects);
    const sum = (value: (effect: LinkEffect) => number | undefined): number =>
      effects.reduce((total, effect) => total + (value(effect) ?? 0), 0);
    this.states.set(key, {
      isCut: effects.some(({ isCut }) => isCut === true),
      delayMs: sum(({ delayMs }) => delayMs),
      lossPercent: Math.min(
        PERCENT_MAX,
        sum(({ lossPercent }) => lossPercent),
      ),
      bytesPerSecond: narrowest(effects),
    });
  }
}

const narrowest = (effects: readonly LinkEffect[]): number | null => {
  const widths = effects.flatMap(({ bytesPerSecond }) => bytesPerSecond ?? []);
  return widths.length === 0 ? null : Math.min(...widths);
};

const keyOf = (from: string, to: string): string => `${from}\u0000${to}`;

/** Removes only the first occurrence of an effect, since two identical faults count separately. */
const without = (effects: readonly LinkEffect[], effect: LinkEffect): LinkEffect[] => {
  const position = effects.indexOf(effect);
  return effects.filter((_, index) => index !== position);
};
