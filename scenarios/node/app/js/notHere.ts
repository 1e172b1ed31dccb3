/** What the virtual world does not have. */
import { ScenarioError } from '../../../../engine/core/errors.ts';

/** The way out for whatever can be replaced. */
export const standInFor = (name: string): string =>
  `provide a mock for ${name} (--mocks FILE, or the standIns option of app())`;

/** One line that names the call, what is missing, and the way out. */
export const notHere = (call: string, what: string, wayOut: string): ScenarioError =>
  new ScenarioError(`${call}: the simulation does not support ${what}; ${wayOut}`);
