/** Compares the "True or false?" page with `faultline claims`, and tests the claim shown above a run's story. */
import { afterEach, expect, test } from 'vitest';
import type { ClaimResult } from '../../scenarios/catalog/claims/claim.ts';
import { claims } from '../../scenarios/catalog/claims/index.ts';
import { accessibilityViolations } from '../support/axe.ts';
import { useHashPage } from '../support/hashInPage.ts';
import { describeInChromium } from '../support/inChromium.ts';
import { faultline } from '../support/inProcess.ts';
import { choose } from '../support/pagePanels.ts';
import { fewerInCi } from '../support/tiers.ts';

const VERDICTS = { holds: 'True', 'holds if': 'Only under a condition', refuted: 'False' };
/** The numbers of all claims. The first three are quick to run and cover the three verdicts. */
const NUMBERS = [...new Set([7, 21, 34, ...claims.map(({ n }) => n)])];

const fromCommand = async (n: number): Promise<ClaimResult> =>
  (JSON.parse((await faultline('claims', '--only', String(n), '--json')).out) as [ClaimResult])[0];

/** Normalises case and punctuation, because the web UI shows the CLI's clauses as full sentences. */
const wordsOf = (text: string | null): string => (text ?? '').toLowerCase().replace(/`|[.;](?= |$)/g, '');

describeInChromium('true or false', () => {
  const { page, errors } = useHashPage();
  const sees = (selector: string) => page().waitForSelector(selector, { timeout: 0 });
  const texts = (selector: string) => page().locator(selector).allTextContents();
  const open = async (query: string, language = 'en', width = 1280) => {
    await page().setViewportSize({ width, height: 720 });
    await page().emulateMedia({ reducedMotion: 'reduce', colorScheme: language === 'en' ? 'light' : 'dark' });
    await page().evaluate('sessionStorage.clear()');
    await page().goto(new URL(`?lang=${language}&${query}`, page().url()).href);
  };
  const guess = (ordinal: number, answer: boolean) => page().click(`#statement-${ordinal} [data-guess=${answer}]`);
  afterEach(() => expect(errors).toEqual([]));

  test.each(fewerInCi(NUMBERS))('the link to claim %i about Redis shows the same verdict as the CLI', async (n) => {
    await open(`page=claims&claim=${n}`);
    await sees(`#claim-${n}:focus`);
    const { statement, verdict, condition, cases } = await fromCommand(n);
    await sees(`#claim-${n} .pill`);
    expect(wordsOf(await page().textContent(`#claim-${n} h3`))).toBe(wordsOf(`${n}. ${statement}`));
    expect(await texts('#claims .pill')).toEqual([VERDICTS[verdict]]);
    expect(await texts('.claim-condition')).toEqual(condition === undefined ? [] : [`True if ${condition}.`]);
    expect((await texts('.claim-evidence')).map(wordsOf)).toEqual(cases.map(({ evidence }) => wordsOf(evidence)));
    for (const [index, { replay }] of cases.entries()) {
      const href = await page().locator('.claim-cases li').nth(index).locator('a').first().getAttribute('href');
      const query = new URL(href ?? '').searchParams;
      expect(replay).toContain(
        query.has('page')
          ? `quorum --only ${query.get('mode')}`
          : `run ${query.get('scenario')} --seed ${query.get('seed')}`,
      );
    }
  });

  test(
    'a statement of the quiz links to a table of its own size, and to a run that shows the same statement',
    { tags: 'nightly' },
    async () => {
      await open('page=claims&statement=15');
      await guess(15, true);
      await sees('#statement-15 .pill');
      expect(await texts('#statement-15 li a')).toEqual([3, 4].map((size) => `Open the table for ${size} primaries`));
      expect(await page().getAttribute('#statement-15 li a', 'href')).toContain('primaries=3');
      await guess(16, false);
      await page().click('#statement-16 li a', { timeout: 0 });
      await sees('#tested-claims .pill');
      expect(await texts('#tested-claims :is(summary, details > p > b, .pill)')).toEqual([
        'This run tests statement 16 of the quiz',
        expect.stringMatching(/^By default, the other shards/),
        'False',
      ]);
    },
  );

  test('the browser\'s Back button restores the true-or-false quiz and its score, and "Start again" clears it', async () => {
    await open('');
    await choose(page(), 'claims');
    expect(await texts('#claims .pill')).toEqual([]);
    await guess(4, false);
    await sees('#statement-4 .pill:text-is("False")');
    expect(await texts('#statement-4 li b')).toEqual(['Counterexample:']);
    expect(await page().locator('#claims h3:visible').count()).toBe(16);
    await page().click('#statement-4 .claim-cases a');
    await sees('#tested-claims .pill');
    await page().goBack();
    await sees('#statement-4:focus-within .pill');
    expect(await page().textContent('#claims-score')).toContain('1 of 1 right');
    await page().getByRole('button', { name: 'Start again' }).click();
    expect(await texts('#claims .pill')).toEqual([]);
    await page().keyboard.press('Escape');
    await page().waitForURL(({ search }) => search === '?lang=en');
  });

  test('a run that tests a claim about Redis displays that claim, which is hidden when another run is opened', async () => {
    await open('scenario=claims/offset-moves&seed=2');
    const { statement, evidence } = await fromCommand(7);
    await sees('#tested-claims:has(+ #story) .pill');
    const shown = wordsOf(await page().textContent('#tested-claims'));
    for (const part of [statement, 'True', evidence, 'with seed 1']) expect(shown).toContain(wordsOf(part));
    expect(await accessibilityViolations(page())).toEqual([]);
    await choose(page(), 'explore');
    await page().fill('#scenario', 'lessons/one-write');
    await page().keyboard.press('Enter');
    await page().waitForSelector('#tested-claims', { state: 'hidden', timeout: 0 });
  });

  test.each(
    fewerInCi([
      ['ko', 375],
      ['en', 1280],
    ] as const),
  )('in %s at %i px, the page is accessible and shows its progress', async (language, width) => {
    await open('page=claims&claim=nonsense', language, width);
    await guess(1, true);
    await sees('#statement-1 .pill');
    await page().click('#all-claims summary');
    await page().click('#claim-27 button');
    await sees('#claim-27 progress[value^="0."]');
    expect(await accessibilityViolations(page())).toEqual([]);
    expect(await page().$eval('#claims', (sheet) => sheet.scrollWidth - sheet.clientWidth)).toBe(0);
    expect(/(?:\b[a-z]+ ){4}/.test(await page().innerText('#claims'))).toBe(language === 'en');
  });

  test.each(['en', 'ko'])('in %s, the navigation links fit in one row on a phone', async (language) => {
    await open('', language, 375);
    await sees('#pages [data-choice=logs]');
    const tops = await page().$$eval('#pages a', (links) => links.map((link) => link.getBoundingClientRect().top));
    expect(new Set(tops).size).toBe(1);
  });

  test('the scenario search hides claims/ scenarios, and treats master and slave as primary and replica', async () => {
    await open('page=explore');
    await sees('#all-scenarios');
    const found = async (search: string) => {
      await page().fill('#scenario', search);
      return texts('#explore .card b');
    };
    expect(await found('claims/')).toEqual([]);
    for (const [term = '', ...others] of [
      ['primary', 'Master', 'masters', 'primaries', '마스터', '프라이머리'],
      ['replica', 'slave', 'slaves', '슬레이브', '레플리카', '복제본'],
      ['min-replicas-to-write', 'min-slaves-to-write'],
    ]) {
      const cards = await found(term);
      expect(cards).not.toEqual([]);
      for (const other of others) expect(await found(other), other).toEqual(cards);
    }
    expect(await found('프라이')).toEqual(await found('primary'));
  });
});
