/**
 * Tests that an application's writes to a cluster are read back from the owner of each slot, even though no client of
 * the scenario knows the keys.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { bytes, keySlot } from '../../../../../engine/index.ts';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { threeAndThree } from '../../../../../scenarios/catalog/cluster/deployment.ts';
import { at, command } from '../../../../../scenarios/authoring/plan.ts';
import { runAsync } from '../../../../../scenarios/node/runner/runAsync.ts';

const directory = mkdtempSync(join(tmpdir(), 'faultline-cluster-app-'));
afterAll(() => rmSync(directory, { recursive: true }));

test("an application's writes to a cluster survive a manual failover", async () => {
  const file = join(directory, 'writer.cjs');
  writeFileSync(
    file,
    `
    const { Cluster } = require(${JSON.stringify(createRequire(import.meta.url).resolve('ioredis'))});
    const cluster = new Cluster(process.env.REDIS_NODES.split(',').map((place) => ({ host: place.split(':')[0], port: Number(place.split(':')[1]) })));
    let count = 0;
    const timer = setInterval(() => ++count > 50 ? clearInterval(timer) : (cluster.rpush('jobs', 'job ' + count), cluster.hset('state:' + count, 'at', count)), 100);`,
  );
  const {
    ok,
    failures,
    ledger,
    apps: [app] = [],
  } = await runAsync(
    {
      name: 'own/cluster-app',
      teaches: 'An application alone on a cluster.',
      topology: threeAndThree(),
      workload: { clients: [], probes: [] },
      plan: [command(at(6000), `a replica of slot ${keySlot(bytes('jobs'))}`, 'CLUSTER', 'FAILOVER')],
      durationMs: 12_000,
      settlingMs: 5000,
      expects: { verdicts: {} },
    },
    1,
    { workloads: appWorkloads(await loadApp(file)) },
  );
  expect({ ok, failures }).toEqual({ ok: true, failures: [] });
  expect(ledger).toMatchObject({ acknowledged: 100, survived: 100, unknown: 0 });
  expect(app).toMatchObject({ writes: { acknowledged: 100, lost: 0 } });
});
