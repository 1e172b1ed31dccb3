/** Helpers that run small applications in the simulation, alongside a single server. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll } from 'vitest';
import { type AppOptions, loadApp } from '../../scenarios/node/app/loadApp.ts';
import { appWorkloads } from '../../scenarios/node/app/appWorkload.ts';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import type { ResolvedScenario, RunReport } from '../../sim/index.ts';
import { runAsync } from '../../scenarios/node/runner/runAsync.ts';

export const scenario: ResolvedScenario = {
  name: 'own/app',
  teaches: 'An application alone.',
  topology: topologyOf('one server', [{ name: 'redis' }]),
  workload: { clients: [], probes: [] },
  plan: [],
  durationMs: 5000,
  settlingMs: 1000,
  expects: { verdicts: {} },
};

export interface AppDirectory {
  /** Writes a file in the temporary directory, and returns its path. */
  write(name: string, text: string): string;
  /** Writes the CommonJS source `text` to `app.cjs`, and runs it in the simulation. */
  run(text: string, options?: AppOptions, plan?: ResolvedScenario['plan']): Promise<RunReport>;
}

/** Creates a temporary directory for the applications of one test file. It is removed after the file's tests. */
export const createAppDirectory = (): AppDirectory => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-app-'));
  afterAll(() => rmSync(directory, { recursive: true }));
  const write = (name: string, text: string): string => {
    const file = join(directory, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
    return file;
  };
  return {
    write,
    run: async (text, options = {}, plan = []) => {
      const spec = await loadApp(write('app.cjs', text), options);
      return await runAsync({ ...scenario, plan }, 1, { workloads: appWorkloads(spec) });
    },
  };
};

export const linesOf = ({ apps = [] }: RunReport): readonly string[] =>
  apps.flatMap(({ output }) => output.map(({ text }) => text));
