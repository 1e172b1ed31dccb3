/**
 * Makes a generation of the corpus with this build, from what is written by hand in its folder (README.md):
 *
 *     npm run build && npx tsc -b test && node build/test/compat/make.js v2
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { readSavedRun, saveRun, savedRunText } from '../../scenarios/index.ts';
import { failureClasses, runScenario } from '../../sim/index.ts';
import { COMMAND } from '../support/programs.ts';
import { deployedIn } from './deployments.ts';
import { namesProgram } from './exportedNames.ts';
import { CORPUS } from './generations.ts';
import { makeData } from './makeData.ts';
import { makeLesson, makeLinks } from './makeLinks.ts';
import { flagsOf, namesNow } from './names.ts';
import { type Line, judgedIn, shapeOf } from './shape.ts';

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
];
/** What is made anew; everything else in a generation's folder is written by hand. */
const MADE = ['runs', 'failures', 'campaigns', 'reports', 'traces', 'shards', 'checks', 'lessons', 'programs/names'];

const PLANTED = '--plant writeNotPropagated,partialSyncFromAnyHistory --no-mutate --no-shrink';

/** Each writes the files that it names. */
const MAKERS: readonly string[] = [
  'run scenarios/by-hand.json --save runs/by-hand.json --quiet',
  'run scenarios/drawn.json --seed 3 --save runs/drawn.json --quiet',
  'run persistence/power-loss-always --save runs/shipped.json --quiet',
  'check scenarios/guarded.compose.yaml --show copy/kill --save runs/cell.json --quiet',
  'run scenarios/short.json --trace traces/short.jsonl --quiet',
  'explore scenarios/pair.json --seeds 12 --resume campaigns/pair.json --out failures --quiet',
  'explore scenarios/pair.json --seeds 2 --plant writeNotPropagated --out failures --quiet',
  // Twice: the second round has plans of its own, which the state keeps.
  'explore scenarios/saving.json --seed 6 --seeds 2 --no-shrink --resume campaigns/saving.json --out failures --quiet',
  'explore scenarios/saving.json --seed 6 --seeds 6 --no-shrink --resume campaigns/saving.json --out failures --quiet',
  'run scenarios/saving.json --seed 6 --save runs/saving.json --quiet',
  'explore scenarios/pair.json --seeds 1 --module programs/own.mjs --out failures/own --quiet',
  'run scenarios/short.json --app apps/counter.cjs --instances 2 --save runs/application.json --quiet',
  'check deployments/shop.values.yaml --show redis-node/rolling-update --save runs/helm-pods.json --quiet',
  'run deployments/store.manifests.yaml --save runs/manifests-password.json --quiet',
  'run deployments/mixed.compose.yaml --save runs/mixed-versions.json --quiet',
  'run scenarios/by-hand.json --as valkey-9 --save runs/valkey.json --quiet',
  'run scenarios/guarded.compose.yaml --save runs/password.json --quiet',
  // Failures of many kinds of cause.
  'explore scenarios/short.json --seeds 1 --property programs/property.mjs --no-shrink --out failures/own --quiet',
  'explore scenarios/mistaken.json --seeds 2 --no-mutate --no-shrink --resume campaigns/mistaken.json --out failures --quiet',
  'explore scenarios/mistaken.json --seed 9 --seeds 1 --app apps/counter.cjs --no-shrink --out failures --quiet',
  `explore scenarios/pair.json ${PLANTED} --seeds 8 --resume campaigns/planted.json --out failures/planted --quiet`,
  'explore scenarios/pair.json --seed 20 --seeds 2 --plant acknowledgedWriteDropped --no-shrink --out failures/planted --quiet',
  'explore sentinel/chaos --seed 7 --seeds 1 --plant votesTwice --no-shrink --out failures/planted --quiet',
  'explore sentinel/primary-killed --seeds 1 --plant neverFailsOver --no-shrink --out failures/planted --quiet',
  'explore scenarios/abandoned.json --seeds 2 --no-mutate --no-shrink --resume campaigns/abandoned.json --out failures --quiet',
];

/** By the names of their files in `shards`. Each is run as two shards, which are then merged. */
const SHARDED: Readonly<Record<string, string>> = {
  run: 'run scenarios/pair.json --seed 7 --seeds 4',
  explore: `explore scenarios/pair.json ${PLANTED} --seeds 8 --out failures/planted`,
};

/** What they print and write is recorded, and so is how they end. */
const LINES: readonly string[] = [
  'run scenarios/by-hand.json scenarios/environment.json scenarios/isolated.json scenarios/slots.json --json',
  'run scenarios/short.json --seeds 2 --workers 1 --json',
  'run scenarios/short.json --seed 3 --verify --quiet --trace again.jsonl --save again.json --html again.html',
  'run scenarios/nowhere.json',
  'explore scenarios/pair.json --seeds 14 --resume campaigns/pair.json --workers 1 --json',
  'explore scenarios/saving.json --seed 6 --seeds 8 --no-shrink --resume campaigns/saving.json --workers 1 --json',
  'explore scenarios/short.json --seed 5 --seeds 3 --budget 1m --shard 1/2 --objective loss --no-mutate --no-shrink --workers 1 --junit again.xml --github --quiet',
  'replay failures/own/compat-pair-seed1-within-budget.json --module programs/own.mjs --json',
  'replay failures/own/compat-short-seed-2.json --module programs/own.mjs --quiet',
  'shrink failures/compat-pair-seed2-equal-offset-equal-data.json --runs 3 --out again --json',
  'check deployments/alone.conf --place deployments/alone.place.yaml --only kill --within 10s --seeds 1 --require outage<=5s --workers 1 --json',
  'quorum --only sentinel --sentinels 1 --seeds 1 --workers 1 --json',
  'claims --only 34 --workers 1 --json',
  'list --json',
  'replay failures/own/compat-short-seed1-property.json --property programs/property.mjs --json',
  'replay runs/application.json --json',
  'replay runs/helm-pods.json --json',
  'replay runs/mixed-versions.json --json',
  'replay runs/password.json --json',
  'run scenarios/short.json --app apps/counter.cjs --as valkey-8 --json',
  'run scenarios/short.json --seeds 4 --shard 2/2 --workers 1 --json',
  'explore scenarios/mistaken.json --seeds 2 --no-mutate --no-shrink --shard 1/2 --workers 1 --json',
  'explore scenarios/mistaken.json --seeds 3 --no-mutate --no-shrink --resume campaigns/mistaken.json --workers 1 --json',
  'explore scenarios/abandoned.json --seeds 3 --no-mutate --no-shrink --resume campaigns/abandoned.json --workers 1 --json',
  `explore scenarios/pair.json ${PLANTED} --seeds 10 --resume campaigns/planted.json --workers 1 --json`,
  'check scenarios/guarded.compose.yaml --only cache/kill --seeds 1 --workers 1 --json',
  'check deployments/store.manifests.yaml --only kill --within 20s --seeds 1 --no-findings --workers 1 --json',
];

/** Calls `use` with a temporary copy of `directory`. */
const inCopyOf = <Result>(directory: string, use: (copy: string) => Result): Result => {
  const copy = mkdtempSync(join(directory, 'copy-'));
  try {
    for (const name of readdirSync(directory))
      if (!name.startsWith('copy-')) cpSync(join(directory, name), join(copy, name), { recursive: true });
    return use(copy);
  } finally {
    rmSync(copy, { recursive: true });
  }
};

/** What the lines come to in `directory`, which is as before when they are over. */
const recorded = (directory: string, lines: readonly string[]): readonly Line[] =>
  inCopyOf(directory, (copy) => {
    const listed = (): readonly string[] => readdirSync(copy, { recursive: true, encoding: 'utf8' });
    return lines.map((line) => {
      const before = new Set(listed());
      const { status, stdout } = spawnSync(process.execPath, [COMMAND, ...line.split(' ')], {
        cwd: copy,
        encoding: 'utf8',
      });
      const document: unknown = line.endsWith(' --json') ? JSON.parse(stdout) : null;
      return {
        line,
        status,
        shape: document === null ? null : shapeOf(document),
        judged: judgedIn(document),
        files: listed().filter((name) => !before.has(name)),
      };
    });
  });

/** The document that `check --html` embeds in its page. */
const checkDocumentOf = (directory: string, line: string): string =>
  inCopyOf(directory, (copy) => {
    spawnSync(process.execPath, [COMMAND, ...line.split(' '), '--html', 'check.html'], { cwd: copy });
    const [, document] =
      /<script type="application\/json" id="given">(\{"faultlineCheck".*?)<\/script>/s.exec(
        readFileSync(join(copy, 'check.html'), 'utf8'),
      ) ?? [];
    if (document === undefined) throw new Error(`${line}: the page has no document`);
    return document;
  });

/** A search saves only the first failure of a run. This saves the run in `file` once for each of its other failures. */
const saveOtherFailures = (file: string): void => {
  const { scenario, seed, planted = [] } = readSavedRun(JSON.parse(readFileSync(file, 'utf8')), file);
  const report = runScenario(scenario, seed, { bugs: planted });
  for (const [index, failure] of failureClasses(report).entries()) {
    if (index > 0)
      writeFileSync(
        file.replace(/\.json$/, `.${index + 1}.json`),
        savedRunText(saveRun(scenario, seed, report.traceHash, { failure, planted })),
      );
  }
};

const make = async (generation: string): Promise<void> => {
  const directory = join(CORPUS, generation);
  const write = (file: string, value: unknown): void =>
    writeFileSync(join(directory, file), `${JSON.stringify(value, null, 1)}\n`);
  const faultline = (line: string): string => {
    const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND, ...line.split(' ')], {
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
  execFileSync(process.execPath, ['programs/library.mjs', 'failures/own'], { cwd: directory, stdio: 'inherit' });
  writeFileSync(join(directory, 'reports/shipped.json'), faultline('run persistence/power-loss-always --json'));
  saveOtherFailures(join(directory, 'failures/compat-mistaken-seed1-convergence.json'));
  for (const [name, line] of Object.entries(SHARDED)) {
    for (const index of [1, 2])
      writeFileSync(join(directory, `shards/${name}-${index}.json`), faultline(`${line} --shard ${index}/2 --json`));
    writeFileSync(
      join(directory, `shards/${name}-merged.json`),
      faultline(`merge shards/${name}-1.json shards/${name}-2.json --out failures/planted --json`),
    );
  }
  // Searches also save notable runs that did not fail; `failures` has enough of them.
  for (const name of readdirSync(join(directory, 'failures/planted')))
    if (!name.includes('-seed')) rmSync(join(directory, 'failures/planted', name));
  writeFileSync(
    join(directory, 'checks/fixed.json'),
    checkDocumentOf(directory, 'check scenarios/guarded.compose.yaml --only cache --seeds 1 --fix'),
  );
  writeFileSync(
    join(directory, 'checks/pods.json'),
    checkDocumentOf(directory, 'check deployments/shop.values.yaml --only redis-node-0/kill --seeds 1 --no-findings'),
  );
  const { file, address } = await makeLesson(join(directory, 'failures/compat-mistaken-seed1-convergence.json'));
  writeFileSync(join(directory, 'lessons/custom.lesson.json'), file);
  writeFileSync(join(directory, 'lessons/custom.link.txt'), `${address}\n`);
  write('lines.json', recorded(directory, LINES));
  write(
    'flags.json',
    Object.fromEntries(await Promise.all(COMMANDS.map(async (command) => [command, await flagsOf(command)]))),
  );
  write('names.json', namesNow());
  write('deployments.json', deployedIn(directory));
  write('links.json', await makeLinks(join(directory, 'runs/by-hand.json')));
  for (const [name, specifier, declarations] of [
    ['main', 'faultline', 'scenarios/api/library'],
    ['sim', 'faultline/sim', 'sim/index'],
    ['engine', 'faultline/engine', 'engine/index'],
    ['arbitraries', 'faultline/arbitraries', 'scenarios/api/arbitraries'],
    ['browser', 'faultline', 'scenarios/index'],
  ] as const) {
    writeFileSync(
      join(directory, `programs/names/${name}.ts`),
      namesProgram(specifier, join(packageRoot(), 'build', `${declarations}.d.ts`)),
    );
  }
  await makeData(join(directory, 'data'));
};

const [generation] = process.argv.slice(2);
if (generation === undefined || !/^v\d+$/.test(generation)) throw new Error('make.js: name the generation, such as v2');
await make(generation);
