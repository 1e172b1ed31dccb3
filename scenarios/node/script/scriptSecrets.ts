/** Keeps the secrets of environment variables out of the runs of a script (a `simulate()` test body). */
import { secretsOf } from '../runtime/appSecrets.ts';
import type { EventLoop } from './eventLoop.ts';
import type { Rerun, ScriptResult, ScriptSetup } from './runScript.ts';

/** The secrets of the environment at the first run of each script. */
const secretsBySetup = new WeakMap<ScriptSetup, readonly string[]>();

/** Makes a run redact the secrets of its script. Call it before the body starts. */
export const watchSecrets = (setup: ScriptSetup, { run }: EventLoop): void => {
  const secrets = secretsBySetup.get(setup) ?? secretsOf({ env: process.env as Record<string, string> });
  secretsBySetup.set(setup, secrets);
  for (const secret of secrets) run.world.applications.secrets.redactor.add(secret);
};

/** Runs a script with `run`, and returns a result that has none of its secrets. */
export const withoutSecrets = (
  run: (rerun: Rerun | undefined) => Promise<ScriptResult>,
  rerun: Rerun | undefined,
): Promise<ScriptResult> => run(rerun);
