/** Runs a generated program in the simulation, with and without `--progress`. */
import { shapeTopology } from '../../../scenarios/authoring/shapes.ts';
import { appWorkloads } from '../../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../../scenarios/node/app/loadApp.ts';
import { CompiledModules } from '../../../scenarios/node/runtime/modules/compiledModules.ts';
import { type PlanEntry, idleScenario } from '../../../sim/index.ts';
import {
  FILE,
  type GeneratedProgram,
  type ProgramLogLine,
  declaredProblem,
  isBroken,
  kindOf,
  lineOf,
  observedProblem,
  patternOf,
  resultOf,
  truthOf,
} from './programs.ts';
import { runAsync } from '../../../scenarios/node/runner/runAsync.ts';

const compiled = new CompiledModules();

export const run = async (program: GeneratedProgram, progress: readonly string[]) => {
  const { place, faultAtMs, againMs, exitsAtMs, seed } = program;
  const restart = exitsAtMs === null ? 'always' : 'on-failure';
  const app = await loadApp(FILE, { env: { PROGRAM: JSON.stringify(program) }, restart, progress });
  const times = againMs === null || !('forMs' in place.fault) ? [0] : [0, place.fault.forMs + againMs];
  const plan = times.map((ms) => ({ when: { atMs: faultAtMs + ms }, ...place.fault }) as PlanEntry);
  const lines: ProgramLogLine[] = [];
  const report = await runAsync(
    { ...idleScenario(shapeTopology(place.shape)), plan, durationMs: 35_000, settlingMs: 5000 },
    seed,
    { workloads: appWorkloads(app, compiled), onAppLine: (_, { text, atMs }) => lines.push(...lineOf(text, atMs)) },
  );
  return { report, lines, truth: truthOf(program, lines, report.virtualMs), result: resultOf(report) };
};

export const tryProgram = async (program: GeneratedProgram) => {
  const [declared, observed] = [await run(program, [patternOf(program)]), await run(program, [])];
  const { truth, result } = observed;
  const crashes = result.app.crashes?.reduce((sum, { count }) => sum + count, 0) ?? 0;
  const reason = result.downtime.measured ? '' : result.downtime.reason.text;
  const [, suggested] = /add --progress '([^']+)'/.exec(reason) ?? [];
  const followed = suggested === undefined || !isBroken(truth) ? null : await run(program, [suggested]);
  const isSilent = ({ app }: typeof result) => app.otherWork === undefined && app.isOutageEndless !== true;
  const problems = [
    followed !== null && kindOf(followed.result) === 'figure' ? `it passes with the suggested ${suggested}` : null,
    declared.truth.hasLostOther && isSilent(declared.result) ? 'nothing warns of its other work' : null,
    declaredProblem(declared.truth, declared.result),
    observedProblem(program, truth, result),
    // The application counts crashes by its restarts, and the last crash may come too late for a restart.
    crashes - truth.crashes === 0 || (crashes - truth.crashes === 1 && truth.isStopped) ? null : `${crashes} crashes`,
  ].filter((problem) => problem !== null);
  return { declared, observed, problems };
};
