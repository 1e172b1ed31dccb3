/**
 * Cleans up a real run's processes, namespaces, mounts and files. It needs only their names, so it works after a normal
 * run, after a killed one, and for leftovers found days later.
 */
import { existsSync, readFileSync, readdirSync, readlinkSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { belongsToRun, ownerOf } from './names.ts';
import { run } from './shell.ts';

/** The directory in which `ip netns` keeps named network namespaces. */
const NAMESPACES = '/run/netns';
/** The directory of per-namespace files that `ip netns exec` mounts over those in /etc. */
export const NAMESPACE_FILES = '/etc/netns';
const ROUNDS_MAX = 5;
const KILL_ROUNDS_MAX = 20;
const KILL_PAUSE_MS = 25;

const entries = (directory: string): readonly string[] => (existsSync(directory) ? readdirSync(directory) : []);

/** Removes all resources of the run `id`. Never rejects; returns a message for each thing that it could not remove. */
export const cleanUpRun = async (id: string): Promise<readonly string[]> => {
  const errors: string[] = [];
  const attempt = async (work: () => Promise<unknown>): Promise<void> => {
    await work().catch((error: unknown) => errors.push(error instanceof Error ? error.message : String(error)));
  };
  // Repeat, because a command that was still running when the run was stopped may have created another namespace.
  for (let round = 0; round < ROUNDS_MAX; round++) {
    // Sort in reverse, so that the namespace ending in `-w` comes first. It holds the process that starts all the run's
    // other processes.
    const namespaces = entries(NAMESPACES)
      .filter((name) => belongsToRun(id, name))
      .sort()
      .reverse();
    if (namespaces.length === 0) break;
    errors.length = 0;
    for (const name of namespaces) await attempt(() => killNamespaceProcesses(name));
    for (const name of namespaces) {
      await attempt(() => run('ip', ['netns', 'del', name]));
      rmSync(join(NAMESPACE_FILES, name), { recursive: true, force: true });
    }
  }
  for (const name of entries(NAMESPACE_FILES).filter((one) => belongsToRun(id, one)))
    await attempt(async () => rmSync(join(NAMESPACE_FILES, name), { recursive: true, force: true }));
  const directory = join(tmpdir(), id);
  await killProcessesBelow(directory);
  for (const path of mountsBelow(directory)) await attempt(() => run('umount', ['-l', path]));
  await attempt(async () => rmSync(directory, { recursive: true, force: true, maxRetries: 3 }));
  return errors;
};

/** Kills every other process whose working directory is in `directory`, as is the case for all processes of a run. */
const killProcessesBelow = async (directory: string): Promise<void> => {
  for (let round = 0; round < KILL_ROUNDS_MAX; round++) {
    const pids = entries('/proc')
      .map(Number)
      .filter((pid) => pid > 0 && pid !== process.pid && worksIn(pid, directory));
    if (pids.length === 0) return;
    for (const pid of pids) killQuietly(pid);
    await new Promise((resolve) => {
      setTimeout(resolve, KILL_PAUSE_MS);
    });
  }
};

const worksIn = (pid: number, directory: string): boolean => {
  try {
    const path = readlinkSync(`/proc/${pid}/cwd`).replace(/ \(deleted\)$/, '');
    return path === directory || path.startsWith(`${directory}/`);
  } catch {
    // The process has exited, or belongs to another user.
    return false;
  }
};

/** Cleans up after earlier runs whose Faultline process no longer exists. */
export const clearLeftovers = async (): Promise<void> => {
  const names = [...entries(NAMESPACES), ...entries(NAMESPACE_FILES), ...entries(tmpdir())];
  const ids = new Set<string>();
  for (const name of names) {
    const owner = ownerOf(name);
    if (owner !== null && !isAlive(owner)) ids.add(name.split('-').slice(0, 3).join('-'));
  }
  for (const id of ids) await cleanUpRun(id);
};

/** Kills all processes in a network namespace except this one, repeating until none is left. */
export const killNamespaceProcesses = async (namespace: string): Promise<void> => {
  for (let round = 0; round < KILL_ROUNDS_MAX; round++) {
    const output = await run('ip', ['netns', 'pids', namespace]);
    const pids = output
      .split('\n')
      .map(Number)
      .filter((pid) => pid > 0 && pid !== process.pid);
    if (pids.length === 0) return;
    for (const pid of pids) killQuietly(pid);
    await new Promise((resolve) => {
      setTimeout(resolve, KILL_PAUSE_MS);
    });
  }
};

const killQuietly = (pid: number): void => {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // The process has already exited.
  }
};

const isAlive = (pid: number): boolean => {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'EPERM';
  }
};

const mountsBelow = (directory: string): readonly string[] =>
  readFileSync('/proc/mounts', 'utf8')
    .split('\n')
    .map((line) => line.split(' ')[1]?.replaceAll('\\040', ' ') ?? '')
    .filter((path) => path.startsWith(`${directory}/`))
    .reverse();
