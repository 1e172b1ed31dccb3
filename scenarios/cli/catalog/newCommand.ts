/**
 * `faultline new`: writes a working scenario or test for the user to edit. JSON has no comments, so a scenario file
 * refers to its JSON Schema, which lets an editor show a description of each field.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import { readScenario, scenarioFor } from '../../index.ts';
import { codeOf, pathFrom, readerIn, reasonOf, shownPath } from '../../node/io/files.ts';
import { translate } from '../../node/io/language.ts';
import { SENTINEL_EXAMPLE } from './scenarioExamples.ts';
import { scenarioText } from './scenarioText.ts';
import { deployment as topologyIn } from '../../api/deployment.ts';
import { shapeTopology } from '../../authoring/shapes.ts';
import { mainGroupOf } from '../../../sim/model/topology/serverGroups.ts';
import { CONFIG_FILE, RERUN_SETTING, STARTER_CONFIG, configIn } from './starterConfig.ts';
import { isTestFile, starterTest } from './starterTest.ts';

/**
 * Creates the scenario or test file. Never overwrites a file, and writes nothing if it throws `ConfigError` or
 * `ScenarioError`.
 */
export const newCommand = (name: string, deployment?: string): number => {
  if (isTestFile(name)) return newTest(name, deployment);
  const path = pathOf(name, deployment);
  const scenario = {
    $schema: schemaFrom(dirname(path)),
    name: basename(path, '.json'),
    ...(deployment === undefined ? withoutDeployment() : onDeployment(deployment)),
  };
  readScenario(scenario, path, readerIn(dirname(path)));
  create(path, scenarioText(scenario));
  process.stdout.write(
    [
      translate`Created ${path}. To run it:`,
      `  ${FAULTLINE} run ${quoteArgument(path)}`,
      '',
      translate`Your editor can describe its fields and autocomplete names. To list the names in the terminal:`,
      `  ${FAULTLINE} list --faults`,
      `  ${FAULTLINE} list --targets`,
      `  ${FAULTLINE} list --checks`,
      '',
    ].join('\n'),
  );
  return 0;
};

const newTest = (path: string, file?: string): number => {
  const { text, commands, isJest } =
    file === undefined
      ? starterTest(path, 'sentinel', shapeTopology('sentinel'))
      : starterTest(path, shownPath(file), mainGroupOf(topologyIn(file)));
  create(path, text);
  const lines = [translate`Created ${path}. To run it:`, ...commands.map((line) => `  ${line}`)];
  process.stdout.write([...lines, ...(isJest ? [] : configureVitest()), ''].join('\n'));
  return 0;
};

/** Creates the configuration of Vitest, unless the project has one. Returns the lines to print. */
const configureVitest = (): readonly string[] => {
  const existing = configIn(process.cwd());
  if (existing === undefined) {
    create(CONFIG_FILE, STARTER_CONFIG);
    return [
      '',
      translate`Created ${CONFIG_FILE}, so that watch mode reruns tests when a program of sim.start changes.`,
    ];
  }
  if (readFileSync(existing, 'utf8').includes('forceRerunTriggers')) return [];
  return [
    '',
    translate`For watch mode to see the programs of sim.start, add this under test in ${shownPath(existing)}:`,
    `  ${RERUN_SETTING} // configDefaults: vitest/config`,
  ];
};

const create = (path: string, text: string): void => {
  try {
    writeFileSync(path, `${text}\n`, { flag: 'wx' });
  } catch (error) {
    throw new ScenarioError(
      codeOf(error) === 'EEXIST'
        ? said`${path}: already exists; choose another name for the scenario`
        : said`${path}: ${reasonOf(error)}`,
    );
  }
};

/** Returns the schema's path relative to `directory`. It starts with a dot, or editors would not treat it as a path. */
const schemaFrom = (directory: string): string => {
  const installed = './node_modules/faultline/scenario.schema.json';
  if (existsSync(join(directory, installed))) return installed;
  const path = pathFrom(directory, join(packageRoot(), 'scenario.schema.json'));
  return path.startsWith('.') ? path : `./${path}`;
};

/** Returns the new scenario's path, which must be in the same directory as its deployment file. */
const pathOf = (name: string, deployment: string | undefined): string => {
  const file = /\.json$/i.test(name) ? name : `${name}.json`;
  if (deployment === undefined) return file;
  const directory = dirname(deployment);
  if (basename(file) === file) return join(directory, file);
  if (dirname(file) !== directory)
    throw new ConfigError(
      said`new: the scenario must be in the same directory as its deployment file, but ${deployment} and ${file} are in different directories`,
    );
  return file;
};

const withoutDeployment = (): object => {
  const { $schema: _schema, name: _name, topology, ...rest } = SENTINEL_EXAMPLE;
  return {
    teaches: 'Three data nodes and three sentinels; the primary loses power for 30 seconds.',
    topology,
    workload: {
      clients: [
        { name: 'C1', kind: 'setAdd' },
        { name: 'C2', kind: 'register', operationsPerSecond: 50 },
      ],
    },
    ...rest,
  };
};

/**
 * Returns the default scenario for a deployment file. Its clients have no connection settings, because those are
 * inferred when the scenario is loaded.
 */
const onDeployment = (path: string): object => {
  const { teaches, workload, plan, durationMs, settlingMs, expects } = scenarioFor(topologyIn(path));
  const clients = workload.clients.map(({ name, kind, keys, zone }) => ({
    name,
    kind,
    zone,
    ...(keys === undefined ? {} : { keys }),
  }));
  return { teaches, topology: { file: basename(path) }, workload: { clients }, plan, durationMs, settlingMs, expects };
};
