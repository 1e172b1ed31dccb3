/** Tests the chain of causes, the advice and the side-by-side view. Needs `dist/page` (npm run build) and Chromium. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';

describeInChromium('explanations', () => {
  let server: PageServer;
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    server = await servePage();
    browser = await launchChromium();
    const viewport = { width: 1440, height: 900 };
    page = await (await browser.newContext({ locale: 'en-GB', reducedMotion: 'reduce', viewport })).newPage();
    page.setDefaultTimeout(120_000);
  });

  afterAll(async () => {
    await browser.close();
    server.close();
  });

  const open = async (scenario: string): Promise<void> => {
    await page.goto(`${server.address}?scenario=${scenario}&seed=1&lang=en`);
    await page.waitForSelector('body[data-shown=run] #story li');
  };

  test('Why lists a short chain of causes, and clicking a cause jumps to its time', async () => {
    await open('sentinel/minority-primary');
    await page
      .getByRole('button', { name: /There are now two primaries/ })
      .first()
      .click();
    await page.getByRole('button', { name: 'Why: n5 is promoted. There are now two primaries.' }).click();
    await page.waitForSelector('#inspector h2', { state: 'attached' });
    const steps = page.locator('#why .steps .go');
    expect(await steps.locator('b').allTextContents()).toEqual([
      'A network split cuts off n1 and n2 (with 2 sentinels and 2 clients) from the rest.',
      'n3-sentinel marks n1 as down (SDOWN).',
      'The sentinels agree that n1 is down.',
      'n3-sentinel is elected to lead the failover.',
      'n5 is promoted. There are now two primaries.',
    ]);
    expect(await page.isVisible('#inspector')).toBe(false);
    await steps.first().click();
    expect(await page.textContent('#clock')).toBe('15.0 s');
  });

  test(
    'advice shows its benefit and cost, and both runs play side by side with a shared clock',
    { tags: 'nightly' },
    async () => {
      await page.click('#close-details');
      await page.waitForSelector('.remedy[data-advice=found]');
      const [, after] = /from 1,405 to (\d+)/.exec((await page.textContent('.remedy .gain')) ?? '') ?? [];
      expect(await page.textContent('.remedy .cost')).toMatch(
        /^Cost: .* For C3, C4, C5, writes fail for 23.0 s instead of 5.5 s/,
      );
      await page.getByRole('button', { name: 'Run side by side' }).click();
      await page.waitForSelector('#stages[open] .one-stage:nth-child(2) .board [data-name=n1]');
      expect(await page.locator('#stages .pill.loss:first-child').allTextContents()).toEqual([
        '1,405 acknowledged writes lost',
        `${after} acknowledged writes lost`,
      ]);
      await page.keyboard.press('PageDown');
      expect(await page.textContent('#stages output')).toBe('15.0 s');
      expect(await page.locator('#stages .tear').count()).toBe(2);
      await page.keyboard.press('Escape');
      expect(await page.textContent('#sentence')).toMatch(/^What if: min-replicas-to-write = 2/);
      expect(await page.locator('.comparison pre').count()).toBe(0);
    },
  );

  test('an incident links its source, and advice that does not help is not offered', { tags: 'nightly' }, async () => {
    await open('incidents/redis-7753');
    await page.waitForSelector('.remedy[data-advice=none]');
    expect(await page.getAttribute('.sources a', 'href')).toContain('/7753');
    expect(await page.getByRole('button', { name: 'Run side by side' }).count()).toBe(0);
  });
});
