/**
 * Compares `repl-diskless-load` with redis-server: syncs in both directions in each mode, a link that is cut during the
 * snapshot, and failed attempts. The remaining data and the next sync request must be the same.
 */
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { machine, sleep } from '../support/machine/testMachine.ts';
import {
  type ServerKind,
  type ServerProcess,
  eventually,
  freePort,
  startServerProcess,
  withServers,
} from '../support/redisServer.ts';
import { RawClient } from '../support/rawClient.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { type ScriptedStep, startScriptedPrimary } from '../support/scriptedPrimary.ts';
import { fewerInCi } from '../support/tiers.ts';

const KEYS = 20_000;
/** Options that make a loading server serve its clients after every 20,000 bytes of the snapshot. */
const OFTEN = ['--loading-process-events-interval-bytes', '20000'];
const MODES = ['on-empty-db', 'swapdb'] as const;
const PAIRS: readonly (readonly [ServerKind, ServerKind])[] = [
  ['redis', 'faultline'],
  ['faultline', 'redis'],
  ['faultline', 'faultline'],
];

const field = (server: ServerProcess, section: string, name: string): string =>
  new RegExp(`^${name}:([^\r\n]*)`, 'm').exec(server.cli('INFO', section))?.[1] ?? '';

const isUp = (replica: ServerProcess): Promise<string> =>
  eventually(
    () => field(replica, 'replication', 'master_link_status'),
    (status) => status === 'up',
  );

const replica = (kind: ServerKind, mode: string, ...directives: readonly string[]): Promise<ServerProcess> =>
  startServerProcess(kind, ['--repl-diskless-load', mode, ...directives]);

const primary = (kind: ServerKind, ...directives: readonly string[]): Promise<ServerProcess> =>
  startServerProcess(kind, ['--repl-diskless-sync-delay', '0', '--rdbcompression', 'no', ...directives]);

const follow = (server: ServerProcess, port: number): string => server.cli('REPLICAOF', '127.0.0.1', String(port));
const fill = (server: ServerProcess): void => {
  const value = 'v'.repeat(200);
  for (let from = 0; from < KEYS; from += 1000) {
    server.cli('MSET', ...Array.from({ length: 1000 }, (_, index) => [`k${from + index}`, value]).flat());
  }
};
const hasFile = (server: ServerProcess): boolean => machine().files.exists(join(server.directory, 'dump.rdb'));

describe('repl-diskless-load', () =>
  requireRedis(() => {
    for (const mode of MODES) {
      for (const [primaryKind, replicaKind] of fewerInCi(PAIRS, 2)) {
        simulatedTest(
          `with ${mode}, a ${replicaKind} replica syncs from ${primaryKind} without writing an RDB file`,
          () =>
            withServers([primary(primaryKind), replica(replicaKind, mode)], async (one, two) => {
              if (one === undefined || two === undefined) return;
              fill(one);
              expect(follow(two, one.port)).toBe('OK');
              await isUp(two);
              expect(two.cli('DBSIZE')).toBe(String(KEYS));
              expect(hasFile(two)).toBe(false);
              one.cli('SET', 'after', '1');
              await eventually(
                () => two.cli('GET', 'after'),
                (value) => value === '1',
              );
              expect(field(one, 'stats', 'sync_full')).toBe('1');
              expect(two.log()).toContain('receiving streamed RDB from master with EOF to parser');
            }),
        );
      }
    }

    for (const isSame of [false, true]) {
      simulatedTest(
        `with swapdb, an engine replica keeps its data if a sync is cut (${isSame ? 'same' : 'another'} history)`,
        () =>
          withServers(
            [primary('redis', '--repl-backlog-size', '16384'), replica('faultline', 'swapdb', ...OFTEN)],
            async (one, two) => {
              if (one === undefined || two === undefined) return;
              if (isSame) {
                one.cli('SET', 'own', '1');
                follow(two, one.port);
                await isUp(two);
                follow(two, await freePort());
              } else two.cli('SET', 'own', '1');
              fill(one);
              one.cli('CONFIG', 'SET', 'rdb-key-save-delay', '200');
              follow(two, one.port);
              await eventually(
                () => field(two, 'persistence', isSame ? 'async_loading' : 'loading'),
                (value) => value === '1',
              );
              expect(two.cli('GET', 'own')).toMatch(isSame ? /^1$/ : /^LOADING /);
              expect(two.cli('REPLICAOF', 'NO', 'ONE')).toMatch(/^LOADING /);
              one.cli('CONFIG', 'SET', 'repl-diskless-sync-delay', '3');
              one.cli('CLIENT', 'KILL', 'TYPE', 'replica');
              await eventually(
                () => two.log(),
                (log) => log.includes('Discarding temporary DB in background'),
              );
              expect(two.cli('GET', 'own')).toBe('1');
              one.cli('CONFIG', 'SET', 'rdb-key-save-delay', '0');
              await isUp(two);
              expect(two.cli('DBSIZE')).toBe(String(KEYS + (isSame ? 1 : 0)));
              expect(hasFile(two)).toBe(false);
            },
          ),
      );
    }

    simulatedTest(
      'with on-empty-db, an interrupted full sync leaves the replica empty until a later sync succeeds',
      () =>
        withServers(
          [primary('redis', '--rdb-key-save-delay', '200'), replica('faultline', 'on-empty-db', ...OFTEN)],
          async (one, two) => {
            if (one === undefined || two === undefined) return;
            fill(one);
            follow(two, one.port);
            await eventually(
              () => field(two, 'persistence', 'loading'),
              (value) => value === '1',
            );
            one.cli('CONFIG', 'SET', 'repl-diskless-sync-delay', '3');
            one.cli('CLIENT', 'KILL', 'TYPE', 'replica');
            await eventually(
              () => field(two, 'persistence', 'loading'),
              (value) => value === '0',
            );
            expect(two.cli('DBSIZE')).toBe('0');
            one.cli('CONFIG', 'SET', 'rdb-key-save-delay', '0');
            await isUp(two);
            expect(two.cli('DBSIZE')).toBe(String(KEYS));
          },
        ),
    );

    simulatedTest.each((['redis', 'faultline'] as const).flatMap((kind) => MODES.map((mode) => [kind, mode] as const)))(
      'a %s replica with %s serves no client during a stalled snapshot until repl-timeout',
      async (kind, mode) => {
        const snapshot = await snapshotOf();
        await withServers([replica(kind, mode, '--repl-timeout', '3')], async (server) => {
          if (server === undefined) return;
          const scripted = await startScriptedPrimary(snapshot, () => 'a'.repeat(40), ['stands']);
          try {
            follow(server, scripted.port);
            const client = await RawClient.open(server.port);
            while (scripted.stepsDone === 0) await sleep(10);
            // Give the replica time to read the part of the snapshot that was sent.
            await sleep(200);
            const from = machine().nowMs();
            expect(await client.run('PING')).toMatchObject({ text: 'PONG' });
            expect(machine().nowMs() - from).toBeGreaterThan(2000);
            expect(server.log()).toContain(
              'Failed trying to load the MASTER synchronization DB from socket: Connection timed out',
            );
            client.close();
          } finally {
            scripted.close();
          }
        });
      },
    );

    const scripts: readonly (readonly [name: string, script: readonly ScriptedStep[]])[] = [
      ['goes in the middle', ['half']],
      ['has another mark', ['wrongMark']],
      ['is damaged', ['damaged']],
      ['goes in the middle, twice, then comes', ['half', 'half', 'whole']],
    ];
    for (const mode of fewerInCi(['swapdb', 'disabled', 'on-empty-db'])) {
      for (const [name, script] of scripts) {
        // When the snapshot goes to disk, only the EOF mark ends it, so a wrong mark would make the replica keep
        // waiting.
        if (mode === 'disabled' && script[0] === 'wrongMark') continue;
        simulatedTest(
          `with ${mode}, Redis and the engine end in the same state after a snapshot that ${name}`,
          async () => {
            const snapshot = await snapshotOf();
            const outcomes: string[] = [];
            for (const kind of ['redis', 'faultline'] as const) {
              for (const isOurs of [false, true]) outcomes.push(await outcome(kind, mode, isOurs, snapshot, script));
            }
            expect(outcomes.slice(2)).toEqual(outcomes.slice(0, 2));
          },
        );
      }
    }
  }));

/** Returns an RDB file written by a real server. */
const snapshotOf = async (): Promise<Buffer> => {
  let snapshot: Buffer = Buffer.alloc(0);
  await withServers([startServerProcess('redis', ['--rdbcompression', 'no'])], async (server) => {
    if (server === undefined) return;
    fill(server);
    server.cli('SAVE');
    snapshot = Buffer.from(machine().files.read(join(server.directory, 'dump.rdb')), 'latin1');
  });
  return snapshot;
};

/**
 * Syncs a replica from a scripted primary. Returns a description of its data, replication position and sync requests
 * afterwards, or of its exit.
 */
const outcome = async (
  kind: ServerKind,
  mode: string,
  isOurs: boolean,
  snapshot: Buffer,
  script: readonly ScriptedStep[],
): Promise<string> => {
  let found = '';
  await withServers([replica(kind, mode)], async (server) => {
    if (server === undefined) return;
    // `on-empty-db` only takes effect if the replica has no keys.
    if (mode !== 'on-empty-db') server.cli('SET', 'own', '1');
    const own = field(server, 'replication', 'master_replid');
    const scripted = await startScriptedPrimary(snapshot, () => (isOurs ? own : 'a'.repeat(40)), script);
    try {
      follow(server, scripted.port);
      // A real replica does not reply while it waits for the snapshot, so query it only after the script has finished.
      const isOver = (): boolean =>
        scripted.stepsDone === script.length &&
        (script.at(-1) === 'whole' ? linkStatus(server) === 'up' : scripted.requests.length > script.length);
      const hasEnded = await eventually(
        () => (server.exitStatus() !== null ? 'ended' : isOver() ? 'over' : ''),
        (state) => state !== '',
      );
      const asked = scripted.requests.map((request) => request.replace(own, 'own')).join(', ');
      found =
        hasEnded === 'ended'
          ? `ended, asked ${asked}`
          : `${server.cli('DBSIZE')} keys, own ${server.cli('GET', 'own')}, ` +
            `id ${field(server, 'replication', 'master_replid').replace(own, 'own')} at ${field(server, 'replication', 'master_repl_offset')}, ` +
            `loading ${field(server, 'persistence', 'loading')}${field(server, 'persistence', 'async_loading')}, asked ${asked}, ` +
            `file ${String(hasFile(server))}`;
    } finally {
      scripted.close();
    }
  });
  return found;
};

const linkStatus = (server: ServerProcess): string => field(server, 'replication', 'master_link_status');
