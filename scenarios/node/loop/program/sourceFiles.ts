/** Remembers which of the user's files a program was compiled from, to notice an edit. Packages are assumed to stay. */
import { statSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { reportToWatchMode } from '../../internals/process.ts';
import { packageOf } from '../../runtime/modules/loadProblems.ts';
import { isFaultlineFile } from '../../runtime/userFrames.ts';
import { runOutsideScript } from '../context.ts';

const stampOf = (file: string): string => {
  const stats = statSync(file, { throwIfNoEntry: false });
  return `${stats?.ctimeMs} ${stats?.size}`;
};

export class SourceFiles {
  private readonly stamps: Map<string, string> = new Map();

  /** Notes a file that is about to be read. */
  readonly add = (file: string): void => {
    if (this.stamps.has(file) || !isAbsolute(file) || packageOf(file) !== null || isFaultlineFile(file)) return;
    this.stamps.set(file, stampOf(file));
    runOutsideScript(() => reportToWatchMode(file));
  };

  hasChanged(): boolean {
    return [...this.stamps].some(([file, stamp]) => stampOf(file) !== stamp);
  }
}
