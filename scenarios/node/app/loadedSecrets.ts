/**
 * Redacts the secrets that an application puts into `process.env` itself, as dotenv does.
 *
 * Invariant: a secret is replaced from its first use, or the run ends. Unlike a test's run, this one cannot be repeated
 * with a placeholder, since its log and trace are written as it goes.
 */
import { said } from '../../../engine/core/said.ts';
import { ApplicationError } from '../../../sim/applications/applicationError.ts';
import { Redactor, namesIn } from '../../../sim/model/secrets/redactor.ts';
import type { DrivenRun } from '../../../sim/run/live/drivenRun.ts';
import { secretsOf } from '../runtime/secrets.ts';
import { serviceEnv } from '../runtime/serviceEnv.ts';
import { currentProcess } from '../loop/context.ts';
import type { EventLoop } from '../loop/eventLoop.ts';
import type { LoopHooks } from '../loop/loopHooks.ts';

/** Each secret slows down every command and line of the run. */
const SECRETS_MAX = 1000;

/** Returns the listener for the variables that the applications set. */
export const watchLoadedSecrets = (loop: EventLoop<DrivenRun>): LoopHooks['variableSet'] => {
  const { applications, scenario } = loop.run.world;
  const provided = new Set(Object.values(serviceEnv(scenario.topology)));
  const known = new Set(applications.live.flatMap(({ app }) => app.secrets));
  const sizeMax = known.size + SECRETS_MAX;

  const isRevealed = (secret: string): boolean => {
    const texts = applications.live.flatMap(({ client }) =>
      client.arrivalsAfter(-1, Infinity).map(([, , , text]) => text),
    );
    return new Redactor([secret], namesIn(scenario.topology)).isRevealedBy(texts.join('\n'));
  };

  return (name, value) => {
    for (const secret of provided.has(value) ? [] : secretsOf({ env: { [name]: value } })) {
      if (known.has(secret) || !loop.hooks.isRunning()) continue;
      known.add(secret);
      applications.secrets.redactor.add(secret);
      const process = currentProcess();
      const app = process?.simulated.name ?? '';
      const problem =
        known.size > sizeMax
          ? said`${app}: sets ${name}, and has put more than ${SECRETS_MAX} values that may be secrets into process.env; keep changing values elsewhere`
          : isRevealed(secret)
            ? said`${app}: sets ${name} to what may be a secret, but has already printed or sent it, so it cannot be hidden; set the variable before its use, or pass it with --env ${name}`
            : null;
      if (problem !== null) loop.fail(new ApplicationError(problem, process?.program?.frames()));
    }
  };
};
