/** Tests when plan steps run, what ends their faults, and how steps that never took effect are reported. */
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../engine/index.ts';
import {
  type EventPattern,
  type PlanEntry,
  type RunReport,
  type StrikeReport,
  type TraceRecord,
  runScenario,
} from '../../../../sim/index.ts';
import { withPlan } from '../../resolvedScenario.ts';

const SCENARIO = 'replication/link-cut';
const DURATION_MS = 12_000;
const SETTLING_MS = 4000;
const SIDES = [['redis-replica-1'], ['redis-main', 'redis-replica-2', 'C1', 'C2', 'C3', 'P1']];

interface Outcome {
  readonly report: RunReport;
  readonly strikes: readonly StrikeReport[];
  /** Returns the trace records of the given kinds, each as `<ms> <kind> <node>`. */
  seen(...kinds: readonly string[]): string[];
}

const run = (...plan: readonly PlanEntry[]): Outcome => {
  const records: TraceRecord[] = [];
  const report = runScenario(withPlan(SCENARIO, plan, DURATION_MS, SETTLING_MS), 5, {
    sink: { record: (record) => void records.push(record) },
  });
  return {
    report,
    strikes: report.strikes,
    seen: (...kinds) =>
      records.filter(({ kind }) => kinds.includes(kind)).map(({ at, kind, node }) => `${at / 1000} ${kind} ${node}`),
  };
};

const stepOf = ({ strikes }: Outcome, index = 0): StrikeReport => strikes[index] as StrikeReport;

describe('the timing of plan steps', () => {
  test('steps run at their atMs or atMicros, and simultaneous steps run in plan order', () => {
    const outcome = run(
      { when: { atMs: 3000 }, do: 'pause', target: 'redis-replica-2' },
      { when: { atMicros: 2_000_001 }, do: 'kill', target: 'a replica' },
      { when: { atMs: 3000 }, do: 'kill', target: 'redis-replica-2' },
    );
    expect(outcome.strikes.map(({ atMs, resolved, outcome: what }) => [atMs, resolved, what])).toEqual([
      [3000, 'redis-replica-2', 'paused'],
      [2000.001, 'redis-replica-1', 'killed'],
      [3000, 'redis-replica-2', 'killed'],
    ]);
    expect(outcome.seen('pause', 'kill')).toEqual([
      '2000.001 kill redis-replica-1',
      '3000 pause redis-replica-2',
      '3000 kill redis-replica-2',
    ]);
  });

  test('a step can run a given delay after the nth matching event', () => {
    const linked: PlanEntry = {
      when: { after: { kind: 'note.sync', fields: { state: 'connected' } }, nth: 2, delayMs: 250 },
      do: 'kill',
      target: 'redis-replica-1',
    };
    const outcome = run(linked);
    const notes: number[] = [];
    runScenario(withPlan(SCENARIO, [linked], DURATION_MS, SETTLING_MS), 5, {
      sink: {
        record: ({ kind, at, detail }) => {
          const note = detail?.['note'] as { kind?: string; state?: string } | undefined;
          if (kind === 'note' && note?.kind === 'sync' && note.state === 'connected') notes.push(at);
        },
      },
    });
    expect(stepOf(outcome).atMs).toBe((notes[1] as number) / 1000 + 250);
  });

  test("a step's event pattern can be restricted to one node", () => {
    const outcome = run({
      when: { after: { kind: 'note.history', node: 'redis-replica-2', fields: { reason: 'full-sync' } } },
      do: 'pause',
      target: 'redis-replica-2',
      forMs: 10,
    });
    expect(stepOf(outcome)).toMatchObject({ resolved: 'redis-replica-2' });
    expect(stepOf(outcome).atMs).toBeGreaterThan(0);
  });
});

describe('the end of faults', () => {
  test('a pause ends after forMs', () => {
    const outcome = run({ when: { atMs: 2000 }, do: 'pause', target: 'redis-replica-1', forMs: 1500 });
    expect(outcome.seen('pause', 'unpause')).toEqual(['2000 pause redis-replica-1', '3500 unpause redis-replica-1']);
  });

  test('a process killed with forMs restarts after that time, regardless of its restart policy', () => {
    const outcome = run({ when: { atMs: 2000 }, do: 'kill', target: 'redis-replica-1', forMs: 3000 });
    expect(
      outcome
        .seen('kill', 'start')
        .filter((line) => line.endsWith(' redis-replica-1'))
        .map((line) => line.split(' ').slice(0, 2).join(' ')),
    ).toEqual(['0 start', '2000 kill', '5000 start']);
    expect(outcome.report.nodes.find(({ name }) => name === 'redis-replica-1')?.state).toBe('running');
  });

  test('the recovery phase ends pauses and partitions, but does not restart a killed process', () => {
    const outcome = run(
      { when: { atMs: 2000 }, do: 'pause', target: 'redis-replica-1' },
      { when: { atMs: 2000 }, do: 'partition', with: { groups: SIDES } },
      { when: { atMs: 3000 }, do: 'kill', target: 'redis-replica-2' },
    );
    expect(outcome.seen('unpause')).toEqual([`${DURATION_MS} unpause redis-replica-1`]);
    expect(outcome.seen('heal').map((line) => line.split(' ')[0])).toEqual([String(DURATION_MS)]);
    expect(outcome.report.nodes.find(({ name }) => name === 'redis-replica-2')?.state).toBe('dead');
  });

  test('the recovery phase restores power, but starts only processes that have a restart policy', () => {
    const outcome = run({ when: { atMs: 2000 }, do: 'power', target: 'redis-replica-1' });
    expect(outcome.seen('power', 'up').map((line) => line.replace(/ machine\//, ' '))).toEqual([
      '2000 power redis-replica-1',
      `${DURATION_MS} up redis-replica-1`,
    ]);
    expect(outcome.report.nodes.find(({ name }) => name === 'redis-replica-1')?.state).toBe('dead');
  });

  test('heal ends partitions and link faults early, but does not end a pause', () => {
    const outcome = run(
      { when: { atMs: 2000 }, do: 'partition', with: { groups: SIDES }, forMs: 8000 },
      { when: { atMs: 2000 }, do: 'clog', target: 'redis-main', with: { delayMs: 50 } },
      { when: { atMs: 2000 }, do: 'pause', target: 'redis-replica-2', forMs: 3000 },
      { when: { atMs: 4000 }, do: 'heal' },
    );
    expect(outcome.seen('heal').map((line) => line.split(' ')[0])).toEqual(['4000']);
    expect(outcome.seen('unpause')).toEqual(['5000 unpause redis-replica-2']);
    expect(stepOf(outcome, 3)).toMatchObject({ atMs: 4000, resolved: 'world' });
  });
});

describe('plan steps that are not exercised', () => {
  test.each<[string, PlanEntry]>([
    ['its target matches no node', { when: { atMs: 2000 }, do: 'kill', target: 'replica 3' }],
    [
      'its trigger event never occurs',
      { when: { after: { kind: 'note.mark', fields: { name: 'never' } } }, do: 'kill', target: 'redis-main' },
    ],
    ['it is scheduled after the recovery phase ends', { when: { atMs: 100_000 }, do: 'kill', target: 'redis-main' }],
    [
      'one side of its partition is empty',
      { when: { atMs: 2000 }, do: 'partition', with: { groups: [['replica 3'], ['redis-main']] } },
    ],
  ])('a run fails if a plan step is not exercised: %s', (_name, entry) => {
    const { report, strikes } = run(entry);
    expect(strikes[0]).toMatchObject({ resolved: null });
    expect(report.ok).toBe(false);
    expect(report.failures.join('\n')).toContain(`plan step '${entry.do}' was not exercised`);
  });

  test('a step does not run if its event has not occurred before the recovery phase', () => {
    const outcome = run(
      { when: { atMs: 11_900 }, do: 'pause', target: 'redis-main' },
      {
        when: { after: { kind: 'note.replica', fields: { event: 'online' } }, nth: 99 },
        do: 'kill',
        target: 'redis-main',
      },
    );
    expect(stepOf(outcome, 1).atMs).toBeNull();
  });
});

describe('operator actions', () => {
  test("the report records the server's reply or other outcome of each action", () => {
    const outcome = run(
      { when: { atMs: 2000 }, do: 'command', target: 'redis-main', with: { argv: ['GET', 'nothing'] } },
      { when: { atMs: 2000 }, do: 'command', target: 'redis-replica-1', with: { argv: ['SET', 'a', 'b'] } },
      { when: { atMs: 2000 }, do: 'promote', target: 'redis-replica-1' },
      { when: { atMs: 3000 }, do: 'kill', target: 'redis-main' },
      { when: { atMs: 3100 }, do: 'promote', target: 'redis-main' },
      { when: { atMs: 3200 }, do: 'start', target: 'redis-replica-2' },
      { when: { atMs: 3300 }, do: 'start', target: 'redis-main' },
    );
    expect(outcome.strikes.map((step) => step.outcome)).toEqual([
      'nil',
      "READONLY You can't write against a read only replica.",
      'OK',
      'killed',
      'refused',
      'already running',
      'started',
    ]);
  });
});

describe('invalid plans', () => {
  const at = { atMs: 1 };
  const waiting = (after: EventPattern): PlanEntry => ({ when: { after }, do: 'kill', target: 'redis-main' });
  test.each<[PlanEntry, string]>([
    [{ when: { atMs: 1 }, do: 'explode', target: 'redis-main' }, "plan[0].do: no fault or action named 'explode'"],
    [
      { when: at, do: 'powr', target: 'redis-main' },
      "plan[0].do: no fault or action named 'powr'; did you mean power? Available: power, kill, pause",
    ],
    [{ when: { atMs: 1 }, do: 'kill' }, "plan[0].target: 'kill' requires a target"],
    [
      { when: { atMs: 1 }, do: 'follow', target: 'redis-main' },
      'plan[0].with.primary: is required and must be a name or a role',
    ],
    [{ when: { atMs: 1 }, do: 'kill', target: 'nobody' }, "plan[0].target: no process, machine or role named 'nobody'"],
    [
      { when: at, do: 'kill', target: 'redis-man' },
      "'redis-man'; did you mean redis-main? Available: redis-main, redis-replica-1",
    ],
    [{ when: at, do: 'kill', target: 'the prinary' }, "'the prinary'; did you mean the primary"],
    [
      { when: at, do: 'kill', target: 'the primary as C9 believes' },
      "no client or sentinel named 'C9'; did you mean C1 or C2 or C3",
    ],
    [
      { when: at, do: 'partition', with: { groups: [['zone zone-x'], ['the others']] } },
      "plan[0].with.groups: 'zone zone-x': no zone named 'zone-x'",
    ],
    [
      { when: at, do: 'follow', target: 'redis-main', with: { primary: 'redis-replica-3' } },
      'plan[0].with.primary: no process, machine or role named',
    ],
    [{ when: at, do: 'promote', target: 'redis-main', forMs: 5000 }, "plan[0].forMs: is not supported by 'promote'"],
    [
      { when: at, do: 'slow', target: 'redis-main', with: { times: 5, tmes: 6 } },
      "plan[0].with: no parameter of 'slow' named 'tmes'; did you mean times? Available: times",
    ],
    [
      { when: at, do: 'follow', target: 'redis-main', with: { primry: 'redis-replica-1' } },
      "no parameter of 'follow' named 'primry'; did you mean primary",
    ],
    [
      { when: at, do: 'kill', target: 'redis-main', with: { signal: 9 } },
      "plan[0].with: no parameter of 'kill' named 'signal'; did you mean silently? Available: silently",
    ],
    [{ when: at, do: 'slow', target: 'redis-main', with: { times: 'ten' } }, 'plan[0].with.times: must be a number'],
    [{ when: at, do: 'clog', with: { delayMs: 5 } }, "plan[0]: 'clog' requires a target or with.from"],
    [waiting({ kind: 'note.leadr' }), "plan[0].when.after.kind: no event named 'note.leadr'; did you mean note.leader"],
    [
      waiting({ kind: 'note.role', fields: { rol: 'primary' } }),
      "plan[0].when.after.fields: no field of note.role named 'rol'; did you mean role",
    ],
    [
      waiting({ kind: 'note.role', node: 'redis-man' }),
      "plan[0].when.after.node: no process named 'redis-man'; did you mean redis-main",
    ],
  ])('the invalid plan step %j is rejected with an explanation', (entry, message) => {
    expect(() => run(entry)).toThrow(ScenarioError);
    expect(() => run(entry)).toThrow(message);
  });

  test('a kill step marked with mayMiss ignores its duration forMs', () => {
    const drawn: PlanEntry = { when: { atMs: 2000 }, do: 'kill', target: 'redis-replica-1', forMs: 500, mayMiss: true };
    const { forMs: _, ...plain } = drawn;
    expect(run(drawn).report.traceHash).toBe(run(plain).report.traceHash);
  });

  test('an unknown invariant in expects fails the run, with a suggestion of the closest name', () => {
    const scenario = withPlan(SCENARIO, [], DURATION_MS, SETTLING_MS);
    const { failures } = runScenario({ ...scenario, expects: { verdicts: { convergense: 'holds' } } }, 5);
    expect(failures).toEqual([
      expect.stringContaining("no invariant named 'convergense'; did you mean convergence? Available: clients-served"),
    ]);
  });
});
