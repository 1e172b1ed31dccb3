/** An application that waits for its replicas after each write is down for as long as its own calls take. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type GeneratedProgram, type ProgramLogLine, WORK_ONLY, kindOf } from './programs.ts';
import { run } from './simulated.ts';
import { fewerInCi } from '../../support/tiers.ts';
import { sample } from '../../support/sample.ts';

const setups = fc.record({
  fault: fc.constantFrom('pause', 'kill'),
  forMs: fc.integer({ min: 2500, max: 8000 }),
  faultAtMs: fc.integer({ min: 11_000, max: 13_000 }),
  library: fc.constantFrom('ioredis', 'redis'),
  replicas: fc.constantFrom('1', '2', '2', '2'),
  timeoutMs: fc.constantFrom('0', '0', '30000'),
  heartbeat: fc.constantFrom(null, 'SET'),
  seed: fc.integer({ min: 1, max: 100_000 }),
});

type Setup = typeof setups extends fc.Arbitrary<infer Value> ? Value : never;

const programOf = ({
  forMs,
  fault,
  replicas,
  timeoutMs,
  ...rest
}: Omit<Setup, 'forMs'> & { forMs?: number | undefined }) =>
  ({
    ...WORK_ONLY,
    ...rest,
    place: { shape: 'replication', fault: { do: fault, target: 'n2', ...(forMs !== undefined && { forMs }) } },
    work: { command: 'confirmed', confirm: ['WAIT', replicas, timeoutMs], everyMs: 100, waits: true },
    reaction: 'resumes',
  }) as unknown as GeneratedProgram;

/** Returns the total time of the calls that took over a second since the fault, by the application's own output. */
const waitedMs = ({ faultAtMs }: GeneratedProgram, lines: readonly ProgramLogLine[]): number =>
  lines
    .filter(({ what, atMs }) => what === 'ok' && atMs > faultAtMs)
    .map((ok) => ok.atMs - (lines.find(({ what, number }) => what === 'asked' && number === ok.number)?.atMs ?? 0))
    .filter((ms) => ms > 1000)
    .reduce((total, ms) => total + ms, 0);

test(
  'time that an application spends blocked in WAIT is downtime, and is blamed on the fault of the replica',
  { timeout: 3_600_000 },
  async () => {
    let blocked = 0;
    const drawn = sample(setups.map(programOf), { numRuns: fewerInCi(100, 10), unbiased: true });
    for (const program of drawn) {
      const { report, lines, result } = await run(program, []);
      const expectedMs = waitedMs(program, lines);
      if (expectedMs > 0) blocked++;
      expect(kindOf(result), JSON.stringify(program)).toBe('figure');
      expect(Math.abs(result.app.outageMs - expectedMs), JSON.stringify(program)).toBeLessThan(200);
      if (expectedMs === 0) continue;
      for (const { explanation } of [report, (await run(program, ['SET order:*'])).report]) {
        const { headline = [], reasons = [] } = explanation?.account ?? {};
        expect(
          [headline[0], ...reasons].map((statement) => statement?.text),
          JSON.stringify(program),
        ).toEqual([
          expect.stringMatching(/ after n2 was (?:killed|paused)\.$/),
          expect.stringMatching(/^The downtime consists of [\d.]+ s of waiting for replicas in WAIT or WAITAOF\.$/),
        ]);
      }
    }
    expect(blocked).toBeGreaterThan(drawn.length / 3);
  },
);

test.each([null, 'SET'] as const)(
  'an application whose WAIT never returns has not recovered (heartbeat: %s)',
  async (heartbeat) => {
    const setup = {
      fault: 'kill',
      faultAtMs: 12_000,
      library: 'ioredis',
      replicas: '2',
      timeoutMs: '0',
      seed: 1,
    } as const;
    const { truth, result } = await run(programOf({ ...setup, heartbeat }), []);
    expect([truth.isOpen, kindOf(result)]).toEqual([true, 'never']);
  },
);
