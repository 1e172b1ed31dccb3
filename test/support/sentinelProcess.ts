/**
 * Starts real Redis or Faultline sentinels on the test's machine. Each has its own configuration file to rewrite, and
 * its published events are recorded with their arrival times.
 */
import { join } from 'node:path';
import type { Bytes } from '../../engine/core/bytes.ts';
import { ReplyDecoder } from '../../engine/protocol/replyDecoder.ts';
import { type Wire, machine } from './machine/testMachine.ts';
import { eventually, freePort } from './redisServer.ts';
import { type VersionedKind } from './versionPrograms.ts';

const LOG_FILE = 'sentinel.log';

/** An event that a sentinel published. */
export interface RecordedEvent {
  readonly atMs: number;
  readonly event: string;
  readonly text: string;
}

export interface SentinelProcess {
  readonly kind: VersionedKind;
  readonly port: number;
  readonly pid: number;
  readonly file: string;
  readonly events: readonly RecordedEvent[];
  cli(...words: readonly string[]): string;
  configuration(): string;
  log(): string;
  /** Returns whether the process is still running. */
  isRunning(): boolean;
  /** Stops the sentinel, with SIGKILL by default. Its files are kept until `remove` is called. */
  stop(signal?: NodeJS.Signals): Promise<void>;
  /** Starts a sentinel of the given implementation with the same configuration file, port and log. */
  restart(kind: VersionedKind): Promise<SentinelProcess>;
  remove(): void;
}

/**
 * Starts a sentinel on a free port, with `lines` appended to its configuration file. `password` is the password that
 * its clients need; redis-cli reads it from REDISCLI_AUTH.
 */
export const startSentinelProcess = async (
  kind: VersionedKind,
  lines: readonly string[],
  password: string | null = null,
): Promise<SentinelProcess> => {
  const port = await freePort();
  const directory = machine().files.temporary(`sentinel-${kind}`);
  const file = join(directory, 'sentinel.conf');
  const place = machine()
    .pathDirectives(directory, join(directory, LOG_FILE))
    .map((words) => words.join(' '));
  machine().files.write(file, [`port ${port}`, 'bind 127.0.0.1', ...place, ...lines, ''].join('\n'));
  return run(kind, port, directory, file, password);
};

const run = async (
  kind: VersionedKind,
  port: number,
  directory: string,
  file: string,
  password: string | null,
): Promise<SentinelProcess> => {
  const on = machine();
  const logFile = join(directory, LOG_FILE);
  const started = on.start({ kind, role: 'sentinel', directory, logFile, words: [file, '--sentinel'] });
  const log = (): string => (on.files.exists(logFile) ? on.files.read(logFile) : '');
  const cli = (...words: readonly string[]): string => on.cli(port, words);
  const recorder = new Recorder();
  try {
    await eventually(
      () => started.exitStatus() !== null || cli('PING').startsWith('PONG'),
      (isSettled) => isSettled,
    );
    if (started.exitStatus() !== null) throw new Error(`exited with status ${started.exitStatus()}\n${log()}`);
    await recorder.open(port, password);
  } catch (error) {
    started.signal('SIGKILL');
    throw error;
  }
  return {
    kind,
    port,
    file,
    events: recorder.events,
    log,
    pid: started.pid,
    cli,
    configuration: () => on.files.read(file),
    isRunning: () => started.exitStatus() === null,
    stop: async (signal) => {
      recorder.close();
      await started.stop(signal);
    },
    restart: (other) => run(other, port, directory, file, password),
    remove: () => on.files.remove(directory),
  };
};

/** Listens to every channel of a sentinel. */
class Recorder {
  readonly events: RecordedEvent[] = [];
  private socket: Wire | null = null;

  open(port: number, password: string | null): Promise<void> {
    const decoder = new ReplyDecoder();
    return new Promise((resolve, reject) => {
      const socket = machine().connect(port);
      socket.write(`${password === null ? '' : `AUTH ${password}\r\n`}PSUBSCRIBE *\r\n`);
      this.socket = socket;
      socket.setEncoding('latin1');
      socket.once('error', reject);
      socket.on('data', (chunk: string) => {
        decoder.push(chunk as Bytes);
        for (let reply = decoder.next(); reply !== undefined; reply = decoder.next()) {
          if (!Array.isArray(reply)) continue;
          if (reply[0] === 'psubscribe') resolve();
          if (reply[0] === 'pmessage') {
            this.events.push({ atMs: machine().nowMs(), event: String(reply[2]), text: String(reply[3]) });
          }
        }
      });
    });
  }

  close(): void {
    this.socket?.destroy();
  }
}
