/**
 * Takes the task of each lesson as a slow student does: a wrong attempt first, and a minute of reading after each
 * action. The page's clock is simulated. Needs `dist/page` (npm run build) and Chromium.
 */
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { LESSON_TASKS } from '../../scenarios/catalog/lessons/tasks.ts';
import { type Lesson, findLesson, lessons } from '../../scenarios/index.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { choose } from '../support/pagePanels.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';
import { IS_NIGHTLY, fewerInCi } from '../support/tiers.ts';

/** A plausible mistake for each task, in the notation of its solution. */
const MISTAKES: Readonly<Record<string, readonly string[]>> = {
  'one-write': ['pause n1'],
  'one-replica': ['isolate n1'],
  'one-failover': ['kill n2'],
  'rdb-and-aof': ['n1> BGSAVE'],
  offsets: ['restart n2'],
  'replica-reads': ['kill n3'],
  'compose-file': ['kill redis-sentinel-1'],
  'lost-reply': ['n1> RPUSH orders 7', 'n1> RPUSH orders 7'],
  discovery: ['kill s1'],
  slots: ['n2> MSET c 1 d 1 e 1'],
  'cluster-failover': ['kill n6'],
  resharding: ['n1> SET b 9'],
  pods: ['kill n2'],
  'quorum-and-majority': ['kill s1'],
  'two-sentinels': ['kill n1'],
  'split-brain': ['kill n1'],
  'min-replicas': ['split n1 C1'],
  'wait-is-not-consensus': ['isolate n2'],
  'unpersisted-primary': ['restart n2'],
  'slow-command': ['n1> DEBUG SLEEP 1'],
  'failover-timeout': ['kill s2'],
  'which-replica': ['kill n4'],
  'manual-failover': ['s1> SENTINEL FAILOVER main'],
  'one-restart-at-a-time': ['kill s3'],
  'lost-majority': ['kill n6'],
  'coverage-and-validity': ['isolate n6'],
};
const IN_CI: readonly string[] = ['one-write', 'lost-reply'];
const ITEMS: Readonly<Record<string, readonly string[]>> = {
  kill: ['Kill'],
  pause: ['Pause'],
  restart: ['Restart'],
  isolate: ['Isolate'],
  power: ['More…', 'Cut the power'],
  split: ['More…', 'Partition into two sides'],
};
const READING_MS = 60_000;
const DESKTOP = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 720 };

describeInChromium("a lesson's task", () => {
  let server: PageServer;
  let browser: Browser;
  let page: Page;
  const errors: string[] = [];

  beforeAll(async () => {
    server = await servePage();
    browser = await launchChromium();
  });
  afterEach(async () => {
    await page.close();
    expect(errors.splice(0)).toEqual([]);
  });
  afterAll(async () => {
    await browser.close();
    server.close();
  });

  const open = async (name: string, viewport = DESKTOP): Promise<void> => {
    page = await browser.newPage({ locale: 'en-GB', viewport });
    page.setDefaultTimeout(120_000);
    page.on('pageerror', ({ message }) => errors.push(message));
    await page.clock.install();
    // The introduction, the question and the comparison come before the task too.
    await page.goto(`${server.address}?lesson=${name}&step=${(findLesson(name) as Lesson).steps.length + 3}`);
    await page.waitForSelector('[data-grade=open]');
  };
  const grade = (): Promise<string | null> => page.getAttribute('[data-grade]', 'data-grade');
  const runId = (): Promise<number> => page.evaluate<number>('faultline.current.id');
  const item = (name: string) => page.getByRole('menuitem', { name: new RegExp(`^${name}…?$`) });

  /** Does one action and reads the result. An action that the menu does not offer has been done already. */
  const act = async (line: string): Promise<void> => {
    const [first = '', ...rest] = line.split(' ');
    const before = await runId();
    const isCommand = first.endsWith('>');
    await page.press(`#whiteboard [data-name="${isCommand ? first.slice(0, -1) : rest[0]}"]`, 'Enter');
    const names = isCommand ? ['Run a command…'] : (ITEMS[first] ?? []);
    if ((await item(names[0] ?? '').count()) === 0) return page.keyboard.press('Escape');
    for (const name of names) await item(name).click();
    if (isCommand) await page.keyboard.type(`${rest.join(' ')}\n`);
    if (first === 'split') for (const name of rest) await page.check(`.menu [value="${name}"]`);
    if (!isCommand && (await page.isVisible('.menu form'))) await page.click('.menu [type=submit]');
    await page.waitForFunction(`faultline.current.id !== ${before} || document.querySelector('.transcript p.bad')`);
    await page.locator('.transcript pre:text-is("…"), .narration [role=status]').first().waitFor({ state: 'detached' });
    await page.clock.fastForward(READING_MS);
  };

  const followHint = async (name: string): Promise<void> => {
    if ((await page.textContent('.narration .hint'))?.includes('Start again') === true) {
      await page.getByRole('button', { name: 'Start again' }).click();
      await page.waitForSelector('[data-grade=open]', { state: 'attached' });
    }
    for (const line of LESSON_TASKS[name]?.solution ?? []) await act(line);
  };

  test.each(lessons.map(({ name }) => name).filter((name) => IS_NIGHTLY || IN_CI.includes(name)))(
    'in %s, the hint solves it when it is followed slowly and after a wrong attempt',
    async (name) => {
      await open(name);
      for (const line of MISTAKES[name] ?? []) await act(line);
      expect(await grade()).toMatch(/missed|otherMeans/);
      await followHint(name);
      expect(await grade()).toBe('solved');
    },
  );

  test('time stands while a hint is read, and a second kill adds to the first', { tags: 'nightly' }, async () => {
    await open('compose-file');
    const clock = await page.textContent('#clock');
    await act('kill redis-sentinel-1');
    expect(await page.textContent('#clock')).toBe(clock);
    await act('kill redis-sentinel-2');
    expect(await grade()).toBe('solved');
  });

  test.each(
    fewerInCi([
      ['replica-reads', 'kill n3', 'n2> REPLICAOF NO ONE'],
      ['compose-file', 'kill redis-sentinel-1', 'kill redis-sentinel-2'],
    ] as const),
  )('in %s, an action after "Watch the result" still happens in time', async (name, mistake, line) => {
    await open(name);
    const clock = await page.textContent('#clock');
    await act(mistake);
    await page.getByRole('button', { name: 'Watch the result' }).click();
    await page.clock.fastForward(READING_MS);
    expect(await page.textContent('#clock')).not.toBe(clock);
    await act(line);
    expect([await grade(), await page.textContent('#clock')]).toEqual(['solved', clock]);
  });

  test.each(fewerInCi([PHONE, DESKTOP]))('the command box and the hint stay in view at $width px', async (viewport) => {
    await open('lost-reply', viewport);
    for (const line of ['n1> RPUSH orders 7', 'n1> RPUSH orders 7', 'n1> SADD orders 7']) {
      await act(line);
      const hidden = await page.$$eval('.prompt input, .narration .hint', (all) =>
        all.flatMap((one) => {
          const { left, top, bottom } = one.getBoundingClientRect();
          const isSeen = [top + 4, bottom - 4].every((y) => one.contains(document.elementFromPoint(left + 8, y)));
          return isSeen ? [] : [one.tagName];
        }),
      );
      expect(hidden).toEqual([]);
    }
  });

  test('a change of language keeps the answer and the attempt', { tags: 'nightly' }, async () => {
    await open('one-write');
    await page.goto(`${server.address}?lesson=one-write`);
    await page.click('.places [data-kind=question]');
    await page.check('.prediction [value=gone]');
    await page.click('.moves .primary');
    await choose(page, 'ko');
    await page.waitForSelector('html[lang=ko] body[data-lesson=open]');
    expect(await page.locator('.verdict').count()).toBe(1);
    await choose(page, 'en');
    await page.waitForSelector('html[lang=en] body[data-lesson=open]');
    expect(await page.textContent('.verdict')).toMatch(/^Correct/);
    await page.click('.places [data-kind=task]');
    await page.waitForSelector('[data-grade=open]');
    await act('restart n1');
    await choose(page, 'ko');
    await page.waitForSelector('html[lang=ko] [data-grade]');
    expect(await grade()).toBe('solved');
  });
});
