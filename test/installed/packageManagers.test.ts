/** After the README's installation, a clean installation works in another checkout of the user's project. */
import { execSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempDisposableSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { expect, inject, test } from 'vitest';
import { blocksOf } from '../support/manualPages.ts';
import { reportMissing } from '../support/requireTool.ts';
import { outsideNpm } from './outsideNpm.ts';

const MANAGERS = resolve('build/managers/bin');
const INSTALL = blocksOf('README.md').find(({ text }) => text.includes('FAULTLINE_SOURCE'))?.text ?? 'false';
const NPM = { name: 'npm', bin: dirname(process.execPath), install: INSTALL, again: 'npm ci' };
const NPM_12 = { ...NPM, name: 'npm 12', bin: MANAGERS };
const PNPM = {
  name: 'pnpm',
  bin: MANAGERS,
  install: INSTALL.replace('npm install', 'pnpm add'),
  again: 'pnpm install --frozen-lockfile --store-dir ../empty',
};

const expectInstalledTwice = ({ bin, install, again }: typeof NPM, source: string): void => {
  using root = mkdtempDisposableSync(join(tmpdir(), 'faultline-managers-'));
  const env = { ...outsideNpm(), PATH: `${bin}${delimiter}${process.env['PATH']}`, FAULTLINE_SOURCE: source };
  const run = (cwd: string, lines: string) =>
    execSync(`set -e\n${lines}`, { cwd, env, encoding: 'utf8', stdio: 'pipe' });
  const [project, checkout] = [join(root.path, 'My Project'), join(root.path, '동료', 'Other Checkout')];
  for (const folder of [project, dirname(checkout)]) mkdirSync(folder);
  writeFileSync(join(project, 'package.json'), '{}');
  run(project, install);
  rmSync(join(project, 'node_modules'), { recursive: true });
  renameSync(project, checkout);
  run(checkout, `npm_config_cache=../empty ${again}`);
  expect(run(checkout, 'npx --no -- faultline list')).toContain('replication/link-cut');
};

if (existsSync(join(MANAGERS, 'pnpm'))) {
  test.each([NPM, NPM_12, PNPM])('$name installs the package from a tarball, and again from the lock file', (manager) =>
    expectInstalledTwice(manager, inject('tarball')),
  );
  test('npm 12 installs the package from a local clone, and again from the lock file', () =>
    expectInstalledTwice(NPM_12, resolve('.')));
  test('npm 12 installs the package from a git URL, and again from the lock file', { tags: 'nightly' }, () =>
    expectInstalledTwice(NPM_12, inject('repository')),
  );
} else reportMissing('npm 12 and pnpm: .ci/install gets them');
