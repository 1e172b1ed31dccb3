/**
 * Each example of `scenarios/examples` passes alone, under `faultline up sentinel`, and unchanged on real Redis.
 *
 * @module-tag nightly
 */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { EXAMPLES, hasToolchain, runInCopy } from '../support/examples.ts';
import { COMMAND } from '../support/programs.ts';
import { withRealShape } from '../support/realShapes.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { reportMissing } from '../support/requireTool.ts';

describe.each(EXAMPLES)('the example $folder', (example) => {
  const { folder, command } = example;
  const source = join(packageRoot(), 'scenarios/examples', folder);
  if (!hasToolchain(example)) {
    reportMissing(`${command[0]}: see .ci/install`);
    return;
  }

  it("the example project's tests pass when they start their own simulated deployment", async () => {
    const { status, output } = await runInCopy(source, command);
    expect(status, output).toBe(0);
  });

  it("the example project's tests pass under faultline up, which reports two acknowledged writes", async () => {
    const { status, output } = await runInCopy(source, [process.execPath, COMMAND, 'up', 'sentinel', '--', ...command]);
    expect(status, output).toBe(0);
    expect(output).toContain('n1 is killed.');
    expect(output).toMatch(/No acknowledged write was lost\..* 2 writes acknowledged/s);
  });

  requireRedis(() => {
    it("the example project's tests pass on real Redis", { tags: 'nightly' }, () =>
      withRealShape('sentinel', async (variables, injected) => {
        const { status, output } = await runInCopy(source, command, variables);
        expect(status, output).toBe(0);
        expect(injected).toEqual(['kill']);
      }),
    );
  });
});
