/** Builds the shell command that reproduces a run. */
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';

/** Formats an `--env` flag. Pass a null `value` for a secret, which the command then takes from the environment. */
export const envFlag = (name: string, value: string | null): string =>
  `--env ${quoteArgument(value === null ? name : `${name}=${value}`)}`;

export const replayLine = (argument: string, seed: number): string =>
  `${FAULTLINE} run ${quoteArgument(argument)} --seed ${seed}`;

/** Turns the `replay` command of a saved failure into its `shrink` command, with the application flags appended. */
export const shrinkLine = (replay: string, apps: readonly string[] = []): string =>
  [replay.replace(`${FAULTLINE} replay `, `${FAULTLINE} shrink `), ...apps].join(' ');
