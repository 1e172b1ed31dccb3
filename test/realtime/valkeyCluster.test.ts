/**
 * Tests open slots with Valkey 8.1 in real time, because Debian starts it through a script that the simulation cannot
 * run. `test/binary` covers the other versions.
 *
 * @module-tag nightly
 */
import { test } from 'vitest';
import { keepOpenSlot, pairs } from '../support/valkeySlots.ts';
import { requireVersions } from '../support/versionPrograms.ts';

requireVersions(() =>
  test.each(pairs('valkey-8.1'))(
    "a slot's migration state is replicated from a primary (%s) to its replica (%s) and survives a failover",
    keepOpenSlot,
  ),
);
