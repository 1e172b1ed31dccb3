/** Tests an operator's commands on a deployment that requires a password. */
import { describe, expect, test } from 'vitest';
import { primaryWithReplicas } from '../../../../scenarios/catalog/persistence/deployment.ts';
import { runFault } from '../../../support/sim/faultWorld.ts';

const GUARDED = primaryWithReplicas([
  ['requirepass', 'geheim'],
  ['masterauth', 'geheim'],
]);

describe('an operator', () => {
  test('an operator authenticates before sending a command', () => {
    expect(runFault({ do: 'promote', target: 'a replica' }, GUARDED).strike.outcome).toBe('OK');
    expect(runFault({ do: 'command', target: 'redis-main', with: { argv: ['PING'] } }, GUARDED).strike.outcome).toBe(
      'PONG',
    );
  });

  test('a plan step that would make the primary its own replica is skipped only if marked optional (mayMiss)', () => {
    const entry = { do: 'follow', target: 'redis-main', with: { primary: 'the primary' } };
    expect(runFault({ ...entry, mayMiss: true }).strike.resolved).toBeNull();
    expect(runFault(entry).strike.outcome).toBe('OK');
    expect(runFault({ ...entry, target: 'redis-replica-1', mayMiss: true }).strike.outcome).toMatch(/^OK/);
  });

  test('a command sent as an unauthenticated client gets NOAUTH', () => {
    expect(
      runFault({ do: 'command', target: 'redis-main', with: { argv: ['PING'], stranger: true } }, GUARDED).strike
        .outcome,
    ).toBe('NOAUTH Authentication required.');
  });
});
