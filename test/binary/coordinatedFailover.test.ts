/**
 * Tests SENTINEL FAILOVER … COORDINATED with every combination of Valkey 9 and engine sentinels and servers. No write
 * may be lost, and the published events must be the same.
 */
import { describe, expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { sleep } from '../support/machine/testMachine.ts';
import { RawClient } from '../support/rawClient.ts';
import { eventually } from '../support/redisServer.ts';
import { NAME, SentinelDeployment } from '../support/sentinelDeployment.ts';
import { WireClient } from '../support/sentinelSides.ts';
import { type VersionedKind, requireVersions } from '../support/versionPrograms.ts';

const WRITERS = 8;
const WRITES_BEFORE = 200;

const OURS: VersionedKind = 'our valkey-9';
const REAL: VersionedKind = 'real valkey-9';

const PAUSE_MS = 10;

/** Writes continuously to the primary that a sentinel reports, and records the acknowledged writes. */
class Load {
  readonly acknowledged: string[] = [];
  private isOver = false;
  private readonly sentinelPort: number;
  private readonly writers: readonly Promise<void>[];

  constructor(sentinelPort: number) {
    this.sentinelPort = sentinelPort;
    this.writers = Array.from({ length: WRITERS }, (_, index) => this.write(String(index)));
  }

  private async write(name: string): Promise<void> {
    const sentinel = await RawClient.open(this.sentinelPort);
    for (let count = 0; !this.isOver;) {
      const [, port] = (await sentinel.run('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', NAME)) as readonly string[];
      const client = await WireClient.open(Number(port));
      // A node that has just been demoted refuses the write, or closes the connection.
      for (let isServed = true; isServed && !this.isOver; await sleep(PAUSE_MS)) {
        const member = `${name}:${count++}`;
        isServed = (await client.ask(['SADD', 'written', member])).startsWith(':1\r\n');
        if (isServed) this.acknowledged.push(member);
      }
      client.close();
    }
    sentinel.close();
  }

  async end(): Promise<void> {
    this.isOver = true;
    await Promise.all(this.writers);
  }
}

/** Runs a coordinated failover under load. Returns the events of the leading sentinel up to `+switch-master`. */
const coordinated = async (servers: VersionedKind, sentinels: VersionedKind): Promise<readonly string[]> => {
  let events: readonly string[] = [];
  await SentinelDeployment.with(
    {
      servers: [servers, servers, servers],
      sentinels: [sentinels, sentinels, sentinels],
      quorum: 2,
      failoverTimeoutMs: 20_000,
    },
    async (deployment) => {
      const load = new Load(deployment.sentinels[0]?.port ?? 0);
      await eventually(
        () => load.acknowledged.length,
        (count) => count > WRITES_BEFORE,
      );
      const [acting] = deployment.sentinels;
      const begin = acting?.events.length ?? 0;
      const old = deployment.servers[0]?.port ?? 0;
      expect(acting?.cli('SENTINEL', 'FAILOVER', NAME, 'COORDINATED')).toBe('OK');
      const primary = deployment.server(await deployment.untilSwitched(old));
      const then = load.acknowledged.length;
      await eventually(
        () => load.acknowledged.length,
        (count) => count > then + WRITES_BEFORE,
      );
      await load.end();
      const kept = new Set(primary.cli('SMEMBERS', 'written').split('\n'));
      expect(load.acknowledged.filter((member) => !kept.has(member))).toEqual([]);
      const seen = await eventually(
        () => acting?.events.slice(begin).map(({ event }) => event) ?? [],
        (names) => names.includes('+switch-master'),
      );
      events = seen.slice(0, seen.indexOf('+switch-master') + 1).filter((event) => event !== '__sentinel__:hello');
    },
  );
  return events;
};

requireVersions(() =>
  describe('a coordinated failover', () => {
    simulatedTest(
      'a coordinated failover loses no writes and publishes the same events as real sentinels',
      async () => {
        const real = await coordinated(REAL, REAL);
        expect(real).toContain('+switch-master');
        expect(await coordinated(OURS, REAL)).toEqual(real);
        expect(await coordinated(REAL, OURS)).toEqual(real);
        expect(await coordinated(OURS, OURS)).toEqual(real);
      },
    );

    simulatedTest.each<VersionedKind>([REAL, OURS])(
      'a sentinel (%s) rejects invalid arguments of SENTINEL FAILOVER',
      async (kind) => {
        await SentinelDeployment.with(
          { servers: [kind, kind], sentinels: [kind], quorum: 1 },
          async ({ sentinels: [sentinel] }) => {
            const say = (...words: readonly string[]): string | undefined =>
              sentinel?.cli('SENTINEL', 'FAILOVER', ...words);
            expect(say()).toMatch(/^ERR wrong number of arguments for 'sentinel\|failover' command/);
            expect(say('other', 'COORDINATED')).toMatch(/^ERR No such master with that name/);
            expect(say(NAME, 'GENTLY')).toMatch(/^ERR Unknown failover option specified/);
          },
        );
      },
    );
  }),
);
