/**
 * Tests the entry points of the web UI: the course with a presentation remote, Explore, the quorum grid and the results
 * of a check. Needs `dist/page` (npm run build) and Chromium.
 */
import { readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { saveRun } from '../../scenarios/index.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { accessibilityViolations } from '../support/axe.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { labelProblemsAtAllSizes } from '../support/labelProblems.ts';
import { choose } from '../support/pagePanels.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';

const COMPOSE = 'services:\n  redis:\n    image: redis:7.0\n    restart: always\n';

describeInChromium('the ways in', () => {
  let server: PageServer;
  let browser: Browser;
  let page: Page;
  let errors: string[];

  beforeAll(async () => {
    server = await servePage();
    browser = await launchChromium();
  });

  beforeEach(async () => {
    page = await browser.newPage({ reducedMotion: 'reduce', locale: 'en-GB', hasTouch: true });
    page.setDefaultTimeout(120_000);
    errors = [];
    page.on('pageerror', (error) => errors.push(error.message));
  });

  afterEach(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });

  afterAll(async () => {
    await browser.close();
    server.close();
  });

  const lesson = async (name: string): Promise<void> => {
    await page.goto(`${server.address}?lesson=${name}`);
    await page.waitForSelector('body[data-lesson=open]');
  };
  const press = async (key: string, until: string): Promise<void> => {
    while ((await page.locator(until).count()) === 0) await page.keyboard.press(key);
  };
  const handOver = async (name: string, content: string): Promise<void> => {
    await page.click('[data-way=test]');
    await page.setInputFiles('#deployment', { name, mimeType: 'text/plain', buffer: Buffer.from(content) });
  };

  test(
    'the start page shows a lost write within 20 seconds, and its choices come first in tab order',
    { tags: 'nightly' },
    async () => {
      await page.goto(server.address);
      await page.waitForSelector('.board .server');
      expect(await page.locator('#whiteboard [data-name]').count()).toBe(3);
      expect(await page.locator('#welcome .way').count()).toBe(4);
      await page.focus('#tools select');
      await page.keyboard.press('Tab');
      expect(await page.getAttribute(':focus', 'data-way')).toBe('learn');
      await press('PageDown', '.moment.after:disabled');
      expect(await page.textContent('.caption .title')).toBe('x is gone.');
      expect(await page.locator('[data-name=n1] .erased').allTextContents()).toContain('x = 5');
      expect(await page.locator('[data-name=n2] .datum').allTextContents()).toEqual(['a = 1']);
      expect(parseFloat((await page.textContent('#clock')) ?? '') - 15).toBeLessThan(20);
      await page.click('[data-way=look]');
      await page.waitForSelector('#source:has-text("lessons/split-brain")');
    },
  );

  test('a pasted Compose file is checked and summarised, and can be edited and checked again', async () => {
    await page.goto(server.address);
    await page.click('[data-way=test]');
    await page.evaluate(`{
      const clipboardData = new DataTransfer();
      clipboardData.setData('text', ${JSON.stringify(COMPOSE)});
      document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    }`);
    await page.click('.pasted [type=submit]');
    await page.waitForSelector('.check-progress[data-phase=done]');
    const answers = page.locator('.answers p');
    expect((await answers.allTextContents()).map((said) => said.split(':')[0])).toEqual([
      expect.stringMatching(/^If redis crashes/),
      'Read compose.yaml',
      'Change first',
    ]);
    const before = await answers.first().textContent();
    await page.click('text=Edit and run again');
    await page.fill(
      '#deployment-text',
      `${await page.inputValue('#deployment-text')}    command: redis-server --appendonly yes\n`,
    );
    await page.click('.pasted [type=submit]');
    await page.waitForSelector('#test', { state: 'hidden' });
    await page.waitForSelector('.check-progress[data-phase=done]');
    expect(await page.textContent('.answers')).not.toContain(before);
  });

  test('pressing Enter on the course page starts the first lesson', async () => {
    await page.goto(server.address);
    await page.click('[data-way=learn]');
    expect(await page.locator('#lessons h3').count()).toBe(6);
    await page.keyboard.press('Enter');
    await page.waitForURL(/lesson=one-write/);
  });

  test(
    'a presentation remote steps through a lesson and into the next in projector mode',
    { tags: 'nightly' },
    async () => {
      await lesson('one-write');
      await page.click('.more summary');
      expect(await page.isVisible('[data-choice=report]')).toBe(false);
      await page.click('[data-choice=projector]');
      for (const key of ['PageDown', 'PageDown']) await page.keyboard.press(key);
      expect(await page.textContent('[data-name=n1] .datum')).toBe('x = 5');
      await press('ArrowRight', '.prediction');
      expect(await page.locator('.erased').count()).toBe(0);
      await page.keyboard.press('PageDown');
      expect(await page.textContent('.verdict')).toContain('Nowhere');
      for (const key of ['n', 'n']) await page.keyboard.press(key);
      expect(await page.textContent('[data-name=n1] .writes')).toBe('empty');
      await page.keyboard.press('PageDown');
      await page.waitForSelector('.conclusion');
      await page.keyboard.press('PageDown');
      await page.waitForSelector('[data-grade=open]');
      await page.keyboard.press('PageDown');
      await page.waitForURL(/lesson=rdb-and-aof/);
      await page.waitForSelector('body[data-lesson=open][data-projector]');
      await lesson('one-replica');
      await press('PageDown', '.prediction');
      await page.check('.prediction [value=ok]');
      await page.keyboard.press('PageDown');
      expect(await page.textContent('.verdict')).toMatch(/^Correct/);
      await page.keyboard.press('PageDown');
      expect(await page.textContent('[data-name=n2] > title')).toContain('2 writes, 3 behind');
      await press('PageDown', '.places li:nth-last-child(3) [aria-current]');
      expect(await page.textContent('[data-name=n2] .datum')).toBe('x = 5');
    },
  );

  test(
    'a lesson shuffles its answers and shows which sentinels consider the primary down',
    { tags: 'nightly' },
    async () => {
      const orders = new Set<string>();
      // The same order twelve times has a probability of 1 in 360 million.
      for (let load = 0; load < 12 && orders.size < 2; load++) {
        await lesson('quorum-and-majority');
        await press('PageDown', '.prediction');
        orders.add((await page.textContent('.prediction fieldset')) ?? '');
      }
      expect(orders.size).toBe(2);
      expect(await page.textContent('.tally text')).toBe('n1 down? 3 of 4 needed (s1, s2, s3)');
      expect(await page.locator('#picture .eye .name').allTextContents()).toEqual(['s1', 's2', 's3', 's4', 's5']);
      expect(await page.locator('#picture .eye .sees').allTextContents()).toEqual([
        'n1 down?',
        'n1 down?',
        'n1 down?',
        'dead',
        'dead',
      ]);
    },
  );

  test(
    'Explore finds Kubernetes scenarios, and a card shows the same outcome as its run',
    { tags: 'nightly' },
    async () => {
      await page.goto(server.address);
      await page.tap('[data-way=explore]');
      await page.waitForSelector('#all-scenarios');
      expect(await page.locator('#explore .card').count()).toBe(6);
      await page.fill('#scenario', 'kubernetes');
      await page.waitForSelector('[data-scenario="operator/promotes-empty-pod"]');
      await page.tap('[data-tag=upgrade]');
      const card = page.locator('[data-scenario="sentinel/helm-rolling-update"]');
      await card.locator('.pill').first().waitFor();
      expect(await card.locator('.thumbnail > *').count()).toBe(6);
      expect(await accessibilityViolations(page)).toEqual([]);
      const promised = await card.locator('.pill').allTextContents();
      await card.tap();
      await page.waitForSelector('body[data-shown=run]');
      expect(await page.locator('#verdict .pill').allTextContents()).toEqual(promised);
      expect(await page.locator('#picture .server[data-pod=ready]').count()).toBe(3);
    },
  );

  test(
    "the quorum table shows simulated outcomes, and a cell's run can be opened by keyboard",
    { tags: 'nightly' },
    async () => {
      await page.goto(server.address);
      await page.click('[data-way=quorum]');
      await page.selectOption('[name=quorum]', '1');
      await page.reload();
      await page.waitForSelector('.quorum-grid');
      expect(new URL(page.url()).search).toBe('?page=quorum&mode=sentinel&sentinels=3&quorum=1');
      await page.locator('.quorum-grid .counted').first().waitFor({ state: 'detached' });
      const row = page.locator('.quorum-grid [aria-current] button');
      expect(await row.allTextContents()).toEqual([
        '● failover 3 left, 2 votes needed',
        '● failover 2 left, 2 votes needed',
        '▲ no leader 1 left, 2 votes needed',
        '■ no quorum 0 left, 1 must agree',
      ]);
      expect(await accessibilityViolations(page)).toEqual([]);
      await row.nth(2).press('Enter');
      await page.waitForSelector('body[data-shown=run]');
      expect(await page.textContent('#source')).toContain('quorum/3-1-2');
      await page.click('#tools .back:visible');
      await page.selectOption('[name=mode]', 'cluster');
      const first = page.locator('.quorum-grid tbody tr').first();
      await first.locator('.counted').first().waitFor({ state: 'detached' });
      expect(await first.locator('button b').allTextContents()).toEqual(['● all slots', '■ down', '■ down']);
      await page.keyboard.press('Escape');
      await choose(page, 'explore');
      await page.locator('#explore button.card').first().click();
      await page.waitForSelector('#tools .back:visible', { state: 'hidden' });
    },
  );

  test(
    'the results of a check link their evidence, export corrected files, and survive a change of language',
    { tags: 'nightly' },
    async () => {
      await page.goto(server.address);
      await handOver('compose.yaml', COMPOSE);
      await page.waitForSelector('.check-progress[data-phase=done]');
      const cells = await page.locator('#check button.cell').count();
      expect(await page.textContent('#check .fault-list')).toContain('Writes fail: while that lasts');
      expect(await labelProblemsAtAllSizes(page)).toEqual([]);
      await page.click('text=Build corrected files');
      const [download] = await Promise.all([page.waitForEvent('download'), page.click('text=Download compose.yaml')]);
      const corrected = readFileSync(await download.path(), 'utf8');
      expect(corrected).toContain('image: redis:7.0');
      expect(corrected).not.toBe(COMPOSE);
      await page.click('#check >> text=Copy link');
      await page.waitForURL(/#check=/);
      const other = await browser.newPage();
      await other.goto(page.url());
      await other.waitForSelector('#check .finding');
      expect(await other.locator('#check button.cell').count()).toBe(cells);
      await other.close();
      await page.click('.evidence-run:visible');
      await page.waitForURL(/#run=/);
      await page.click('#back');
      await choose(page, 'ko');
      await page.waitForSelector('html[lang=ko] #check .finding');
      expect(await page.locator('#check button.cell').count()).toBe(cells);
    },
  );

  test('opening a saved run that needs a custom module shows a dismissible alert', async () => {
    await page.goto(server.address);
    const saved = saveRun(resolvedScenario('lessons/one-write'), 1, 'abc', { own: { workloads: ['mine.mjs'] } });
    await handOver('failure.json', JSON.stringify(saved));
    expect(await page.textContent('#alert p')).toContain('npx --no -- faultline view FILE --module');
    await page.click('#alert button');
    expect(await page.locator('#alert').count()).toBe(0);
  });
});
