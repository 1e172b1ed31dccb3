/** The real `TestMachine`: it runs real processes on ports of 127.0.0.1, and stops them by PID. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { programOf } from '../versionPrograms.ts';
import type { TestMachine } from './testMachine.ts';

const HOST = '127.0.0.1';
const STOP_MS_MAX = 10_000;

/**
 * The first port for test servers. These ports and their bus ports are below the ephemeral range, and above the slot
 * numbers so that a test can distinguish ports from slots.
 */
export const PORT_FIRST = 17_000;
const PORTS = 5000;
/** The offset of a port's lock. A test process reserves a port by listening this far above it until it exits. */
const CLAIM_ABOVE = PORTS;
/** The factor that derives a process's first port from its PID. Another process's ports may still be closing. */
const PORT_STEP = 61;
const given = { count: (process.pid * PORT_STEP) % PORTS };

/** Reserves a port. Resolves with false if another process has already reserved it. */
const claim = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const listener = createServer();
    listener.on('error', () => resolve(false));
    listener.listen(port + CLAIM_ABOVE, HOST, () => resolve(true)).unref();
  });

const isFree = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const probe = createServer();
    probe.on('error', () => resolve(false));
    probe.listen(port, HOST, () => probe.close(() => resolve(true)));
  });

const freePort = async (): Promise<number> => {
  for (let tries = 0; tries < PORTS; tries++) {
    const port = PORT_FIRST + (given.count++ % PORTS);
    if ((await claim(port)) && (await isFree(port))) return port;
  }
  throw new Error(`none of ${PORTS} ports is free`);
};

const stop = async (child: ChildProcess, signal: NodeJS.Signals): Promise<number | null> => {
  if (child.exitCode === null && child.signalCode === null) {
    const force = setTimeout(() => child.kill('SIGKILL'), STOP_MS_MAX);
    child.kill(signal);
    await once(child, 'exit');
    clearTimeout(force);
  }
  return child.exitCode;
};

export const realMachine: TestMachine = {
  files: {
    temporary: (prefix) => mkdtempSync(join(tmpdir(), `faultline-${prefix.replace(' ', '-')}-`)),
    exists: existsSync,
    read: (path) => readFileSync(path, 'latin1'),
    write: (path, text) => writeFileSync(path, text, 'latin1'),
    list: (directory) => readdirSync(directory),
    makeDirectory: (path) => mkdirSync(path),
    remove: (path) => rmSync(path, { recursive: true, force: true }),
  },
  nowMs: () => Date.now(),
  sleep: (durationMs) => sleep(durationMs),
  freePort,
  isFree,
  connect: (port, localAddress) =>
    connect({ port, host: HOST, noDelay: true, ...(localAddress === undefined ? {} : { localAddress }) }),
  listen: async (accept) => {
    const [listener, port] = [createServer({ noDelay: true }, accept), await freePort()];
    await once(listener.listen(port, HOST), 'listening');
    return { port, close: () => void listener.close() };
  },
  cli: (port, words) =>
    execFileSync('redis-cli', ['-p', String(port), ...words], { encoding: 'latin1', stdio: 'pipe' }).replace(/\n$/, ''),
  pathDirectives: (directory, logFile) => [
    ['dir', directory],
    ['logfile', logFile],
  ],
  start: ({ kind, role, directory, words, nodeOptions = [] }) => {
    const program = programOf(kind, role);
    const child = spawn(program.file, [...nodeOptions, ...program.words, ...words], {
      stdio: ['ignore', 'ignore', program.words.length === 0 ? 'ignore' : 'inherit'],
      cwd: directory,
      env: program.environment,
    });
    return {
      pid: child.pid ?? 0,
      exitStatus: () => child.exitCode ?? child.signalCode,
      signal: (name) => void child.kill(name),
      stop: (signal = 'SIGKILL') => stop(child, signal),
    };
  },
};
