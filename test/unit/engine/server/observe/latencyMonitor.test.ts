/** Tests that the latency of deleting a key is recorded under the event names of redis-server. */
import { expect, test } from 'vitest';
import { bytes } from '../../../../../engine/core/bytes.ts';
import { micros, unixMs } from '../../../../../engine/core/units.ts';
import { Config } from '../../../../../engine/server/config/config.ts';
import { LatencyMonitor } from '../../../../../engine/server/observe/latencyMonitor.ts';

test.each(['expire-del', 'eviction-del'] as const)(
  'the latency event %s is recorded only if a threshold is set and reached',
  (event) => {
    const removed: string[] = [];
    let nowMicros = 0;
    const database = {
      remove: (key: string, isLazy?: boolean): boolean => {
        nowMicros += key.length * 1000;
        removed.push(`${key} ${isLazy}`);
        return true;
      },
    };
    const config = new Config();
    const monitor = new LatencyMonitor(
      { monotonicMicros: () => micros(nowMicros), wallMs: () => unixMs(5000) },
      config,
    );
    monitor.remove(event, database, bytes('large'), false);
    expect(monitor.events).toEqual([]);
    config.set([[bytes('latency-monitor-threshold'), bytes('3')]]);
    for (const key of ['large', 'k']) monitor.remove(event, database, bytes(key), true);
    expect(monitor.samples(event)).toEqual([{ unixSeconds: 5, ms: 5 }]);
    expect(removed).toEqual(['large false', 'large true', 'k true']);
  },
);
