/** Runs axe-core on a browser page, to check the WCAG rules that can be tested automatically. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from 'playwright-core';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const SEVERE_IMPACTS: readonly string[] = ['serious', 'critical'];

interface AxeGlobals {
  readonly axe: {
    run(
      root: Document,
      options: object,
    ): Promise<{
      readonly violations: readonly {
        readonly id: string;
        readonly impact: string;
        readonly nodes: readonly { readonly html: string }[];
      }[];
    }>;
  };
}

/** Returns one line for each serious or critical accessibility violation that axe finds. */
export const accessibilityViolations = async (page: Page): Promise<readonly string[]> => {
  await page.evaluate(AXE);
  const found = await page.evaluate(async () => {
    const globals = globalThis as unknown as AxeGlobals;
    return (await globals.axe.run(document, { resultTypes: ['violations'] })).violations;
  });
  return found
    .filter(({ impact }) => SEVERE_IMPACTS.includes(impact))
    .map(
      ({ id, impact, nodes }) =>
        `${impact} ${id}: ${nodes
          .slice(0, 3)
          .map(({ html }) => html.slice(0, 120))
          .join(' ')}`,
    );
};
