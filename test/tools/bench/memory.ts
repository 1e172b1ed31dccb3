/**
 * Compares the growth in resident memory of Faultline's server and of redis-server when the same requests store a
 * million small keys. The target is at most four times Redis's.
 */
import { readFileSync } from 'node:fs';
import { ErrorReply } from '../../../engine/protocol/reply.ts';
import { RawClient } from '../../support/rawClient.ts';
import { type ServerKind, type ServerProcess, hasRedis, startServerProcess } from '../../support/redisServer.ts';
import type { BenchRow } from './server.ts';

const KEYS = 1_000_000;
/** The number of keys in each MSET. */
const BATCH = 100;
/** The maximum number of requests in flight. */
const WINDOW = 20;
const TARGET = 1 / 4;
const KIB = 1024;

/** Resident memory of the process, in bytes. */
const residentBytes = (server: ServerProcess): number => {
  const found = /^VmRSS:\s+(\d+) kB/m.exec(readFileSync(`/proc/${server.pid}/status`, 'latin1'));
  if (found === null) throw new Error('the system does not say how much memory a process has');
  return Number(found[1]) * KIB;
};

const fill = async (client: RawClient): Promise<void> => {
  let flying: Promise<unknown>[] = [];
  for (let first = 0; first < KEYS; first += BATCH) {
    const words = Array.from({ length: BATCH }, (_, index) => [
      `key:${first + index}`,
      `value:${first + index}`,
    ]).flat();
    flying.push(
      client.run('MSET', ...words).then((reply) => {
        if (reply instanceof ErrorReply) throw new Error(reply.text);
      }),
    );
    if (flying.length < WINDOW) continue;
    await Promise.all(flying);
    flying = [];
  }
  await Promise.all(flying);
};

/** Measures the resident bytes per key, including its value and all overhead. */
const bytesPerKey = async (kind: ServerKind): Promise<number> => {
  const server = await startServerProcess(kind);
  const client = await RawClient.open(server.port);
  try {
    const before = residentBytes(server);
    await fill(client);
    if ((await client.run('DBSIZE')) !== KEYS) throw new Error(`${kind} has not all keys`);
    return (residentBytes(server) - before) / KEYS;
  } finally {
    client.close();
    await server.stop();
  }
};

/** Runs the memory benchmark. Returns null if redis-server is not installed. */
export const memoryBench = async (progress: (line: string) => void): Promise<BenchRow | null> => {
  if (!hasRedis) return null;
  const ours = await bytesPerKey('faultline');
  const theirs = await bytesPerKey('redis');
  progress(`memory: ${Math.round(ours)} bytes for a small key, redis-server ${Math.round(theirs)}`);
  const value = (KIB * KIB) / ours;
  const against = (KIB * KIB) / theirs;
  return {
    name: 'memory, a million small keys',
    value,
    unit: 'keys/MiB',
    target: TARGET,
    against,
    ratio: value / against,
  };
};
