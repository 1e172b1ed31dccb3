/**
 * Reads a Compose service's number of containers, placement and restart policy. They come from `deploy`, or from older
 * keys with the same meaning, such as `scale` and `restart`.
 *
 * Source: compose-spec, "Compose Deploy Specification".
 */
import { said } from '../../../../engine/core/said.ts';
import type { LocatedText } from '../sourceLocation.ts';
import type { RestartPolicy } from '../../../model/topology/topology.ts';
import type { YamlMap } from '../yamlTree.ts';
import type { ComposeReader } from './composeReader.ts';

/** The placement of a container, as far as the Compose file specifies it. */
export interface ComposePlacement {
  readonly machine: string | null;
  readonly zone: string | null;
  /** Whether the container uses the host's network (`network_mode: host`). */
  readonly isOnHost: boolean;
  /** The service whose network, and therefore machine, the container shares (`network_mode: service:NAME`). */
  readonly beside: LocatedText | null;
}

const REPLICAS_MAX = 100;
const RESTART = /^(no|false|always|unless-stopped|on-failure(?::\d+)?)$/;
const DEPLOY_RESTART: Readonly<Record<string, RestartPolicy>> = {
  none: 'no',
  'on-failure': 'on-failure',
  any: 'always',
};

export const deployOf = (reader: ComposeReader, map: YamlMap, path: string): YamlMap | null => {
  const entry = map.entries.get('deploy');
  return entry === undefined ? null : reader.map(entry, `${path}.deploy`);
};

export const readReplicas = (reader: ComposeReader, map: YamlMap, path: string): number => {
  const deploy = deployOf(reader, map, path);
  const mode = deploy === null ? null : reader.optionalText(deploy, 'mode', `${path}.deploy`);
  if (mode !== null && mode.text !== 'replicated')
    throw reader.error(mode.line, mode.key, said`'${mode.text}' is not supported yet`);
  const replicas = deploy === null ? null : reader.optionalText(deploy, 'replicas', `${path}.deploy`);
  const scale = reader.optionalText(map, 'scale', path);
  if (replicas !== null && scale !== null && replicas.text !== scale.text) {
    throw reader.error(scale.line, scale.key, said`is ${scale.text}, but deploy.replicas is ${replicas.text}`);
  }
  const placed = replicas ?? scale;
  return placed === null ? 1 : reader.integer(placed, 0, REPLICAS_MAX);
};

/** Keys of `deploy` that only a swarm reads. */
const SWARM_KEYS: readonly string[] = ['mode', 'endpoint_mode', 'placement', 'update_config', 'rollback_config'];

/**
 * Returns a `deploy` key that shows that the Compose file is meant for Docker Swarm, or null if there is none. Keys of
 * any service count, since a file is deployed as a whole. `mode` is also common outside a swarm, so it counts only on
 * the service in `map`.
 */
export const swarmKeyOf = (tree: YamlMap, map: YamlMap): string | null => {
  const services = tree.entries.get('services')?.value;
  const all = services?.kind === 'map' ? [...services.entries.values()].map(({ value }) => value) : [];
  for (const service of [map, ...all]) {
    const deploy = service.kind === 'map' ? service.entries.get('deploy')?.value : undefined;
    const key = SWARM_KEYS.find(
      (one) => deploy?.kind === 'map' && deploy.entries.has(one) && (one !== 'mode' || service === map),
    );
    if (key !== undefined) return `deploy.${key}`;
  }
  return null;
};

const restartPolicyOf = (reader: ComposeReader, map: YamlMap, path: string): YamlMap | null => {
  const entry = deployOf(reader, map, path)?.entries.get('restart_policy');
  return entry === undefined ? null : reader.map(entry, `${path}.deploy.restart_policy`);
};

/**
 * Reads the restart policy. `deploy.restart_policy` overrides `restart`; without either, only a swarm restarts a
 * container.
 */
export const readRestart = (reader: ComposeReader, tree: YamlMap, map: YamlMap, path: string): RestartPolicy => {
  const placed = reader.optionalText(map, 'restart', path);
  if (placed !== null && !RESTART.test(placed.text))
    throw reader.errorAt(placed, said`'${placed.text}' is not a valid restart policy`);
  const policy = restartPolicyOf(reader, map, path);
  if (policy !== null) {
    const condition = reader.optionalText(policy, 'condition', `${path}.deploy.restart_policy`);
    if (condition === null) return 'always';
    if (!Object.hasOwn(DEPLOY_RESTART, condition.text))
      throw reader.errorAt(condition, said`'${condition.text}' is not a valid condition`);
    return DEPLOY_RESTART[condition.text] as RestartPolicy;
  }
  if (placed !== null) return placed.text === 'false' ? 'no' : (placed.text.replace(/:\d+$/, '') as RestartPolicy);
  const key = swarmKeyOf(tree, map);
  if (key === null) return 'no';
  reader.warn(
    tree.line,
    'services',
    said`assuming a swarm, because of ${key}: it restarts services without a restart policy after 5 s; for docker compose, set restart: "no"`,
  );
  return 'always';
};

/** Returns the restart limit of an `on-failure` policy (`on-failure:3` or `max_attempts`), or null if there is none. */
export const readRestartsMax = (reader: ComposeReader, tree: YamlMap, map: YamlMap, path: string): number | null => {
  if (readRestart(reader, tree, map, path) !== 'on-failure') return null;
  const policy = restartPolicyOf(reader, map, path);
  const placed =
    policy === null
      ? reader.optionalText(map, 'restart', path)
      : reader.optionalText(policy, 'max_attempts', `${path}.deploy.restart_policy`);
  const count = Number(/^(?:on-failure:)?(\d{1,6})$/.exec(placed?.text ?? '')?.[1] ?? 0);
  return count === 0 ? null : count;
};

const NAME = /^[A-Za-z0-9._-]{1,63}$/;

/** Reads the labels `faultline.zone` and `faultline.machine`, a swarm's placement, and `network_mode`. */
export const readPlacement = (reader: ComposeReader, map: YamlMap, path: string): ComposePlacement => {
  const deploy = deployOf(reader, map, path);
  const ofLabel = (name: string): string | null => {
    const placed =
      reader.pairs(map, 'labels', path).get(name) ??
      (deploy === null ? undefined : reader.pairs(deploy, 'labels', `${path}.deploy`).get(name));
    if (placed === undefined) return null;
    const what = name === 'faultline.zone' ? said`zone` : said`machine`;
    if (!NAME.test(placed.text))
      throw reader.error(placed.line, placed.key, said`'${placed.text}' is not a valid ${what} name`);
    return placed.text;
  };
  const mode = reader.optionalText(map, 'network_mode', path);
  const beside = /^service:(.+)$/.exec(mode?.text ?? '')?.[1];
  if (mode !== null && beside === undefined && !['host', 'bridge', 'default'].includes(mode.text)) {
    throw reader.error(mode.line, mode.key, said`'${mode.text}' is not supported yet`);
  }
  const constraints = constraintsOf(reader, deploy, path);
  return {
    machine: ofLabel('faultline.machine') ?? constraints.get('node.hostname') ?? null,
    zone: ofLabel('faultline.zone') ?? constraints.get('node.labels.zone') ?? null,
    isOnHost: mode?.text === 'host',
    beside: mode === null || beside === undefined ? null : { ...mode, text: beside },
  };
};

/**
 * Returns the host and zone `==` constraints of `deploy.placement.constraints`. Other constraints produce a warning.
 */
const constraintsOf = (reader: ComposeReader, deploy: YamlMap | null, path: string): ReadonlyMap<string, string> => {
  const at = `${path}.deploy.placement`;
  const placement = deploy?.entries.get('placement');
  if (placement === undefined) return new Map();
  const words = reader.names(reader.map(placement, at), 'constraints', at).map((placed) => {
    const [, name = '', value = ''] = /^\s*([\w.]+?)\s*==\s*(\S+)\s*$/.exec(placed.text) ?? [];
    const known = name === 'node.hostname' || /^node\.labels\.(?:[\w.]*\.)?zone$/.test(name);
    if (!known) {
      reader.warnAt(placed, said`'${placed.text}' has no effect on placement in the simulation`);
      return ['', ''] as const;
    }
    if (!NAME.test(value)) throw reader.errorAt(placed, said`'${value}' is not a valid name`);
    return [name === 'node.hostname' ? name : 'node.labels.zone', value] as const;
  });
  return new Map(words);
};
