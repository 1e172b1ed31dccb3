/** The examples of `scenarios/examples`, their toolchains, and how a user runs them. */
import { spawn } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempDisposableSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { COMMAND } from './programs.ts';

export interface Example {
  readonly folder: string;
  readonly command: readonly [string, ...string[]];
}

export const PYTEST: Example = { folder: 'pytest', command: ['pytest'] };
export const EXAMPLES: readonly Example[] = [
  PYTEST,
  { folder: 'go', command: ['go', 'test'] },
  { folder: 'junit', command: ['mvn', '-q', 'test'] },
];

/** The virtual environment that `.ci/install` creates. Another pytest may lack redis-py, Celery, RQ and the plugin. */
export const PYTHON_BIN: string = join(packageRoot(), 'build/pytest/bin');
const PATH = process.env['PATH'] ?? '';

export const hasToolchain = (example: Example): boolean =>
  (example === PYTEST ? [PYTHON_BIN] : PATH.split(delimiter)).some((bin) => existsSync(join(bin, example.command[0])));

/** Runs a command in a copy of the folder `source`, to keep build output out of the original. */
export const runInCopy = async (
  source: string,
  [program, ...words]: Example['command'],
  variables: Readonly<Record<string, string>> = {},
  parent: string = tmpdir(),
): Promise<{ readonly status: number | null; readonly output: string }> => {
  using folder = mkdtempDisposableSync(join(parent, 'faultline-example-'));
  cpSync(source, folder.path, { recursive: true });
  // Link the `faultline` command, as in a project that has installed the package.
  if (parent === tmpdir()) {
    mkdirSync(join(folder.path, 'node_modules/.bin'), { recursive: true });
    symlinkSync(COMMAND, join(folder.path, 'node_modules/.bin/faultline'));
  }
  const env = { ...process.env, FAULTLINE_URL: '', PATH: PYTHON_BIN + delimiter + PATH, NO_COLOR: '1', ...variables };
  const child = spawn(program, words, { cwd: folder.path, env, stdio: ['ignore', 'pipe', 'pipe'], timeout: 170_000 });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += String(chunk)));
  return await new Promise((resolve, reject) => {
    child.on('error', reject).on('close', (status) => resolve({ status, output }));
  });
};
