/**
 * Tests `explore --queue --binary` with worker processes and a real redis-server as the queue.
 *
 * @module-tag nightly
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { appendFileSync, copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readBinaries } from '../../scenarios/node/binary/binaries.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { COMMAND, type CliResult } from '../support/programs.ts';
import { eventually, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { requireTool } from '../support/requireTool.ts';

const small = {
  ...resolvedScenario('replication/link-cut'),
  plan: [{ when: { atMs: 300 }, do: 'pause', target: 'a replica', forMs: 200 }],
  durationMs: 1000,
  settlingMs: 7000,
  expects: { verdicts: {} },
};

const sharedSearch = async (): Promise<void> => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-queue-'));
  const redis = await startServerProcess('redis');
  const running: { readonly child: ChildProcess; readonly ended: Promise<CliResult> }[] = [];
  onTestFinished(async () => {
    for (const { child } of running) child.kill('SIGKILL');
    await Promise.all([redis.stop(), ...running.map(({ ended }) => ended)]);
    rmSync(directory, { recursive: true });
  });
  const start = (...words: string[]) => {
    const child = spawn(process.execPath, [COMMAND, ...words], { cwd: directory });
    let [out, errors] = ['', ''];
    child.stdout.on('data', (chunk: Buffer) => (out += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()));
    const ended = new Promise<CliResult>((resolve) => {
      child.on('close', (status) => resolve({ status, out, errors }));
    });
    running.push({ child, ended });
    return { ended, errors: () => errors };
  };
  const copyIn = (folder: string): string => {
    const path = join(directory, folder, 'redis-server');
    mkdirSync(join(directory, folder));
    copyFileSync(readBinaries(['redis-server'], []).servers[0]?.path ?? '', path);
    return path;
  };
  const [searchers, same, changed] = [copyIn('search'), copyIn('same'), copyIn('changed')];
  appendFileSync(changed, '\0');
  writeFileSync(join(directory, 'small.json'), JSON.stringify(small));
  const address = `redis://127.0.0.1:${redis.port}`;
  const words = ['explore', 'small.json', '--seeds', '4', '--json', '--binary', searchers];
  const alone = await start(...words, '--workers', '1').ended;
  const search = start(...words, '--queue', address);
  await eventually(search.errors, (errors) => errors.includes('waiting for workers'), 60_000);
  // Delete the search's binary, to prove that workers run their own copy.
  rmSync(searchers);
  const wanted = 'but the search has --binary \\S+/search/redis-server \\(SHA-256 \\w{16}\\)\n$';
  expect(await start('worker', address, '--quiet', '--binary', changed).ended).toMatchObject({
    status: 2,
    errors: expect.stringMatching(`^faultline: worker: rejected: it has --binary ${changed} .SHA-256 \\w+., ${wanted}`),
  });
  expect((await start('worker', address).ended).errors).toMatch(new RegExp(`it has no --binary, ${wanted}`));
  start('worker', address, '--workers', '1', '--binary', same);
  expect(await search.ended).toMatchObject({ status: 0, out: alone.out });
};

requireTool('gcc', () =>
  requireRedis(() =>
    test("a search worker is accepted only if its --binary has the same SHA-256 as the coordinator's", sharedSearch),
  ),
);
