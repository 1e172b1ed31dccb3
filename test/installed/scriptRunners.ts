/** Runs the cases of the folder `scripts` in a project that has the package. */
import { spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'vitest';

export const NEWEST_NODE = resolve('build/node/bin/node');

export const runNode = (cwd: string, argv: readonly string[], node = process.execPath) => {
  const { status, stdout, stderr, error } = spawnSync(node, argv, {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, NO_COLOR: '1' },
  });
  if (error !== undefined) throw error;
  return { status, output: stdout + stderr };
};

export const copyScripts = (project: string): void =>
  cpSync(join(import.meta.dirname, 'scripts'), join(project, 'scripts'), { recursive: true });

/**
 * Runs the shared cases and asserts that only the last fails, with its seed and source line. Returns the `seen:` line
 * that the first case prints.
 */
export const expectCases = (project: string, argv: readonly string[], summary: RegExp, node?: string): string => {
  copyScripts(project);
  const { status, output } = runNode(project, argv, node);
  expect(output).toMatch(summary);
  expect(output).toMatch(/strictly.*failed with seed 1,.*FAULTLINE_SEED=1.*cases\.cjs:\d+/s);
  expect(status).toBe(1);
  return /seen: .*/.exec(output)?.[0] ?? expect.fail(output);
};
