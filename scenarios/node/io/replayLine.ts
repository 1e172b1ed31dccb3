/** The one command that does a run again, as a shell takes it. */
import { FAULTLINE, quoteArgument } from '../../../sim/text/command.ts';

/** `value`: null for a secret, which the command then takes from the environment. */
export const envFlag = (name: string, value: string | null): string =>
  `--env ${quoteArgument(value === null ? name : `${name}=${value}`)}`;

export const replayLine = (argument: string, seed: number): string =>
  `${FAULTLINE} run ${quoteArgument(argument)} --seed ${seed}`;

/** The command that makes a saved failure smaller, from the one that plays it, and the flags of applications. */
export const shrinkLine = (replay: string, apps: readonly string[] = []): string =>
  [replay.replace(`${FAULTLINE} replay `, `${FAULTLINE} shrink `), ...apps].join(' ');
