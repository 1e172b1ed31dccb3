/**
 * No label overlaps another, is cut off or is smaller than 12 px, on a desktop, a projector and a phone, in both languages. Needs `dist/page`
 * (npm run build) and chromium.
 */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { lessons } from '../../scenarios/index.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { VIEWPORTS, labelProblems, labelProblemsAtAllSizes } from '../support/labelProblems.ts';
import { choose } from '../support/pagePanels.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';
import { fewerInCi } from '../support/tiers.ts';

const SCENARIOS = fewerInCi(
  [
    'sentinel/helm-three-pods',
    'cluster/minority-partition',
    'sentinel/lock-held-twice',
    'sentinel/haproxy-two-primaries',
    'sentinel/helm-five-pods',
    'sentinel/quorum-against-majority',
    'operator/promotes-empty-pod',
    'replication/chained-subtree',
    'cluster/three-primaries-at-once',
    'sentinel/minority-primary',
    'sentinel/primary-killed',
    'sentinel/two-sentinels',
    'sentinel/helm-rolling-update',
    'cluster/resharding',
    'replication/wait-and-still-lost',
    'persistence/power-loss-everysec',
    'size/resync-loop',
    'upgrade/failover-too-early',
    'incidents/jepsen-2013',
    'claims/sentinels-on-one-machine',
  ],
  2,
);
const STEPS_MAX = 60;
const CROWDED = ['lost-majority', 'split-brain', 'which-replica'];
const LESSONS = fewerInCi([...new Set([...CROWDED, ...lessons.map(({ name }) => name)])]);

describeInChromium('labels', () => {
  let server: PageServer;
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    server = await servePage();
    browser = await launchChromium();
  });

  beforeEach(async () => {
    page = await browser.newPage({ reducedMotion: 'reduce' });
    return () => page.close();
  });

  afterAll(async () => {
    await browser.close();
    server.close();
  });

  /** Presses PageDown until the selector `last` matches, and returns the label problems of all steps. */
  const problemsUntil = async (last: string): Promise<readonly string[]> => {
    const found = [...(await labelProblemsAtAllSizes(page))];
    for (let steps = 0; (await page.locator(last).count()) === 0; steps++) {
      expect(steps, `steps before ${last} at ${page.url()}`).toBeLessThan(STEPS_MAX);
      await page.keyboard.press('PageDown');
      found.push(...(await labelProblemsAtAllSizes(page)));
    }
    return [...new Set(found)];
  };

  test('labelProblems finds overlapping, clipped and small text, and accepts scrollable text', async () => {
    await page.setContent(`
      <p style="position: absolute; top: 0">first</p><p style="position: absolute; top: 2px">second</p>
      <p style="margin-top: 60px; width: 20px; overflow: hidden; white-space: nowrap">cut off</p>
      <p style="height: 10px; width: 20px; overflow: hidden auto">a b c d e f</p>
      <svg width="40" height="20"><text x="20" y="15">outside</text></svg>
      <svg width="50" height="20" viewBox="0 0 100 40"><text y="20">scaled</text></svg>`);
    expect(await labelProblems(page)).toEqual([
      'clipped: cut off',
      'clipped: outside',
      'small: scaled',
      'overlap: first | second',
    ]);
  });

  describe.each(fewerInCi(['ko', 'en']))('labels in the language %s', (language) => {
    const open = async (query: string, ready: string): Promise<void> => {
      await page.goto(`${server.address}?lang=${language}&${query}`);
      await page.waitForSelector(ready);
    };

    test('labels are legible on the start page, in Explore and in the quorum grid', { tags: 'nightly' }, async () => {
      await open('', '.board .server');
      expect(await problemsUntil('.moment.after:disabled')).toEqual([]);
      await choose(page, 'explore');
      await page.waitForSelector('.card .pill');
      expect(await labelProblemsAtAllSizes(page)).toEqual([]);
      await page.keyboard.press('Escape');
      await choose(page, 'lessons');
      expect(await labelProblemsAtAllSizes(page)).toEqual([]);
      await page.keyboard.press('Escape');
      await choose(page, 'quorum');
      await page.waitForSelector('.quorum-grid');
      expect(await labelProblemsAtAllSizes(page)).toEqual([]);
      await page.selectOption('[name=sentinels]', '7');
      expect(await labelProblemsAtAllSizes(page)).toEqual([]);
      await page.selectOption('[name=mode]', 'cluster');
      await page.selectOption('[name=primaries]', '5');
      expect(await labelProblemsAtAllSizes(page)).toEqual([]);
    });

    test(
      'labels are legible in projector mode in the diagram, the timeline and the quorum grid',
      { tags: 'nightly' },
      async () => {
        await open('scenario=sentinel/minority-primary', 'body[data-shown=run]');
        await page.setViewportSize({ width: 1280, height: 720 });
        await page.evaluate(`document.body.toggleAttribute('data-projector', true)`);
        for (const key of ['n', 'n', 'n', 'n']) await page.keyboard.press(key);
        expect(await labelProblems(page)).toEqual([]);
        await page.keyboard.press('t');
        await page.keyboard.press('+');
        await page.locator('.labels span', { hasText: '5.5' }).waitFor();
        expect([await page.isVisible('#whiteboard'), ...(await labelProblems(page))]).toEqual([false]);
        await choose(page, 'quorum');
        await page.waitForSelector('.quorum-grid');
        expect(await labelProblems(page)).toEqual([]);
      },
    );

    test.each(SCENARIOS)(
      'labels of %s are legible at every story step and with the lesson editor open',
      { tags: 'nightly' },
      async (name) => {
        await open(`scenario=${name}`, 'body[data-shown=run]');
        expect(await problemsUntil('.moment.after:disabled')).toEqual([]);
        await choose(page, 'own');
        expect(await labelProblemsAtAllSizes(page)).toEqual([]);
      },
    );

    test.each(LESSONS)(
      'lesson %s has legible labels at every step, and its answers and buttons are in view',
      async (name) => {
        await open(`lesson=${name}`, 'body[data-lesson=open]');
        expect(await problemsUntil('.prediction')).toEqual([]);
        for (const isProjected of [true, false]) {
          await page.evaluate(`document.body.toggleAttribute('data-projector', ${isProjected})`);
          for (const size of isProjected ? VIEWPORTS.slice(0, 2) : VIEWPORTS) {
            await page.setViewportSize(size);
            const parts = ['.prediction label >> nth=-1', '.moves .primary', '#dock'];
            const [answer, submit, dock] = await Promise.all(parts.map((part) => page.locator(part).boundingBox()));
            const bottomOf = (box: typeof dock): number => (box?.y ?? NaN) + (box?.height ?? NaN);
            expect(bottomOf(answer), `the last answer at ${size.width}`).toBeLessThanOrEqual(submit?.y ?? NaN);
            expect(bottomOf(submit), `the button at ${size.width}`).toBeLessThanOrEqual(bottomOf(dock));
          }
        }
        expect(await problemsUntil('.places li:nth-last-child(2) [aria-current]')).toEqual([]);
        await page.waitForSelector('.conclusion');
        expect(await labelProblemsAtAllSizes(page)).toEqual([]);
        await page.keyboard.press('PageDown');
        await page.waitForSelector('[data-grade]');
        expect(await labelProblemsAtAllSizes(page)).toEqual([]);
      },
    );
  });
});
