/** Tests that forks, their comparison and a failed test's selection survive links, reloads and cancelled navigations. */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { simulate } from '../../scenarios/api/test.ts';
import { saveRun, savedRunText } from '../../scenarios/index.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { useHashPage } from '../support/hashInPage.ts';
import { describeInChromium } from '../support/inChromium.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { choose } from '../support/pagePanels.ts';
import { plantedScript } from '../support/plantedScripts.ts';

const NAME = 'replication/primary-killed';
const KILL = { kind: 'plan', entries: [{ when: { atMicros: 1e6 }, do: 'kill', target: 'redis-replica-1' }] };
const SETTING = { kind: 'setting', process: 'data', directive: 'min-replicas-to-write', value: '2' };
const FORKS = [KILL, SETTING].map((change, parent) => ({ parent, change }));

describeInChromium('forks', () => {
  const { page, errors } = useHashPage();
  const folder = mkdtempSync(join(tmpdir(), 'faultline-forks-'));
  let served = '';
  beforeAll(() => void (served = page().url()));
  afterEach(() => expect(errors).toEqual([]));
  afterAll(() => rmSync(folder, { recursive: true }));
  const open = async (address: string) => {
    await page().goto('about:blank');
    await page().goto(new URL(address, served).href);
  };
  const forked = (rest: string) =>
    `?lang=en&scenario=${NAME}&shown=2&${rest}#forks=${deflateRawSync(JSON.stringify(FORKS)).toString('base64url')}`;
  const says = (words: string) => page().locator('#status', { hasText: words }).waitFor();
  const fork = async () => {
    await page().waitForSelector('#verdict .pill');
    await page().click('h1');
    for (const key of ['Home', 'm', 'Enter']) await page().keyboard.press(key);
    await page().waitForSelector('.fork >> nth=1');
  };
  const compared = async () => {
    await page().waitForSelector('.comparison .figures');
    const chosen = await page().locator('.compared option:checked').allTextContents();
    const columns = await page().locator('.comparison .figures th.number').allTextContents();
    expect(chosen.map(([letter]) => letter)).toEqual(columns);
    return columns.join('');
  };

  test('a link opens with its comparison, whose table always follows the two selects', async () => {
    await open(forked('from=0&to=9000000&compare=1-2'));
    expect(await compared()).toBe('BC');
    expect(await page().textContent('.comparison')).toContain('✓');
    await page().locator('.compared select').first().selectOption({ index: 0 });
    expect(await compared()).toBe('AC');
    expect(await page().textContent('.comparison .note')).toMatch(/not get the same faults\. Only C got kill/);
    expect(await page().textContent('.comparison')).not.toContain('✓');
    await page().waitForURL(/compare=0-2/);
    await page().reload();
    expect(await compared()).toBe('AC');
    await page().click('.fork >> nth=1');
    await page().waitForURL(/shown=1/);
    expect(await compared()).toBe('AB');
    await choose(page(), 'forks');
    await page().locator('#setting', { hasText: 'Repeats run B' }).waitFor();
  });

  test('a fork is in the address while it plays', async () => {
    await open(`?lang=en&scenario=${NAME}`);
    await page().waitForSelector('#verdict .pill');
    await page().selectOption('#speed', '0.01');
    await fork();
    await page().waitForURL(/shown=1/);
    const first = page().url();
    await page().waitForURL((address) => address.href !== first);
    expect(await page().getAttribute('body', 'data-playing')).toBe('');
  });

  test('a history entry that does not open is left intact, and the address returns to the displayed run', async () => {
    await open(forked(''));
    await page().waitForURL(/hash=/);
    const [before, length] = [page().url(), await page().evaluate(() => history.length)];
    await page().evaluate(() => (location.hash = 'forks=AAAA'));
    await says('the link is corrupt');
    await page().waitForURL(before);
    expect(await page().evaluate(() => navigation.entries().at(-1)?.url)).toContain('forks=AAAA');
    expect([await page().evaluate(() => history.length), await page().locator('.fork').count()]).toEqual([
      length + 1,
      3,
    ]);
  });

  test('closing a list that Back has reopened keeps the later entries', { tags: 'nightly' }, async () => {
    await open(`?lang=en&scenario=${NAME}`);
    await page().click('#source');
    await page().fill('#explore input', 'replication/link-cut');
    await page().keyboard.press('Enter');
    await page().waitForURL(/link-cut.*hash=/);
    await fork();
    await page().waitForURL(/shown=1/);
    await page().goBack();
    await page().click('#explore .close');
    await page().waitForURL((address) => !address.searchParams.has('page'));
    await page().goForward();
    await page().waitForURL(/link-cut.*shown=1/);
  });

  test('the user is told when a later action cancels a fork', async () => {
    await open(forked('from=0&to=9000000&compare=1-2'));
    await compared();
    await page().evaluate(() => {
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'm', bubbles: true }));
      document.querySelector<HTMLElement>('.menu [role=menuitem]')?.click();
      // The menu loads its plan steps first, and the fork then shows its status.
      const status = document.querySelector('#status') as Element;
      const observer = new MutationObserver(() => {
        observer.disconnect();
        document.querySelector<HTMLElement>('.fork')?.click();
      });
      observer.observe(status, { childList: true });
    });
    await page().waitForURL(/shown=0/);
    await says('An unfinished fork was cancelled.');
    expect(await page().locator('.fork').count()).toBe(3);
  });

  test("a reload keeps a failed test's file name and its selected row, also one that was hidden", async () => {
    const { body, options } = plantedScript('a stale read', 4);
    const saveTo = join(folder, 'failed');
    await expect(simulate({ ...options, saveTo }, body)).rejects.toThrow('an unrelated failure');
    const buffer = readFileSync(join(saveTo, readdirSync(saveTo)[0] ?? ''));
    await open('?lang=en');
    await page().setInputFiles('input[type=file]', { name: '실패 1.json', mimeType: 'application/json', buffer });
    await page().click('.actions li.gap button');
    await page().keyboard.press('Enter');
    const selected = () => page().getAttribute('.actions [aria-current]', 'data-index');
    const index = await selected();
    await page().waitForURL(new RegExp(`action=${index}\\b`));
    await page().reload();
    expect([await selected(), await page().textContent('#source')]).toEqual([
      index,
      expect.stringContaining('실패 1.json'),
    ]);
  });

  test(
    'the forks of a run that is too large for a link survive in its HTML report, and otherwise get a warning',
    { tags: 'nightly' },
    async () => {
      const scenario = resolvedScenario(NAME);
      const plan = Array.from({ length: 400 }, (_, index) => ({
        when: { atMs: 100 + index },
        do: 'command',
        target: 'redis-main',
        with: { argv: ['ECHO', randomBytes(297).toString('base64')] },
      }));
      writeFileSync(
        join(folder, 'large.json'),
        savedRunText(saveRun({ ...scenario, plan, expects: { verdicts: {} } }, 1, '')),
      );
      await faultlineAt({ cwd: folder }, 'run', 'large.json', '--html', 'large.html');
      await open(`${pathToFileURL(join(folder, 'large.html')).href}?lang=en`);
      await fork();
      await page().waitForURL(/shown=1.*#forks=/);
      await page().reload();
      await page().waitForSelector('.fork[aria-current] b:text-is("B")');
      await open('?lang=en');
      await page().setInputFiles('input[type=file]', join(folder, 'large.json'));
      await fork();
      await says('a reload loses its forks');
    },
  );
});
