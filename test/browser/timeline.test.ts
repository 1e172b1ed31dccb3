/**
 * Tests the timeline in a real browser, mostly by keyboard: forks, links, node inspection, files, search and the event
 * list. Results are compared with the CLI and with runs on Node.js. Needs `dist/` (npm run build) and Chromium.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { SavedRun } from '../../scenarios/index.ts';
import type { RunReport } from '../../sim/model/report.ts';
import { RunStore } from '../../viz/model/runStore.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { hashOnNode } from '../support/hashOnNode.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { openFilter, openPanel } from '../support/pagePanels.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';
import { finished } from '../support/finished.ts';
import { COMMAND } from '../support/programs.ts';

const NAME = 'replication/primary-killed';
const FORK_MICROS = 4_000_000;

/** The globals that the web UI exposes to tests. `viz/main.ts` has its own declaration of them. */
interface PageGlobals {
  readonly faultline: { readonly current: { readonly report: RunReport } | null };
}

describeInChromium('the timeline in the browser', () => {
  let server: PageServer;
  let browser: Browser;
  let page: Page;
  let files: string;
  const errors: string[] = [];

  beforeAll(async () => {
    server = await servePage();
    files = mkdtempSync(join(tmpdir(), 'faultline-page-'));
    browser = await launchChromium();
    page = await browser.newPage({ viewport: { width: 1200, height: 900 }, locale: 'en-GB', acceptDownloads: true });
    page.on('pageerror', (error) => errors.push(error.message));
  });

  afterAll(async () => {
    await browser.close();
    server.close();
    rmSync(files, { recursive: true, force: true });
  });

  const hashShown = (): Promise<string | undefined> =>
    page.evaluate(() => (globalThis as unknown as PageGlobals).faultline.current?.report.traceHash);

  /** Waits until the displayed run has a trace hash other than `before`, and returns that hash. */
  const another = async (before: string | undefined): Promise<string> => {
    await page.waitForFunction((old) => {
      const { current } = (globalThis as unknown as PageGlobals).faultline ?? { current: null };
      return current !== null && current.report.traceHash !== old;
    }, before);
    return (await hashShown()) as string;
  };

  const open = async (address: string): Promise<string> => {
    // Leave the page first, because a URL that differs only in its fragment would not reload it.
    await page.goto('about:blank');
    await page.goto(address);
    return another(undefined);
  };

  const statusSays = (part: string): Promise<unknown> =>
    page.waitForFunction((wanted) => document.querySelector('#status')?.textContent?.includes(wanted) ?? false, part);

  const save = async (label: string): Promise<string> => {
    await openPanel(page, 'files');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: label }).click(),
    ]);
    const path = join(files, download.suggestedFilename());
    await download.saveAs(path);
    return path;
  };

  let forkAddress = '';
  let forkHash = '';
  let forkFile = '';

  test('a run forked from the menu has the same trace hash as the same plan in the CLI', async () => {
    const root = await open(`${server.address}?scenario=${NAME}&seed=5&now=${FORK_MICROS}&from=0&to=9000000`);
    expect(root).toBe(hashOnNode(NAME, 5));
    await page.locator('.names').getByRole('button', { name: 'redis-replica-1', exact: true }).focus();
    await page.keyboard.press('m');
    await page.keyboard.press('End');
    await page.keyboard.press('Enter');
    await page.getByRole('menuitem', { name: 'Pause the process…' }).focus();
    await page.keyboard.press('Enter');
    await page.keyboard.press('Control+A');
    await page.keyboard.type('900');
    await page.keyboard.press('Enter');
    forkHash = await another(root);
    await page.waitForSelector('.comparison .pair');
    expect(await page.textContent('.comparison')).toContain('until 4.000001 s');
    expect(await page.locator('.fork').count()).toBe(2);

    forkFile = await save('Save as: run for the replay command (JSON)');
    const saved = JSON.parse(readFileSync(forkFile, 'utf8')) as SavedRun;
    expect(saved.scenario.plan).toContainEqual({
      when: { atMicros: FORK_MICROS + 1 },
      do: 'pause',
      target: 'redis-replica-1',
      forMs: 900,
    });
    const { stdout } = spawnSync(process.execPath, [COMMAND, 'run', forkFile, '--json'], {
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
    expect((JSON.parse(stdout) as RunReport).traceHash).toBe(forkHash);
  });

  test('after the user branches a run with a new fault, a click returns to the original run', async () => {
    await openPanel(page, 'forks');
    await page.locator('.fork').first().click();
    expect(await another(forkHash)).toBe(hashOnNode(NAME, 5));
    await page.locator('.fork').nth(1).click();
    await another(hashOnNode(NAME, 5));
    await page.waitForFunction((hash) => location.search.includes(hash), forkHash);
    forkAddress = page.url();
  });

  test(
    'a shared link reproduces a modified run exactly, or reports a hash mismatch or a corrupt link',
    { tags: 'nightly' },
    async () => {
      expect(await open(forkAddress)).toBe(forkHash);
      await statusSays('the run is reproduced exactly');
      expect(await hashShown()).toBe(forkHash);
      expect(await page.textContent('#source')).toContain('changed: pause');
      await open(forkAddress.replace(forkHash, '0123456789abcdef'));
      await statusSays('created by a different version: its hash is 0123456789abcdef');
      await page.goto('about:blank');
      await page.goto(`${server.address}?scenario=${NAME}&seed=5#forks=AAAA`);
      await statusSays('the link is corrupt');
    },
  );

  test('a saved run opened from its file has the same trace hash', async () => {
    await page.goto(server.address);
    await page.setInputFiles('input[type=file]', forkFile);
    await statusSays('the run is reproduced exactly');
    expect(await hashShown()).toBe(forkHash);
  });

  test(
    'inspecting a node on the timeline shows the same state as a new simulation up to the selected time',
    { tags: 'nightly' },
    async () => {
      const at = 6_250_000;
      await open(`${server.address}?scenario=${NAME}&seed=5&now=${at}&from=0&to=9000000`);
      const look = async (): Promise<string[]> => {
        await page.evaluate(() => document.querySelector('#node')?.replaceChildren());
        await page.locator('.names').getByRole('button', { name: 'redis-replica-2', exact: true }).click();
        await page.waitForSelector('#node pre');
        return page.locator('#node pre').allTextContents();
      };
      const first = await look();
      const titles = await page.locator('#node h3').allTextContents();
      // The first inspection simulated from the start of the run. Later ones resume cached, partly run simulations.
      expect(await look()).toEqual(first);
      expect(await look()).toEqual(first);
      // Move to other times and return. The result must depend only on the selected time.
      await page.keyboard.press('End');
      await page.keyboard.press('Home');
      await page.locator('#timeline .stage').click({ position: { x: 5, y: 5 } });
      await page.goto('about:blank');
      await open(`${server.address}?scenario=${NAME}&seed=5&now=${at}&from=0&to=9000000`);
      expect(await look()).toEqual(first);
      const runStore = new RunStore();
      const run = finished(runStore.open(resolvedScenario(NAME), 5));
      expect(first).toEqual(
        runStore.ask(
          run.id,
          at,
          'redis-replica-2',
          titles.map((title) => title.split(' ')),
        ),
      );
    },
  );

  test('keys step through events, and a search stays in sync with the inspector', async () => {
    await open(`${server.address}?scenario=${NAME}&seed=5&now=6250000&from=0&to=9000000`);
    await page.locator('h1').click();
    const rowShown = (): Promise<string | null> =>
      page.evaluate(() => document.querySelector('#inspector h2')?.getAttribute('data-row') ?? null);
    const before = await rowShown();
    await page.keyboard.press(',');
    await page.waitForFunction(
      (old) => (document.querySelector('#inspector h2')?.getAttribute('data-row') ?? null) !== old,
      before,
    );
    const last = await rowShown();
    expect(await page.textContent('#inspector h2')).toMatch(/ at 6\.2\d+ s$/);
    await page.keyboard.press('.');
    await page.waitForSelector(`#inspector h2[data-row="${Number(last) + 1}"]`, { state: 'attached' });
    await page.keyboard.type('/kind:kill\n');
    expect(await page.textContent('[data-list=matches] .marked')).toContain('redis-main was killed');
    expect(await page.textContent('#inspector')).toContain('redis-main was killed');
    await page.fill('[role=search] input', 'word:role primary');
    for (const [key, place] of [
      ['Enter', 1],
      ['Enter', 2],
      ['Shift+Enter', 1],
    ] as const) {
      await page.keyboard.press(key);
      await page.locator('[role=search] [role=status]', { hasText: `${place} / ` }).waitFor();
    }
    await page.fill('[role=search] input', '');
    await page.waitForSelector('[data-list=messages]');
  });

  test(
    'the context menu of a message, node or time creates a modified run and shows how it differs',
    { tags: 'nightly' },
    async () => {
      const runStore = new RunStore();
      const recording = runStore.recording(finished(runStore.open(resolvedScenario(NAME), 5)).id);
      const row =
        recording.firstAt(FORK_MICROS) +
        [...recording.rows.message.subarray(recording.firstAt(FORK_MICROS))].findIndex((message) => message >= 0);
      const at = recording.rows.at[row] as number;
      const title = async (): Promise<string> => (await page.textContent('.menu .title')) ?? '';
      const compared = async (part: string): Promise<void> => {
        await page.waitForFunction(
          (wanted) => document.querySelector('.comparison')?.textContent?.includes(wanted) ?? false,
          part,
        );
      };
      const seconds = (micros: number): string => `until ${(micros / 1e6).toFixed(6)} s`;
      await open(`${server.address}?scenario=${NAME}&seed=5&from=${at - 3000}&to=${at + 3000}&row=${row}`);
      await page.waitForSelector('#inspector .why');
      const root = await hashShown();
      await page.locator('h1').click();
      await page.keyboard.press('m');
      expect(await title()).toContain('→');
      await page.getByRole('menuitem', { name: 'More…' }).click();
      await page.getByRole('menuitem', { name: 'Add latency…' }).click();
      await page.getByRole('button', { name: 'Fork', exact: true }).click();
      const delayed = await another(root);
      await compared(seconds(at + 1));

      await page.locator('.names .lane', { hasText: 'redis-main' }).click({ button: 'right' });
      expect(await title()).toContain('redis-main at');
      // Send a script, so that the Lua interpreter has to be loaded on demand.
      await page.getByRole('menuitem', { name: 'Run a command…' }).click();
      await page.keyboard.type('EVAL "return redis.call(\'SET\', KEYS[1], 1)" 1 from-a-script');
      await page.keyboard.press('Enter');
      const commanded = await another(delayed);
      await page.waitForSelector('#node-console .fate');
      expect(await page.textContent('#node-console pre')).toBe('OK');
      await page.click('#tab-forks');
      expect(await page.locator('.fork').count()).toBe(3);

      await page.locator('#timeline .stage').click({ button: 'right', position: { x: 200, y: 4 } });
      expect(await title()).toMatch(/^At \d/);
      await page.getByRole('menuitem', { name: 'Heal the network' }).click();
      await another(commanded);
      expect(await page.locator('.forks > li > ul > li > ul > li > ul > li').count()).toBe(1);
    },
  );

  test('timeline filters are stored in the URL and restored from it', { tags: 'nightly' }, async () => {
    await openFilter(page);
    await page.getByLabel('client', { exact: true }).uncheck();
    await page.getByLabel('redis-replica-1', { exact: true }).uncheck();
    await page.waitForFunction(
      () => location.search.includes('hide=client') && location.search.includes('hideNode=redis-replica-1'),
    );
    const address = page.url();
    await open(address);
    await statusSays('the run is reproduced exactly');
    await openFilter(page);
    expect(await page.getByLabel('redis-replica-1', { exact: true }).isChecked()).toBe(false);
    expect(await page.getByLabel('redis-replica-2', { exact: true }).isChecked()).toBe(true);
  });

  test('the SVG, PNG and Perfetto exports have the expected formats', async () => {
    const svg = readFileSync(await save('Save as: image (SVG)'), 'utf8');
    expect(svg.startsWith('<svg xmlns="http://www.w3.org/2000/svg"') && svg.includes('>redis-main</text>')).toBe(true);
    expect(
      readFileSync(await save('Save as: image (PNG)'))
        .subarray(1, 4)
        .toString('latin1'),
    ).toBe('PNG');
    const trace = JSON.parse(readFileSync(await save('Save as: trace for Perfetto (JSON)'), 'utf8')) as {
      readonly traceEvents: readonly unknown[];
    };
    expect(trace.traceEvents.length).toBeGreaterThan(1000);
    expect(errors).toEqual([]);
  });
});
