/** Tests the outages and the recovery check of `sim.everyFault` with generated applications whose defects are known. */
import { expect, test } from 'vitest';
import type { SimulateError, Simulation } from '../../scenarios/api/test.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { BRIEF, failureOf, run } from './helpers.ts';
import {
  type Application,
  DEFECT_COUNT,
  acceptedIn,
  bodyOf,
  exposingKinds,
  generateApplications,
  optionsOf,
} from './unrecoveringClients.ts';

const applications = generateApplications(SEED, fewerInCi(6, 1) * DEFECT_COUNT);
/** Reading it makes any rejection an answer. */
const statusOf = ({ status }: { status: string }) => status;
const sweep = (sim: Simulation, work: () => unknown) =>
  sim.everyFault(work, { ...BRIEF, lengthsMs: [200] }).then(statusOf);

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

const surrounded = generateApplications(SEED + 1, fewerInCi(8, 1) * DEFECT_COUNT, true);

/** Tries the faults that expose the defect, and the one whose failure is accepted. */
const sweepOf = (application: Application) => (sim: Simulation, work: () => unknown) =>
  sim
    .everyFault(work, {
      kinds: [
        ...new Set([...exposingKinds(application), ...acceptedIn(application).map(({ fault }) => fault)]),
      ] as never,
      accept: acceptedIn(application),
    })
    .then(statusOf);

test.for(surrounded)('$surroundings do not hide that an application $defect ($deployment)', async (application) => {
  const body = bodyOf(application, false, sweepOf(application));
  const error = (await failureOf(body, optionsOf(application))) as SimulateError;
  const found = new Set(error.failures?.map(({ fault }) => fault));
  expect([...found.intersection(new Set(exposingKinds(application)))].sort(), error.message).toEqual(
    exposingKinds(application),
  );
});

test.for(surrounded)(
  '$surroundings do not fail the remedy of an application that $defect ($deployment)',
  (application) =>
    expect(run(bodyOf(application, true, sweepOf(application)), optionsOf(application))).resolves.toBeUndefined(),
);
