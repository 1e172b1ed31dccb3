/**
 * Checks that real servers of every version accept the command lines that fixes write, and that the importer recognises
 * their logs and INFO output.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { editFiles } from '../../sim/inputs/importers/fix/editFiles.ts';
import type { Fix } from '../../sim/inputs/importers/fix/fix.ts';
import { loadTexts } from '../support/deploymentTexts.ts';
import { startServerProcess, withServers } from '../support/redisServer.ts';
import { REAL_VERSIONS, requireVersions } from '../support/versionPrograms.ts';
import { refusalOf } from '../support/sim/refusalOf.ts';
import { fewerInCi } from '../support/tiers.ts';

const COMPOSE = `services:
  main: { image: redis, command: [redis-server, --appendfsync, 'no'] }
  first: { image: redis, command: [redis-server, /c/s.conf, --sentinel], volumes: [./c:/c] }
  second: { image: redis, command: [redis-sentinel, /c/s.conf], volumes: [./c:/c] }
`;

const sentinelConf = (host: string, port: number): string =>
  `sentinel resolve-hostnames yes\nsentinel monitor store ${host} ${port} 2\nsentinel down-after-milliseconds store 9000\n`;

const FIXES: readonly Fix[] = [
  { kind: 'directive', words: ['appendfsync', 'always'] },
  { kind: 'directive', words: ['client-output-buffer-limit', 'replica', '1000', '500', '60'] },
  { kind: 'downAfter', ms: 4321 },
  { kind: 'failoverTimeout', ms: 8765 },
];

const commandOf = (service: string): readonly string[] => {
  const topology = loadTexts({ 'c.yaml': COMPOSE }, { 'c/s.conf': sentinelConf('main', 6379) });
  const text = FIXES.reduce(
    (before, fix) => editFiles([{ file: 'c.yaml', text: before }], fix, undefined, { topology })?.[0]?.text ?? '',
    COMPOSE,
  );
  return (parse(text) as { services: Record<string, { command: string[] }> }).services[service]?.command ?? [];
};

const refusal = (text: string): string => refusalOf(() => loadTexts({ output: text }));

describe('real servers', () =>
  requireVersions(() => {
    test.each(fewerInCi(REAL_VERSIONS, { every: 3 }))(
      '%s starts with the command lines that --fix generates',
      (version) =>
        withServers([startServerProcess(`real ${version}`, commandOf('main').slice(1))], async (main) => {
          expect(main.cli('CONFIG', 'GET', 'appendfsync')).toContain('always');
          expect(main.cli('CONFIG', 'GET', 'client-output-buffer-limit')).toContain(' 1000 500 60');
          expect(refusal(main.log())).toContain('is a log');
          for (const section of ['all', 'server', 'clients', 'memory', 'persistence', 'stats', 'replication'])
            expect(refusal(main.cli('INFO', section)), section).toContain('is output of INFO');
          const sentinels = ['first', 'second'].map((service) => {
            const file = join(main.directory, `${service}.conf`);
            writeFileSync(file, sentinelConf('127.0.0.1', main.port));
            return startServerProcess(`real ${version}`, commandOf(service).slice(2), [], [file]);
          });
          await withServers(sentinels, async (...started) => {
            for (const sentinel of started) {
              const state = sentinel.cli('SENTINEL', 'MASTER', 'store');
              expect(state).toContain('down-after-milliseconds\n4321\n');
              expect(state).toContain('failover-timeout\n8765\n');
              expect(refusal(sentinel.log())).toContain('is a log');
              expect(refusal(sentinel.cli('INFO', 'sentinel'))).toContain('is output of INFO');
            }
          });
        }),
    );

    test.each([
      ['--log-format', 'logfmt'],
      ['--log-timestamp-format', 'iso8601'],
      ['--log-timestamp-format', 'milliseconds'],
    ])('the importer recognises a Valkey log written with %s %s', (...options) =>
      withServers([startServerProcess('real valkey-9', options)], async (server) => {
        expect(refusal(server.log())).toContain('is a log');
      }),
    );
  }));
