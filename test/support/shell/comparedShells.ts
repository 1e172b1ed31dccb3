/** Runs a script in a real shell with the programs of its image, and in the interpreter. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Rehearsal } from '../../../sim/inputs/importers/shell/rehearsal.ts';
import type { ShellName } from '../../../sim/world/shell/dialects.ts';
import { ShellRun } from '../../../sim/world/shell/shellRun.ts';
import { ShellProblem } from '../../../sim/world/shell/shellSyntax.ts';
import { runSync } from '../../../sim/world/shell/scriptEnvironment.ts';

export const MODES = ['importer', 'later start'] as const;
type Mode = (typeof MODES)[number];

interface Result {
  readonly output: string;
  readonly hasFailed: boolean;
  /** The arguments of the server that the script started, or null if it started none. */
  readonly server: readonly string[] | null;
  readonly files: Readonly<Record<string, string>>;
}

export type ShellComparison =
  | { readonly kind: 'equal' }
  | { readonly kind: 'reported'; readonly report: string }
  | { readonly kind: 'different'; readonly ours: Result; readonly real: Result };

const HOSTNAME = 'redis-2';
const RUN_MS_MAX = 20_000;

/** A scratch folder, with BusyBox's programs and a server that only records its arguments. */
export class RealShells {
  /** The standard error of the last run. */
  errors = '';
  private readonly root: string = mkdtempSync(join(tmpdir(), 'faultline-shells-'));

  constructor() {
    for (const name of ['busybox', 'bin']) mkdirSync(join(this.root, name));
    execFileSync('busybox', ['--install', '-s', join(this.root, 'busybox')]);
    const server = `#!/bin/sh\nfor word; do printf '%s\\0' "$word"; done > ${this.root}/server\n`;
    writeFileSync(join(this.root, 'bin/redis-server'), server, { mode: 0o755 });
  }

  run(shell: ShellName, script: string): Result {
    const [cwd, record] = [join(this.root, 'data'), join(this.root, 'server')];
    for (const path of [cwd, record]) rmSync(path, { recursive: true, force: true });
    mkdirSync(cwd);
    const PATH = `${this.root}/bin:${shell === 'ash' ? `${this.root}/busybox:` : ''}/usr/bin:/bin`;
    const { stdout, stderr, status, error } = spawnSync(shell, ['-c', script], {
      cwd,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: RUN_MS_MAX,
      env: { PATH, HOSTNAME, HOME: cwd },
    });
    if (error !== undefined) throw error;
    this.errors = stderr;
    const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;
    const paths = readdirSync(cwd, { recursive: true, encoding: 'utf8' }).filter((path) => isFile(join(cwd, path)));
    return {
      output: stdout,
      hasFailed: status !== 0,
      server: isFile(record) ? readFileSync(record, 'utf8').split('\0').slice(0, -1) : null,
      files: Object.fromEntries(paths.map((path) => [path, readFileSync(join(cwd, path), 'utf8')])),
    };
  }

  remove(): void {
    rmSync(this.root, { recursive: true });
  }
}

/** Runs a script in the interpreter. Returns its result, or a message if it is unsupported or rejected. */
const interpreted = (shell: ShellName, script: string, mode: Mode): Result | string => {
  const rehearsal = new Rehearsal({ address: '10.0.0.1', lookUp: () => [], serverAt: () => null }, () => null);
  const run = new ShellRun({
    variables: new Map(),
    ownName: HOSTNAME,
    program: 'redis-server',
    sh: shell === 'ash' ? 'ash' : 'dash',
    file: '',
    key: '',
    find: () => null,
    hasDirectory: (path) => ['/', '/data'].includes(path),
    ...(mode === 'importer' ? {} : { environment: rehearsal }),
  });
  try {
    const words = ['sh', '-c', '"$@" > /out', 'sh', shell, '-c', script];
    const { files, status, server, skipped } = runSync(run.interpret(words));
    const omissions = mode === 'importer' ? skipped.map(({ construct }) => construct) : rehearsal.omissions.map(String);
    // A file with unknown contents counts as reported, because a server that reads it is rejected.
    const [report] = [...omissions, ...[...files.values()].flatMap(({ unknown }) => unknown ?? [])];
    const own = [...files].filter(([path]) => path.startsWith('/data/') && !path.endsWith('/.faultline-directory'));
    return (
      report ?? {
        output: files.get('/out')?.text ?? '',
        hasFailed: status !== 0,
        server: server?.slice(1) ?? null,
        files: Object.fromEntries(own.map(([path, { text }]) => [path.slice('/data/'.length), text])),
      }
    );
  } catch (error) {
    if (error instanceof ShellProblem) return error.message;
    throw error;
  }
};

export const verdictOf = (shell: ShellName, script: string, mode: Mode, real: Result): ShellComparison => {
  const ours = interpreted(shell, script, mode);
  if (typeof ours === 'string') return { kind: 'reported', report: ours };
  return isDeepStrictEqual(ours, real) ? { kind: 'equal' } : { kind: 'different', ours, real };
};
