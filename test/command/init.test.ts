/**
 * Tests how Faultline is installed on other machines: the workflow that `init` writes for each kind of project, and
 * printed commands where it is not installed. The real npm installs a small mock package instead of Faultline.
 */
import { exec, execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { installSource } from '../../scenarios/cli/ci/installSource.ts';
import { FAULTLINE } from '../../sim/base/text/command.ts';
import { COMMAND } from '../support/programs.ts';

const COMMIT = 'ea8280a2202cd22941dba8850c219e4269f8bde0';
const URL = 'https://git.example/team/faultline.git';

let scratch = '';
let root = '';
beforeEach(() => {
  scratch = mkdtempSync(join(tmpdir(), 'faultline-init-'));
  root = join(scratch, 'repository');
  mkdirSync(join(root, '.git'), { recursive: true });
});
afterEach(() => rmSync(scratch, { recursive: true }));

const write = (name: string, text: string): void => {
  mkdirSync(dirname(join(root, name)), { recursive: true });
  writeFileSync(join(root, name), text);
};
const declaring = (spec: string): string => JSON.stringify({ devDependencies: { faultline: spec } });
const locking = (resolved: string): string => JSON.stringify({ packages: { 'node_modules/faultline': { resolved } } });

describe('installSource', () => {
  test.each([
    [`git+${URL}#${COMMIT}`, 'https'],
    [`git+ssh://git@github.com/team/faultline.git#${COMMIT}`, 'https'],
    ['https://files.example/faultline-0.1.0.tgz', 'https'],
    [`git+ssh://git@git.example/team/faultline.git#${COMMIT}`, 'ssh'],
    ['file:../../faultline-0.1.0.tgz', 'local'],
    ['file:/opt/faultline-0.1.0.tgz', 'local'],
    [`git+file:///home/me/faultline#${COMMIT}`, 'local'],
    [`git+http://localhost:3000/faultline.git#${COMMIT}`, 'local'],
    ['../faultline', 'local'],
    ['https://registry.npmjs.org/faultline/-/faultline-0.1.0.tgz', 'registry'],
  ])('the source %s in package-lock.json is classified as %s', (spec, kind) => {
    write('package-lock.json', locking(spec));
    expect(installSource([root])).toEqual({ kind, spec, npmFolder: '' });
  });

  test('a linked folder is local, although its path looks like a repository on GitHub', () => {
    write('package-lock.json', locking('vendor/faultline'));
    write('vendor/faultline/package.json', '{}');
    expect(installSource([root])?.kind).toBe('local');
  });

  test.each([
    ['^0.1.0', 'registry', '^0.1.0'],
    ['latest', 'registry', 'latest'],
    ['github:team/faultline#v1', 'https', 'github:team/faultline#v1'],
    ['team/faultline', 'https', 'team/faultline'],
    ['git@git.example:team/faultline.git', 'ssh', 'git@git.example:team/faultline.git'],
    ['link:../faultline', 'local', 'link:../faultline'],
    ['workspace:*', 'local', 'workspace:*'],
    ['file:../vendor/faultline.tgz', 'tarball', './vendor/faultline.tgz'],
    ['vendor/faultline.tgz', 'tarball', './app/vendor/faultline.tgz'],
    ['git+https://me:hunter2@git.example/team/faultline.git', 'https', `git+${URL}`],
    ['https://files.example/faultline.tgz?token=hunter2', 'https', 'https://files.example/faultline.tgz'],
  ])('the source %s in package.json is classified as %s', (declared, kind, spec) => {
    write('app/package.json', declaring(declared));
    expect(installSource([join(root, 'app'), root])).toEqual({ kind, spec, npmFolder: null });
  });

  test.each([
    ['pnpm', 'pnpm-lock.yaml', `packages:\n\n  faultline@git+${URL}#${COMMIT}:\n    version: 0.1.0\n`],
    ['Yarn 1', 'yarn.lock', `"faultline@${URL}#main":\n  version "0.1.0"\n  resolved "${URL}#${COMMIT}"\n`],
    [
      'Yarn 4',
      'yarn.lock',
      `"faultline@${URL}#main":\n  version: 0.1.0\n  resolution: "faultline@${URL}#commit=${COMMIT}"\n`,
    ],
  ])('the install source includes the commit from the lock file of %s', (_, lock, text) => {
    write('app/package.json', declaring(`${URL}#main`));
    write(lock, `"not-faultline@${URL}#${'0'.repeat(40)}":\n\n${text}`);
    expect(installSource([join(root, 'app'), root])?.spec).toBe(`git+${URL}#${COMMIT}`);
  });
});

/** Returns an environment without the inherited `npm_*` variables, and with a separate npm cache. */
const environment = (): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name))),
  npm_config_cache: join(scratch, 'cache'),
  npm_config_update_notifier: 'false',
  RUNNER_TEMP: join(scratch, 'temp'),
});

/** Packs a mock `faultline` package whose command prints `mock`. Returns the path of the tarball. */
const packMock = (folder: string): string => {
  write('../package/package.json', '{"name":"faultline","version":"0.1.0","bin":{"faultline":"bin.js"}}');
  write('../package/bin.js', "#!/usr/bin/env node\nconsole.log('mock');\n");
  mkdirSync(folder, { recursive: true });
  execFileSync('tar', ['czf', join(folder, 'faultline.tgz'), 'package'], { cwd: scratch });
  return join(folder, 'faultline.tgz');
};

interface Step {
  readonly run?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly 'working-directory'?: string;
}

describe('the workflow that init writes', () => {
  const WORKFLOW = '.github/workflows/faultline.yml';

  const init = (): string => {
    write('app/compose.yaml', 'services: { cache: { image: redis } }\n');
    return execFileSync(process.execPath, [COMMAND, 'init'], { cwd: join(root, 'app'), encoding: 'utf8' });
  };

  /** Runs the workflow's `run` steps. Returns the last step's stdout, or the stderr of the first that fails. */
  const job = (): string => {
    const { jobs } = parse(readFileSync(join(root, WORKFLOW), 'utf8')) as { jobs: { check: { steps: Step[] } } };
    let printed = '';
    for (const { run, env, 'working-directory': folder = '.' } of jobs.check.steps) {
      if (run === undefined) continue;
      const { status, stdout, stderr } = spawnSync('bash', ['-e', '-c', run], {
        cwd: join(root, folder),
        env: { ...environment(), ...env, npm_config_offline: 'true' },
        encoding: 'utf8',
      });
      if (status !== 0) return stderr;
      printed = stdout;
    }
    return printed;
  };

  /** A dependency that cannot be installed, which proves that the workflow installs only Faultline. */
  const OTHERS = { dependencies: { absent: 'file:absent.tgz' } };

  test('the workflow of an npm project installs only Faultline, from the current lock file', () => {
    packMock(join(root, 'app/vendor'));
    write('app/package.json', JSON.stringify(OTHERS));
    write('app/package-lock.json', locking('file:../../faultline.tgz'));
    expect(init()).toContain(
      'The workflow will fail: a runner cannot install Faultline from file:../../faultline.tgz.',
    );
    write('app/package-lock.json', locking('file:vendor/faultline.tgz'));
    expect(job()).toBe('mock\n');
  });

  test.each(['pnpm@10.0.0', 'yarn@4.0.0'])(
    'the workflow of a project that uses %s needs only npm',
    (packageManager) => {
      packMock(join(root, 'my vendor'));
      const devDependencies = { faultline: 'file:my vendor/faultline.tgz' };
      write('package.json', JSON.stringify({ ...OTHERS, packageManager, devDependencies }));
      expect(init()).toContain('installs Faultline from ./my vendor/faultline.tgz. Commit that file too.');
      expect(job()).toBe('mock\n');
    },
  );

  test('the workflow of a project without Node.js works once FAULTLINE_SOURCE is set', () => {
    expect(init()).toContain(`Set FAULTLINE_SOURCE in ../${WORKFLOW}`);
    expect(job()).toContain('FAULTLINE_SOURCE: is not set in the workflow');
    packMock(join(root, 'vendor'));
    const text = readFileSync(join(root, WORKFLOW), 'utf8');
    write(WORKFLOW, text.replace('FAULTLINE_SOURCE: ""', 'FAULTLINE_SOURCE: ./vendor/faultline.tgz'));
    expect(job()).toBe('mock\n');
  });

  test('the workflow never installs Faultline from the npm registry', () => {
    write('package.json', declaring('^0.1.0'));
    expect(init()).toContain("^0.1.0 may be someone else's package");
    expect(job()).toContain('FAULTLINE_SOURCE: is not set');
  });
});

test('a printed npx command does not download a package named faultline from the registry', async () => {
  const tarball = readFileSync(packMock(scratch));
  const registry = createServer(({ url, headers: { host } }, response) => {
    const dist = { tarball: `http://${host}/faultline.tgz` };
    const versions = { '0.1.0': { name: 'faultline', version: '0.1.0', bin: { faultline: 'bin.js' }, dist } };
    const manifest = { name: 'faultline', 'dist-tags': { latest: '0.1.0' }, versions };
    response.end(url === '/faultline.tgz' ? tarball : JSON.stringify(manifest));
  });
  await once(registry.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void registry.close());
  const env = {
    ...environment(),
    npm_config_registry: `http://127.0.0.1:${(registry.address() as AddressInfo).port}/`,
    npm_config_prefix: join(scratch, 'global'),
    npm_config_audit: 'false',
    npm_config_noproxy: '127.0.0.1',
  };
  mkdirSync(join(scratch, 'global/lib'), { recursive: true });
  await expect(promisify(exec)(`${FAULTLINE} list`, { cwd: root, env })).rejects.toThrow(
    'npx canceled due to missing packages',
  );
});
