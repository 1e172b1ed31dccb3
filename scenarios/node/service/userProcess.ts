/**
 * A process of the user, with its children: the service, its set-up, or a call.
 *
 * Invariant: its process group ends with `stop`, with the process itself, and with this process, however that ends.
 */
import type { ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { spawn } from 'cross-spawn';
import { withoutAnsi } from '../../../sim/base/text/withoutAnsi.ts';
import { childVariables, guardChild, signalChild, startError } from '../live/childProcess.ts';

/** A line of a process's output. It may have secrets. */
export interface OutputLine {
  readonly source: 'stdout' | 'stderr';
  text: string;
  /** When it began. */
  readonly atMicros: number;
}

const LINES_MAX = 200;
const LINE_LENGTH_MAX = 4000;
/** A service gets this long to end its own children. A sweep restarts it often, so it does not wait for more. */
const STOPPING_MS_MAX = 1000;
/** A child that has left the process group can keep the pipes open. */
const DRAINING_MS_MAX = 100;
const IS_GROUP = process.platform !== 'win32';

export class UserProcess {
  /** How it has ended, such as `exit status 1` or `signal SIGSEGV`. Null while it runs. */
  ending: string | null = null;
  /** Resolves to its exit status, or to null after a signal. Rejects with `ConfigError` if it cannot start. */
  readonly ended: Promise<number | null>;
  readonly #child: ChildProcess;
  readonly #lines: OutputLine[] = [];

  /** `command` is a program with its arguments, or a line for the shell. `nowMicros` dates its output. */
  constructor(
    command: readonly string[] | string,
    variables: Readonly<Record<string, string>>,
    nowMicros: () => number = () => 0,
  ) {
    const [program = '', ...args] = [command].flat();
    const child = spawn(program, args, {
      // Python would hold its output back in a pipe, and a failure would show none of it.
      env: { PYTHONUNBUFFERED: '1', ...childVariables(variables) },
      stdio: ['ignore', 'pipe', 'pipe'],
      shell: typeof command === 'string',
      detached: IS_GROUP,
    });
    const dismiss = guardChild(child, IS_GROUP);
    this.#child = child;
    for (const source of ['stdout', 'stderr'] as const) this.#read(child[source], source, nowMicros);
    const closed = new Promise((resolve) => child.once('close', resolve));
    this.ended = new Promise<number | null>((resolve, reject) => {
      child.on('error', (error) => reject(startError(program, error)));
      child.once('exit', (status, signal) => {
        this.ending = status === null ? `signal ${signal}` : `exit status ${status}`;
        signalChild(child, IS_GROUP, 'SIGKILL');
        void Promise.race([closed, delay(DRAINING_MS_MAX)]).then(() => resolve(status));
      });
    }).finally(() => {
      dismiss();
      for (const stream of child.stdio) stream?.destroy();
    });
    this.ended.catch(() => (this.ending ??= 'no start'));
  }

  /** The last lines that are not blank. */
  get output(): readonly OutputLine[] {
    return this.#lines
      .map((line) => ({ ...line, text: withoutAnsi(line.text).trimEnd() }))
      .filter(({ text }) => text !== '');
  }

  /** Asks it to end, and then kills it. */
  async stop(): Promise<void> {
    const send = (signal: NodeJS.Signals): void => {
      if (this.ending === null) signalChild(this.#child, IS_GROUP, signal);
    };
    const timer = setTimeout(send, STOPPING_MS_MAX, 'SIGKILL');
    send('SIGTERM');
    await this.ended.catch(() => undefined);
    clearTimeout(timer);
  }

  #read(stream: Readable | null, source: OutputLine['source'], nowMicros: () => number): void {
    let open: OutputLine | null = null;
    stream?.setEncoding('utf8').on('data', (chunk: string) => {
      const atMicros = nowMicros();
      for (const [index, part] of chunk.split('\n').entries()) {
        if (index > 0) open = null;
        if (part === '') continue;
        if (open === null) this.#lines.push((open = { source, text: '', atMicros }));
        open.text = (open.text + part).slice(0, LINE_LENGTH_MAX);
      }
      this.#lines.splice(0, Math.max(0, this.#lines.length - LINES_MAX));
    });
  }
}
