/**
 * Writes one log file per server into the directory of a real run. That directory is deleted after the run, so
 * `copyLogs` must copy the files first to keep them.
 */
import { closeSync, cpSync, existsSync, mkdirSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';

const directoryIn = (runDirectory: string): string => join(runDirectory, '.server-logs');

export class ServerLogFiles {
  private readonly directory: string;
  private readonly files: Map<string, number> = new Map();

  constructor(runDirectory: string) {
    this.directory = directoryIn(runDirectory);
    mkdirSync(this.directory, { recursive: true });
  }

  /** Appends a log line synchronously, so that no line is lost however the run ends. */
  line(node: string, text: string): void {
    let file = this.files.get(node);
    if (file === undefined) this.files.set(node, (file = openSync(join(this.directory, `${node}.log`), 'a')));
    writeSync(file, `${text}\n`);
  }

  close(): void {
    for (const file of this.files.values()) closeSync(file);
    this.files.clear();
  }
}

/** Copies the server logs to the directory `to`. Throws `ConfigError` if they cannot be written. */
export const copyLogs = (runDirectory: string, to: string): void => {
  const from = directoryIn(runDirectory);
  if (!existsSync(from)) return;
  try {
    cpSync(from, to, { recursive: true });
  } catch (error) {
    throw new ConfigError(
      said`${to}: cannot write the server logs (${error instanceof Error && 'code' in error ? String(error.code) : said`unknown error`})`,
    );
  }
};
