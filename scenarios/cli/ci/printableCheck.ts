/** The result of `check`, with the context that its renderers need. */
import type { DeploymentCheck } from '../../check/checkDeployment.ts';
import type { OpeningLine } from '../../check/summary/opening.ts';
import type { Finding } from '../../check/findings/finding.ts';
import type { Location } from './locations.ts';

export interface PrintableCheck extends DeploymentCheck {
  readonly opening: readonly OpeningLine[];
  /** The files that `--fix` wrote. */
  readonly written: WrittenFixFiles;
  /** Returns the command that shows a run of the fault named `cell`. The caller appends `--seed`. */
  readonly show: (cell: string) => string;
  /** The command that checks the same deployment. */
  readonly again: string;
  /** Whether `--require`, `--fail-on` or a baseline decides the exit status. Also true if the check has failed. */
  readonly isGated: boolean;
  readonly locate: FindingLocator;
}

/** Returns the locations in the user's files that a finding refers to. */
export type FindingLocator = (finding: Finding) => readonly Location[];

/** The files that `--fix` wrote. */
export interface WrittenFixFiles {
  readonly copies: readonly string[];
  /** The patch file and the command that applies it; null if there is none. */
  readonly patch: { readonly file: string; readonly command: string } | null;
}
