/**
 * Sweeps a service that runs as an ordinary process: learns its request, and tries each fault on one of several testbeds.
 *
 * Invariant: a failure counts only if it also happens to a service that has just started, on a new deployment.
 */
import { availableParallelism } from 'node:os';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { OutageRow } from '../../../sim/model/results/testActions.ts';
import { AcceptedFailures, type StaleEntry } from '../sweep/acceptedFailures.ts';
import { isAway } from '../sweep/outages.ts';
import type { Remark } from '../sweep/remarks.ts';
import { isOutage } from '../sweep/round.ts';
import { type NamedTrial, type UsualService, learnService } from './learnService.ts';
import { type RoundEvidence, roundEvidenceOf } from './roundEvidence.ts';
import type { ServiceAnswer } from './serviceCall.ts';
import { ServiceError } from './serviceError.ts';
import type { ServiceOptions } from './serviceOptions.ts';
import { type ServiceFailure, ServiceRound } from './serviceRound.ts';
import { startTestbed } from './serviceStart.ts';
import { Testbed } from './testbed.ts';

export interface JudgedFailure extends ServiceFailure {
  /** `unsteady` if only one of the two rounds had it. */
  readonly result: 'failed' | 'accepted' | 'unsteady';
  readonly evidence: RoundEvidence;
}

export interface TrialResult extends NamedTrial {
  readonly failures: readonly JudgedFailure[];
  /** Why the fault could not be tried, or null. */
  readonly whyUntried: string | null;
  readonly row: OutageRow | null;
  /** The answer that shows most, if there was a request. */
  readonly answer: ServiceAnswer | undefined;
  readonly unfollowed: readonly string[];
  readonly remarks: readonly Remark[];
}

export interface ServiceResult {
  readonly usual: UsualService;
  /** In the order of the plan. */
  readonly trials: readonly TrialResult[];
  readonly reasons: readonly string[];
  readonly stale: readonly StaleEntry[];
  readonly libraries: readonly string[];
  readonly jobs: number;
  readonly redact: (text: string) => string;
}

export interface SweepListener {
  planned(usual: UsualService, trials: readonly NamedTrial[], jobs: number): void;
  tried(result: TrialResult): void;
}

/** The deployments share one thread. A step that reads more keys than this would delay the replies of the others. */
const SHARED_KEYS_MAX = 2000;

/** The rounds that can take longest begin first, so that they end with the others. */
const lengthOf = ({ trial }: NamedTrial): number =>
  isAway(trial) || trial.fault === 'silent' ? 3 : isOutage(trial) ? 2 : Number((trial.forMs ?? 0) > 1000);

const chosenOf = (trials: readonly NamedTrial[], only: readonly string[]): readonly NamedTrial[] => {
  const matches = ({ name, trial }: NamedTrial, wanted: string): boolean => wanted === name || wanted === trial.fault;
  const chosen = trials.filter((one) => only.length === 0 || only.some((wanted) => matches(one, wanted)));
  const unknown = only.find((wanted) => !trials.some((one) => matches(one, wanted)));
  if (unknown === undefined) return chosen;
  throw new ServiceError(said`--only: this sweep has no fault '${unknown}'`, [
    { heading: said`The faults of this sweep:`, lines: trials.map(({ name }) => name) },
  ]);
};

export class ServiceSweep {
  readonly #options: ServiceOptions;
  readonly #testbeds: Promise<Testbed>[] = [];
  readonly #accepted = new AcceptedFailures();
  readonly #acceptance: Parameters<AcceptedFailures['add']>[0];
  /** The latest start on each core. A start is the only busy part of a sweep, and too many would delay the rounds. */
  readonly #starts: Promise<unknown>[] = Array.from({ length: availableParallelism() }, () => Promise.resolve());
  #isClosed = false;

  constructor(options: ServiceOptions) {
    this.#options = options;
    this.#acceptance = { options, origin: new Error() };
    this.#accepted.add(this.#acceptance);
  }

  /** Rejects with `ConfigError` if the service cannot be swept. Call `close` afterwards in any case. */
  async run(listener: SweepListener): Promise<ServiceResult> {
    const first = await this.#open();
    const usual = await learnService(first);
    const chosen = chosenOf(usual.trials, this.#options.only);
    const queue = chosen.toSorted((left, right) => lengthOf(right) - lengthOf(left));
    const isLarge = !this.#options.areJobsGiven && (first.data?.size ?? 0) > SHARED_KEYS_MAX;
    const [jobs, results] = [
      Math.min(isLarge ? 1 : this.#options.jobs, chosen.length),
      new Map<NamedTrial, TrialResult>(),
    ];
    listener.planned(usual, chosen, jobs);
    const work = async (testbed: Testbed): Promise<void> => {
      if (testbed !== first) await this.#startBeside(testbed, usual, () => queue.length > 0);
      for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
        const result = await this.#try(testbed, usual, next);
        results.set(next, result);
        listener.tried(result);
      }
      await testbed.stopService();
    };
    await Promise.all(Array.from({ length: jobs }, async (_, index) => work(index === 0 ? first : await this.#open())));
    return {
      ...{ usual, jobs, redact: first.redact, libraries: [...first.libraries], reasons: this.#accepted.reasons },
      trials: chosen.map((one) => results.get(one) as TrialResult),
      // The faults that were left out may be those that an entry is for.
      stale: this.#options.only.length > 0 ? [] : this.#accepted.stale,
    };
  }

  /** Ends all processes. A sweep that is running then rejects. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled(this.#testbeds.map(async (testbed) => (await testbed).close()));
  }

  #open(): Promise<Testbed> {
    if (this.#isClosed) throw new ConfigError(said`the deployment has stopped`);
    const testbed = Testbed.open(this.#options);
    this.#testbeds.push(testbed);
    return testbed;
  }

  #start(testbed: Testbed, usual: UsualService, isNeeded: () => boolean = () => true): Promise<unknown> {
    const start = (this.#starts.shift() as Promise<unknown>).then(
      async () => isNeeded() && startTestbed(testbed, usual),
    );
    this.#starts.push(start.catch(() => undefined));
    return start;
  }

  async #startBeside(testbed: Testbed, usual: UsualService, isNeeded: () => boolean): Promise<void> {
    try {
      await this.#start(testbed, usual, isNeeded);
    } catch (error) {
      if (!(error instanceof ServiceError)) throw error;
      throw new ServiceError(
        said`a second process of the service does not work beside the first, so try --jobs 1: ${error.said}`,
        error.details,
      );
    }
  }

  async #play(testbed: Testbed, usual: UsualService, { name, trial }: NamedTrial): Promise<TrialResult> {
    if (testbed.data === null) await this.#start(testbed, usual);
    const round = new ServiceRound(testbed, usual, trial);
    await round.play();
    const { whyVoid: whyUntried, answer, unfollowed } = round;
    const found = whyUntried === null ? round.failures : [];
    const run = {
      call: this.#acceptance,
      fault: trial,
      hasInjected: whyUntried === null,
      hasRecorded: false,
      redact: testbed.redact,
    };
    this.#accepted.judge(run, null);
    const evidence = found.length === 0 ? null : roundEvidenceOf(testbed, usual, round);
    const failures = found.map(({ verdict, message }): JudgedFailure => {
      const isOfCaller = verdict !== 'exit' && verdict !== 'unrecovered';
      const match = this.#accepted.judge(run, { error: new Error(message), isRecovery: true, isOfCaller });
      return { verdict, message, evidence: evidence as RoundEvidence, result: match === 'accepted' ? match : 'failed' };
    });
    const row = isOutage(trial) && whyUntried === null ? { fault: trial.fault, name, ...round.cells } : null;
    // What a failed round leaves open no longer matters.
    const remarks = failures.some(({ result }) => result === 'failed') ? [] : round.remarks;
    return { name, trial, failures, whyUntried, row, answer, unfollowed, remarks };
  }

  /** Repeats a round that has failed, or has shown nothing, on a service that has just started. */
  async #try(testbed: Testbed, usual: UsualService, named: NamedTrial): Promise<TrialResult> {
    let first = await this.#play(testbed, usual, named);
    if (first.whyUntried !== null) first = await this.#play(testbed, usual, named);
    if (first.failures.every(({ result }) => result === 'accepted')) return first;
    testbed.data = null;
    const second = await this.#play(testbed, usual, named);
    const isIn = ({ failures }: TrialResult, { verdict }: JudgedFailure): boolean =>
      failures.some((one) => one.verdict === verdict);
    const once = (one: JudgedFailure): JudgedFailure =>
      one.result === 'failed' ? { ...one, result: 'unsteady' } : one;
    const failures = [
      ...second.failures.map((one) => (isIn(first, one) ? one : once(one))),
      ...first.failures.filter((one) => !isIn(second, one)).map(once),
    ];
    return { ...(second.whyUntried === null ? second : first), failures };
  }
}
