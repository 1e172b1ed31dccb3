/**
 * axe-core over the whole page: what it begins with, a run with everything open, the menu and the sheet of keys, a
 * lesson; light in English, dark in Korean; no serious or critical violation. And a phone: 375 pixels wide, by touch.
 * Needs `dist/page` (npm run build) and chromium.
 */
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { violations } from '../support/axe.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { choose, openPanel, showFullTimeline } from '../support/pagePanels.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';
import { fewerInCi } from '../support/tiers.ts';

/** Short, with a failover and a few losses. */
const RUN = 'scenario=lessons/manual-failover&seed=1';

interface PageGlobals {
  readonly faultline: { readonly current: object | null };
}

/** The run is simulated first, which only the test's own limit bounds. */
const shown = (page: Page): Promise<unknown> =>
  page.waitForFunction(
    () => (globalThis as unknown as PageGlobals).faultline?.current !== null && 'faultline' in globalThis,
    null,
    { timeout: 0 },
  );

const scrollsAside = (page: Page): Promise<boolean> =>
  page.evaluate(() => document.documentElement.scrollWidth > window.innerWidth);

/** Every panel, filled and in sight at once, as no person sees them: so that one look checks all. */
const openAll = async (page: Page): Promise<void> => {
  for (const name of ['forks', 'files', 'legend', 'own', 'filters', 'events', 'search']) await openPanel(page, name);
  await page.fill('#panel-search input', 'word:role primary');
  await page.keyboard.press('Enter');
  await page.waitForSelector('.results li[aria-current]');
  await page.waitForSelector('#inspector .why', { state: 'attached' });
  await page.waitForSelector('#setting form', { state: 'attached' });
  await page.waitForSelector('#panel-filters fieldset', { state: 'attached' });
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

  // A page that stays open goes on simulating, and slows the next test down.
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
  )('%s, %s: axe finds nothing grave, whatever is open', async (colorScheme, lang) => {
    const page = await newPage({ viewport: { width: 1200, height: 900 }, colorScheme });
    await page.goto(`${server.address}?lang=${lang}`);
    await page.waitForSelector('#welcome .way');
    expect(await violations(page)).toEqual([]);
    for (const [way, found] of [
      ['learn', '.lesson-list li'],
      ['test', '.drop-here'],
      ['explore', '#explore .card'],
    ] as const) {
      await page.click(`[data-way=${way}]`);
      await page.waitForSelector(found);
      if (lang === 'en') expect(await violations(page)).toEqual([]);
      await page.keyboard.press('Escape');
    }

    await page.goto(`${server.address}?${RUN}&lang=${lang}`);
    await shown(page);
    await showFullTimeline(page);
    await page.keyboard.press('l');
    await page.waitForSelector('#range li');
    expect(await violations(page)).toEqual([]);
    await page.keyboard.press('0');
    await openAll(page);
    await page.locator('.names .lane', { hasText: /^n1$/ }).focus();
    await page.keyboard.press('m');
    await page.waitForSelector('.menu [role=menuitem]');
    expect(await violations(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await page.keyboard.press('?');
    await page.waitForSelector('dialog.keys[open]');
    expect(await violations(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await choose(page, 'report');
    expect(await violations(page)).toEqual([]);
  });

  test('axe finds nothing grave in a lesson, neither at its question nor at its end', { tags: 'nightly' }, async () => {
    const page = await newPage({ viewport: { width: 1200, height: 900 }, colorScheme: 'dark' });
    await page.goto(`${server.address}?lesson=manual-failover&lang=en`);
    await page.waitForSelector('body[data-lesson=open]');
    while ((await page.getAttribute('.places [aria-current]', 'data-kind')) !== 'question')
      await page.click('.moves button.primary');
    expect(await violations(page)).toEqual([]);
    await page.emulateMedia({ colorScheme: 'light' });
    await page.check('.prediction input >> nth=0');
    await page.click('.moves button.primary');
    while ((await page.getAttribute('.places [aria-current]', 'data-kind')) !== 'compare')
      await page.click('.moves button.primary');
    await page.waitForSelector('.conclusion');
    expect(await violations(page)).toEqual([]);
  });

  test('on a phone nothing scrolls aside, and fingers pan and pinch', { tags: 'nightly' }, async () => {
    const page = await newPage({ viewport: { width: 375, height: 740 }, hasTouch: true, isMobile: true });
    await page.goto(`${server.address}?${RUN}&from=5000000&to=15000000&lang=en`);
    await shown(page);
    expect(await scrollsAside(page)).toBe(false);
    await openPanel(page, 'lanes');
    /** The address follows when the page rests. */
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
  });
});
