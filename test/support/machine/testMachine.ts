/**
 * The machine on which a test starts servers and talks to them: this one, or a simulated one inside `simulatedTest`.
 * A test that takes its time, sockets and files from `machine()` runs on either.
 */
import type { Duplex } from 'node:stream';
import type { VersionedKind } from '../versionPrograms.ts';
import { realMachine } from './realMachine.ts';

/** A TCP connection. One that the test opens emits `connect`. */
export interface Wire extends Duplex {
  readonly localPort?: number | undefined;
  resetAndDestroy(): unknown;
}

export interface Program {
  readonly kind: VersionedKind;
  readonly role: 'server' | 'sentinel';
  /** Its working directory, which also has its configuration file in the simulation. */
  readonly directory: string;
  readonly logFile: string;
  /** The arguments of redis-server. */
  readonly words: readonly string[];
  /** For our own server on the real machine, such as a profiler. */
  readonly nodeOptions?: readonly string[];
}

export interface Started {
  readonly pid: number;
  /** The exit status, or the signal that ended it; null while it runs. */
  how(): number | string | null;
  signal(name: NodeJS.Signals): void;
  /** Sends the signal, SIGKILL by default, and resolves with the exit status once it is gone: null after a signal. */
  stop(signal?: NodeJS.Signals): Promise<number | null>;
}

export interface Files {
  /** Creates an empty directory, whose name begins with `prefix`. */
  temporary(prefix: string): string;
  exists(path: string): boolean;
  /** Latin-1, so that every byte is one character. */
  read(path: string): string;
  write(path: string, text: string): void;
  list(directory: string): readonly string[];
  makeDirectory(path: string): void;
  /** Removes a file, or a temporary directory with its files. */
  remove(path: string): void;
}

export interface TestMachine {
  readonly files: Files;
  /** Its wall clock, which its servers read too. */
  nowMs(): number;
  sleep(durationMs: number): Promise<void>;
  /** A port of 127.0.0.1 that nobody listens on and that no other test will take, a new one each time. */
  freePort(): Promise<number>;
  isFree(port: number): Promise<boolean>;
  /** Connects to 127.0.0.1, from that address or from `localAddress`. */
  connect(port: number, localAddress?: string): Wire;
  listen(accept: (wire: Wire) => void): Promise<{ readonly port: number; close(): void }>;
  /** What redis-cli prints for a command, without the last line feed. Throws if the connection fails. */
  cli(port: number, words: readonly string[]): string;
  /** The directives that give a server this directory and log file. */
  placeDirectives(directory: string, logFile: string): readonly (readonly [name: string, value: string])[];
  start(program: Program): Started;
}

const inUse: { machine: TestMachine } = { machine: realMachine };

export const machine = (): TestMachine => inUse.machine;

/** Null returns to the real machine. */
export const useMachine = (other: TestMachine | null): void => {
  inUse.machine = other ?? realMachine;
};

export const sleep = (durationMs: number): Promise<void> => machine().sleep(durationMs);
