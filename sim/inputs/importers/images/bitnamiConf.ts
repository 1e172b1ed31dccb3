/**
 * Configuration files mounted into Bitnami's image: `redis.conf` replaces the image's own file, `overrides.conf` is
 * included at its end.
 *
 * Source: bitnami/containers, bitnami/redis README, "Configuration file" and "Overriding configuration"; `libredis.sh`
 * (redis_configure_default, redis_append_include_conf), read for its behaviour.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService } from '../compose/composeService.ts';
import { knownImage } from './images.ts';
import { type ConfLine, readConf } from '../conf/redisConf.ts';
import { resolveFromFile } from '../sourceLocation.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { findMounted } from './mounts.ts';
import { omitted } from '../omitted.ts';

export interface BitnamiConf {
  /** The lines of a mounted redis.conf, or null if the image's default file is used. */
  readonly replaced: readonly ConfLine[] | null;
  readonly overrides: readonly ConfLine[];
}

const NAMES: readonly string[] = ['redis', 'valkey'];

export const readBitnamiConf = (reader: ComposeReader, service: ComposeService, read: ReadText): BitnamiConf => {
  const known = NAMES.flatMap((name) => [
    `/opt/bitnami/${name}/mounted-etc/${name}.conf`,
    `/opt/bitnami/${name}/mounted-etc/redis.conf`,
  ]);
  const replaced = firstMounted(reader, service, [...new Set(known)], read);
  const overrides = firstMounted(
    reader,
    service,
    NAMES.map((name) => `/opt/bitnami/${name}/mounted-etc/overrides.conf`),
    read,
  );
  for (const { target, line, key } of service.mounts) {
    if (/^\/opt\/bitnami\/(?:redis|valkey)\/(?!mounted-etc|secrets)/.test(target)) {
      reader.warn(line, key, omitted('file', said`the mount at ${target} is not read`));
    }
  }
  return { replaced, overrides: overrides ?? [] };
};

const firstMounted = (
  reader: ComposeReader,
  service: ComposeService,
  paths: readonly string[],
  read: ReadText,
): readonly ConfLine[] | null => {
  for (const path of paths) {
    const mount = service.mounts.find(
      ({ target }) => path === target || path.startsWith(`${target.replace(/\/$/, '')}/`),
    );
    if (mount === undefined) continue;
    const place = { line: mount.line, key: mount.key, text: path };
    const isOwn = mount.target === path;
    const found = findIn(reader, service, path, read, isOwn);
    if (found === null) continue;
    const lines = readConf(found.text, found.file, (included) => {
      const other = findMounted(reader, service.mounts, resolveFromFile(path, included), read, place);
      return other === null ? null : { file: other.file, text: other.text };
    });
    return reader.checked(lines, 'redis', knownImage(service.image.text));
  }
  return null;
};

/**
 * Reads a mounted file. Unless `isRequired`, a missing file gives null, since its directory may be mounted without it.
 */
const findIn = (
  reader: ComposeReader,
  service: ComposeService,
  path: string,
  read: ReadText,
  isRequired: boolean,
): { readonly file: string; readonly text: string } | null => {
  const place = { line: service.line, key: `${service.path}.volumes`, text: path };
  if (isRequired) return findMounted(reader, service.mounts, path, read, place);
  try {
    return findMounted(reader, service.mounts, path, read, place);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
};
