/** Commands of an operator on a deployment that wants a password. */
import { describe, expect, test } from 'vitest';
import { primaryWithReplicas } from '../../../../scenarios/catalog/persistence/deployment.ts';
import { runFault } from './faultWorld.ts';

const GUARDED = primaryWithReplicas([
  ['requirepass', 'geheim'],
  ['masterauth', 'geheim'],
]);

describe('an operator', () => {
  test('says the password first', () => {
    expect(runFault({ do: 'promote', target: 'a replica' }, GUARDED).strike.outcome).toBe('OK');
    expect(runFault({ do: 'command', target: 'redis-main', with: { argv: ['PING'] } }, GUARDED).strike.outcome).toBe(
      'PONG',
    );
  });

  test('makes a primary follow itself only where somebody wrote so', () => {
    const entry = { do: 'follow', target: 'redis-main', with: { primary: 'the primary' } };
    expect(runFault({ ...entry, mayMiss: true }).strike.resolved).toBeNull();
    expect(runFault(entry).strike.outcome).toBe('OK');
    expect(runFault({ ...entry, target: 'redis-replica-1', mayMiss: true }).strike.outcome).toMatch(/^OK/);
  });

  test('a stranger does not', () => {
    expect(
      runFault({ do: 'command', target: 'redis-main', with: { argv: ['PING'], stranger: true } }, GUARDED).strike
        .outcome,
    ).toBe('NOAUTH Authentication required.');
  });
});
