/**
 * Reads the environment of a Bitnami container as the image's scripts do: `REDIS_X` and `VALKEY_X` are the same
 * variable, yes is `yes`, `true` or `1`, and an empty variable counts as missing.
 *
 * Invariant: variables that are not used are listed in one warning for the service.
 * Source: bitnami/containers, READMEs of bitnami/redis and bitnami/redis-sentinel, "Environment variables".
 */
import { utf8 } from '../../../../engine/core/bytes.ts';
import { said } from '../../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService } from '../compose/composeService.ts';
import type { StartupExit } from '../cannotStart.ts';
import { knownImage } from './images.ts';
import { serverArguments } from '../../../world/startup/serverLines.ts';
import { checkArguments } from './serverCommand.ts';
import type { ConfLine } from '../conf/redisConf.ts';
import type { LocatedText } from '../sourceLocation.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import type { PrimarySettingLocations } from './containers.ts';
import { findMounted } from './mounts.ts';
import { isSecretName } from '../../../model/secrets/secretNames.ts';

/** A container's variables, keyed by name without the `REDIS_` or `VALKEY_` prefix. */
export type BitnamiVariables = ReadonlyMap<string, LocatedText>;

export const PORT_MAX = 65_535;

/**
 * Reads the `REDIS_` and `VALKEY_` variables, and warns about any not in `known`. Throws if the two prefixes give
 * different values.
 */
export const readVariables = (
  reader: ComposeReader,
  service: ComposeService,
  known: readonly string[],
  read: ReadText,
): BitnamiVariables => {
  const found = new Map<string, LocatedText>();
  const ignored: string[] = [];
  for (const [name, placed] of service.environment) {
    const bare = /^(?:REDIS|VALKEY)_(.+)$/.exec(name)?.[1]?.replace(/(^|^SENTINEL_)PRIMARY_/, '$1MASTER_');
    if (bare === undefined) continue;
    if (/\p{Cc}/u.test(placed.text)) throw reader.errorAt(placed, said`must not contain control characters`);
    const other = found.get(bare);
    if (other !== undefined && other.text !== placed.text) {
      throw reader.errorAt(
        placed,
        isSecretName(name)
          ? said`differs from ${other.key}`
          : said`is '${placed.text}', but ${other.key} is '${other.text}'`,
      );
    }
    found.set(bare, placed);
    if (!known.includes(bare)) ignored.push(name);
  }
  if (ignored.length > 0) {
    reader.warn(service.line, `${service.path}.environment`, said`not used in this version: ${ignored.join(', ')}`);
  }
  // Encode passwords as UTF-8, because directive arguments are byte strings.
  return new Map(
    [...withFiles(reader, service, found, read)].map(([name, placed]) => [
      name,
      name.endsWith('PASSWORD') ? { ...placed, text: utf8(placed.text) } : placed,
    ]),
  );
};

/** Returns the variable, or null if it is unset or empty. */
export const nonEmptyVariable = (variables: BitnamiVariables, name: string): LocatedText | null =>
  notEmpty(variables.get(name));

const notEmpty = (placed: LocatedText | undefined): LocatedText | null =>
  placed === undefined || placed.text === '' ? null : placed;

export const isYes = (placed: LocatedText | null | undefined): boolean => /^(?:yes|true|1)$/i.test(placed?.text ?? '');

/** Reads a boolean variable that defaults to true when it is unset. */
export const isYesByDefault = (placed: LocatedText | undefined): boolean => placed === undefined || isYes(placed);

export const integerOf = (
  reader: ComposeReader,
  placed: LocatedText | null,
  otherwise: number,
  min: number,
  max: number,
): number => (placed === null ? otherwise : reader.integer(placed, min, max));

/** Resolves password variables of the form `NAME_FILE`, which name a mounted file whose content overrides `NAME`. */
const withFiles = (
  reader: ComposeReader,
  service: ComposeService,
  variables: BitnamiVariables,
  read: ReadText,
): BitnamiVariables => {
  const all = new Map(variables);
  for (const name of variables.keys()) {
    const placed = name.endsWith('PASSWORD_FILE') ? nonEmptyVariable(variables, name) : null;
    if (placed === null) continue;
    const found = findMounted(reader, service.mounts, placed.text, read, placed);
    if (found === null) throw reader.errorAt(placed, said`'${placed.text}' is not provided by any mount in this file`);
    all.set(name.slice(0, -'_FILE'.length), { ...placed, text: found.text.replace(/\r?\n$/, '') });
  }
  return all;
};

/** The image's TLS variables. Certificate paths do not affect the simulation: see `sim/world/machine/tls.ts`. */
export const TLS_VARIABLES: readonly string[] = ['', 'SENTINEL_'].flatMap((kind) =>
  [
    'ENABLED',
    'PORT_NUMBER',
    'CERT_FILE',
    'KEY_FILE',
    'KEY_FILE_PASS',
    'CA_FILE',
    'CA_DIR',
    'DH_PARAMS_FILE',
    'AUTH_CLIENTS',
  ].map((name) => `${kind}TLS_${name}`),
);

/** Whether the container's image switches TLS on. */
export const hasTls = ({ environment }: Pick<ComposeService, 'environment'>): boolean =>
  [...environment].some(([name, placed]) => /^(?:REDIS|VALKEY)_(?:SENTINEL_)?TLS_ENABLED$/.test(name) && isYes(placed));

/** Returns the key path to cite in a message about a missing variable. */
export const variableKey = (service: ComposeService, name: string): string => `${service.path}.environment.${name}`;

/** Returns a variable's full name in the service's image, such as `REDIS_MASTER_HOST` or `VALKEY_PRIMARY_HOST`. */
export const imageVariableName = ({ image }: Pick<ComposeService, 'image'>, name: string): string =>
  knownImage(image.text)?.product === 'valkey' ? `VALKEY_${name.replace('MASTER', 'PRIMARY')}` : `REDIS_${name}`;

/** Returns the password variables that the image requires, given the `names` of the variables that are set. */
export const neededPasswords = (
  service: Pick<ComposeService, 'image'>,
  names: readonly string[],
): readonly string[] => {
  const { kind = 'official' } = knownImage(service.image.text) ?? {};
  if (kind === 'official' || names.includes('ALLOW_EMPTY_PASSWORD')) return [];
  const [own, ofPrimary] = [imageVariableName(service, 'PASSWORD'), imageVariableName(service, 'MASTER_PASSWORD')];
  if (kind === 'bitnamiSentinel') return [ofPrimary];
  return names.some((name) => /_(?:MASTER|PRIMARY|SENTINEL)_HOST$/.test(name)) ? [own, ofPrimary] : [own];
};

/** Describes the image's exit when the password `variable` is not set. */
export const withoutPassword = (variable: string): StartupExit => ({
  why: said`has neither a password nor ALLOW_EMPTY_PASSWORD=yes, so the image refuses to start`,
  output: `The ${variable} environment variable is empty or not set.`,
  fix: said`set ${variable}`,
});

/** Returns the locations of the variables that give replicas and sentinels their primary's host, port and password. */
export const primaryKeys = (service: ComposeService): PrimarySettingLocations => ({
  host: { line: service.line, key: variableKey(service, 'REDIS_MASTER_HOST') },
  port: { line: service.line, key: variableKey(service, 'REDIS_MASTER_PORT_NUMBER') },
  password: { line: service.line, key: variableKey(service, 'REDIS_MASTER_PASSWORD') },
});

/**
 * Returns the arguments after `run.sh`, which go to the server. Expects a command that `bitnamiStart` has reduced to
 * `run.sh ARGS…`.
 */
export const commandFlags = ({ command }: ComposeService): LocatedText | null =>
  command === null ? null : { ...command.at, text: command.words.slice(1).join(' ') };

/** Parses and validates flags of the form `--name value …` as configuration lines. */
export const flagLines = (reader: ComposeReader, placed: LocatedText | null | undefined): readonly ConfLine[] => {
  if (placed === undefined || placed === null) return [];
  const flags = placed.text.split(/\s+/).filter((word) => word !== '');
  const [first = '--'] = flags;
  if (!first.startsWith('--')) throw reader.errorAt(placed, said`'${first}' is not preceded by an --option`);
  const given = serverArguments(['redis-server', ...flags]);
  checkArguments(reader, placed, given);
  return reader.checked(
    given.options.map((words) => ({ words, at: placed })),
    'redis',
    null,
  );
};
