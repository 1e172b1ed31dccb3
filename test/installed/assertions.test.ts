/** Runs the checks of published assertion libraries in the folder `assertions`, as that folder's lock file has them. */
import { join } from 'node:path';
import { expect, inject, test } from 'vitest';
import { INSTALL_MS, installLocked, runNode } from './scriptRunners.ts';

test('everyFault tells the failed checks of assertion libraries from rejections', { timeout: INSTALL_MS }, async () => {
  const project = join(inject('fromTarball'), '../assertions');
  await installLocked('assertions', project);
  const { status, output } = runNode(project, ['checks.mjs']);
  expect(status, output).toBe(0);
});
