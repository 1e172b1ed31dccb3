/**
 * After each outage of a sweep, ioredis and node-redis must be in the same state in the simulation as on real
 * redis-server: they work, reject with the same error, hang, or have lost their subscription.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { type OptionsName, type ProbeName, WORKS, openProbe } from '../support/outages/probes.ts';
import { type RealOutage, type RealShape, withRealOutage } from '../support/outages/realOutages.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { fewerInCi } from '../support/tiers.ts';

const MAIN = join(import.meta.dirname, '../support/outages/main.mjs');
/** Only detects a hang. */
const RECOVERY_MS_MAX = 120_000;
/** How long a client that stays broken in the simulation must stay broken here. */
const BROKEN_MS = fewerInCi(20_000, 500);

type Outcomes = Record<string, { readonly first: string | undefined; readonly last: string | undefined }>;

const probesWith = (options: readonly OptionsName[], roles = ['writer', 'subscriber'] as const): ProbeName[] =>
  (['ioredis', 'node-redis'] as const).flatMap((library) =>
    options.flatMap((name) => roles.map((role) => `${library} ${name} ${role}` as const)),
  );

const simulated = async (shape: RealShape, outage: RealOutage, names: readonly ProbeName[]): Promise<Outcomes> => {
  const argv = [MAIN, shape, outage, ...names];
  return JSON.parse((await promisify(execFile)(process.execPath, argv)).stdout);
};

const compare = async (shape: RealShape, outage: RealOutage, names: readonly ProbeName[]): Promise<void> => {
  const expected = await simulated(shape, outage, names);
  const limitMs = (name: string, which: 'first' | 'last'): number =>
    expected[name]?.[which] === 'hangs' || (which === 'last' && expected[name]?.last !== WORKS)
      ? BROKEN_MS
      : RECOVERY_MS_MAX;
  await withRealOutage(shape, outage, async (place, inject) => {
    const probes = await Promise.all(names.map((name) => openProbe(name, place)));
    try {
      let first: readonly string[] = [];
      await inject(async () => {
        first = await Promise.all(probes.map((probe) => probe.first(limitMs(probe.name, 'first'))));
      });
      const last = await Promise.all(probes.map((probe) => probe.last(limitMs(probe.name, 'last'))));
      for (const [index, name] of names.entries()) {
        const title = `${shape}, ${outage}, ${name}`;
        expect.soft(expected[name]?.last, title).toBe(last[index]);
        // These first calls race with the client's timers.
        if (outage !== 'restarted briefly' && !(outage === 'silent' && name.includes('tuned')))
          expect.soft(expected[name]?.first, `${title}, first call`).toBe(first[index]);
      }
    } finally {
      await Promise.allSettled(probes.map(async (probe) => probe.close()));
    }
  });
};

const USUAL = probesWith(['default', 'tuned']);
const WRITERS = USUAL.filter((name) => name.endsWith('writer'));
/** The real silent primary stays frozen, so its kernel answers keepalive probes. These subscribers do not rely on them. */
const UNPROBED: readonly ProbeName[] = [
  ...WRITERS,
  'ioredis noKeepAlive subscriber',
  'node-redis noKeepAlive subscriber',
  'node-redis tuned subscriber',
];
const NIGHTLY = { tags: 'nightly' };

/** Waits for all, so that no server outlives a failure. */
const together = async (comparisons: readonly Promise<void>[]): Promise<void> => {
  await Promise.allSettled(comparisons);
  await Promise.all(comparisons);
};

requireRedis(() => {
  test('clients of an endpoint end in the same state after demoted', () => compare('managed', 'demoted', USUAL));

  test.for(['restarted briefly', 'restarted'] as const)('clients end in the same state after %s', NIGHTLY, (outage) =>
    together([
      compare('standalone', outage, probesWith(['default', 'tuned', 'impatient'])),
      compare('sentinel', outage, USUAL),
      // The cluster subscriber of ioredis floods the servers, which ends a sweep's run.
      compare(
        'cluster',
        outage,
        USUAL.filter((name) => !/^ioredis .* subscriber$/.test(name)),
      ),
    ]),
  );

  // With several clients, the quickest could take the resets that are meant for the others.
  test.for(probesWith(['default', 'oneRetry']).filter((name) => name.endsWith('writer')))(
    '%s ends in the same state after resetTwice',
    NIGHTLY,
    (name) => compare('standalone', 'resetTwice', [name]),
  );

  test('subscriptions return in the same way after resetTwice', NIGHTLY, () =>
    compare('standalone', 'resetTwice', probesWith(['default'])),
  );

  test('clients that follow a failover end in the same state after demoted', NIGHTLY, () =>
    together([compare('sentinel', 'demoted', USUAL), compare('cluster', 'demoted', USUAL)]),
  );

  // In a cluster, a subscriber chooses its node at random.
  test('clients end in the same state after silent', NIGHTLY, () =>
    together([
      compare('managed', 'silent', UNPROBED),
      compare('sentinel', 'silent', [...UNPROBED, 'ioredis tuned subscriber']),
      compare('cluster', 'silent', WRITERS),
    ]),
  );

  test('clients end in the same state after resharded', NIGHTLY, () => compare('cluster', 'resharded', USUAL));
});
