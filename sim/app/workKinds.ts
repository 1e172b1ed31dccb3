/** An application's work by the name of its command, so that work that succeeds does not hide work that does not. */

/** Attempts that are further apart than this do not show that the application wanted anything in between. */
const GAP_MICROS = 2_000_000;

/** Attempts that follow each other closely. Times are in simulated microseconds. */
export interface Streak {
  readonly fromMicros: number;
  toMicros: number;
  count: number;
}

export interface WorkKind {
  readonly name: string;
  /** Its latest successes; null if it has had none. */
  served: Streak | null;
  /** Its earlier successes, each with the time at which the work went on. */
  readonly paused: { readonly served: Streak; readonly untilMicros: number }[];
  /** Its refusals that no success has ended. */
  refused: Streak | null;
}

const extended = (streak: Streak | null, nowMicros: number): Streak =>
  streak === null || nowMicros - streak.toMicros > GAP_MICROS
    ? { fromMicros: nowMicros, toMicros: nowMicros, count: 1 }
    : Object.assign(streak, { toMicros: nowMicros, count: streak.count + 1 });

/** Work is regular if it was done this often, over at least this time. */
const REGULAR = { count: 5, micros: 1_000_000 } as const;

export const isRegular = ({ count, fromMicros, toMicros }: Streak): boolean =>
  count >= REGULAR.count && toMicros - fromMicros >= REGULAR.micros;

/** The latest refusals of a kind of work by one server, which has not served it since. */
interface Refusing {
  readonly server: string | null;
  readonly streak: Streak;
  readonly lastMicros: number;
  /** Whether they went on after a success at another server, so that such a success is that of another client. */
  readonly isSeparate: boolean;
}

export class WorkKinds {
  /** The periods in which a kind of work was refused again and again, with the success that ended each. */
  readonly refusals: Set<Streak> = new Set();
  private readonly byName: Map<string, WorkKind> = new Map();
  private readonly refusing: Map<string, Refusing> = new Map();

  /** By their hash: scripts that the server lacks. Other scripts that succeed do not end their refusals. */
  private readonly lacking: Map<string, Streak> = new Map();

  get all(): readonly WorkKind[] {
    const scripts = [...this.lacking.values()].map((refused) => ({ name: 'eval', served: null, paused: [], refused }));
    return [...this.byName.values(), ...scripts];
  }

  /** A script has got NOSCRIPT since `sinceMicros`, and the application has not sent its source. */
  lacked(hash: string, sinceMicros: number, nowMicros: number): void {
    const last = this.lacking.get(hash);
    const streak = extended(last ?? { fromMicros: sinceMicros, toMicros: sinceMicros, count: 1 }, nowMicros);
    this.lacking.set(hash, streak);
    if (streak.count > 1) this.refusals.add(streak);
  }

  /** A script has run. */
  found(hash: string, nowMicros: number): void {
    const last = this.lacking.get(hash);
    if (last !== undefined) extended(last, nowMicros);
    this.lacking.delete(hash);
  }

  served(name: string, server: string | null, nowMicros: number): void {
    const kind = this.named(name);
    const last = this.refusing.get(name);
    const { served } = kind;
    kind.served = extended(served, nowMicros);
    if (served !== null && served !== kind.served && isRegular(served))
      kind.paused.push({ served, untilMicros: nowMicros });
    if (last === undefined) return;
    if (last.server === server || nowMicros - last.lastMicros > GAP_MICROS) this.refusing.delete(name);
    else if (last.isSeparate) return;
    if (kind.refused !== null) extended(kind.refused, nowMicros);
    kind.refused = null;
  }

  refused(name: string, server: string | null, nowMicros: number): void {
    const kind = this.named(name);
    const last = this.refusing.get(name);
    const goesOn = last?.server === server && nowMicros - last.lastMicros <= GAP_MICROS;
    const isSeparate = goesOn && (last.isSeparate || kind.refused === null);
    const streak = extended(isSeparate ? last.streak : kind.refused, nowMicros);
    kind.refused = streak;
    this.refusing.set(name, { server, streak, lastMicros: nowMicros, isSeparate });
    if (streak.count > 1) this.refusals.add(streak);
  }

  private named(name: string): WorkKind {
    const kind = this.byName.get(name) ?? { name, served: null, paused: [], refused: null };
    this.byName.set(name, kind);
    return kind;
  }
}
