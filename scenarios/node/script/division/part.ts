/** A process that tries one part of a sweep, as the test's own worker sees it. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import timers from 'node:timers/promises';
import { attempt } from '../../io/cacheFolder.ts';
import { type PartEnding, type PartJob, type PluginSettings, readMessage, writeMessage } from './messages.ts';

const POLL_MS = 20;
/** Kept from the start, since a concurrent test may enable fake timers. */
const { setTimeout: sleep } = timers;

/** Reserves up to `wanted` of the processes that all sweeps may start together. Each is a folder, until it is removed. */
export const reserveSlots = ({ folder, processes }: PluginSettings, wanted: number): readonly string[] =>
  Array.from({ length: processes - 1 }, (_, index) => join(folder, `slot-${index}`))
    .values()
    .filter((slot) => attempt(() => (mkdirSync(slot), true)) === true)
    .take(wanted)
    .toArray();

export class Part {
  readonly index: number;
  readonly #slot: string;
  readonly #folder: string;
  readonly #child: ChildProcess;
  #exit: string | null = null;

  constructor({ folder, program, cwd }: PluginSettings, slot: string, job: Omit<PartJob, 'folder'>) {
    this.index = job.index;
    this.#slot = slot;
    this.#folder = mkdtempSync(join(folder, 'part-'));
    writeMessage(this.#folder, 'job', { ...job, folder: this.#folder });
    // The process ends when its input is closed, also if this one is killed.
    this.#child = spawn(process.execPath, [program, this.#folder], { cwd, stdio: ['pipe', 'ignore', 'ignore'] })
      .on('error', (error) => (this.#exit = `it could not be started (${error.message})`))
      .on('exit', (status, signal) => (this.#exit = `it has exited with ${signal ?? `status ${status}`}`));
  }

  /** Why the part's test has not passed, if it has ended. */
  get problem(): string | null {
    const ending = readMessage(this.#folder, 'ending') as PartEnding | undefined;
    return ending === undefined ? this.#exit : ending.problem;
  }

  /** Waits for a message, and returns undefined if the part ends without it. `check` may throw to end the wait. */
  async receive(name: string, check: () => void): Promise<unknown> {
    for (; ; await sleep(POLL_MS)) {
      check();
      const hasEnded = this.#exit !== null || readMessage(this.#folder, 'ending') !== undefined;
      const message = readMessage(this.#folder, name);
      if (message !== undefined || hasEnded) return message;
    }
  }

  stop(): void {
    this.#child.stdin?.destroy();
    this.#child.unref();
    attempt(() => rmSync(this.#folder, { recursive: true, force: true }));
    attempt(() => rmdirSync(this.#slot));
  }
}
