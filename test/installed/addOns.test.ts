/** Tests that published native add-ons change no real data. They are those in the lock file of the folder `addOns`. */
import { join } from 'node:path';
import { beforeAll, expect, inject, test } from 'vitest';
import { startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { INSTALL_MS, installLocked, runNode } from './scriptRunners.ts';

const PROJECT = join(inject('fromTarball'), '../add-ons');

const resultOf = (...words: readonly string[]): unknown => {
  const { status, output } = runNode(PROJECT, ['--no-warnings', 'stores.mjs', ...words]);
  expect(status, output).toBe(0);
  return JSON.parse(output.trim().split('\n').at(-1) ?? '');
};

/** The three ends are those of a client from outside the body, of one from inside it, and of a program. */
const expectKept = (name: string, port: number = 0): void =>
  expect(resultOf(name, String(port))).toEqual({
    ends: Array.from({ length: 3 }, () => expect.stringContaining(`addOns: ['${name}']`)),
    unrelated: 'passed',
    left: 'kept',
  });

beforeAll(() => installLocked('addOns', PROJECT), INSTALL_MS);

test.for(['classic-level', 'lmdb', 'libsql', 'node:sqlite'])('%s is refused, and its store keeps its data', (name) =>
  expectKept(name),
);

requireRedis(() =>
  test('Valkey GLIDE is refused, and its server keeps its data', () =>
    withServers([startServerProcess('redis')], async ({ port }) => expectKept('@valkey/valkey-glide', port))),
);

test('password hashes, msgpackr and SQLite in memory work in a program and in a body', () => {
  expect(resultOf('harmless')).toEqual(['passed', 'passed']);
});

test.for(['real unrelated guarded early loading guarded', 'loading guarded unrelated real guarded'])(
  'under Jest, the result of a test file does not depend on the files before it: %s',
  (kinds) => {
    const { status, output } = runNode(PROJECT, ['jestFiles.cjs', ...kinds.split(' ')]);
    expect(status, output).toBe(0);
    expect(output).toMatch(new RegExp(`Tests: +${kinds.split(' ').length} passed`));
  },
);
