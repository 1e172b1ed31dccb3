/**
 * Creates an empty project outside the checkout, with this package installed as a symlink. Tests run printed command
 * lines there in a shell.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { COMMAND } from './programs.ts';

const ROOT = join(import.meta.dirname, '../..');

export interface ShellLineResult {
  readonly status: number | null;
  readonly out: string;
  readonly errors: string;
}

export interface OutsideProject {
  readonly directory: string;
  /** Runs a command line in a shell, in the project's directory. */
  type(line: string): ShellLineResult;
}

export const outsideProject = (): OutsideProject => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-outside-'));
  const modules = join(directory, 'node_modules');
  mkdirSync(join(modules, '.bin'), { recursive: true });
  symlinkSync(ROOT, join(modules, 'faultline'), 'dir');
  symlinkSync(COMMAND, join(modules, '.bin', 'faultline'));
  symlinkSync(join(ROOT, 'node_modules', 'vitest'), join(modules, 'vitest'), 'dir');
  writeFileSync(
    join(directory, 'package.json'),
    JSON.stringify({ name: 'somebody-else', private: true, type: 'module' }),
  );
  return {
    directory,
    type: (line) => {
      const { status, stdout, stderr } = spawnSync('sh', ['-c', line], {
        cwd: directory,
        encoding: 'utf8',
        maxBuffer: Infinity,
        env: { ...process.env, NO_COLOR: '1', npm_config_offline: 'true', npm_config_update_notifier: 'false' },
      });
      return { status, out: stdout, errors: stderr };
    },
  };
};
