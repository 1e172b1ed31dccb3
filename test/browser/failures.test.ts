/**
 * Checks that the timeline's initial view of a failure shows the time, the nodes and the evidence of the violation. The
 * expected values come from a run on Node.js, which `test/simulation/evidence.test.ts` checks against the trace.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { simulate } from '../../scenarios/api/test.ts';
import { PageTrace } from '../../scenarios/cli/output/pageTrace.ts';
import { savedRunText } from '../../scenarios/index.ts';
import { type RunReport, runScenario } from '../../sim/index.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { useHashPage } from '../support/hashInPage.ts';
import { describeInChromium } from '../support/inChromium.ts';
import { labelProblems, labelProblemsAtAllSizes } from '../support/labelProblems.ts';
import { PLANTED, plantedScript } from '../support/plantedScripts.ts';
import { IS_NIGHTLY, fewerInCi } from '../support/tiers.ts';
import { shrunkFailure } from '../tools/mutants/shrunkFailure.ts';
import { MUTANTS } from '../tools/mutants/table.ts';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { withRules } from '../../sim/fault/runRules.ts';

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
  let served = '';
  beforeAll(() => void (served = page().url()));
  const open = async (query: string) => {
    await page().setViewportSize({ width: 1440, height: 900 });
    await page().goto(new URL(query, served).href);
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

  test.each(fewerInCi(MUTANTS))(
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

  test('a failed test opens on its actions, with their source lines and replies', async () => {
    const folder = dirname(file);
    writeFileSync(join(folder, 'failover.cjs'), SCRIPT);
    spawnSync(process.execPath, ['failover.cjs', join(packageRoot(), 'package.json')], {
      cwd: folder,
      env: { ...process.env, REDIS_PASSWORD: 'Xk29-long-1' },
    });
    rmSync(join(folder, 'failover.cjs'));
    const recording = readdirSync(folder).find((name) => /^failover-\w+-seed-1\.json$/.test(name)) ?? '';
    await faultlineAt({ cwd: folder }, 'replay', recording, '--html', 'test.html');
    await open(`${pathToFileURL(join(folder, 'test.html')).href}?lang=en`);
    await page().waitForSelector('#range [data-list]');
    expect([await page().title(), await seen('#sentence')]).toEqual(['Faultline: failover.cjs', ['failover.cjs']]);
    expect(await seen('#verdict .loss:first-child, .labels .violation')).toEqual([
      'the test failed',
      'The test failed',
    ]);
    expect((await seen('.evidence li')).join('\n')).toMatch(
      /failover.cjs:4A network split.*failover.cjs:6GET k → \(nil\).*failurefailover.cjs:6Expected values/s,
    );
    expect([...errors, ...(await labelProblems(page()))]).toEqual([]);
    await page().keyboard.type('/AUTH\n');
    expect(await page().textContent('[data-list=matches]:has(li)')).toContain('AUTH redacted');
    expect(await page().evaluate<boolean>(`document.body.textContent.includes('Xk29-l')`)).toBe(false);
  });

  /** Runs the command with `--html`, opens the page, and returns the exit status. */
  const openReport = async (...args: string[]) => {
    const folder = dirname(file);
    const { status } = await faultlineAt({ cwd: folder }, ...args, '--html', 'report.html');
    await open(`${pathToFileURL(join(folder, 'report.html')).href}?lang=en`);
    await page().waitForSelector('#verdict .pill');
    return status;
  };

  const openPlanted = async (name: (typeof PLANTED)[number], folder: string) => {
    const { body, options } = plantedScript(name, 4);
    const saveTo = join(dirname(file), folder);
    await expect(simulate({ ...options, saveTo }, body)).rejects.toThrow('an unrelated failure');
    await openReport('replay', join(saveTo, readdirSync(saveTo)[0] ?? ''));
  };

  // `test/scripts/actions.test.ts` checks the marks of all anomalies without a browser.
  test.each(IS_NIGHTLY ? PLANTED : (['a lost write', 'an unsent command'] as const))(
    'the anomaly "%s" is on the first screen, with its lanes, and its badge leads to it',
    async (name) => {
      const { marks } = plantedScript(name, 4);
      await openPlanted(name, name);
      await page().waitForSelector('#range [data-list]');
      const [rows, lanes] = [await seen('.actions li.marked'), await seen('.names .lane')];
      for (const mark of marks) {
        const row = rows.find((text) => text.includes(mark.replace(/^\S+ /, '')));
        const route = row?.includes('Not sent') ? ['test'] : /(\w+) → (main|copy)/.exec(row ?? '')?.slice(1);
        expect(lanes).toEqual(expect.arrayContaining(route ?? [mark]));
      }
      expect(await seen('.actions li.failure')).toEqual([expect.stringContaining('an unrelated failure')]);
      expect(await page().locator('.actions ol button[tabindex="0"]').count()).toBe(1);
      await page().click('#verdict .pill:nth-child(2)');
      await page().waitForSelector('.actions .marked [aria-current]:focus');
      if (name === 'a lost write') {
        await page().click('h1');
        await page().keyboard.press('l');
        await page().waitForSelector('.actions [data-marks~=lost]:focus');
      }
      await page().click('.actions li.gap button');
      await page().keyboard.press('Enter');
      await page().waitForSelector('.labels .badge:text-is("•")');
      await page().click('#all');
      expect(await page().innerText('body')).not.toMatch(/writes fail|Downtime begins/i);
      expect(errors).toEqual([]);
    },
  );

  test('a failed test has one tab and lists its own traffic, and other panels appear when they are used', async () => {
    await openPlanted('a stale read', 'controls');
    const messages = page().locator('[data-list=messages] li');
    await messages.first().waitFor();
    expect(await page().locator('[role=tab]:visible').allTextContents()).toEqual(['Explanation']);
    expect((await messages.allTextContents()).join()).not.toMatch(/REPLCONF/i);
    await page().getByLabel('Only the application’s traffic').uncheck();
    await messages
      .filter({ hasText: /REPLCONF/i })
      .first()
      .waitFor();
    await page().click('#open-filter');
    await page().getByLabel('replication', { exact: true }).uncheck();
    await messages
      .filter({ hasText: /REPLCONF/i })
      .first()
      .waitFor({ state: 'detached' });
    await page().click('.names .lane:text-is("main")');
    await page().click('#tab-story');
    expect(await page().locator('[role=tab]:visible').allTextContents()).toEqual(['Explanation', 'Inspect']);
    expect(errors).toEqual([]);
  });

  test('a lost reply is marked in the list, in its details, on the lanes and in a search', async () => {
    await openPlanted('a retry', 'marks');
    const marked = page().locator('[data-list=messages] li:has(.miss)');
    await marked.waitFor();
    expect(await marked.allTextContents()).toEqual([expect.stringMatching(/main ✕ test \(integer\) 4 not received$/)]);
    expect(await page().innerText('#timeline')).not.toContain('replyLost');
    await marked.locator('button').click();
    await page().waitForSelector('.labels .message:text-is("✕ (integer) 4")');
    expect(await page().textContent('p.why')).toMatch(
      /^\(integer\) 4 from main was never received by test; it was sent/,
    );
    expect(await page().innerText('#dock')).not.toMatch(/undefined|matched no target/);
    await page().fill('[type=search][list]', 'never received by test');
    await page().keyboard.press('Enter');
    await page().waitForSelector('[data-list=matches] li:has-text("(integer) 4")');
    expect(errors).toEqual([]);
  });

  test('a failure of a sweep shows the table of its outages, with markup in an error as text', async () => {
    const saveTo = join(dirname(file), 'outages');
    const swept = simulate({ deployment: 'standalone', saveTo }, async (sim) => {
      const { host, port } = sim.nodes[0] ?? expect.fail();
      const read = () =>
        new Promise((resolve, reject) => {
          const socket = connect(port, host).on('error', () => reject(new Error('<b>refused</b>')));
          socket.on('data', (reply) => resolve(socket.end() && reply)).write('*2\r\n$3\r\nGET\r\n$1\r\nk\r\n');
        });
      await sim.everyFault(read, { kinds: ['down'], optional: true });
    });
    await expect(swept).rejects.toThrow('<b>refused</b>');
    await openReport('replay', join(saveTo, readdirSync(saveTo)[0] ?? ''));
    await page().waitForSelector('.actions .outages');
    expect((await page().locator('.outages tr').allInnerTexts()).map((row) => row.split('\t', 2))).toEqual([
      ['Outage', 'The caller got'],
      ['down', 'an error: <b>refused</b>'],
    ]);
    expect(errors).toEqual([]);
  });

  test("an HTML report is titled with its test's name, and its logo leads back to the report", async ({ task }) => {
    await openPlanted('a lost reply', 'title');
    await Promise.all([page().waitForEvent('load'), page().click('#home')]);
    await page().waitForSelector('.actions li.failure');
    expect(new URL(page().url()).pathname).toMatch(/report\.html$/);
    expect(await page().textContent('#sentence')).toContain(task.name);
  });

  test("on a phone, the row of the failure does not cover a test's other actions", { tags: 'nightly' }, async () => {
    await openPlanted('a lost write', 'phone');
    await page().setViewportSize({ width: 390, height: 720 });
    const [before, failure] = await page()
      .locator('.actions ol li:nth-last-child(-n+2)')
      .evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().toJSON() as DOMRect));
    expect(failure?.top).toBeGreaterThanOrEqual((before?.bottom ?? Infinity) - 1);
    expect(await page().locator('#play').isVisible()).toBe(false);
  });

  const scenarioFile = (name: string, more: object): string => {
    const processes = [{ name: 'n1' }, { name: 'n2', follows: 'n1' }, { name: 's1', kind: 'sentinel' }];
    const scenario = {
      name,
      topology: { processes, watch: { downAfterMs: 5000 } },
      durationMs: 20_000,
      settlingMs: 20_000,
    };
    const plan = [{ when: { atMs: 12_000 }, do: 'kill', target: 'n1' }];
    writeFileSync(join(dirname(file), `${name}.json`), JSON.stringify({ ...scenario, plan, ...more }));
    return `${name}.json`;
  };
  const moduleFile = (text: string): string => {
    writeFileSync(join(dirname(file), 'own.mjs'), text);
    return 'own.mjs';
  };

  test.each<[string, () => string[], RegExp | null]>([
    ['nothing', () => [scenarioFile('fine', {}), '--require', 'rto<=30s'], null],
    ['a required RTO', () => [scenarioFile('rto', {}), '--require', 'rto<=2s'], /^Downtime \d\.\d s, limit 2\.0 s$/],
    ['a required RPO', () => ['sentinel/minority-primary', '--require', 'lost<=0%'], /^The run failed$/],
    ['a bound on downtime', () => [scenarioFile('slow', { expects: { downtimeMs: { max: 1000 } } })], /limit 1\.0 s$/],
    ['a lower bound', () => [scenarioFile('few', { expects: { failovers: { min: 3 } } })], /1, at least 3 expected$/],
    [
      'a step without a target',
      () => [scenarioFile('missed', { plan: [{ when: { atMs: 1 }, do: 'kill', target: 'replica 3' }] })],
      /^The run failed$/,
    ],
    [
      'a property',
      () => [scenarioFile('own', {}), '--property', moduleFile('export const property = () => false;')],
      /^Your own code/,
    ],
  ])('the page and the exit status agree if %s fails', async (_, args, heading) => {
    const status = await openReport('run', ...args());
    expect(status).toBe(heading === null ? 0 : 1);
    if (heading === null) return expect(await page().locator('#verdict .loss, .evidence').count()).toBe(0);
    await page().waitForSelector('.evidence h2');
    expect(await seen('.evidence h2')).toEqual([expect.stringMatching(heading)]);
    expect(await seen('#verdict .loss:first-child')).toHaveLength(1);
    expect(await seen('#verdict .good')).toEqual([]);
  });

  test('an old link to a run with an invalid cluster election still shows the two vote messages involved', async () => {
    await open('?lang=en&scenario=cluster/random&seed=101386');
    const scenario = withRules(resolvedScenario('cluster/random'), {
      timers: 'spread',
      overlaps: 'linked',
      generator: 1,
    });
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
