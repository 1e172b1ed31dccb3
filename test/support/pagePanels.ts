/** Opens the web UI's panels as a user does: through their tab, or through the "More" menu. */
import type { Page } from 'playwright-core';

export const openPanel = async (page: Page, name: string): Promise<void> => {
  const tab = page.locator(`#tab-${name}`);
  if ((await tab.getAttribute('aria-selected')) === 'true') return;
  if (await tab.isVisible()) await tab.click();
  else await choose(page, name);
};

/** Clicks a page link in the header or under Learn, or an item of the "More" menu. */
export const choose = async (page: Page, name: string): Promise<void> => {
  if (name === 'quorum' || name === 'claims') {
    await choose(page, 'lessons');
    return page.click(`#lessons [data-choice="${name}"]`);
  }
  if ((await page.locator(`#pages [data-choice="${name}"]`).count()) === 0) await page.locator('.more summary').click();
  await page.locator(`#top [data-choice="${name}"]`).click();
};

export const showFullTimeline = async (page: Page): Promise<void> => {
  if ((await page.getAttribute('#full', 'aria-pressed')) !== 'true') await page.click('#full');
};

export const openFilter = async (page: Page): Promise<void> => {
  await choose(page, 'search');
  await page.click('#open-filter');
  await page.waitForSelector('#filter fieldset');
};
