/**
 * Recognises managed Redis services in Terraform files. Their failover logic is not public, so they are rejected, with
 * a suggestion of the closest deployment that can be simulated.
 *
 * Source: Terraform Registry: `aws_elasticache_replication_group`, `aws_elasticache_cluster`,
 * `aws_elasticache_serverless_cache`, `aws_memorydb_cluster`, `google_redis_instance`, `google_redis_cluster`,
 * `google_memorystore_instance`, `azurerm_redis_cache`, `azurerm_managed_redis`, and their defaults.
 */
import type { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { FAULTLINE } from '../../../base/text/command.ts';
import { locatedError } from '../sourceLocation.ts';
import type { DeploymentFile } from './deploymentFile.ts';

/** The node layout of a Terraform resource. A field is null if it depends on an expression. */
interface NodeLayout {
  /** The number of shards, or 0 without cluster mode. */
  readonly shards: number | null;
  /** The number of replicas per primary. `some` means at least one. */
  readonly replicas: number | 'some' | null;
  readonly failsOver: boolean | null;
}

/**
 * Looks up the first of `names` that a Terraform resource sets. Returns its literal value, null if it is an expression,
 * or undefined if none is set.
 */
type Argument = (...names: readonly string[]) => string | null | undefined;

interface Service {
  readonly provider: string;
  /**
   * A function that derives the node layout from the resource's arguments. If nothing like this service can be
   * simulated, it is instead a message that explains why.
   */
  readonly shape: ((argument: Argument) => NodeLayout) | Sentence;
}

const STANDALONE: NodeLayout = { shards: 0, replicas: 0, failsOver: false };
const UNKNOWN: NodeLayout = { shards: null, replicas: null, failsOver: null };

const count = (text: string | null | undefined, otherwise: number): number | null =>
  text === undefined ? otherwise : text !== null && /^\d{1,4}$/.test(text) ? Number(text) : null;

const ofReplicationGroup = (argument: Argument): NodeLayout => {
  const switches = [argument('automatic_failover_enabled'), argument('multi_az_enabled')];
  const failsOver = switches.includes('true') || (switches.includes(null) ? null : false);
  const groups = count(argument('num_node_groups'), 1);
  const isCluster =
    groups !== 1 ||
    argument('cluster_mode') === 'enabled' ||
    argument('parameter_group_name')?.endsWith('.cluster.on') === true;
  const nodes = argument('num_cache_clusters', 'number_cache_clusters');
  const all = count(nodes, 1);
  const replicas =
    nodes === undefined ? count(argument('replicas_per_node_group'), 0) : all === null ? null : Math.max(0, all - 1);
  // Without cluster mode, automatic failover requires a replica.
  return {
    shards: isCluster ? groups : 0,
    replicas: failsOver === true && !isCluster ? replicas || 'some' : replicas,
    failsOver,
  };
};

/** Returns the node layout of a managed Redis tier. `single` names the tier without replicas, such as `Basic`. */
const byTier = (tier: string | null, single: string, shards: number | null, replicas: number | null): NodeLayout =>
  tier === null ? UNKNOWN : tier === single ? STANDALONE : { shards, replicas: replicas || 'some', failsOver: true };

const ofGoogleCluster = (argument: Argument): NodeLayout => ({
  shards: argument('mode') === 'CLUSTER_DISABLED' ? 0 : count(argument('shard_count'), 1),
  replicas: count(argument('replica_count'), 0),
  failsOver: true,
});

const ENTERPRISE = said`it runs Redis Enterprise, which has another architecture`;

const SERVICES: Readonly<Record<string, Service>> = {
  aws_elasticache_replication_group: { provider: 'AWS', shape: ofReplicationGroup },
  aws_elasticache_cluster: {
    provider: 'AWS',
    shape: (argument) => (argument('replication_group_id') === undefined ? STANDALONE : UNKNOWN),
  },
  aws_elasticache_serverless_cache: { provider: 'AWS', shape: said`the provider chooses its nodes` },
  aws_memorydb_cluster: {
    provider: 'AWS',
    shape: said`it acknowledges a write only after storing it in several zones, so a failover loses none`,
  },
  google_redis_instance: {
    provider: 'Google',
    shape: (argument) =>
      argument('tier') === undefined
        ? STANDALONE
        : byTier(
            argument('tier') ?? null,
            'BASIC',
            0,
            count(argument('replica_count'), argument('read_replicas_mode') === 'READ_REPLICAS_ENABLED' ? 0 : 1),
          ),
  },
  google_redis_cluster: { provider: 'Google', shape: ofGoogleCluster },
  google_memorystore_instance: { provider: 'Google', shape: ofGoogleCluster },
  azurerm_redis_cache: {
    provider: 'Microsoft',
    shape: (argument) =>
      byTier(
        argument('sku_name') ?? null,
        'Basic',
        count(argument('shard_count'), 0),
        count(argument('replicas_per_primary', 'replicas_per_master'), 1),
      ),
  },
  azurerm_managed_redis: { provider: 'Microsoft', shape: ENTERPRISE },
  azurerm_redis_enterprise_cluster: { provider: 'Microsoft', shape: ENTERPRISE },
};

/** Matches a top-level Terraform block. It must be unindented, because other formats may embed such lines. */
const BLOCK = /^(?:(?:resource|data)\s+"[\w-]+"\s+"[\w-]+"|(?:provider|module|variable)\s+"[\w-]+"|terraform)\s*\{/m;
const RESOURCE = /^[ \t]*resource[ \t]+"?([\w-]+)"?[ \t]+"?([\w-]+)"?[ \t]*\{/gm;

export const isTerraform = ({ file, text }: DeploymentFile): boolean =>
  /\.(?:tf|tofu)$/i.test(file) || BLOCK.test(text);

/** Returns the error that explains why a Terraform file cannot be simulated, located at its Redis resource. */
export const refusalOfTerraform = ({ file, text }: DeploymentFile): ScenarioError => {
  const resources = [...text.matchAll(RESOURCE)].map(({ index, 0: head, 1: kind = '', 2: name = '' }) => ({
    line: text.slice(0, index + head.length).split('\n').length,
    key: `${kind}.${name}`,
    kind,
    body: text.slice(index + head.length).split(/^\}|^[ \t]*resource[ \t]/m, 1)[0] ?? '',
  }));
  const managed = resources.find(
    ({ kind, body }) => Object.hasOwn(SERVICES, kind) && !/^\s*engine\s*=\s*"memcached"/m.test(body),
  );
  const chart = resources.find(({ kind, body }) => kind === 'helm_release' && /redis|valkey/i.test(body));
  if (managed !== undefined)
    return locatedError(managed, file, suggestAlternative(SERVICES[managed.kind] as Service, managed.body));
  if (chart !== undefined) return locatedError(chart, file, said`installs a chart: pass its values in a separate file`);
  return locatedError({ line: 1, key: 'file' }, file, said`is a Terraform file with no recognised Redis resource`);
};

const argumentIn =
  (body: string): Argument =>
  (...names) => {
    const [, value] = new RegExp(`^[ \\t]*(?:${names.join('|')})[ \\t]*=[ \\t]*(.*)`, 'm').exec(body) ?? [];
    if (value === undefined || /^null\b/.test(value)) return undefined;
    const [, quoted, plain] = /^(?:"([\w.-]*)"|(\d+|true|false))\s*(?:$|[#}]|\/[/*])/.exec(value) ?? [];
    return quoted ?? plain ?? null;
  };

const suggestAlternative = ({ provider, shape }: Service, body: string): Sentence => {
  if (typeof shape !== 'function')
    return said`is a managed service from ${provider}, and no simulated deployment behaves like it: ${shape}`;
  const found = shape(argumentIn(body));
  if (found.shards === 0 && found.replicas !== 0 && found.failsOver !== false)
    return said`is a managed service from ${provider}, whose failover logic is not public; to test how your application recovers when its endpoint moves, use '${FAULTLINE} up managed' (docs/guides/managed.md)`;
  return said`is a managed service from ${provider}, whose failover logic is not public; you can simulate ${deploymentLike(found)} instead: write it as a scenario's topology`;
};

const deploymentLike = ({ shards, replicas }: NodeLayout): Sentence => {
  const unknown = said`a deployment with the nodes that its variables specify`;
  if (shards === null || replicas === null) return unknown;
  if (shards > 0)
    return replicas === 'some'
      ? unknown
      : said`a Redis cluster with ${shards} {0|primary|primaries} and ${replicas} {1|replica|replicas} per primary`;
  if (replicas === 0) return said`a standalone Redis server`;
  return replicas === 'some'
    ? unknown
    : said`a Redis primary with ${replicas} {0|replica|replicas} and no automatic failover`;
};
