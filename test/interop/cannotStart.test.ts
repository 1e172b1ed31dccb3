/**
 * Imports generated valid and invalid configurations, and also runs them on the real server of their image. The
 * importer must report "cannot start" exactly when that server exits, with the same error and the faulty line.
 */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { type VersionName, versionOf } from '../../engine/versions.ts';
import { CannotStartError } from '../../sim/inputs/importers/cannotStart.ts';
import { loadTexts } from '../support/deploymentTexts.ts';
import { freePort } from '../support/redisServer.ts';
import { fewerInCi } from '../support/tiers.ts';
import { REAL_VERSIONS, requireVersions, serverOf } from '../support/versionPrograms.ts';
import { sample } from '../support/sample.ts';

const directory = mkdtempSync(join(tmpdir(), 'faultline-start-'));
afterAll(() => rmSync(directory, { recursive: true }));

const OF_SERVERS = [
  'appendonly yes',
  'appendfsync everysec',
  'maxmemory 100mb',
  'maxmemory-policy allkeys-lru',
  'save 900 1',
  'timeout 30',
  'repl-diskless-sync no',
  'min-slaves-to-write 0',
  'hash-max-ziplist-entries 100',
];
const OF_SENTINELS = [
  'sentinel down-after-milliseconds shop 4000',
  'sentinel failover-timeout shop 12000',
  'sentinel parallel-syncs shop 1',
  'sentinel announce-hostnames no',
  'timeout 30',
];
/** Configuration lines that some or all versions reject. */
const SUSPECT = [
  'dir /var/lib/redis-absent',
  'logfile /var/log/redis-absent/server.log',
  'shutdown-timeout 20',
  'appenddirname kept',
  'locale-collate C',
  'hash-max-listpack-entries 100',
  'dual-channel-replication-enabled yes',
  'maxmemory-policy allkeys-lrm',
  'sentinel parallel-syncs other 1',
  'sentinel monitor other localhost 1 1',
  'sentinel monitor other 127.0.0.1 1 0',
  'include',
  `include ${directory}/missing.conf`,
];
const SLIPS: readonly ((line: string) => string)[] = [
  (line) => line,
  (line) => `  ${line.replace(/^\S+/, (name) => name.toUpperCase())}\r`,
  (line) => line.replace(/\S+$/, '"$&"'),
  (line) => line.replace(/\S+$/, '"$&'),
  (line) => line.replace(/\S+$/, () => '${VALUE}'),
  (line) => line.replace(/\S+$/, '-5'),
  (line) => line.replace(/ \S+$/, ''),
  (line) => line.replace(' ', '='),
  (line) => line.slice(1),
  (line) => `${line} # as before`,
];

const casesOf = (isSentinel: boolean) => {
  const sound = fc.constantFrom(...(isSentinel ? OF_SENTINELS : OF_SERVERS));
  const slipped = fc.tuple(sound, fc.constantFrom(...SLIPS)).map(([line, slip]) => slip(line));
  return fc.record({
    isSentinel: fc.constant(isSentinel),
    before: fc.array(sound, { maxLength: 3 }),
    line: fc.oneof(slipped, slipped, fc.constantFrom(...SUSPECT)),
    file: fc.oneof({ arbitrary: fc.constant('mounted'), weight: 8 }, fc.constantFrom('missing', 'none', 'marked')),
  });
};

const TAGS: Readonly<Record<string, string>> = { 'valkey-8': 'valkey:8.0', 'valkey-9': 'valkey:9.1' };

/** Starts the real server, and returns its output if it exits, or null if it becomes ready. */
const realExit = (version: VersionName, words: readonly string[]): Promise<string | null> =>
  new Promise((resolve, reject) => {
    const child = spawn(serverOf(version), words, { cwd: mkdtempSync(join(directory, 'data-')) });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk) => {
        output += String(chunk);
        if (/Ready to accept|\+monitor/.test(output)) child.kill('SIGKILL');
      });
    child.on('error', reject).on('close', () => resolve(child.killed ? null : output));
  });

const errorOf = (load: () => unknown): unknown => {
  try {
    load();
    return null;
  } catch (error) {
    return error;
  }
};

requireVersions(() => {
  test.each(REAL_VERSIONS)(
    'the importer reports that a %s deployment cannot start exactly when the real server exits',
    async (version) => {
      const [port, watched] = [await freePort(), await freePort()];
      const image = TAGS[version] ?? version.replace('-', ':');
      const program = `${versionOf(version).product}-server`;
      const cases = sample(fc.oneof(casesOf(false), casesOf(true)), fewerInCi(300, 20));
      const wrong = new Set<string>();
      for (const { isSentinel, before, line, file } of cases) {
        const lines = [isSentinel ? `sentinel monitor shop 127.0.0.1 ${watched} 1` : 'hz 10', ...before];
        const text = file === 'marked' ? `\uFEFF# Settings\n${lines.join('\n')}\n` : `${[...lines, line].join('\n')}\n`;
        const path = join(directory, 'own.conf');
        const named = file === 'none' ? [] : [file === 'missing' ? `${path}.old` : path];
        const words = [...named, ...(isSentinel ? ['--sentinel'] : []), '--port', String(port), '--bind', '127.0.0.1'];
        const services = {
          main: { image, network_mode: 'host', command: `${program} --port ${watched}` },
          own: { image, network_mode: 'host', command: [program, ...words], volumes: [`./own.conf:${path}`] },
        };
        writeFileSync(path, text);
        const real = await realExit(version, words);
        const error = errorOf(() => loadTexts({ 'compose.yaml': JSON.stringify({ services }) }, { 'own.conf': text }));
        const place = named[0] === path ? `own.conf:${file === 'marked' ? 1 : lines.length + 1}` : 'compose.yaml:1';
        const failure = error instanceof CannotStartError ? error.failure : null;
        const isQuoted = real?.includes(String(failure?.output)) === true;
        if (real === null ? error !== null : !isQuoted || `${failure?.file}:${failure?.line}` !== place)
          wrong.add(`${file}, ${line}: real: ${real?.trim().split('\n').at(-1) ?? 'starts'}; ours: ${String(error)}`);
      }
      expect([...wrong]).toEqual([]);
    },
  );
});
