/** Tests the outages and the recovery check of `sim.everyFault` with generated applications whose defects are known. */
import { expect, test } from 'vitest';
import type { SimulateError, Simulation } from '../../scenarios/api/test.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { failureOf, run } from './helpers.ts';
import { DEFECT_COUNT, bodyOf, exposingKinds, generateApplications, optionsOf } from './unrecoveringClients.ts';

const applications = generateApplications(SEED, fewerInCi(6, 1) * DEFECT_COUNT);
const sweep = (sim: Simulation, work: () => unknown) => sim.everyFault(work, { lengthsMs: [200] });

test.for(applications)(
  'an application that $defect fails with exactly its faults ($deployment)',
  async (application) => {
    const { failures } = (await failureOf(bodyOf(application, false, sweep), optionsOf(application))) as SimulateError;
    expect([...new Set(failures.map(({ fault }) => fault))].sort()).toEqual(exposingKinds(application));
  },
);

test.for(applications)('the remedy of an application that $defect passes ($deployment)', (application) =>
  expect(run(bodyOf(application, true, sweep), optionsOf(application))).resolves.toBeUndefined(),
);
