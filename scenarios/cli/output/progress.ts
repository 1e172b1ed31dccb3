/** Shows progress on stderr: as a bar in a terminal, and otherwise as an occasional line. */
import { type Options, Presets, SingleBar } from 'cli-progress';
import { localize, translate } from '../../node/io/language.ts';
import { plural } from '../../node/io/tables.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';

export interface Progress {
  update(done: number): void;
  stop(): void;
}

const SILENT: Progress = { update: () => undefined, stop: () => undefined };

const newBar = (format: string): SingleBar =>
  new SingleBar(
    { stream: process.stderr, format, clearOnComplete: true, forceRedraw: true } satisfies Options,
    Presets.shades_classic,
  );

const isTerminal = (): boolean => process.stderr.isTTY === true;

/** The interval between progress lines. It is long, so that short commands print none and long logs stay readable. */
const LINE_EVERY_MS = 30_000;

/** Prints progress lines when stderr is not a terminal, at most one per interval. */
class ThrottledLines {
  private readonly everyMs: number;
  private nextAt: number;

  constructor(everyMs: number = LINE_EVERY_MS) {
    this.everyMs = everyMs;
    this.nextAt = performance.now() + everyMs;
  }

  say(text: () => string): void {
    const now = performance.now();
    if (now < this.nextAt) return;
    this.nextAt = now + this.everyMs;
    process.stderr.write(`${text()}\n`);
  }
}

/** Creates a progress display. `total` is null if the amount of work is unknown. */
export const progressBar = (total: number | null, quiet: boolean, noun = 'seeds', lineEveryMs?: number): Progress => {
  if (quiet) return SILENT;
  if (!isTerminal()) {
    const lines = new ThrottledLines(lineEveryMs);
    return {
      update: (done) =>
        lines.say(() =>
          total === null
            ? `${done} ${localize(undefined, noun)}`
            : translate`${done} of ${total} ${localize(undefined, noun)}`,
        ),
      stop: () => undefined,
    };
  }
  const bar = newBar(
    total === null
      ? `{value} ${localize(undefined, noun)}`
      : translate`{bar} {value}/{total} ${localize(undefined, noun)}, {eta_formatted} left`,
  );
  bar.start(total ?? Number.MAX_SAFE_INTEGER, 0);
  return { update: (done) => bar.update(done), stop: () => bar.stop() };
};

/** The progress display of a search: the runs completed, their rate, and how many failed. */
export class ExploreProgress {
  private readonly quiet: boolean;
  private bar: SingleBar | null = null;
  private readonly lines: ThrottledLines | null;
  /** The name of the scenario being searched, or null while failures are being shrunk. */
  private scenarioName: string | null = null;
  private total = 0;
  private startedAt = 0;
  /** The number of runs completed before a resumed search started. They are excluded from the rate. */
  private runsBefore: number | null = null;
  private budgetMs: number | null = null;
  private machines: number | null = null;

  constructor(quiet: boolean) {
    this.quiet = quiet;
    this.lines = quiet || isTerminal() ? null : new ThrottledLines();
  }

  /** Starts the progress bar of a search. It counts seconds if there is a time budget, and otherwise runs. */
  start(scenario: string, runs: number, budgetMs: number | null): void {
    this.scenarioName = scenario;
    this.total = budgetMs === null ? runs : Math.ceil(budgetMs / MS_PER_SECOND);
    this.startedAt = performance.now();
    this.runsBefore = null;
    this.budgetMs = budgetMs;
    this.show(
      budgetMs === null
        ? translate`${scenario} {bar} {value}/{total} runs, {rate}/s{where}, {found} failed, {eta_formatted} left`
        : translate`${scenario} {bar} {value}/{total} s, {runs} runs, {rate}/s{where}, {found} failed`,
    );
  }

  setMachines(machines: number): void {
    this.machines = machines;
  }

  startShrinking(failures: number): void {
    if (failures === 0) return;
    this.scenarioName = null;
    this.total = failures;
    this.budgetMs = null;
    this.show(translate`shrinking {bar} {value}/{total} failures`);
  }

  update(runs: number, failed: number): void {
    const elapsedMs = Math.max(1, performance.now() - this.startedAt);
    this.runsBefore ??= runs - 1;
    const rate = (((runs - this.runsBefore) * MS_PER_SECOND) / elapsedMs).toFixed(1);
    const value = this.budgetMs === null ? runs : Math.floor(elapsedMs / MS_PER_SECOND);
    const { machinesSuffix: where } = this;
    this.bar?.update(value, { runs, rate, found: failed, where });
    this.lines?.say(() => {
      if (this.scenarioName === null) return translate`shrinking: ${value} of ${this.total} failures`;
      return this.budgetMs === null
        ? translate`${this.scenarioName}: ${value} of ${this.total} runs, ${rate}/s${where}, ${failed} failed`
        : translate`${this.scenarioName}: ${value} of ${this.total} s, ${runs} {3|run|runs}, ${rate}/s${where}, ${failed} failed`;
    });
  }

  stop(): void {
    this.bar?.stop();
    this.bar = null;
  }

  /** A suffix with the number of worker machines, or '' for a local search. */
  private get machinesSuffix(): string {
    return this.machines === null ? '' : `, ${plural(this.machines, 'machine')}`;
  }

  private show(format: string): void {
    if (this.quiet || !isTerminal()) return;
    this.bar = newBar(format);
    this.bar.start(this.total, 0, { runs: 0, rate: '-', found: 0, where: this.machinesSuffix });
  }
}
