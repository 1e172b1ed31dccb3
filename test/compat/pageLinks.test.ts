/** Opens links from earlier releases to a built-in lesson and to the quorum page in Chromium. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeInChromium } from '../support/inChromium.ts';
import { CORPUS, GENERATIONS } from './generations.ts';
import { type PageLink, withWebUi } from './pageLinks.ts';

const FILES = GENERATIONS.map((name) => `${name}/pages.json`).filter((file) => existsSync(join(CORPUS, file)));

describeInChromium('the web UI', () => {
  test.each(FILES)('the web UI still opens the links in %s', (file) =>
    withWebUi(async (page, address) => {
      const links = JSON.parse(readFileSync(join(CORPUS, file), 'utf8')) as readonly PageLink[];
      expect(links).not.toEqual([]);
      for (const { search, shows } of links) {
        await page.goto(`${address}${search}`);
        for (const selector of shows) await page.waitForSelector(selector, { state: 'attached' });
      }
    }),
  );
});
