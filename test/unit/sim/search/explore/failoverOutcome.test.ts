import { expect, test } from 'vitest';
import { runCell } from '../../../../../scenarios/catalog/quorum/cellRun.ts';

test.each([3000, 14_500, 30_000])(
  'observeFailover sees the failover with down-after-milliseconds %i',
  (downAfterMs) => {
    const { failoverMs } = runCell({ sentinels: 3, quorum: 2, failed: 0 }, 1, {
      downAfterMs,
      failoverTimeoutMs: 18_000,
    });
    expect(failoverMs).toBeGreaterThan(downAfterMs);
    expect(failoverMs).toBeLessThan(downAfterMs + 5000);
  },
);
