/**
 * The `performance` and `PerformanceObserver` of a program. Node.js keeps one timeline for the whole process, in which
 * the marks of one program would replace those of another. This one has only the program's marks and measures, since the
 * entries that Node.js adds have real times. Source: the W3C's User Timing and Performance Timeline.
 */
import { PerformanceMark, PerformanceMeasure, performance as nodePerformance } from 'node:perf_hooks';
import { deserialize, serialize } from 'node:v8';
import type { ScriptProcess } from '../scriptProcess.ts';

interface Entry {
  readonly name: string;
  readonly entryType: string;
  readonly startTime: number;
}

type Moment = string | number | undefined;

interface MeasureOptions {
  readonly start?: Moment;
  readonly end?: Moment;
  readonly duration?: number;
  readonly detail?: unknown;
}

interface ObserveOptions {
  readonly entryTypes?: readonly string[];
  readonly type?: string;
  readonly buffered?: boolean;
}

export interface Timeline {
  readonly performance: object;
  readonly PerformanceObserver: object;
}

/** The steps of Node's own start, which takes no simulated time. A measure may name them as marks. */
const MILESTONES = ['nodeStart', 'v8Start', 'environment', 'bootstrapComplete', 'loopStart'];

/** Returns the three methods by which entries are read. */
const readersOf = (entries: () => readonly Entry[]): object => {
  const find = (name?: unknown, type?: unknown): readonly Entry[] =>
    entries()
      .filter((entry) => entry.name === (name ?? entry.name) && entry.entryType === (type ?? entry.entryType))
      .toSorted((left, right) => left.startTime - right.startTime);
  return { getEntries: () => find(), getEntriesByName: find, getEntriesByType: (type: unknown) => find(null, type) };
};

/** Node.js offers no constructor for a measure. */
const measureOf = (fields: Entry & { readonly duration: number; readonly detail: unknown }): Entry =>
  Object.create(PerformanceMeasure.prototype, {
    ...Object.getOwnPropertyDescriptors(fields),
    toJSON: { value: () => ({ ...fields }) },
    [Symbol.for('nodejs.util.inspect.custom')]: { value: () => ({ ...fields }) },
  }) as Entry;

const observerClassOf = (script: ScriptProcess, listeners: Set<(entry: Entry) => void>, all: () => readonly Entry[]) =>
  class PerformanceObserver {
    static readonly supportedEntryTypes = ['mark', 'measure'];
    readonly #callback: (list: object, observer: object) => void;
    #types: readonly unknown[] = [];
    readonly #queue: Entry[] = [];

    constructor(callback: (list: object, observer: object) => void) {
      this.#callback = callback;
    }

    observe({ entryTypes, type, buffered }: ObserveOptions = {}): void {
      this.#types = entryTypes ?? [...this.#types, type];
      listeners.add(this.#receive);
      if (buffered === true) for (const entry of all()) if (entry.entryType === type) this.#receive(entry);
    }

    disconnect(): void {
      listeners.delete(this.#receive);
      this.#types = [];
      this.takeRecords();
    }

    takeRecords(): readonly Entry[] {
      return this.#queue.splice(0);
    }

    readonly #receive = (entry: Entry): void => {
      if (this.#types.includes(entry.entryType) && this.#queue.push(entry) === 1)
        script.post(() => {
          const entries = this.takeRecords();
          if (entries.length > 0)
            this.#callback(
              readersOf(() => entries),
              this,
            );
        });
    };
  };

export const timelineOf = (script: ScriptProcess): Timeline => {
  let entries: Entry[] = [];
  const marks = new Map<string, number>();
  const listeners = new Set<(entry: Entry) => void>();
  const now = (): number => nodePerformance.now();
  const add = (entry: Entry): Entry => {
    entries.push(entry);
    for (const listener of listeners) listener(entry);
    return entry;
  };
  const clear = (type: string, name: unknown): void => {
    entries = entries.filter((entry) => entry.entryType !== type || entry.name !== (name ?? entry.name));
  };
  const timeOf = (moment: Moment): number | undefined => {
    if (typeof moment !== 'string') return moment;
    if (marks.has(moment)) return marks.get(moment);
    if (MILESTONES.includes(moment)) return 0;
    throw new DOMException(`The "${moment}" performance mark has not been set`, 'SyntaxError');
  };
  const members = {
    now,
    get timeOrigin() {
      return nodePerformance.timeOrigin;
    },
    mark: (name: string, options?: { readonly startTime?: number }) => {
      const mark = Reflect.construct(PerformanceMark, [
        name,
        { ...options, startTime: options?.startTime ?? now() },
      ]) as Entry;
      marks.set(mark.name, mark.startTime);
      return add(mark);
    },
    measure: (name: string, from?: Moment | MeasureOptions, endMark?: Moment) => {
      const options: MeasureOptions = typeof from === 'object' ? { ...from } : { start: from };
      const [start, { duration, detail = null }] = [timeOf(options.start), options];
      const end =
        timeOf(endMark ?? options.end) ?? (start === undefined || duration === undefined ? now() : start + duration);
      const startTime = start ?? end - (duration ?? end);
      const times = { startTime, duration: end - startTime };
      return add(
        measureOf({ name: String(name), entryType: 'measure', ...times, detail: deserialize(serialize(detail)) }),
      );
    },
    clearMarks: (name?: string) => {
      if (name === undefined) marks.clear();
      else marks.delete(name);
      clear('mark', name);
    },
    clearMeasures: (name?: string) => clear('measure', name),
    ...readersOf(() => entries),
    ...{ clearResourceTimings: () => {}, markResourceTiming: () => {}, setResourceTimingBufferSize: () => {} },
    eventLoopUtilization: () => nodePerformance.eventLoopUtilization(),
    timerify: (...args: Parameters<typeof nodePerformance.timerify>) => nodePerformance.timerify(...args),
    nodeTiming: {
      name: 'node',
      entryType: 'node',
      startTime: 0,
      ...Object.fromEntries(MILESTONES.map((name) => [name, 0])),
    },
    toJSON: () => ({ timeOrigin: nodePerformance.timeOrigin }),
  };
  return {
    performance: Object.defineProperties(new EventTarget(), Object.getOwnPropertyDescriptors(members)),
    PerformanceObserver: observerClassOf(script, listeners, () => entries),
  };
};
