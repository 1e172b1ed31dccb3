/**
 * Plays each lesson from start to end in a real browser. The outcome stays hidden until the question is answered, the
 * comparison run B is simulated, the metrics match the lesson's claims, and progress is remembered. Needs `dist/page`
 * (npm run build) and Chromium.
 */
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { lessons, resolve } from '../../scenarios/index.ts';
import type { Lesson, LessonClaim } from '../../scenarios/index.ts';
import { stagedScenario } from '../../scenarios/catalog/lessons/lesson.ts';
import { runScenario } from '../../sim/index.ts';
import { readSeedFile } from '../support/lessonRuns.ts';
import { describeInChromium, launchChromium } from '../support/inChromium.ts';
import { type PageServer, servePage } from '../support/pageServer.ts';
import { fewerInCi } from '../support/tiers.ts';

/** The globals that the web UI exposes to tests. `viz/main.ts` has its own declaration of them. */
interface PageGlobals {
  readonly faultline: { readonly current: { readonly report: { readonly traceHash: string } } };
}

/** Returns whether a displayed metric, such as `1,234`, `4.9 s` or `n2`, satisfies the lesson's claim. */
const holds = (shown: string, { min, max, is }: Omit<LessonClaim, 'figure'>, isMs: boolean): boolean => {
  if (is !== undefined) return shown === is;
  if (shown === 'under 1 ms') return max === 0;
  const value = Number.parseFloat(shown.replaceAll(',', '')) * (shown.includes(' s') ? 1000 : 1);
  // The table rounds to a tenth of a second.
  const slack = isMs ? 50 : 0;
  return value + slack >= (min ?? 0) && (max === undefined || value - slack <= max);
};

describeInChromium('lessons in the browser', () => {
  let server: PageServer;
  let browser: Browser;
  let context: BrowserContext;
  let page: Page;
  const errors: string[] = [];

  beforeAll(async () => {
    server = await servePage();
    browser = await launchChromium();
    context = await browser.newContext({ reducedMotion: 'reduce', locale: 'en-GB' });
    page = await context.newPage();
    page.on('pageerror', (error) => errors.push(error.message));
  });

  afterAll(async () => {
    await browser.close();
    server.close();
  });

  const open = async (query: string): Promise<void> => {
    await page.goto(`${server.address}?${query}`);
    await page.waitForSelector('body[data-lesson=open]');
  };

  const goOn = async (): Promise<void> => {
    await page.focus('.moves button.primary');
    await page.keyboard.press('Enter');
  };

  const goTo = async (kind: string): Promise<void> => {
    while ((await page.getAttribute('.places [aria-current]', 'data-kind')) !== kind) await goOn();
  };

  /** Goes to the lesson's question, answers it and continues to the comparison, using only the keyboard. */
  const take = async ({ prediction }: Lesson, answer: string): Promise<void> => {
    await goTo('question');
    expect(await page.getAttribute('body', 'data-covered')).toBe('');
    expect(await page.locator('.places button:disabled').count()).toBeGreaterThan(1);
    expect(await page.isVisible('#ledger')).toBe(false);
    const options = await page
      .locator('.prediction input')
      .evaluateAll((found) => found.map((one) => one.getAttribute('value')));
    expect(new Set(options)).toEqual(new Set(prediction.options));
    await page.focus('.prediction input');
    await page.keyboard.press(' ');
    for (let down = options.indexOf(answer); down > 0; down--) await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.waitForSelector('.verdict');
    expect(await page.getAttribute('body', 'data-covered')).toBeNull();
    await goTo('compare');
    await page.waitForSelector('.conclusion');
  };

  test.each(fewerInCi(lessons.map((lesson) => [lesson.name, lesson] as const)))(
    'lesson %s can be completed, and its table comparing two runs shows the values that the lesson states',
    async (name, lesson) => {
      await open(`lesson=${name}&lang=en`);
      expect(await page.evaluate(() => (globalThis as unknown as PageGlobals).faultline.current.report.traceHash)).toBe(
        runScenario(resolve(stagedScenario(lesson), readSeedFile), lesson.seed).traceHash,
      );
      await take(lesson, lesson.prediction.answer);
      const rows = await page
        .locator('.narration tbody tr')
        .evaluateAll((found) => found.map((row) => [...row.children].map((cell) => cell.textContent)));
      const counts = rows.filter(([title]) => !/writes fail|OK, but lost/.test(title ?? ''));
      expect(counts).toHaveLength(lesson.comparisons.filter(({ figure }) => figure !== 'unavailable').length);
      lesson.comparisons.forEach(({ figure, a, b }) => {
        const row = figure === 'unavailable' ? rows.find(([title]) => title?.endsWith('writes fail')) : counts.shift();
        const [title, left = '', right = ''] = row ?? [];
        expect(holds(left, a, figure === 'unavailable'), `${title}: A shows ${left}`).toBe(true);
        expect(holds(right, b, figure === 'unavailable'), `${title}: B shows ${right}`).toBe(true);
      });
      expect(await page.locator('#picture .one-stage .board').count()).toBe(2);
      await goOn();
      await page.waitForSelector('[data-grade=open]');
      expect(errors).toEqual([]);
    },
  );

  test("a lesson's diagram shows the servers at the time of the question, and both compared runs at the moment that their captions describe", async () => {
    await open('lesson=which-replica&lang=en');
    await page.click('.places button:text-is("Question")');
    expect(await page.getAttribute('#whiteboard [data-name=n1]', 'class')).toContain('dead');
    await open('lesson=one-write&lang=en');
    await take(lessons[0] as Lesson, 'gone');
    const held = (side: number) => page.locator('#picture .one-stage').nth(side).locator('.datum.held');
    await held(1).waitFor();
    expect([await held(0).count(), await held(1).textContent()]).toEqual([0, 'x = 5']);
    const captions = page.locator('.described:visible');
    expect(await captions.allInnerTexts()).toEqual([
      'n1 is back, and it is empty.',
      'n1 is back with x\u00a0=\u00a05.',
    ]);
    await page.click('#play');
    await captions.first().waitFor({ state: 'detached' });
  });

  test("a student can inject a fault in the lesson's diagram and gets a grade for it", async () => {
    await open('lesson=one-write&lang=en');
    await take(lessons[0] as Lesson, 'gone');
    await goOn();
    const act = async (action: string, grade: string): Promise<void> => {
      await page.waitForSelector('[data-grade=open]');
      await page.press('#whiteboard [data-name=n1]', 'Enter');
      await page.getByRole('menuitem', { name: action, exact: true }).click();
      await page.waitForSelector(`[data-grade=${grade}]`);
    };
    await act('Pause', 'missed');
    await page.getByRole('button', { name: 'Start again' }).click();
    await act('Restart', 'solved');
    expect(errors).toEqual([]);
  });

  test('completed lessons are remembered across languages, and a wrong prediction is corrected', async () => {
    const [lesson] = lessons as [Lesson];
    await open(`lesson=${lesson.name}&lang=ko`);
    expect(await page.getAttribute('html', 'lang')).toBe('ko');
    expect(await page.textContent('.lesson-list .done')).toContain(
      `${lessons.length}개 중 ${fewerInCi(lessons).length}개 완료`,
    );
    const wrong = lesson.prediction.options.find((option) => option !== lesson.prediction.answer) ?? '';
    await goTo('question');
    await page.check(`.prediction input[value="${wrong}"]`);
    await page.click('.moves button.primary');
    expect(await page.textContent('.verdict')).toContain('정답');
    expect(await page.getAttribute('.lesson-list a >> nth=0', 'href')).toContain('lang=ko');
  });
});
