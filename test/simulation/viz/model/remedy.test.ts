/** Advice is offered only if its run helps, and the fork that the user then opens is that run. */
import { expect, test } from 'vitest';
import { type Advice, advise } from '../../../../viz/model/remedy.ts';
import { observe } from '../../../../sim/why/observation.ts';
import { RunStore } from '../../../../viz/model/runStore.ts';
import { resolvedScenario } from '../../resolved.ts';
import { finished } from '../../../support/finished.ts';
import { played } from '../../../unit/viz/model/played.ts';

const adviceFor = (name: string): Advice => finished(advise(played(name).scenario, played(name).report));

test('an isolated primary needs more replicas than it had on its side', { tags: 'nightly' }, () => {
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
});

test('a setting that saves no write is run and dropped, for one that does', () => {
  const { remedy, tried } = adviceFor('cluster/minority-partition');
  expect(tried.map(({ directive }) => directive)).toEqual(['min-replicas-to-write']);
  expect(remedy?.directive).toBe('cluster-node-timeout');
  expect(remedy?.after.lost).toBeLessThan(43);
  expect(remedy?.after.downtimeMs).toBeLessThan(9000);
});

test.each(['sentinel/certificate-expires', 'incidents/redis-7753'])(
  'nothing is offered for %s',
  { tags: 'nightly' },
  (name) => {
    const { remedy, tried } = adviceFor(name);
    expect(tried).not.toEqual([]);
    expect(remedy).toBeNull();
  },
);

test('a setting that only shifts the clients is not offered for a lock with two holders', () => {
  expect(adviceFor('sentinel/lock-held-twice').remedy).toBeNull();
});

test('nothing is tried for a run without harm', () => {
  expect(adviceFor('cluster/resharding')).toEqual({ remedy: null, tried: [] });
});

test('a faster failover is not offered while a replica never gets in sync', () => {
  expect(adviceFor('upgrade/failover-too-early').remedy).toBeNull();
});
