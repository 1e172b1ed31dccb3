/** `faultline sweep`: starts a service, makes a request under each fault, and reports. Bad input throws before any start. */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { SAVE_DIRECTORY_DEFAULT } from '../../api/librarySave.ts';
import { escapeControls, localize, translate } from '../../node/io/language.ts';
import { Outputs, checkOutput, checkOutputDirectory } from '../../node/io/outputs.ts';
import { indent } from '../../node/io/tables.ts';
import { signalStatus } from '../../node/live/childProcess.ts';
import { durationText } from '../../node/service/roundEvidence.ts';
import { ServiceError } from '../../node/service/serviceError.ts';
import { type ServiceResult, ServiceSweep, type SweepListener } from '../../node/service/serviceSweep.ts';
import { someText, sweptText } from '../../node/sweep/sweepText.ts';
import { type Progress, progressBar } from '../output/progress.ts';
import { print } from '../output/terminal.ts';
import { sweepJunitText, sweepReportText } from './reportText.ts';
import { type SweepFlags, parseSweepFlags } from './sweepFlags.ts';
import { sweepReportOf } from './sweepReport.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** A sweep takes about a minute, so the usual interval would show nothing. */
const PROGRESS_EVERY_MS = 5000;

const tell = (text: string): void => void process.stderr.write(`${escapeControls(text)}\n`);

/** Shows on stderr what a sweep has learned, and how far it is. */
class SweepProgress implements SweepListener {
  #bar: Progress | null = null;
  #done = 0;
  /** Slow rounds must not look like a hang. */
  readonly #ticks = setInterval(() => this.#bar?.update(this.#done), PROGRESS_EVERY_MS);

  planned(...[{ request }, trials, jobs]: Parameters<SweepListener['planned']>): void {
    const commands = someText(
      request.own
        .flatMap(({ passage: { subjects } }) => subjects.slice(subjects.length > 1 ? 1 : 0))
        .flatMap((subject) => (subject.name === 'multi' ? [] : request.patterns.of(subject))),
    );
    tell(`Without a fault, the request gets ${request.status} in ${durationText(request.tookMs)}, with ${commands}.`);
    tell(
      `Trying ${sweptText(trials.map(({ trial }) => trial))}${jobs > 1 ? ` on ${jobs} processes side by side` : ''}.`,
    );
    this.#bar = progressBar(trials.length, false, 'faults', PROGRESS_EVERY_MS);
  }

  tried(): void {
    this.#bar?.update(++this.#done);
  }

  stop(): void {
    clearInterval(this.#ticks);
    this.#bar?.stop();
  }
}

/** Resolves to the result, or to the signal that has interrupted the sweep. No process is left in either case. */
const runSweep = async (sweep: ServiceSweep): Promise<ServiceResult | NodeJS.Signals> => {
  const [{ promise: interrupted, resolve }, progress] = [Promise.withResolvers<NodeJS.Signals>(), new SweepProgress()];
  for (const signal of SIGNALS) process.on(signal, resolve);
  try {
    return await Promise.race([interrupted, sweep.run(progress)]);
  } catch (error) {
    for (const { heading, lines } of error instanceof ServiceError ? error.details : [])
      tell(`${localize(heading)}\n${indent(lines.join('\n'))}`);
    throw error;
  } finally {
    progress.stop();
    await sweep.close();
    for (const signal of SIGNALS) process.off(signal, resolve);
  }
};

/** Returns 0 if the sweep passes, and 1 if it does not. `command` is the arguments after `--`. */
export const sweepCommand = async (
  target: string | undefined,
  command: readonly string[],
  flags: SweepFlags,
): Promise<number> => {
  const [options, { junit, out: directory = SAVE_DIRECTORY_DEFAULT }] = [
    parseSweepFlags(target, command, flags),
    flags,
  ];
  checkOutput('--junit', junit);
  if (flags.out !== undefined) checkOutputDirectory('--out', directory);
  tell(
    translate`Starting the service. Only Redis is simulated: its other dependencies, such as a database, get every request.`,
  );
  const result = await runSweep(new ServiceSweep(options));
  if (typeof result === 'string') return signalStatus(result);
  const outputs = new Outputs();
  const report = sweepReportOf(result, { options, directory, outputs });
  if (report.faults.every((one) => one.result === 'untried'))
    throw new ConfigError(said`no fault could be tried: ${report.notTried.join('; ')}`);
  if (junit !== undefined) outputs.write(junit, () => sweepJunitText(report));
  if (flags.json !== true) tell('');
  print(flags.json === true ? JSON.stringify(report, null, 2) : sweepReportText(report));
  return outputs.finish(report.ok ? 0 : 1);
};
