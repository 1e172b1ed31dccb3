import { expect, test } from 'vitest';
import { buildPrimaryViews } from '../../../../viz/model/primaryViews.ts';
import { RunStore } from '../../../../viz/model/runStore.ts';
import { resolvedScenario } from '../../resolvedScenario.ts';
import { finished } from '../../../support/finished.ts';
import { cachedRun } from '../../../support/cachedRun.ts';

test('nodes and clients see the old primary before a failover, and no longer after it', () => {
  const { recording, scenario } = cachedRun('sentinel/primary-killed');
  const { topology } = scenario;
  const addressOf = (name: string): string | null => {
    const process = topology.processes.find((one) => one.name === name);
    const machine = topology.machines.find((one) => one.name === process?.machine);
    return process === undefined || machine === undefined ? null : `${machine.address}:${process.port}`;
  };
  const beliefs = buildPrimaryViews(recording, 0, addressOf);
  const at = (believer: string, time: number): string | null | undefined =>
    beliefs.find((belief) => belief.believer === believer)?.spans.find(({ from, to }) => from <= time && time < to)
      ?.primary;
  const old = addressOf('redis-main');
  for (const believer of ['redis-sentinel-1', 'redis-sentinel-2', 'redis-sentinel-3', 'C1']) {
    expect(at(believer, 15_000_000), believer).toBe(old);
    expect(at(believer, 39_000_000), believer).not.toBe(old);
  }
  expect(at('redis-main', 25_000_000)).toBeUndefined();
  for (const { spans } of beliefs) {
    for (let index = 1; index < spans.length; index++) {
      expect(spans[index]?.from).toBeGreaterThanOrEqual(spans[index - 1]?.to as number);
    }
  }
});

test('a powered-off node or a killed cluster node has no view of the primary', () => {
  const runStore = new RunStore();
  for (const [name, dead, from, to] of [
    ['replication/primary-power-loss', 'redis-main', 20, 40],
    ['cluster/primary-killed', 'n1 (slot 0)', 20, 60],
  ] as const) {
    const { beliefs } = finished(runStore.open(resolvedScenario(name), 1));
    const spans = beliefs.find(({ believer }) => believer === dead)?.spans ?? [];
    expect(
      spans.some((span) => span.from < from * 1e6),
      name,
    ).toBe(true);
    expect(
      spans.filter((span) => span.to > from * 1e6 && span.from < to * 1e6),
      name,
    ).toEqual([]);
  }
});

test('the record of a lost write links to the first and the last event that led to its loss', () => {
  const runStore = new RunStore();
  const {
    id,
    operations: {
      losses: [loss],
    },
  } = finished(runStore.open(resolvedScenario('replication/primary-power-loss'), 1));
  if (loss === undefined) throw new Error('no writes were lost');
  expect(
    runStore
      .record(id, loss.row)
      .effects.slice(0, 2)
      .map(({ row }) => row),
  ).toEqual([loss.doomedRow, loss.lostRow]);
});
