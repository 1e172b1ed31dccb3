/**
 * `faultline up`: serves a deployment on real ports until Ctrl-C, or for as long as a command runs, and then reports.
 * Bad input throws before anything is served.
 */
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { SHOWN_EVENTS_MAX } from '../../../sim/base/time/traceEvent.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import { phrase } from '../../../sim/base/text/phrase.ts';
import { savedRunText } from '../../index.ts';
import { FILE_BYTES_MAX } from '../../node/io/files.ts';
import { Outputs, checkOutput } from '../../node/io/outputs.ts';
import { LiveDeployment } from '../../node/live/liveDeployment.ts';
import type { LiveResult } from '../../node/live/liveResults.ts';
import { readSinglePage, withRun } from '../output/singlePage.ts';
import { register } from './registry.ts';
import { runChild } from './runChild.ts';
import { type UpFlags, parseUpFlags, upScenario } from './upFlags.ts';
import { displayFor } from './upDisplay.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Runs `up`; `command` is the arguments after `--`. If that command fails, returns its exit status. Otherwise returns 0
 * if the simulated run passes, and 1 if it does not.
 */
export const upCommand = async (
  target: string | undefined,
  command: readonly string[],
  flags: UpFlags,
): Promise<number> => {
  const hasCommand = command.length > 0;
  const options = { ...parseUpFlags(flags), holdsPlan: hasCommand };
  if (hasCommand && flags.stopOnEof === true)
    throw new ConfigError(said`--stop-on-eof: cannot be used with a command, which gets standard input`);
  checkOutput('--save', flags.save);
  checkOutput('--html', flags.html);
  const page = flags.html === undefined ? null : readSinglePage();
  const live = await LiveDeployment.start(upScenario(target, flags), options);
  const display = displayFor(live, flags, hasCommand);
  let status = 0;
  try {
    status = hasCommand
      ? await runChild(live, command, SIGNALS, display)
      : await serve(live, display.begin, flags.stopOnEof === true);
  } catch (error) {
    await live.close();
    throw error;
  } finally {
    display.end();
  }
  const result = await live.stop();
  const outputs = new Outputs();
  const { save, html } = flags;
  if (save !== undefined) outputs.write(save, () => savedText(save, result));
  if (html !== undefined && page !== null) outputs.write(html, () => htmlText(html, page, result));
  const replay = save === undefined || result.saved === null ? '' : `${FAULTLINE} run ${quoteArgument(save)}`;
  const isOk = hasCommand ? result.ok : result.requirement?.ok !== false;
  display.result({ ...result, ok: isOk && status === 0, report: { ...result.report, replay } }, status);
  const own = outputs.finish(isOk ? 0 : 1);
  const [unmatched] = result.unmatched ?? [];
  if (status === 0 && unmatched !== undefined && result.usedRuns > 0)
    throw new ConfigError(said`${phrase('unmeasured.unmatched', { pattern: unmatched })}`);
  return status === 0 ? own : status;
};

/** Serves the deployment until a signal arrives. A later signal terminates the process as usual. */
const serve = async (live: LiveDeployment, begin: () => void, stopsOnEof: boolean): Promise<number> => {
  const close = (): void => void live.close();
  for (const signal of SIGNALS) process.on(signal, close);
  if (stopsOnEof) process.stdin.on('end', close).on('error', close).resume();
  const unregister = register(live.url);
  try {
    begin();
    await live.ended;
  } finally {
    unregister();
    if (stopsOnEof) process.stdin.destroy();
    // Keep the handlers briefly, because one Ctrl-C arrives twice: from the terminal and from `npx`.
    setTimeout(() => SIGNALS.forEach((signal) => process.off(signal, close)), REPEAT_MS).unref();
  }
  return 0;
};

const REPEAT_MS = 1000;

const savedOf = (path: string, { saved }: LiveResult): NonNullable<LiveResult['saved']> => {
  if (saved !== null) return saved;
  throw new ConfigError(
    said`${path}: not written, because the recording reached its limit; raise it with --max-recording`,
  );
};

const savedText = (path: string, result: LiveResult): string => {
  const text = savedRunText(savedOf(path, result));
  if (Buffer.byteLength(text) <= FILE_BYTES_MAX) return text;
  throw new ConfigError(said`${path}: not written, because a saved run can have at most ${FILE_BYTES_MAX} bytes`);
};

const htmlText = (path: string, page: string, result: LiveResult): string => {
  const { events } = result.report;
  if (events <= SHOWN_EVENTS_MAX) return withRun(page, savedOf(path, result));
  throw new ScenarioError(
    said`${path}: an HTML report can show up to ${SHOWN_EVENTS_MAX} events, but this run has ${events}; shorten the run, or use fewer or slower clients`,
  );
};
