/**
 * What the entrypoint of the Bitnami Redis Cluster image does with a container's environment: it starts a cluster node,
 * and on one of them it also creates the cluster.
 *
 * Invariant: a variable that would change the server, and is not modelled, is an error or a warning; it is never
 * ignored silently.
 * Source: bitnami/containers, bitnami/redis-cluster README, "Environment variables", and `librediscluster.sh`, read for
 * its behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService } from '../compose/composeService.ts';
import { requiredPassword } from '../conf/confPasswords.ts';
import { portOf } from '../conf/containerOfLines.ts';
import { lastValue } from '../conf/redisConf.ts';
import type { LocatedText } from '../sourceLocation.ts';
import { type NodeNames, type ReadText, TOPOLOGY_PROCESSES_MAX } from '../../../model/topology/topology.ts';
import { readBitnamiConf } from './bitnamiConf.ts';
import { savePoints } from './bitnamiRedis.ts';
import {
  PORT_MAX,
  TLS_VARIABLES,
  commandFlags,
  flagLines,
  imageVariableName,
  integerOf,
  isYes,
  isYesByDefault,
  nonEmptyVariable,
  readVariables,
  variableKey,
  withoutPassword,
} from './bitnamiVariables.ts';
import type { ClusterContainer, Directives } from './containers.ts';
import { bitnamiData, bitnamiDataPath, nodesFileOf, storageOf } from './dataDirectory.ts';

const DATA_DIRECTORY = /^\/bitnami(?:\/(?:redis|valkey)(?:\/data)?)?\/?$/;
const PORT_DEFAULT = 6379;
/** How many times the image tries to resolve each node's name, and the pause between attempts. */
export const DNS_TRIES = 120;
export const DNS_PAUSE_MS = 5000;
const DNS_TRIES_MAX = 1000;

const READ: readonly string[] = [
  'PORT_NUMBER',
  'PASSWORD',
  'PASSWORD_FILE',
  'AOF_ENABLED',
  'RDB_POLICY',
  'RDB_POLICY_DISABLED',
  'EXTRA_FLAGS',
  'NODES',
  'CLUSTER_CREATOR',
  'CLUSTER_REPLICAS',
  'CLUSTER_DYNAMIC_IPS',
  'CLUSTER_ANNOUNCE_IP',
  'CLUSTER_ANNOUNCE_PORT',
  'CLUSTER_ANNOUNCE_BUS_PORT',
  'CLUSTER_ANNOUNCE_HOSTNAME',
  'CLUSTER_PREFERRED_ENDPOINT_TYPE',
  'DNS_RETRIES',
  'CLUSTER_SLEEP_BEFORE_DNS_LOOKUP',
  'CLUSTER_DNS_LOOKUP_RETRIES',
  'CLUSTER_DNS_LOOKUP_SLEEP',
];

/** Reads the variables that the image requires, and throws `CannotStartError` if one is missing. */
const requiredOf = (reader: ComposeReader, service: ComposeService, variables: ReturnType<typeof readVariables>) => {
  const nodes = nonEmptyVariable(variables, 'NODES');
  if (nodes === null) {
    throw reader.cannotStart(
      { line: service.line, key: variableKey(service, 'REDIS_NODES') },
      {
        why: said`is missing, and the image does not start without it`,
        output: `${imageVariableName(service, 'NODES')} is required`,
        fix: said`set ${imageVariableName(service, 'NODES')}`,
      },
    );
  }
  const password = nonEmptyVariable(variables, 'PASSWORD');
  if (password === null && !isYes(service.environment.get('ALLOW_EMPTY_PASSWORD'))) {
    throw reader.cannotStart(
      { line: service.line, key: `${service.path}.environment` },
      withoutPassword(imageVariableName(service, 'PASSWORD')),
    );
  }
  const announceIp = nonEmptyVariable(variables, 'CLUSTER_ANNOUNCE_IP');
  const isDynamic = isYesByDefault(variables.get('CLUSTER_DYNAMIC_IPS'));
  if (!isDynamic && announceIp === null) {
    const variable = imageVariableName(service, 'CLUSTER_ANNOUNCE_IP');
    throw reader.cannotStart(
      { line: service.line, key: variableKey(service, 'REDIS_CLUSTER_ANNOUNCE_IP') },
      {
        why: said`is missing, but the image requires it when dynamic IPs are off`,
        output: `To provide external access you need to provide the ${variable} env var`,
        fix: said`set ${variable}`,
      },
    );
  }
  return { nodes, password, announceIp, isDynamic };
};

export const readBitnamiCluster = (
  reader: ComposeReader,
  service: ComposeService,
  read: ReadText,
): ClusterContainer => {
  const variables = readVariables(reader, service, [...READ, ...TLS_VARIABLES], read);
  const { replaced, overrides } = readBitnamiConf(reader, service, read);
  const flags = [
    ...flagLines(reader, nonEmptyVariable(variables, 'EXTRA_FLAGS')),
    ...flagLines(reader, commandFlags(service)),
  ];
  const { nodes, password, announceIp, isDynamic } = requiredOf(reader, service, variables);
  const port = integerOf(reader, nonEmptyVariable(variables, 'PORT_NUMBER'), PORT_DEFAULT, 1, PORT_MAX);
  const announced: readonly (readonly [string, LocatedText | null])[] = [
    // With dynamic IPs, the image announces the container's own address. Peers see that anyway, so omit the directive.
    ['cluster-announce-ip', isDynamic ? null : announceIp],
    ['cluster-announce-hostname', nonEmptyVariable(variables, 'CLUSTER_ANNOUNCE_HOSTNAME')],
    ['cluster-preferred-endpoint-type', nonEmptyVariable(variables, 'CLUSTER_PREFERRED_ENDPOINT_TYPE')],
    ['cluster-announce-port', nonEmptyVariable(variables, 'CLUSTER_ANNOUNCE_PORT')],
    ['cluster-announce-bus-port', nonEmptyVariable(variables, 'CLUSTER_ANNOUNCE_BUS_PORT')],
  ];
  const creates = isYes(variables.get('CLUSTER_CREATOR'));
  const replicas = integerOf(reader, nonEmptyVariable(variables, 'CLUSTER_REPLICAS'), 1, 0, TOPOLOGY_PROCESSES_MAX);
  if (replaced !== null && lastValue(replaced, 'cluster-enabled')?.text !== 'yes') {
    throw reader.errorAt(
      replaced[0]?.at ?? service.image,
      said`the file does not set cluster-enabled yes and the image does not add it, so the node is not part of a cluster`,
    );
  }
  const isOpen = isYes(service.environment.get('ALLOW_EMPTY_PASSWORD'));
  const file: Directives = replaced?.map(({ words }) => words) ?? [
    ['cluster-enabled', 'yes'],
    ...(isYesByDefault(variables.get('AOF_ENABLED')) ? [['appendonly', 'yes']] : []),
    ...savePoints(reader, variables),
    ...(isOpen && password !== null ? [['requirepass', password.text]] : []),
  ];
  const inFile = requiredPassword([...(replaced ?? []), ...overrides]) ?? (replaced === null ? password : null);
  return {
    port: replaced === null ? port : portOf(reader, replaced, port),
    password: requiredPassword(flags) ?? (isOpen ? inFile : password),
    creates: creates ? { nodes, replicas } : null,
    // Keep the image's order: port, configuration file, then passwords. With ALLOW_EMPTY_PASSWORD, the image ignores
    // any password.
    directives: [
      ...(port === PORT_DEFAULT ? [] : [['port', String(port)]]),
      ...file,
      ...announced.flatMap(([name, placed]) => (placed === null ? [] : [[name, placed.text]])),
      ...overrides.map(({ words }) => words),
      ...(!isOpen && password !== null
        ? [
            ['requirepass', password.text],
            ['masterauth', password.text],
          ]
        : replaced === null
          ? []
          : [['protected-mode', 'no']]),
      ...flags.map(({ words }) => words),
    ],
    configFile: replaced === null ? 'set' : 'rewritten',
    entrypoint: isDynamic
      ? {
          ask: null,
          waitForPrimaryMs: 0,
          nodes: nodeNames(
            nodes.text,
            integerOf(reader, nonEmptyVariable(variables, 'DNS_RETRIES'), DNS_TRIES, 1, DNS_TRIES_MAX),
          ),
        }
      : null,
    ...nodesFileOf(service, [...file, ...[...overrides, ...flags].map(({ words }) => words)], bitnamiDataPath(service)),
    ...bitnamiData(
      reader,
      service,
      storageOf(service, (target) => DATA_DIRECTORY.test(target)),
    ),
  };
};

/** Extracts the host names that the image resolves from a node list such as `redis-0 redis-1:6380`. */
const nodeNames = (text: string, tries: number): NodeNames => ({
  names: [
    ...new Set(
      text
        .split(/[ ,;]+/)
        .filter((word) => word !== '')
        .map((word) => word.replace(/:\d+$/, '')),
    ),
  ],
  tries,
  pauseMs: DNS_PAUSE_MS,
  whileRunning: true,
});
