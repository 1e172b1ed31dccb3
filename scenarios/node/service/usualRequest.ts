/**
 * What a request does without a fault. Real time does not repeat itself, so that is what several rounds have in common,
 * and what the service does not send while it is idle.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { Passage, Subject } from '../../../sim/applications/traps/passage.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import type { World } from '../../../sim/run/world.ts';
import { type Remark, notTried } from '../sweep/remarks.ts';
import { someText } from '../sweep/sweepText.ts';
import { isConsuming } from '../sweep/wire.ts';
import type { Activity, Exchange } from './activity.ts';
import { adds, isOwed, writesOf } from './executedWrites.ts';
import { KeyPatterns } from './keyPatterns.ts';
import type { ServiceAnswer } from './serviceCall.ts';

/** A round without a fault. */
export interface PlainRound {
  readonly exchanges: readonly Exchange[];
  readonly answer: ServiceAnswer;
  readonly answeredMicros: number;
}

/** What the executed writes of a round show. Each entry is the pattern of a write. */
export interface WriteFindings {
  readonly twice: readonly string[];
  /** The writes that the request itself usually makes. */
  readonly unwritten: readonly string[];
  /** The same, with those that usually follow it, such as a worker's. */
  readonly unfollowed: readonly string[];
  /** Whether the service has a worker, and the writes that give it its job have all run. */
  readonly isHandedOver: boolean;
}

/** How often a write runs without a fault. */
interface UsualWrite {
  readonly adds: boolean;
  readonly most: number;
  /** The least number that is owed to the caller: by the request itself, and together with the work that follows it. */
  readonly direct: number;
  readonly owed: number;
  /** How many of them come before a worker has the job. */
  readonly early: number;
}

/** The commands that follow a request within this time belong to it. It outlasts a worker's poll of one second. */
export const FOLLOWING_MS = 1200;
/** A command that is not awaited may arrive this long after the answer. */
export const UNAWAITED_MS = 100;

const hasWritten = ({ effects }: Exchange): boolean => effects.length > 0;

/** A wait for work that has brought none. A read that has brought some cannot be told from it by a fault. */
const isIdleWait = (exchange: Exchange): boolean =>
  exchange.passage.command !== null && isConsuming(exchange.passage.command) && !hasWritten(exchange);

export const isLate = ({ atMicros }: Exchange, { answeredMicros }: PlainRound): boolean =>
  atMicros > answeredMicros + UNAWAITED_MS * MICROS_PER_MS;

export class UsualRequest {
  readonly patterns: KeyPatterns;
  readonly status: string;
  readonly tookMs: number;
  /** When the last round was answered. */
  readonly answeredMicros: number;
  /** How long the commands of a request are awaited after its answer. */
  readonly followingMs: number;
  /** The exchanges of the last round that every request has. */
  readonly own: readonly Exchange[];
  /** Its writes that follow a delivery to a worker, but not the answer. They may be the worker's, or the request's. */
  readonly doubtful: readonly Exchange[];
  readonly remarks: readonly Remark[];
  readonly #idleShapes: ReadonlySet<string>;
  readonly #polled: ReadonlySet<string>;
  readonly #shapes: ReadonlySet<string>;
  readonly #writes = new Map<string, UsualWrite>();

  /** `awaited` has those of an earlier instance's `doubtful` that the answer has waited for. */
  constructor(
    world: World,
    rounds: readonly PlainRound[],
    idle: readonly Exchange[],
    awaited: readonly Exchange[] = [],
  ) {
    const subjectsOf = (one: Exchange): readonly Subject[] => [...one.passage.subjects, ...writesOf(world, one)];
    const last = rounds.at(-1) as PlainRound;
    this.patterns = new KeyPatterns(rounds.map(({ exchanges }) => exchanges.flatMap(subjectsOf)));
    this.status = last.answer.status;
    this.answeredMicros = last.answeredMicros;
    this.tookMs = Math.max(...rounds.map(({ answer }) => answer.tookMs));
    this.#idleShapes = new Set(idle.map((one) => this.#shapeOf(one)));
    this.#polled = new Set(idle.map(({ passage }) => this.patterns.ofPassage(passage)));
    const caused = rounds.map(({ exchanges }) => exchanges.filter((one) => !this.#isBackground(one)));
    this.#shapes = caused
      .map((exchanges) => new Set(exchanges.map((one) => this.#shapeOf(one))))
      .reduce((common, one) => common.intersection(one));
    this.own = this.#ownIn(last.exchanges);
    const hasWorker = rounds.some((round) =>
      this.#ownIn(round.exchanges).some((one) => this.#isDelivery(one) || isLate(one, round)),
    );
    this.followingMs = hasWorker ? FOLLOWING_MS : UNAWAITED_MS;
    this.#learnWrites(world, rounds, new Set(awaited.map((one) => this.#shapeOf(one))));
    const handedOver = this.#handedOverMicros(last);
    const doubtful = this.own.filter(
      (one) =>
        one.atMicros >= handedOver && !this.#isDelivery(one) && !isLate(one, last) && writesOf(world, one).length > 0,
    );
    this.doubtful = groupBy(doubtful, (one) => this.#shapeOf(one)).map(([first]) => first);
    const own = new Set(this.own.map(({ passage }) => this.patterns.ofPassage(passage)));
    const names = (exchanges: readonly Exchange[]): readonly string[] =>
      exchanges.map(({ passage }) => this.patterns.ofPassage(passage)).filter((pattern) => !own.has(pattern));
    const [unsteady, background] = [names(caused.flat()), names([...idle, ...last.exchanges.filter(isIdleWait)])];
    this.remarks = [
      ...(unsteady.length === 0 ? [] : [`faults at ${someText(unsteady.toSorted())}, which not every request sends`]),
      ...(background.length === 0
        ? []
        : [`faults at ${someText(background.toSorted())}, which the service also sends by itself`]),
    ].map(notTried);
  }

  /** Whether the service waits for work with this command, so that counting such commands does not find one of them. */
  isPoll({ command }: Passage, pattern: string): boolean {
    return command !== null && (isConsuming(command) || this.#polled.has(pattern));
  }

  /** Whether each usual command has come. */
  isDone(activity: Activity): boolean {
    return this.#shapes.isSubsetOf(new Set(activity.exchanges.map((one) => this.#shapeOf(one))));
  }

  /** Leaves out what the service sends by itself. */
  causedIn({ exchanges }: Activity): readonly Exchange[] {
    return exchanges.filter((one) => !this.#isBackground(one));
  }

  /** Compares the writes of some `requests` with the usual ones. The write of `lost` did not survive. */
  compare(activity: Activity, requests: number, lost: object | null): WriteFindings {
    const countsOf = (exchanges: readonly Exchange[]): ReadonlyMap<string, readonly Subject[]> =>
      Map.groupBy(
        exchanges.flatMap((one) => writesOf(activity.world, one)),
        (write) => this.patterns.of(write),
      );
    const caused = this.causedIn(activity);
    const [all, surviving] = [
      countsOf(activity.exchanges),
      countsOf(caused.filter(({ passage }) => passage.command !== lost)),
    ];
    const where = (isMet: (usual: UsualWrite, pattern: string) => boolean): readonly string[] =>
      [...this.#writes].flatMap(([pattern, usual]) => (isMet(usual, pattern) ? pattern : []));
    return {
      twice: where(
        ({ most, adds: isAdding }, pattern) => isAdding && (surviving.get(pattern)?.length ?? 0) > most * requests,
      ),
      unwritten: where(({ direct }, pattern) => (all.get(pattern)?.length ?? 0) < direct),
      isHandedOver:
        this.own.some((one) => this.#isDelivery(one)) &&
        where(({ early }, pattern) => (all.get(pattern)?.length ?? 0) < early).length === 0,
      unfollowed: where(({ owed }, pattern) => (all.get(pattern)?.length ?? 0) < owed),
    };
  }

  #learnWrites(world: World, rounds: readonly PlainRound[], awaited: ReadonlySet<string>): void {
    const byRound = rounds.map((round) => {
      const own = this.#ownIn(round.exchanges);
      const handedOver = this.#handedOverMicros(round);
      const isDirect = (one: Exchange): boolean =>
        awaited.has(this.#shapeOf(one)) || (one.atMicros < handedOver && !isLate(one, round));
      const writes = own.flatMap((one) =>
        writesOf(world, one).map((write) => ({ write, isDirect: isDirect(one), isEarly: one.atMicros < handedOver })),
      );
      const all = writes.map(({ write }) => write);
      return Map.groupBy(
        writes.map((one) => ({ ...one, isOwed: isOwed(one.write, all) })),
        ({ write }) => this.patterns.of(write),
      );
    });
    for (const [pattern, [first]] of byRound.at(-1) ?? []) {
      const each = byRound.map((writes) => writes.get(pattern) ?? []);
      const leastOf = (isMet: (one: NonNullable<typeof first>) => boolean): number =>
        Math.min(...each.map((some) => some.filter(isMet).length));
      this.#writes.set(pattern, {
        adds: first !== undefined && adds(first.write),
        most: Math.max(...each.map(({ length }) => length)),
        direct: leastOf((one) => one.isOwed && one.isDirect),
        owed: leastOf((one) => one.isOwed),
        early: leastOf((one) => one.isOwed && one.isEarly),
      });
    }
  }

  #handedOverMicros({ exchanges }: PlainRound): number {
    return Math.min(...this.#ownIn(exchanges).flatMap((one) => (this.#isDelivery(one) ? one.lastMicros : [])));
  }

  #ownIn(exchanges: readonly Exchange[]): readonly Exchange[] {
    return exchanges.filter((one) => this.#shapes.has(this.#shapeOf(one)));
  }

  #isDelivery({ passage }: Exchange): boolean {
    return passage.command === null || this.isPoll(passage, this.patterns.ofPassage(passage));
  }

  #isBackground(exchange: Exchange): boolean {
    return isIdleWait(exchange) || this.#idleShapes.has(this.#shapeOf(exchange));
  }

  /** Tells a poll that has taken a job from an empty one. For other commands, the data decides whether they write. */
  #shapeOf(exchange: Exchange): string {
    const { passage } = exchange;
    return `${this.patterns.ofPassage(passage)}\n${passage.command?.hash}\n${hasWritten(exchange)}`;
  }
}
