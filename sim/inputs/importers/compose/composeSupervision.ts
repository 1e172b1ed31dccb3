/**
 * Reads a container's memory limit, stop grace period and health check. Docker itself only reports unhealthy
 * containers. A swarm replaces them, and `autoheal`, if deployed, restarts them.
 *
 * Invariant: a health check is modelled only if a swarm or `autoheal` acts on it, and only if it queries the server
 * itself.
 * Source: compose-spec, "healthcheck" and "deploy"; Docker, "Swarm mode: how services work"; the README of
 * willfarrell/autoheal.
 */
import { said } from '../../../../engine/core/said.ts';
import { checkMemory, dockerBytes } from '../../../model/topology/memorySizes.ts';
import { pingIn } from '../customProbes.ts';
import type { HealthProbe, RestartDelays } from '../../../model/topology/platform.ts';
import type { ProcessSpec } from '../../../model/topology/topology.ts';
import type { YamlMap } from '../yamlTree.ts';
import { deployOf, swarmKeyOf } from './composeDeploy.ts';
import { readDockerDns } from './composeDns.ts';
import type { ComposeReader } from './composeReader.ts';
import { omitted } from '../omitted.ts';

export type ContainerSupervision = Pick<
  ProcessSpec,
  'memoryBytesMax' | 'probes' | 'restartDelays' | 'graceMs' | 'dockerDns' | 'wrapper'
>;

const SWARM_DELAY = '5s';
const INTERVAL = '30s';
const STOP_GRACE = '10s';
const RETRIES = 3;
const RETRIES_MAX = 10_000;
const MS_MAX = 3_600_000;
const MS_LEAST = 100;

const DURATION =
  /^(?:(\d{1,5})h)?(?:(\d{1,6})m(?!s))?(?:(\d{1,8}(?:\.\d{1,9})?)s)?(?:(\d{1,9})ms)?(?:\d{1,12}(?:us|µs|ns))?$/;

/** Parses a duration such as `1m30s` into milliseconds. Returns null if the text is invalid. */
const durationMs = (text: string): number | null => {
  const parts = text === '' ? null : DURATION.exec(text.trim());
  if (parts === null) return null;
  const [hours, minutes, seconds, milliseconds] = parts.slice(1).map((part) => Number(part ?? 0)) as [
    number,
    number,
    number,
    number,
  ];
  return Math.min(MS_MAX, Math.floor(((hours * 60 + minutes) * 60 + seconds) * 1000 + milliseconds));
};

const durationAt = (reader: ComposeReader, map: YamlMap, name: string, path: string, otherwise: string): number => {
  const placed = reader.optionalText(map, name, path);
  const found = durationMs(placed?.text ?? otherwise);
  if (found === null && placed !== null)
    throw reader.errorAt(placed, said`'${placed.text}' is not a valid duration, such as 30s or 1m30s`);
  return found ?? 0;
};

/** Whether an `autoheal` service restarts this container, because of its label or because it watches all containers. */
const isAutohealed = (reader: ComposeReader, tree: YamlMap, map: YamlMap, path: string): boolean => {
  const services = tree.entries.get('services')?.value;
  const healer =
    services?.kind !== 'map'
      ? undefined
      : [...services.entries.values()]
          .map(({ value }) => value)
          .find((value) => {
            const image = value.kind === 'map' ? value.entries.get('image')?.value : undefined;
            return image?.kind === 'scalar' && /(?:^|\/)autoheal(?:[:@]|$)/.test(String(image.value));
          });
  if (healer?.kind !== 'map') return false;
  const label = reader.pairs(healer, 'environment', 'services').get('AUTOHEAL_CONTAINER_LABEL')?.text ?? 'autoheal';
  return label === 'all' || reader.pairs(map, 'labels', path).get(label)?.text === 'true';
};

/**
 * Reads `healthcheck` as a liveness probe. Returns null if it is absent, disabled or unsupported, or if neither a swarm
 * nor `autoheal` acts on it.
 */
const readLiveness = (reader: ComposeReader, tree: YamlMap, map: YamlMap, path: string): HealthProbe | null => {
  const entry = map.entries.get('healthcheck');
  if (entry === undefined || (swarmKeyOf(tree, map) === null && !isAutohealed(reader, tree, map, path))) return null;
  const at = `${path}.healthcheck`;
  const check = reader.map(entry, at);
  const test = check.entries.get('test')?.value;
  const words =
    test === undefined
      ? []
      : test.kind === 'list'
        ? test.items.map((item) => reader.text(item, item.line, `${at}.test`))
        : [reader.text(test, entry.line, `${at}.test`)];
  if (words.length === 0 || words[0] === 'NONE' || reader.optionalText(check, 'disable', at)?.text === 'true')
    return null;
  const ping = pingIn(words.join(' '));
  if (ping === null) {
    reader.warn(
      entry.line,
      at,
      omitted('script', said`is not supported and is not run: only redis-cli ping is supported`),
    );
    return null;
  }
  const everyMs = Math.max(MS_LEAST, durationAt(reader, check, 'interval', at, INTERVAL));
  const retries = reader.optionalText(check, 'retries', at);
  return {
    asks: [ping],
    everyMs,
    delayMs: Math.max(everyMs, durationAt(reader, check, 'start_period', at, '0s')),
    timeoutMs: Math.max(1, durationAt(reader, check, 'timeout', at, INTERVAL)),
    failures: retries === null ? RETRIES : Math.max(1, reader.integer(retries, 0, RETRIES_MAX)),
    successes: 1,
  };
};

/** Returns a swarm's constant restart delay, or null outside a swarm, where Docker's default back-off applies. */
const readRestartDelays = (reader: ComposeReader, tree: YamlMap, map: YamlMap, path: string): RestartDelays | null => {
  if (swarmKeyOf(tree, map) === null) return null;
  const policy = deployOf(reader, map, path)?.entries.get('restart_policy')?.value;
  const waitMs =
    policy?.kind === 'map'
      ? durationAt(reader, policy, 'delay', `${path}.deploy.restart_policy`, SWARM_DELAY)
      : (durationMs(SWARM_DELAY) ?? 0);
  return { firstMs: waitMs, nextMs: Math.max(1, waitMs), maxMs: Math.max(1, waitMs), resetAfterMs: 0 };
};

/**
 * Returns the limit in bytes from `deploy.resources.limits.memory` or the older `mem_limit`, or null if there is none.
 */
const readMemoryMax = (reader: ComposeReader, map: YamlMap, path: string): number | null => {
  let at = `${path}.deploy`;
  let limits = deployOf(reader, map, path);
  for (const name of ['resources', 'limits']) {
    const entry = limits?.entries.get(name);
    at = `${at}.${name}`;
    limits = entry === undefined ? null : reader.map(entry, at);
  }
  const placed =
    (limits === null ? null : reader.optionalText(limits, 'memory', at)) ?? reader.optionalText(map, 'mem_limit', path);
  return placed === null || placed.text === '0'
    ? null
    : checkMemory(placed.text, dockerBytes(placed.text), (message) => reader.errorAt(placed, message));
};

export const readSupervision = (
  reader: ComposeReader,
  tree: YamlMap,
  map: YamlMap,
  path: string,
): ContainerSupervision => {
  const memoryBytesMax = readMemoryMax(reader, map, path);
  const restartDelays = readRestartDelays(reader, tree, map, path);
  const liveness = readLiveness(reader, tree, map, path);
  const dockerDns = readDockerDns(reader, tree, map, path);
  const hasGrace = liveness !== null || reader.optionalText(map, 'stop_grace_period', path) !== null;
  return {
    ...(hasGrace ? { graceMs: durationAt(reader, map, 'stop_grace_period', path, STOP_GRACE) } : {}),
    ...(memoryBytesMax === null ? {} : { memoryBytesMax }),
    ...(restartDelays === null ? {} : { restartDelays }),
    ...(liveness === null ? {} : { probes: { liveness } }),
    ...(dockerDns === null ? {} : { dockerDns }),
  };
};
