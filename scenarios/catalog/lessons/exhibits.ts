/**
 * What a lesson shows below its diagram: a part of a bundled file, or a server's reply at the time of the step.
 *
 * Invariant: every mark occurs in its exhibit. `test/simulation/viz/lessons/exhibits.test.ts` verifies this.
 */

export type Exhibit = (
  | {
      readonly file: string;
      /** The first words of the paragraphs to show. By default, the whole file is shown. */
      readonly paragraphs?: readonly string[];
    }
  | { readonly node: string; readonly command: readonly string[] }
) & {
  /** The parts that the narration discusses. They are highlighted. */
  readonly marks: readonly string[];
};

const service = (file: string, name: string, ...marks: readonly string[]): Exhibit => ({
  file,
  paragraphs: [`${name}:`],
  marks,
});

const infoSentinel = (...marks: readonly string[]): Exhibit => ({
  node: 'redis-sentinel-1',
  command: ['INFO', 'sentinel'],
  marks,
});

const clusterInfo = (...marks: readonly string[]): Exhibit => ({ node: 'n3', command: ['CLUSTER', 'INFO'], marks });

const COMPOSE = 'sentinel.compose.yaml';
const VALUES = 'kubernetes.values.yaml';

/**
 * The exhibits of each lesson, by the key of a step or `intro`. The exhibit `closing` gets a screen of its own after the
 * task, with the text `lesson.NAME.closing`.
 */
export const LESSON_EXHIBITS: Readonly<Record<string, Readonly<Record<string, Exhibit>>>> = {
  'compose-file': {
    intro: service(COMPOSE, 'redis-main', 'bitnami/redis:7.2', 'REDIS_REPLICATION_MODE'),
    replicas: service(COMPOSE, 'redis-replica', 'replicas: 2', 'REDIS_MASTER_HOST=redis-main'),
    sentinels: service(COMPOSE, 'redis-sentinel', 'replicas: 3', 'mymain', 'QUORUM=2', 'MILLISECONDS=3000'),
    before: infoSentinel('status=ok', 'address=10.0.0.1:6379', 'slaves=2', 'sentinels=3'),
    down: infoSentinel('status=odown', 'address=10.0.0.1:6379'),
    after: infoSentinel('status=ok', 'address=10.0.0.2:6379', 'slaves=2'),
  },
  'cluster-failover': {
    intro: service('cluster.compose.yaml', 'redis-node-5', 'REDIS_CLUSTER_REPLICAS=1', 'REDIS_CLUSTER_CREATOR=yes'),
    gossip: clusterInfo('cluster_state:ok', 'cluster_slots_ok:16384', 'cluster_known_nodes:6', 'cluster_size:3'),
    pfail: { ...clusterInfo('cluster_state:ok', 'cluster_slots_pfail:5461'), node: 'n2' },
    fail: clusterInfo('cluster_state:fail', 'cluster_slots_fail:5461'),
    elected: clusterInfo('cluster_state:ok', 'cluster_known_nodes:6', 'cluster_current_epoch:7'),
  },
  pods: {
    intro: {
      file: VALUES,
      paragraphs: ['architecture:', 'replica:', 'sentinel:'],
      marks: ['architecture: replication', 'replicaCount: 3', 'quorum: 2'],
    },
    rejoins: {
      file: VALUES,
      paragraphs: ['commonConfiguration:', 'replica:'],
      marks: ['appendonly yes', 'persistence:'],
    },
  },
  'lost-reply': {
    closing: { file: 'counted-twice.test.ts', marks: ['sim.everyFault', 'replyLost at INCRBY balance', 'ADD_ONCE'] },
  },
};
