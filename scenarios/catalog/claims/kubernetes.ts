/** A statement about the Helm chart's pods that `faultline claims` tests by simulation. */
import { type Sentence, allOf, said } from '../../../engine/core/said.ts';
import type { ProcessSpec } from '../../../sim/model/topology/topology.ts';
import { helmThreePods } from '../sentinel/helmPods.ts';
import type { Claim } from './claim.ts';
import { injectedMs, joinSentences, notesOf } from './observedRun.ts';

const WORDS: Readonly<Record<ProcessSpec['kind'], Sentence>> = {
  redis: 'Redis',
  sentinel: said`sentinel`,
  proxy: 'HAProxy',
};
const BOTH = 'redis sentinel';

export const kubernetesClaims: readonly Claim[] = [
  {
    n: 35,
    group: 'kubernetes',
    expected: 'holds',
    statement: said`\`replicaCount: 3\` gives three pods, each with Redis and a sentinel; one is primary, two are replicas.`,
    cases: [
      {
        scenario: helmThreePods,
        observe: (run) => {
          const { machines, processes } = run.topology;
          const pods = machines.map(({ name }) =>
            processes
              .filter(({ machine }) => machine === name)
              .map(({ kind }) => kind)
              .sort(),
          );
          const kinds = [
            ...new Map(pods.map((pod) => [pod.join(' '), allOf(pod.map((kind) => WORDS[kind]))])).values(),
          ];
          const before = notesOf(run, 'role').filter(({ atMs }) => atMs < injectedMs(run, 0));
          const roles = [...new Map(before.map(({ node, note }) => [node, note.role])).values()];
          const primaries = roles.filter((role) => role === 'primary').length;
          return {
            holds:
              pods.length === 3 && pods.every((pod) => pod.join(' ') === BOTH) && primaries === 1 && roles.length === 3,
            evidence: said`there were ${pods.length} pods (${joinSentences(kinds)}), with ${primaries} primary and ${roles.length - primaries} replicas`,
          };
        },
      },
    ],
  },
];
