/** Tests that a setting is advised only if a trial run shows that it helps, and that its fork reproduces that run. */
import { expect, test } from 'vitest';
import { type Advice, advise } from '../../../../viz/model/remedy.ts';
import { observe } from '../../../../sim/search/why/observation.ts';
import { RunStore } from '../../../../viz/model/runStore.ts';
import { resolvedScenario } from '../../resolvedScenario.ts';
import { finished } from '../../../support/finished.ts';
import { cachedRun } from '../../../support/cachedRun.ts';

const adviceFor = (name: string): Advice => finished(advise(cachedRun(name).scenario, cachedRun(name).report));

test(
  'the advice for writes lost on an isolated primary is to set min-replicas-to-write to 2',
  { tags: 'nightly' },
  () => {
    const runStore = new RunStore();
    const run = finished(runStore.open(resolvedScenario('sentinel/minority-primary'), 1));
    let advice = runStore.advice(run.id);
    while (advice === null) advice = runStore.advice(run.id);
    const { remedy } = advice;
    expect(remedy).toMatchObject({
      directive: 'min-replicas-to-write',
      value: '2',
      helps: 'loss',
      before: { lost: 1405 },
    });
    if (remedy === null) return;
    expect(remedy.after.lost).toBeLessThan(300);
    expect(observe(finished(runStore.fork(run.id, remedy.change)).report)).toEqual(remedy.after);
  },
);

test('the advice for a cluster partition is cluster-node-timeout, as min-replicas-to-write does not help', () => {
  const { remedy, tried } = adviceFor('cluster/minority-partition');
  expect(tried.map(({ directive }) => directive)).toEqual(['min-replicas-to-write']);
  expect(remedy?.directive).toBe('cluster-node-timeout');
  expect(remedy?.after.lost).toBeLessThan(43);
  expect(remedy?.after.downtimeMs).toBeLessThan(9000);
});

test.each(['sentinel/certificate-expires', 'incidents/redis-7753'])(
  'no setting is advised for %s, although some are tried',
  { tags: 'nightly' },
  (name) => {
    const { remedy, tried } = adviceFor(name);
    expect(tried).not.toEqual([]);
    expect(remedy).toBeNull();
  },
);

test('no configuration change is advised for the scenario in which two clients hold the same lock', () => {
  expect(adviceFor('sentinel/lock-held-twice').remedy).toBeNull();
});

test('no setting is tried for a run without data loss or downtime', () => {
  expect(adviceFor('cluster/resharding')).toEqual({ remedy: null, tried: [] });
});

test('no configuration change is advised for a failover that happens too early in an upgrade', () => {
  expect(adviceFor('upgrade/failover-too-early').remedy).toBeNull();
});
