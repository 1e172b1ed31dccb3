/**
 * Runs axe-core on the web UI: the start page, a run with all panels open, the menu, the keyboard shortcuts and a
 * lesson, in English (light) and Korean (dark). No violation may be serious or critical. Also tests a touch screen 375
 * pixels wide. Needs `dist/page` (npm run build) and Chromium.
 */
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { accessibilityViolations } from '../support/axe.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { choose, openFilter, openPanel, showFullTimeline } from '../support/pagePanels.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';
import { fewerInCi } from '../support/tiers.ts';

/** The query string of a short run with a failover and a few lost writes. */
const RUN = 'scenario=lessons/manual-failover&seed=1';

interface PageGlobals {
  readonly faultline: { readonly current: object | null };
}

/** Waits until the page has simulated the run and shows it. Only the test's timeout limits the wait. */
const shown = (page: Page): Promise<unknown> =>
  page.waitForFunction(
    () => (globalThis as unknown as PageGlobals).faultline?.current !== null && 'faultline' in globalThis,
    null,
    { timeout: 0 },
  );

const scrollsAside = (page: Page): Promise<boolean> =>
  page.evaluate(() => document.documentElement.scrollWidth > window.innerWidth);

/** Fills all panels and forces them to be visible together, so that one axe scan covers them. */
const openAll = async (page: Page): Promise<void> => {
  for (const name of ['forks', 'files', 'legend', 'own']) await openPanel(page, name);
  await openFilter(page);
  await page.fill('[role=search] input', 'word:role primary');
  await page.keyboard.press('Enter');
  await page.waitForSelector('[data-list=matches] .marked');
  await page.waitForSelector('#inspector .why', { state: 'attached' });
  await page.waitForSelector('#setting form', { state: 'attached' });
  await page.evaluate(() => {
    for (const panel of document.querySelectorAll<HTMLElement>('.panel, .tabs button')) panel.hidden = false;
    for (const folded of document.querySelectorAll<HTMLDetailsElement>('.panel details')) folded.open = true;
  });
};

describeInChromium('for everybody', () => {
  let server: PageServer;
  let browser: Browser;
  const contexts: BrowserContext[] = [];

  beforeAll(async () => {
    server = await servePage();
    browser = await launchChromium();
  });

  // A page that stays open keeps simulating, which slows down the next test.
  afterEach(async () => {
    for (const context of contexts.splice(0)) await context.close();
  });

  afterAll(async () => {
    await browser.close();
    server.close();
  });

  const newPage = async (options: Parameters<Browser['newContext']>[0]): Promise<Page> => {
    const context = await browser.newContext({ reducedMotion: 'reduce', ...options });
    contexts.push(context);
    context.setDefaultTimeout(120_000);
    return context.newPage();
  };

  test.each(
    fewerInCi([
      ['dark', 'ko'],
      ['light', 'en'],
    ] as const),
  )('axe finds no serious violation in any panel or dialog (%s theme, language %s)', async (colorScheme, lang) => {
    const page = await newPage({ viewport: { width: 1200, height: 900 }, colorScheme });
    await page.goto(`${server.address}?lang=${lang}`);
    await page.waitForSelector('#welcome .way');
    expect(await accessibilityViolations(page)).toEqual([]);
    for (const [way, found] of [
      ['learn', '.lesson-list li'],
      ['test', '.drop-here'],
      ['explore', '#explore .card'],
    ] as const) {
      await page.click(`[data-way=${way}]`);
      await page.waitForSelector(found);
      if (lang === 'en') expect(await accessibilityViolations(page)).toEqual([]);
      await page.keyboard.press('Escape');
    }

    await page.goto(`${server.address}?${RUN}&lang=${lang}`);
    await shown(page);
    await showFullTimeline(page);
    await page.keyboard.press('l');
    await page.waitForSelector('#range li');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.keyboard.press('0');
    await openAll(page);
    await page.locator('.names .lane', { hasText: /^n1$/ }).focus();
    await page.keyboard.press('m');
    await page.waitForSelector('.menu [role=menuitem]');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await page.keyboard.press('?');
    await page.waitForSelector('dialog.keys[open]');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await choose(page, 'report');
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  test(
    'axe finds no serious violation at the question or the conclusion of a lesson',
    { tags: 'nightly' },
    async () => {
      const page = await newPage({ viewport: { width: 1200, height: 900 }, colorScheme: 'dark' });
      await page.goto(`${server.address}?lesson=manual-failover&lang=en`);
      await page.waitForSelector('body[data-lesson=open]');
      while ((await page.getAttribute('.places [aria-current]', 'data-kind')) !== 'question')
        await page.click('.moves button.primary');
      expect(await accessibilityViolations(page)).toEqual([]);
      await page.emulateMedia({ colorScheme: 'light' });
      await page.check('.prediction input >> nth=0');
      await page.click('.moves button.primary');
      while ((await page.getAttribute('.places [aria-current]', 'data-kind')) !== 'compare')
        await page.click('.moves button.primary');
      await page.waitForSelector('.conclusion');
      expect(await accessibilityViolations(page)).toEqual([]);
    },
  );

  test(
    'on a phone, the page does not scroll horizontally and the timeline supports pan and pinch',
    { tags: 'nightly' },
    async () => {
      const page = await newPage({ viewport: { width: 375, height: 740 }, hasTouch: true, isMobile: true });
      await page.goto(`${server.address}?${RUN}&from=5000000&to=15000000&lang=en`);
      await shown(page);
      expect(await scrollsAside(page)).toBe(false);
      await openPanel(page, 'lanes');
      /** Waits until the time window in the URL satisfies `isReached`. The URL is updated once the page is idle. */
      const windowWhen = (isReached: (from: number, to: number) => boolean): Promise<void> =>
        page.waitForURL(({ searchParams }) =>
          isReached(Number(searchParams.get('from')), Number(searchParams.get('to'))),
        );
      const box = await page.locator('.stage').boundingBox();
      if (box === null) throw new Error('there is no picture');
      const fingers = await page.context().newCDPSession(page);
      const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...at: readonly number[]): Promise<unknown> =>
        fingers.send('Input.dispatchTouchEvent', {
          type,
          touchPoints: at.map((x, id) => ({ x: box.x + x, y: box.y + 100, id })),
        });
      await touch('touchStart', 150);
      for (const x of [130, 110, 90]) await touch('touchMove', x);
      await touch('touchEnd');
      await windowWhen((from, to) => from > 6_000_000 && Math.abs(to - from - 10_000_000) < 10_000);
      await touch('touchStart', 100, 140);
      for (const x of [150, 180, 210]) await touch('touchMove', 100, x);
      await touch('touchEnd');
      await windowWhen((from, to) => to - from < 7_000_000);

      await openAll(page);
      expect(await scrollsAside(page)).toBe(false);
      await page.goto(`${server.address}?lesson=unpersisted-primary&lang=ko`);
      await page.waitForSelector('body[data-lesson=open]');
      expect(await scrollsAside(page)).toBe(false);
    },
  );
});
