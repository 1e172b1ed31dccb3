/** The gate in front of tests that need a program which is not the project's own. */
import { expect, it } from 'vitest';
import { type Tool, missingTools, toInstall } from './tools.ts';

/**
 * Registers tests that need this program. Without it a single test stands in their place, named with the command that
 * installs it: skipped on a workstation, failing in CI, where a skip would hide that nothing was compared.
 */
export const requireTool = (tool: Tool, tests: () => void): void => {
  if (!missingTools.includes(tool)) return tests();
  const needs = `needs ${tool}: ${toInstall([tool])}`;
  if (process.env['CI'] === undefined) it.skip(needs, () => {});
  else it(needs, () => expect.fail(`${tool} is missing`));
};
