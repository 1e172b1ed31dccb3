/**
 * Determines how a start script behaves when it, and not the server, is the container's PID 1. The script is run twice:
 * once with a stop signal, and once with a server crash.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { SignalTrial, TrialDecided, type TrialResult } from '../../../world/shell/processes/signalTrial.ts';
import type { ShellContainer } from '../../../world/shell/shellContainer.ts';
import { ShellRun } from '../../../world/shell/shellRun.ts';
import { ShellProblem } from '../../../world/shell/shellSyntax.ts';
import { runSync } from '../../../world/shell/scriptEnvironment.ts';
import { ON_SERVER_EXIT, ON_STOP, type Wrapper } from '../../../model/topology/platform.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService, LocatedArgv } from '../compose/composeService.ts';
import { omitted } from '../omitted.ts';
import { Stalled } from './rehearsal.ts';

const UNKNOWN_STOP = omitted(
  'script',
  said`it cannot be determined whether the script passes the stop signal on to the server; assuming that it does`,
);
const UNKNOWN_CRASH = omitted(
  'script',
  said`it cannot be determined whether the container exits when its server crashes; assuming that it does`,
);

/**
 * Returns how a start script handles a stop signal and a server crash. Returns null if the container behaves as if the
 * server were PID 1. `containerOf` creates the container for each test run. Throws `CannotStartError`.
 */
export const wrapperOf = (
  reader: ComposeReader,
  { hasInit = false, hasOtherStopSignal = false, restart }: ComposeService,
  { at, words }: LocatedArgv,
  containerOf: () => ShellContainer,
): Wrapper | null => {
  const resultOf = (trial: SignalTrial): TrialResult => {
    try {
      return trial.ended(runSync(new ShellRun({ ...containerOf(), trial }).interpret(words)).status);
    } catch (error) {
      if (error instanceof TrialDecided) return error.result;
      if (error instanceof ShellProblem || error instanceof Stalled || error instanceof ScenarioError) return 'unknown';
      throw error;
    }
  };
  const [stop, crash] = [resultOf(new SignalTrial('stop', hasInit)), resultOf(new SignalTrial('crash', hasInit))];
  if (stop === 'leaves')
    throw reader.cannotStart(at, {
      why: said`the script ends while its server is in the background, so the container exits`,
      fix: said`start the server last, with exec, and without & or daemonize yes`,
    });
  const onStop = hasOtherStopSignal ? undefined : ON_STOP.find((one) => one === stop);
  const onServerExit = ON_SERVER_EXIT.find((one) => one === crash);
  if (onStop === undefined) reader.warnAt(at, UNKNOWN_STOP);
  if (onServerExit === undefined) reader.warnAt(at, UNKNOWN_CRASH);
  const wrapper: Wrapper = { onStop: onStop ?? 'forwards', onServerExit: onServerExit ?? 'exits' };
  const hidesCrash = crash === 'stays' || (crash === 'succeeds' && restart === 'on-failure');
  return wrapper.onStop === 'forwards' && !hidesCrash ? null : wrapper;
};

/** Returns the service with `wrapper`, the behaviour of its PID 1 script, added to its settings. */
export const withWrapper = (service: ComposeService, wrapper: Wrapper | null): ComposeService =>
  wrapper === null ? service : { ...service, supervision: { ...service.supervision, wrapper } };
