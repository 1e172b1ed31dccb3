/**
 * Runs each CLI command once, with a small input and without Redis. Detailed tests are in `test/command` and
 * `test/realtime`.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { buildProgram } from '../../scenarios/cli/program.ts';
import { CORPUS } from '../compat/generations.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { COMMAND, SERVER } from '../support/programs.ts';
import { RawClient } from '../support/rawClient.ts';
import { freePort } from '../support/redisServer.ts';

const cwd = mkdtempSync(join(tmpdir(), 'faultline-smoke-'));
for (const folder of ['scenarios', 'logs', 'runs', 'failures', 'project'])
  cpSync(join(CORPUS, 'v4', folder), join(cwd, folder), { recursive: true });
afterAll(() => rmSync(cwd, { recursive: true }));

const faultline = (line: string) => faultlineAt({ cwd }, ...line.split(' '));

/** Starts a command that runs until the test ends. Resolves with the first match of `pattern` in its output. */
const serving = (line: string, pattern: RegExp): Promise<string> => {
  const child: ChildProcess = spawn(process.execPath, [COMMAND, ...line.split(' ')], { cwd });
  const closed = once(child, 'close');
  onTestFinished(async () => {
    child.kill('SIGTERM');
    await closed;
  });
  let printed = '';
  return new Promise((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr])
      stream?.on('data', (chunk) => {
        const [found] = pattern.exec((printed += String(chunk))) ?? [];
        if (found !== undefined) resolve(found);
      });
    void closed.then(() => reject(new Error(`${line} ended: ${printed}`)));
  });
};

/** Command lines to run, each with its expected exit status and a part of its expected output. */
const LINES: readonly (readonly [line: string, status: number, text: string])[] = [
  [
    'check project/compose.yaml --only primary/kill --within 5s --seeds 1 --no-findings --require rpo<=1s',
    1,
    'all since a snapshot',
  ],
  ['init project/compose.yaml --no-workflow', 0, 'faultline.yaml'],
  ['run scenarios/wiped.json --why', 0, 'appendonly yes'],
  ['explain logs', 0, 'and n2 replaced it'],
  ['explore scenarios/short.json --seeds 2 --json', 0, '"runs": 2'],
  ['replay runs/changed.json --json', 0, '"lost": 0'],
  ['shrink failures/compat-pair-seed9-unavailable-ms.json --runs 3 --json', 1, '"shrunk"'],
  ['list', 0, 'sentinel/primary-killed'],
  ['new mine.json', 0, 'mine.json'],
  ['schema', 0, '"$schema"'],
  ['quorum --only sentinel --sentinels 1 --seeds 1 --workers 1 --json', 0, '"quorum": 1'],
  ['claims --only 7 --workers 1 --json', 0, '"verdict": "holds"'],
];

const OTHERS: Readonly<Record<string, () => Promise<void>>> = {
  merge: async () => {
    for (const shard of [1, 2])
      writeFileSync(
        join(cwd, `${shard}.json`),
        (await faultline(`run scenarios/short.json --seeds 2 --shard ${shard}/2 --json`)).out,
      );
    expect(await faultline('merge 1.json 2.json --json')).toMatchObject({
      status: 0,
      out: expect.stringContaining('"runs": 2'),
    });
  },
  view: async () => {
    const address = await serving('view', /http:\/\/127\.0\.0\.1:\d+\/(?=\s)/);
    expect(await (await fetch(address)).text()).toContain('Faultline');
  },
  'up and inject': async () => {
    const { ready } = JSON.parse(await serving('up standalone --json', /^\{"ready".*\n/m));
    expect(await faultline(`inject kill primary --url ${ready.url}`)).toMatchObject({
      status: 0,
      out: expect.stringContaining('killed'),
    });
  },
  'server and worker': async () => {
    const port = await freePort();
    await serving(`server --port ${port} --bind 127.0.0.1`, /Ready to accept connections/);
    await serving(`worker redis://127.0.0.1:${port} --workers 1`, /\S.*\n/);
    const client = await RawClient.open(port);
    onTestFinished(() => client.close());
    await expect.poll(() => client.run('INFO', 'clients'), { timeout: 60_000 }).not.toContain('connected_clients:1\r');
  },
  sweep: async () => {
    const service = `http.createServer((_, response) => {
      const redis = net.connect(process.env.REDIS_PORT, '127.0.0.1').on('error', () => response.end());
      redis.on('data', () => (redis.end(), response.end())).write('INCR orders\\r\\n');
    }).listen(process.env.PORT, '127.0.0.1')`;
    const argv = 'sweep standalone --url http://127.0.0.1:{port}/ --only replyLost --'.split(' ');
    const { out, errors } = await faultlineAt({ cwd }, ...argv, process.execPath, '-e', service);
    expect(out, errors).toContain('PASSED with 1 fault.');
  },
  // Faultline's server replaces Redis here. Whether the two runs agree depends on the machine's load.
  compare: async () => {
    const argv = 'compare scenarios/short.json --network proxies --runs 1 --seeds 1 --workers 1'.split(' ');
    const { out, errors } = await faultlineAt({ cwd }, ...argv, '--server', SERVER);
    expect(out, errors).toContain('compat/short');
  },
};

test('every CLI command has a smoke test', () => {
  const tested = [
    ...LINES.map(([line]) => line.split(' ')[0]),
    ...Object.keys(OTHERS).flatMap((name) => name.split(' and ')),
  ];
  expect(tested.sort()).toEqual(
    buildProgram(() => {}, [])
      .commands.map((command) => command.name())
      .sort(),
  );
});

test.each(LINES)('faultline %s exits with the expected status and output', async (line, status, text) =>
  expect(await faultline(line)).toMatchObject({ status, out: expect.stringContaining(text) }),
);

test.each(Object.entries(OTHERS))('the smoke test of faultline %s passes', (_name, run) => run());

test('a command with many flags lists each under a heading, the everyday ones first', () => {
  const large = buildProgram(() => {}, []).commands.filter(({ options }) => options.length >= 20);
  expect(large.map((command) => command.name())).toEqual(expect.arrayContaining(['run', 'explore', 'check', 'up']));
  const options = large.flatMap((command) => command.options.filter(({ hidden }) => !hidden));
  expect(options.filter(({ helpGroupHeading }) => helpGroupHeading === undefined).map(({ long }) => long)).toEqual([]);
  const help = large.find((command) => command.name() === 'check')?.helpInformation() ?? '';
  expect(help).toMatch(/\nRuns:\n {2}--seed <seed>[^]*\nReal servers:\n {2}--binary <path>/);
});
