/** The lessons in recommended order. Their scenarios are also in the list of built-in scenarios. */
import { unpersistedPrimary, waitIsNotConsensus } from './acknowledged.ts';
import { quorumAndMajority, twoSentinels } from './authority.ts';
import { oneFailover, oneReplica, oneWrite } from './basics.ts';
import { coverageAndValidity, lostMajority } from './clusters.ts';
import type { Lesson } from './lesson.ts';
import { manualFailover, whichReplica } from './promotion.ts';
import { oneRestartAtATime } from './restarts.ts';
import { minReplicas, splitBrain } from './splitBrain.ts';
import { failoverTimeout, slowCommand } from './timing.ts';
import { clusterFailover, resharding, slots } from './clusterBasics.ts';
import { discovery } from './discovery.ts';
import { offsets } from './offsets.ts';
import { rdbAndAof } from './persistence.ts';
import { pods } from './pods.ts';
import { composeFile } from './composeFile.ts';
import { lostReply } from './lostReply.ts';
import { replicaReads } from './replicaReads.ts';

/** The chapters of the course. Their titles are the texts `chapter.NAME`. */
export const chapters: readonly { readonly name: string; readonly lessons: readonly Lesson[] }[] = [
  { name: 'standalone', lessons: [oneWrite, rdbAndAof] },
  { name: 'replication', lessons: [oneReplica, offsets, replicaReads, waitIsNotConsensus] },
  {
    name: 'sentinel',
    lessons: [
      oneFailover,
      discovery,
      quorumAndMajority,
      twoSentinels,
      splitBrain,
      minReplicas,
      unpersistedPrimary,
      slowCommand,
      failoverTimeout,
      whichReplica,
      manualFailover,
    ],
  },
  { name: 'cluster', lessons: [slots, clusterFailover, resharding, lostMajority, coverageAndValidity] },
  { name: 'kubernetes', lessons: [composeFile, pods, oneRestartAtATime] },
  { name: 'application', lessons: [lostReply] },
];

/** The lessons of the web UI, in recommended order. */
export const lessons: readonly Lesson[] = chapters.flatMap((chapter) => chapter.lessons);

/** Returns the lesson with the given name, or `null` if there is none. */
export const findLesson = (name: string): Lesson | null => lessons.find((lesson) => lesson.name === name) ?? null;
