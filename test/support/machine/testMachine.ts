/**
 * The machine on which a test runs servers: the real one, or a simulated one inside `simulatedTest`. A test that takes
 * its clock, sockets and files from `machine()` runs on either.
 */
import type { Duplex } from 'node:stream';
import type { VersionedKind } from '../versionPrograms.ts';
import { realMachine } from './realMachine.ts';

/** A TCP connection. It emits `connect` if the test opened it. */
export interface Wire extends Duplex {
  readonly localPort?: number | undefined;
  resetAndDestroy(): unknown;
}

export interface ServerLaunch {
  readonly kind: VersionedKind;
  readonly role: 'server' | 'sentinel';
  /** The server's working directory. In the simulation, its configuration file must be there too. */
  readonly directory: string;
  readonly logFile: string;
  /** The arguments of redis-server. */
  readonly words: readonly string[];
  /** Node.js options, such as a profiler, for Faultline's server on the real machine. */
  readonly nodeOptions?: readonly string[];
}

export interface StartedProcess {
  readonly pid: number;
  /** Returns the process's exit status, the signal that terminated it, or null while it is running. */
  exitStatus(): number | string | null;
  signal(name: NodeJS.Signals): void;
  /**
   * Sends the signal (SIGKILL by default). Resolves with the exit status, or null if a signal terminated the process.
   */
  stop(signal?: NodeJS.Signals): Promise<number | null>;
}

export interface MachineFiles {
  /** Creates an empty directory, whose name begins with `prefix`. */
  temporary(prefix: string): string;
  exists(path: string): boolean;
  /** Reads a file as Latin-1, so that every byte is one character. */
  read(path: string): string;
  write(path: string, text: string): void;
  list(directory: string): readonly string[];
  makeDirectory(path: string): void;
  /** Removes a file, or a temporary directory with its files. */
  remove(path: string): void;
}

export interface TestMachine {
  readonly files: MachineFiles;
  /** Returns the machine's wall-clock time, which its servers also use. */
  nowMs(): number;
  sleep(durationMs: number): Promise<void>;
  /** Returns a new unused port of 127.0.0.1, which no other test will take. */
  freePort(): Promise<number>;
  isFree(port: number): Promise<boolean>;
  /** Connects to 127.0.0.1, from that address or from `localAddress`. */
  connect(port: number, localAddress?: string): Wire;
  listen(accept: (wire: Wire) => void): Promise<{ readonly port: number; close(): void }>;
  /** Returns the output of redis-cli for a command, without the final line feed. Throws if the connection fails. */
  cli(port: number, words: readonly string[]): string;
  /** The directives that give a server this directory and log file. */
  pathDirectives(directory: string, logFile: string): readonly (readonly [name: string, value: string])[];
  start(program: ServerLaunch): StartedProcess;
}

const inUse: { machine: TestMachine } = { machine: realMachine };

export const machine = (): TestMachine => inUse.machine;

/** Sets the machine that `machine()` returns. Null restores the real machine. */
export const useMachine = (other: TestMachine | null): void => {
  inUse.machine = other ?? realMachine;
};

export const sleep = (durationMs: number): Promise<void> => machine().sleep(durationMs);
