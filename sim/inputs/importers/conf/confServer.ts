/**
 * One redis.conf or sentinel.conf as a server of a topology: its name, its port, its addresses, and the servers that it
 * refers to.
 *
 * Source: redis.conf and sentinel.conf of Redis 7.0.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { Sentence } from '../../../../engine/core/said.ts';
import { REDIS_PORT, SENTINEL_PORT, isAddress, isLoopback } from '../../../model/topology/addresses.ts';
import type { ContainerSupervision } from '../compose/composeSupervision.ts';
import { type LocatedText, locatedError, resolveFromFile } from '../sourceLocation.ts';
import type { ProcessKind, ProcessSpec, ReadText } from '../../../model/topology/topology.ts';
import { boundAddresses } from './containerOfLines.ts';
import { checkLines } from './checkLines.ts';
import { type ConfLine, clientPort, lastLine, readConf } from './redisConf.ts';

export interface ConfServer {
  readonly name: string;
  readonly file: string;
  readonly kind: ProcessKind;
  readonly port: number;
  readonly lines: readonly ConfLine[];
  /** The IPv4 addresses that the server binds or announces. Empty if its file has none. */
  readonly addresses: readonly string[];
  /** The host names that the server announces. */
  readonly names: readonly string[];
  /** The location of the `bind` line if the server listens only on the loopback interface, otherwise null. */
  readonly loopbackOnly: LocatedText | null;
  /** The other servers that the file refers to: its primary, or a sentinel's monitored primaries and known peers. */
  readonly references: readonly Reference[];
  /** The server's container, or null if only its configuration file is known. */
  readonly container: HostedContainer | null;
}

/** The container of a server, in a deployment that has one Compose file per machine. */
export interface HostedContainer
  extends Pick<ProcessSpec, 'configFile' | 'origin' | 'persistentData' | 'restart' | 'version'>, ContainerSupervision {
  readonly machine: string;
}

/** The input from which `serverOf` derives a `ConfServer`: the configuration lines and their origin. */
export type ConfSource = Pick<ConfServer, 'name' | 'file' | 'kind' | 'lines' | 'container'>;

export interface Reference {
  readonly host: string;
  readonly port: number;
  readonly at: LocatedText;
  /** The source of the reference: `replicaof` (follows), `sentinel monitor` (watches) or `sentinel known-*` (peer). */
  readonly kind: 'follows' | 'watches' | 'peer';
}

/** Directives with a server's own address. */
const ANNOUNCED: readonly string[] = ['replica-announce-ip', 'cluster-announce-ip', 'cluster-announce-hostname'];
/** File names that are too generic to identify a server. */
const COMMON_NAMES: readonly string[] = ['redis', 'sentinel', 'valkey', 'redis-sentinel', 'valkey-sentinel'];

/** Reads one configuration file as a server. `taken` holds the server names already in use. Throws `ScenarioError`. */
export const readConfServer = (
  file: string,
  text: string,
  read: ReadText,
  taken: ReadonlySet<string>,
  warn: (warning: Sentence) => void,
): ConfServer => {
  const all = readConf(text, file, (path, from) => {
    const found = resolveFromFile(from, path);
    try {
      return { file: found, text: read(found) };
    } catch (error) {
      if (error instanceof ScenarioError) return 'unknown';
      throw error;
    }
  });
  const kind = all.some(({ words }) => words[0] === 'sentinel') ? 'sentinel' : 'redis';
  return serverOf({
    name: nameOf(file, kind, taken),
    file,
    kind,
    lines: checkLines(all, kind, file, warn),
    container: null,
  });
};

/** Derives a server's port, addresses and references from its lines. Throws `ScenarioError` if they are invalid. */
export const serverOf = (source: ConfSource): ConfServer => {
  const { file, kind, lines } = source;
  const bind = lastLine(lines, 'bind');
  const bound = bind === null ? [] : boundAddresses(bind);
  const announced = lines
    .flatMap(({ words }) => {
      const [name = '', value = '', more = ''] = words;
      if (ANNOUNCED.includes(name)) return [value];
      return name === 'sentinel' && value.toLowerCase() === 'announce-ip' ? [more] : [];
    })
    .filter((text) => text !== '');
  return {
    ...source,
    port: portOf(lines, kind, file),
    addresses: [...new Set([...announced, ...bound].filter(isOwnAddress))],
    names: [...new Set(announced.filter((text) => !isAddress(text)))],
    loopbackOnly: bind !== null && bound.length > 0 && bound.every(isLoopback) ? bind.at : null,
    references: lines.flatMap(referencesOf),
  };
};

const isOwnAddress = (text: string): boolean => isAddress(text) && text !== '0.0.0.0' && !isLoopback(text);

const portOf = (lines: readonly ConfLine[], kind: ProcessKind, file: string): number =>
  clientPort(lines, (at, message) => locatedError(at, file, message)) ??
  (kind === 'sentinel' ? SENTINEL_PORT : REDIS_PORT);

const referencesOf = ({ words, at }: ConfLine): readonly Reference[] => {
  const [name = '', second = '', third = '', fourth = '', fifth = ''] = words;
  if (name === 'replicaof') {
    const follows = second.toLowerCase() !== 'no' || third.toLowerCase() !== 'one';
    return follows ? [{ host: second, port: Number(third), at, kind: 'follows' }] : [];
  }
  if (name !== 'sentinel') return [];
  const word = second.toLowerCase();
  if (word === 'monitor') return [{ host: fourth, port: Number(fifth), at, kind: 'watches' }];
  return word.startsWith('known-') ? [{ host: fourth, port: Number(fifth), at, kind: 'peer' }] : [];
};

/** Derives a unique server name from the file name, or from the directory if the file name is generic. */
const nameOf = (file: string, kind: ProcessKind, taken: ReadonlySet<string>): string => {
  const parts = file.split('/').map((part) => part.replace(/[^A-Za-z0-9._-]/g, '-'));
  const own = (parts.at(-1) ?? '').replace(/\.(?:conf|cfg|txt)$/i, '') || 'redis';
  const directory = parts.at(-2) ?? '';
  const isCommon = COMMON_NAMES.includes(own) && /^[A-Za-z0-9]/.test(directory);
  const base = (
    isCommon ? `${directory}${kind === 'sentinel' && !directory.includes('sentinel') ? '-sentinel' : ''}` : own
  ).slice(0, 50);
  if (!taken.has(base)) return base;
  let number = 2;
  while (taken.has(`${base}-${number}`)) number++;
  return `${base}-${number}`;
};
