/** Opens links from earlier releases to a built-in lesson and to the quorum page in Chromium. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeInChromium } from '../support/inChromium.ts';
import { CORPUS, GENERATIONS } from './generations.ts';
import { type PageLink, withWebUi } from './pageLinks.ts';

const FILES = GENERATIONS.map((name) => join(CORPUS, name, 'pages.json')).filter((file) => existsSync(file));
/** Several releases have written the same links. */
const TEXTS = new Set(FILES.map((file) => readFileSync(file, 'utf8')));

describeInChromium('the web UI', () => {
  test('the web UI still opens the links of every release', () =>
    withWebUi(async (page, address) => {
      const links = [...TEXTS].flatMap((text) => JSON.parse(text) as readonly PageLink[]);
      expect(links).not.toEqual([]);
      for (const { search, shows } of links) {
        await page.goto(`${address}${search}`);
        for (const selector of shows) await page.waitForSelector(selector, { state: 'attached' });
      }
    }));
});
