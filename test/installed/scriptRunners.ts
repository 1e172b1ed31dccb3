/** Runs the cases of the folder `scripts` in a project that has the package. */
import { execFile, spawnSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify, stripVTControlCharacters } from 'node:util';
import { expect, inject } from 'vitest';
import { outsideNpm } from './outsideNpm.ts';

/** Shell commands that run `$COMMAND` with each kind of standard output, and then print its output. */
export const OUTPUTS = {
  pipe: 'eval "$COMMAND"',
  file: 'eval "$COMMAND" >output.txt 2>&1; status=$?; cat output.txt; exit $status',
  terminal: 'script --quiet --return --command "$COMMAND" /dev/null',
};

const run = (cwd: string, program: string, argv: readonly string[], env: object) => {
  const { status, stdout, stderr, error } = spawnSync(program, argv, {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, NO_COLOR: '1', ...env },
    // A test's own timeout cannot interrupt a synchronous call.
    timeout: 1_200_000,
  });
  if (error !== undefined) throw error;
  return { status, output: stdout + stderr };
};

export const runNode = (cwd: string, argv: readonly string[], env = {}) => run(cwd, process.execPath, argv, env);

export const INSTALL_MS = 600_000;
const NPM_FLAGS = ['--ignore-scripts', '--prefer-offline', '--fetch-timeout=60000', '--no-audit', '--no-fund'];

/** Copies a folder beside this file to `project`, and installs its locked packages and Faultline's tarball. */
export const installLocked = async (folder: string, project: string): Promise<void> => {
  cpSync(join(import.meta.dirname, folder), project, { recursive: true });
  for (const words of [['ci'], ['install', '--no-save', inject('tarball')]])
    await promisify(execFile)('npm', [...words, ...NPM_FLAGS], {
      cwd: project,
      env: outsideNpm(),
      timeout: INSTALL_MS,
    });
};

export const copyScripts = (project: string): void =>
  cpSync(join(import.meta.dirname, 'scripts'), join(project, 'scripts'), { recursive: true });

/**
 * Runs the shared cases and asserts that only the last fails, with its seed and source line. Returns the `seen:` line
 * that the first case prints.
 */
export const expectCases = (
  project: string,
  argv: readonly string[],
  summary: RegExp,
  kind: keyof typeof OUTPUTS,
): string => {
  copyScripts(project);
  const COMMAND = [process.execPath, ...argv].map((word) => `'${word}'`).join(' ');
  const { status, output: raw } = run(project, 'bash', ['-c', OUTPUTS[kind]], { COMMAND });
  const output = stripVTControlCharacters(raw).replaceAll('\r', '');
  expect(output).toMatch(summary);
  expect(output).toMatch(/strictly.*failed with seed 1,.*FAULTLINE_SEED=1.*cases\.cjs:\d+/s);
  for (const line of ['printed by the body', 'reported by the body']) expect(output).toContain(line);
  expect(status).toBe(1);
  return /seen: .*/.exec(output)?.[0] ?? expect.fail(output);
};

interface JsonReport {
  readonly testResults: { readonly assertionResults: { title: string; status: string; failureMessages: string[] }[] }[];
}

/** Runs the tests of `counts.cjs` with a JSON reporter, and asserts that each ends as its title says. */
export const expectCounts = (project: string, argv: readonly string[]): void => {
  copyScripts(project);
  const { output } = run(project, process.execPath, [...argv, '--outputFile=counts.json'], { CI: 'true' });
  const { testResults } = JSON.parse(readFileSync(join(project, 'counts.json'), 'utf8')) as JsonReport;
  const tests = testResults.flatMap(({ assertionResults }) => assertionResults);
  expect(tests.length, output).toBeGreaterThanOrEqual(9);
  for (const { title, status, failureMessages } of tests) {
    const seed = /^fails with seed (\d)/.exec(title)?.[1];
    const problem = seed === undefined ? 'await or return' : `(?:no assertion with seed |FAULTLINE_SEED=)${seed}`;
    if (title.includes('two soft')) expect(failureMessages.join()).toContain('failed too: expected 4 to be 2');
    // The runner also has its own messages, about `expect.assertions` and for each failure that was not thrown.
    expect({ status, failureMessages }, title).toEqual(
      title.startsWith('passes')
        ? { status: 'passed', failureMessages: [] }
        : { status: 'failed', failureMessages: expect.arrayContaining([expect.stringMatching(problem)]) },
    );
  }
};
