/**
 * Checks whether servers from several configuration files can work together. It is an error if one server would refuse
 * another's connection. Settings that would merely work badly cause a warning.
 *
 * Source: networking.c (acceptCommonHandler) of Redis 7.0 for protected mode.
 */
import { protectsWhenBound } from '../../../../engine/index.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { isLoopback } from '../../../model/topology/addresses.ts';
import type { ProcessSpec } from '../../../model/topology/topology.ts';
import { type LocatedText, formatLocation, locatedError } from '../sourceLocation.ts';
import type { ConfMachines } from './confMachines.ts';
import { requiredPassword } from './confPasswords.ts';
import type { ConfServer, Reference } from './confServer.ts';
import { type ConfLine, lastLine, lastValue } from './redisConf.ts';
import { omitted } from '../omitted.ts';

export const checkPortConflicts = (servers: readonly ConfServer[], { machineOf }: ConfMachines): void => {
  const taken = new Map<string, ConfServer>();
  for (const server of servers) {
    const machine = machineOf.get(server)?.name ?? '';
    const other = taken.get(`${machine}:${server.port}`);
    const at = server.lines.findLast(({ words: [name] }) => name === 'port')?.at ?? { line: 1, key: 'port' };
    if (other !== undefined)
      throw locatedError(at, server.file, said`port ${server.port} is also used by ${other.file} on the same machine`);
    taken.set(`${machine}:${server.port}`, server);
  }
};

/**
 * Warns if two servers on one machine use the same RDB path. Real servers would overwrite each other's data, but in the
 * simulation each has its own directory.
 */
export const warnOfSharedFiles = (
  servers: readonly ConfServer[],
  { machineOf }: ConfMachines,
  warn: (warning: Sentence) => void,
): void => {
  const owners = new Map<string, ConfServer>();
  for (const server of servers) {
    const directory = lastValue(server.lines, 'dir');
    if (server.kind === 'sentinel' || directory === null || !directory.text.startsWith('/')) continue;
    const path = `${directory.text.replace(/\/$/, '')}/${lastValue(server.lines, 'dbfilename')?.text ?? 'dump.rdb'}`;
    const key = `${machineOf.get(server)?.name}:${path}`;
    const other = owners.get(key);
    if (other !== undefined) {
      warn(
        said`${formatLocation(directory, server.file)}: ${path} is also used by ${other.file} on the same machine; in the simulation each has its own copy`,
      );
    }
    owners.set(key, other ?? server);
  }
};

/** Checks that the server at a referenced address would accept a connection from `server`. */
export const checkReference = (
  server: ConfServer,
  reference: Reference,
  { meantBy, machineOf }: ConfMachines,
  warn: (warning: Sentence) => void,
  withoutImage: Pick<ProcessSpec, 'version'>,
): void => {
  const { at, host, port, kind } = reference;
  const target = meantBy.get(reference) ?? null;
  if (target === null) {
    warn(
      omitted(
        'file',
        said`${formatLocation(at, server.file)}: ${host}:${port} matches none of the given files and is ignored`,
      ),
    );
    return;
  }
  if (kind === 'peer') return;
  if (target.kind === 'sentinel')
    throw locatedError(at, server.file, said`${host}:${port} is ${target.file}, which is a sentinel, not a data node`);
  checkPassword(server, reference, target, warn);
  if (isLoopback(host)) return;
  if (target.loopbackOnly !== null && machineOf.get(target) !== machineOf.get(server)) {
    throw locatedError(
      target.loopbackOnly,
      target.file,
      said`listens only on the loopback interface, but ${server.file} is on another machine`,
    );
  }
  if (lastLine(target.lines, 'bind') !== null && !protectsWhenBound((target.container ?? withoutImage).version)) return;
  const mode = target.lines.findLast(({ words: [name] }) => name === 'protected-mode');
  if (mode?.words[1] !== 'no' && requiredPassword(target.lines) === null) {
    throw locatedError(
      mode?.at ?? { file: target.file, line: 1, key: 'protected-mode' },
      target.file,
      mode === undefined
        ? said`is on by default and there is no password, so all non-loopback connections are rejected, including those from ${server.file}`
        : said`is on and there is no password, so all non-loopback connections are rejected, including those from ${server.file}`,
    );
  }
};

/**
 * Checks the password that a replica or sentinel uses for its primary. Credentials of a non-default ACL user are not
 * checked here; wrong ones show up when the simulation runs.
 */
const checkPassword = (
  { file, lines }: ConfServer,
  { at, kind }: Reference,
  target: ConfServer,
  warn: (warning: Sentence) => void,
): void => {
  const user = kind === 'follows' ? lastValue(lines, 'masteruser') : monitorOption(lines, at, 'auth-user');
  if (user !== null && user.text !== 'default') return;
  const wanted = requiredPassword(target.lines);
  const given = kind === 'follows' ? lastValue(lines, 'masterauth') : monitorOption(lines, at, 'auth-pass');
  const what = kind === 'follows' ? 'masterauth' : 'sentinel auth-pass';
  if (wanted !== null && given === null)
    throw locatedError(at, file, said`${target.file} requires a password, but ${what} is not set`);
  if (wanted !== null && given?.text !== wanted.text)
    throw locatedError(given ?? at, file, said`does not match the password of ${target.file}`);
  if (wanted !== null || given === null) return;
  // If AUTH fails because the primary has no password, a sentinel continues, but a replica aborts the handshake.
  if (kind === 'follows') throw locatedError(given, file, said`is set, but ${target.file} has no password`);
  warn(said`${formatLocation(given, file)}: is set, but ${target.file} has no password`);
};

/** Returns a per-primary option, such as `auth-pass`, for the `sentinel monitor` line at `monitor`. */
const monitorOption = (lines: readonly ConfLine[], monitor: LocatedText, option: string): LocatedText | null => {
  const name = lines.find(({ at }) => at === monitor)?.words[2];
  const line = lines.findLast(
    ({ words }) => words[0] === 'sentinel' && words[1]?.toLowerCase() === option && words[2] === name,
  );
  return line === undefined ? null : { ...line.at, text: line.words[3] ?? '' };
};

export const checkReplicationLoops = (servers: readonly ConfServer[], { meantBy }: ConfMachines): void => {
  for (const server of servers) {
    let current = server;
    for (let steps = 0; steps <= servers.length; steps++) {
      const follows = current.references.find(({ kind }) => kind === 'follows');
      const next = follows === undefined ? null : (meantBy.get(follows) ?? null);
      if (next === null) break;
      const own = server.references.find(({ kind }) => kind === 'follows');
      if (steps === servers.length && own !== undefined)
        throw locatedError(own.at, server.file, said`forms a replication loop with no primary`);
      current = next;
    }
  }
};

interface Watching {
  readonly server: ConfServer;
  readonly name: string;
  readonly quorum: string;
  readonly at: LocatedText;
}

/** Throws if two sentinels have the same ID. Warns if their quorums differ or can never be reached. */
export const checkSentinels = (servers: readonly ConfServer[], warn: (warning: Sentence) => void): void => {
  const ids = new Map<string, ConfServer>();
  const watching = servers.flatMap((server) =>
    server.lines.flatMap(({ words, at }): readonly Watching[] => {
      const [first, second = '', third = '', , , quorum = ''] = words;
      if (first === 'sentinel' && second.toLowerCase() === 'myid') {
        const other = ids.get(third);
        if (other !== undefined)
          throw locatedError(
            at,
            server.file,
            said`is also the ID of ${other.file}: the two would be treated as one sentinel`,
          );
        ids.set(third, server);
      }
      return first === 'sentinel' && second.toLowerCase() === 'monitor' ? [{ server, name: third, quorum, at }] : [];
    }),
  );
  for (const { server, name, quorum, at } of watching) {
    const all = watching.filter((candidate) => candidate.name === name);
    const other = all.find((candidate) => candidate.quorum !== quorum);
    if (other !== undefined && all[0]?.server !== server) {
      warn(
        said`${formatLocation(at, server.file)}: the quorum is ${quorum}, but ${other.server.file} sets ${other.quorum}`,
      );
    }
    if (Number(quorum) > all.length) {
      warn(
        all.length === 1
          ? said`${formatLocation(at, server.file)}: the quorum is ${quorum}, but only 1 sentinel monitors ${name}, so it can never be reached`
          : said`${formatLocation(at, server.file)}: the quorum is ${quorum}, but only ${all.length} sentinels monitor ${name}, so it can never be reached`,
      );
    }
  }
};
