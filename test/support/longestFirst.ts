/**
 * Starts the longest test files first, so that no worker is idle while another one finishes. A clean checkout has no
 * cache of earlier durations, so they come from a recorded run of CI.
 */
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { RECORDED } from './durations.ts';

/** Returns a test file's recorded duration. An unrecorded file may be slow, so it gets the maximum and starts early. */
const secondsOf = ({ project, moduleId }: TestSpecification): number =>
  RECORDED.get(relative(project.config.root, moduleId).replaceAll('\\', '/')) ?? Number.MAX_SAFE_INTEGER;

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return [...new Set(sorted.map(({ project }) => project))].flatMap((project) =>
      sorted.filter((file) => file.project === project).sort((left, right) => secondsOf(right) - secondsOf(left)),
    );
  }
}
