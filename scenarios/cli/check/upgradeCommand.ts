/** `faultline check … --upgrade-to VERSION`: simulates a rolling upgrade, with a fault injected at each step. */
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { unknownName } from '../../../sim/base/text/nearest.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { baselineScenario, recoveryWindowMs } from '../../check/caseScenario.ts';
import {
  type UpgradeCase,
  type UpgradeRow,
  type VersionName,
  upgradeCases,
  upgradeRow,
  upgradeSummary,
} from '../../check/upgrade.ts';
import type { CheckFlags, CheckOptions } from '../options/checkOptions.ts';
import { CheckRuns } from '../../node/runner/checkRuns.ts';
import { showRun } from './checkShow.ts';
import { downtimeText, lossText, verdictText } from './faultsText.ts';
import { localize, localizeLine, translate } from '../../node/io/language.ts';
import { type Style, indent, plural, styleFor, table, wrap } from '../../node/io/tables.ts';
import { versionNamed } from '../options/versionFlag.ts';
import { Runs } from '../../check/runs.ts';
import type { JsonDocuments } from '../documents/jsonDocuments.ts';
import type { CustomModules } from '../../node/replay/customModules.ts';
import { CheckDisplay } from './checkDisplay.ts';

/**
 * The default number of seeds for each row of the upgrade table. It is low because these runs are long and vary little
 * between seeds.
 */
const SEEDS_DEFAULT = 3;

/** Runs the upgrade check and returns the exit status. `again` is the command line without `--show`. */
export const upgradeCommand = async (
  topology: Topology,
  flags: CheckFlags,
  options: CheckOptions,
  again: string,
  own: CustomModules,
): Promise<number> => {
  const to = versionNamed('--upgrade-to', flags.upgradeTo ?? '');
  const withinMs = options.asked.withinMs ?? recoveryWindowMs(topology);
  const runs = new CheckRuns({ ...options, progress: new CheckDisplay(topology, options), budgetMs: null, own });
  const made = new Runs({ runner: runs.runner, firstSeed: options.asked.firstSeed });
  try {
    const [baseline] = await made.sample([{ scenario: baselineScenario(topology), seeds: () => 1 }], 'baseline');
    const whole = baseline?.outcomes[0];
    if (whole === undefined || whole.unserved !== null)
      throw new ScenarioError(
        said`${topology.name}: serves no clients, even with no faults injected: ${whole?.unserved?.text ?? ''}`,
      );
    const courses = upgradeCases(topology, to, whole.primaries, withinMs);
    const repeat = `${again} --upgrade-to ${to}`;
    if (flags.show !== undefined) {
      await runs.close();
      return await show(courses, flags, repeat, own);
    }
    const seeds = options.asked.seeds ?? SEEDS_DEFAULT;
    const samples = await made.sample(
      courses.map(({ scenario }) => ({ scenario, seeds: () => seeds })),
      'faults',
    );
    await runs.close();
    const rows = courses.map((course, index) => upgradeRow(course, samples[index]?.outcomes ?? []));
    const ok = rows.every(({ problems }) => problems.length === 0);
    const replay = ({ name, seed }: Pick<UpgradeRow, 'name' | 'seed'>): string =>
      `${repeat} --show '${name}' --seed ${seed}`;
    process.stdout.write(
      `${
        options.json
          ? JSON.stringify(
              {
                topology: topology.name,
                to,
                seeds,
                gist: upgradeSummary(rows, to, topology).map(String),
                steps: rows.map(({ phrase: _phrase, ...row }) => ({ ...row, replay: replay(row) })),
                ok,
              } satisfies JsonDocuments['check --upgrade-to'],
              null,
              2,
            )
          : upgradeText(styleFor(process.stdout), topology, to, seeds, rows, replay)
      }\n`,
    );
    return ok ? 0 : 1;
  } finally {
    await runs.close();
  }
};

const show = (
  courses: readonly UpgradeCase[],
  flags: CheckFlags,
  again: string,
  own: CustomModules,
): Promise<number> => {
  const name = flags.show ?? '';
  const course = courses.find((candidate) => candidate.name === name);
  if (course === undefined)
    throw new ConfigError(
      said`--show: ${unknownName(
        said`step`,
        name,
        courses.map((one) => one.name),
      )}`,
    );
  return showRun(course.scenario, name, again, flags, own);
};

const upgradeText = (
  style: Style,
  topology: Topology,
  to: VersionName,
  seeds: number,
  rows: readonly UpgradeRow[],
  replay: (row: UpgradeRow) => string,
): string => {
  const { name, warnings, phrases = {} } = topology;
  const { colours } = style;
  const [worst] = rows
    .filter(({ leftBehind, verdict }) => leftBehind.length > 0 || verdict === 'loses data')
    .sort((left, right) => right.lostShare.max - left.lostShare.max);
  return [
    colours.bold(translate`${name}, upgraded to ${to}`),
    ...upgradeSummary(rows, to, topology).map((sentence) =>
      wrap(style, localize(typeof sentence === 'string' ? undefined : sentence, String(sentence))),
    ),
    ...warnings.map((warning) => indent(wrap(style, `! ${localizeLine(warning, phrases)}`, 2))),
    '',
    colours.bold(translate`Rolling upgrade, ${plural(seeds, 'seed')} per case`),
    table(
      style,
      ['verdict', 'data loss', 'downtime', 'stranded nodes', 'seed', 'case'],
      rows.map((row) => [
        verdictText(colours, row),
        lossText(row),
        downtimeText(row),
        row.leftBehind.length === 0 ? '-' : colours.red(row.leftBehind.join(', ')),
        String(row.seed),
        localize(row.phrase),
      ]),
    ),
    ...(worst === undefined ? [] : ['', colours.bold(translate`Details of the worst run`), `  ${replay(worst)}`]),
    ...rows.flatMap((row) =>
      row.problems.map(
        (problem, index) => translate`PROBLEM  ${row.name}: ${localize(row.problemPhrases?.[index], problem)}`,
      ),
    ),
  ].join('\n');
};
