/**
 * Tests managed services in Terraform files, which give a one-line error that suggests a similar deployment to
 * simulate.
 */
import { expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const WHY = 'whose failover logic is not public; you can simulate';
const HOW = "write it as a scenario's topology";

test.each<[string, string, string]>([
  [
    'an ElastiCache replication group',
    'provider "aws" {}\n\nresource "aws_elasticache_replication_group" "cache" {\n  num_cache_clusters = 3\n  automatic_failover_enabled = true\n}\n',
    `main.tf:3: aws_elasticache_replication_group.cache: is a managed service from AWS, whose failover logic is not public; to test how your application recovers when its endpoint moves, use 'npx --no -- faultline up managed' (docs/guides/managed.md)`,
  ],
  [
    'a MemoryDB cluster',
    'resource "aws_memorydb_cluster" "jobs" {\n  num_shards = 4\n}\n',
    `main.tf:1: aws_memorydb_cluster.jobs: is a managed service from AWS, and no simulated deployment behaves like it: it acknowledges a write only after storing it in several zones, so a failover loses none`,
  ],
  [
    'a single-node Google instance',
    'resource "google_redis_instance" "a" {\n  tier = "BASIC"\n}\nresource "x" "y" {\n  replica_count = 5\n}\n',
    `main.tf:1: google_redis_instance.a: is a managed service from Google, ${WHY} a standalone Redis server instead: ${HOW}`,
  ],
  [
    'a Helm release',
    'resource "helm_release" "redis" {\n  chart = "redis"\n}\n',
    'main.tf:1: helm_release.redis: installs a chart: pass its values in a separate file',
  ],
  [
    'no Redis resource',
    'resource "aws_elasticache_cluster" "m" {\n  engine = "memcached"\n}\n',
    'main.tf:1: file: is a Terraform file with no recognised Redis resource',
  ],
])('a Terraform file is rejected with a message specific to its resources: %s', (_what, text, message) =>
  expect(refusalOf(() => importDeployment([{ file: 'main.tf', text }], noOtherFiles))).toBe(message),
);

const GROUP = 'aws_elasticache_replication_group';
const MANAGED = 'up managed';
const UNKNOWN = 'a deployment with the nodes that its variables specify';

test.each([
  [GROUP, '', 'a standalone Redis server'],
  [GROUP, 'num_cache_clusters = 2 # one each', 'a Redis primary with 1 replica and no automatic failover'],
  [GROUP, 'num_cache_clusters = var.n;automatic_failover_enabled = true', MANAGED],
  [GROUP, 'number_cache_clusters = "2";multi_az_enabled = true', MANAGED],
  [GROUP, 'num_cache_clusters = var.n', UNKNOWN],
  [GROUP, 'num_cache_clusters = 1 + var.replicas', UNKNOWN],
  [GROUP, 'num_cache_clusters = 2;automatic_failover_enabled = var.ha', MANAGED],
  [
    GROUP,
    'num_node_groups = 4;replicas_per_node_group = 1',
    'a Redis cluster with 4 primaries and 1 replica per primary',
  ],
  [GROUP, 'num_node_groups = local.shards;automatic_failover_enabled = true', UNKNOWN],
  ['google_redis_instance', '', 'a standalone Redis server'],
  ['google_redis_instance', 'tier = "STANDARD_HA"', MANAGED],
  ['google_redis_instance', 'tier = "STANDARD_HA";replica_count = 3', MANAGED],
  ['google_redis_instance', 'tier = "${var.tier}"', UNKNOWN],
  ['google_redis_cluster', 'shard_count = 3', 'a Redis cluster with 3 primaries and 0 replicas per primary'],
  ['azurerm_redis_cache', 'sku_name = "Basic"', 'a standalone Redis server'],
  ['azurerm_redis_cache', 'sku_name = "Standard"', MANAGED],
  [
    'azurerm_redis_cache',
    'sku_name = "Premium";shard_count = 3',
    'a Redis cluster with 3 primaries and 1 replica per primary',
  ],
])('for the Terraform resource %s with %s, the error suggests %s', (kind, lines, deployment) => {
  const text = `resource "${kind}" "a" {\r\n  ${lines.replaceAll(';', '\r\n  ')}\r\n}\r\n`;
  expect(refusalOf(() => importDeployment([{ file: 'main.tf', text }], noOtherFiles))).toContain(
    deployment === MANAGED ? MANAGED : `${WHY} ${deployment} instead`,
  );
});

test('other formats are not mistaken for Terraform, even if they contain a resource block', () => {
  const script =
    'apiVersion: v1\nkind: Secret\ndata: { a: "" }\n---\napiVersion: v1\nkind: ConfigMap\ndata:\n  a.sh: |\n    NAME= x\n    resource "a" "b" {\n';
  expect(refusalOf(() => importDeployment([{ file: 'a.yaml', text: script }], noOtherFiles))).toBe(
    'a.yaml:2: kind: no pod in these files runs Redis or Valkey: nothing to run',
  );
  expect(importDeployment([{ file: 'redis.conf', text: 'save 900 1\n' }], noOtherFiles).processes).toHaveLength(1);
});
