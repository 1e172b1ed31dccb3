/**
 * During and after each outage of a sweep, ioredis and node-redis must be in the same state in the simulation as on real
 * redis-server: they work, reject with the same error, hang, or have lost their subscription.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { type OptionsName, type ProbeName, WORKS, openProbe } from '../support/outages/probes.ts';
import { type RealOutage, type RealShape, together, withRealOutage } from '../support/outages/realOutages.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { fewerInCi } from '../support/tiers.ts';

const MAIN = join(import.meta.dirname, '../support/outages/main.mjs');
/** Only detects a hang. */
const RECOVERY_MS_MAX = 120_000;
/** How long a client that stays broken in the simulation must stay broken here. */
const BROKEN_MS = fewerInCi(20_000, 500);
/** The same for a first call, where the simulation awaits it only briefly. */
const HANGING_MS: Partial<Record<RealOutage, number>> = {
  down: Math.min(BROKEN_MS, 12_000),
  frozen: Math.min(BROKEN_MS, 12_000),
  loading: 300,
};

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
    which === 'first' && expected[name]?.first === 'hangs'
      ? (HANGING_MS[outage] ?? BROKEN_MS)
      : which === 'last' && expected[name]?.last !== WORKS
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
const OF_ALL_SERVERS = ['down', 'frozen', 'full', 'emptied'] as const;
const OF_ONE_SERVER = [...OF_ALL_SERVERS, 'loading'] as const;
const NIGHTLY = { tags: 'nightly' };

requireRedis(() => {
  test('clients of an endpoint end in the same state after demoted', () => compare('managed', 'demoted', USUAL));

  test('clients of a server that is down, frozen, full, emptied or loading get the same, and recover alike', () =>
    together(OF_ONE_SERVER.map((outage) => compare('standalone', outage, probesWith(['default'])))));

  // Their timeout of 2 s bounds real time, and the redis-cli calls of a concurrent case could use it up.
  test.for(OF_ONE_SERVER)('clients with bounded waits get the same from a server that is %s', NIGHTLY, (outage) =>
    compare('standalone', outage, probesWith(['bounded'])),
  );

  test.for(OF_ALL_SERVERS)('writers get the same from a Sentinel group or a cluster that is %s', NIGHTLY, (outage) =>
    together([compare('sentinel', outage, WRITERS), compare('cluster', outage, WRITERS)]),
  );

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
