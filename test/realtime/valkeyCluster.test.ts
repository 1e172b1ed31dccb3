/**
 * Debian's Valkey 8.1 starts through a script, which the simulation cannot run. `test/binary` has the other versions.
 *
 * @module-tag nightly
 */
import { test } from 'vitest';
import { keepOpenSlot, pairs } from '../support/valkeySlots.ts';
import { requireVersions } from '../support/versionPrograms.ts';

requireVersions(() =>
  test.each(pairs('valkey-8.1'))(
    'an open slot of a primary (%s) reaches its replica (%s), and survives a failover',
    keepOpenSlot,
  ),
);
