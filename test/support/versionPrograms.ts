/**
 * Finds the executable for a real or Faultline server or sentinel of each version. `.ci/install` puts the real servers
 * into `build/servers`.
 */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { type VersionName, versionOf, VERSION_NAMES } from '../../engine/versions.ts';
import { SENTINEL, SERVER } from './programs.ts';
import { requireRedis } from './requireRedis.ts';
import { reportMissing } from './requireTool.ts';

/** A server implementation: `redis` is redis-server 7.0, and `faultline` is the engine at its default version. */
export type ServerKind = 'redis' | 'faultline';
export type VersionedKind = ServerKind | `real ${VersionName}` | `our ${VersionName}`;

export const parseKind = (kind: VersionedKind): { readonly isReal: boolean; readonly version: VersionName } => {
  const [whose, version = 'redis-7.0'] = kind.split(' ') as [string, VersionName?];
  return { isReal: whose === 'redis' || whose === 'real', version };
};

export const serverOf = (version: VersionName): string =>
  version === 'redis-7.0'
    ? 'redis-server'
    : resolve(`build/servers/${version}/bin/${versionOf(version).product}-server`);

/** Neither Debian nor conda-forge has this version. Its comparisons run where a developer supplies the server. */
const OPTIONAL: VersionName = 'redis-8.2';
const hasOptional = existsSync(serverOf(OPTIONAL));

/** Returns `versions` without `OPTIONAL` if that server is missing. `versions.test.ts` then reports a skipped test. */
export const availableVersions = (versions: readonly VersionName[]): readonly VersionName[] =>
  versions.filter((version) => hasOptional || version !== OPTIONAL);

/** The versions of the real servers available to tests. Redis 7.0 is taken from the PATH. */
export const REAL_VERSIONS = availableVersions(VERSION_NAMES);

/** The versions that run inside the simulation. The installed Valkey 8.1 is started by a script, which cannot. */
export const BINARY_VERSIONS = REAL_VERSIONS.filter((version) => version !== 'valkey-8.1');

/** The oldest available version that has the features of Redis 8. */
export const REDIS_8: VersionName = hasOptional ? OPTIONAL : 'redis-8.8';

interface Program {
  readonly file: string;
  readonly words: readonly string[];
  readonly environment: NodeJS.ProcessEnv;
}

export const programOf = (kind: VersionedKind, role: 'server' | 'sentinel'): Program => {
  const { isReal, version } = parseKind(kind);
  if (isReal) return { file: serverOf(version), words: [], environment: process.env };
  return {
    file: process.execPath,
    words: [role === 'server' ? SERVER : SENTINEL],
    environment: kind === 'faultline' ? process.env : { ...process.env, FAULTLINE_VERSION: version },
  };
};

/** Registers tests that need real servers of all versions, or reports the missing versions. */
export const requireVersions = (tests: () => void): void =>
  requireRedis(() => {
    const missing = REAL_VERSIONS.filter((name) => name !== 'redis-7.0' && !existsSync(serverOf(name)));
    if (missing.length === 0) tests();
    else reportMissing(`${missing.join(' and ')}: .ci/install gets them`);
  });
