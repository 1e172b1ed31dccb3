/** Tests the layout of a run's page on a phone, and the words and marks of its header, lanes and ledger. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { scenarioOfCell } from '../../scenarios/catalog/quorum/cellRun.ts';
import { useHashPage } from '../support/hashInPage.ts';
import { describeInChromium } from '../support/inChromium.ts';
import { labelProblems } from '../support/labelProblems.ts';
import { fewerInCi } from '../support/tiers.ts';

const PHONE = { width: 390, height: 720 };
const DESKTOP = { width: 1280, height: 800 };
const RUN = 'scenario=sentinel/primary-isolated&seed=1';

describeInChromium("a run's page", () => {
  const { page, errors } = useHashPage();
  const folder = mkdtempSync(join(tmpdir(), 'faultline-run-page-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const open = async (query: string, size = DESKTOP) => {
    await page().setViewportSize(size);
    await page().goto(new URL(`/?${query}`, page().url()).href);
  };
  const openScenario = async (scenario: object) => {
    await open('lang=en');
    writeFileSync(join(folder, 'scenario.json'), JSON.stringify(scenario));
    await page().setInputFiles('input[type=file]', join(folder, 'scenario.json'));
    await page().waitForSelector('#source:has-text("seed"):not(:has-text("minority"))');
    await page().waitForSelector('body:not([data-first]) #verdict .pill');
  };
  const expectRoom = async (selector: string, width: number, height: number) => {
    const box = await page().locator(selector).boundingBox();
    expect(box?.width, selector).toBeGreaterThan(width);
    expect(box?.height, selector).toBeGreaterThan(height);
    expect((box?.x ?? 0) + (box?.width ?? 0), selector).toBeLessThanOrEqual(PHONE.width);
  };

  describe.each(fewerInCi(['ko', 'en']))('on a phone, in the language %s', (language) => {
    test('a lesson in projector mode has its diagram above its narration', async () => {
      await open(`lang=${language}&lesson=one-failover&projector=1`, PHONE);
      await page().waitForSelector('#lesson .narration');
      await page().waitForSelector('#whiteboard .server');
      await expectRoom('#whiteboard', 330, 200);
      await expectRoom('#lesson .narration', 330, 40);
      expect([...errors, ...(await labelProblems(page()))]).toEqual([]);
    });

    test('a run in projector mode fills the screen with its diagram or its lanes', async () => {
      await open(`lang=${language}&${RUN}&projector=1`, PHONE);
      await page().waitForSelector('#verdict .pill', { state: 'attached' });
      await expectRoom('#whiteboard', 330, 400);
      expect(await labelProblems(page(), '#transport')).toEqual([]);
      await page().click('#switch-view');
      await expectRoom('#timeline', 330, 350);
    });

    test('a search leaves room for the lanes and for the matches', async () => {
      await open(`lang=${language}&${RUN}`, PHONE);
      await page().waitForSelector('#verdict .pill');
      await page().keyboard.type('/vote\n');
      await page().waitForSelector('[data-list=matches] li');
      await expectRoom('#timeline', 330, 160);
      await expectRoom('[data-list=matches] ol', 330, 90);
      expect(await labelProblems(page(), '#range')).toEqual([]);
      await page().click('#range summary');
      await page().waitForSelector('#verdict .pill');
    });
  });

  test('the ledger can list every lost write', async () => {
    await open(`lang=en&${RUN}`);
    const lost = parseInt((await page().textContent('#verdict .pill')) ?? '');
    await page().locator('summary:text-is("Write ledger")').click();
    const rows = page().locator('.losses tbody tr');
    expect(await rows.count()).toBeLessThan(lost);
    await page()
      .getByRole('button', { name: /^List the other \d+$/ })
      .click();
    expect(await rows.count()).toBe(lost);
    expect(await rows.nth(100).locator(':focus').count()).toBe(1);
  });

  test('the run of a cell of the quorum table is titled in words', async () => {
    await openScenario(scenarioOfCell({ sentinels: 5, quorum: 3, failed: 3 }, 1));
    expect(await page().textContent('#sentence')).toBe('5 sentinels, quorum 3: the primary fails with 3 of them');
    expect(await page().innerText('#top')).not.toContain('quorum/');
  });

  test("a client's lane shows the errors that it gets before any fault", async () => {
    const directives = [['min-replicas-to-write', '1']];
    const processes = [
      { name: 'n1', directives },
      { name: 'n2', follows: 'n1' },
    ];
    await openScenario({ name: 'strict', topology: { processes }, durationMs: 12_000, settlingMs: 2000, plan: [] });
    await page().waitForSelector('.labels span:text-is("waiting or errors")');
  });
});
