/**
 * Tests Korean input in the three consoles, and that the sandbox shows one outcome and keeps the user's actions. Needs
 * `dist/page` (npm run build) and Chromium.
 */
import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { utf8 } from '../../engine/core/bytes.ts';
import { SETUP_PRESETS } from '../../viz/model/sandbox/setup.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';
import { HEAL, type SandboxScriptLine, isolate, kill, runSandboxScript } from '../support/runSandboxScript.ts';
import { fewerInCi } from '../support/tiers.ts';

const CUT = isolate('n1', 'cli1');
const writes = (count: number): readonly string[] => Array.from({ length: count }, (_, index) => `n1 SET k${index} 1`);

describeInChromium('the consoles', () => {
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

  const open = async (address: string): Promise<void> => {
    page = await browser.newPage({ locale: 'en-GB', reducedMotion: 'reduce', viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(120_000);
    page.on('pageerror', ({ message }) => errors.push(message));
    await page.goto(new URL(address, server.address).href);
  };
  const sees = (selector: string, hasText: string | RegExp) =>
    page.locator(selector, { hasText }).first().waitFor({ state: 'attached' });
  const texts = (selector: string) => page.locator(selector).allTextContents();
  const openSession = async (...lines: readonly SandboxScriptLine[]): Promise<void> => {
    const { script } = runSandboxScript(SETUP_PRESETS.sentinel, ...lines);
    await open(`sandbox.html#play=${deflateRawSync(JSON.stringify(script)).toString('base64url')}`);
    await page.waitForSelector('.transcript > div');
  };
  const more = async (name: string): Promise<void> => {
    await page.click('.more summary');
    await page.click(`[data-choice=${name}]`);
  };

  test.each([
    ['the sandbox', 'sandbox.html', '.prompt input:enabled'],
    ['a run', './?scenario=lessons/one-replica&seed=1&now=500000&from=0&to=9000000', 'body[data-shown=run]'],
    ['a lesson', './?lesson=lost-reply&step=7', '[data-grade=open]'],
  ])('in %s, Korean from an input method is sent once, whole, and reads as typed', async (_, address, ready) => {
    await open(address);
    await page.waitForSelector(ready);
    await page.press('#whiteboard [data-name=n1]', 'Enter');
    await page.getByRole('menuitem', { name: 'Run a command…' }).click();
    const ime = await page.context().newCDPSession(page);
    const compose = async (...stages: readonly string[]): Promise<void> => {
      for (const text of stages)
        await ime.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 });
    };
    await page.keyboard.type('SET ');
    await compose('ㅇ', '이');
    await page.keyboard.insertText('이');
    await page.keyboard.insertText('름 홍길');
    await compose('ㄷ', '도');
    await page.keyboard.press('Enter');
    expect(await page.inputValue('.prompt input')).toBe('SET 이름 홍길도');
    // A Korean input method reports the Enter that ends a syllable twice: in the composition, and after it.
    await compose('동');
    await ime.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key: 'Enter', windowsVirtualKeyCode: 229 });
    await page.keyboard.insertText('동');
    await page.keyboard.press('Enter');
    expect(await page.inputValue('.prompt input')).toBe('');
    for (const line of ['GET 이름', 'KEYS 이*', '없는명령 값']) {
      await page.keyboard.insertText(line);
      await page.keyboard.press('Enter');
    }
    await sees('.transcript pre', 'unknown command');
    expect((await texts('.transcript .typed')).map((line) => line.split('> ')[1])).toEqual([
      'SET 이름 홍길동',
      'GET 이름',
      'KEYS 이*',
      '없는명령 값',
    ]);
    expect(await texts('.transcript pre')).toEqual([
      'OK',
      '"홍길동"',
      '1) "이름"',
      expect.stringMatching(/unknown command '없는명령'.*'값'/),
    ]);
    await sees('[data-name=n1] .datum', '이름 = 홍길동');
  });

  test("the sandbox's report names a lost Korean write as it was typed", { tags: 'nightly' }, async () => {
    await openSession(CUT, utf8('n1 SET 이름 홍길동'), 8, HEAL, 15);
    await page.click('#tab-report');
    expect(await page.textContent('#outcome li')).toMatch(/^set 이름 홍길동 from cli1/i);
  });

  test.each(
    fewerInCi([
      ['a node is down', [CUT, ...writes(4), 8, kill('n3'), HEAL, 15], 4, '4 acknowledged writes lost'],
      ['a key has expired', [CUT, 'n1 SET t 1 EX 2', ...writes(6), 8, HEAL, 15], 6, '6 acknowledged writes lost'],
      ['the partition lasts', [CUT, ...writes(2), 8], 2, '2 writes lost if the run ends now'],
    ] as const),
  )("the sandbox's header, console and report count the same writes when %s", async (_, lines, count, header) => {
    await openSession(...lines);
    expect(await page.textContent('#verdict .pill')).toBe(header);
    expect(await page.locator('.fate.bad').count()).toBe(count);
    await page.click('#tab-report');
    await page.waitForSelector('#outcome li');
    expect(await page.locator('#outcome li').count()).toBe(count);
  });

  test('a rewind clears the count of lost writes, and an export keeps the later actions', async () => {
    await openSession(CUT, ...writes(1), 8, HEAL, 15);
    const exported = async (): Promise<string> => {
      const [download] = await Promise.all([page.waitForEvent('download'), more('export')]);
      return readFileSync(await download.path(), 'utf8');
    };
    await page.waitForSelector('#verdict .pill');
    const whole = await exported();
    await page.getByRole('slider').press('Home');
    await sees('#status', '3 later actions');
    expect(await page.textContent('#verdict')).toBe('');
    expect(await exported()).toBe(whole);
  });

  test('another kind of deployment replays the session, and names the actions that it cannot keep', async () => {
    await openSession('n1 SET a 1', kill('s1'), 1);
    await page.selectOption('#builder select', 'replication');
    await sees('#status', '1 action was removed');
    expect(await texts('.transcript .typed')).toEqual(['cli1 → n1> SET a 1']);
  });

  test.each(
    fewerInCi(
      [
        ['"Start over"', 2, () => more('over')],
        ['a smaller deployment', 1, () => page.getByRole('button', { name: 'Remove a sentinel' }).click()],
        [
          'a challenge',
          2,
          async () => {
            await page.click('#tab-challenges');
            await page.click('[data-challenge=lose]');
          },
        ],
        [
          'an action after a rewind',
          1,
          async () => {
            await page.getByRole('button', { name: 'Rewind 5 seconds' }).click();
            await sees('#status', '1 later action');
            await page.locator('.prompt input').pressSequentially('SET b 2\n');
          },
        ],
      ] as const,
      { every: 3 },
    ),
  )('%s says how many actions it removes, and Back restores them', async (_, count, act) => {
    await openSession('n1 SET a 1', 3, kill('s3'), 4);
    const before = page.url();
    await act();
    await sees('#status', new RegExp(`^${count} actions? (was|were) removed`));
    await page.waitForFunction('navigation.canGoBack');
    await page.waitForFunction('navigation.entries().at(-2).url !== location.href');
    expect(page.url()).not.toBe(before);
    await page.goBack();
    await sees('#status', 'reproduced exactly');
    await page.click('#play');
    await page.waitForSelector('[data-name=s3].dead');
    expect(await texts('.transcript .typed')).toEqual(['cli1 → n1> SET a 1']);
  });

  test('Back restores a session even if the page is slow to hear that the address has changed', async () => {
    await openSession('n1 SET a 1', 1);
    await page.addInitScript("addEventListener('hashchange', (event) => event.stopImmediatePropagation())");
    await page.reload();
    await sees('#status', 'reproduced exactly');
    await more('over');
    await page.waitForFunction('navigation.canGoBack && navigation.entries().at(-2).url !== location.href');
    // `hashchange` is withheld. The new session is playing, so it would meanwhile overwrite the restored address.
    await page.goBack();
    await sees('.transcript .typed', 'SET a 1');
    await sees('#status', 'reproduced exactly');
    expect(await texts('.transcript .typed')).toEqual(['cli1 → n1> SET a 1']);
  });
});
