/**
 * Generates the newest generation of the compatibility corpus with this build, from the input files in its folder (see
 * README.md):
 *
 *     npm run build && npm run check && node test/compat/make.ts v10
 */
import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { COMMAND } from '../support/programs.ts';
import { makeRoutes } from './controlApi.ts';
import { summarizeDeployments } from './deployments.ts';
import { namesProgram } from './exportedNames.ts';
import { CORPUS } from './generations.ts';
import { makeData } from './makeData.ts';
import { makeLesson, makeLinks, makeSandboxLinks } from './makeLinks.ts';
import { flagsOf, publicNames } from './names.ts';
import { outcomesIn } from './outcomes.ts';
import { type DocumentShape, type RecordedCommand, argumentsOf, recordedRunsIn, shapeOf } from './shape.ts';
import { makePageLinks, withWebUi } from './pageLinks.ts';

const COMMANDS = [
  'run',
  'list',
  'replay',
  'explore',
  'shrink',
  'compare',
  'quorum',
  'check',
  'claims',
  'view',
  'merge',
  'worker',
  'new',
  'schema',
  'init',
  'up',
  'inject',
  'explain',
];
/** The subfolders that are regenerated. The other subfolders of a generation hold its input files. */
const MADE = [
  'runs',
  'recordings',
  'failures',
  'campaigns',
  'reports',
  'traces',
  'checks',
  'baselines',
  'lessons',
  'created',
  'programs/names',
];

const BINARY = '--binary redis-server';
/** The recording of the failure of `programs/script.mjs`. */
const RECORDING = 'runs/sentinel-seed-1.json';

/**
 * Search commands, keyed by the name of their state file in `campaigns`. Each runs twice, so that its second round has
 * a mutated plan.
 */
const SEARCHES: Readonly<Record<string, string>> = {
  random: 'explore scenarios/random.json --objective outage --no-shrink',
};

/** Command lines that write files of the corpus. */
const MAKERS: readonly string[] = [
  `run replication/random --seed 2 ${BINARY} --save runs/binary.json --quiet`,
  "run scenarios/crash.json --app apps/orders.mjs --progress 'SET order:*' --save recordings/application.json --quiet",
  'new created/template',
  'run scenarios/short.json --trace traces/short.jsonl --quiet',
  'explore scenarios/pair.json --seed 9 --seeds 1 --out failures --quiet',
  ...Object.entries(SEARCHES).flatMap(([name, line]) =>
    [1, 3].map((seeds) => `${line} --seeds ${seeds} --resume campaigns/${name}.json --out unkept --quiet`),
  ),
];

/** Command lines whose standard output is saved, keyed by the output file. */
const PRINTED: Readonly<Record<string, string>> = { 'reports/random.json': 'run replication/random --seed 3 --json' };

/** Check commands whose reports become baselines, keyed by the name in `baselines` that their configuration uses. */
const GATES: Readonly<Record<string, string>> = {
  project: 'check --config project/faultline.yaml --only primary/kill --workers 1',
  groups: 'check --config project/groups.yaml --only kill --workers 1',
};

const GROUP_CHECK = 'check deployments/groups.compose.yaml --group cache --only cache/kill --within 10s --seeds 1';

/** Check commands whose embedded report documents are saved, keyed by their name in `checks`. */
const CHECKS: Readonly<Record<string, string>> = { group: GROUP_CHECK };

/** Command lines whose exit status, output structure and written files are recorded. */
const LINES: readonly string[] = [
  `replay runs/binary.json ${BINARY} --json`,
  `replay ${RECORDING} --json`,
  `explore scenarios/short.json ${BINARY} --against redis-server --seeds 1 --workers 1 --json`,
  'replay recordings/service/standalone-seed-2.json --json',
  `${GROUP_CHECK} --json`,
  'explain logs/refused.log --json',
  'run created/template.json --json',
  ...Object.entries(SEARCHES).map(
    ([name, line]) => `${line} --seeds 4 --resume campaigns/${name}.json --workers 1 --quiet`,
  ),
  ...Object.values(GATES).map((line) => `${line} --json`),
];

/** Matches the files of a search's worst runs, which are saved only if their plans were mutated. */
const NOTABLE = /-(?:loss|outage|rare)\.json$/;

/** Calls `use` with a temporary copy of `directory`. */
const inCopyOf = <Result>(directory: string, use: (copy: string) => Result): Result => {
  using copy = mkdtempDisposableSync(join(directory, 'copy-'));
  for (const name of readdirSync(directory))
    if (!name.startsWith('copy-')) cpSync(join(directory, name), join(copy.path, name), { recursive: true });
  return use(copy.path);
};

/** Removes the numbered values of inline messages from a shape, because rewording a message changes them. */
const withoutInlineValues = (shape: DocumentShape): DocumentShape =>
  Object.fromEntries(Object.entries(shape).filter(([path]) => !/\.values\.\d|(?:^|\.)phrases\./.test(path)));

/** Runs the command lines in a temporary copy of `directory`, and returns a record of each. */
const recorded = (directory: string, lines: readonly string[]): readonly RecordedCommand[] =>
  inCopyOf(directory, (copy) => {
    const listed = (): readonly string[] => readdirSync(copy, { recursive: true, encoding: 'utf8' });
    return lines.map((line) => {
      const before = new Set(listed());
      const { status, stdout } = spawnSync(process.execPath, [COMMAND, ...argumentsOf(line)], {
        cwd: copy,
        encoding: 'utf8',
      });
      const document: unknown = line.endsWith(' --json') ? JSON.parse(stdout) : null;
      return {
        line,
        status,
        ...(document !== null && { shape: withoutInlineValues(shapeOf(document)) }),
        ...(shapeOf(document)['baseline'] !== undefined && { hasBaseline: true }),
        judged: recordedRunsIn(document),
        files: listed().filter((name) => !before.has(name) && !NOTABLE.test(name)),
      };
    });
  });

/** Runs the check with `--html`, and returns the JSON document that is embedded in the report. */
const checkDocumentOf = (directory: string, line: string): string =>
  inCopyOf(directory, (copy) => {
    spawnSync(process.execPath, [COMMAND, ...argumentsOf(line), '--html', 'check.html'], { cwd: copy });
    const [, document] =
      /<script type="application\/json" id="given">(\{"faultlineCheck".*?)<\/script>/s.exec(
        readFileSync(join(copy, 'check.html'), 'utf8'),
      ) ?? [];
    if (document === undefined) throw new Error(`${line}: the page has no document`);
    return document;
  });

const make = async (generation: string): Promise<void> => {
  const directory = join(CORPUS, generation);
  const write = (file: string, value: unknown): void =>
    writeFileSync(join(directory, file), `${JSON.stringify(value, null, 1)}\n`);
  const faultline = (line: string): string => {
    const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND, ...argumentsOf(line)], {
      cwd: directory,
      encoding: 'utf8',
    });
    if (status === 2 || stderr.includes('internal error')) throw new Error(`${line}: ${stderr}`);
    return stdout;
  };
  for (const name of MADE) {
    rmSync(join(directory, name), { recursive: true, force: true });
    mkdirSync(join(directory, name), { recursive: true });
  }
  for (const line of MAKERS) faultline(line);
  execFileSync(process.execPath, ['programs/script.mjs', 'runs'], { cwd: directory });
  execFileSync(process.execPath, ['programs/recordings.mjs', 'recordings'], { cwd: directory });
  execFileSync(process.execPath, ['programs/database/record.mjs', 'recordings/database'], { cwd: directory });
  // A recording is named after its test, with a hash that depends on where it is saved.
  for (const file of readdirSync(directory, { recursive: true, encoding: 'utf8' })) {
    if (!/-[\da-f]{8}-seed-\d+(?:-fault-\d+)?\.json$/.test(file)) continue;
    const { scenario, seed } = JSON.parse(readFileSync(join(directory, file), 'utf8'));
    renameSync(join(directory, file), join(directory, dirname(file), `${scenario.name}-seed-${seed}.json`));
  }
  write('outcomes.json', outcomesIn(join(directory, 'recordings')));
  for (const [file, line] of Object.entries(PRINTED)) writeFileSync(join(directory, file), faultline(line));
  for (const name of readdirSync(join(directory, 'failures'), { recursive: true, encoding: 'utf8' }))
    if (NOTABLE.test(name)) rmSync(join(directory, 'failures', name));
  rmSync(join(directory, 'unkept'), { recursive: true, force: true });
  for (const [name, line] of Object.entries(GATES))
    writeFileSync(join(directory, `baselines/${name}.json`), faultline(`${line} --no-baseline --json`));
  for (const [name, line] of Object.entries(CHECKS))
    writeFileSync(join(directory, `checks/${name}.json`), checkDocumentOf(directory, line));
  const { file, address } = await makeLesson(join(directory, RECORDING));
  writeFileSync(join(directory, 'lessons/custom.lesson.json'), file);
  writeFileSync(join(directory, 'lessons/custom.link.txt'), `${address}\n`);
  write('lines.json', recorded(directory, LINES));
  write(
    'flags.json',
    Object.fromEntries(await Promise.all(COMMANDS.map(async (command) => [command, await flagsOf(command)]))),
  );
  write('names.json', publicNames());
  write('deployments.json', summarizeDeployments(directory));
  write('links.json', await makeLinks(join(directory, RECORDING)));
  write('sandbox.json', await makeSandboxLinks());
  write('pages.json', await withWebUi(makePageLinks));
  write('routes.json', makeRoutes());
  for (const [name, specifier, declarations] of [
    ['main', 'faultline', 'scenarios/api/library'],
    ['sim', 'faultline/sim', 'sim/index'],
    ['engine', 'faultline/engine', 'engine/index'],
    ['arbitraries', 'faultline/arbitraries', 'scenarios/api/arbitraries'],
    ['test', 'faultline/test', 'scenarios/api/test'],
    ['matchers', 'faultline/matchers', 'scenarios/api/matchers'],
    ['browser', 'faultline', 'scenarios/index'],
  ] as const) {
    writeFileSync(
      join(directory, `programs/names/${name}.ts`),
      namesProgram(specifier, join(packageRoot(), 'build', `${declarations}.d.ts`)),
    );
  }
  if (existsSync(join(directory, 'data'))) await makeData(join(directory, 'data'));
};

const [generation] = process.argv.slice(2);
if (generation === undefined || !/^v\d+$/.test(generation))
  throw new Error('make.ts: name the generation, such as v10');
await make(generation);
