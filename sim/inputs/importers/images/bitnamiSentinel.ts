/**
 * Models how the entrypoint of the Bitnami Redis Sentinel image turns environment variables into a configuration. It
 * writes the configuration file at the first start only. Later starts use the file as the sentinel has left it, and
 * ignore the environment.
 *
 * Invariant: a variable that would change the sentinel, and is not modelled, is an error or a warning; it is never
 * ignored silently. `composeSentinels.ts` compares the settings with those of the data nodes.
 *
 * Source: bitnami/containers, bitnami/redis-sentinel README, "Environment variables", and `libredissentinel.sh`, read
 * for its behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService } from '../compose/composeService.ts';
import { omitted } from '../omitted.ts';
import type { LocatedText } from '../sourceLocation.ts';
import { sentinelDirectives } from '../../../model/topology/sentinelDirectives.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import {
  PORT_MAX,
  TLS_VARIABLES,
  commandFlags,
  integerOf,
  isYes,
  isYesByDefault,
  nonEmptyVariable,
  primaryKeys,
  readVariables,
  variableKey,
} from './bitnamiVariables.ts';
import type { SentinelContainer } from './containers.ts';
import { outlivesContainer, storageOf } from './dataDirectory.ts';
import { PRIMARY_NAME_DEFAULT } from './bitnamiDefaults.ts';

/** The image's defaults. */
const PORT = 26_379;
const QUORUM = '2';
const DOWN_AFTER_MS = 60_000;
const FAILOVER_TIMEOUT_MS = 180_000;
/** The default host to monitor. It is used only if the Compose file has a service with this name. */
export const PRIMARY_HOST_DEFAULT = 'redis';
/** The sentinel's `parallel-syncs`. It is fixed, because the image has no variable for it. */
const PARALLEL_SYNCS = 1;
/** The Redis 7 directive that sets how long a restarted primary still counts as down. */
const REBOOT_PERIOD_DIRECTIVE = 'master-reboot-down-after-period';

const MS_MAX = 999_999_999;
const DATA_DIRECTORY = /^\/bitnami(?:\/(?:redis|valkey)-sentinel(?:\/conf)?)?\/?$/;

const READ: readonly string[] = [
  'MASTER_SET',
  'MASTER_HOST',
  'MASTER_PORT_NUMBER',
  'MASTER_PASSWORD',
  'MASTER_USER',
  'MASTER_PASSWORD_FILE',
  'SENTINEL_QUORUM',
  'SENTINEL_DOWN_AFTER_MILLISECONDS',
  'SENTINEL_FAILOVER_TIMEOUT',
  'SENTINEL_PASSWORD',
  'SENTINEL_PASSWORD_FILE',
  'SENTINEL_PORT_NUMBER',
  'SENTINEL_RESOLVE_HOSTNAMES',
  'SENTINEL_ANNOUNCE_HOSTNAMES',
  'SENTINEL_ANNOUNCE_IP',
  'SENTINEL_ANNOUNCE_PORT',
  'SENTINEL_MASTER_REBOOT_DOWN_AFTER_PERIOD',
];

export const readBitnamiSentinel = (
  reader: ComposeReader,
  service: ComposeService,
  read: ReadText,
): SentinelContainer => {
  const variables = readVariables(reader, service, [...READ, ...TLS_VARIABLES], read);
  const flags = commandFlags(service);
  if (flags !== null && flags.text !== '')
    reader.warnAt(flags, omitted('setting', said`the arguments after run.sh are not applied to the sentinel`));
  const integer = (name: string, otherwise: number, min: number, max: number): number =>
    integerOf(reader, nonEmptyVariable(variables, name), otherwise, min, max);
  const byDefault = (name: string, text: string): LocatedText =>
    nonEmptyVariable(variables, name) ?? { line: service.line, key: variableKey(service, `REDIS_${name}`), text };
  const user = nonEmptyVariable(variables, 'MASTER_USER');
  if (user !== null && user.text !== 'default')
    throw reader.errorAt(user, said`'${user.text}': users other than 'default' are not supported yet`);
  const quorum = byDefault('SENTINEL_QUORUM', QUORUM);
  reader.integer(quorum, 1, MS_MAX);
  const announceIp = nonEmptyVariable(variables, 'SENTINEL_ANNOUNCE_IP');
  if (announceIp !== null && service.replicas > 1) {
    throw reader.errorAt(
      announceIp,
      said`cannot be shared by ${service.replicas} sentinels: they would be treated as one`,
    );
  }
  const announcePort = nonEmptyVariable(variables, 'SENTINEL_ANNOUNCE_PORT');
  const primaryName = checkName(reader, byDefault('MASTER_SET', PRIMARY_NAME_DEFAULT));
  const rebootDownAfterMs = integer('SENTINEL_MASTER_REBOOT_DOWN_AFTER_PERIOD', 0, 0, MS_MAX);
  const settings = {
    quorum: Number(quorum.text),
    port: integer('SENTINEL_PORT_NUMBER', PORT, 1, PORT_MAX),
    parallelSyncs: PARALLEL_SYNCS,
    downAfterMs: integer('SENTINEL_DOWN_AFTER_MILLISECONDS', DOWN_AFTER_MS, 1, MS_MAX),
    failoverTimeoutMs: integer('SENTINEL_FAILOVER_TIMEOUT', FAILOVER_TIMEOUT_MS, 1, MS_MAX),
    resolvesNames: isYesByDefault(variables.get('SENTINEL_RESOLVE_HOSTNAMES')),
    announcesNames: isYes(variables.get('SENTINEL_ANNOUNCE_HOSTNAMES')),
    announceIp: announceIp?.text,
    announcePort: announcePort === null ? undefined : reader.integer(announcePort, 1, PORT_MAX),
    password: nonEmptyVariable(variables, 'SENTINEL_PASSWORD')?.text,
    primaryUser: user?.text,
    primaryPassword: nonEmptyVariable(variables, 'MASTER_PASSWORD')?.text,
    more:
      rebootDownAfterMs === 0
        ? []
        : [['sentinel', REBOOT_PERIOD_DIRECTIVE, primaryName.text, String(rebootDownAfterMs)]],
  };
  return {
    port: settings.port,
    password: nonEmptyVariable(variables, 'SENTINEL_PASSWORD'),
    resolvesNames: settings.resolvesNames,
    resolvesNamesAt: { line: service.line, key: variableKey(service, 'REDIS_SENTINEL_RESOLVE_HOSTNAMES') },
    keys: primaryKeys(service),
    watches: [
      {
        name: primaryName,
        host: nonEmptyVariable(variables, 'MASTER_HOST'),
        port: nonEmptyVariable(variables, 'MASTER_PORT_NUMBER'),
        quorum,
        password: nonEmptyVariable(variables, 'MASTER_PASSWORD'),
        user: null,
      },
    ],
    configFile: 'kept',
    persistentData: outlivesContainer(
      service,
      storageOf(service, (target) => DATA_DIRECTORY.test(target)),
    ),
    configure: (primaryHost, primaryPort) =>
      sentinelDirectives({ ...settings, primaryName: primaryName.text, primaryHost, primaryPort }),
  };
};

/** Returns the primary's name, or throws if it has characters that Sentinel does not allow. */
const checkName = (reader: ComposeReader, placed: LocatedText): LocatedText => {
  if (/^[A-Za-z0-9.\-_]{1,63}$/.test(placed.text)) return placed;
  throw reader.errorAt(placed, said`'${placed.text}' is not a valid primary name for Sentinel`);
};
