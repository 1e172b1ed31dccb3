/**
 * Checks that HELP and COMMAND DOCS list the same commands as redis-server without copying its descriptions, and that
 * redis-cli can display them.
 */
import { execFileSync } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type ServerProcess, freePort, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { withSides } from '../support/sentinelSides.ts';

const CONTAINERS =
  'ACL CLIENT CLUSTER COMMAND CONFIG FUNCTION LATENCY MEMORY OBJECT PUBSUB SCRIPT SLOWLOG XGROUP XINFO';

const subcommandsIn = (help: string) => new Set(help.match(/^[A-Z][A-Z-]+(?= |$)/gm));

describe('help texts compared with redis-server 7.0', () =>
  requireRedis(() => {
    const servers: ServerProcess[] = [];
    beforeAll(async () => {
      for (const kind of ['redis', 'faultline'] as const) {
        const options = `--cluster-enabled yes --cluster-port ${await freePort()} --enable-debug-command yes`;
        servers.push(await startServerProcess(kind, options.split(' ')));
      }
    });
    afterAll(() => Promise.all(servers.map((server) => server.stop())));

    const ask = (...words: readonly string[]): readonly string[] =>
      servers.map(({ port }) => execFileSync('redis-cli', ['-p', String(port), ...words], { encoding: 'utf8' }));

    test.each(CONTAINERS.split(' '))('%s HELP lists the same subcommands as in Redis', (container) => {
      const [theirs, ours] = ask(container, 'HELP').map(subcommandsIn);
      expect(ours?.size).toBeGreaterThan(3);
      expect(ours).toEqual(theirs);
    });

    test('SENTINEL HELP lists the same subcommands as in Redis', () =>
      withSides({}, async (sides) => {
        const [theirs, ours] = sides.map(({ sentinel }) =>
          subcommandsIn(
            execFileSync('redis-cli', ['-p', String(sentinel.port), 'SENTINEL', 'HELP'], { encoding: 'utf8' }),
          ),
        );
        expect(ours).toContain('FAILOVER');
        expect(ours).toEqual(theirs);
      }));

    test('no description in a HELP reply is copied from Redis', () => {
      const replies = `${CONTAINERS} DEBUG`.split(' ').map((container) => ask(container, 'HELP'));
      const copied = replies.flatMap(([theirs = '', ours = '']) =>
        (ours.match(/(?<=^ {4}).+/gm) ?? expect.fail(ours)).filter((line) => theirs.includes(line)),
      );
      expect(copied).toEqual([]);
    });

    test('every command and subcommand has a summary that is not copied from Redis', () => {
      const [theirs = '', ours = ''] = ask('--json', 'COMMAND', 'DOCS');
      const summaries = ours.match(/(?<="summary":")[^"]*/g) ?? [];
      expect(summaries).toHaveLength(ours.match(/"group":"(?!,)/g)?.length ?? 0);
      expect(summaries.length).toBeGreaterThan(350);
      expect(summaries.filter((text) => text === '' || theirs.includes(`"${text.replace(/\.$/, '')}`))).toEqual([]);
    });

    test.each(['set', 'zadd', 'client kill'])(
      'redis-cli shows the same syntax of %s for the engine and for Redis',
      (name) => {
        const [theirs, ours] = ask('help', ...name.split(' ')).map((text) => text.replace(/.*summary:.*/g, ''));
        expect(ours).toContain(name.toUpperCase());
        expect(ours).toEqual(theirs);
      },
    );

    test('LATENCY DOCTOR reports a command latency spike and suggests SLOWLOG GET', () => {
      expect(ask('LATENCY', 'DOCTOR')[1]).toContain('set latency-monitor-threshold');
      ask('CONFIG', 'SET', 'latency-monitor-threshold', '100');
      ask('DEBUG', 'SLEEP', '0.12');
      expect(ask('LATENCY', 'DOCTOR')[1]).toMatch(/^command: spikes 1, .* longest \d{3,} ms\.\n(?:.*\n)*SLOWLOG GET/m);
    });
  }));
