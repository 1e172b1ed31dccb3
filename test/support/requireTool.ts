/** Registers tests that need an external program, or reports that the program is missing. */
import { expect, it } from 'vitest';
import { type Tool, missingTools, toInstall } from './tools.ts';

/**
 * Registers one test in place of those that need `what`. It is skipped on a workstation, and fails in CI, where a skip
 * would hide that nothing was compared.
 */
export const reportMissing = (what: string): void => {
  if (process.env['CI'] === undefined) it.skip(`needs ${what}`, () => {});
  else it(`needs ${what}`, () => expect.fail(`CI needs ${what}`));
};

/** Registers tests that need this program. */
export const requireTool = (tool: Tool, tests: () => void): void =>
  missingTools.includes(tool) ? reportMissing(`${tool}: ${toInstall([tool])}`) : tests();
