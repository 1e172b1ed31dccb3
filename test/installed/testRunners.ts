/** Runs a generated test file under each test runner of the project `runners`. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { runNode } from './scriptRunners.ts';

export const programOf = (cwd: string, name: string, file: string) =>
  join(dirname(createRequire(join(cwd, 'package.json')).resolve(`${name}/package.json`)), file);

const IN_MODULE = "import { createRequire } from 'node:module';\nconst require = createRequire(import.meta.url);";
export const FAMILIES = {
  vitest: {
    file: 'plan.spec.mjs',
    head: `${IN_MODULE}\nimport * as api from 'vitest';`,
    argv: (cwd: string) => [programOf(cwd, 'vitest', 'vitest.mjs'), 'run', '--reporter=json', '--outputFile=out'],
  },
  jest: {
    file: 'plan.spec.js',
    head: 'const api = { jest, expect, describe, test, afterEach };',
    argv: (cwd: string) => [
      programOf(cwd, 'jest', 'bin/jest.js'),
      '--config={"transform":{}}',
      '--json',
      '--outputFile=out',
    ],
  },
  node: {
    file: 'plan.mjs',
    head: `${IN_MODULE}\nimport * as api from 'node:test';`,
    argv: (_cwd: string) => [
      '--test',
      '--test-reporter=../reporter.mjs',
      '--test-reporter-destination=out',
      'plan.mjs',
    ],
  },
};
export const RUNNERS = [
  { folder: 'vitest3', family: 'vitest' },
  { folder: 'vitest4', family: 'vitest' },
  { folder: 'vitest5', family: 'vitest' },
  { folder: 'jest29', family: 'jest' },
  { folder: 'jest30', family: 'jest' },
  { folder: 'node', family: 'node' },
] as const;

interface Result {
  readonly title: string;
  readonly status: string;
  readonly failureMessages: readonly string[];
}

/** Runs `code` as the test file of `cwd`. It finds the runner's functions in `api`, and has `require`. */
export const runTestFile = (
  cwd: string,
  family: keyof typeof FAMILIES,
  code: string,
  env = {},
  flags: readonly string[] = [],
) => {
  const { file, head, argv } = FAMILIES[family];
  mkdirSync(cwd, { recursive: true });
  writeFileSync(join(cwd, file), `${head}\n{\n${code}\n}\n`);
  const ended = runNode(cwd, family === 'node' ? [...flags, ...argv(cwd)] : [...argv(cwd), ...flags], env);
  const { testResults } = JSON.parse(readFileSync(join(cwd, 'out'), 'utf8'));
  return { ...ended, results: testResults[0].assertionResults as readonly Result[] };
};
