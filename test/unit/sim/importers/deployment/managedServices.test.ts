/** Managed services in files of Terraform: one line that says what stands near them. */
import { expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../sim/importers/deployment/importDeployment.ts';
import { refusalOf } from '../../topology/refusalOf.ts';

const WHY = 'whose failover logic is not public; you can simulate';
const HOW = "write it as a scenario's topology";

test.each<[string, string, string]>([
  [
    'replicas',
    'provider "aws" {}\n\nresource "aws_elasticache_replication_group" "cache" {\n  num_cache_clusters = 3\n}\n',
    `main.tf:3: aws_elasticache_replication_group.cache: is a managed service from AWS, ${WHY} a Redis primary with 2 replicas and three sentinels instead: ${HOW}`,
  ],
  [
    'shards',
    'resource "aws_memorydb_cluster" "jobs" {\n  num_shards = 4\n}\n',
    `main.tf:1: aws_memorydb_cluster.jobs: is a managed service from AWS, ${WHY} a Redis cluster with 4 primaries and 1 replica per primary instead: ${HOW}`,
  ],
  [
    'one node',
    'resource "google_redis_instance" "a" {\n  tier = "BASIC"\n}\nresource "x" "y" {\n  replica_count = 5\n}\n',
    `main.tf:1: google_redis_instance.a: is a managed service from Google, ${WHY} a standalone Redis server instead: ${HOW}`,
  ],
  [
    'a chart',
    'resource "helm_release" "redis" {\n  chart = "redis"\n}\n',
    'main.tf:1: helm_release.redis: installs a chart: pass its values in a separate file',
  ],
  [
    'neither',
    'resource "aws_elasticache_cluster" "m" {\n  engine = "memcached"\n}\n',
    'main.tf:1: file: is a Terraform file with no recognised Redis resource',
  ],
])('%s', (_what, text, message) =>
  expect(refusalOf(() => importDeployment([{ file: 'main.tf', text }], noOtherFiles))).toBe(message),
);

test('other files are none, whatever stands in them', () => {
  const script =
    'apiVersion: v1\nkind: Secret\ndata: { a: "" }\n---\napiVersion: v1\nkind: ConfigMap\ndata:\n  a.sh: |\n    NAME= x\n    resource "a" "b" {\n';
  expect(refusalOf(() => importDeployment([{ file: 'a.yaml', text: script }], noOtherFiles))).toBe(
    'a.yaml:2: kind: no pod in these files runs Redis or Valkey: nothing to run',
  );
  expect(importDeployment([{ file: 'redis.conf', text: 'save 900 1\n' }], noOtherFiles).processes).toHaveLength(1);
});
