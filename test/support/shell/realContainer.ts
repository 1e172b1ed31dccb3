/**
 * Runs a start script as PID 1 of a new PID namespace, with a mock server. Then stops the container or kills the
 * server.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Wrapper } from '../../../sim/model/topology/platform.ts';

export interface ContainerStart {
  readonly shell: 'dash' | 'bash' | 'ash';
  readonly script: string;
  /** How the shell gets the script: with `-c`, as a file, or as a file that `sh -c` calls. */
  readonly form: 'inline' | 'file' | 'called';
  readonly hasInit: boolean;
}

/**
 * The C source of the mock. As the server, it saves only after SIGTERM and then SIGUSR1, so the script must really
 * wait. As `init`, it forwards SIGTERM to its child and exits with it, like tini.
 */
const MOCK = `
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>
static int child;
static void pass(int number) { kill(child, number); }
static void await(int number) { sigset_t one; sigemptyset(&one); sigaddset(&one, number); sigwait(&one, &number); }
int main(int count, char **words) {
  int status;
  sigset_t all;
  if (!strcmp(words[0], "init")) {
    if (!(child = fork())) return execvp(words[1], words + 1);
    signal(SIGTERM, pass);
    while (wait(&status) != child) {}
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
  }
  for (int at = 1; at < count; at++) if (!strcmp(words[at], "--daemonize")) daemon(1, 0);
  sigfillset(&all);
  sigprocmask(SIG_BLOCK, &all, 0);
  signal(SIGTERM, pass);
  await(SIGTERM);
  await(SIGUSR1);
  return creat("saved", 0600) < 0;
}`;

export const commandOf = ({ shell, script, form }: ContainerStart): readonly string[] => {
  const name = shell === 'bash' ? 'bash' : 'sh';
  return form === 'file' ? [name, 'start.sh'] : [name, '-c', form === 'inline' ? script : `${name} start.sh`];
};

/** Reads a process's file in /proc. Returns an empty string if the process is gone. */
const readProcFile = (pid: number, file: string): string => {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
};

const processTree = (pid: number): readonly number[] => [
  pid,
  ...(readProcFile(pid, `task/${pid}/children`).match(/\d+/g) ?? []).map(Number).flatMap(processTree),
];

export class RealContainers {
  private readonly root: string = mkdtempSync(join(tmpdir(), 'faultline-containers-'));

  constructor() {
    const { root } = this;
    for (const name of ['busybox', 'bin']) mkdirSync(join(root, name));
    execFileSync('busybox', ['--install', '-s', join(root, 'busybox')]);
    rmSync(join(root, 'busybox/init'), { force: true });
    execFileSync('gcc', ['-w', '-xc', '-o', join(root, 'bin/redis-server'), '-'], { input: MOCK });
    symlinkSync('redis-server', join(root, 'bin/init'));
    symlinkSync('/bin/dash', join(root, 'bin/sh'));
    writeFileSync(join(root, 'bin/docker-entrypoint.sh'), '#!/bin/sh\nexec "$@"\n', { mode: 0o755 });
  }

  /** Starts the container and returns its reaction to `event`, or `leaves` if it exits before the event. */
  async run(start: ContainerStart, event: keyof Wrapper): Promise<Wrapper[keyof Wrapper] | 'leaves'> {
    const cwd = mkdtempSync(join(this.root, 'data-'));
    writeFileSync(join(cwd, 'start.sh'), start.script);
    const PATH = `${start.shell === 'ash' ? `${this.root}/busybox:` : ''}${this.root}/bin:/usr/bin:/bin`;
    const words = ['-Urpf', '--kill-child', ...(start.hasInit ? ['init'] : []), ...commandOf(start)];
    const child = spawn('/usr/bin/unshare', words, { cwd, env: { PATH }, stdio: 'ignore' });
    const closed = once(child, 'close');
    const { pid } = child;
    if (pid === undefined) throw new Error('unshare did not start');
    const isOver = (): boolean => child.exitCode !== null || child.signalCode !== null;
    /** Waits until the container has exited, or all its processes sleep and none has run since the last poll. */
    const settled = async (): Promise<void> => {
      for (let before = ''; !isOver(); await delay(2)) {
        const now = processTree(pid)
          .map((one) => readProcFile(one, 'status').match(/^(?:State|Pid|\w+_switches):.*/gm) ?? 'State:\tgone')
          .join();
        // Process 1 also sleeps during its exit, when it has no command line any more.
        const isAlive = readProcFile(processTree(pid)[1] ?? 0, 'cmdline') !== '';
        if (now === before && isAlive && !/State:\t[^SZ]/.test(now)) return;
        before = now;
      }
    };
    const signal = async (target: number | undefined, name: NodeJS.Signals): Promise<void> => {
      if (target !== undefined && !isOver()) process.kill(target, name);
      await settled();
    };
    const server = (): number | undefined =>
      processTree(pid).find((one) => readProcFile(one, 'cmdline').startsWith('redis-server'));
    try {
      await settled();
      if (isOver()) return 'leaves';
      if (event === 'onServerExit') {
        await signal(server(), 'SIGKILL');
        return isOver() ? (child.exitCode === 0 ? 'succeeds' : 'exits') : 'stays';
      }
      await signal(processTree(pid)[1], 'SIGTERM');
      await signal(server(), 'SIGUSR1');
      return existsSync(join(cwd, 'saved')) ? 'forwards' : isOver() ? 'exits' : 'ignores';
    } finally {
      child.kill('SIGKILL');
      await closed;
    }
  }

  remove(): void {
    rmSync(this.root, { recursive: true });
  }
}
