/**
 * Runs one instance of an application as an ordinary Node.js process on its own machine, with the same code that the
 * simulation runs.
 */
import { mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { AppOutput } from '../../../sim/applications/appOutput.ts';
import { withoutAnsi } from '../../../sim/base/text/withoutAnsi.ts';
import type { AppLine } from '../../../sim/model/report.ts';
import type { ExpandedScenario } from '../../../sim/model/scenario.ts';
import { type AppSpec, instanceNames } from '../runtime/spec.ts';
import { serviceEnv } from '../runtime/serviceEnv.ts';
import { type ProcessEnvironment, SupervisedProcess } from './supervisedProcess.ts';

/** An application in a real run. Only its starts and its output are observed. */
export interface RealAppReport {
  readonly name: string;
  readonly starts: number;
  readonly output: readonly AppLine[];
  /** Number of output lines that were omitted. */
  readonly linesLeftOut: number;
}

export interface RealAppDependencies extends ProcessEnvironment {
  /** The run's directory, under which the application works. Files written there are deleted with the run. */
  readonly directory: string;
  readonly env: Readonly<Record<string, string>>;
  /** Returns the milliseconds since the run started. */
  nowMs(): number;
}

const NETWORK = '10.2.';
const PER_NETWORK = 250;
const NETWORKS = 250;

/** Returns the scenario with a machine for each application instance. Throws `ScenarioError` if a name is taken. */
export const withAppMachines = (scenario: ExpandedScenario, apps: readonly AppSpec[]): ExpandedScenario => {
  const { topology } = scenario;
  const taken = new Set(
    [...topology.machines, ...topology.processes, ...scenario.workload.clients, ...scenario.workload.probes].map(
      ({ name }) => name,
    ),
  );
  const free = freeAddresses(topology.machines.map(({ address }) => address));
  const machines = apps
    .flatMap((app) => instanceNames(app).map((name) => ({ name, zone: app.zone })))
    .map(({ name, zone }) => {
      if (taken.has(name)) throw new ScenarioError(said`duplicate machine or client name '${name}'`);
      taken.add(name);
      return { name, zone, address: free.next().value as string };
    });
  return machines.length === 0
    ? scenario
    : { ...scenario, topology: { ...topology, machines: [...topology.machines, ...machines] } };
};

/** Yields addresses for application machines, skipping those that the deployment already uses. */
function* freeAddresses(taken: readonly string[]): Generator<string> {
  for (let place = 0; place < NETWORKS * PER_NETWORK; place++) {
    const address = `${NETWORK}${Math.floor(place / PER_NETWORK)}.${(place % PER_NETWORK) + 1}`;
    if (!taken.includes(address)) yield address;
  }
}

/**
 * Returns an application's environment. `REDIS_*` connection variables are added, unless the application is a service
 * in the deployment file, which sets its own.
 */
export const envOf = ({ service, env }: AppSpec, { topology }: ExpandedScenario): Readonly<Record<string, string>> => ({
  NODE_ENV: 'production',
  ...(service === undefined ? serviceEnv(topology) : {}),
  ...env,
});

/**
 * Writes a program that imports the entry file, and returns the program's path. A module hook makes Node load `bundle`
 * in place of the entry file's contents.
 */
const esProgramIn = (directory: string, file: string, bundle: string): string => {
  const [url, source] = [pathToFileURL(realpathSync(file)).href, bundle].map((text) => JSON.stringify(text));
  const place = join(directory, 'program.mjs');
  writeFileSync(
    join(directory, 'hooks.mjs'),
    `export const load = (url, context, next) => url === ${url} ? { format: 'module', source: ${source}, shortCircuit: true } : next(url, context);`,
  );
  writeFileSync(
    place,
    [
      "import module from 'node:module';",
      "module.registerHooks(await import('./hooks.mjs'));",
      `await import(${url});`,
    ].join('\n'),
  );
  return place;
};

export class RealApp extends SupervisedProcess {
  private readonly spec: AppSpec;
  private readonly deps: RealAppDependencies;
  private readonly output = new AppOutput();

  constructor(name: string, spec: AppSpec, deps: RealAppDependencies) {
    super({ name, restart: spec.restart, isContainer: true, keepsData: false }, deps);
    this.spec = spec;
    this.deps = deps;
  }

  report(): RealAppReport {
    return { name: this.name, starts: this.starts, ...this.output.report() };
  }

  protected override prepare(): void {
    const directory = join(this.deps.directory, this.name);
    mkdirSync(directory, { recursive: true });
    const { network, env } = this.deps;
    this.launch({
      words: [process.execPath, '--enable-source-maps', this.fileIn(directory)],
      directory,
      env: network.environmentOn(env),
    });
  }

  protected override loseData(): void {
    rmSync(join(this.deps.directory, this.name), { recursive: true, force: true });
  }

  protected override printed(line: string): void {
    this.output.add({ atMs: this.deps.nowMs(), text: withoutAnsi(line) });
  }

  protected override onPidChanged(pid: number | null): void {
    this.deps.network.setClientPid(this.machine, pid);
  }

  protected override onExited(status: number | null, signal: string | null): void {
    this.printed(`[ended ${signal === null ? `with status ${status ?? 'none'}` : `by ${signal}`}]`);
  }

  /**
   * Returns the file for Node to run. A bundle is written to `directory`, but resolves packages from its original
   * location.
   */
  private fileIn(directory: string): string {
    const { file, bundle, isEsBundle = false } = this.spec;
    if (bundle === null) return file;
    if (isEsBundle) return esProgramIn(directory, file, bundle);
    const place = join(directory, 'program.cjs');
    const [own, home] = [file, dirname(file)].map((path) => JSON.stringify(path));
    writeFileSync(
      place,
      `'use strict'; require = require('node:module').createRequire(${own}); __filename = ${own}; __dirname = ${home}; ${bundle}`,
    );
    return place;
  }
}
