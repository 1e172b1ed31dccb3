/**
 * Describes a data node that is configured only by redis.conf directives, from a mounted file or command-line options.
 * The result has its role, port and passwords, and whether other containers can connect to it.
 */
import { said } from '../../../../engine/core/said.ts';
import { REDIS_PORT, isAddress, isLoopback } from '../../../model/topology/addresses.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService } from '../compose/composeService.ts';
import type { DataContainer, Directives, Unreachable } from '../images/containers.ts';
import { requiredPassword } from './confPasswords.ts';
import { type ConfLine, clientPort, lastLine, lastValue } from './redisConf.ts';

export interface LinesContext extends Pick<DataContainer, 'keys' | 'configFile' | 'persistentData'> {
  /** Default directives that precede the user's configuration lines. */
  readonly first: Directives;
}

export const containerOfLines = (
  reader: ComposeReader,
  service: ComposeService,
  lines: readonly ConfLine[],
  context: LinesContext,
): DataContainer => {
  const { first, ...common } = context;
  const replicaof = lastLine(lines, 'replicaof');
  const [, host = '', port = ''] = replicaof?.words ?? [];
  const follows = replicaof !== null && !(host.toLowerCase() === 'no' && port.toLowerCase() === 'one');
  return {
    ...common,
    role: follows ? 'replica' : 'primary',
    port: portOf(reader, lines, REDIS_PORT),
    password: requiredPassword(lines),
    directives: [...first, ...lines.map(({ words }) => words)].filter(([name]) => name !== 'replicaof'),
    primaryHost: follows ? { ...replicaof.at, text: host } : null,
    primaryPort: follows ? { ...replicaof.at, text: port } : null,
    sentinel: null,
    primaryPassword: follows ? lastValue(lines, 'masterauth') : null,
    primaryUser: follows ? lastValue(lines, 'masteruser') : null,
    waitForPrimaryMs: 0,
    unreachable: unreachableOf(reader, service, lines),
  };
};

export const portOf = (reader: ComposeReader, lines: readonly ConfLine[], otherwise: number): number =>
  clientPort(lines, (at, message) => reader.errorAt(at, message)) ?? otherwise;

/** Returns why other containers cannot connect to the server (`bind` or protected mode), or null if they can. */
const unreachableOf = (
  reader: ComposeReader,
  service: ComposeService,
  lines: readonly ConfLine[],
): Unreachable | null => {
  const bind = lastLine(lines, 'bind');
  const addresses = bind === null ? [] : boundAddresses(bind);
  if (bind !== null && addresses.length > 0 && addresses.every(isLoopback)) {
    return {
      at: bind.at,
      why: (other, host) => said`${host} listens only on ${addresses.join(' ')}, so ${other} could not connect to it`,
    };
  }
  const other = addresses.find(
    (address) =>
      isAddress(address) &&
      address !== '0.0.0.0' &&
      !isLoopback(address) &&
      !service.addresses.some(({ text }) => text === address),
  );
  if (bind !== null && other !== undefined)
    throw reader.errorAt(bind.at, said`${other} is not an address of this container`);
  const mode = lastValue(lines, 'protected-mode');
  if (mode?.text === 'yes' && requiredPassword(lines) === null) {
    return {
      at: mode,
      isSinceRedis7: bind !== null,
      why: (other, host) => said`${host} is in protected mode without a password, so ${other} could not connect to it`,
    };
  }
  return null;
};

/** Returns the addresses in a `bind` line, without the `-` prefix that marks an address as optional. */
export const boundAddresses = ({ words }: ConfLine): readonly string[] =>
  words
    .slice(1)
    .flatMap((word) => word.split(/\s+/))
    .map((word) => word.replace(/^-/, ''))
    .filter((word) => word !== '');
