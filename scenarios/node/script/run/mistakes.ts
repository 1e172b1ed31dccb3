/** Fails a run for the mistakes that show on the wire, even if the test's code has caught their errors. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { framesOf, withFrames } from '../../errors/callSites.ts';
import { MissingCommandError } from '../../errors/errorKinds.ts';
import { runOutsideScript } from '../../loop/context.ts';
import type { ScriptFailure } from '../../loop/loopHooks.ts';
import { type Remedies, missingCommandText, watchMissingCommands } from '../../session/missingCommands.ts';
import { sourceLineOf } from '../body/commandOrigins.ts';
import type { Harness } from '../body/harness.ts';
import type { SqlLog } from '../database/sqlLog.ts';
import type { Rerun, ScriptSetup } from './runScript.ts';

const REMEDIES: Remedies = {
  version: (version) => `version: '${version}'`,
  binary: 'the option binary',
  expect: (name) => `the option missingCommands: ['${name}']`,
};

/** The keys of the SQL mistakes in each script's latest run without a fault. They are taken to be probes. */
const sqlProbes = new WeakMap<ScriptSetup, ReadonlySet<string>>();

export class Mistakes {
  /** The failure for the first missing command, also after the body. It takes precedence over any other. */
  missingCommand: ScriptFailure | null = null;
  sqlProbes: readonly string[] = [];
  readonly #setup: ScriptSetup;
  readonly #redact: (text: string) => string;

  constructor({ loop, traffic }: Harness, setup: ScriptSetup) {
    this.#setup = setup;
    this.#redact = (text) => loop.run.world.applications.secrets.redactor.text(text);
    const expected = new Set(setup.missingCommands?.map((name) => name.toUpperCase()));
    watchMissingCommands(loop.run.world, (command) => {
      if (this.missingCommand !== null || loop.state === 'ended' || expected.has(command.name)) return;
      runOutsideScript(() => {
        const origin = traffic.origins.originOf(command.sent);
        const error = new MissingCommandError(missingCommandText(command, REMEDIES, sourceLineOf(origin)));
        this.missingCommand = { error: loop.fail(withFrames(error, origin === null ? [] : framesOf(origin))) };
      });
    });
  }

  /** Call it after each run that is not dry. Returns the failure for faulty SQL that only a sweep's fault has led to. */
  judgeSql(log: SqlLog, rerun: Rerun | undefined): ScriptFailure | null {
    const mistakes = log.mistakes(this.#redact);
    if (rerun?.target === undefined) sqlProbes.set(this.#setup, new Set(mistakes.map(({ key }) => key)));
    this.sqlProbes = mistakes.slice(0, 1).map(({ sql }) => sql);
    const mistake = mistakes.find(({ key }) => sqlProbes.get(this.#setup)?.has(key) !== true);
    if (mistake === undefined || rerun?.target === undefined) return null;
    const error = new ScenarioError(`${mistake.problem}, which is no answer to a fault: ${mistake.sql}`);
    return { error: withFrames(error, framesOf(rerun.target.call.origin)) };
  }
}
