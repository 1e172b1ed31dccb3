/**
 * Checks that a long simulation keeps only a small, bounded amount of memory per write. Availability probes overwrite a
 * fixed set of keys, and the size of the simulated disks (AOFs) is subtracted. The remaining growth comes from the
 * probes' records, the replication streams and digests that invariants need, and backlogs up to their limit.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { micros } from '../../engine/index.ts';
import { NO_ENGINE_BUGS } from '../../sim/world/machine/serverProgram.ts';
import { World } from '../../sim/run/world.ts';
import { withPlan } from './resolvedScenario.ts';

const PROBES = 16;
const WRITES_PER_PROBE_MINUTE = 600;
const MICROS_PER_MINUTE = 60_000_000;
const WARM_MINUTES = 3;
const MEASURED_MINUTES = 4;
/** The allowed heap growth per write. The measured value is 108, or 490 if files and streams are kept as fragments. */
const BYTES_PER_WRITE_MAX = 200;

const collector = (): (() => void) => {
  setFlagsFromString('--expose-gc');
  return runInNewContext('gc') as () => void;
};

test("the simulator's heap grows by less than 200 bytes per write", () => {
  const collect = collector();
  const minutes = WARM_MINUTES + MEASURED_MINUTES;
  const base = withPlan('replication/primary-power-loss', [], (minutes + 1) * 60_000, 10_000);
  const [first] = base.workload.probes;
  if (first === undefined) throw new Error('the scenario has no probe');
  const probes = Array.from({ length: PROBES }, (_, index) => ({ ...first, name: `P${index}` }));
  const world = new World({ ...base, workload: { clients: [], probes } }, 1, NO_ENGINE_BUGS, null);
  world.start();
  /** Runs until the given minute, and returns the heap size in bytes minus the contents of the simulated disks. */
  const heapAt = (minute: number): number => {
    world.kernel.runUntil(micros(minute * MICROS_PER_MINUTE));
    collect();
    const disks = world.views.reduce((sum, view) => sum + view.process.directory.size(), 0);
    return process.memoryUsage().heapUsed - disks;
  };
  const before = heapAt(WARM_MINUTES);
  const written = world.views.map((view) => view.offset);
  const growth = heapAt(minutes) - before;
  expect(world.views.every((view, place) => view.offset > (written[place] as number))).toBe(true);
  expect(world.probes.every((probe) => probe.write.failures === 0)).toBe(true);
  const perWrite = growth / (PROBES * WRITES_PER_PROBE_MINUTE * MEASURED_MINUTES);
  expect(perWrite).toBeLessThan(BYTES_PER_WRITE_MAX);
});
