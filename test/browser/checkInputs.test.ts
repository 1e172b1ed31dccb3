/**
 * Tests what the web UI's check does with several files, several groups of servers, bad files and a stop. Needs `dist/`
 * (npm run build) and Chromium.
 */
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { accessibilityViolations } from '../support/axe.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { DURABLE, TWO_GROUPS, VOLATILE } from '../support/multiFileCases.ts';
import { servePage } from '../support/pageServer.ts';

const LARGE = `${DURABLE}${'# padding\n'.repeat(120_000)}`;
const CANNOT_START = readFileSync('test/gate/ordinary/cannot-start/compose.yaml', 'utf8');
const ALL_LOST = /all data is lost/;

describeInChromium('checking files in the web UI', () => {
  let server: Awaited<ReturnType<typeof servePage>>;
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    [server, browser] = await Promise.all([servePage(), launchChromium()]);
  });
  afterAll(async () => {
    await browser.close();
    server.close();
  });
  beforeEach(async () => {
    page = await browser.newPage({ locale: 'en-GB' });
    page.setDefaultTimeout(240_000);
    await page.goto(server.address);
    await page.click('.way[data-way=test]');
  });
  afterEach(() => page.close());

  const choose = (files: Readonly<Record<string, string | Buffer>>): Promise<void> =>
    page.setInputFiles(
      '#deployment',
      Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })),
    );
  const ending = (): Promise<string | null> => page.textContent('.check-progress[data-phase=done] [role=status]');
  const problem = (): Promise<string | null> => page.textContent('#test [role=alert]:not(:empty)');

  /** Lets the test withhold all further runs from the workers, so that a check waits wherever it is. */
  const holdRunsIn = (phase: string, afterRuns: number): Promise<unknown> =>
    page.evaluate(`{
      const post = Worker.prototype.postMessage;
      let count = 0;
      Worker.prototype.postMessage = function (message) {
        const isInPhase = document.querySelector('.check-progress')?.dataset.phase === '${phase}';
        if (message.name === 'outcome' && isInPhase && ++count > ${afterRuns}) document.body.dataset.held = '';
        else post.call(this, message);
      };
    }`);

  // `test/gate/page` compares the other names of override files with the command.
  test('an override file is merged', async () => {
    const name = 'prod.yml';
    await choose({ [name]: VOLATILE, 'docker-compose.yml': DURABLE });
    expect(await ending()).toMatch(/^Done/);
    expect(await page.textContent('.check-lead')).toContain(`overrides an earlier one: docker-compose.yml, ${name}.`);
    expect(await page.textContent('.answers p')).toMatch(ALL_LOST);
    expect(await page.textContent('#check')).not.toMatch(/--(?:cache|data|place|spread|fix)\b/);
  });

  test('every independent server is checked, the worst comes first, and its fix can be built', async () => {
    await choose({ 'two.compose.yaml': TWO_GROUPS });
    expect(await ending()).toMatch(/^Done/);
    expect(await page.locator('.check-lead .summary p').allTextContents()).toEqual([
      expect.stringMatching(/^queue: .*all data is lost/),
      expect.stringMatching(/^cache: /),
    ]);
    expect(await page.textContent('#check')).not.toContain('--group');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.click('text=Build corrected files for queue');
    expect(await page.textContent('.check-progress .fixed')).toContain('Download two.compose.yaml');
    expect(await page.locator('#check h2').count()).toBe(2);
  });

  test('a check that is stopped among its faults says so, also after a reload, and Stop keeps the focus', async () => {
    await holdRunsIn('table', 4);
    await choose({ 'two.compose.yaml': TWO_GROUPS });
    await page.focus('.check-progress button');
    await page.waitForSelector('body[data-held] .check-progress progress:not([value="0"])');
    await page.keyboard.press('Enter');
    expect(await ending()).toMatch(/^Stopped/);
    expect(await page.locator('.check-progress :focus').count()).toBe(1);
    await page.reload();
    expect(await ending()).toMatch(/^Stopped/);
    expect(await page.textContent('.check-lead')).toMatch(/cache was stopped before all faults.*at all: queue/);
    expect(await page.textContent('#check')).not.toMatch(/time ran out/i);
  });

  test('a check that is stopped while it looks for problems says that they are missing', async () => {
    await holdRunsIn('findings', 0);
    await choose({ 'compose.yaml': 'services:\n  redis:\n    image: redis:7.2\n' });
    await page.click('body[data-held] .check-progress[data-phase=findings] button');
    expect(await ending()).toMatch(/^Stopped/);
    expect(await page.textContent('.check-lead')).toContain('while it looked for problems and fixes');
  });

  test('a deployment that cannot start is not called done, and the files that were left out come first', async () => {
    // The import stops at its error, so it is unknown whether the deployment refers to `notes.txt`.
    await choose({ 'compose.yaml': CANNOT_START, 'notes.txt': 'Ask Kim.', 'dump.rdb': LARGE });
    expect(await ending()).toMatch(/^Not checked/);
    expect(await page.locator('.check-progress + .check-lead .warn').allTextContents()).toEqual([
      expect.stringContaining('1 MB: dump.rdb'),
    ]);
  });

  test('a folder is searched as by the command, and its other Compose files are named', async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-test-'));
    mkdirSync(join(folder.path, 'shop'));
    const files = { 'compose.yaml': DURABLE, 'compose.prod.yaml': VOLATILE, 'README.md': 'A shop.' };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder.path, 'shop', name), text);
    await page.setInputFiles('[webkitdirectory]', join(folder.path, 'shop'));
    expect(await ending()).toBe('Checked without some of the files.');
    expect(await page.textContent('.check-lead')).toMatch(/: shop\/compose\.prod\.yaml\.$/);
    // The only fix adds replicas and sentinels, which needs a migration.
    expect(await page.locator('.finding').count()).toBeGreaterThan(0);
    expect(await page.locator('text=Build corrected files').count()).toBe(0);
  });

  test('each bad file replaces the previous error with its own', async () => {
    const mistyped = DURABLE.replace('command:', 'comand:');
    const cases = [
      [{ 'compose.yaml': mistyped }, /^compose\.yaml:4: .*comand.*command/],
      [{ 'compose.yaml': LARGE }, /1 MB: compose\.yaml/],
      [{ 'compose.yaml': DURABLE, 'prod.yaml': LARGE }, /1 MB: prod\.yaml/],
      [{ 'compose.txt': mistyped }, /^compose\.txt:4: /],
      [{ 'utf16.yaml': Buffer.from(`\uFEFF${mistyped}`, 'utf16le') }, /^utf16\.yaml:4: /],
      [{ 'compose.yaml': DURABLE.replace('command: ', 'command: "') }, /^compose\.yaml:4: .*quote/],
      [{ 'compose.yaml': DURABLE.replace('restart: always', 'profiles: [ha]') }, /COMPOSE_PROFILES=ha$/],
    ] as const;
    for (const [files, expected] of cases) {
      await choose(files);
      await expect.poll(problem).toMatch(expected);
    }
  });
});
