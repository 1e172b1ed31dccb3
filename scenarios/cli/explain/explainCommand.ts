/** `faultline explain`: reports the incidents in logs. Exits with 1 only if `--scenario` does not reproduce them. */
import { resolve } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { LogCollector, type TimeWindow } from '../../../sim/inputs/logs/read/logCollector.ts';
import { isWorthTrying } from '../../../sim/inputs/logs/scenario/unsupportedFault.ts';
import { type LogAnalysis, analyseLogs } from '../../../sim/inputs/logs/logReport.ts';
import { parseWindowBound } from '../../../sim/inputs/logs/logTime.ts';

import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import { translate } from '../../node/io/language.ts';
import { Outputs, checkOutput } from '../../node/io/outputs.ts';
import type { JsonDocuments } from '../documents/jsonDocuments.ts';
import { readSinglePage, withLogReport } from '../output/singlePage.ts';
import { styleFor } from '../../node/io/tables.ts';
import { limitsText, reportText } from './explainText.ts';
import { timelineText } from './timelineText.ts';
import { readLogs } from './logFiles.ts';

export interface ExplainFlags {
  readonly since?: string;
  readonly until?: string;
  readonly scenario?: string;
  readonly why?: boolean;
  readonly workers?: string;
  readonly fresh?: boolean;
  readonly html?: string;
  readonly json?: boolean;
  readonly verbose?: boolean;
  readonly quiet?: boolean;
}

/**
 * The suggested next command repeats the user's arguments only up to this length, so that it fits on a terminal line.
 */
const ARGUMENTS_LENGTH_MAX = 39;

const windowOf = (flags: ExplainFlags): TimeWindow =>
  Object.fromEntries(
    (['since', 'until'] as const).flatMap((name) => {
      const text = flags[name];
      const time = text === undefined ? undefined : parseWindowBound(text);
      if (time === null)
        throw new ConfigError(
          said`--${name}: '${text ?? ''}' is not a time; write it as the logs do, without a zone: 10:08, 10:08:30 or 2026-12-23T10:08`,
        );
      return time === undefined ? [] : [[name, time]];
    }),
  );

const checkFlags = (paths: readonly string[], { scenario, html, why }: ExplainFlags): void => {
  if (paths.length === 0) throw new ConfigError(said`explain: specify log files or folders, or - for standard input`);
  if (why === true && scenario === undefined) throw new ConfigError(said`--why: requires --scenario FILE`);
  if (scenario !== undefined && !/\.json$/i.test(scenario))
    throw new ConfigError(said`--scenario: the name of the file must end in .json`);
  for (const [flag, path] of Object.entries({ '--scenario': scenario, '--html': html })) {
    checkOutput(flag, path);
    if (path !== undefined && paths.some((candidate) => resolve(candidate) === resolve(path)))
      throw new ConfigError(said`${flag}: ${path} is one of the logs; choose another name`);
  }
};

const nextStep = (
  { primaries, report }: LogAnalysis,
  paths: readonly string[],
  flags: ExplainFlags,
): readonly string[] => {
  if (flags.scenario !== undefined || !primaries.some((primary) => isWorthTrying(primary, report.nodes.length)))
    return [];
  const window = (['since', 'until'] as const).flatMap((name) =>
    flags[name] === undefined ? [] : [`--${name}`, flags[name]],
  );
  const given = [...paths, ...window].map(quoteArgument).join(' ');
  const command = `${FAULTLINE} explain ${given.length > ARGUMENTS_LENGTH_MAX ? 'FILES' : given} --scenario outage.json --why`;
  return [translate`Test what would have helped:`, `  ${command}`];
};

export const explainCommand = async (paths: readonly string[], flags: ExplainFlags): Promise<number> => {
  checkFlags(paths, flags);
  const collector = new LogCollector(windowOf(flags));
  const page = flags.html === undefined ? null : readSinglePage();
  await readLogs(paths, collector, flags.quiet === true);
  const analysis = analyseLogs(collector);
  const { report } = analysis;
  const outputs = new Outputs();
  const tried =
    flags.scenario === undefined
      ? null
      : await (await import('./tryScenario.ts')).tryScenario(analysis, flags.scenario, flags);
  if (page !== null && flags.html !== undefined) outputs.write(flags.html, () => withLogReport(page, report));
  const style = styleFor(process.stdout);
  const isVerbose = flags.verbose === true;
  const sections =
    flags.json === true
      ? [
          JSON.stringify(
            { ...report, ...(tried === null ? {} : { scenario: tried.json }) } satisfies JsonDocuments['explain'],
            null,
            2,
          ),
        ]
      : [
          reportText(style, report, isVerbose),
          tried?.text ?? '',
          isVerbose ? timelineText(style, report) : '',
          [
            limitsText(
              style,
              report,
              isVerbose || flags.quiet === true || report.timeline.length === 0
                ? []
                : [translate`Add --verbose for every event and assumption.`],
            ),
            ...(flags.quiet === true ? [] : nextStep(analysis, paths, flags)),
          ].join('\n'),
        ];
  process.stdout.write(`${sections.filter((text) => text !== '').join('\n\n')}\n`);
  return outputs.finish(tried === null || tried.json.isReproduced ? 0 : 1);
};
