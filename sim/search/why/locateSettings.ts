/** Locates a directive in a deployment's files, whether in a configuration file, a command line or a JSON list. */
import { configAlias, configName } from '../../../engine/index.ts';
import type { DeploymentFile } from '../../inputs/importers/deployment/importDeployment.ts';
import type { DirectiveArgs } from '../../model/topology/editProcess.ts';

/** Matches the separators between two arguments: spaces, quotes, and the commas and dashes of lists. */
const SEPARATOR = `(?:[ \\t"',]+|["']?,?[ \\t]*\\r?\\n[ \\t]*(?:-[ \\t]+["']?|["']))`;

const patternOf = ([first = '', ...values]: DirectiveArgs): RegExp => {
  const name = configName(first.toLowerCase());
  const names = [first, name, configAlias(name) ?? name].map(RegExp.escape).join('|');
  const rest = values
    .map((word) => (word === '' ? `[ \\t"',]{0,4}(?:""|'')` : SEPARATOR + RegExp.escape(word)))
    .join('');
  return new RegExp(`(?<![\\w-])(?:--)?(?:${names})${rest}(?![\\w.-])`, 'gi');
};

/** Returns the `file:line` of each occurrence of the directives in `files`, ignoring comments. */
export const locateSettings = (
  lines: readonly DirectiveArgs[],
  files: readonly DeploymentFile[],
): readonly string[] => [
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
