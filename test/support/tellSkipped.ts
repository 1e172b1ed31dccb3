/** Vitest's global setup of a whole run: one line says what the run leaves out, and why. */
import type { TestProject } from 'vitest/node';
import { missingTools, toInstall } from './tools.ts';

export const setup = ({ vitest }: TestProject): void => {
  const isWhole = vitest.projects.some(({ name }) => name !== 'quick');
  const skipped = [
    ...(isWhole ? [] : ['real Redis, browsers, oracles and most whole runs (npm run test:slow)']),
    ...(missingTools.length === 0 || process.env['CI'] !== undefined
      ? []
      : [`what needs ${missingTools.join(', ')}, not installed here (${toInstall(missingTools)})`]),
  ];
  if (skipped.length > 0) process.stdout.write(`Skipped: ${skipped.join('; ')}\n`);
};
