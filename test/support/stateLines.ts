/** Reads the state files of resumable tools, which append one line of JSON for each finished run. */
import { existsSync, readFileSync, truncateSync } from 'node:fs';

/** Returns the complete lines, or none if the file is missing. An incomplete last line is removed from the file. */
export const stateLines = (file: string): readonly string[] => {
  if (!existsSync(file)) return [];
  const content = readFileSync(file);
  const length = content.lastIndexOf('\n') + 1;
  if (length < content.length) truncateSync(file, length);
  return content.toString('utf8', 0, length).split('\n').slice(0, -1);
};
