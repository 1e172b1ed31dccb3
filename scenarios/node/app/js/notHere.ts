/** What the virtual world does not have. */
import { ScenarioError } from '../../../../engine/core/errors.ts';

/** The way out for whatever can be replaced. */
export const standInFor = (name: string): string =>
  `hand over a stand-in for ${name} (--stand-ins FILE, or standIns of app())`;

/** One line that names the call, what is missing, and the way out. */
export const notHere = (call: string, what: string, wayOut: string): ScenarioError =>
  new ScenarioError(`${call}: the virtual world has no ${what}; ${wayOut}`);
