/** A scenario script that uses each method and property of `sim`. */
import assert from 'node:assert/strict';
import { simulate } from 'faultline/test';

const forMs = 200;

await simulate({ deployment: 'sentinel', machines: ['a'], seeds: 2, saveTo: null }, async (sim) => {
  assert.deepEqual([sim.sentinel.sentinels.length, sim.nodes.length], [3, 3]);
  sim.sometimes('the second seed runs', sim.seed === 2);
  sim.always('no server is removed', () => sim.state().servers.length === 6);
  assert.equal(await sim.spawn('a', () => sim.node('primary').call('SET', 'k', 'v')), 'OK');
  await sim.until(async () => (await sim.node('n3').call('GET', 'k')) === 'v');

  const faults = [
    () => sim.kill('n3', { forMs }),
    () => sim.terminate('n3', { forMs }),
    () => sim.pause('n3', { forMs }),
    () => sim.slow('n3', { times: 2, forMs }),
    () => sim.power('n3', { forMs }),
    () => sim.recreate('n3'),
    () => sim.clockJump('a', { byMs: 1000 }),
    () => sim.drift('a', { ppm: 1000, forMs }),
    () => sim.clog('n3', { delayMs: 50, forMs }),
    () => sim.jitter('n3', { upToMs: 5, forMs }),
    () => sim.lossy('n3', { percent: 5, forMs }),
    () => sim.bandwidth('n3', { bytesPerSecond: 100_000, forMs }),
    () => sim.resetConnections('n3'),
    () => sim.silentNames({ forMs }),
    () => sim.slowNames({ delayMs: 10, forMs }),
    () => sim.wrongName({ name: 'n3', forMs }),
    () => sim.slowDisk('n3', { byMs: 10, forMs }),
    () => sim.stuckDisk('n3', { forMs }),
    () => sim.fullDisk('n3', { forMs }),
    () => sim.ioError('n3', { on: 'sync', forMs }),
    () => sim.lyingFsync('n3', { forMs }),
    () => sim.tornWrites('n3', { forMs }),
    () => sim.undoneRename('n3', { forMs }),
    () => sim.bitRot('n3', { file: 'absent.rdb' }),
    () => sim.partition('n3', { from: ['n1'], forMs }),
    () => sim.inject({ do: 'command', target: 'n3', with: { argv: ['PING'] } }),
  ];
  for (const fault of faults) {
    assert.notEqual((await fault()).resolved, null);
    await sim.sleep(1000);
    await sim.heal();
    await sim.wait('healthy');
  }
  await sim.kill('primary');
  assert.equal((await sim.wait('failover')).type, 'failover');
  assert.equal(await sim.node('primary').call('GET', 'k'), 'v');
  assert.equal(sim.report().ledger.lost, 0);
});

await simulate({ deployment: 'standalone', saveTo: null }, async (sim) => {
  assert.equal(sim.url, 'redis://n1:6379');
  await sim.chaos(2, { kinds: ['pause', 'clog'], killTasks: false });
  await sim.newAddress('n1', { address: '10.0.9.9' });
  await sim.heal();
  await sim.wait('healthy');
  assert.equal(await sim.node('n1').call('PING'), 'PONG');
});
