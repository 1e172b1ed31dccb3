/**
 * Tests the HTML report of `run --html`, opened from `file://`, and a file served by `view`. Needs `dist/` (npm run
 * build) and Chromium.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { COMMAND, faultlineJson } from '../support/programs.ts';
import { requireTool } from '../support/requireTool.ts';
import { LOCKER, LOGGER, SHORT } from '../support/shortScenario.ts';

const SCENARIO = 'replication/primary-power-loss';
const SEED = 7;

/** The globals that the web UI exposes to tests. `viz/main.ts` has its own declaration of them. */
interface PageGlobals {
  readonly faultline: {
    readonly current: { readonly report: { readonly traceHash: string; readonly seed: number } } | null;
  };
}

describeInChromium('a run handed to the browser', () => {
  let directory = '';
  let browser: Browser;
  let hash = '';
  let view: ChildProcess | null = null;
  const file = (name: string): string => join(directory, name);

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
    const { status, stdout } = spawnSync(
      process.execPath,
      [
        COMMAND,
        'run',
        SCENARIO,
        '--seed',
        String(SEED),
        '--html',
        file('run.html'),
        '--save',
        file('my run.json'),
        '--json',
      ],
      { encoding: 'utf8' },
    );
    expect(status).toBe(0);
    hash = (JSON.parse(stdout) as { readonly traceHash: string }).traceHash;
    browser = await launchChromium();
  });
  afterAll(async () => {
    view?.kill('SIGKILL');
    await browser.close();
    rmSync(directory, { recursive: true });
  });

  interface Visit {
    readonly page: Page;
    readonly requests: string[];
    readonly errors: string[];
  }

  const visit = async (address: string): Promise<Visit> => {
    const page = await browser.newPage({ viewport: { width: 375, height: 700 } });
    const [requests, errors]: [string[], string[]] = [[], []];
    page.on('request', (request) => requests.push(request.url()));
    page.on('pageerror', (error) => errors.push(error.message));
    page.on('console', (message) => {
      if (message.type() === 'error') errors.push(message.text());
    });
    await page.goto(address);
    await shown(page);
    return { page, requests, errors };
  };

  const shown = (page: Page): Promise<unknown> =>
    page.waitForFunction(() => 'faultline' in window && (window as unknown as PageGlobals).faultline.current !== null);
  const shownRun = (page: Page): Promise<unknown> =>
    page.evaluate(() => {
      const { seed, traceHash } = (globalThis as unknown as PageGlobals).faultline.current?.report ?? {};
      return { seed, traceHash };
    });

  test("the HTML report has a column per application, which matches the application's own counts", async () => {
    writeFileSync(file('short.json'), JSON.stringify(SHORT));
    writeFileSync(file('locker.cjs'), LOCKER);
    writeFileSync(file('raw.cjs'), LOGGER);
    const words = ['run', 'short.json', '--app', 'locker.cjs', '--app', 'raw.cjs', '--html', 'apps.html', '--json'];
    const { stdout } = spawnSync(process.execPath, [COMMAND, ...words], { cwd: directory, encoding: 'utf8' });
    const own = JSON.parse(JSON.parse(stdout).apps[0].output.at(-1).text);
    const { page, errors } = await visit(pathToFileURL(file('apps.html')).href);
    const rows = await page
      .locator('#report h2:text-is("Applications") + * tr')
      .evaluateAll((all) => all.map((row) => [...row.children].map((cell) => cell.textContent.trim())));
    expect(own.failed).toBeGreaterThan(0);
    expect(rows[0]?.slice(1)).toEqual(['locker', 'raw']);
    expect(rows).toContainEqual(['failed calls', String(own.failed), 'not measured']);
    expect(rows).toContainEqual(['locks acquired', String(own.acquired), '']);
    expect(rows.map(([title]) => title)).not.toContain('jobs queued');
    expect(errors).toEqual([]);
    await page.close();
  });

  test('the HTML report opens from disk with the same trace hash and makes no network request', async () => {
    const { page, requests, errors } = await visit(pathToFileURL(file('run.html')).href);
    expect(await shownRun(page)).toEqual({ seed: SEED, traceHash: hash });
    expect(await page.textContent('#report')).toContain(hash);
    await page.waitForFunction((wanted) => location.href.includes(wanted), `hash=${hash}`);
    // After a reload, the URL must restore the same run.
    await page.reload();
    await shown(page);
    expect(await shownRun(page)).toEqual({ seed: SEED, traceHash: hash });
    expect(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth)).toBe(true);
    expect(requests.filter((address) => !/^(?:file|blob|data):/.test(address))).toEqual([]);
    expect(
      requests.filter((address) => address.startsWith('file:')).map((address) => new URL(address).pathname),
    ).toEqual(Array.from({ length: 2 }, () => pathToFileURL(file('run.html')).pathname));
    expect(errors).toEqual([]);
    await page.close();
  });

  requireTool('redis-server', () =>
    test(
      'the HTML report of a run on real binaries shows its recording and its results',
      { tags: 'nightly' },
      async () => {
        const words = [
          'run',
          'sentinel/primary-isolated',
          '--binary',
          'redis-server',
          '--html',
          file('real.html'),
          '--json',
        ];
        const { traceHash } = faultlineJson(...words);
        const { page, errors } = await visit(pathToFileURL(file('real.html')).href);
        expect(await shownRun(page)).toEqual({ seed: 1, traceHash });
        expect(await page.textContent('body')).toContain('a recording of real servers');
        expect(await page.textContent('#report')).toContain('Redis 7.0.15');
        expect(errors).toEqual([]);
        await page.close();
      },
    ),
  );

  requireTool('redis-server', () =>
    test(
      'view --binary opens a saved run of real servers, with the decoded messages of a lost write',
      { tags: 'nightly' },
      async () => {
        const binary = ['--binary', 'redis-server'];
        faultlineJson('run', 'lessons/split-brain', ...binary, '--save', file('real.json'), '--json');
        view = spawn(process.execPath, [COMMAND, 'view', file('real.json'), ...binary], {
          stdio: ['ignore', 'pipe', 'inherit'],
        });
        onTestFinished(() => void view?.kill('SIGKILL'));
        const { page, errors } = await visit(String(await once(view.stdout as NodeJS.ReadableStream, 'data')).trim());
        await page.setViewportSize({ width: 1440, height: 900 });
        await page.keyboard.press('l');
        await page.locator('.labels .message', { hasText: 'SADD' }).waitFor();
        expect(errors).toEqual([]);
        await page.close();
      },
    ),
  );

  test('the HTML report warns if its run does not match the saved trace hash', async () => {
    const changed = file('changed.html');
    writeFileSync(
      changed,
      readFileSync(file('run.html'), 'utf8').replace(`"traceHash":"${hash}"`, `"traceHash":"${'0'.repeat(16)}"`),
    );
    const { page } = await visit(pathToFileURL(changed).href);
    expect(await page.textContent('#status')).toContain('0'.repeat(16));
    await page.close();
  });

  test('view serves the web UI with the file open, needs no other origin, and exits on SIGINT', async () => {
    view = spawn(process.execPath, [COMMAND, 'view', file('my run.json')], { stdio: ['ignore', 'pipe', 'inherit'] });
    const [line] = (await once(view.stdout as NodeJS.ReadableStream, 'data')) as [Buffer];
    const address = line.toString('utf8').trim();
    expect(address).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/\?open=my%20run\.json$/);
    const { page, requests, errors } = await visit(address);
    expect(await shownRun(page)).toEqual({ seed: SEED, traceHash: hash });
    const { origin } = new URL(address);
    expect(requests.filter((asked) => !asked.startsWith(`${origin}/`))).toEqual([]);
    expect(requests).toContain(`${origin}/opened`);
    expect(errors).toEqual([]);
    const ended = once(view, 'exit');
    view.kill('SIGINT');
    expect(await ended).toEqual([0, null]);
  });
});
