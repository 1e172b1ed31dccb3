/**
 * Checks each step of each lesson: the displayed values match the servers and their disks, the nodes named in the text
 * are in view, and no message is drawn in flight after it has arrived. Needs `dist/page` (npm run build) and Chromium.
 */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stagedScenario } from '../../scenarios/catalog/lessons/lesson.ts';
import { lessons, resolve } from '../../scenarios/index.ts';
import { findAnchors } from '../../viz/model/anchors.ts';
import { play } from '../../viz/model/play.ts';
import { namesOf } from '../../viz/model/processNames.ts';
import { finished } from '../support/finished.ts';
import { readSeedFile } from '../support/lessonRuns.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';
import { type ServerTruth, truthAt } from '../support/serverTruth.ts';
import { fewerInCi } from '../support/tiers.ts';

const grouped = (value: unknown): string => Number(value).toLocaleString('en');

describeInChromium('the stage of a lesson', () => {
  let server: PageServer;
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    server = await servePage();
    browser = await launchChromium();
    page = await browser.newPage({ reducedMotion: 'reduce', locale: 'en-GB', viewport: { width: 1280, height: 720 } });
    page.setDefaultTimeout(120_000);
  });

  afterAll(async () => {
    await browser.close();
    server.close();
  });

  const texts = (selector: string) => page.locator(`#whiteboard ${selector}`).allTextContents();

  /** Returns whether the node's card is inside the diagram and not covered by the status table. */
  const isInView = (name: string) =>
    page.evaluate(`{
      const [card, room, table] = ['[data-name="${name}"] .body', '', '.status-table'].map((part) =>
        document.querySelector('#whiteboard ' + part).getBoundingClientRect());
      card.top >= room.top && card.bottom <= room.bottom - table.height + 1 && card.left >= room.left && card.right <= room.right;
    }`);

  const compare = async ({ name, info, nodes, rdbBytes, aofBytes }: ServerTruth, shows: readonly string[]) => {
    const row = `tr:has(th :text-is("${name}"))`;
    if (shows.includes('files'))
      expect((await texts(`${row} small`)).map((note) => note.split(' ')[0])).toEqual(
        [rdbBytes, aofBytes].map((size) => (size === null ? '' : grouped(size))),
      );
    if (shows.includes('offsets')) {
      const [offset, first] = [info['master_repl_offset'], info['repl_backlog_first_byte_offset']].map(grouped);
      const backlog = info['repl_backlog_histlen'] === '0' ? 'empty' : `${first}–${offset}`;
      expect(await texts(`${row} td`)).toEqual([info['master_replid']?.slice(0, 8), offset, '', backlog]);
    }
    if (nodes.length < 3) return;
    const card = (await texts(`[data-name=${name}] text`)).join('\n');
    if (!/candidate|loading/.test(card))
      expect(card.includes('CLUSTERDOWN'), card).toBe(info['cluster_state'] === 'fail');
    for (const [flag, word] of [
      ['fail?', 'PFAIL'],
      ['fail', 'FAIL'],
    ] as const) {
      const marked = nodes.flatMap((node) => (node.flags.includes(flag) ? [node.name] : [])).sort();
      expect(new RegExp(`(n\\d(?:, n\\d)*)(?: down.)? ${word}`).exec(card)?.[1] ?? '', card).toBe(marked.join(', '));
    }
    for (const range of nodes.find((node) => node.name === name)?.slots.filter((one) => !one.startsWith('[')) ?? []) {
      expect(await texts('.slot-range title')).toContain(`${name}: slots ${range}`);
      expect((await texts('.shards title')).join()).toContain(`The shard of ${name}`);
    }
  };

  // `test/simulation/viz/board/drawnValues.test.ts` compares the values of all lessons without a browser.
  test.each(fewerInCi(lessons, { every: 8 }).map((lesson) => [lesson.name, lesson] as const))(
    'the diagram of lesson %s matches the state of the servers at every step',
    async (name, lesson) => {
      const { steps, seed, diagram } = lesson;
      await page.goto(`${server.address}?lesson=${name}&step=${steps.length + 1}`);
      const played = finished(play(resolve(stagedScenario(lesson), readSeedFile), seed));
      played.recording.names = new Map(namesOf(played));
      const anchors = findAnchors(
        played.recording,
        steps.map(({ when }) => when),
      );
      const shows = diagram?.shows ?? [];
      const hasValues =
        played.scenario.topology.cluster !== undefined || shows.includes('files') || shows.includes('offsets');
      await page.waitForSelector('body[data-lesson=open]');
      for (const part of ['#verdict', '#source', '#ledger', '#lanes'])
        expect(await page.isVisible(part), part).toBe(false);
      await page.click('.places [data-kind=intro]');
      expect(await texts('.dead'), 'the setup shows no fault').toEqual([]);
      for (const [index, { key, when }] of steps.entries()) {
        const at = anchors[index]?.at ?? NaN;
        await page.locator('.places [data-kind=step]').nth(index).click();
        for (const node of new Set((await page.textContent('.narration'))?.match(/\b(?:[nsC]\d(?:-sentinel)?|app)\b/g)))
          await expect
            .poll(() => isInView(node), { message: `${key}: ${node} is in view`, timeout: 10_000 })
            .toBe(true);
        const arrivals = await page
          .locator('#whiteboard .message:not(.arrived)')
          .evaluateAll((dots) => dots.map((dot) => Number(dot.getAttribute('data-message')?.split(' ').at(-1))));
        expect(
          arrivals.filter((arrival) => arrival <= at),
          key,
        ).toEqual([]);
        if (when.isInFlight) expect(arrivals, key).not.toEqual([]);
        for (const truth of hasValues ? truthAt(played.scenario, seed, at) : []) await compare(truth, shows);
      }
    },
  );

  test('in the resharding lesson, ASKING lets the next SET succeed, and "Watch the result" shows the moved slot', async () => {
    await page.goto(`${server.address}?lesson=resharding&step=10`);
    await page.waitForSelector('[data-grade=open]');
    await page.press('#whiteboard [data-name=n4]', 'Enter');
    await page.getByRole('menuitem', { name: 'Run a command…' }).click();
    await page.keyboard.type('ASKING\nSET {b}new 1\n');
    await page.waitForSelector('.fate.good');
    expect(await page.locator('.transcript pre').allTextContents()).toEqual(['OK', 'OK']);
    await page.getByRole('button', { name: 'Watch the result' }).click();
    expect(await texts('.slot-range title')).toContain('n4: slots 3300');
  });

  test(
    'the full view of a lesson has the timeline, survives a reload, and can be left',
    { tags: 'nightly' },
    async () => {
      await page.goto(`${server.address}?lesson=split-brain&step=1`);
      await page.waitForSelector('body[data-lesson=open]');
      await page.click('#full-view');
      await page.reload();
      await page.waitForSelector('body[data-lesson=open] #lanes');
      expect(await page.isVisible('#verdict')).toBe(false);
      await page.click('#full-view');
      expect(await page.isVisible('#lanes')).toBe(false);
    },
  );

  test('a step shows the reply of a server at that time', async () => {
    await page.goto(`${server.address}?lesson=compose-file&step=4`);
    await page.waitForSelector('#exhibit mark:text-is("status=odown")');
    await page.click('.places [data-kind=intro]');
    await page.waitForSelector('#exhibit mark:text-is("bitnami/redis:7.2")');
  });

  test.each(fewerInCi([390, 1280]))(
    'at %i px, an exhibit breaks no value and keeps the lines of a file',
    async (width) => {
      const before = page.viewportSize() ?? { width, height: 720 };
      await page.setViewportSize({ width, height: 800 });
      for (const query of ['compose-file&step=2', 'compose-file&step=3', 'pods', 'lost-reply&step=8']) {
        await page.goto(`${server.address}?lesson=${query}`);
        await page.waitForSelector('#exhibit mark');
        const broken = await page.$$eval('#exhibit :is(mark, pre:not(.reply) span)', (all) =>
          all.flatMap((one) => {
            const { left, height } = one.getBoundingClientRect();
            const isBeside =
              one.tagName === 'SPAN' && left !== one.parentElement?.children[0]?.getBoundingClientRect().left;
            return isBeside || height > 1.5 * parseFloat(getComputedStyle(one).lineHeight) ? [one.textContent] : [];
          }),
        );
        expect(broken).toEqual([]);
      }
      await page.setViewportSize(before);
    },
  );

  test('a node that refuses requests still shows its role', { tags: 'nightly' }, async () => {
    await page.goto(`${server.address}?lesson=cluster-failover&step=6`);
    await page.waitForSelector('#whiteboard [data-name=n3] text:has-text("CLUSTERDOWN")');
    expect((await texts('[data-name=n3] .role')).join()).toMatch(/^primary/);
    await page.goto(`${server.address}?lesson=lost-majority&step=5`);
    await page.waitForSelector('#whiteboard [data-name=n4] text:has-text("CLUSTERDOWN")');
    expect((await texts('[data-name=n4] .role')).join()).toMatch(/^replica/);
  });

  test('a retry that counts twice is told so, with a hint, and the lesson ends with a test', async () => {
    await page.goto(`${server.address}?lesson=lost-reply&step=7`);
    await page.waitForSelector('[data-grade=open]');
    await page.press('#whiteboard [data-name=n1]', 'Enter');
    await page.getByRole('menuitem', { name: 'Run a command…' }).click();
    await page.keyboard.type('RPUSH orders 7\nRPUSH orders 7\n');
    await page.waitForSelector('.narration .differs:has-text("counted twice")');
    await page.waitForSelector('.narration .differs:has-text("copies")');
    expect(await page.locator('.narration .differs td').allTextContents()).toEqual(['1', '0', '2', '1']);
    expect(await page.textContent('.narration .hint')).toContain('which type');
    await page.click('.moves .primary');
    await page.waitForSelector('#exhibit mark:text-is("sim.everyFault")');
  });

  test('the sandbox shows the status table below the node cards', async () => {
    await page.goto(`${server.address}sandbox.html`);
    await page.click('.status-switches :text("Offsets")');
    await page.waitForSelector('[data-table=offsets]');
    const [room, table] = await Promise.all(
      ['#whiteboard', '.status-table'].map((one) => page.locator(one).boundingBox()),
    );
    expect(table?.y).toBeGreaterThan((room?.y ?? NaN) + (room?.height ?? NaN) / 2);
    await expect.poll(() => isInView('n1'), { timeout: 10_000 }).toBe(true);
  });

  test('a run opens with the status table that suits its deployment, and buttons switch or hide it', async () => {
    await page.goto(`${server.address}?scenario=claims/offset-moves`);
    await page.waitForSelector('[data-table=offsets]');
    await page.click('.status-switches :text("Files")');
    await page.waitForSelector('[data-table=files]');
    await page.click('.status-switches :text("Files")');
    expect(await page.isVisible('.status-table')).toBe(false);
  });
});
