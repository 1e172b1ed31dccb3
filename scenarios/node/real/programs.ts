/**
 * Selects the programs that a real run starts: the installed redis-server, another binary, or Faultline's own server.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';

export interface Programs {
  /** The server's executable and leading arguments. A configuration file or directives are appended. */
  readonly server: readonly string[];
  readonly sentinel: readonly string[];
  /** Whether the sentinel's program needs the `--sentinel` flag. */
  readonly sentinelFlag: boolean;
  readonly versions: { readonly server: string; readonly sentinel: string };
}

const SERVER_DEFAULT = 'redis-server';

/**
 * Splits a command line at whitespace, without quoting. The path of an existing file is kept whole. Paths are made
 * absolute, because each server starts in its own directory.
 */
const splitCommand = (text: string): readonly string[] =>
  (existsSync(text) ? [text] : text.split(/\s+/).filter((word) => word !== '')).map((word) =>
    word.includes('/') && existsSync(word) ? resolve(word) : word,
  );

/** Finds the server and sentinel programs. Throws `ConfigError` if one is missing or fails on `--version`. */
export const findPrograms = (server: string | null, sentinel: string | null): Programs => {
  const serverWords = splitCommand(server ?? SERVER_DEFAULT);
  const sentinelWords = sentinel === null ? serverWords : splitCommand(sentinel);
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
