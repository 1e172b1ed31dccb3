/** Validates the patterns of `--progress`, such as `SET order:*`. */
import { ScenarioError, factOf } from '../../engine/index.ts';
import { type Said, said } from '../../engine/core/said.ts';
import { type Field, generated } from '../base/schema/field.ts';
import { readAs } from '../base/schema/readField.ts';
import { FREE_TEXT, listOf } from '../base/schema/stored.ts';
import { isHousekeepingCommand } from '../world/client/commands/appCommands.ts';
import { PATTERN_LENGTH_MAX, patternFormProblem, patternOf } from '../world/client/commands/commandPattern.ts';

export const PATTERNS_MAX = 32;

/** Returns why the text is not a valid `--progress` pattern, or null if it is valid. */
export const patternProblem = (text: string): Said | null => {
  const { name } = patternOf(text);
  const problem = patternFormProblem(text);
  if (problem !== null) return problem;
  if (isHousekeepingCommand(name) && name !== 'subscribe')
    return said`client libraries send ${name.toUpperCase()} themselves, so it shows no work; name a command that reads or writes data`;
  return factOf(name).categories.length === 0 ? said`${name.toUpperCase()} is not a Redis command` : null;
};

/** Validates patterns and returns them without duplicates. Throws a `ScenarioError` prefixed with `location`. */
export const checkedPatterns = (texts: readonly string[], location: string): readonly string[] => {
  for (const text of texts) {
    const problem = patternProblem(text);
    if (problem !== null) throw new ScenarioError(said`${location} '${text.slice(0, PATTERN_LENGTH_MAX)}': ${problem}`);
  }
  if (texts.length > PATTERNS_MAX)
    throw new ScenarioError(said`${location}: at most ${PATTERNS_MAX} patterns are allowed`);
  return [...new Set(texts.map((text) => text.trim()))];
};

export const PROGRESS: Field = generated('', (value, path) =>
  checkedPatterns(readAs<string[]>(listOf(FREE_TEXT, PATTERNS_MAX), value, path), path),
);
