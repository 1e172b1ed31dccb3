/** Executes the README and the guides step by step in an empty folder. `manualPages.ts` parses their code blocks. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { expect, inject, onTestFinished, test, vi } from 'vitest';
import { blocksOf, guides, missingPiece } from '../support/manualPages.ts';
import { ROOT } from '../support/sources.ts';
import { outsideNpm } from './outsideNpm.ts';
import { fewerInCi } from '../support/tiers.ts';

const TUTORIAL = 'docs/guides/tutorial.md';
/** The packages that the guides assume to be installed in the reader's project. */
const OWN_PACKAGES = ['ioredis', 'pg', '@electric-sql/pglite', 'vite', 'vitest', '.bin/vitest'];

const link = (folder: string, name: string, target: string): void => {
  mkdirSync(dirname(join(folder, 'node_modules', name)), { recursive: true });
  if (!existsSync(join(folder, 'node_modules', name))) symlinkSync(target, join(folder, 'node_modules', name));
};

const linkOwnPackages = (folder: string): void => {
  for (const name of OWN_PACKAGES) link(folder, name, join(ROOT, 'node_modules', name));
};

/** Executes the code blocks of a page. A page that does not install from `source` uses the package in `project`. */
const follow = async (page: string, source: string, project: string): Promise<void> => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline 독자-'));
  const serving: ChildProcess[] = [];
  onTestFinished(async () => {
    const running = serving.filter(({ exitCode }) => exitCode === null);
    for (const { pid = 0 } of running) if (pid > 0) process.kill(-pid, 'SIGINT');
    await Promise.all(running.map((child) => once(child, 'close')));
    rmSync(folder, { recursive: true });
  });
  const inherited = outsideNpm();
  const env = {
    ...inherited,
    PATH: [join(folder, '.python'), inherited.PATH].join(delimiter),
    FAULTLINE_SOURCE: source,
    FAULTLINE_URL: '',
    NO_COLOR: '1',
    TMPDIR: join(folder, '.tmp'),
    npm_config_audit: 'false',
  };
  mkdirSync(env.TMPDIR);
  // This Python has redis-py. Its own folder also has the plugin's `faultline`, which must not be found.
  mkdirSync(join(folder, '.python'));
  writeFileSync(
    join(folder, '.python', 'python'),
    `#!/bin/sh\nexec '${join(ROOT, 'build/pytest/bin/python')}' "$@"\n`,
    { mode: 0o755 },
  );
  const blocks = blocksOf(page).filter(({ mark }) => !mark.startsWith('not run'));
  if (!blocks.some(({ text }) => text.includes('npm install'))) {
    // Guides without an install step assume the installed package and the tutorial's first deployment.
    const installed = join(project, 'node_modules', 'faultline');
    linkOwnPackages(folder);
    link(folder, 'faultline', installed);
    link(folder, '.bin/faultline', join(installed, 'bin', 'faultline'));
    writeFileSync(
      join(folder, 'compose.yaml'),
      blocksOf(TUTORIAL).find(({ language }) => language === 'yaml')?.text ?? '',
    );
  }
  if (page !== TUTORIAL) writeFileSync(join(folder, 'package.json'), '{}');
  let printed = '';
  for (const { mark, language, text } of blocks) {
    if (mark.startsWith('example: ')) {
      writeFileSync(join(folder, mark.slice('example: '.length)), text);
      if (text.includes('import ')) linkOwnPackages(folder);
    } else if (language === 'text') expect(missingPiece(text, printed), printed).toBeNull();
    if (language !== 'sh') continue;
    printed = '';
    for (const line of text.trim().split('\n')) {
      const child = spawn('sh', ['-c', line], { cwd: folder, env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
      const seen = { out: '', errors: '' };
      child.stdout.on('data', (data) => (seen.out += data));
      child.stderr.on('data', (data) => (seen.errors += data));
      if (/#.*Ctrl-C/.test(line)) {
        serving.push(child);
        await vi.waitFor(() => expect(seen.out, seen.errors).toContain('127.0.0.1'), { timeout: 60_000 });
      } else {
        const [status] = await once(child, 'close');
        expect(status, `${line}\n${seen.out}${seen.errors}`).toBe(Number(/#.* (\d)$/.exec(line)?.[1] ?? 0));
      }
      printed += seen.out;
    }
  }
};

const OTHERS = guides().filter((page) => page !== TUTORIAL);

test.each(fewerInCi(['README.md', TUTORIAL, ...OTHERS]))(
  'the steps in %s work with the package installed from the tarball',
  { timeout: 600_000 },
  (page) => follow(page, inject('tarball'), inject('fromTarball')),
);

test.each(['README.md', TUTORIAL, ...OTHERS])(
  'the steps in %s work with the package installed from a git URL',
  { tags: 'nightly' },
  (page) => follow(page, inject('repository'), inject('fromGit')),
);
