/** Lets a test run the user's application as a workload. */
import { said } from '../../engine/core/said.ts';
import { PROGRESS } from '../../sim/applications/progress.ts';
import { type Field, generated } from '../../sim/base/schema/field.ts';
import { readAs } from '../../sim/base/schema/readField.ts';
import { FREE_TEXT, listOf } from '../../sim/base/schema/stored.ts';
import { RESTART_POLICIES } from '../../sim/model/topology/topology.ts';
import { VARIABLES, checkArgument, checkOptions, integer, oneOfNames } from '../authoring/checkOptions.ts';
import type { AppOptions } from '../node/app/loadApp.ts';
import { type FilePath, PATH, urlOf } from '../node/io/paths.ts';

/** Options for `app`. */
export type TestAppOptions = AppOptions;

/** The schema of the `progress` option: one `--progress` pattern or a list of them. */
export const PATTERNS: Field = generated('', (value, path) => readAs(PROGRESS, [value].flat(), path));

const OPTIONS: Readonly<Record<keyof TestAppOptions, Field>> = {
  name: FREE_TEXT,
  instances: integer(1),
  env: VARIABLES,
  zone: FREE_TEXT,
  restart: oneOfNames(said`restart policy`, RESTART_POLICIES),
  progress: PATTERNS,
  mocks: PATH,
  addOns: listOf(FREE_TEXT),
  watchdogMs: integer(0),
  watchdogMemoryMb: integer(1),
};

/** An application that runs in the simulation with its own packages. Pass it in `workloads`. */
export class App {
  readonly file: URL;
  readonly options: AppOptions;

  constructor(file: URL, options: AppOptions) {
    this.file = file;
    this.options = options;
  }
}

/**
 * Creates a workload that runs the application in `file`, unmodified and with its own packages. A string is relative to
 * the current working directory. Throws `ScenarioError` if the options are invalid.
 */
export const app = (file: FilePath, options: TestAppOptions = {}): App => {
  checkArgument('app', 'file', file, PATH);
  checkOptions('app', options, OPTIONS);
  return new App(urlOf(file), options.mocks === undefined ? options : { ...options, mocks: urlOf(options.mocks) });
};
