/** Parses a JSON file's text, and reports a syntax error with its line. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';

export const parseJson = (text: string, path: string): unknown => {
  try {
    return JSON.parse(text.replace(/^\uFEFF/, ''));
  } catch (error) {
    if (error instanceof SyntaxError)
      throw new ScenarioError(said`${path}: invalid JSON: ${withLine(error.message, text)}`);
    throw error;
  }
};

/** Adds the line and column to a JSON syntax error. Node.js 20 gives only the position; later versions add both. */
const withLine = (message: string, text: string): string =>
  message.replaceAll('\n', ' ').replace(/at position (\d+)$/, (place, position: string) => {
    const lines = text.slice(0, Number(position)).split('\n');
    return `${place} (line ${lines.length} column ${(lines.at(-1) ?? '').length + 1})`;
  });
