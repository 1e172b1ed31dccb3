/** Tests the sandbox and the live view using only clicks, keys and touch. Needs `dist/page` and Chromium. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { readScenario } from '../../scenarios/index.ts';
import { readerIn } from '../../scenarios/node/io/files.ts';
import { type LiveState, runScenario } from '../../sim/index.ts';
import { accessibilityViolations } from '../support/axe.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { labelProblemsAtAllSizes } from '../support/labelProblems.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';
import { COMMAND } from '../support/programs.ts';
import { fewerInCi } from '../support/tiers.ts';

interface Ready {
  readonly url: string;
  readonly view: string;
  readonly clients: readonly { readonly addresses: Readonly<Record<string, string>> }[];
}

const PHONE = { viewport: { width: 375, height: 812 }, hasTouch: true, isMobile: true };

const node = (page: Page, name: string) => page.locator(`#whiteboard [data-name="${name}"]`);
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const sees = (page: Page, selector: string, hasText: string | RegExp) =>
  page.locator(selector, { hasText }).first().waitFor({ state: 'attached' });
const type = async (page: Page, line: string): Promise<void> => {
  await page.locator('.prompt input').pressSequentially(line);
  await page.keyboard.press('Enter');
};
const choose = async (page: Page, name: string, action: string): Promise<void> => {
  await node(page, name).locator('.body, .lid').first().click({ force: true });
  await page.getByRole('menuitem', { name: action, exact: true }).click();
};
/** Returns the end points of a vertical line that has s1, n1 and cli1 on its left, for drawing a partition. */
const cutOf = async (page: Page) => {
  const { x, y, width, height } = await page
    .locator('#whiteboard')
    .evaluate((room) => room.getBoundingClientRect().toJSON() as DOMRect);
  return [
    { x: x + width / 3, y: y + 5 },
    { x: x + width / 3, y: y + height - 5 },
  ] as const;
};

describeInChromium('the sandbox', () => {
  let server: PageServer;
  let browser: Browser;
  const errors: string[] = [];

  const open = async (address: string, options: BrowserContextOptions = {}): Promise<Page> => {
    const permissions = ['clipboard-read', 'clipboard-write'];
    const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, permissions, ...options });
    const page = await context.newPage();
    page.setDefaultTimeout(120_000);
    page.on('pageerror', ({ message }) => errors.push(message));
    await page.goto(new URL(address, server.address).href);
    await page.waitForSelector('#whiteboard [data-name]');
    return page;
  };

  beforeAll(async () => {
    server = await servePage();
    browser = await launchChromium();
  });
  afterEach(async () => {
    await Promise.all(browser.contexts().map((context) => context.close()));
    expect(errors.splice(0)).toEqual([]);
  });
  afterAll(async () => {
    await browser.close();
    server.close();
  });

  test(
    'a sandbox user can build a Sentinel deployment, lose a write in a partition and share the run',
    { tags: 'nightly' },
    async () => {
      const page = await open('./');
      await page.click('[data-way=sandbox]');
      await page.waitForSelector('.sandbox [data-name=s3]');
      await page.getByRole('combobox', { name: 'Deployment' }).selectOption('Standalone');
      await node(page, 's3').waitFor({ state: 'detached' });
      for (const name of ['replica', 'replica', 'sentinel', 'sentinel', 'sentinel']) await press(page, `Add a ${name}`);
      await node(page, 's3').waitFor();
      await type(page, 'SET kept 1');
      await sees(page, '.fate', 'Applied on n1, n2, n3.');

      const [from, to] = await cutOf(page);
      await page.mouse.move(from.x, from.y);
      await page.mouse.down();
      await page.mouse.move(to.x, to.y, { steps: 4 });
      await page.mouse.up();
      await sees(page, '.side', /^1 of 3 sentinels$/);
      await sees(page, '.side', '2 of 3 sentinels: majority');
      await page.selectOption('#speed', '5');
      await sees(page, '#events li', 'There are now two primaries');
      await type(page, 'SET mine hello');
      await sees(page, '.transcript > div', /SET mine helloOKApplied on n1, but not on n[23], which is a primary\./);
      expect(await labelProblemsAtAllSizes(page)).toEqual([]);
      await press(page, 'Heal');
      await sees(page, '.transcript > div', /SET mine helloOKLost/);
      expect(await page.textContent('#verdict')).toBe('1 acknowledged write lost');
      await press(page, 'Pause');
      await type(page, 'MGET kept mine');
      await sees(page, '.transcript pre', /1\) "1"\s2\) \(nil\)/);

      const session = async (one: Page) => {
        await sees(one, '#events', 'discards 1 acknowledged write');
        await sees(one, '#verdict', '1 acknowledged write lost');
        await one.locator('#events li', { hasText: 'still being computed' }).waitFor({ state: 'detached' });
        const shown = await Promise.all(['.transcript', '#events', '#clock'].map((part) => one.textContent(part)));
        await one.click('#tab-report');
        await sees(one, '#outcome', `If the run ended at ${shown.at(-1)}`);
        await sees(one, '#outcome li', /set mine hello from cli1/i);
        return [...shown, await one.textContent('#outcome')];
      };
      const played = await session(page);
      await page.click('#share');
      await sees(page, '#status', /copied/i);
      const shared = await open(await page.evaluate<string>('navigator.clipboard.readText()'));
      await sees(shared, '#status', 'reproduced exactly');
      expect(await session(shared)).toEqual(played);

      await page.click('.more summary');
      const [download] = await Promise.all([page.waitForEvent('download'), page.click('[data-choice=export]')]);
      const file: unknown = JSON.parse(readFileSync(await download.path(), 'utf8'));
      const { traceHash, ledger } = runScenario(readScenario(file, 'sandbox.json', readerIn(null)), 1);
      expect([ledger.lost, played.at(-1)]).toEqual([1, expect.stringContaining(traceHash)]);
      await page.click('#outcome [data-action=story]');
      await page.waitForFunction(`window.faultline?.current?.report.traceHash === '${traceHash}'`);
      await node(page, 'cli1').waitFor();
    },
  );

  test('the sandbox diagram tracks a typed value from SET until it is lost', { tags: 'nightly' }, async () => {
    const page = await open('sandbox.html');
    const drawn = (state: string) =>
      page
        .locator(`.server:has(.datum.${state} > :text-is("x = 5"))`)
        .evaluateAll((all) => all.map((one) => one.getAttribute('data-name')));
    await choose(page, 'n1', 'Isolate with cli1');
    await sees(page, '.caption', 'There are now two primaries');
    // Wait for replication from the new primary. A replica of n1 would get the write when the partition heals.
    await page.waitForSelector('#whiteboard .links .copies', { state: 'attached' });
    await press(page, 'Pause');
    await type(page, 'SET x 5');
    await sees(page, '.message > text', /^SET x 5$/);
    await expect.poll(() => drawn('held')).toEqual(['n1']);
    await press(page, 'Heal');
    await sees(page, '#pending', 'unless you act: n1 steps down');
    while ((await drawn('erased')).length === 0) {
      expect(await page.textContent('#clock')).toMatch(/^[1-4]\d\./);
      await press(page, 'Advance 0.1 seconds');
    }
    expect([await drawn('held'), await drawn('erased')]).toEqual([[], ['n1']]);
    await sees(page, '.caption', 'discards 1 acknowledged write');
    expect(await labelProblemsAtAllSizes(page)).toEqual([]);
  });

  test(
    'a message can be inspected and delayed in the paused sandbox, and FLUSHALL empties the nodes',
    { tags: 'nightly' },
    async () => {
      const page = await open('sandbox.html');
      await press(page, 'Pause');
      await press(page, 'SET x 5');
      await sees(page, '[data-name=n3] .datum', 'x = 5');
      await page.getByRole('button', { name: 'SET x 5 replicated write from n1 to n3' }).press('Enter');
      expect(await page.textContent('.message-sheet code')).toBe('SET x 5');
      expect(await accessibilityViolations(page)).toEqual([]);
      await press(page, 'Delay by 5 s');
      await sees(page, '.fate', 'Applied on n1, n2.');
      expect(await page.locator('[data-name=n3] .datum').count()).toBe(0);
      await type(page, 'FLUSHALL');
      await sees(page, '[data-name=n2] .writes', 'empty');
      await page.locator('.prompt input').fill(`SET long ${'x'.repeat(600)}`);
      await page.keyboard.press('Enter');
      await sees(page, '.prompt [role=alert]', 'at most 600 characters');
    },
  );

  test('neither a busy script nor FLUSHALL solves a challenge', { tags: 'nightly' }, async () => {
    const missed = async (page: Page) => {
      await press(page, 'Check my solution');
      await sees(page, '#challenge h3', 'Not solved yet');
      return page.locator('#challenge li.warn').allTextContents();
    };
    const lose = await open('sandbox.html#challenge=lose');
    await type(lose, 'EVAL "while true do end" 0');
    await sees(lose, '.transcript', 'Script killed');
    await type(lose, 'SET a 1');
    expect(await missed(lose)).toEqual([
      expect.stringContaining('Your faults are the cause'),
      expect.stringContaining('No script or flush'),
    ]);
    await lose.close();
    const failover = await open('sandbox.html#challenge=failover');
    await type(failover, 'SET a 1');
    await choose(failover, 'n1', 'Kill');
    const promoted = failover.locator('#whiteboard .server.primary:not([data-name=n1])');
    await failover.selectOption('#node', await promoted.getAttribute('data-name'));
    await type(failover, 'FLUSHALL');
    expect(await missed(failover)).toContainEqual(expect.stringContaining('first key'));
  });

  test('faults, partitions, history, completion and rewinding work by keyboard in the sandbox', async () => {
    const page = await open('sandbox.html');
    await page.keyboard.press('Space');
    const keys = async (...names: string[]) => {
      for (const name of names) await page.keyboard.press(name);
    };
    await node(page, 'n2').focus();
    await keys('Enter');
    const first = ['Kill', 'Pause', 'Restart', 'Isolate with cli1', 'Run a command…', 'More…'];
    expect(await page.getByRole('menuitem').allTextContents()).toEqual(first);
    await keys('Enter');
    await sees(page, '.caption', 'n2 is killed');
    await page.waitForSelector('[data-name=n2].dead');
    await keys('Enter');
    expect(await page.getByRole('menuitem').first().textContent()).toBe('Start');
    await keys('Escape');
    await page.locator('[data-action=partition]').focus();
    await keys('Enter', 'Space', 'Enter');
    await sees(page, '#events', 'A network split');
    expect(await page.inputValue('#client')).toBe('cli2');

    await page.locator('.prompt input').pressSequentially('ech');
    await sees(page, '.offers', 'ECHO');
    await keys('Tab');
    await page.keyboard.type('"<img src=x onerror=alert(1)>"');
    await keys('Enter', 'ArrowUp');
    expect(await page.inputValue('.prompt input')).toBe('ECHO "<img src=x onerror=alert(1)>"');
    await sees(page, '.transcript pre', '"<img src=x onerror=alert(1)>"');
    expect(await page.locator('.transcript img').count()).toBe(0);
    expect(await accessibilityViolations(page)).toEqual([]);

    await page.getByRole('slider').focus();
    await keys('Home');
    await sees(page, '#status', '3 later actions will be replayed');
    expect(await page.locator('#whiteboard .dead, .transcript > div').count()).toBe(0);
    await keys('End');
    await page.waitForSelector('[data-name=n2].dead');
  });

  test('the sandbox works by touch on a phone, in Korean and with the dark theme', { tags: 'nightly' }, async () => {
    const page = await open('sandbox.html?lang=ko', { ...PHONE, colorScheme: 'dark' });
    const touch = await page.context().newCDPSession(page);
    const [from, to] = await cutOf(page);
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
    await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [to] });
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await sees(page, '#events', '네트워크');
    await node(page, 'n3').locator('.body').tap({ force: true });
    await page.getByRole('menuitem', { name: '일시 정지' }).tap();
    await page.waitForSelector('[data-name=n3].paused');
    await page.locator('.prompt input').fill('SET 키 값');
    await page.locator('.prompt [type=submit]').tap();
    await sees(page, '.transcript > div', /^cli1 → n1> SET 키 값OKn1에.*적용/);
    await sees(page, '[data-name=n1] .datum', '키 = 값');
    await page.locator('#play').tap();
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  test.each(fewerInCi(['ko', 'en']))(
    'the largest sandbox deployments have no overlapping or clipped labels in %s',
    { tags: 'nightly' },
    async (language) => {
      const page = await open(`sandbox.html?lang=${language}`);
      await page.click('#play');
      const problems: string[] = [];
      const add = (place: number) => page.locator('.stepper:visible').nth(place).getByRole('button').last().click();
      for (const place of [0, 0, 1, 1]) await add(place);
      await node(page, 's5').waitFor();
      for (const tab of ['settings', 'challenges', 'legend', 'console']) {
        await page.click(`#tab-${tab}`);
        problems.push(...(await labelProblemsAtAllSizes(page)));
      }
      await page.selectOption('#builder select', 'cluster');
      for (const place of [0, 1]) await add(place);
      await node(page, 'n12').waitFor();
      await page.click('#play');
      expect([...problems, ...(await labelProblemsAtAllSizes(page))]).toEqual([]);
    },
  );

  test('the sandbox grades both a fault challenge and a configuration challenge', { tags: 'nightly' }, async () => {
    const page = await open('sandbox.html#challenge=wipe');
    expect(await page.getByRole('button', { name: 'Add a replica' }).isDisabled()).toBe(true);
    await type(page, 'SET a 1');
    await press(page, 'Check my solution');
    await sees(page, '#challenge h3', 'Not solved yet');
    await choose(page, 'n1', 'Restart');
    await press(page, 'Check my solution');
    await sees(page, '#challenge h3', /^Solved/);
    await page.click('#tab-challenges');
    await sees(page, '[data-challenge=wipe]', 'solved');
    await page.click('[data-challenge=fence]');
    await node(page, 'n3').waitFor({ state: 'detached' });
    await press(page, 'Add a replica');
    for (const [name, value] of Object.entries({ 'min-replicas-to-write': '1', 'min-replicas-max-lag': '2' })) {
      await page.getByLabel(name).fill(value);
      await page.keyboard.press('Enter');
    }
    await press(page, 'Check my solution');
    await sees(page, '#challenge h3', /^Solved/);
    expect(await labelProblemsAtAllSizes(page)).toEqual([]);
    await page.locator('#challenge [data-action=watch]').first().click();
    await sees(page, '.transcript', 'NOREPLICAS');
  });

  test(
    'the live view shows a deployment, injects faults and reports when its recording ends',
    { tags: 'nightly' },
    async () => {
      const words = [COMMAND, 'up', 'sentinel', '--view', '--json', '--max-recording', '100KB'];
      const child = spawn(process.execPath, words, { stdio: ['ignore', 'pipe', 'inherit'] });
      const exited = once(child, 'exit');
      try {
        const [line] = (await once(createInterface(child.stdout), 'line')) as [string];
        const { url, view, clients } = (JSON.parse(line) as { ready: Ready }).ready;
        const write = async (name: string, count: number): Promise<void> => {
          const socket = connect(Number(clients[0]?.addresses[name]?.split(':')[1]), '127.0.0.1');
          socket.write('INCR n\r\n'.repeat(count));
          await once(socket, 'data');
          socket.destroy();
        };
        const page = await open(view);
        await write('n1', 3);
        await sees(page, '[data-name=n3] .datum', 'n = 3');
        await choose(page, 'n1', 'Kill');
        await sees(page, '#events', 'failover complete');
        const { servers } = (await (await fetch(`${url}/state`)).json()) as LiveState;
        expect(servers.find(({ name }) => name === 'n1')?.state).toBe('down');
        await page.waitForSelector(`[data-name=${servers.find(({ role }) => role === 'primary')?.name}].primary`);
        expect([await labelProblemsAtAllSizes(page), await page.locator('#alert').count()]).toEqual([[], 0]);
        await page.click('#tab-report');
        await sees(page, '#outcome', /none of 3|all 3/i);

        await fetch(`${url}/reset`, { method: 'POST' });
        await page.waitForSelector('[data-name=n1].primary');
        await write('n1', 500);
        await sees(page, '#alert', 'The recording has reached its limit');
        const refused = await Promise.all([
          fetch(view.replace(/\/\w{32}\//, `/${'0'.repeat(32)}/`)),
          fetch(view, { headers: { origin: 'http://localhost' } }),
          fetch(`${url}/view/..%2f..%2fpackage.json`),
        ]);
        expect(refused.map(({ status }) => status)).toEqual([401, 403, 404]);
        child.kill();
        await sees(page, '#alert', 'The deployment has stopped');
      } finally {
        child.kill();
        await exited;
      }
    },
  );

  test('the sandbox reports a corrupt link and starts a new session', async () => {
    const page = await open('sandbox.html#play=AAAA');
    await sees(page, '#alert', 'the link is corrupt');
  });

  test(
    'commands and kills can be added to a finished run, and the loss of a typed write is reported',
    { tags: 'nightly' },
    async () => {
      const page = await open(
        './?scenario=sentinel/minority-primary&seed=1&now=25000000&from=0&to=60000000&lanes=bands',
      );
      await sees(page, '#clock', '25.0');
      await choose(page, 'n1', 'Run a command…');
      await type(page, 'SET mine hello');
      await sees(page, '#node-console', /SET mine helloOKThis write is lost at \d/);
      await type(page, 'GET mine');
      await sees(page, '#node-console pre', '"hello"');
      await choose(page, 'n5', 'Kill');
      await page.waitForSelector('[data-name=n5].dead');
      await sees(page, '#clock', /^2[6-9]|^[3-9]\d/);
      const hash = await page.evaluate<string>('faultline.current.report.traceHash');
      await page.click('#share');
      await sees(page, '#status', /copied/i);
      const shared = await open(page.url());
      await shared.waitForFunction(`faultline.current?.report.traceHash === '${hash}'`);
    },
  );
});
