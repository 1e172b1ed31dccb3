/**
 * Reads the servers that a platform would start, without Faultline's importers: from configuration files, or from the
 * output of `docker-compose config`, which needs no daemon. Images are modelled only as far as the tests need.
 */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import type { Texts } from '../deploymentTexts.ts';

export interface Definition {
  readonly name: string;
  readonly isSentinel: boolean;
  /** A hash of the definition. The platform replaces the server when it changes. */
  readonly hash: string;
  /** The options of `redis-server`. */
  readonly options: readonly string[];
  /** The server's configuration file. With `isWrittenOnce`, an existing file on the volume is kept. */
  readonly file: { readonly text: string; readonly isWrittenOnce: boolean } | null;
  /** The name of the storage that outlives the process, or null if each new process starts empty. */
  readonly volume: string | null;
}

/**
 * Returns one server per configuration file. A sentinel keeps its own copy of its file, as the rollout steps require.
 * Overwriting it would give the sentinel a new ID, and a replica that replays old hello messages could then make it
 * count itself twice.
 */
export const definedByFiles = (files: Texts): readonly Definition[] =>
  Object.entries(files).map(([file, text]) => {
    const name = file.replace(/\.conf$/, '');
    const isSentinel = /^sentinel /m.test(text);
    return { name, isSentinel, hash: text, options: [], file: { text, isWrittenOnce: isSentinel }, volume: name };
  });

const COMPOSE = resolve('build/tools/bin/docker-compose');
export const hasCompose: boolean = existsSync(COMPOSE);

/** The working directory and environment for shell commands. */
export interface Shell {
  readonly folder: string;
  readonly environment: Texts;
}

/**
 * Returns the servers of a Compose project. `invocation` is the command line before the subcommand, such as `TAG=7
 * docker compose -f a.yaml`.
 */
export const definedByCompose = async (
  invocation: string,
  { folder, environment }: Shell,
): Promise<readonly Definition[]> => {
  const config = async (flags: string): Promise<string> => {
    const line = `${invocation.replace('docker compose', '"$0"')} config ${flags}`;
    const options = { cwd: folder, env: { ...environment, HOME: folder } };
    return (await promisify(execFile)('/bin/sh', ['-c', line, COMPOSE], options)).stdout;
  };
  const [json, hashes] = await Promise.all([config('--format json'), config("--hash '*'")]);
  const { services } = JSON.parse(json) as { readonly services: Readonly<Record<string, Service>> };
  return hashes
    .trim()
    .split('\n')
    .map((line) => {
      const [name = '', hash = ''] = line.split(' ');
      const service = services[name];
      if (service === undefined) throw new Error(`docker-compose has a hash for ${name}, but no service`);
      return { name, hash, ...containerOf(name, service) };
    });
};

interface Service {
  readonly image: string;
  readonly command: readonly string[] | null;
  readonly environment?: Texts;
  readonly volumes?: readonly { readonly source: string; readonly target: string }[];
}

/** These images declare an anonymous volume, which Compose hands to the next container. */
const WITH_VOLUME = /^redis:[67]\./;

const containerOf = (
  name: string,
  { image, command, environment = {}, volumes = [] }: Service,
): Omit<Definition, 'name' | 'hash'> => {
  const mounted = (path: string): string | null => volumes.find(({ target }) => target === path)?.source ?? null;
  if (image.startsWith('bitnami/redis-sentinel:')) {
    const file = { text: bitnamiSentinelFile(environment), isWrittenOnce: true };
    return { isSentinel: true, options: [], file, volume: mounted('/bitnami') };
  }
  const [program = '', ...options] = command ?? ['redis-server'];
  if (!/^(?:redis|valkey\/valkey):/.test(image) || !program.endsWith('-server'))
    throw new Error(`${name}: cannot run ${program} of ${image}`);
  const volume = mounted('/data') ?? (WITH_VOLUME.test(image) ? `anonymous-${name}` : null);
  return { isSentinel: false, options, file: null, volume };
};

const bitnamiSentinelFile = (environment: Texts): string => {
  const value = (name: string): string => {
    const text = environment[`REDIS_${name}`];
    if (text === undefined) throw new Error(`REDIS_${name} is not set`);
    return text;
  };
  const set = value('MASTER_SET');
  return `sentinel monitor ${set} ${value('MASTER_HOST')} 6379 ${value('SENTINEL_QUORUM')}
sentinel down-after-milliseconds ${set} ${value('SENTINEL_DOWN_AFTER_MILLISECONDS')}
sentinel failover-timeout ${set} ${value('SENTINEL_FAILOVER_TIMEOUT')}
`;
};
