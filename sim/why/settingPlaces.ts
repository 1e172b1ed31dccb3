/** Finds the lines of a deployment's files that spell a directive: in a configuration file, a command or a JSON list. */
import { configAlias, configName } from '../../engine/index.ts';
import type { DeploymentFile } from '../importers/deployment/importDeployment.ts';
import type { Words } from '../topology/editProcess.ts';

/** What may stand between two words: spaces, quotes, and the commas and dashes of lists. */
const BETWEEN = `(?:[ \\t"',]+|["']?,?[ \\t]*\\r?\\n[ \\t]*(?:-[ \\t]+["']?|["']))`;

const escaped = (word: string): string => word.replace(/[^\w\s]/g, '\\$&');

const patternOf = ([first = '', ...values]: Words): RegExp => {
  const name = configName(first.toLowerCase());
  const names = [first, name, configAlias(name) ?? name].map(escaped).join('|');
  const rest = values.map((word) => (word === '' ? `[ \\t"',]{0,4}(?:""|'')` : BETWEEN + escaped(word))).join('');
  return new RegExp(`(?<![\\w-])(?:--)?(?:${names})${rest}(?![\\w.-])`, 'gi');
};

/** As `file:line`. Comments do not count. */
export const placesOf = (lines: readonly Words[], files: readonly DeploymentFile[]): readonly string[] => [
  ...new Set(
    lines
      .filter((words) => words.length > 0)
      .map(patternOf)
      .flatMap((pattern) =>
        files.flatMap(({ file, text }) => {
          let [line, start] = [1, 0];
          return [...text.matchAll(pattern)].flatMap(({ index }) => {
            for (let end = text.indexOf('\n', start); end >= 0 && end < index; end = text.indexOf('\n', start))
              [line, start] = [line + 1, end + 1];
            return /(?:^|\s)#/.test(text.slice(start, index)) ? [] : [`${file}:${line}`];
          });
        }),
      ),
  ),
];
