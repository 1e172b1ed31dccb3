/**
 * Recognises services that do not run Redis, such as applications, databases and exporters. The image name identifies
 * them, so the rest of their definition need not be parsed.
 *
 * A service built from source has no image name, but its Dockerfile or service name may show what it runs. If it could
 * be a Redis server or sentinel, reports must not claim that the deployment has none.
 */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { isLikeRedis, knownImage } from '../images/images.ts';
import type { LeftOut, ProcessKind, ReadText } from '../../../model/topology/topology.ts';
import { routine } from '../warnings.ts';
import { type YamlMap, type YamlValue, entryAt, flattenToText } from '../yamlTree.ts';
import { contextOf, dockerfileOf, imageOf, plainText } from './composeBuild.ts';
import { interpolate } from '../shell/interpolation.ts';
import type { ComposeReader } from './composeReader.ts';
import { omitted } from '../omitted.ts';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { mountedText } from '../images/mounts.ts';
import { mayConfigureProxy, mayProxyRedis } from '../images/proxyImages.ts';
import { readMounts } from './composeMounts.ts';

export interface IgnoredService {
  readonly name: string;
  /** The Redis process that this ignored service may run, or null if it certainly does not run Redis. */
  readonly leftOut: LeftOut | null;
  /** The service's line and image name. Set if the warning that the service is ignored has yet to be issued. */
  readonly note?: { readonly line: number; readonly runs: string };
}

/** The maximum number of ignored services that get a warning each. Above it, one warning lists them all. */
const SEPARATE_WARNINGS_MAX = 3;

/** Warns about the services that are ignored because their images are not Redis. */
export const warnOfIgnoredServices = (reader: ComposeReader, bystanders: readonly IgnoredService[]): void => {
  const plain = bystanders.flatMap(({ name, note }) => (note === undefined ? [] : [{ name, ...note }]));
  const [first] = plain;
  if (first !== undefined && plain.length > SEPARATE_WARNINGS_MAX)
    reader.warn(
      first.line,
      'services',
      routine(said`${plain.length} do not run Redis and are ignored: ${plain.map(({ name }) => name).join(', ')}`),
    );
  else
    for (const { name, line, runs } of plain)
      reader.warn(line, `services.${name}`, routine(said`runs ${runs} and is ignored`));
};

/** Describes a service that the simulation ignores. Returns null if the image is Redis or looks like Redis. */
export const ignoredServiceOf = (
  reader: ComposeReader,
  tree: YamlMap,
  name: string,
  line: number,
  map: YamlMap,
  read: ReadText,
): IgnoredService | null => {
  const path = `services.${name}`;
  const image = plainText(map, 'image');
  const shown = interpolate(image, reader.valueOf).text;
  // Also test the uninterpolated image: the name of an unset variable may still suggest Redis.
  if (knownImage(shown) !== null || isLikeRedis(shown) || isLikeRedis(image.toLowerCase())) return null;
  const build = map.entries.get('build')?.value;
  if (build === undefined) {
    const isNamed = map.entries.has('image');
    // Services in an override file list only their changes and may have no image, so judge by the service name.
    const kind = isNamed || !isLikeRedis(name) ? null : isSentinel(name) ? 'sentinel' : 'redis';
    if (isNamed && !mayProxyRedis(shown, map, () => configurationsOf(reader.scratchReader(), tree, map, shown, read)))
      return { name, leftOut: null, note: { line, runs: shown === '' ? image : shown } };
    const warning = isNamed
      ? said`runs ${shown} and is ignored: if it is a proxy in front of Redis, note that simulated clients connect directly to the servers`
      : said`has no image and is ignored; if this is an override file, pass both files: -f compose.yaml -f ${reader.file}`;
    const omission = isNamed ? 'proxy' : kind === null ? null : 'service';
    reader.warn(line, path, omission === null ? warning : omitted(omission, warning));
    return { name, leftOut: kind === null ? null : { name: path, kind } };
  }
  return ignoreBuiltService(reader, name, line, map, build, read, null);
};

/**
 * Returns the contents of the files that may configure a proxy, with null for an unreadable file. For Traefik, the
 * servers' labels are included.
 */
const configurationsOf = (
  reader: ComposeReader,
  tree: YamlMap,
  map: YamlMap,
  image: string,
  read: ReadText,
): readonly (string | null)[] => {
  const services = entryAt(tree, 'services')?.value;
  const labels = [...(services?.kind === 'map' && image.includes('traefik') ? services.entries : [])]
    .filter(([name, { value }]) => isLikeRedis(name) || /redis|valkey/i.test(plainText(value, 'image')))
    .flatMap(([, { value }]) => flattenToText(value).match(/traefik\.tcp\..*/g) ?? []);
  try {
    const mounts = readMounts(reader, tree, map, '').filter(({ target }) => mayConfigureProxy(target));
    return [...labels, ...mounts.map((mount) => mountedText(reader, mount, read))];
  } catch (error) {
    if (error instanceof ScenarioError) return [...labels, null];
    throw error;
  }
};

/**
 * Warns that a service built from source is ignored, and describes it. `reason` is why analysing the build failed, or
 * null if that was not tried.
 */
export const ignoreBuiltService = (
  reader: ComposeReader,
  name: string,
  line: number,
  map: YamlMap,
  build: YamlValue,
  read: ReadText,
  reason: Sentence | null,
): IgnoredService => {
  const path = `services.${name}`;
  const kind = builtKind(reader, name, map, build, read);
  const left =
    kind === null
      ? routine(said`is built from source and is ignored`)
      : kind === 'sentinel'
        ? omitted(
            'service',
            said`is built from source and is ignored; it may be a sentinel, and the results apply to the deployment without it`,
          )
        : omitted(
            'service',
            said`is built from source and is ignored; it may be a Redis server, and the results apply to the deployment without it`,
          );
  reader.unbuilt.set(name, reason ?? said`it does not show how Redis is started`);
  reader.warn(line, path, reason === null ? left : said`${left} (${reason})`);
  return { name, leftOut: kind === null ? null : { name: path, kind } };
};

/** Returns the kind of Redis process that a built service may run, or null if it runs something else. */
const builtKind = (
  reader: ComposeReader,
  name: string,
  map: YamlMap,
  build: YamlValue,
  read: ReadText,
): ProcessKind | null => {
  const dockerfile = dockerfileOf(reader, build, read);
  const command = map.entries.get('command')?.value;
  const words = [
    name,
    plainText(map, 'container_name'),
    contextOf(build),
    plainText(build, 'dockerfile'),
    ...(command?.kind === 'list'
      ? command.items.map((item) => (item.kind === 'scalar' ? String(item.value) : ''))
      : [plainText(map, 'command')]),
  ];
  const from = imageOf(reader.scratchReader(), build, `services.${name}`, read)?.from ?? '';
  if (dockerfile !== null && !buildsRedis(dockerfile, from)) return null;
  if (dockerfile === null && !words.some((word) => isSentinel(word) || isLikeRedis(word.toLowerCase()))) return null;
  return [...words, dockerfile ?? ''].some(isSentinel) ? 'sentinel' : 'redis';
};

/** Whether a Dockerfile whose base image is `from` is based on Redis, or starts it. */
const buildsRedis = (dockerfile: string, from: string): boolean =>
  knownImage(from) !== null ||
  isLikeRedis(from) ||
  /^\s*(?:CMD|ENTRYPOINT)\b.*\b(?:redis|valkey)-(?:server|sentinel)\b/im.test(dockerfile);

const isSentinel = (text: string): boolean => /sentinel(?!-dashboard)/i.test(text);
