import { expect, test } from 'vitest';
import { InvariantError } from '../../../../engine/core/errors.ts';
import { type Transitions, assertTransition } from '../../../../engine/core/transitions.ts';

test('assertTransition allows only the listed state transitions', () => {
  const legal: Transitions<'open' | 'closed'> = { open: ['closed'], closed: [] };
  expect(() => assertTransition(legal, 'open', 'closed')).not.toThrow();
  expect(() => assertTransition(legal, 'closed', 'open')).toThrow(
    new InvariantError('illegal state transition: closed -> open'),
  );
});
