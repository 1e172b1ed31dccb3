/** Reads and writes the entries of the file of `faultline sweep --accept`. */
import { stringify } from 'yaml';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { Problems } from '../../../sim/base/schema/problems.ts';
import { readAs } from '../../../sim/base/schema/readField.ts';
import { readStrictYaml, readYamlDocuments } from '../../../sim/inputs/importers/yamlTree.ts';
import { readTextFile } from '../../node/io/files.ts';
import { ACCEPTED_FAILURE, type AcceptedFailure } from '../../node/sweep/sweepPlan.ts';
import { plainYaml } from '../ci/configFile.ts';
import type { SweepEntry } from '../documents/sweepDocument.ts';

/** Throws a `ScenarioError` with the line of each invalid entry. A file without entries accepts nothing. */
export const readAccepted = (file: string): readonly AcceptedFailure[] => {
  const text = readTextFile(file);
  if (readYamlDocuments(text, file).length === 0) return [];
  const tree = readStrictYaml(text, file);
  if (tree.kind !== 'list')
    throw new ScenarioError(said`${file}: expected a list of entries, each with a reason and a fault or an error`);
  const [problems, entries] = [new Problems(), [] as AcceptedFailure[]];
  for (const item of tree.items)
    problems.during(() => entries.push(readAs(ACCEPTED_FAILURE, plainYaml(item), `${file}:${item.line}: entry`)));
  problems.throwAll();
  return entries;
};

/** Returns an entry as one line of that file. */
export const entryLine = ({ fault, at, script, fromMs, error, reason }: SweepEntry): string =>
  `- ${stringify({ fault, at, script, fromMs, error, reason }, { collectionStyle: 'flow', lineWidth: 0, singleQuote: true }).trim()}`;
