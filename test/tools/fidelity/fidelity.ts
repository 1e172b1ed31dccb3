/**
 * Makes the real runs for `docs/reference/fidelity-real-time.md`: many runs of many scenarios, several at a time, each
 * recorded as soon as it finishes.
 *
 * Invariant: the next run goes to the scenario and server with the fewest runs, so an interrupted campaign has about as
 * many of each.
 */
import { loadavg } from 'node:os';
import type { Input } from '../../../scenarios/cli/options/inputs.ts';
import { measureRealRun } from '../../../scenarios/cli/compare/compareCommand.ts';
import { type FidelityState, type RunKind, digestOf } from './fidelityState.ts';
import type { Programs } from '../../../scenarios/node/real/programs.ts';
import type { RealReport } from '../../../scenarios/node/real/realReport.ts';
import { Interrupted, type RealRunner, runTogether } from '../../../scenarios/node/real/realRunner.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';

/** The maximum number of attempts for each valid run that is required. */
const ATTEMPTS_PER_RUN = 2;

/** The minimum number of runs for a scenario whose percentage of slow runs is compared. */
const SHARE_RUNS_MIN = 20;

export interface FidelityWorld {
  readonly name: string;
  readonly programs: Programs;
  /** The number of runs of each scenario. */
  readonly runs: number;
}

export interface CampaignOptions {
  readonly inputs: readonly Input[];
  readonly worlds: readonly FidelityWorld[];
  readonly state: FidelityState;
  /** The number of simultaneous runs. */
  readonly parallel: number;
  /** The `performance.now` time after which no run starts, or null for no limit. */
  readonly beginUntilMs: number | null;
  /** Called with the total seconds of the finished runs and of the progress of current ones. */
  onProgress(seconds: number): void;
}

/** The runs of one scenario on one server implementation. */
interface Series {
  readonly input: Input;
  readonly world: FidelityWorld;
  readonly digest: string;
  underWay: number;
}

/** Returns the total duration of all runs, in seconds. */
export const campaignSeconds = (inputs: readonly Input[], worlds: readonly FidelityWorld[]): number =>
  inputs
    .flatMap((input) => worlds.map((world) => lengthSeconds(input) * runsWanted({ input, world })))
    .reduce((sum, seconds) => sum + seconds, 0);

const runsWanted = ({ input, world: { runs } }: Pick<Series, 'input' | 'world'>): number =>
  runs > 0 && input.scenario.expects.tolerance?.slowMs !== undefined ? Math.max(runs, SHARE_RUNS_MIN) : runs;

const lengthSeconds = ({ scenario: { durationMs, settlingMs } }: Input): number =>
  Math.ceil((durationMs + settlingMs) / MS_PER_SECOND);

/** Runs the campaign. Rejects with `Interrupted` if the user stops it; the finished runs are already in `state`. */
export const runCampaign = async (options: CampaignOptions): Promise<void> => {
  const { inputs, worlds, state, parallel, beginUntilMs } = options;
  const series = inputs.flatMap((input) =>
    worlds.map((world): Series => ({ input, world, digest: digestOf(input.scenario), underWay: 0 })),
  );
  const count = (one: Series, kind: RunKind): number =>
    state.of(one.input.scenario.name, one.digest, one.world.name, kind).length;
  const begun = (one: Series): number => count(one, 'counted') + one.underWay;
  const next = (): Series | undefined => {
    if (beginUntilMs !== null && performance.now() > beginUntilMs) return undefined;
    const open = series.filter(
      (one) =>
        begun(one) < runsWanted(one) &&
        begun(one) + count(one, 'disturbed') + count(one, 'failed') < runsWanted(one) * ATTEMPTS_PER_RUN,
    );
    return open.toSorted((left, right) => begun(left) / runsWanted(left) - begun(right) / runsWanted(right))[0];
  };
  const progress = new Map<object, number>();
  await runTogether(parallel, async (runner) => {
    for (let one = next(); one !== undefined; one = next()) {
      one.underWay++;
      const token = {};
      await record(runner, one, state, (ms) => {
        progress.set(token, ms / MS_PER_SECOND);
        const doneSeconds = series.reduce(
          (sum, other) => sum + count(other, 'counted') * lengthSeconds(other.input),
          0,
        );
        options.onProgress(Math.floor(doneSeconds + [...progress.values()].reduce((sum, seconds) => sum + seconds, 0)));
      });
      progress.delete(token);
      one.underWay--;
    }
  });
};

/** Makes one real run and adds its result to `state`. Rejects only if the campaign must stop. */
const record = async (
  runner: RealRunner,
  { input, world, digest }: Series,
  state: FidelityState,
  onProgress: (ms: number) => void,
): Promise<void> => {
  const { scenario, argument } = input;
  const common = (): Pick<
    Parameters<FidelityState['add']>[0],
    'scenario' | 'digest' | 'world' | 'version' | 'endedAt' | 'load'
  > => ({
    scenario: scenario.name,
    digest,
    world: world.name,
    version: world.programs.versions.server,
    endedAt: new Date().toISOString(),
    load: Math.round((loadavg()[0] ?? 0) * 10) / 10,
  });
  try {
    const report = await runner.run({
      scenario,
      seed: 1,
      programs: world.programs,
      network: 'namespaces',
      replay: `${FAULTLINE} run ${argument} --world real`,
      onProgress,
    });
    state.add({ ...common(), stallMs: report.stallMs, run: measureRealRun(report), details: detailsOf(report) });
  } catch (error) {
    if (error instanceof Interrupted) throw error;
    state.add({
      ...common(),
      stallMs: 0,
      run: null,
      details: { failed: error instanceof Error ? error.message : String(error) },
    });
  }
};

const detailsOf = ({ verdicts, failures }: RealReport): Readonly<Record<string, string>> => ({
  ...Object.fromEntries(
    verdicts.filter(({ verdict }) => verdict === 'violated').map(({ name, detail }) => [name, detail]),
  ),
  ...(failures.length === 0 ? {} : { failures: failures.join('; ') }),
});
