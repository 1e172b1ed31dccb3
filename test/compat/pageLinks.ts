/** Links to a built-in lesson and to the quorum page, copied from the address bar of a real browser. */
import type { Page } from 'playwright-core';
import { launchChromium } from '../support/inChromium.ts';
import { servePage } from '../support/pageServer.ts';

export interface PageLink {
  /** The query string of the URL. */
  readonly search: string;
  /** CSS selectors that match once the link is open. */
  readonly shows: readonly string[];
}

const QUORUM_CHOICES: readonly Readonly<Record<string, string>>[] = [
  { mode: 'sentinel', sentinels: '5', quorum: '4' },
  { mode: 'cluster', primaries: '4', coverage: 'no' },
];

export const makePageLinks = async (page: Page, address: string): Promise<readonly PageLink[]> => {
  const links: PageLink[] = [];
  const copy = async (...shows: readonly string[]): Promise<void> => {
    for (const selector of shows) await page.waitForSelector(selector, { state: 'attached' });
    links.push({ search: new URL(page.url()).search, shows });
  };
  await page.goto(`${address}?lang=ko`);
  await page.click('[data-way=learn]');
  await page.click('#lessons a[href*=one-replica]');
  await copy('html[lang=ko] body[data-lesson=open]', '[data-name=n2]');
  for (const choices of QUORUM_CHOICES.map((values) => Object.entries(values))) {
    await page.goto(`${address}?lang=en`);
    await page.click('[data-way=quorum]');
    for (const [name, value] of choices) await page.selectOption(`#quorum [name=${name}]`, value);
    await copy(...choices.map(([name, value]) => `#quorum[open] [name=${name}] [value="${value}"]:checked`));
  }
  return links;
};

export const withWebUi = async <Result>(use: (page: Page, address: string) => Promise<Result>): Promise<Result> => {
  const [server, browser] = await Promise.all([servePage(), launchChromium()]);
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(120_000);
    return await use(page, server.address);
  } finally {
    await browser.close();
    server.close();
  }
};
