/**
 * Tests the web UI's features for teachers: custom lessons saved with their run, projector mode and GIF export. Needs
 * `dist/page` (npm run build) and Chromium.
 */
import { readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { openPanel } from '../support/pagePanels.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';

const RUN = 'scenario=lessons/manual-failover&seed=1&lang=en';

describeInChromium('a class room', () => {
  let server: PageServer;
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    server = await servePage();
    browser = await launchChromium();
    page = await (
      await browser.newContext({ locale: 'en-GB', reducedMotion: 'reduce', acceptDownloads: true })
    ).newPage();
    page.setDefaultTimeout(120_000);
  });

  afterAll(async () => {
    await browser.close();
    server.close();
  });

  test(
    'a custom lesson can be saved and reopened, with the steps after its question hidden',
    { tags: 'nightly' },
    async () => {
      await page.goto(`${server.address}?${RUN}`);
      await page.waitForSelector('.story li');
      await openPanel(page, 'own');
      await page.getByLabel('Title').fill('Who is next?');
      await page.getByRole('button', { name: 'Add this moment' }).click();
      await page.click('.moment.after');
      await page.getByRole('button', { name: 'Add this moment' }).click();
      await page.locator('.editor li textarea').nth(1).fill('Look at n1.');
      await page.click('.editor summary');
      await page.getByLabel('What will happen?').fill('What now?');
      await page.getByLabel('Answers, one per line').fill('Nothing\nA failover');
      await page.getByLabel('Correct answer').selectOption('1');
      await page.getByRole('textbox', { name: 'Explanation' }).fill('So it is.');
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name: 'Save as file' }).click(),
      ]);
      expect(download.suggestedFilename()).toBe('Who-is-next-.lesson.json');

      await page.goto(server.address);
      await page.setInputFiles('#panel-files input[type=file]', {
        name: 'mine.json',
        mimeType: 'application/json',
        buffer: readFileSync(await download.path()),
      });
      await page.waitForSelector('body[data-lesson=open] .places');
      expect(await page.textContent('#lesson h2')).toBe('Who is next?');
      expect(await page.getAttribute('body', 'data-covered')).toBe('');
      // The question comes after the first step, so the second step must still be disabled.
      expect(await page.locator('.places button:disabled').count()).toBe(1);
      await page.click('.moves .primary');
      await page.getByLabel('A failover').check();
      await page.getByRole('button', { name: 'Answer' }).click();
      expect(await page.textContent('.verdict')).toMatch(/^Correct/);
      expect(await page.getAttribute('body', 'data-covered')).toBeNull();
      await page.click('.moves .primary');
      expect(await page.textContent('.narration')).toContain('Look at n1.');
    },
  );

  test('projector mode hides the panels, and PageDown and PageUp step through the story', async () => {
    await page.goto(`${server.address}?${RUN}`);
    await page.waitForSelector('.story li');
    await page.keyboard.press('b');
    expect(await page.isVisible('#dock')).toBe(false);
    const before = await page.textContent('#picture > .caption .title');
    await page.keyboard.press('PageDown');
    expect(await page.textContent('#picture > .caption .title')).not.toBe(before);
    await page.keyboard.press('PageUp');
    expect(await page.textContent('#picture > .caption .title')).toBe(before);
    await page.keyboard.press('b');
    expect(await page.isVisible('#dock')).toBe(true);
  });

  test('the story is exported as a 960 by 540 GIF of less than 5 MB', { tags: 'nightly' }, async () => {
    await openPanel(page, 'files');
    const [download] = await Promise.all([
      page.waitForEvent('download', { timeout: 170_000 }),
      page.getByRole('button', { name: /story animation/ }).click(),
    ]);
    const film = readFileSync(await download.path());
    expect(film.subarray(0, 6).toString('latin1')).toBe('GIF89a');
    expect([film.readUInt16LE(6), film.readUInt16LE(8)]).toEqual([960, 540]);
    expect(film.length).toBeLessThan(5_000_000);
  });
});
