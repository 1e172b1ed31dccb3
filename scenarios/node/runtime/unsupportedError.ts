/** Errors for Node.js features that the simulation does not support. */
import { ScenarioError } from '../../../engine/core/errors.ts';

/** Returns the advice to provide a mock for an unsupported module or global. */
export const mockAdviceFor = (name: string): string =>
  `provide a mock for ${name} (--mocks FILE, or the mocks option of app())`;

/** Creates a one-line error that names the call, the unsupported feature and a workaround. */
export const unsupportedError = (call: string, what: string, workaround: string): ScenarioError =>
  new ScenarioError(`${call}: the simulation does not support ${what}; ${workaround}`);
