/** Tests how Kubernetes handles the pods of an unreachable node. */
import { describe, expect, test } from 'vitest';
import { recoveryWindowMs } from '../../../../../scenarios/check/caseScenario.ts';
import type { PlanEntry, RunReport } from '../../../../../sim/index.ts';
import { load, operatorActions, opstree, run, step } from '../../../../support/sim/operatorRuns.ts';

const manifests = (kind: string, pod: string = ''): string => `
apiVersion: apps/v1
kind: ${kind}
metadata: { name: a }
spec:
  serviceName: a
  template:
    metadata: { labels: { app: a } }
    spec: { containers: [{ name: redis, image: "redis:7.0" }], ${pod} }
---
{ apiVersion: v1, kind: Service, metadata: { name: a }, spec: { selector: { app: a } } }
`;

const IMPATIENT = 'tolerations: [{ key: node.kubernetes.io/unreachable, tolerationSeconds: 10 }]';

const partition = (pod: string, forMs: number): PlanEntry => ({
  when: { atMs: 10_000 },
  do: 'partition',
  with: { groups: [[pod], ['the others']] },
  forMs,
});

const downSeconds = ({ unavailableMs }: RunReport): number => Math.round(unavailableMs / 1000);

describe('a Deployment', () => {
  test.each([step(10, 'power', 'a'), partition('a', 370_000)])(
    'a Deployment starts a replacement pod without data 352 s after the fault $do',
    (fault) => {
      const report = run(manifests('Deployment'), [fault], 390, 5000);
      expect(downSeconds(report)).toBeGreaterThanOrEqual(352);
      expect(downSeconds(report)).toBeLessThan(356);
      expect(report.outcome?.data).toMatchObject({ value: { extent: 'dataset' } });
      expect(report.nodes.map(({ name, state }) => `${name} ${state}`)).toEqual(['a dead', 'a-new running']);
    },
  );

  test('a pod is not evicted if its node returns in time, and the next outage restarts the timer', () => {
    const again = { ...partition('a', 55_000), when: { atMs: 66_000 } };
    const report = run(manifests('Deployment', IMPATIENT), [partition('a', 55_000), again], 140);
    expect([report.ledger.lost, report.nodes.map(({ state }) => state)]).toEqual([0, ['running', 'dead']]);
  });

  test('check observes a Deployment for long enough to see its pod replaced', () => {
    const seconds = [manifests('Deployment'), manifests('Deployment', IMPATIENT), manifests('StatefulSet')].map(
      (text) => recoveryWindowMs(load(text)) / 1000,
    );
    expect(seconds).toEqual([397, 107, 30]);
  });
});

test('a StatefulSet replaces an evicted pod only when its node is back', () => {
  const report = run(manifests('StatefulSet', IMPATIENT), [partition('a-0', 100_000)], 130);
  expect(downSeconds(report)).toBeGreaterThanOrEqual(102);
  expect(Object.keys(report.addresses ?? {})).toHaveLength(2);
  expect(report.outcome?.data).toMatchObject({ value: { extent: 'dataset' } });
});

test('a partitioned pod counts as ready for 50 s', () => {
  const report = run(opstree('RedisReplication', 'a', 'clusterSize: 2'), [partition('a-1', 120_000)], 120);
  expect(operatorActions(report, 'wait')).toEqual(['waits: a-1 did not reply to INFO', 'waits: a-1 is not ready']);
  expect(report.operator?.actions[1]?.atMs).toBeGreaterThan(60_000);
});
