/**
 * The oracle of the timeline: the first view of a failure has the time, the nodes and the evidence of its violation on
 * screen. What is expected comes from a run on Node.js, which `test/simulation/evidence.test.ts` holds against the trace.
 */
import { expect, test } from 'vitest';
import { PageTrace } from '../../scenarios/cli/output/pageTrace.ts';
import { savedRunText } from '../../scenarios/index.ts';
import { type RunReport, runScenario } from '../../sim/index.ts';
import { resolvedScenario } from '../simulation/resolved.ts';
import { useHashPage } from '../support/hashInPage.ts';
import { describeInChromium } from '../support/inChromium.ts';
import { labelProblems, labelProblemsAtAllSizes } from '../support/labelProblems.ts';
import { IS_NIGHTLY, fewerInCi } from '../support/tiers.ts';
import { shrunkFailure } from '../tools/mutants/shrunk.ts';
import { MUTANTS } from '../tools/mutants/table.ts';

/** Runs in the page: the texts of the elements that can be seen whole, without scrolling. */
const onScreen = (elements: Element[]) =>
  new Promise<string[]>((resolve) => {
    const observer = new IntersectionObserver((entries) =>
      resolve(
        entries
          .filter(({ intersectionRatio }) => intersectionRatio > 0.98)
          .map(({ target }) => target.textContent ?? ''),
      ),
    );
    for (const one of elements) observer.observe(one);
    if (elements.length === 0) resolve([]);
  });

describeInChromium('the first view of a failure', () => {
  const { page, errors } = useHashPage();
  const seen = (selector: string) => page().locator(selector).evaluateAll(onScreen);
  const open = async (query: string) => {
    await page().setViewportSize({ width: 1440, height: 900 });
    await page().goto(new URL(query, page().url()).href);
  };

  const expectViolation = async ({ verdicts }: RunReport, check: string) => {
    const { atMs = NaN, nodes = [], events = [] } = verdicts.find(({ name }) => name === check)?.violation ?? {};
    await page().waitForSelector('#timeline[data-detail=evidence]');
    await page().waitForSelector('#range [data-list]');
    expect(events.length).toBeGreaterThan(0);
    expect(Math.abs(parseFloat((await seen('#clock')).join()) - atMs / 1000)).toBeLessThan(0.051);
    expect(await seen('.labels .violation')).toEqual([`${check} violated`]);
    expect(await seen('#verdict .loss:first-child')).toEqual([expect.stringContaining('violated')]);
    expect((await seen('.axis .time')).length).toBeGreaterThan(0);
    const [lanes, items] = [await seen('.names .lane'), await seen('.evidence li')];
    expect(lanes).toEqual(expect.arrayContaining([...nodes]));
    expect(lanes.filter((name) => !items.join().includes(name))).toEqual([]);
    expect(items).toEqual(events.map(({ text }) => expect.stringContaining(text)));
    expect(await seen('.labels .badge')).toHaveLength(events.length);
    expect(await seen('.labels .message')).toHaveLength(items.filter((item) => item.includes('Message from')).length);
    expect([...errors, ...(await labelProblems(page()))]).toEqual([]);
  };

  test.each(fewerInCi(MUTANTS, { every: 6 }))('$bug', async (mutant) => {
    const { own, bug, caughtBy } = mutant;
    // A run of the custom workloads takes seconds.
    const saved = shrunkFailure(mutant, IS_NIGHTLY && own === undefined ? 60 : 6);
    const trace = new PageTrace(saved.scenario, saved.seed);
    const report = runScenario(saved.scenario, saved.seed, { ...own, bugs: [bug], sink: trace });
    const text = own === undefined ? savedRunText(saved) : trace.text(bug, saved, report);
    await open('?lang=en');
    await page().setInputFiles('input[type=file]', {
      name: 'failure.json',
      mimeType: 'text/plain',
      buffer: Buffer.from(text),
    });
    await expectViolation(report, caughtBy);
    if (own !== undefined) return;
    await page().waitForURL(/evidence=/);
    await page().reload();
    await expectViolation(report, caughtBy);
  });

  test('seed 101386 of cluster/random shows both votes, and search finds them', async () => {
    await open('?lang=en&scenario=cluster/random&seed=101386');
    await expectViolation(runScenario(resolvedScenario('cluster/random'), 101_386), 'elected-by-majority');
    expect(await seen('.names .lane')).toEqual(['n1', 'n5', 'n11']);
    expect(await seen('.labels .message')).toEqual(
      expect.arrayContaining(['FAILOVER_AUTH_ACK epoch=13', 'FAILOVER_AUTH_ACK epoch=15']),
    );
    expect((await seen('[data-list=logs] li')).join()).toContain('Failover election won');
    expect(await page().textContent('#story .loss')).toMatch(/^29\.1 s.*elected-by-majority/);
    expect(await labelProblemsAtAllSizes(page())).toEqual([]);
    for (const [query, answer] of [
      ['AUTH_ACK epoch=13 n11', /^1 \/ \d$/],
      ['AUTH_NACK', 'No matches.'],
    ] as const) {
      await page().click('h1');
      await page().keyboard.press('/');
      await page().keyboard.type(`${query}\n`);
      await page().locator('[role=search] [role=status]', { hasText: answer }).waitFor();
    }
  });
});
