/** Parses a JSON file's text, and reports a syntax error with its line. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';

export const parseJson = (text: string, path: string): unknown => {
  try {
    return JSON.parse(text.replace(/^\uFEFF/, ''));
  } catch (error) {
    if (error instanceof SyntaxError)
      throw new ScenarioError(said`${path}: invalid JSON: ${error.message.replaceAll('\n', ' ')}`);
    throw error;
  }
};
