/**
 * Converts a service built from source to a service with an image: the Dockerfile's base image, plus the files,
 * variables and commands that the Dockerfile adds.
 *
 * Source: compose-spec, "build"; Docker's reference of the Dockerfile.
 */
import { type Mount, textOrNull } from '../images/mounts.ts';
import { knownImage } from '../images/images.ts';
import { type LocatedText, resolveFromFile } from '../sourceLocation.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { type YamlEntry, type YamlMap, type YamlValue, flattenToText } from '../yamlTree.ts';
import { buildNamed } from './builtImages.ts';
import type { ComposeReader } from './composeReader.ts';
import type { ComposeService, LocatedArgv } from './composeService.ts';
import { type BuiltImage, readDockerfile } from '../images/dockerfile.ts';

export interface Build {
  readonly image: BuiltImage;
  /** The line of the `build` key. */
  readonly line: number;
  /** The build context: the directory that files are copied from, as the Compose file names it. */
  readonly context: string;
}

/** Returns the text of the YAML scalar under the key `name`, without substituting variables, or '' if there is none. */
export const plainText = (value: YamlValue | undefined, name: string): string => {
  const found = value?.kind === 'map' ? value.entries.get(name)?.value : undefined;
  return found?.kind === 'scalar' && found.value !== null ? String(found.value) : '';
};

export const contextOf = (build: YamlValue): string =>
  build.kind === 'scalar' && build.value !== null ? String(build.value) : plainText(build, 'context') || '.';

/** Returns the text of a build's Dockerfile, or null if it cannot be read. */
export const dockerfileOf = (reader: ComposeReader, build: YamlValue, read: ReadText): string | null => {
  const inline = plainText(build, 'dockerfile_inline');
  if (inline !== '') return inline;
  return textOrNull(
    resolveFromFile(reader.file, `${contextOf(build)}/${plainText(build, 'dockerfile') || 'Dockerfile'}`),
    read,
  );
};

/** The maximum length of a chain of base images that one project builds. */
const BASES_MAX = 8;

/** Returns the image of a build, above the base images that the project builds, or null if it has no Dockerfile. */
export const imageOf = (
  reader: ComposeReader,
  build: YamlValue,
  path: string,
  read: ReadText,
  depth: number = 0,
): BuiltImage | null => {
  const text = dockerfileOf(reader, build, read);
  if (text === null) return null;
  const pairs = (name: string): ReadonlyMap<string, LocatedText> =>
    build.kind === 'map' ? reader.pairs(build, name, `${path}.build`) : new Map();
  const [args, contexts] = [pairs('args'), pairs('additional_contexts')];
  const baseOf = (from: string): BuiltImage | null => {
    const base = buildNamed(reader, contexts.get(from)?.text ?? from)?.value;
    // A build may reuse the name of its base image.
    if (base === undefined || depth === BASES_MAX || flattenToText(base) === flattenToText(build)) return null;
    const image = imageOf(reader, base, path, read, depth + 1);
    return image && { ...image, copies: image.copies.map((copy) => ({ context: contextOf(base), ...copy })) };
  };
  return readDockerfile(text, (name) => args.get(name)?.text, plainText(build, 'target'), baseOf);
};

/**
 * Analyses a service's build. Returns null if it has none, the base image is unknown, or the result cannot be
 * predicted.
 */
export const buildOf = (reader: ComposeReader, map: YamlMap, path: string, read: ReadText): Build | null => {
  const build = map.entries.get('build');
  const text = build === undefined ? null : dockerfileOf(reader, build.value, read);
  if (build === undefined || text === null) return null;
  const builtBy = (one: ComposeReader): Build | null => {
    const image = imageOf(one, build.value, path, read);
    return image === null || image.isChanged === true || knownImage(image.from) === null
      ? null
      : { image, line: build.line, context: contextOf(build.value) };
  };
  // First analyse the build with warnings discarded, so that build arguments of non-Redis services cause no messages.
  return builtBy(reader.scratchReader()) === null && !/^\s*FROM\b.*(?:redis|valkey)/im.test(text)
    ? null
    : builtBy(reader);
};

/** Returns the service definition with `build` replaced by the base image. */
export const withImage = (map: YamlMap, { image, line }: Build): YamlMap => {
  const entry: YamlEntry = { line, value: { kind: 'scalar', line, value: image.from } };
  return { ...map, entries: new Map([...map.entries, ['image', entry] as const].filter(([name]) => name !== 'build')) };
};

/** Adds the built image's settings to the service. The service's own settings take precedence. */
export const withBaseImage = (service: ComposeService, build: Build): ComposeService => {
  const { image, line } = build;
  const key = `${service.path}.build`;
  const words = (said: readonly string[] | null): LocatedArgv | null =>
    said === null ? null : { at: { line, key, text: said.join(' ') }, words: said };
  const copies = copiesOf(build, key);
  const variables = [...image.environment].map(([name, text]): readonly [string, LocatedText] => [
    name,
    { line, key: `${key}.${name}`, text },
  ]);
  const isCovered = (target: string): boolean => service.mounts.some((mount) => mount.target === target);
  return {
    ...service,
    entrypoint: service.entrypoint ?? words(image.entrypoint),
    // If the service has its own entrypoint, the image's command is not used.
    command: service.command ?? (service.entrypoint === null ? words(image.command) : null),
    ...(service.workingDirectory !== undefined || image.workingDirectory === null
      ? {}
      : { workingDirectory: image.workingDirectory }),
    builtVolumes: image.volumes,
    environment: new Map<string, LocatedText>([...variables, ...service.environment]),
    mounts: [...copies.filter(({ target }) => !isCovered(target)), ...service.mounts],
  };
};

/** Returns the files that a Dockerfile copies into its image. */
export const copiesOf = ({ image, line, context: own }: Build, key: string): readonly Mount[] =>
  image.copies.map(({ source, target, context = own }) => ({
    target,
    hostPath: `${context}/${source}`,
    volume: null,
    content: null,
    isReadOnly: false,
    isTemporary: false,
    isOfImage: true,
    line,
    key,
  }));
