/**
 * How a server or sentinel of a kind is started: a real one, or ours, also as another version. `.ci/install` puts the real
 * ones into `build/servers`.
 */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { type VersionName, versionOf, VERSION_NAMES } from '../../engine/versions.ts';
import { SENTINEL, SERVER } from './programs.ts';
import { requireRedis } from './requireRedis.ts';
import { reportMissing } from './requireTool.ts';

/** `redis` is redis-server 7.0; `faultline` is ours as it is unless told otherwise. */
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

/** `versions` without the optional one if its server is missing. `versions.test.ts` then reports a skipped test. */
export const supplied = (versions: readonly VersionName[]): readonly VersionName[] =>
  versions.filter((version) => hasOptional || version !== OPTIONAL);

/** The real servers that tests can have; 7.0 is the one on the path. */
export const REAL_VERSIONS = supplied(VERSION_NAMES);

/** The oldest available server with what Redis 8 introduced. */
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

/** The gate in front of tests that need real servers of all versions. */
export const requireVersions = (tests: () => void): void =>
  requireRedis(() => {
    const missing = REAL_VERSIONS.filter((name) => name !== 'redis-7.0' && !existsSync(serverOf(name)));
    if (missing.length === 0) tests();
    else reportMissing(`${missing.join(' and ')}: .ci/install gets them`);
  });
