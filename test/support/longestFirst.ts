/**
 * Starts the longest test files first, so that no worker is idle while another one finishes. A clean checkout has no
 * record of earlier durations, and Vitest would go by the size of the files.
 */
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The beginnings of their paths. */
const LONGEST: readonly string[] = [
  'test/realtime/',
  'test/gate/',
  'test/browser/',
  'test/binary/binar',
  'test/compat/',
  'test/command/',
  'test/installed/manual',
  'test/installed/compat',
];

const rankOf = ({ project, moduleId }: TestSpecification): number => {
  const path = relative(project.config.root, moduleId).replaceAll('\\', '/');
  const index = LONGEST.findIndex((start) => path.startsWith(start));
  return index === -1 ? LONGEST.length : index;
};

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return [...new Set(sorted.map(({ project }) => project))].flatMap((project) =>
      sorted.filter((file) => file.project === project).sort((left, right) => rankOf(left) - rankOf(right)),
    );
  }
}
