import { expect, test } from 'vitest';
import { buildFaults } from '../../../../viz/model/faults.ts';
import { buildLanes } from '../../../../viz/model/lanes.ts';
import { type PlayedRun } from '../../../../viz/model/play.ts';
import { cachedRun } from '../../../support/cachedRun.ts';

const faultsOf = ({ recording, report, scenario }: PlayedRun): ReturnType<typeof buildFaults> =>
  buildFaults(recording, report, buildLanes(recording, scenario));

test('buildFaults gives a partition a duration and two sides, and a kill no duration', () => {
  const cut = cachedRun('sentinel/minority-primary');
  const partition = faultsOf(cut).find(({ kind }) => kind === 'partition');
  expect(partition?.groups.length).toBe(2);
  expect(partition?.to).toBeGreaterThan(partition?.from as number);
  expect(partition?.names).toContain('n1');

  const killed = cachedRun('sentinel/primary-killed');
  const [kill, start] = faultsOf(killed);
  expect(kill).toMatchObject({
    kind: 'kill',
    names: ['redis-main'],
    isAction: false,
    from: 20_000_000,
    to: 20_000_000,
  });
  expect(start).toMatchObject({ kind: 'start', isAction: true });
});

test('a power loss is shown until the machine is booted, even if its plan step has no end', () => {
  const [power] = faultsOf(cachedRun('replication/primary-power-loss')).filter(({ kind }) => kind === 'power');
  expect(power).toMatchObject({ names: ['redis-main'], from: 20_000_000 });
  expect(power?.to).toBeGreaterThanOrEqual(40_000_000);
  expect(power?.to).toBeLessThan(40_100_000);
});
