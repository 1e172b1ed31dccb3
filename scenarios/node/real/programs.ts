/** Which programs a real run starts: Debian's redis-server, another one, or our own server. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';

export interface Programs {
  /** A program and its first arguments; what follows is a configuration file, or directives. */
  readonly server: readonly string[];
  readonly sentinel: readonly string[];
  /** Whether the sentinel's program is told what it is by `--sentinel`. */
  readonly sentinelFlag: boolean;
  readonly versions: { readonly server: string; readonly sentinel: string };
}

const SERVER_DEFAULT = 'redis-server';

/** The path of a program, which may contain spaces, or a command line without quotes. */
const wordsOf = (text: string): readonly string[] =>
  existsSync(text) ? [text] : text.split(/\s+/).filter((word) => word !== '');

/** Throws `ConfigError` when a program is not there or does not say its version. */
export const findPrograms = (server: string | null, sentinel: string | null): Programs => {
  const serverWords = wordsOf(server ?? SERVER_DEFAULT);
  const sentinelWords = sentinel === null ? serverWords : wordsOf(sentinel);
  return {
    server: serverWords,
    sentinel: sentinelWords,
    sentinelFlag: sentinel === null || !/sentinel[^/]*$/.test(sentinelWords[0] ?? ''),
    versions: { server: versionOf(serverWords, '--server'), sentinel: versionOf(sentinelWords, '--sentinel-server') },
  };
};

const versionOf = ([program = '', ...words]: readonly string[], flag: string): string => {
  const { error, status, stdout } = spawnSync(program, [...words, '--version'], { encoding: 'utf8', timeout: 10_000 });
  if (error !== undefined || status !== 0) {
    const complaint = said`${flag}: '${[program, ...words].join(' ')}' could not be run as a Redis server`;
    throw new ConfigError(
      program === SERVER_DEFAULT
        ? said`${complaint}; install it with 'apt-get install redis-server', or specify another with --server`
        : complaint,
    );
  }
  return stdout.trim().split('\n')[0] ?? '';
};
