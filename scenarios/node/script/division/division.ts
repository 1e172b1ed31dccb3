/**
 * Divides a long sweep between the test's own worker and further processes, if Vitest has the plugin `shardSweeps`. Each
 * of those runs only this test, and tries one part of the faults.
 *
 * Invariant: another process can only spare this one a fault, by reporting that it has not failed. This one tries all
 * others itself, so every failure is found, described and saved here. A report is used only if both have planned the same
 * faults, and holds only if that process's test then passes too.
 */
import { isOutage } from '../../sweep/round.ts';
import { counted, listText } from '../../sweep/sweepText.ts';
import type { RunSelection } from '../repeat/runSelection.ts';
import type { Sweeps } from '../repeat/runSweep.ts';
import type { RunTally } from '../repeat/runTally.ts';
import type { SeedLists, Share, AttemptAll, TriedFaults } from '../repeat/share.ts';
import { printLine } from '../repeat/sweepOutput.ts';
import type { ScriptSetup } from '../run/runScript.ts';
import { type VitestTask, providedByVitest } from '../testRunner/vitestTests.ts';
import { type FaultOutcome, type Partition, type SeedReport, faultsOf, planText, pluginSettings } from './messages.ts';
import { mergeNotes } from './notes.ts';
import { Part, reserveSlots } from './part.ts';

const UNREPORTED = 'its test has ended without a report';

/** Adds the outcomes of other processes, and restores the order of the plan. */
const addOutcomes = (
  { own, tried, excused, outages }: SeedLists,
  outcomes: ReadonlyMap<number, FaultOutcome>,
): void => {
  const here = new Set(tried);
  const rows = new Map(tried.filter(isOutage).map((fault, at) => [fault as unknown, outages[at]]));
  tried.length = outages.length = 0;
  for (const { number, fault } of own) {
    const { counts = here.has(fault), isExcused = false, row = rows.get(fault) } = outcomes.get(number) ?? {};
    if (counts) tried.push(fault);
    if (isExcused) excused.add(fault);
    if (row !== undefined) outages.push(row);
  }
};

export class Division implements Disposable {
  readonly #setup: ScriptSetup;
  readonly #selection: RunSelection;
  readonly #sweeps: Sweeps;
  readonly #tally: RunTally;
  #partition: Partition | undefined;
  /** The parts whose reports are still awaited. */
  readonly #parts = new Set<Part>();
  /** The parts whose reports have spared this process a fault. */
  readonly #used = new Set<Part>();
  /** Why the results that were used do not hold, once that is known. */
  #doubt: string | null = null;
  #seedsDone = 0;

  constructor(setup: ScriptSetup, selection: RunSelection, sweeps: Sweeps, tally: RunTally) {
    this.#setup = setup;
    this.#selection = selection;
    this.#sweeps = sweeps;
    this.#tally = tally;
  }

  readonly share: Share = (lists, attemptAll) => {
    this.#partition ??= this.#start(lists);
    return this.#parts.size === 0 ? attemptAll(lists.own) : this.#divide(lists, attemptAll, this.#partition);
  };

  /** Waits for the tests of the parts. Returns false if the sweep must be repeated, since their results do not hold. */
  async confirm(): Promise<boolean> {
    for (const part of this.#used.intersection(this.#parts)) {
      await this.#receive(part, 'ending');
      this.#doubt ??= part.problem ?? ((await this.#receive(part, 'checked')) ? null : 'simulate has failed in it');
    }
    this[Symbol.dispose]();
    if (this.#doubt !== null) printLine(`repeating the sweep in one process. Another has failed: ${this.#doubt}`);
    return this.#doubt === null;
  }

  [Symbol.dispose](): void {
    for (const part of this.#parts) part.stop();
    this.#parts.clear();
  }

  /** Starts as many processes as the sweep is worth, judging by its run without a fault. */
  #start({ own }: SeedLists): Partition {
    const [settings, { runner, outside }, { seedCount, fault, bails }] = [
      pluginSettings(),
      this.#setup,
      this.#selection,
    ];
    const whole = { count: 1, early: [] };
    if (settings === undefined || runner.caller === undefined || fault !== undefined || bails) return whole;
    const faults = own.length * seedCount;
    const wanted = Math.min(settings.processes, faults, Math.floor((faults * runner.lastRunMs) / settings.partMsMin));
    if (!(wanted > 1)) return whole;
    const collectors = outside.collectors();
    const obstacle =
      settings.obstacle ??
      (collectors.length === 0 ? null : `its runs collect in ${listText(collectors, 'and')}, which is not in shared`);
    if (obstacle !== null) return (printLine(`the sweep is not divided, since ${obstacle}.`), whole);
    const slots = reserveSlots(settings, wanted - 1);
    const early = this.#sweeps.history.among(own, (target) => target.fault).map(({ number }) => number);
    const partition = { count: slots.length + 1, early };
    const [{ id = '', file }, { position }] = [runner.caller.test as VitestTask, runner.caller];
    const job = {
      ...partition,
      project: file?.projectName ?? '',
      file: runner.name.file,
      idSuffix: id.slice(file?.id?.length),
      titles: runner.name.titles,
      position,
      provided: providedByVitest(),
    };
    for (const [at, slot] of slots.entries()) this.#parts.add(new Part(settings, slot, { ...job, index: at + 2 }));
    if (slots.length > 0)
      printLine(`dividing ${counted(own.length, 'fault')} of each seed among ${partition.count} processes.`);
    return partition;
  }

  async *#divide(lists: SeedLists, attemptAll: AttemptAll, partition: Partition): TriedFaults {
    const [ordinal, plan] = [this.#seedsDone++, planText(lists, this.#sweeps)];
    const [first, outcomes] = [new Set(faultsOf(1, partition, lists, ordinal === 0)), new Map<number, FaultOutcome>()];
    yield* attemptAll([...first]);
    for (const part of this.#parts) {
      const report = (await this.#receive(part, String(ordinal))) as SeedReport | undefined;
      if (report?.plan !== plan) {
        this.#drop(part, report === undefined ? (part.problem ?? UNREPORTED) : 'it has planned other faults');
        continue;
      }
      mergeNotes(report.notes, this.#sweeps, this.#tally);
      for (const [number, outcome] of report.outcomes) outcomes.set(number, outcome);
      this.#used.add(part);
    }
    yield* attemptAll(lists.own.filter((target) => !first.has(target) && !outcomes.has(target.number)));
    addOutcomes(lists, outcomes);
  }

  #drop(part: Part, why: string): void {
    printLine(`this process takes over the faults of process ${part.index}: ${why}`);
    if (this.#used.has(part)) this.#doubt ??= why;
    part.stop();
    this.#parts.delete(part);
  }

  #receive(part: Part, name: string): Promise<unknown> {
    return part.receive(name, () => this.#setup.runner.checkTest());
  }
}
