/** Compiles the shim and the launcher on first use, into a cache that only this user can write to. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ConfigError, said } from '../../../engine/index.ts';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { cacheFolder, claimFolder } from '../io/cacheFolder.ts';

const LAUNCHER = 'launcher';
const SHIM = 'shim.so';
const FLAGS = ['-std=gnu23', '-O2', '-Wall', '-Wextra', '-D_GNU_SOURCE', '-U_FORTIFY_SOURCE'];

export interface Tools {
  readonly directory: string;
  readonly launcher: string;
  readonly shim: string;
}

const sourceDirectory = (): string => join(packageRoot(), 'scenarios', 'node', 'binary', 'shim');

/** Compiles the shim and the launcher into `directory`. Throws `ConfigError` with the compiler's message. */
const compileTools = (directory: string): void => {
  const [compiler = '', ...options] = (process.env['CC']?.trim() || 'cc').split(/\s+/);
  const sources = readdirSync(sourceDirectory()).filter((name) => name.endsWith('.c') && name !== `${LAUNCHER}.c`);
  const shared = ['-shared', '-fPIC', '-fvisibility=hidden', '-Wl,-z,initfirst,-z,now'];
  for (const words of [
    [...shared, '-o', join(directory, SHIM), ...sources.sort(), '-ldl'],
    ['-o', join(directory, LAUNCHER), `${LAUNCHER}.c`],
  ]) {
    const { error, status, stderr } = spawnSync(compiler, [...options, ...FLAGS, ...words], {
      cwd: sourceDirectory(),
      encoding: 'utf8',
    });
    if (error !== undefined)
      throw new ConfigError(
        said`--binary: needs a C compiler, and '${compiler}' cannot be run; install gcc and libc6-dev, or set CC`,
      );
    if (status !== 0) throw new ConfigError(said`--binary: the shim does not compile here: ${stderr.trim()}`);
  }
};

const cacheDirectory = (): string => {
  const cache = cacheFolder();
  // The path must not contain spaces or colons, which LD_PRELOAD treats as separators.
  if (claimFolder(cache) && !/[\s:]/.test(cache)) return cache;
  throw new ConfigError(
    said`--binary: cannot use ${cache}; set XDG_CACHE_HOME to a directory that only you can write to, without spaces or colons in its path`,
  );
};

/** Throws `ConfigError` unless this is x86-64 Linux with glibc, which `--binary` requires. */
export const checkPlatform = (): void => {
  if (process.platform !== 'linux' || process.arch !== 'x64' || !existsSync('/lib64/ld-linux-x86-64.so.2'))
    throw new ConfigError(said`--binary: works only on Linux with glibc on x86-64`);
};

/** Returns the paths of the shim and the launcher, compiling them if they are not cached. Throws `ConfigError`. */
export const builtTools = (): Tools => {
  checkPlatform();
  const hash = createHash('sha256').update(FLAGS.join());
  for (const name of readdirSync(sourceDirectory()).sort()) hash.update(readFileSync(join(sourceDirectory(), name)));
  const directory = join(cacheDirectory(), `shim-${hash.digest('hex').slice(0, 16)}`);
  if (!existsSync(directory)) {
    const unfinished = mkdtempSync(`${directory}-`);
    try {
      compileTools(unfinished);
      renameSync(unfinished, directory);
    } catch (error) {
      rmSync(unfinished, { recursive: true, force: true });
      // Ignore the error if another process has finished the same build first.
      if (!existsSync(directory)) throw error;
    }
  }
  return { directory, launcher: join(directory, LAUNCHER), shim: join(directory, SHIM) };
};
