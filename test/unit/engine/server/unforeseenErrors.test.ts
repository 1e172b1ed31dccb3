/**
 * An error that nobody foresaw ends a simulated run, whatever the request has changed: a search must not pass over it.
 */
import { afterEach, expect, test, vi } from 'vitest';
import { InvariantError } from '../../../../engine/core/errors.ts';
import { Database } from '../../../../engine/keyspace/database.ts';
import { Deployment } from './deployment.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

test('an unforeseen error is thrown to whoever runs the world', () => {
  const deployment = new Deployment();
  const session = deployment.session(deployment.server('node'));
  vi.spyOn(Database.prototype, 'randomEntry').mockImplementation(() => {
    throw new InvariantError('planted');
  });
  expect(() => session.ask('RANDOMKEY')).toThrow('planted');
});
