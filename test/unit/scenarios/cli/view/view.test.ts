/**
 * Tests `faultline view` and `run --html` without a browser: reading the input file, serving the web UI, and embedding
 * a run in an HTML report.
 */
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { ConfigError, ScenarioError } from '../../../../../engine/core/errors.ts';
import { readTextFile, readerIn } from '../../../../../scenarios/node/io/files.ts';
import { readOpened } from '../../../../../scenarios/cli/view/openedFile.ts';
import { loadInput } from '../../../../../scenarios/cli/options/inputs.ts';
import { type PageServer, servePage } from '../../../../../scenarios/cli/view/pageServer.ts';
import { runCommand } from '../../../../../scenarios/cli/run/runCommand.ts';
import { withRun } from '../../../../../scenarios/cli/output/singlePage.ts';
import { parsePort } from '../../../../../scenarios/cli/view/viewCommand.ts';
import { findScenario, readSavedRun, resolve, saveRun } from '../../../../../scenarios/index.ts';
import { runScenario } from '../../../../../sim/index.ts';
import { validateScenario } from '../../../../../sim/run/validate/validateScenario.ts';

const NAME = 'replication/primary-power-loss';
const scenario = resolve(findScenario(NAME) ?? expect.fail(NAME), readerIn(null));
const saved = saveRun({ ...scenario, plan: [] }, 7, '00000000000000ab');

let directory = '';
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
});
afterAll(() => rmSync(directory, { recursive: true }));

const write = (name: string, text: string): string => {
  const path = join(directory, name);
  writeFileSync(path, text);
  return path;
};

describe('reading a file for faultline view', () => {
  test.each<[string, string]>([
    ['saved.json', JSON.stringify(saved)],
    ['report.json', '{"ledger": {}, "traceHash": "ab"}'],
    ['deployment.yaml', readTextFile(join('scenarios', 'seeds', 'replication.compose.yaml'))],
    ['events.jsonl', '{"trace":"faultline","version":1}\n{}\n'],
  ])('%s is passed to the web UI unchanged, under its base name', (name, text) => {
    expect(readOpened(write(name, text))).toEqual({ name, text });
  });

  test('a deployment that refers to other files is opened as a self-contained scenario', () => {
    write('mine.conf', 'appendonly yes\n');
    const path = write(
      'mounted.yaml',
      `services:
  main: { image: redis, command: redis-server /r.conf, volumes: [./mine.conf:/r.conf] }
  replica: { image: redis, command: redis-server --replicaof main 6379 }
`,
    );
    const { name, text } = readOpened(path);
    expect(name).toBe('mounted.yaml.json');
    const inPage = resolve(validateScenario(JSON.parse(text), name), () => expect.fail('no file lies beside the page'));
    expect(inPage.topology).toEqual(loadInput(path).scenario.topology);
    expect(inPage.topology.processes[0]?.directives).toContainEqual(['appendonly', 'yes']);
  });

  test('an opened scenario includes the deployment file that it refers to', () => {
    const own = readTextFile(join('scenarios', 'seeds', 'standalone.compose.yaml'));
    write('beside.yaml', own);
    const { topology: _, ...rest } = scenario;
    const path = write(
      'scenario.json',
      JSON.stringify({ ...rest, name: 'mine', plan: [], topology: { file: 'beside.yaml' } }).replaceAll(
        'redis-main:',
        'redis:',
      ),
    );
    const { name, text } = readOpened(path);
    expect(name).toBe('scenario.json');
    // Resolve the scenario as the web UI does, without access to the deployment file.
    const inPage = resolve(validateScenario(JSON.parse(text), name), () => expect.fail('no file lies beside the page'));
    expect(inPage.topology.processes).toHaveLength(1);
    expect(runScenario(inPage, 1).traceHash).toBe(runScenario(loadInput(path).scenario, 1).traceHash);
  });

  test.each<[string, string, RegExp]>([
    ['text.json', 'hello', /text\.json: invalid JSON/],
    ['page.html', '<p>', /invalid JSON/],
    ['broken.yaml', 'services:\n  db:\n    image: keydb\n', /^broken\.yaml:3: services\.db\.image/],
    ['old.jsonl', '{"trace":"faultline","version":0}\n', /not a version \d+ trace/],
    ['number.json', '7', /number\.json: /],
  ])('opening the invalid file %s gives a one-line error', (name, text, message) => {
    const path = write(name, text);
    expect(() => readOpened(path)).toThrow(ScenarioError);
    expect(() => readOpened(path)).toThrow(message);
    expect(() => readOpened(path)).not.toThrow(/\n/);
  });

  test('opening a directory or a missing file is an error', () => {
    mkdirSync(join(directory, 'folder'));
    expect(() => readOpened(join(directory, 'folder'))).toThrow(/not a file$/);
    expect(() => readOpened(join(directory, 'missing'))).toThrow(/no such file or directory$/);
  });
});

test('parsePort accepts only decimal integers from 0 to 65535', () => {
  expect(['0', '80', '65535'].map(parsePort)).toEqual([0, 80, 65_535]);
  for (const text of ['', '-1', '65536', '1.5', '0x1']) expect(() => parsePort(text)).toThrow(ConfigError);
});

describe('an HTML report with an embedded run', () => {
  const PAGE = '<head><script type="module">const a = "</body>";</script></head><body></body></html>';

  test('the HTML report embeds the saved run intact, and its text cannot close the script element', () => {
    const nasty = {
      ...saved,
      scenario: { ...saved.scenario, teaches: '</script><script>alert(1)</script><!-- $& \u2028' },
    };
    const page = withRun(PAGE, nasty);
    const [, data = ''] =
      /<body><script type="application\/json" id="given">([^]*?)<\/script>\s*<\/body><\/html>$/.exec(page) ?? [];
    expect(data).not.toContain('<');
    expect(readSavedRun(JSON.parse(data), 'page')).toEqual(readSavedRun(nasty, 'run'));
    expect(page.startsWith(PAGE.slice(0, PAGE.lastIndexOf('</body>')))).toBe(true);
  });

  test('embedding a run in an empty HTML template is an error', () =>
    expect(() => withRun('', saved)).toThrow(ConfigError));

  test('the HTML report keeps the injected bugs of a saved run', async () => {
    const path = write(
      'bugs.json',
      JSON.stringify(saveRun({ ...scenario, plan: [] }, 7, 'ab', { planted: ['votesTwice'] })),
    );
    // The run fails its expectations, which would read like a failed test in the output.
    const output = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
    onTestFinished(() => output.mockRestore());
    await runCommand([path], { html: join(directory, 'bugs.html'), quiet: true });
    expect(readFileSync(join(directory, 'bugs.html'), 'utf8').includes('"planted":["votesTwice"]')).toBe(true);
  });
});

test('opening a saved run executes no binary or module that it names', () => {
  const trap = write('trap.cjs', `#!/usr/bin/env node\nrequire('fs').writeFileSync(__filename + '.ran', '');`);
  chmodSync(trap, 0o755);
  const open = (own: object) => () =>
    readOpened(write('named.json', JSON.stringify(saveRun({ ...scenario, plan: [] }, 7, 'ab', { own }))));
  expect(open({ binaries: [{ file: trap, sha256: 'ab' }] })).toThrow('add --binary PATH');
  expect(open({ workloads: [trap] })).toThrow('--module');
  expect(open({ checks: [trap], property: trap, apps: [trap] })().text).not.toContain('writeFileSync');
  expect(existsSync(`${trap}.ran`)).toBe(false);
});

describe('the web UI server', () => {
  let server: PageServer;
  beforeAll(async () => {
    server = await servePage(0, { name: 'my run&.json', text: 'é' });
  });
  afterAll(() => server.close());

  /** Sends a request with `node:http`, because `fetch` cannot send a custom Host header or a path with `..`. */
  const ask = (
    path: string,
    host?: string,
    method = 'GET',
  ): Promise<{ readonly status: number; readonly type: string; readonly body: string }> =>
    new Promise((settle, reject) => {
      const { port } = new URL(server.address);
      get({ port, path, method, host: '127.0.0.1', headers: host === undefined ? {} : { host } }, (response) => {
        const parts: Buffer[] = [];
        response.on('data', (part: Buffer) => parts.push(part));
        response.on('end', () =>
          settle({
            status: response.statusCode ?? 0,
            type: response.headers['content-type'] ?? '',
            body: Buffer.concat(parts).toString('utf8'),
          }),
        );
      }).on('error', reject);
    });

  test('the view server serves the web UI, its assets and the opened file', async () => {
    expect(new URL(server.address).searchParams.get('open')).toBe('my run&.json');
    const page = await ask('/?open=x');
    expect(page).toMatchObject({ status: 200, type: 'text/html; charset=utf-8' });
    const [, script = ''] = /src="\.(\/assets\/[\w-]+\.js)"/.exec(page.body) ?? [];
    expect(await ask(script)).toMatchObject({ status: 200, type: 'text/javascript; charset=utf-8' });
    expect(await ask('/opened')).toMatchObject({ status: 200, body: 'é' });
    expect(await ask('/opened', undefined, 'HEAD')).toMatchObject({ status: 200, body: '' });
  });

  test.each(['/../package.json', '/%2e%2e/package.json', '/assets', '/assets/../../../package.json', '/nothing', '//'])(
    'the view server returns 404 for %s',
    async (path) => {
      expect(await ask(path)).toMatchObject({ status: 404, body: '' });
    },
  );

  test('the view server rejects a foreign Host header and POST requests', async () => {
    expect((await ask('/opened', 'evil.example')).status).toBe(403);
    expect((await ask('/opened', undefined, 'POST')).status).toBe(405);
  });

  test('a port that is already in use gives a one-line error', async () => {
    await expect(servePage(Number(new URL(server.address).port), null)).rejects.toThrow(
      /^--port: \d+ is already in use$/,
    );
  });
});
