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
  /** Its refusals since then. */
  refused: Streak | null;
}

const extended = (streak: Streak | null, nowMicros: number): Streak =>
  streak === null || nowMicros - streak.toMicros > GAP_MICROS
    ? { fromMicros: nowMicros, toMicros: nowMicros, count: 1 }
    : Object.assign(streak, { toMicros: nowMicros, count: streak.count + 1 });

export class WorkKinds {
  /** The periods in which a kind of work was refused again and again, with the success that ended each. */
  readonly refusals: Streak[] = [];
  private readonly byName: Map<string, WorkKind> = new Map();

  get all(): readonly WorkKind[] {
    return [...this.byName.values()];
  }

  served(name: string, nowMicros: number): void {
    const kind = this.named(name);
    if (kind.refused !== null) extended(kind.refused, nowMicros);
    kind.refused = null;
    kind.served = extended(kind.served, nowMicros);
  }

  refused(name: string, nowMicros: number): void {
    const kind = this.named(name);
    kind.refused = extended(kind.refused, nowMicros);
    if (kind.refused.count === 2) this.refusals.push(kind.refused);
  }

  private named(name: string): WorkKind {
    const kind = this.byName.get(name) ?? { name, served: null, refused: null };
    this.byName.set(name, kind);
    return kind;
  }
}
