/**
 * What a user gave a search, as hashes: its flags, its files, and the shell variables that these mention. They tell a
 * change by the user from a change in how Faultline imports the same files.
 *
 * Always holds: no hash depends on the value of a secret, only on which secrets are equal.
 */
import { createHash } from 'node:crypto';
import { type Sentence, said } from '../../../engine/core/said.ts';
import type { SearchSources } from '../../../sim/explore/campaignState.ts';
import { noOtherFiles } from '../../../sim/importers/deployment/importDeployment.ts';
import { secretsInFiles } from '../../../sim/importers/secrets/findSecrets.ts';
import { SourceTexts } from '../../../sim/importers/secrets/sourceTexts.ts';
import type { Input } from '../options/inputs.ts';

const HASH_DIGITS = 16;

const hashOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, HASH_DIGITS);

/** In a Compose file, `$$NAME` is a variable of the container. */
const ESCAPED = /\$\$\{?\w+/g;

/** `flags`: all that decide the search. `shell`: the variables that the import had. */
export const sourcesOf = (
  { scenario: { topology }, argument, texts = new Map() }: Input,
  flags: readonly unknown[],
  shell: Readonly<Record<string, string>>,
): SearchSources => {
  const present = [...texts.values()].filter((text) => text !== null);
  const words = new Set(present.flatMap((text) => text.replace(ESCAPED, '').match(/\w+/g) ?? []));
  // Neither a scenario nor Kubernetes takes variables from this shell, though scripts in pods mention many.
  const takesVariables = !/\.json$/i.test(argument) && topology.machines.every(({ pod }) => pod === undefined);
  const variables = Object.fromEntries(Object.entries(shell).filter(([name]) => takesVariables && words.has(name)));
  const files = present.map((text) => ({ text }));
  const redactor = new SourceTexts(files, noOtherFiles, variables).redactor(topology);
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
 * The first file or variable that has changed, or `null`. A file that only one of the two imports looked for does not
 * count: the files that refer to it are the same, so it is the importer that has changed.
 */
export const changedSource = (before: SearchSources, now: SearchSources): Sentence | null => {
  const earlier = new Map(before.files.map(({ file, hash }) => [file, hash]));
  // The file that was named comes first, and may have been renamed.
  const changed = now.files.find(({ file, hash }, index) =>
    index === 0 ? hash !== before.files[0]?.hash : earlier.has(file) && earlier.get(file) !== hash,
  );
  return changed?.file ?? (before.variables === now.variables ? null : said`a shell variable that its files use`);
};
