/**
 * The logs of four outages of redis-server 7.0.15 on one machine, with quorum 2, down-after-milliseconds 5000 and no
 * persistence. redis-a is the first primary.
 *
 * - `killed`: redis-a gets SIGKILL, and restarts 30 s later.
 * - `paused`: redis-a gets SIGSTOP for 20 s, and one writer keeps its connection.
 * - `buffer`: each full sync of redis-b overflows a limit of 4 MB.
 * - `forgotten`: three of six sentinels are gone when redis-a is killed. It restarts empty after 60 s.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { CollectedFiles, ServerLogLine } from '../gate/logs/collectors.ts';
import { ROOT } from './sources.ts';

export const outageFolder = (name: string): string => join(ROOT, 'test/unit/sim/inputs/logs/outages', name);

/**
 * Returns the folder of a case: short synthetic logs, modelled on real outages, in which one line decides the result.
 */
export const caseFolder = (name: string): string => join(ROOT, 'test/unit/sim/inputs/logs/cases', name);

export const filesIn = (folder: string): CollectedFiles =>
  Object.fromEntries(readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), 'utf8')]));

export const outageFiles = (name: string): CollectedFiles => filesIn(outageFolder(name));

/** Returns the log lines of all servers in an outage, sorted by time. */
export const outageLines = (name: string): ServerLogLine[] =>
  Object.entries(outageFiles(name))
    .flatMap(([file, all]) => {
      let ms = 0;
      return all
        .trimEnd()
        .split('\n')
        .map((text) => {
          ms = Date.parse(`${/\d+ \w+ \d+ [\d:.]+/.exec(text)?.[0]} UTC`) || ms;
          return { server: file.replace('.log', ''), text, ms };
        });
    })
    .sort((left, right) => left.ms - right.ms);

/** Converts a time of day on the date of the recorded outages to Unix milliseconds. */
export const timeOf = (clock: string): number => Date.parse(`2026-12-23T${clock}Z`);
