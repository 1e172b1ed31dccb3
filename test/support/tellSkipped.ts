/** Vitest's global setup of a whole run: one line says what the run leaves out, and why. */
import type { TestProject } from 'vitest/node';
import { missingTools, toInstall } from './tools.ts';

export const setup = ({ vitest }: TestProject): void => {
  const isWhole = vitest.projects.some(({ name }) => name.endsWith('-slow'));
  const skipped = [
    ...(isWhole
      ? []
      : ['most tests of the command, the browser and real Redis, and the longer simulations (npm run test:slow)']),
    ...(missingTools.length === 0 || process.env['CI'] !== undefined
      ? []
      : [`what needs ${missingTools.join(', ')}, not installed here (${toInstall(missingTools)})`]),
  ];
  if (skipped.length > 0) process.stdout.write(`Skipped: ${skipped.join('; ')}\n`);
};
