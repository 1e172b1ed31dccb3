// A replica that lags still replies, with an older value than the one that its reader has just written.
import { simulate } from 'faultline/test';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';

type ChooseServer = (primary: Redis, replica: Redis) => Promise<Redis>;

const alwaysReplica: ChooseServer = async (_, replica) => replica;

const replicaIfInSync: ChooseServer = async (primary, replica) =>
  (await primary.wait(2, 50)) === 2 ? replica : primary;

const usersReadTheirWrites = (choose: ChooseServer) =>
  simulate({ deployment: 'replication', machines: ['web'], seeds: 5 }, async (sim) => {
    void sim.spawn('web', async () => {
      const primary = new Redis(sim.url).on('error', () => {});
      const replica = new Redis(sim.node('replica').url).on('error', () => {});
      for (let version = 1; ; version++) {
        await primary.set('profile', version);
        await sim.sleep(200);
        const server = await choose(primary, replica);
        expect(await server.get('profile'), 'the saved profile').toBe(`${version}`);
        sim.sometimes('the replica is read', server === replica);
      }
    });
    await sim.sleep(2000);
    await sim.lossy('primary', { to: 'replica', percent: 30 });
    await sim.sleep(10_000);
  });

test('bug: read from a replica after a write', { timeout: 120_000 }, () =>
  expect(usersReadTheirWrites(alwaysReplica)).rejects.toThrow('the saved profile'),
);

test('remedy: use the primary while a replica lags', { timeout: 120_000 }, () => usersReadTheirWrites(replicaIfInSync));
