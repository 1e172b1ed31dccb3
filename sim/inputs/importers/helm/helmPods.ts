/**
 * Reads the pod settings common to all charts: zones, names, password and configuration lines.
 *
 * Source: Kubernetes, "Pod topology spread constraints" and "Assigning pods to nodes"; bitnami/charts, `common`
 * templates.
 */
import { utf8 } from '../../../../engine/core/bytes.ts';
import { said } from '../../../../engine/core/said.ts';
import { checkLines } from '../conf/checkLines.ts';
import { lineOfWords, readConf } from '../conf/redisConf.ts';
import { PRIMARY_NAME_DEFAULT } from '../images/bitnamiDefaults.ts';
import { pinnedHost } from '../pinnedNode.ts';
import { padToLine } from '../sourceLocation.ts';
import { routine } from '../warnings.ts';
import { type YamlMap, type YamlValue, peek } from '../yamlTree.ts';
import type { HelmReader } from './helmReader.ts';
import { ASSUMED_PASSWORDS, type MachineSpec } from '../../../model/topology/topology.ts';

export const NAMESPACE = 'default';
const ZONE_LABEL = /(?:^|\/)zone$/;
/** The assumed zones. Helm values do not specify how many there are, and most regions have three. */
const ZONES: readonly string[] = ['zone-a', 'zone-b', 'zone-c'];
const NAME_MAX = 40;
const QUORUM_MAX = 999_999_999;
/** The placeholder for a password that the chart generates or reads from a Secret. All simulated clients use it. */
const PLACEHOLDER_PASSWORD = ASSUMED_PASSWORDS.ofChart;

/** Returns the zone of the pod at `index`, and its Kubernetes node if the pod is pinned to one. */
export type PodPlacement = (index: number) => Pick<MachineSpec, 'zone' | 'host'>;

/**
 * Returns the placement of pods: spread across zones if `section` requests it, otherwise all in one zone. `section` is
 * '' for charts that have these values at the top level.
 */
export const podPlacement = (
  reader: HelmReader,
  section: string,
  asksForZones = (path: string): boolean => hasZone(reader.find(path)?.value),
): PodPlacement => {
  const at = (key: string): string => (section === '' ? key : `${section}.${key}`);
  const pinned = pinnedHost((key) => (key === 'nodeName' ? undefined : reader.find(at(key))?.value));
  const fixed = selectedZone(reader, at('nodeSelector'));
  const spread = ['topologySpreadConstraints', 'affinity'].map(at).find(asksForZones);
  if (fixed !== null || pinned.host !== undefined) return () => ({ zone: fixed ?? 'zone-a', ...pinned });
  if (spread !== undefined) {
    reader.warn(spread, said`spreads the pods across zones; assuming ${ZONES.length} zones`);
    return (index) => ({ zone: ZONES[index % ZONES.length] ?? 'zone-a' });
  }
  if (mayShareNodes(reader, section)) {
    reader.warn(at('podAntiAffinityPreset'), said`is off, so pods may share a machine; assuming one machine per pod`);
  }
  return () => ({ zone: 'zone-a' });
};

/** Returns the placement of pods, and whether they may share nodes, for a chart without default anti-affinity. */
export const placementWithoutPreset = (
  reader: HelmReader,
  section: string,
): { readonly places: PodPlacement; readonly mayShare: boolean } => ({
  places: podPlacement(reader, section),
  mayShare: mayShareNodes(reader, section, 'none'),
});

/**
 * Reads `sentinel.quorum`, and warns if `count` sentinels cannot reach it. Throws if the monitored primary's name, at
 * the values path `nameAt`, is invalid.
 */
export const readQuorum = (reader: HelmReader, nameAt: string, count: number): number => {
  const quorum = reader.integer('sentinel.quorum', 2, 1, QUORUM_MAX);
  if (quorum > count) {
    reader.warn(
      'sentinel.quorum',
      count === 1
        ? said`is ${quorum}, but there is only 1 sentinel: the quorum can never be reached`
        : said`is ${quorum}, but there are only ${count} sentinels: the quorum can never be reached`,
    );
  }
  const primaryName = reader.text(nameAt, PRIMARY_NAME_DEFAULT);
  if (!/^[A-Za-z0-9.\-_]{1,63}$/.test(primaryName))
    throw reader.error(nameAt, said`'${primaryName}' is not a valid primary name for Sentinel`);
  return quorum;
};

/** Whether the pods of `section` may share a node, because they have no anti-affinity or spread constraint. */
export const mayShareNodes = (reader: HelmReader, section: string, preset: string = 'soft'): boolean => {
  const at = (key: string): string => (section === '' ? key : `${section}.${key}`);
  const isSet = ['topologySpreadConstraints', 'affinity'].some((key) => {
    const value = reader.find(at(key))?.value;
    return (
      value !== undefined &&
      (value.kind === 'map'
        ? value.entries.size > 0
        : value.kind === 'list'
          ? value.items.length > 0
          : peek(value) !== '')
    );
  });
  return !isSet && ['', 'none'].includes(reader.text(at('podAntiAffinityPreset'), preset));
};

/** The zone in a `nodeSelector`. */
const selectedZone = (reader: HelmReader, path: string): string | null => {
  const selector = reader.find(path)?.value;
  if (selector?.kind !== 'map') return null;
  for (const [label, { value }] of selector.entries) {
    if (ZONE_LABEL.test(label) && value.kind === 'scalar' && /^[A-Za-z0-9._-]{1,63}$/.test(String(value.value)))
      return String(value.value);
  }
  return null;
};

/** Whether any `topologyKey` within `value` is a zone label. */
const hasZone = (value: YamlValue | undefined): boolean => {
  if (value === undefined || value.kind === 'scalar') return false;
  if (value.kind === 'list') return value.items.some(hasZone);
  return hasZoneKey(value) || [...value.entries.values()].some((entry) => hasZone(entry.value));
};

const hasZoneKey = (map: YamlMap): boolean => {
  const key = map.entries.get('topologyKey')?.value;
  return key?.kind === 'scalar' && ZONE_LABEL.test(String(peek(key)));
};

/**
 * Returns the base name of a Helm release's resources: `fullnameOverride` if set, and otherwise `RELEASE-NAME`. NAME is
 * `nameOverride` or the chart's name, and is omitted if the release name already contains it.
 */
export const readName = (reader: HelmReader, otherwise: string): string => {
  const path = reader.text('fullnameOverride', '') === '' ? 'nameOverride' : 'fullnameOverride';
  const own = reader.text(path, '') === '' ? otherwise : reader.text(path, '');
  const name =
    path === 'fullnameOverride' || reader.release === null
      ? own
      : (reader.release.includes(own) ? reader.release : `${reader.release}-${own}`)
          .slice(0, NAME_MAX)
          .replace(/-+$/, '');
  if (name.length > NAME_MAX || !/^[a-z0-9](?:[a-z0-9-]*[a-z0-9])?$/.test(name)) {
    throw reader.error(path, said`'${name}' is not a valid Kubernetes name of at most ${NAME_MAX} characters`);
  }
  return name;
};

/**
 * Reads the password at the key `at`. Returns a placeholder if it is generated, or comes from the Secret named at
 * `secretAt`.
 */
export const readPassword = (reader: HelmReader, at: string, secretAt: string): string => {
  const common = reader.text('global.redis.password', '');
  const own = reader.text(at, '');
  if (common !== '' && own !== '' && common !== own) {
    reader.warn(at, said`is not used: ${reader.key('global.redis.password')} overrides it`);
  }
  const secret = reader.text(secretAt, '');
  const password = secret !== '' ? '' : common === '' ? own : common;
  if (/[\p{Cc} ]/u.test(password)) throw reader.error(at, said`must not contain spaces or control characters`);
  if (password !== '') return utf8(password);
  reader.warn(
    secret === '' ? at : secretAt,
    routine(
      secret === ''
        ? said`is empty, so the chart generates a random password`
        : said`names a Secret that is not read; assuming that it has a password`,
    ),
  );
  return PLACEHOLDER_PASSWORD;
};

/** Parses the configuration text at `path` into directives, in the order in which the server reads them. */
export const confLines = (
  reader: HelmReader,
  path: string,
  otherwise: string,
  kind: 'redis' | 'sentinel' = 'redis',
): readonly (readonly string[])[] => linesOfText(reader, path, reader.text(path, otherwise), kind);

/** Parses `text`, which a chart derives from the value at `path`, into directives. */
export const linesOfText = (
  reader: HelmReader,
  path: string,
  text: string,
  kind: 'redis' | 'sentinel' = 'redis',
): readonly (readonly string[])[] => {
  if (text.includes('{{')) throw reader.error(path, said`contains a template, which the importer does not render`);
  const { file, line, key } = reader.locate(path);
  const lines = readConf(padToLine(text, line), file, () => 'unknown', key);
  // Validate sentinel directives later, because they depend on lines that the chart adds, such as `sentinel monitor`.
  if (kind === 'sentinel') return lines.map(({ words }) => words);
  return checkLines(lines, kind, file, (warning) => reader.note(warning)).map(({ words }) => words);
};

/** Matches FLUSHDB and FLUSHALL, which the chart disables by default and which do not affect availability. */
const FLUSHES = /^flush(?:db|all)$/i;

/** Returns the directives for a section's `disableCommands` and `extraFlags`. */
export const sectionOptions = (reader: HelmReader, section: string): readonly (readonly string[])[] => [
  ...reader
    .texts(`${section}.disableCommands`)
    .filter((name) => !FLUSHES.test(name))
    .map((name) => ['rename-command', name, '']),
  ...extraFlags(reader, `${section}.extraFlags`),
];

/** Converts a list of flags to directives. `--name value` may be one list item or several. */
export const extraFlags = (reader: HelmReader, path: string): readonly (readonly string[])[] => {
  const at = reader.locate(path);
  const lines: string[][] = [];
  for (const word of reader.texts(path).flatMap((item) => item.trim().split(/\s+/))) {
    const last = lines.at(-1);
    if (word.startsWith('--')) lines.push([word.slice(2)]);
    else if (last === undefined) throw reader.error(path, said`'${word}' is not preceded by an --option`);
    else last.push(word);
  }
  return checkLines(
    lines.map((words) => lineOfWords(words, at)),
    'redis',
    reader.file,
    (warning) => reader.note(warning),
  ).map(({ words }) => words);
};

/** Reads a boolean written as `true`, `false`, `yes` or `no`. */
export const yesOrNo = (reader: HelmReader, path: string, otherwise: boolean): boolean => {
  const text = reader.text(path, otherwise ? 'yes' : 'no').toLowerCase();
  if (!['yes', 'no', 'true', 'false'].includes(text)) throw reader.error(path, said`must be yes or no, not '${text}'`);
  return text === 'yes' || text === 'true';
};
