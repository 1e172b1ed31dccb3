/** Checks that `faultline up` counts the jobs of Celery and RQ as the applications themselves do. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { PYTEST, PYTHON_BIN, hasToolchain } from '../support/examples.ts';
import { COMMAND } from '../support/programs.ts';
import { reportMissing } from '../support/requireTool.ts';
import { fewerInCi } from '../support/tiers.ts';

const CASES = [
  ['celery', 'retry', { retried: 1 }],
  ['celery', 'resend', { runTwice: 1 }],
  ['celery', 'restart', { lost: 4 }],
  ['rq', 'retry', { retried: 1 }],
  ['rq', 'restart', { lost: 4 }],
  ['rq', 'rollback', { runTwice: 10 }],
] as const;

if (hasToolchain(PYTEST))
  test.each(fewerInCi(CASES, { every: 3 }))(
    "the reported %s job counts match the application's own after a %s",
    async (library, event, expected) => {
      const program = [join(PYTHON_BIN, 'python'), 'test/support/python/own_count.py', library, event];
      const { stdout, stderr } = await promisify(execFile)(
        process.execPath,
        [COMMAND, 'up', 'standalone', '--json', '--', ...program],
        { maxBuffer: 2 ** 26 },
      );
      const own = JSON.parse(/count: (.*)/.exec(stderr)?.[1] ?? '');
      expect(own).toMatchObject(expected);
      const { result } = JSON.parse(stdout.trim().split('\n').at(-1) ?? '');
      expect(result.report.apps[0].jobs).toEqual({ ...own, neverRun: own.lost });
    },
  );
else reportMissing('Celery and RQ: see .ci/install');
