/**
 * What the entrypoint of the Bitnami Redis (and Valkey) image does with a container's environment: role, port, primary,
 * passwords, and the directives that it sets at every start.
 *
 * Invariant: a variable that would change the server, and is not modelled, is an error or a warning; it is never
 * ignored silently.
 *
 * Source: bitnami/containers, bitnami/redis README, "Environment variables", and `libredis.sh`, read for its behaviour;
 * release notes for the spellings `main` and `Secondary`.
 */
import { said } from '../../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService } from '../compose/composeService.ts';
import { requiredPassword } from '../conf/confPasswords.ts';
import { containerOfLines } from '../conf/containerOfLines.ts';
import type { LocatedText } from '../sourceLocation.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { readBitnamiConf } from './bitnamiConf.ts';
import {
  type BitnamiVariables,
  PORT_MAX,
  TLS_VARIABLES,
  commandFlags,
  flagLines,
  imageVariableName,
  integerOf,
  isYes,
  isYesByDefault,
  nonEmptyVariable,
  primaryKeys,
  readVariables,
  variableKey,
  withoutPassword,
} from './bitnamiVariables.ts';
import type { DataContainer, Directives, QueriedSentinel } from './containers.ts';
import { bitnamiData, storageOf } from './dataDirectory.ts';

type Role = DataContainer['role'];

const ROLES: Readonly<Record<string, Role>> = {
  main: 'primary',
  master: 'primary',
  primary: 'primary',
  secondary: 'replica',
  slave: 'replica',
  replica: 'replica',
};

const DATA_DIRECTORY = /^\/bitnami(?:\/(?:redis|valkey)(?:\/data)?)?\/?$/;
const PRIMARY_PASSWORD_VARIABLE = 'REDIS_MASTER_PASSWORD';
/** How long a replica's entrypoint waits for the primary's port: the default of `wait-for-port`. */
const WAIT_FOR_PRIMARY_MS = 30_000;

const PORT_DEFAULT = 6379;
const SENTINEL_PORT_DEFAULT = 26_379;

/** The image's variables that this importer reads, without their `REDIS_` or `VALKEY_` prefix. */
const READ: readonly string[] = [
  'REPLICATION_MODE',
  'PORT_NUMBER',
  'MASTER_HOST',
  'MASTER_PORT_NUMBER',
  'AOF_ENABLED',
  'EXTRA_FLAGS',
  'PASSWORD',
  'MASTER_PASSWORD',
  'PASSWORD_FILE',
  'MASTER_PASSWORD_FILE',
  'DATABASE',
  'RDB_POLICY',
  'RDB_POLICY_DISABLED',
  'REPLICA_IP',
  'REPLICA_PORT',
  'DISABLE_COMMANDS',
  'SENTINEL_HOST',
  'SENTINEL_PORT_NUMBER',
  'SENTINEL_MASTER_NAME',
];

export const readBitnamiRedis = (reader: ComposeReader, service: ComposeService, read: ReadText): DataContainer => {
  const variables = readVariables(reader, service, [...READ, ...TLS_VARIABLES], read);
  const { replaced, overrides } = readBitnamiConf(reader, service, read);
  const flags = [
    ...flagLines(reader, nonEmptyVariable(variables, 'EXTRA_FLAGS')),
    ...flagLines(reader, commandFlags(service)),
  ];
  const storage = storageOf(service, (target) => DATA_DIRECTORY.test(target));
  const data = bitnamiData(reader, service, storage);
  if (replaced !== null) {
    // At each start the image copies the mounted file over its own, and ignores the environment.
    const container = containerOfLines(reader, service, [...replaced, ...overrides, ...flags], {
      keys: primaryKeys(service),
      configFile: 'rewritten',
      persistentData: data.persistentData,
      first: [],
    });
    return { ...container, ...data };
  }
  const mode = readRole(reader, variables);
  const role = mode ?? 'primary';
  const primaryHost = nonEmptyVariable(variables, 'MASTER_HOST');
  if (mode === null && primaryHost !== null)
    throw reader.errorAt(primaryHost, said`is set, but REDIS_REPLICATION_MODE is not`);
  if (mode === 'primary' && primaryHost !== null && primaryHost.text !== service.name) {
    throw reader.errorAt(primaryHost, said`is set on a primary, which does not replicate from another node`);
  }
  const port = integerOf(reader, nonEmptyVariable(variables, 'PORT_NUMBER'), PORT_DEFAULT, 1, PORT_MAX);
  const password = nonEmptyVariable(variables, 'PASSWORD');
  const primaryPassword = role === 'replica' ? nonEmptyVariable(variables, 'MASTER_PASSWORD') : null;
  checkPasswords(reader, service, role, password, primaryPassword);
  return {
    role,
    port,
    password: requiredPassword([...overrides, ...flags]) ?? password,
    primaryPassword,
    primaryHost: role === 'replica' ? primaryHost : null,
    primaryPort: role === 'replica' ? nonEmptyVariable(variables, 'MASTER_PORT_NUMBER') : null,
    primaryUser: null,
    sentinel: readSentinel(reader, service, role, variables),
    directives: [
      ...(port === PORT_DEFAULT ? [] : [['port', String(port)]]),
      // The image enables the AOF by default.
      ...(isYesByDefault(variables.get('AOF_ENABLED')) ? [['appendonly', 'yes']] : []),
      // The image's default file has `save ""`, so snapshots are off unless `RDB_POLICY` is set.
      ...(nonEmptyVariable(variables, 'RDB_POLICY') === null ? [['save', '']] : savePoints(reader, variables)),
      ...(password === null ? [] : [['requirepass', password.text]]),
      ...primaryAuth(mode, password, primaryPassword),
      ...(mode === null ? [] : announcement(reader, variables, port)),
      ...disabledCommands(variables),
      ...[...overrides, ...flags].map(({ words }) => words),
    ],
    // The entrypoint writes the settings from the environment into the container's redis.conf, which survives restarts.
    configFile: 'set',
    waitForPrimaryMs: role === 'replica' ? WAIT_FOR_PRIMARY_MS : 0,
    keys: primaryKeys(service),
    unreachable: null,
    ...data,
  };
};

const readRole = (reader: ComposeReader, variables: BitnamiVariables): Role | null => {
  const mode = nonEmptyVariable(variables, 'REPLICATION_MODE');
  if (mode === null) return null;
  const role = Object.hasOwn(ROLES, mode.text.toLowerCase()) ? ROLES[mode.text.toLowerCase()] : undefined;
  if (role === undefined) {
    throw reader.cannotStart(mode, {
      why: said`'${mode.text}' is neither main (or master) nor secondary (or slave, replica)`,
      fix: said`use one of these values`,
    });
  }
  return role;
};

const checkPasswords = (
  reader: ComposeReader,
  service: ComposeService,
  role: Role,
  password: LocatedText | null,
  primaryPassword: LocatedText | null,
): void => {
  if (isYes(service.environment.get('ALLOW_EMPTY_PASSWORD'))) return;
  if (password === null) {
    throw reader.cannotStart(
      { line: service.line, key: `${service.path}.environment` },
      withoutPassword(imageVariableName(service, 'PASSWORD')),
    );
  }
  if (role === 'replica' && primaryPassword === null) {
    throw reader.cannotStart(
      { line: service.line, key: variableKey(service, PRIMARY_PASSWORD_VARIABLE) },
      {
        ...withoutPassword(imageVariableName(service, 'MASTER_PASSWORD')),
        why: said`is missing, and the image does not start a replica without it (or ALLOW_EMPTY_PASSWORD=yes)`,
      },
    );
  }
};

/**
 * Returns the `masterauth` directive. A primary uses its own password, in case it is demoted; a replica uses
 * `MASTER_PASSWORD`.
 */
const primaryAuth = (
  mode: Role | null,
  password: LocatedText | null,
  primaryPassword: LocatedText | null,
): readonly (readonly string[])[] => {
  const placed = mode === 'primary' ? password : primaryPassword;
  return placed === null ? [] : [['masterauth', placed.text]];
};

const readSentinel = (
  reader: ComposeReader,
  service: ComposeService,
  role: Role,
  variables: BitnamiVariables,
): QueriedSentinel | null => {
  const host = nonEmptyVariable(variables, 'SENTINEL_HOST');
  if (host === null) return null;
  if (role === 'primary') {
    reader.warnAt(host, said`is not used on a primary: the image queries the sentinel only on replicas`);
    return null;
  }
  const primaryName = nonEmptyVariable(variables, 'SENTINEL_MASTER_NAME');
  if (primaryName === null) {
    throw reader.error(
      service.line,
      variableKey(service, 'REDIS_SENTINEL_MASTER_NAME'),
      said`is missing, so no sentinel would know the primary`,
    );
  }
  const port = nonEmptyVariable(variables, 'SENTINEL_PORT_NUMBER');
  return { host, primaryName, port: integerOf(reader, port, SENTINEL_PORT_DEFAULT, 1, PORT_MAX) };
};

/**
 * Converts `REDIS_RDB_POLICY`, such as `900#1 300#10`, to `save` directives. If it is unset, the server's defaults
 * apply unless `RDB_POLICY_DISABLED` is set, as in the cluster image.
 */
export const savePoints = (reader: ComposeReader, variables: BitnamiVariables): readonly (readonly string[])[] => {
  const policy = nonEmptyVariable(variables, 'RDB_POLICY');
  if (policy === null) return isYes(variables.get('RDB_POLICY_DISABLED')) ? [['save', '']] : [];
  return policy.text
    .trim()
    .split(/\s+/)
    .map((word) => {
      const [, seconds, changes] = /^([1-9]\d{0,8})#(\d{1,9})$/.exec(word) ?? [];
      if (seconds === undefined || changes === undefined) {
        throw reader.errorAt(policy, said`'${word}' is not a valid save point (seconds#changes)`);
      }
      return ['save', seconds, changes];
    });
};

/**
 * Returns the `replica-announce-*` directives that Bitnami's image sets. By default it announces the primary's port,
 * even if the replica listens on another. The default address, the container's own, needs no directive.
 */
const announcement = (
  reader: ComposeReader,
  variables: BitnamiVariables,
  port: number,
): readonly (readonly string[])[] => {
  const ip = nonEmptyVariable(variables, 'REPLICA_IP');
  const placed = nonEmptyVariable(variables, 'REPLICA_PORT') ?? nonEmptyVariable(variables, 'MASTER_PORT_NUMBER');
  const announced = integerOf(reader, placed, PORT_DEFAULT, 1, PORT_MAX);
  const place = placed ?? nonEmptyVariable(variables, 'PORT_NUMBER');
  if (announced !== port && place !== null) {
    reader.warnAt(place, said`the image announces port ${announced}, but this node listens on ${port}`);
  }
  return [
    ...(ip === null ? [] : [['replica-announce-ip', ip.text]]),
    ...(announced === port ? [] : [['replica-announce-port', String(announced)]]),
  ];
};

/** Converts the comma-separated `REDIS_DISABLE_COMMANDS` to `rename-command` directives. */
const disabledCommands = (variables: BitnamiVariables): Directives =>
  (nonEmptyVariable(variables, 'DISABLE_COMMANDS')?.text.split(/[, ]+/) ?? [])
    .filter((name) => name !== '')
    .map((name) => ['rename-command', name, '']);
