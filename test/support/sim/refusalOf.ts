/** Test helper for the error with which an importer rejects a file. */
import { expect } from 'vitest';
import { ScenarioError } from '../../../engine/core/errors.ts';

/** Returns the one-line message of the `ScenarioError` that `load` throws. Fails the test if `load` does not throw. */
export const refusalOf = (load: () => unknown): string => {
  try {
    load();
  } catch (error) {
    expect(error).toBeInstanceOf(ScenarioError);
    expect((error as ScenarioError).message).not.toContain('\n');
    return (error as ScenarioError).message;
  }
  throw new Error('was accepted');
};
