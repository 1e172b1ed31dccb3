/**
 * Keeps the secrets of environment variables out of the errors and recordings of a script (a `simulate()` test body).
 *
 * A run replaces only the certain secrets as they are sent: tokens in variables with a secret's name, which existed
 * before it. Any other may become known after it was sent, and a placeholder for what only looks secret could change
 * what the test does. So a run that will be shown is searched afterwards, and is repeated if it has revealed one.
 *
 * Invariant: a repeat replaces a run only if it ends in the same way.
 */
import { realPasswords } from '../../../../sim/model/secrets/placeholders.ts';
import { Redactor, namesIn } from '../../../../sim/model/secrets/redactor.ts';
import { certainSecretsOf, revealsSecret, secretsOf } from '../../runtime/secrets.ts';
import { type CommandOrigins, sourceLineOf } from '../body/commandOrigins.ts';
import { withText } from '../../errors/errorText.ts';
import { redactError } from './redactError.ts';
import type { Rerun, ScriptResult, ScriptSetup } from './runScript.ts';
import { watchEnvironment } from '../../loop/watchEnvironment.ts';
import type { Harness } from '../body/harness.ts';

const UNSAVED_LINE =
  'No recording is saved. The commands contain what may be the secret of an environment variable, and the test does not fail in the same way with a placeholder for it.';

const environment = (): Record<string, string> => process.env as Record<string, string>;

class ScriptSecrets {
  /** The secrets of all variables that the script has had so far. */
  readonly known: Set<string> = new Set();
  /** The secrets that the next run replaces as they are sent. */
  replaced: ReadonlySet<string> = new Set(certainSecretsOf(environment()));
  private readonly setup: ScriptSetup;
  private readonly judged: Set<string> = new Set();

  constructor(setup: ScriptSetup) {
    this.setup = setup;
  }

  note(name: string, value: string): void {
    const variable = `${name}=${value}`;
    if (this.judged.has(variable)) return;
    this.judged.add(variable);
    for (const secret of secretsOf({ env: { [name]: value } })) this.known.add(secret);
  }

  noteEnvironment(): void {
    for (const [name, value] of Object.entries(process.env)) this.note(name, String(value));
  }

  redactorOf(secrets: Iterable<string>): Redactor {
    return new Redactor(secrets, namesIn(this.setup.scenario.topology));
  }

  redact(error: unknown): void {
    redactError(error, this.redactorOf([...this.known, ...realPasswords(this.setup.scenario.topology).values()]));
  }

  /** Whether the run that has just ended has sent a secret without replacing it. */
  isRevealedBy({ recording }: ScriptResult): boolean {
    const redactor = this.redactorOf([...this.known].filter((secret) => !this.replaced.has(secret)));
    return recording !== null && revealsSecret(recording, redactor);
  }
}

const bySetup = new WeakMap<ScriptSetup, ScriptSecrets>();
/** The key stands for a run: both its harness and its result have it. */
const byRun = new WeakMap<CommandOrigins, ScriptSecrets>();

const secretsOfScript = (setup: ScriptSetup): ScriptSecrets =>
  bySetup.getOrInsertComputed(setup, () => new ScriptSecrets(setup));

/** Notes a variable that the script has set. */
export const noteVariable = (setup: ScriptSetup, name: string, value: string): void =>
  secretsOfScript(setup).note(name, value);

/** Makes a run redact the secrets of its script, and collect new ones. Call it before the body starts. */
export const watchSecrets = (setup: ScriptSetup, { loop, traffic }: Harness): void => {
  const secrets = secretsOfScript(setup);
  const { redactor } = loop.run.world.applications.secrets;
  byRun.set(traffic.origins, secrets);
  secrets.noteEnvironment();
  for (const secret of secrets.replaced) redactor.add(secret);
  loop.atEnd(watchEnvironment(loop.hooks.variableSet));
  loop.atEnd(() => {
    // This finds what was set natively, or through an earlier reference to `process.env`.
    secrets.noteEnvironment();
    for (const secret of secrets.known) redactor.add(secret);
  });
};

const endingOf = ({ failure }: ScriptResult): string =>
  JSON.stringify(failure && [failure.isInvariant, (failure.error as Error | null)?.name, sourceLineOf(failure.error)]);

/** Runs a script with `run`, and returns a result whose recording has none of its secrets. */
export const withoutSecrets = async (
  run: (rerun: Rerun | undefined) => Promise<ScriptResult>,
  rerun: Rerun | undefined,
): Promise<ScriptResult> => {
  const first = await run(rerun);
  const secrets = byRun.get(first.origins) as ScriptSecrets;
  // The test runner prints the failures that it has recorded itself.
  for (const error of first.runner.softErrors) secrets.redact(error);
  // The commands of a sweep's first run name its faults.
  const isShown = !first.sweep.isDry && (first.failure !== null || first.sweep.calls.length > 0);
  if (!isShown || !secrets.isRevealedBy(first)) return first;
  const { replaced } = secrets;
  secrets.replaced = new Set(secrets.known);
  const second = await run({ faults: null, ...rerun, isShown: false, ...(first.failure && { isSheltered: true }) });
  if (endingOf(second) === endingOf(first) && !secrets.isRevealedBy(second)) return second;
  secrets.replaced = replaced;
  const failure = first.failure && { ...first.failure, error: withText(first.failure.error, UNSAVED_LINE) };
  return Object.assign(first, { failure, recording: null });
};

/** Removes the secrets of a script from the error with which its test fails, and returns the error. */
export const withoutSecretsIn = (error: unknown, setup: ScriptSetup): unknown => {
  bySetup.get(setup)?.redact(error);
  return error;
};
