/** Panels of the page, as people open them: by their tab, or by their name behind "More". */
import type { Page } from 'playwright-core';

export const openPanel = async (page: Page, name: string): Promise<void> => {
  const tab = page.locator(`#tab-${name}`);
  if ((await tab.getAttribute('aria-selected')) === 'true') return;
  if (await tab.isVisible()) await tab.click();
  else await choose(page, name);
};

/** A choice behind "More". */
export const choose = async (page: Page, name: string): Promise<void> => {
  await page.locator('.more summary').click();
  await page.locator(`.more [data-choice="${name}"]`).click();
};

/** Every lane with its marks, in the place of the bands. */
export const showEveryLane = async (page: Page): Promise<void> => {
  if ((await page.getAttribute('#every', 'aria-pressed')) !== 'true') await page.click('#every');
};
