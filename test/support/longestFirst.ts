/**
 * Starts the longest test files first, so that no worker is idle while another one finishes. A clean checkout has no
 * cache of earlier durations, so they come from a recorded run of CI.
 */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const RECORD = readFileSync(new URL('../measurements/durations.txt', import.meta.url), 'utf8');
const SECONDS = new Map(
  [...RECORD.matchAll(/^([\d.]+) s (.+)$/gm)].map(([, seconds, file]) => [file, Number(seconds)]),
);

/** Returns a test file's recorded duration. An unrecorded file may be slow, so it gets the maximum and starts early. */
const secondsOf = ({ project, moduleId }: TestSpecification): number =>
  SECONDS.get(relative(project.config.root, moduleId).replaceAll('\\', '/')) ?? Number.MAX_SAFE_INTEGER;

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return [...new Set(sorted.map(({ project }) => project))].flatMap((project) =>
      sorted.filter((file) => file.project === project).sort((left, right) => secondsOf(right) - secondsOf(left)),
    );
  }
}
