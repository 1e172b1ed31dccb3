/**
 * Tests that the address always opens what is on the screen. Generated sequences of actions run in Chromium and in
 * Firefox, and must end in the state that `HistoryModel` predicts. To make actions overlap regardless of the machine's
 * speed, the test withholds the worker's responses. It uses Puppeteer, since Playwright cannot drive Debian's Firefox.
 */
import * as fc from 'fast-check';
import { type Browser, type LaunchOptions, type Page, launch } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { FIREFOX, FIREFOX_PREFERENCES } from '../support/firefox.ts';
import { type Action, HistoryModel } from '../support/historyModel.ts';
import { CHROMIUM, CHROMIUM_FLAGS } from '../support/inChromium.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';
import { requireTool } from '../support/requireTool.ts';
import { fewerInCi } from '../support/tiers.ts';

const SCENARIOS = ['replication/primary-killed', 'replication/link-cut'] as const;

/** The script that withholds the worker's responses while `held` is set. The setting survives a reload. */
const HOLD = `<script>
const withheld = [];
const listen = Worker.prototype.addEventListener;
Worker.prototype.addEventListener = function (name, listener) {
  listen.call(this, name, (event) => (sessionStorage.held ? withheld.push(() => listener(event)) : listener(event)));
};
window.release = () => {
  delete sessionStorage.held;
  for (const deliver of withheld.splice(0)) deliver();
};
addEventListener('unhandledrejection', ({ reason }) => (sessionStorage.error = reason));
addEventListener('error', ({ error }) => error && (sessionStorage.error = error));
</script>`;

/** An expression for what the screen and the address show. */
const STATE = `(() => {
  const { report } = window.faultline?.current ?? {};
  const forks = [...document.querySelectorAll('.fork')];
  const indexOf = (fork) => fork.querySelector('b').textContent.charCodeAt(0) - 65;
  const parentOf = (fork) => fork.closest('ul').closest('li')?.querySelector('.fork');
  const query = new URLSearchParams(location.search);
  return {
    scenario: report?.scenario,
    parents: forks.toSorted((a, b) => indexOf(a) - indexOf(b)).map((fork) => parentOf(fork) ? indexOf(parentOf(fork)) : null),
    shown: forks.filter((fork) => fork.ariaCurrent).map(indexOf)[0],
    isCovered: document.querySelector('#explore').open,
    isLoading: !document.querySelector('#loading').hidden,
    isInAddress: query.get('hash') === report?.traceHash && Number(query.get('shown')) === forks.filter((fork) => fork.ariaCurrent).map(indexOf)[0],
    isMismatch: document.querySelector('#status').textContent.includes('different version'),
    error: sessionStorage.error ?? null,
  };
})()`;

const press = (key: string) =>
  `document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '${key}', bubbles: true }))`;
const traverse = (by: number) =>
  `new Promise((done) => { addEventListener('popstate', () => done(), { once: true }); history.go(${by}); })`;

const act = async (page: Page, action: Action, branches: number) => {
  switch (action.kind) {
    case 'open':
      await page.evaluate(`document.querySelector('#source').click()`);
      await page.waitForSelector('#explore .card');
      await page.evaluate(`document.querySelector('#explore input').value = '${action.scenario}';
        document.querySelector('#choice').dispatchEvent(new Event('input'))`);
      await page.evaluate(`document.querySelector('[data-scenario="${action.scenario}"]').click()`);
      return;
    case 'fork':
      await page.evaluate(`${press('Home')}; ${press('m')}; document.querySelector('.menu [role=menuitem]').click()`);
      return;
    case 'select':
      await page.evaluate(`[...document.querySelectorAll('.fork b')]
        .find(({ textContent }) => textContent === String.fromCharCode(65 + ${action.branch % branches})).click()`);
      return;
    case 'play':
      await page.evaluate(press(' '));
      return;
    case 'reload':
      await page.reload();
      await page.waitForFunction('window.faultline !== undefined');
      return;
    default:
      await page.evaluate(traverse(action.kind === 'back' ? -1 : 1));
  }
};

/** Waits until the web UI shows what the model predicts. A branch must keep the trace hash that it first had. */
const settle = async (page: Page, model: HistoryModel) => {
  await page.evaluate('release()');
  model.finish();
  const { scenario, branches, shown, isCovered } = model.entry;
  const parents = branches.map(({ parent }) => parent);
  const calm = { isLoading: false, isInAddress: true, isMismatch: false, error: null };
  await expect
    .poll(() => page.evaluate(STATE), { timeout: 60_000, interval: 25 })
    .toEqual({ scenario, parents, shown, isCovered, ...calm });
  const branch = branches[shown] ?? expect.unreachable();
  const traceHash = String(await page.evaluate('faultline.current.report.traceHash'));
  expect(traceHash).toBe((branch.traceHash ??= traceHash));
};

const action = fc.oneof(
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('open'), scenario: fc.constantFrom(...SCENARIOS) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('select'), branch: fc.nat(5) }) },
  {
    weight: 6,
    arbitrary: fc.record({ kind: fc.constantFrom('fork', 'fork', 'play', 'back', 'back', 'forward', 'reload') }),
  },
) as fc.Arbitrary<Action>;

interface Step {
  readonly action: Action;
  /** Whether the next action begins before this one has finished. */
  readonly isOverlapped: boolean;
}

const stepsOf = (...words: string[]): Step[] =>
  words.map((word) => ({
    action: { kind: word.replace('…', ''), scenario: SCENARIOS[1], branch: 0 } as Action,
    isOverlapped: word.endsWith('…'),
  }));

const EXAMPLES: [Step[]][] = [
  [stepsOf('fork', 'fork', 'open', 'back…', 'back')],
  [stepsOf('fork', 'open', 'fork', 'back…', 'forward', 'fork…', 'select')],
  [stepsOf('fork…', 'fork', 'fork…', 'open…', 'back…', 'back')],
];

const BROWSERS: Record<'chromium' | 'firefox-esr', LaunchOptions> = {
  chromium: { executablePath: CHROMIUM, args: [...CHROMIUM_FLAGS] },
  'firefox-esr': { browser: 'firefox', executablePath: FIREFOX, extraPrefsFirefox: FIREFOX_PREFERENCES },
};

describe.each(['chromium', 'firefox-esr'] as const)('the history in %s', (tool) =>
  requireTool(tool, () => {
    let server: PageServer;
    let browser: Browser;
    beforeAll(async () => {
      server = await servePage(undefined, (html) => html.replace('<head>', `<head>${HOLD}`));
      browser = await launch({ ...BROWSERS[tool], defaultViewport: { width: 1280, height: 800 } });
    });
    afterAll(async () => {
      await browser.close();
      server.close();
    });

    const follow = async (steps: readonly Step[]) => {
      const page = await browser.newPage();
      try {
        const model = new HistoryModel(SCENARIOS[0]);
        await page.goto(`${server.address}?lang=en&scenario=${SCENARIOS[0]}`);
        await settle(page, model);
        for (const step of [...steps, ...stepsOf('reload')]) {
          if (!model.begin(step.action)) continue;
          if (step.isOverlapped) await page.evaluate('sessionStorage.held = true');
          await act(page, step.action, model.entry.branches.length);
          if (!step.isOverlapped) await settle(page, model);
        }
      } finally {
        await page.close();
      }
    };

    test('any sequence of actions, also overlapping, ends as the model predicts', { timeout: 3_000_000 }, async () => {
      const steps = fc.array(fc.record({ action, isOverlapped: fc.boolean() }), { minLength: 6, maxLength: 12 });
      const examples = tool === 'chromium' ? EXAMPLES : fewerInCi(EXAMPLES);
      await fc.assert(fc.asyncProperty(steps, follow), {
        examples,
        numRuns: examples.length + fewerInCi(40, 0),
        // Each attempt to shrink would wait for a timeout, and the sequences are short.
        endOnFailure: true,
      });
    });
  }),
);
