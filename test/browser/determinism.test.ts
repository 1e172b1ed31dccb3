/**
 * Checks that a real browser produces the same trace hashes as Node.js. A run must not depend on the JavaScript
 * engine's floating point, sorting, hashing or text handling.
 */
import { expect, test } from 'vitest';
import { scenarios } from '../../scenarios/index.ts';
import { useHashPage } from '../support/hashInPage.ts';
import { hashOnNode } from '../support/hashOnNode.ts';
import { describeInChromium } from '../support/inChromium.ts';
import { fewerInCi } from '../support/tiers.ts';

const MAIN_JOB = 'replication/primary-power-loss';
const SOME: readonly string[] = [
  'replication/chaos',
  'persistence/chaos',
  'persistence/power-loss-everysec',
  'sentinel/chaos',
  'sentinel/helm-three-pods',
  'cluster/primary-killed',
  'cluster/resharding',
];

// The scenarios to compare. One resharding crash per crashed node is enough, as the others differ only in timing.
// Lessons have their own test, and incidents and claims use the same code as the other scenarios.
const ALL = scenarios
  .map(({ name }) => name)
  .filter((name) => !/resharding-crash-\w+-(?!keys)|^(?:lessons|incidents|claims)\/|hundred-nodes/.test(name));

const CASES = [
  ...fewerInCi([2, 3, 4, 5, 6, 7, 8, 9, 10]).map((seed) => [MAIN_JOB, seed] as const),
  ...SOME.map((name) => [name, 2] as const),
  ...fewerInCi(ALL, { every: 25 }).map((name) => [name, 1] as const),
  ...fewerInCi(ALL.filter((name) => name.endsWith('/chaos'))).map((name) => [name, 3] as const),
];

describeInChromium('in the browser', () => {
  const { page, errors, hashes } = useHashPage();
  const expectSameHash = async (name: string, seed: number): Promise<void> => {
    const { inPage, onNode } = await hashes(name, seed);
    expect(inPage).toBe(onNode);
  };

  test.each(CASES)('%s with seed %i has the same trace hash as on Node', expectSameHash);
  test('a cluster of a hundred nodes has the same trace hash in the browser as on Node', { tags: 'nightly' }, () =>
    expectSameHash('cluster/hundred-nodes', 1),
  );

  test('a scenario can be started by keyboard, and its report fits a phone screen', async () => {
    await page().setViewportSize({ width: 375, height: 700 });
    await page().focus('[data-way=explore]');
    await page().keyboard.press('Enter');
    await page().keyboard.type(MAIN_JOB);
    await page().keyboard.press('Tab');
    await page().keyboard.press('Control+A');
    await page().keyboard.type('7');
    await page().keyboard.press('Enter');
    await page().waitForSelector('#report code', { state: 'attached' });
    expect(await page().textContent('#report')).toContain(hashOnNode(MAIN_JOB, 7));
    expect(await page().locator('#timeline .names .lane').allTextContents()).toEqual([
      'redis-main',
      'redis-replica-1',
      'redis-replica-2',
      'C1, C2, C3',
    ]);
    expect(await page().evaluate(() => document.documentElement.scrollWidth <= window.innerWidth)).toBe(true);
    expect(errors).toEqual([]);
  });

  test('the Korean web UI shows a translated report with the same trace hash', async () => {
    await page().goto(`${new URL(page().url()).origin}/?scenario=${MAIN_JOB}&seed=1&lang=ko`);
    await page().waitForSelector('#report code', { state: 'attached' });
    const report = await page().textContent('#report');
    expect(report).toContain(hashOnNode(MAIN_JOB, 1));
    for (const said of ['전원이 끊김', '프라이머리가 다운될 때 아직 복제되지 않음', '비교한 복제 이력 ', '모두 설명됨'])
      expect(report).toContain(said);
    for (const said of ['power lost', 'not yet replicated', 'compared', 'explained'])
      expect(report).not.toContain(said);
  });
});
