/** Deployments for a test: read from its files, or built from a few numbers. */
import { basename, dirname } from 'node:path';
import { said } from '../../engine/core/said.ts';
import { type Topology, importDeployment } from '../../sim/index.ts';
import { type Field, type FieldDescriptions, needed } from '../../sim/base/schema/field.ts';
import { text } from '../../sim/base/schema/parameters.ts';
import { FREE_TEXT, count as between, entries, listOf } from '../../sim/base/schema/stored.ts';
import { RESTART_POLICIES, TOPOLOGY_MACHINES_MAX } from '../../sim/model/topology/topology.ts';
import { checkArgument, checkOptions, integer, oneOfNames } from '../authoring/checkOptions.ts';
import {
  type ClusterPlan,
  type SentinelPlan,
  clusterTopology as buildCluster,
  sentinelTopology as buildSentinels,
} from '../authoring/topologies.ts';
import { readTextFile, readerBeside } from '../node/io/files.ts';
import { type FilePath, PATH, pathOf } from '../node/io/paths.ts';
import { VERSION_FIELD } from '../../sim/model/topology/topologyFields.ts';

/**
 * Loads deployment files (Docker Compose, Helm values, Kubernetes manifests, or redis.conf and its related files) as a
 * single topology. Strings are relative to the current working directory. Throws `ScenarioError` if they are invalid.
 */
export const deployment = (...files: readonly FilePath[]): Topology => {
  checkArgument('deployment', 'files', files, listOf(PATH, Infinity, 1));
  const paths = files.map(pathOf);
  const [first = ''] = paths;
  // A single file is identified by its base name, to keep messages short.
  if (paths.length === 1)
    return importDeployment([{ file: basename(first), text: readTextFile(first) }], readerBeside(dirname(first)));
  return importDeployment(
    paths.map((file) => ({ file, text: readTextFile(file) })),
    readerBeside('.'),
  );
};

const count = (min: number = 0): Field => between(min, TOPOLOGY_MACHINES_MAX);

const DIRECTIVES = listOf(listOf(FREE_TEXT));

const COMMON: FieldDescriptions<
  Pick<ClusterPlan, 'name' | 'directives' | 'directivesOf' | 'zones' | 'restart' | 'version'>
> = {
  name: FREE_TEXT,
  directives: DIRECTIVES,
  directivesOf: entries(Infinity, DIRECTIVES),
  zones: listOf(FREE_TEXT),
  restart: oneOfNames(said`restart policy`, RESTART_POLICIES),
  version: VERSION_FIELD,
};

const SENTINEL_PLAN: FieldDescriptions<SentinelPlan> = {
  primaries: count(1),
  replicas: needed(count()),
  sentinels: needed(count(1)),
  quorum: needed(count(1)),
  placement: text('', ['apart', 'beside']),
  downAfterMs: integer(1),
  failoverTimeoutMs: integer(1),
  parallelSyncs: integer(0),
  ...COMMON,
};

const CLUSTER_PLAN: FieldDescriptions<ClusterPlan> = {
  primaries: needed(count(1)),
  replicasEach: needed(count()),
  spares: count(),
  nodeTimeoutMs: integer(0),
  ...COMMON,
};

/** Creates a topology with a primary, replicas and sentinels. Throws `ScenarioError` if the layout is invalid. */
export const sentinelTopology = (plan: SentinelPlan): Topology => {
  checkOptions('sentinelTopology', plan, SENTINEL_PLAN);
  return buildSentinels(plan);
};

/**
 * Creates a cluster topology with nodes `n1`, `n2`, …, each on a separate machine. Roles are assigned as by redis-cli:
 * first the primaries, in slot order, then the replicas. Throws `ScenarioError` if the layout is invalid.
 */
export const clusterTopology = (plan: ClusterPlan): Topology => {
  checkOptions('clusterTopology', plan, CLUSTER_PLAN);
  return buildCluster(plan);
};
