/**
 * Checks that the timeline's initial view of a failure shows the time, the nodes and the evidence of the violation. The
 * expected values come from a run on Node.js, which `test/simulation/evidence.test.ts` checks against the trace.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { PageTrace } from '../../scenarios/cli/output/pageTrace.ts';
import { savedRunText } from '../../scenarios/index.ts';
import { withRecordedOverlaps } from '../../sim/fault/holds.ts';
import { withRecordedGenerator } from '../../sim/fault/random/generatorVersion.ts';
import { type RunReport, runScenario } from '../../sim/index.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { useHashPage } from '../support/hashInPage.ts';
import { describeInChromium } from '../support/inChromium.ts';
import { labelProblems, labelProblemsAtAllSizes } from '../support/labelProblems.ts';
import { IS_NIGHTLY, fewerInCi } from '../support/tiers.ts';
import { shrunkFailure } from '../tools/mutants/shrunkFailure.ts';
import { MUTANTS } from '../tools/mutants/table.ts';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { faultlineAt } from '../support/inProcess.ts';

/** Returns the texts of the elements that are fully visible without scrolling. Runs in the browser. */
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

const SCRIPT = `const { simulate } = require('module').createRequire(process.argv[2])('faultline/test');
simulate({ deployment: 'sentinel', seeds: 1, saveTo: '.' }, async (sim) => {
  await sim.node('n1').call('AUTH', 'Xk29-long-1').catch(() => sim.node('n1').call('SET', 'other', 'Xk29-long-1'));
  await sim.partition('primary');
  await sim.wait('failover');
  require('assert').deepEqual(await sim.node('primary').call('GET', 'k'), { password: 'Xk29-long-2' });
});`;

describeInChromium('the first view of a failure', () => {
  const { page, errors } = useHashPage();
  const file = join(mkdtempSync(join(tmpdir(), 'faultline-failures-')), 'failure.json');
  afterAll(() => rmSync(dirname(file), { recursive: true }));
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

  test.each(fewerInCi(MUTANTS, { every: 11 }))(
    'a failure caused by the injected bug $bug opens with its violation on screen',
    async (mutant) => {
      const { own, bug, caughtBy } = mutant;
      // Shrink less with custom workloads, because each of their runs takes seconds.
      const saved = shrunkFailure(mutant, IS_NIGHTLY && own === undefined ? 60 : 6);
      const trace = new PageTrace(saved.scenario, saved.seed);
      const report = runScenario(saved.scenario, saved.seed, { ...own, bugs: [bug], sink: trace });
      const text = own === undefined ? savedRunText(saved) : trace.text(bug, saved, report);
      await open('?lang=en');
      writeFileSync(file, text);
      await page().setInputFiles('input[type=file]', file);
      await expectViolation(report, caughtBy);
      if (own !== undefined) return;
      await page().waitForURL(/evidence=/);
      await page().reload();
      await expectViolation(report, caughtBy);
    },
  );

  test('a failed test opens at its assertion, with its steps, their source lines and its last reply', async () => {
    const folder = dirname(file);
    writeFileSync(join(folder, 'failover.cjs'), SCRIPT);
    spawnSync(process.execPath, ['failover.cjs', join(packageRoot(), 'package.json')], {
      cwd: folder,
      env: { ...process.env, REDIS_PASSWORD: 'Xk29-long-1' },
    });
    rmSync(join(folder, 'failover.cjs'));
    await faultlineAt({ cwd: folder }, 'replay', 'sentinel-seed-1.json', '--html', 'test.html');
    const served = page().url();
    await open(`${pathToFileURL(join(folder, 'test.html')).href}?lang=en`);
    await page().waitForSelector('#range [data-list]');
    expect(await seen('#verdict .loss:first-child, .labels .violation')).toEqual([
      'the test failed',
      'The test failed',
    ]);
    expect((await seen('.evidence li')).join('\n')).toMatch(
      /partitionfailover.cjs:4await sim.partition.*GET k.*\(nil\).*fails here.failover.cjs:6require/s,
    );
    expect(await seen('.labels span')).toContain("await sim.wait('failover');");
    expect([...errors, ...(await labelProblems(page()))]).toEqual([]);
    await page().keyboard.type('/AUTH\n');
    expect(await page().textContent('.results:has(li)')).toContain('AUTH redacted');
    expect(await page().evaluate<boolean>(`document.body.textContent.includes('Xk29-l')`)).toBe(false);
    await open(new URL('/', served).href);
  });

  test('an old link to a run with an invalid cluster election still shows the two vote messages involved', async () => {
    await open('?lang=en&scenario=cluster/random&seed=101386');
    const scenario = withRecordedOverlaps(withRecordedGenerator(resolvedScenario('cluster/random'), 1), undefined);
    await expectViolation(runScenario(scenario, 101_386), 'elected-by-majority');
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
