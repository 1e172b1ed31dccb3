/**
 * Tests the report of `faultline check --html`, opened as a file: its map of fault cases, and that the worst run of a
 * case has the same trace hash as in the CLI. Also compares a check in the web UI with the CLI. Needs `dist/` (npm run
 * build) and Chromium.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { accessibilityViolations } from '../support/axe.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { labelProblemsAtAllSizes } from '../support/labelProblems.ts';
import { servePage } from '../support/pageServer.ts';
import { COMMAND } from '../support/programs.ts';

const FILE = join(import.meta.dirname, '../../scenarios/seeds/sentinel.compose.yaml');

const COMPOSE = `services:
  redis:
    image: redis:7.0
    command: redis-server /etc/redis/redis.conf
    volumes: ["./conf/redis.conf:/etc/redis/redis.conf"]
  replica:
    image: redis:7.0
    command: redis-server --replicaof redis 6379
`;

interface PageGlobals {
  readonly faultline: { readonly current: { readonly report: { readonly traceHash: string } } | null };
}

const faultline = (...argv: readonly string[]): string => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND, ...argv], {
    encoding: 'utf8',
    maxBuffer: 1 << 26,
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  return stdout;
};

describeInChromium('the report of a check', () => {
  test(
    'a fault case in the HTML report opens its worst run, with the same trace hash as in the CLI',
    { tags: 'nightly' },
    async () => {
      using directory = mkdtempDisposableSync(join(tmpdir(), 'faultline-test-'));
      const browser = await launchChromium();
      try {
        const html = join(directory.path, 'check.html');
        const report = JSON.parse(
          faultline('check', FILE, '--only', 'redis-main/', '--seeds', '2', '--no-findings', '--json', '--html', html),
        ) as { readonly faults: readonly { readonly cell: string; readonly verdict: string; readonly seed: number }[] };
        const page = await (await browser.newContext({ viewport: { width: 375, height: 700 } })).newPage();
        const requests: string[] = [];
        page.on('request', (request) => requests.push(request.url()));
        await page.goto(pathToFileURL(html).href);
        await page.click('#check-maps > summary');
        expect(await page.locator('#check button.cell').count()).toBe(report.faults.length);
        expect(await accessibilityViolations(page)).toEqual([]);
        const worst = report.faults.find(({ verdict }) => verdict === 'loses data');
        if (worst === undefined) throw new Error('nothing loses data');
        await page.click('#check button.cell.loses');
        await page.waitForFunction(
          () => 'faultline' in window && (window as unknown as PageGlobals).faultline.current !== null,
        );
        const hash = await page.evaluate(
          () => (globalThis as unknown as PageGlobals).faultline.current?.report.traceHash,
        );
        const shown = JSON.parse(
          faultline('check', FILE, '--show', worst.cell, '--seed', String(worst.seed), '--json'),
        ) as { readonly traceHash: string };
        expect(hash).toBe(shown.traceHash);
        expect(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth)).toBe(true);
        expect(requests.filter((address) => !/^(?:file|blob|data):/.test(address))).toEqual([]);
        // The web UI normally loads Korean on demand, but the HTML report must embed it.
        const korean = await (await browser.newContext({ locale: 'ko-KR' })).newPage();
        await korean.goto(pathToFileURL(html).href);
        await korean.click('#check-maps > summary');
        expect(await korean.textContent('#check .check-map thead')).toContain('강제 종료');
      } finally {
        await browser.close();
      }
    },
  );

  test(
    'checking an uploaded Compose file and its mounted file gives the same results as the CLI',
    { tags: 'nightly' },
    async () => {
      using directory = mkdtempDisposableSync(join(tmpdir(), 'faultline-test-'));
      const server = await servePage();
      const browser = await launchChromium();
      try {
        mkdirSync(join(directory.path, 'conf'));
        const [compose, mounted] = [join(directory.path, 'compose.yaml'), join(directory.path, 'conf', 'redis.conf')];
        writeFileSync(compose, COMPOSE);
        writeFileSync(mounted, 'appendonly yes\n');
        const page = await (await browser.newContext({ locale: 'en-GB' })).newPage();
        await page.goto(server.address);
        await page.click('.way[data-way=test]');
        // The Compose file cannot be checked without the redis.conf that it mounts.
        await page.setInputFiles('#deployment', compose);
        await page.waitForFunction(
          () => document.querySelector('#test [role=alert]')?.textContent?.includes('redis.conf') ?? false,
        );
        await page.setInputFiles('#deployment', [compose, mounted]);
        await page.waitForSelector('#check .finding', { timeout: 120_000 });
        expect(await page.textContent('.check-lead')).toContain('conf/redis.conf: assumed to be redis.conf');
        const { faults, findings } = JSON.parse(faultline('check', compose, '--seeds', '3', '--json')) as {
          readonly faults: readonly {
            readonly cell: string;
            readonly verdict: string;
            readonly seed: number;
            readonly outcome: { readonly downtime: { readonly value?: { readonly recovery: string } } };
          }[];
          readonly findings: readonly { readonly id: string; readonly severity: string; readonly says: string }[];
        };
        const titles = await page
          .locator('#check button.cell')
          .evaluateAll((cells) => cells.map((cell) => (cell as HTMLElement).title));
        const VERDICTS: Readonly<Record<string, string>> = {
          'serves on': 'available',
          'needs a hand': 'manual recovery',
        };
        for (const { cell, verdict, seed, outcome } of faults) {
          const shown =
            verdict === 'needs a hand' && outcome.downtime.value?.recovery !== 'never'
              ? 'down meanwhile'
              : (VERDICTS[verdict] ?? verdict);
          expect(
            titles.find((title) => title.startsWith(`${cell}: ${shown};`)),
            cell,
          ).toMatch(new RegExp(`seed ${seed}$`));
        }
        expect(titles).toHaveLength(faults.length);
        expect((await page.locator('.finding summary').allTextContents()).sort()).toEqual(
          findings.map(({ id, severity, says }) => `${id} (${severity}) ${says}`).sort(),
        );
        // The page must show the rows of the CLI's table in the same order, and the same first finding.
        const printed = spawnSync(process.execPath, [COMMAND, 'check', compose, '--seeds', '3'], {
          encoding: 'utf8',
        }).stdout;
        const listed = await page
          .locator('.fault-line')
          .evaluateAll((lines) =>
            lines.map((line) =>
              [...line.querySelectorAll('.fault-events, .harm > span')].map((part) => part.textContent),
            ),
          );
        const table = [...printed.matchAll(/^ *- (.+?) {2,}(.+?) {2,}(.+)$/gm)].map(([, ...cells]) => cells);
        expect(table.length).toBeGreaterThan(2);
        expect(listed.map((cells) => cells.slice(1))).toEqual(table.map((cells) => cells.slice(1)));
        expect(listed[0]?.[0]).toContain(table[0]?.[0]);
        expect(await page.textContent('.finding[open] b')).toContain(/\[([\w-]+)\]/.exec(printed)?.[1]);
        expect(await labelProblemsAtAllSizes(page)).toEqual([]);
        await page.click('.fault-line');
        await page.waitForSelector('.story li');
        await page.click('#back');
        expect(await page.isVisible('#check .fault-line')).toBe(true);
      } finally {
        await browser.close();
        server.close();
      }
    },
  );

  test(
    'the web UI checks a deployment with the entered data size and write rate, and plots it against its limit',
    { tags: 'nightly' },
    async () => {
      const server = await servePage();
      const browser = await launchChromium();
      try {
        const page = await (await browser.newContext({ locale: 'en-GB' })).newPage();
        const file = {
          name: 'compose.yaml',
          mimeType: 'text/yaml',
          buffer: Buffer.from(COMPOSE.replace(/^.*redis\.conf.*\n/gm, '')),
        };
        await page.goto(server.address);
        await page.click('.way[data-way=test]');
        await page.fill('#size-data', 'much');
        await page.setInputFiles('#deployment', file);
        await page.waitForSelector('#test [role=alert]:has-text("expected a size")');
        await page.fill('#size-data', '2GB');
        await page.fill('#size-rate', '40MB/s');
        await page.check('#size-headroom');
        await page.setInputFiles('#deployment', file);
        await page.waitForSelector('#check .headroom .position', { timeout: 280_000 });
        expect(await page.textContent('#check')).toMatch(/resync-loop[^]*2 GB of data/);
        // The deployment must be plotted above the boundary, whose fourth point has the deployment's write rate.
        const heightOf = async (selector: string) => Number(await page.getAttribute(selector, 'cy'));
        expect(await heightOf('.headroom .position')).toBeLessThan(await heightOf('.headroom circle >> nth=3'));
        expect(await accessibilityViolations(page)).toEqual([]);
      } finally {
        await browser.close();
        server.close();
      }
    },
  );

  test('the web UI explains why a deployment cannot start, and keeps that result after a reload', async () => {
    const server = await servePage();
    const browser = await launchChromium();
    try {
      const page = await (await browser.newContext({ locale: 'en-GB' })).newPage();
      const result = /cannot start: compose\.yaml:13[^]*Can't resolve instance hostname[^]*resolve-hostnames yes/;
      await page.goto(server.address);
      await page.click('.way[data-way=test]');
      await page.setInputFiles('#deployment', 'test/gate/ordinary/cannot-start/compose.yaml');
      expect(await page.textContent('#check .answers')).toMatch(result);
      expect(await accessibilityViolations(page)).toEqual([]);
      await page.reload();
      expect(await page.textContent('#check .answers')).toMatch(result);
    } finally {
      await browser.close();
      server.close();
    }
  });
});
