/**
 * Tests that an unexpected exception aborts a simulated run, whatever the request changed, so that no search misses it.
 */
import { afterEach, expect, test, vi } from 'vitest';
import { InvariantError } from '../../../../engine/core/errors.ts';
import { Database } from '../../../../engine/keyspace/database.ts';
import { EngineDeployment } from '../../../support/engineDeployment.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

test('an unexpected exception in a command is thrown to the caller of the simulation', () => {
  const deployment = new EngineDeployment();
  const session = deployment.session(deployment.server('node'));
  vi.spyOn(Database.prototype, 'randomEntry').mockImplementation(() => {
    throw new InvariantError('planted');
  });
  expect(() => session.ask('RANDOMKEY')).toThrow('planted');
});
