/** `--server-logs`: writes one log file for each server, covering all its restarts. */
import { join } from 'node:path';
import { makeDirectory } from '../../node/io/files.ts';
import { FileWriter } from '../../node/io/outputs.ts';

export interface ServerLogWriter {
  readonly onServerLine: (server: string, line: string) => void;
  /** Finishes all log files. Throws `ScenarioError` if one could not be written. */
  close(): void;
}

/** Creates the log directory and returns a writer for it. Throws `ScenarioError` if it cannot be created. */
export const openServerLogs = (directory: string): ServerLogWriter => {
  makeDirectory(directory);
  const writers = new Map<string, FileWriter>();
  return {
    onServerLine: (server, line) => {
      const writer = writers.get(server) ?? new FileWriter(join(directory, `${encodeURIComponent(server)}.log`));
      writers.set(server, writer);
      writer.line(Buffer.from(line, 'latin1').toString());
    },
    close: () => writers.forEach((writer) => writer.commit()),
  };
};
