/**
 * Checks that importing a container's command gives the same settings as the real server of its image has, and that the
 * import is refused if that server would exit.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Config, ScenarioError, bytes, versionOf } from '../../engine/index.ts';
import { importDeployment } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { REAL_VERSIONS, requireVersions, serverOf } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';
import { sample } from '../support/sample.ts';

/** Server options to combine, one per line, with `|` between arguments. */
const OPTIONS: readonly string[] = `--save
--save|
--save|""
--save|''
--save ""
--save|60|1
--save|60 1
--save|"60" "1"
--save 30 2
--save 30|2
--SAVE|10|1|20|2
--requirepass
--requirepass|
--requirepass|""
--requirepass|--masterauth
--requirepass|two words
--requirepass "two words"
--requirepass back\\slash
--requirepass "a\\x41"
--requirepass it's
--masterauth
--masterauth|-x
--masterauth|--x
--appendfsync|always
--appendfsync no
--hz |20
--hz=20
--hz|"20"
--hz 20 --appendfsync no
--maxmemory|100mb`.split('\n');

const SHOWN: readonly string[] = ['requirepass', 'masterauth', 'save', 'appendfsync', 'hz', 'maxmemory'];

const argumentLists = fc
  .array(fc.constantFrom(...OPTIONS), { minLength: 1, maxLength: 3 })
  .map((options) => options.flatMap((option) => option.split('|')));

/** Returns the values of the `SHOWN` settings after importing the command, or null if the import is refused. */
const imported = (image: string, command: readonly string[]): readonly string[] | null => {
  const text = JSON.stringify({ services: { store: { image, command } } });
  try {
    const [{ version, directives = [] } = {}] = importDeployment([{ file: 'compose.yaml', text }], () => '').processes;
    const config = new Config(undefined, versionOf(version));
    config.load(
      directives.map(([name = '', ...values]) => ({
        name: bytes(name),
        values: values.map((one) => bytes(one)),
        place: '',
      })),
    );
    return SHOWN.map((name) => config.presentText(bytes(name)) ?? '');
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
};

/** Returns the values of the `SHOWN` settings on a real server started with `args`, or null if the server exits. */
const real = async (program: string, args: readonly string[], password: string): Promise<readonly string[] | null> => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-arguments-'));
  const server = spawn(program, ['--port', '0', '--unixsocket', 'socket', ...args], { cwd: folder.path });
  const closed = once(server, 'close');
  const ready = new Promise((done) =>
    server.stdout.on('data', (text) => /ready to accept/i.test(String(text)) && done(true)),
  );
  try {
    if ((await Promise.race([closed, ready])) !== true) return null;
    const input = SHOWN.map((name) => `CONFIG GET ${name}\n`).join('');
    const login = password === '' ? [] : ['-a', password];
    const { stdout } = spawnSync('redis-cli', ['-s', 'socket', ...login], {
      cwd: folder.path,
      input,
      encoding: 'utf8',
    });
    return stdout.split('\n').filter((_line, index) => index % 2 === 1);
  } finally {
    server.kill('SIGKILL');
    await closed;
  }
};

const IMAGES: readonly (readonly [image: string, program: string])[] = [
  ...REAL_VERSIONS.map((name) => [`${versionOf(name).product}:${versionOf(name).number}`, serverOf(name)] as const),
  ['redis:7.0.0', resolve('build/servers/redis-7.0.0/bin/redis-server')],
];

/**
 * Arguments to skip for a release, because of bugs that are not modelled. Redis 7.0.0 misreads several forms of
 * `--save`, and Valkey 8.1.1 does not escape quotes and backslashes.
 */
const DEFECTS: Readonly<Record<string, RegExp>> = { 'redis:7.0.0': /--save/, 'valkey:8.1.1': /["\\]/ };

requireVersions(() =>
  test.each(IMAGES)(
    'the importer derives the same settings from command-line arguments as the real %s server',
    async (image, program) => {
      const different: string[] = [];
      for (const args of sample(argumentLists, fewerInCi(120, 10))) {
        if (DEFECTS[image]?.test(args.join('|')) === true) continue;
        const ours = imported(image, args);
        const theirs = await real(program, args, ours?.[0] ?? '');
        if (String(ours) !== String(theirs)) different.push(`${args.join('|')} gives ${theirs}, not ${ours}`);
      }
      expect(different).toEqual([]);
    },
  ),
);
