/** Checks the examples in the installed package, and runs the pytest example under `npx faultline up sentinel`. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, test } from 'vitest';
import { PYTEST, hasToolchain, runInCopy } from '../support/examples.ts';
import { reportMissing } from '../support/requireTool.ts';

const PROJECT = inject('fromTarball');
const EXAMPLES = join(PROJECT, 'node_modules/faultline/scenarios/examples');

test('the package has the examples, without build output', () => {
  const entries = readdirSync(EXAMPLES, { recursive: true, withFileTypes: true });
  expect(entries.flatMap((entry) => (entry.isFile() ? [entry.name] : [])).sort()).toEqual([
    'FailoverTest.java',
    'aof-hole.json',
    'aof-misses-sync.json',
    'checked-then-taken.test.ts',
    'counted-twice.test.ts',
    'expiry-during-pause.json',
    'failover-never-ends.json',
    'failover_test.go',
    'go.mod',
    'go.sum',
    'hpersist-ignored.json',
    'job-done-twice.test.ts',
    'late-vote.json',
    'limit-without-expiry.test.ts',
    'lock-without-fencing.test.ts',
    'lost-message.test.ts',
    'lost-write.test.ts',
    'paused-replica-stalls.json',
    'pom.xml',
    'requirements.txt',
    'stale-read.test.ts',
    'takeover-replicated.json',
    'test_failover.py',
  ]);
});

if (hasToolchain(PYTEST)) {
  test('npx faultline up sentinel -- pytest passes a test that kills the primary', async () => {
    const command = ['npx', 'faultline', 'up', 'sentinel', '--', 'pytest'] as const;
    const { status, output } = await runInCopy(join(EXAMPLES, 'pytest'), command, {}, PROJECT);
    expect(status, output).toBe(0);
    expect(output).toContain('1 passed');
    expect(output).toContain('n1 is killed.');
  });
} else reportMissing('pytest: see .ci/install');
