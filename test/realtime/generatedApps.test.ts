/**
 * Runs the generated applications of `test/gate/apps` under `faultline up`, as ordinary processes in real time, and
 * checks the reports in the same way.
 */
import { execFile } from 'node:child_process';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { up } from '../../scenarios/api/up.ts';
import type { Step } from '../../sim/index.ts';
import { FILE, type GeneratedProgram, WORK_ONLY, patternOf, programs } from '../gate/apps/programs.ts';
import { type GeneratedRun, LIVE, judgeGenerated, record } from '../gate/apps/recordings.ts';
import { fewerInCi } from '../support/tiers.ts';
import { sample } from '../support/sample.ts';

const AT_ONCE = 4;

const tryProgram = async (program: GeneratedProgram) => {
  const redis = await up(program.place.shape, { progress: patternOf(program) });
  const stalls = monitorEventLoopDelay();
  try {
    const env = { ...process.env, ...redis.env, PROGRAM: JSON.stringify(program) };
    const child = promisify(execFile)(process.execPath, [FILE], { env });
    // Wait for the first successful call: on a busy machine, loading the library can outlast the fault's delay.
    const served = new Promise<void>((resolve) =>
      child.child.stdout?.on('data', (text: string) => /^ok /m.test(text) && resolve()),
    );
    await Promise.race([served, child]);
    stalls.enable();
    await sleep(program.faultAtMs);
    await redis.inject(program.place.fault as Step);
    const output = (await child).stdout;
    const stallMs = stalls.max / 1e6;
    await redis.close();
    return { redis, stallMs, program, output };
  } finally {
    stalls.disable();
    await redis.close();
  }
};

const judge = async (name: string, all: readonly GeneratedProgram[]) => {
  const runs: GeneratedRun[] = [];
  for (let first = 0; first < all.length; first += AT_ONCE) {
    // Build the reports only after the whole batch has ended, because building one would stall the other runs.
    for (const { redis, ...run } of await Promise.all(all.slice(first, first + AT_ONCE).map(tryProgram))) {
      const { report, saved } = await redis.stop();
      runs.push({ ...run, report, saved: saved ?? expect.fail('no recording') });
    }
  }
  record(name, runs);
  return judgeGenerated(runs);
};

test('faultline up reports the downtime of generated applications correctly', LIVE, async () => {
  // Applications are not restarted under `up`, so the reaction `crashes` is replaced with `ends`.
  const all = sample(programs, { numRuns: fewerInCi(40, 2 * AT_ONCE), unbiased: true }).map(
    (program): GeneratedProgram => ({
      ...program,
      exitsAtMs: 30_000,
      reaction: program.reaction === 'crashes' ? 'ends' : program.reaction,
    }),
  );
  const { wrong, healthy } = await judge('generated', all);
  const withheld = healthy.filter((kind) => kind !== 'figure');
  process.stdout.write(
    `${healthy.length - withheld.length} of ${healthy.length} healthy programs got a figure\n${withheld.join('\n')}\n`,
  );
  expect(wrong).toEqual([]);
  expect(withheld.length).toBeLessThanOrEqual(Math.ceil(healthy.length / 10));
});

test(
  'an application that stopped working is not reported as recovered when its queued calls succeed',
  LIVE,
  async () => {
    const outlasting = programs.filter(
      ({ place: { fault } }) =>
        fault.do === 'kill' && fault.target === 'n1' && !('forMs' in fault && fault.forMs < 2000),
    );
    const all = sample(outlasting, { numRuns: fewerInCi(16, AT_ONCE), unbiased: true }).map((one): GeneratedProgram => {
      const work = { ...one.work, everyMs: Math.min(one.work.everyMs, 250), isPlain: false, keepsCalls: true };
      return { ...one, ...WORK_ONLY, work, library: 'ioredis', reaction: 'ends', faultAtMs: 3000, exitsAtMs: 30_000 };
    });
    expect(await judge('stopped', all)).toMatchObject({ wrong: [], stopped: all.length });
  },
);
