/** Unified diffs of changed files, for people to read and for `git apply`. */
import { FILE_HEADERS_ONLY, createTwoFilesPatch } from 'diff';

/** A file before and after a change. `before` is null for a new file. */
export interface ChangedFile {
  readonly file: string;
  readonly before: string | null;
  readonly after: string;
}

/**
 * Returns a unified diff of the files. It omits `diff --git` lines, which would make git resolve paths from the
 * repository root and silently skip those outside the current directory.
 */
export const unifiedDiff = (files: readonly ChangedFile[], context: number): string =>
  files
    .filter(({ before, after }) => before !== after)
    .map(({ file, before, after }) =>
      createTwoFilesPatch(
        before === null ? '/dev/null' : `a/${file}`,
        `b/${file}`,
        before ?? '',
        after,
        undefined,
        undefined,
        { context, headerOptions: FILE_HEADERS_ONLY },
      ),
    )
    .join('');
