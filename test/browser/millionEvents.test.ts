/** Tests that the web UI can stop and open a run of a million events. `test/tools/bench/page.ts` measures the speed. */
import { expect, test } from 'vitest';
import { useHashPage } from '../support/hashInPage.ts';
import { describeInChromium } from '../support/inChromium.ts';
import { type PageGlobals, openLongRun, uploadLongRun } from '../support/longRun.ts';
import { showFullTimeline } from '../support/pagePanels.ts';

describeInChromium('a million events', () => {
  const { page, errors } = useHashPage();

  test('a long run shows its progress and can be stopped', { tags: 'nightly' }, async () => {
    await uploadLongRun(page());
    await page().waitForFunction(() => /Simulated \d\d of/.test(document.querySelector('#loading')?.textContent ?? ''));
    await page().getByRole('button', { name: 'Stop', exact: true }).click();
    await page().waitForFunction(() => document.querySelector('#status')?.textContent === 'stopped');
    expect(await page().evaluate(() => (globalThis as unknown as PageGlobals).faultline.current)).toBeNull();
    expect(await page().getByRole('button', { name: 'Stop', exact: true }).count()).toBe(0);
  });

  test('a run of a million events opens without errors', { tags: 'nightly' }, async () => {
    expect(await openLongRun(page())).toBeGreaterThanOrEqual(1_000_000);
    await showFullTimeline(page());
    expect(errors).toEqual([]);
  });
});
