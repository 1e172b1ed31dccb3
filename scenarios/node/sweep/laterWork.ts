/**
 * Finds the writes that follow a function, such as those of the worker that gets its job. One run holds the body after
 * the function, and another holds it without the function. The later work is what only the first has.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { type Passage, patternFor } from '../../../sim/applications/traps/passage.ts';
import type { World } from '../../../sim/run/world.ts';
import type { RoundClock } from './outageSteps.ts';
import { kindOfReply, resultsOf } from './wire.ts';

/** The commands that are sent within this time after a function still count as its own. */
export const TRAILING_MS = 10;
/** The writes that come within this time after a function are awaited. */
const AWAITED_MS = 15_000;
/** The body is held for this long, which shows the work that comes later still, and the work that does not end. */
export const HOLD_MS: number = 4 * AWAITED_MS;
/** A hold ends early after this many replies, since each takes real time. */
const REPLIES_MAX = 5000;
const HOLD_POLL_MS = 100;
const POLL_MS = 10;
/** How far the function may shift a command that also comes without it. */
const SHIFT_MICROS_MAX = 50_000;

interface Seen {
  readonly atMicros: number;
  readonly shape: string;
  /** The patterns of its commands, of which a transaction has several. */
  readonly patterns: readonly string[];
  /** The kind of write, or null if it has not written. */
  readonly write: string | null;
  /** The command with its arguments. */
  readonly text: string;
}

/** The replies while a body was held. */
export interface Survey {
  readonly seen: Seen[];
  readonly fromMicros: number;
  untilMicros: number;
}

export interface LaterWork {
  /** The number of writes to wait for, by their kind. */
  readonly writes: ReadonlyMap<string, number>;
  /** When the last of them comes, from the end of the function. */
  readonly lastMs: number;
  /** The shapes and patterns of the commands that also come without the function. */
  readonly background: ReadonlySet<string>;
  /** The kinds of write that come later still, and the patterns of the reads that follow the last write. */
  readonly untried: readonly string[];
  /** The time for which writes are awaited, if the hold has ended early. */
  readonly shortenedMs?: number;
}

export const NO_LATER_WORK: LaterWork = { writes: new Map(), lastMs: 0, background: new Set(), untried: [] };

const patternOf = ({ subjects }: Passage): string => patternFor(subjects[1] ?? subjects[0]);

/** Is equal for commands that do the same and get the same kind of reply. A request has no reply yet. */
export const shapeOf = (passage: Passage): string =>
  passage.side === 'request' ? patternOf(passage) : `${patternOf(passage)} ${kindOfReply(passage.reply)}`;

/** Returns the kind of a write, which begins with its pattern, or null if the passage is not the reply to one. */
export const writeOf = ({ applications: { traps } }: World, passage: Passage): string | null => {
  const { side, command } = passage;
  const hasWritten = side === 'reply' && (traps.mayHaveWritten(passage) || /^s?publish$/.test(command?.name ?? ''));
  return hasWritten ? `${patternOf(passage)}\n${command?.hash}` : null;
};

/** Begins to watch the replies. The survey grows until `done` resolves, or the run ends. */
export const hold = (world: World, clock: RoundClock): { readonly survey: Survey; readonly done: Promise<void> } => {
  const { kernel, applications } = world;
  const survey: Survey = { seen: [], fromMicros: kernel.now, untilMicros: kernel.now };
  const observe = (passage: Passage): void => {
    if (passage.side === 'request') return;
    const patterns = [patternOf(passage), ...resultsOf(passage, 0).map(({ pattern }) => pattern)];
    const [write, text] = [writeOf(world, passage), passage.command?.text ?? ''];
    survey.seen.push({ atMicros: kernel.now, shape: shapeOf(passage), patterns, write, text });
    survey.untilMicros = kernel.now;
  };
  const wait = async (): Promise<void> => {
    for (let ms = 0; ms < HOLD_MS && survey.seen.length < REPLIES_MAX; ms += HOLD_POLL_MS)
      await clock.sleep(HOLD_POLL_MS);
    survey.untilMicros = kernel.now;
    applications.traps.observers.delete(observe);
  };
  applications.traps.observers.add(observe);
  return { survey, done: wait() };
};

/** Returns the writes that have no usual one at the same time. With `isExact`, its arguments must be the same too. */
const unpaired = (writes: readonly Seen[], usual: readonly Seen[], isExact: boolean): readonly Seen[] => {
  const left = Map.groupBy(usual.toReversed(), ({ text }) => (isExact ? text : ''));
  return writes.filter(({ atMicros, text }) => {
    const candidates = left.get(isExact ? text : '') ?? [];
    while ((candidates.at(-1)?.atMicros ?? Infinity) < atMicros - SHIFT_MICROS_MAX) candidates.pop();
    return (candidates.at(-1)?.atMicros ?? Infinity) > atMicros + SHIFT_MICROS_MAX || candidates.pop() === undefined;
  });
};

/** Returns those writes of one kind that the function has caused. The strictest comparison that finds most of the usual ones decides. */
const causedAmong = (writes: readonly Seen[], usual: readonly Seen[]): readonly Seen[] => {
  for (const isExact of [true, false]) {
    const caused = unpaired(writes, usual, isExact);
    if (2 * (writes.length - caused.length) >= usual.length) return caused;
  }
  // The function has shifted the phase of a heartbeat, or its random delays.
  return writes.length > (usual.length > 1 ? 1.25 * usual.length + 1 : usual.length) ? writes : [];
};

/** Compares the hold after a function with that of a run without it, which has begun at the same time. */
export const laterWorkOf = (called: Survey, idle: Survey): LaterWork => {
  const { fromMicros } = called;
  const lengthMicros = Math.min(called.untilMicros, idle.untilMicros) - fromMicros;
  const awaitedMicros = fromMicros + (lengthMicros * AWAITED_MS) / HOLD_MS;
  // A command at the very end may be just beyond that of the other hold.
  const seen = called.seen.filter(({ atMicros }) => atMicros <= fromMicros + lengthMicros - SHIFT_MICROS_MAX);
  const usual = Map.groupBy(
    idle.seen.filter(({ atMicros }) => atMicros <= fromMicros + lengthMicros),
    ({ write }) => write,
  );
  const [writes, untried] = [new Map<string, number>(), [] as string[]];
  let lastMicros = fromMicros;
  for (const [write, same] of Map.groupBy(seen, (one) => one.write)) {
    if (write === null) continue;
    const caused = causedAmong(same, usual.get(write) ?? []);
    const soon = caused.filter(({ atMicros }) => atMicros <= awaitedMicros);
    // Of a series that goes on, such as the renewals of a lease, only the first is awaited.
    const last = soon.at(caused.length - soon.length > 1 ? 0 : -1);
    if (last !== caused.at(-1)) untried.push(write);
    if (last === undefined) continue;
    writes.set(write, same.indexOf(last) + 1);
    lastMicros = Math.max(lastMicros, last.atMicros);
  }
  const background = new Set(idle.seen.flatMap(({ shape, patterns }) => [shape, ...patterns]));
  const readMicros = writes.size === 0 ? -1 : lastMicros + TRAILING_MS * MICROS_PER_MS;
  for (const {
    write,
    atMicros,
    patterns: [pattern = ''],
  } of seen)
    if (write === null && atMicros > readMicros && !background.has(pattern)) untried.push(pattern);
  const isShort =
    Math.max(called.seen.length, idle.seen.length) >= REPLIES_MAX && lengthMicros < HOLD_MS * MICROS_PER_MS;
  return {
    ...{ writes, background, untried: [...new Set(untried)], lastMs: (lastMicros - fromMicros) / MICROS_PER_MS },
    ...(isShort && { shortenedMs: Math.floor((awaitedMicros - fromMicros) / MICROS_PER_MS) }),
  };
};

/** The longest time for which later work is awaited. */
export const laterMsMax = ({ writes, lastMs }: LaterWork): number => (writes.size === 0 ? 0 : lastMs + AWAITED_MS);

/** Counts the later writes from its construction until `stop`. */
export class LaterWrites {
  readonly #world: World;
  readonly #work: LaterWork;
  readonly #left: Map<string, number>;

  constructor(world: World, work: LaterWork) {
    this.#world = world;
    this.#work = work;
    this.#left = new Map(work.writes);
    if (work.writes.size > 0) world.applications.traps.observers.add(this.#observe);
  }

  /** Waits until all have come, or `isOver`. A fault may keep them from coming, so the wait is bounded. */
  async wait(clock: RoundClock, isOver: () => boolean = () => false): Promise<void> {
    const [endMs, wasDone] = [clock.nowMs() + laterMsMax(this.#work), this.#left.size === 0];
    while (this.#left.size > 0 && !isOver() && clock.nowMs() < endMs) await clock.sleep(POLL_MS);
    if (!wasDone) await clock.sleep(TRAILING_MS);
  }

  stop(): void {
    this.#world.applications.traps.observers.delete(this.#observe);
  }

  readonly #observe = (passage: Passage): void => {
    const write = writeOf(this.#world, passage) ?? '';
    const left = this.#left.get(write) ?? 0;
    if (left > 1) this.#left.set(write, left - 1);
    else this.#left.delete(write);
  };
}
