/**
 * Hashes the user's inputs to a search: flags, files, and the shell variables that the files mention. The hashes
 * distinguish an edit by the user from a change in how Faultline imports the same files.
 *
 * Invariant: no hash depends on the value of a secret, only on which secrets are equal.
 */
import { createHash } from 'node:crypto';
import { type Sentence, said } from '../../../engine/core/said.ts';
import type { SearchSources } from '../../../sim/search/explore/campaignState.ts';
import { noOtherFiles } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { secretsInFiles } from '../../../sim/inputs/importers/secrets/findSecrets.ts';
import { SourceTexts } from '../../../sim/inputs/importers/secrets/sourceTexts.ts';
import type { Input } from '../options/inputs.ts';

const HASH_DIGITS = 16;

const hashOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, HASH_DIGITS);

/** Matches `$$NAME`, which in a Compose file refers to a variable of the container, not of the user's shell. */
const ESCAPED = /\$\$\{?\w+/g;

/**
 * Hashes a search's inputs. `flags` holds all flags that affect the search. `shell` holds the variables that the
 * deployment files can refer to.
 */
export const sourcesOf = (
  { scenario: { topology }, argument, texts = new Map() }: Input,
  flags: readonly unknown[],
  shell: Readonly<Record<string, string>>,
): SearchSources => {
  const present = [...texts.values()].filter((text) => text !== null);
  const words = new Set(present.flatMap((text) => text.replace(ESCAPED, '').match(/\w+/g) ?? []));
  // Shell variables do not affect JSON scenarios or Kubernetes files, even if scripts in pods mention their names.
  const takesVariables = !/\.json$/i.test(argument) && topology.machines.every(({ pod }) => pod === undefined);
  const variables = Object.fromEntries(Object.entries(shell).filter(([name]) => takesVariables && words.has(name)));
  const files = present.map((text) => ({ text }));
  const redactor = new SourceTexts(files, noOtherFiles, variables).passwordRedactor(topology);
  const secrets = [...new Set(secretsInFiles(present, variables))];
  const redacted = (text: string): unknown =>
    secrets.includes(text)
      ? secrets.indexOf(text)
      : [redactor.text(text), secretsInFiles([text]).map((secret) => secrets.indexOf(secret))];
  return {
    flags: hashOf(flags),
    variables: hashOf(
      Object.keys(variables)
        .sort()
        .map((name) => [name, redacted(variables[name] ?? '')]),
    ),
    files: [...texts].map(([file, text]) => ({ file, hash: text === null ? null : hashOf(redacted(text)) })),
  };
};

/**
 * Returns the first input file or shell variable that changed since a search was saved, or `null`. A file that only one
 * of the two searches read is ignored: that difference comes from a change in Faultline's importer, not from a user's
 * edit.
 */
export const changedSource = (before: SearchSources, now: SearchSources): Sentence | null => {
  const earlier = new Map(before.files.map(({ file, hash }) => [file, hash]));
  // The first file is the one on the command line. Compare it by position, since it may have been renamed.
  const changed = now.files.find(({ file, hash }, index) =>
    index === 0 ? hash !== before.files[0]?.hash : earlier.has(file) && earlier.get(file) !== hash,
  );
  return changed?.file ?? (before.variables === now.variables ? null : said`a shell variable that its files use`);
};
