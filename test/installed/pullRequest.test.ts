/**
 * Tests adoption end to end with the installed package: `init`, a failing check, its patch, a passing check and a
 * regression.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, test } from 'vitest';

const FOLDER = join(inject('fromTarball'), 'shop');

const COMPOSE = `services:
  store:
    image: redis:7.2
    restart: always
    command: redis-server --save 60 1 --requirepass correct-horse-7
    volumes: ["store:/data"]
volumes:
  store: {}
`;

const type = (line: string) => {
  const { status, stdout, stderr } = spawnSync(line, { cwd: FOLDER, encoding: 'utf8', shell: true });
  expect(stdout + stderr).not.toContain('correct-horse-7');
  return { status, out: stdout, errors: stderr };
};

const read = (file: string): string => readFileSync(join(FOLDER, file), 'utf8');

test('in a new project, check fails, passes after its suggested patch, and catches a later regression', () => {
  mkdirSync(FOLDER);
  writeFileSync(join(FOLDER, 'compose.yaml'), COMPOSE);
  expect(type('git init --quiet && npx faultline init').status).toBe(0);
  expect(existsSync(join(FOLDER, '.github/workflows/faultline.yml'))).toBe(true);

  const failing = type('npx faultline check --fix --sarif check.sarif --markdown check.md');
  expect(failing).toMatchObject({ status: 1, errors: expect.stringContaining('store/kill: loses data') });
  expect(failing.out).toContain('Failed: findings that are not accepted: restarts-empty');
  for (const text of [failing.out, read('check.sarif'), read('check.md'), read('compose.mended.patch')])
    expect(text).toContain('CONFIG SET appendonly yes');

  expect(type(/Apply to your files: (.*)/.exec(failing.out)?.[1] ?? 'false').status).toBe(0);
  expect(type('npx faultline check --json > baseline.json').status).toBe(0);
  expect(type('npx faultline check --baseline baseline.json').status).toBe(0);

  writeFileSync(join(FOLDER, 'compose.yaml'), read('compose.yaml').replace('    restart: always\n', ''));
  const regressed = type('npx faultline check --baseline baseline.json');
  expect(regressed.status).toBe(1);
  expect(regressed.out).toMatch(/raises the downtime of store\/kill from 0\.\d s to an outage that does not end/);
});
