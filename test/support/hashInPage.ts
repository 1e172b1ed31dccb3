/** Runs a scenario in the web UI and in Node.js simultaneously, so that tests can compare the trace hashes. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll } from 'vitest';
import { hashOnNode } from './hashOnNode.ts';
import { launchChromium } from './inChromium.ts';
import { type PageServer, servePage } from './pageServer.ts';

/** The globals that the web UI exposes to tests. `viz/main.ts` has its own declaration of them. */
interface PageGlobals {
  readonly faultline: { run(scenario: string, seed: number): Promise<{ readonly traceHash: string }> };
}

export interface HashPage {
  readonly page: () => Page;
  readonly errors: readonly string[];
  /** Runs a scenario in the browser and in Node.js, and returns both trace hashes. */
  readonly hashes: (scenario: string, seed: number) => Promise<{ readonly inPage: string; readonly onNode: string }>;
}

/** Registers hooks that open the web UI before a suite's tests and close it afterwards. Call inside `describe`. */
export const useHashPage = (): HashPage => {
  let server: PageServer;
  let browser: Browser;
  let page: Page;
  const errors: string[] = [];
  beforeAll(async () => {
    server = await servePage();
    browser = await launchChromium();
    page = await browser.newPage();
    page.on('pageerror', (error) => errors.push(error.message));
    await page.goto(server.address);
    await page.waitForFunction(() => 'faultline' in window);
  });
  afterAll(async () => {
    await browser.close();
    server.close();
  });
  return {
    page: () => page,
    errors,
    hashes: async (scenario, seed) => {
      const asked = page.evaluate(
        async ({ name, number }) => {
          const { faultline } = globalThis as unknown as PageGlobals;
          return (await faultline.run(name, number)).traceHash;
        },
        { name: scenario, number: seed },
      );
      const onNode = hashOnNode(scenario, seed);
      return { inPage: await asked, onNode };
    },
  };
};
