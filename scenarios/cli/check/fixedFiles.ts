/** The files that `check --fix` writes: a fixed copy next to each changed file, and one patch with all changes. */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, extname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type ChangedFile, unifiedDiff } from '../../../sim/inputs/importers/fix/unifiedDiff.ts';
import type { DeploymentCheck } from '../../check/checkDeployment.ts';
import { isUsable, rolloutText, sideEffectsText } from '../../check/findings/fixText.ts';
import { pathFrom } from '../../node/io/files.ts';
import { translate } from '../../node/io/language.ts';
import { checkOutput, writeTextFiles } from '../../node/io/outputs.ts';
import { quoteArgument } from '../../../sim/base/text/command.ts';
import { styleFor } from '../../node/io/tables.ts';
import { fixText, unwrittenLines } from './findingsText.ts';
import { type DeploymentSources, changedFiles, newPlaceFile } from '../../../sim/inputs/importers/fix/withFix.ts';
import type { WrittenFixFiles } from '../ci/printableCheck.ts';

/** The paths that `--fix` needs in order to write its results. */
export interface FixTargets {
  /** The `--place` file, which assigns processes to machines and zones; null if there is none. */
  readonly place: string | null;
  readonly patch: string;
}

export const NOTHING_WRITTEN: WrittenFixFiles = { copies: [], patch: null };

const CONTEXT = 3;

const fixedCopyPath = (file: string, extension = extname(file)): string =>
  join(dirname(file), `${basename(file, extname(file))}.mended${extension}`);

/** Returns the paths for `--fix`. Throws `ConfigError` if an output file already exists or cannot be written. */
export const fixTargets = (files: readonly string[], place: string | null): FixTargets => {
  const [first = ''] = files;
  const patch = fixedCopyPath(first, '.patch');
  const there = [...[...files, place ?? newPlaceFile(first)].map((file) => fixedCopyPath(file)), patch].find((name) =>
    existsSync(name),
  );
  if (there !== undefined) throw new ConfigError(said`--fix: ${there} already exists; move or delete it first`);
  checkOutput('--fix', patch);
  return { place, patch };
};

/** Writes the fixed copies and the patch, either all or none. Prints a warning if there is no fix to write. */
export const writeFixed = (
  before: DeploymentSources,
  result: DeploymentCheck,
  targets: FixTargets,
): WrittenFixFiles => {
  const { fixed, report } = result;
  const findings = result.findings.filter(({ mend }) => isUsable(mend) && !mend.isManual);
  // Warnings go to stderr, so that with `--json` stdout contains only the JSON document.
  const warn = (line: string): void => void process.stderr.write(`faultline: ${line}\n`);
  if (fixed === null) {
    const unwritten = unwrittenLines(result.findings);
    const isOutOfTime =
      [...(report.leftOut ?? []), ...report.outcome.coverage.unfinishedFindings].length > 0 ||
      findings.some(({ mend }) => mend?.rollout === undefined);
    if (isOutOfTime) warn(translate`--fix: --budget ran out before a fix was ready; nothing was written`);
    else if (findings.some(({ mend }) => mend?.rollout?.isSimulated === false))
      warn(
        translate`--fix: rollouts are not simulated on this platform; nothing was written. Add --migrate to write the fixes anyway`,
      );
    else if (findings.some(({ mend }) => mend?.rollout?.safety === 'migration'))
      warn(
        translate`--fix: no fix can be applied without a migration; nothing was written. Add --migrate to write them anyway`,
      );
    else if (unwritten.length > 0)
      warn(translate`--fix: every fix is rejected or must be made by hand; nothing was written`);
    else if (report.unserved === undefined)
      warn(translate`--fix: no fix was found for these files; nothing was written`);
    for (const line of unwritten) warn(line);
    return NOTHING_WRITTEN;
  }
  const changed = changedFiles(before, fixed.deployment, targets.place);
  const copies = changed.map(({ file, after }) => ({ path: fixedCopyPath(file), text: after.replace(/\n$/, '') }));
  const foreign = changed.filter((file) => !isOnDisk(file));
  for (const { file } of foreign)
    warn(translate`--fix: a patch cannot change ${file}; use ${fixedCopyPath(file)} instead`);
  for (const { file } of changed.filter((candidate) => candidate.before === null))
    warn(translate`--fix: check reads the new ${file} only with --place, or with placement in faultline.yaml`);
  const patched = changed.filter(isOnDisk).map((file) => ({ ...file, file: realPath(file.file) }));
  const base = patchBaseDirectory(patched.map(({ file }) => file));
  const diff = unifiedDiff(
    patched.map((one) => ({ ...one, file: pathFrom(base, one.file) })),
    CONTEXT,
  );
  // `git apply` ignores text before the diff, so the rollout steps and side effects go there. They are indented, so
  // that no name from the user's files can look like a line of the diff.
  const { paragraphs, steps } = rolloutText(fixed.rollout);
  const notes = { paragraphs: [...sideEffectsText(fixed.worse), ...paragraphs], steps };
  const preamble = `Fixes: ${[...fixed.included, ...(result.requirementSearch?.added.length ? ['--require'] : [])].join(', ')}\n${fixText(styleFor({}), notes, 2)}`;
  const patch = { path: targets.patch, text: `${preamble}\n\n${diff.replace(/\n$/, '')}` };
  writeTextFiles(patched.length === 0 ? copies : [...copies, patch]);
  const command =
    base === realPath('.')
      ? `git apply ${quoteArgument(targets.patch)}`
      : `git -C ${quoteArgument(base)} apply ${quoteArgument(resolve(targets.patch))}`;
  return {
    copies: copies.map(({ path }) => path),
    patch: patched.length === 0 ? null : { file: targets.patch, command },
  };
};

/** Whether the bytes on disk match the text from before the fix, so that a patch applies. False for UTF-16 files. */
const isOnDisk = ({ file, before }: ChangedFile): boolean =>
  existsSync(file) ? before !== null && readFileSync(file).equals(Buffer.from(before)) : before === null;

/** Resolves the symbolic links in a path, because Git does not apply patches through them. */
const realPath = (path: string): string =>
  existsSync(path) ? realpathSync(path) : join(realpathSync(dirname(path)), basename(path));

/**
 * Returns the directory in which to run `git apply`, which rejects paths outside that directory. This is the current
 * directory if it contains all the files, and otherwise their closest common ancestor.
 */
const patchBaseDirectory = (files: readonly string[]): string => {
  const hasAll = (directory: string): boolean =>
    files.map((file) => relative(directory, file)).every((path) => !isAbsolute(path) && !path.startsWith(`..${sep}`));
  let base = hasAll(realPath('.')) ? realPath('.') : dirname(files[0] ?? '');
  while (!hasAll(base) && base !== dirname(base)) base = dirname(base);
  return base;
};
