/**
 * Managed services in files of Terraform. Nobody outside knows how their providers fail over, so they are refused, with
 * what stands near them and can be simulated.
 *
 * Source: Terraform Registry: `aws_elasticache_replication_group`, `aws_elasticache_cluster`,
 * `aws_elasticache_serverless_cache`, `aws_memorydb_cluster`, `google_redis_instance`, `google_redis_cluster`,
 * `google_memorystore_instance`, `azurerm_redis_cache`, `azurerm_managed_redis`, and their defaults.
 */
import type { ScenarioError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { placedError } from '../placed.ts';
import type { DeploymentFile } from './deploymentFile.ts';

/** Arguments that say how many nodes there are. A missing name: the service has no such argument. */
interface Service {
  readonly provider: string;
  readonly shards?: string;
  readonly replicas?: string;
  readonly replicasByDefault: number;
  /** The number of all nodes, the primary among them. */
  readonly nodes?: string;
}

const SERVICES: Readonly<Record<string, Service>> = {
  aws_elasticache_replication_group: {
    provider: 'AWS',
    shards: 'num_node_groups',
    replicas: 'replicas_per_node_group',
    replicasByDefault: 0,
    nodes: 'num_cache_clusters',
  },
  aws_elasticache_cluster: { provider: 'AWS', replicasByDefault: 0 },
  aws_elasticache_serverless_cache: { provider: 'AWS', replicasByDefault: 1 },
  aws_memorydb_cluster: {
    provider: 'AWS',
    shards: 'num_shards',
    replicas: 'num_replicas_per_shard',
    replicasByDefault: 1,
  },
  google_redis_instance: { provider: 'Google', replicas: 'replica_count', replicasByDefault: 0 },
  google_redis_cluster: { provider: 'Google', shards: 'shard_count', replicas: 'replica_count', replicasByDefault: 0 },
  google_memorystore_instance: {
    provider: 'Google',
    shards: 'shard_count',
    replicas: 'replica_count',
    replicasByDefault: 0,
  },
  azurerm_redis_cache: {
    provider: 'Microsoft',
    shards: 'shard_count',
    replicas: 'replicas_per_primary',
    replicasByDefault: 1,
  },
  azurerm_managed_redis: { provider: 'Microsoft', replicasByDefault: 1 },
};

/** In other files such a line may stand too, but further right. */
const BLOCK = /^(?:(?:resource|data)\s+"[\w-]+"\s+"[\w-]+"|(?:provider|module|variable)\s+"[\w-]+"|terraform)\s*\{/m;
const RESOURCE = /^[ \t]*resource[ \t]+"?([\w-]+)"?[ \t]+"?([\w-]+)"?[ \t]*\{/gm;

export const isTerraform = ({ file, text }: DeploymentFile): boolean =>
  /\.(?:tf|tofu)$/i.test(file) || BLOCK.test(text);

/** Why the file cannot be simulated, at the service that it has. */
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
    return placedError(managed, file, nearest(SERVICES[managed.kind] as Service, managed.body));
  if (chart !== undefined) return placedError(chart, file, said`installs a chart: pass its values in a separate file`);
  return placedError({ line: 1, key: 'file' }, file, said`is a Terraform file with no recognised Redis resource`);
};

const nearest = ({ provider, shards, replicas, replicasByDefault, nodes }: Service, body: string): Sentence => {
  const countOf = (name: string | undefined): number | null => {
    const [, digits] =
      name === undefined ? [] : (new RegExp(`^\\s*${name}\\s*=\\s*"?(\\d{1,4})"?`, 'm').exec(body) ?? []);
    return digits === undefined ? null : Number(digits);
  };
  const groups = countOf(shards) ?? 1;
  const all = countOf(nodes);
  const each = all === null ? (countOf(replicas) ?? replicasByDefault) : Math.max(0, all - 1);
  const how =
    groups > 1
      ? said`a Redis cluster with ${groups} {0|primary|primaries} and ${each} {1|replica|replicas} per primary`
      : each > 0
        ? said`a Redis primary with ${each} {0|replica|replicas} and three sentinels`
        : said`a standalone Redis server`;
  return said`is a managed service from ${provider}, whose failover logic is not public; you can simulate ${how} instead: write it as a scenario's topology`;
};
