/** Tests browser history, the loading screen and timeline gestures in the web UI. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { useHashPage } from '../support/hashInPage.ts';
import { describeInChromium } from '../support/inChromium.ts';
import { choose } from '../support/pagePanels.ts';

describeInChromium('navigation', () => {
  const { page, errors } = useHashPage();
  const sees = (selector: string) => page().waitForSelector(selector);
  const open = async (query: string, ready: string) => {
    await page().emulateMedia({ reducedMotion: 'reduce' });
    await page().goto(new URL(`?lang=en&${query}`, page().url()).href);
    await sees(ready);
  };

  test('the deployment is shown while a run loads, and Back, Forward and reload restore the view', async () => {
    await open('', '#welcome');
    const loading = await page().evaluate(`new Promise((done) => {
      document.querySelector('[data-way=look]').click();
      const root = document.querySelector('#loading');
      const atOnce = [root.hidden, location.search];
      new MutationObserver(() => done([...atOnce, faultline.current, root.querySelectorAll('progress, [data-kind=data]').length]))
        .observe(root.querySelector('.zones'), { childList: true });
    })`);
    expect(loading).toEqual([false, expect.stringContaining('split-brain'), null, 4]);
    await page().locator('.labels span', { hasText: 'OK, but lost' }).click({ force: true });
    await page().waitForURL(/evidence=loss-\d\d/);
    const evidence = await page().textContent('.evidence');
    expect(evidence).toMatch(
      /n1 acknowledges SADD.* to C1.*No other server ever gets a copy.*n1: its data was replaced/,
    );
    await choose(page(), 'quorum');
    await sees('.quorum-grid');
    await page().goBack();
    await page().waitForSelector('#quorum', { state: 'hidden' });
    await page().goBack();
    await page().waitForSelector('#lessons', { state: 'hidden' });
    await page().goBack();
    await sees('#welcome');
    await page().goForward();
    expect(await page().textContent('.evidence')).toBe(evidence);
    await page().reload();
    expect([await page().textContent('.evidence'), ...errors]).toEqual([evidence]);
  });

  test('the timeline zooms by wheel, keys and touch, and a drag on its axis selects a time but no text', async () => {
    await open('scenario=lessons/split-brain', '#timeline[data-detail=roles]');
    const { x = 0, y = 0 } = (await page().locator('.stage').boundingBox()) ?? {};
    const expectZoom = async (detail: string) => {
      await sees(`#timeline[data-detail=${detail}]`);
      await page().keyboard.press('0');
      await sees('#timeline[data-detail=roles]');
    };
    await page().mouse.move(x + 200, y + 30);
    for (let step = 0; step < 9; step++) await page().mouse.wheel(0, -100);
    await expectZoom('decisions');
    await page().keyboard.type('+++++++');
    await expectZoom('messages');
    const device = await page().context().newCDPSession(page());
    const fingers = (distance: number) => [-1, 1].map((side, id) => ({ id, x: x + 300 + side * distance, y: y + 30 }));
    await device.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: fingers(20) });
    await device.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: fingers(200) });
    await device.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expectZoom('decisions');
    await page()
      .locator('.axis .time', { hasText: '20 s' })
      .dragTo(page().locator('.axis .time', { hasText: '40 s' }));
    expect(parseFloat((await page().textContent('#clock')) ?? '')).toBeCloseTo(40, 0);
    expect(await page().evaluate('String(getSelection())')).toBe('');
  });

  test('a reload keeps the step of a lesson, and does not reveal its answer', async () => {
    await open('lesson=one-write', 'body[data-lesson=open]');
    await page().keyboard.press('PageDown');
    const step = await page().textContent('#lesson');
    await page().reload();
    await sees('body[data-lesson=open][data-covered]');
    expect([page().url(), await page().textContent('#lesson')]).toEqual([expect.stringContaining('step=1'), step]);
  });

  test(
    'a run opened from check results ends at its last listed event, and Back returns to the results',
    { tags: 'nightly' },
    async () => {
      await open('page=test', '#test');
      const file = 'services:\n  redis:\n    image: bitnami/redis:7.2\n    environment: [ALLOW_EMPTY_PASSWORD=yes]\n';
      await page().setInputFiles('#deployment', {
        name: 'compose.yaml',
        mimeType: 'text/plain',
        buffer: Buffer.from(file),
      });
      await page().locator('#check button', { hasText: 'crashes' }).first().click();
      await page().locator('.labels span', { hasText: 'writes fail, 100.0 s' }).waitFor();
      expect([await page().textContent('.length'), await page().textContent('#story li:last-child .when')]).toEqual([
        'of 120 s',
        '120.0 s',
      ]);
      await page().goBack();
      await sees('#check');
      await page().waitForFunction(`sessionStorage.getItem('faultline.check') !== null`, null, { timeout: 0 });
      await page().reload();
      await sees('#check');
    },
  );

  test('the web UI explains that it needs a server when it is opened from disk', async () => {
    const isSaid = () => page().getByText('Faultline needs a server').isVisible();
    expect(await isSaid()).toBe(false);
    await page().goto(pathToFileURL(join(packageRoot(), 'dist/page/index.html')).href);
    expect(await isSaid()).toBe(true);
  });
});
