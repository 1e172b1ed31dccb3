/**
 * Reads the last stage of a Dockerfile: the base image, command, variables, volumes and copied files.
 *
 * Invariant: an image is marked if a RUN might change a copied file, because the importer builds nothing.
 * Source: Docker's reference of the Dockerfile.
 */
import { splitShellWords } from '../../../world/shell/shellWords.ts';
import { type ValueOf, interpolate } from '../shell/interpolation.ts';

export interface BuiltImage {
  /** The external base image, found by following `FROM` through earlier stages. */
  readonly from: string;
  /** The `ENTRYPOINT`, or null to use the base image's. */
  readonly entrypoint: readonly string[] | null;
  readonly command: readonly string[] | null;
  readonly environment: ReadonlyMap<string, string>;
  /** The `WORKDIR`, or null to use the base image's. */
  readonly workingDirectory: string | null;
  /** The paths of `VOLUME`. */
  readonly volumes: readonly string[];
  /**
   * The files added by `COPY` and `ADD`. `source` is relative to the build context. `context` is set for the files of
   * a base image, which has its own.
   */
  readonly copies: readonly { readonly source: string; readonly target: string; readonly context?: string }[];
  /** Set if a `RUN` may change a copied file or a configuration. */
  readonly isChanged?: true;
}

type BaseOf = (from: string) => BuiltImage | null;

interface Stage {
  readonly from: string;
  readonly name: string;
  readonly instructions: readonly (readonly [string, string])[];
}

/**
 * Returns the image that a Dockerfile builds, or null if it lacks the stage. `args` supplies `ARG` values, and `target`
 * is the stage to build (empty for the last stage). `baseOf` returns a base image if its own build is known.
 */
export const readDockerfile = (
  text: string,
  args: ValueOf,
  target: string,
  baseOf: BaseOf = () => null,
): BuiltImage | null => {
  const stages: Stage[] = [];
  const variables = new Map<string, string>();
  const valueOf: ValueOf = (name) => args(name) ?? variables.get(name);
  for (const [word, rest] of instructionsOf(text)) {
    if (word === 'ARG') {
      const [, name = '', value] = /^(\w+)(?:=(.*))?$/.exec(rest) ?? [];
      if (value !== undefined) variables.set(name, unquoted(value));
    }
    if (word === 'FROM') {
      const [, from = '', name = ''] =
        /^(?:--\S+\s+)*(\S+)(?:\s+AS\s+(\S+))?/i.exec(interpolate(rest, valueOf).text) ?? [];
      stages.push({ from, name, instructions: [] });
    }
    const stage = stages.at(-1);
    if (stage !== undefined && word !== 'FROM')
      stages[stages.length - 1] = { ...stage, instructions: [...stage.instructions, [word, rest]] };
  }
  const last = target === '' ? stages.at(-1) : stages.find(({ name }) => name === target);
  return last === undefined ? null : builtFrom(last, stages, valueOf, baseOf);
};

const unquoted = (text: string): string => text.replace(/^(["'])(.*)\1$/, '$2');

/** Splits a Dockerfile into instructions and their arguments, removing comments and joining continuation lines. */
const instructionsOf = (text: string): readonly (readonly [string, string])[] =>
  text
    .replace(/^\s*#.*\n?/gm, '')
    .replace(/\\[ \t]*\r?\n/g, ' ')
    .split('\n')
    .flatMap((line): readonly (readonly [string, string])[] => {
      const [, word, rest = ''] = /^\s*([A-Za-z]+)\s+(.*?)\s*$/.exec(line) ?? [];
      return word === undefined ? [] : [[word.toUpperCase(), rest]];
    });

const baseImage = (from: string): BuiltImage => ({
  from,
  entrypoint: null,
  command: null,
  environment: new Map(),
  workingDirectory: null,
  volumes: [],
  copies: [],
});

const builtFrom = (stage: Stage, stages: readonly Stage[], args: ValueOf, baseOf: BaseOf): BuiltImage => {
  const base = stages.slice(0, stages.indexOf(stage)).findLast(({ name }) => name !== '' && name === stage.from);
  const below =
    base === undefined ? (baseOf(stage.from) ?? baseImage(stage.from)) : builtFrom(base, stages, args, baseOf);
  const environment = new Map(below.environment);
  const copies = [...below.copies];
  const volumes = [...below.volumes];
  let { entrypoint, command, workingDirectory, isChanged } = below;
  for (const [word, rest] of stage.instructions) {
    const said = interpolate(rest, (name) => environment.get(name) ?? args(name)).text;
    if (word === 'ENV') for (const [name, value] of pairsOf(said)) environment.set(name, value);
    else if (word === 'WORKDIR') workingDirectory = joined(workingDirectory ?? '/', unquoted(said));
    else if (word === 'VOLUME') volumes.push(...pathsOf(said));
    else if (word === 'CMD') command = argvOf(rest);
    else if (word === 'ENTRYPOINT') {
      entrypoint = argvOf(rest);
      // A new ENTRYPOINT removes the CMD of the base image.
      command = stage.instructions.some(([other]) => other === 'CMD') ? command : [];
    } else if ((word === 'COPY' || word === 'ADD') && !rest.includes('--from='))
      copies.push(...copiesOf(said, workingDirectory ?? '/'));
    else if (word === 'RUN' && changesFiles(said, copies)) isChanged = true;
  }
  return {
    from: below.from,
    entrypoint,
    command,
    environment,
    workingDirectory,
    volumes,
    copies,
    ...(isChanged && { isChanged }),
  };
};

/** Parses a `CMD` or `ENTRYPOINT` in exec form (`["a", "b"]`) or shell form. */
const argvOf = (text: string): readonly string[] => {
  if (!text.startsWith('[')) return ['/bin/sh', '-c', text];
  try {
    const words: unknown = JSON.parse(text);
    return Array.isArray(words) ? words.map(String) : ['/bin/sh', '-c', text];
  } catch {
    return ['/bin/sh', '-c', text];
  }
};

/** Parses the variables of an `ENV` instruction: `A=1 B="2 3"` or `A 1`. */
const pairsOf = (text: string): readonly (readonly [string, string])[] => {
  const [, name, value = ''] = /^(\w+)\s+([^]*)$/.exec(text) ?? [];
  if (name !== undefined) return [[name, unquoted(value)]];
  return (splitShellWords(text) ?? []).map(
    (word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)] as const,
  );
};

const joined = (directory: string, path: string): string =>
  path.startsWith('/') ? path : `${directory.replace(/\/$/, '')}/${path.replace(/^\.\/?/, '')}`;

/** Parses a list of paths written as `["a", "b"]` or `a b`. */
const pathsOf = (text: string): readonly string[] =>
  text.startsWith('[') ? argvOf(text) : (splitShellWords(text) ?? []);

const copiesOf = (text: string, directory: string): BuiltImage['copies'] => {
  const words = pathsOf(text).filter((word) => !word.startsWith('--'));
  const [last = ''] = words.slice(-1);
  const target = joined(directory, last);
  return words.slice(0, -1).map((source) => {
    const [name = ''] = source.split('/').slice(-1);
    // Treat a glob such as `*.conf` as a copy of its whole directory.
    if (/^\*(?:\.\w+)?$/.test(name))
      return { source: source.slice(0, -name.length) || '.', target: target.replace(/(.)\/$/, '$1') };
    // Decide whether the target is a directory to copy into. A target without a dot in its name is assumed to be a
    // directory.
    const isInto =
      last.endsWith('/') ||
      last === '.' ||
      words.length > 2 ||
      (name.includes('.') && !(target.split('/').at(-1) ?? '').includes('.'));
    return {
      source,
      target: isInto && name.includes('.') && name !== '.' ? `${target.replace(/\/$/, '')}/${name}` : target,
    };
  });
};

/**
 * Whether a RUN command may change the content of a copied file or a .conf file. Changes of owner or mode are ignored.
 */
const changesFiles = (command: string, copies: BuiltImage['copies']): boolean =>
  command
    .split(/&&|;|\n/)
    .some(
      (part) =>
        !/^\s*(?:chmod|chown|chgrp|mkdir|touch)\b/.test(part) &&
        (/\S\.conf\b/.test(part) || copies.some(({ target }) => part.includes(target))),
    );
