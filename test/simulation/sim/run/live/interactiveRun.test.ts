import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  type Connection,
  ErrorReply,
  type Reply,
  ReplyDecoder,
  bytes,
  encodeCommand,
} from '../../../../../engine/index.ts';
import { readSavedRun, saveRun, savedRunText } from '../../../../../scenarios/authoring/savedRun.ts';
import { SHAPES, type Shape, shapeTopology } from '../../../../../scenarios/authoring/shapes.ts';
import { scenarioOf } from '../../../../../scenarios/api/scenarioOf.ts';
import {
  type ExpandedScenario,
  type InteractiveOptions,
  InteractiveRun,
  type OpenOptions,
  type RunReport,
  type Step,
  idleScenario,
  openScenario,
  runScenario,
} from '../../../../../sim/index.ts';

const SECOND = 1_000_000;

const started = (shape: Shape, open: OpenOptions = {}, options: InteractiveOptions = {}): InteractiveRun => {
  const run = new InteractiveRun(openScenario(idleScenario(shapeTopology(shape)), open), 1, options);
  expect(run.warmUp()).toBe(true);
  return run;
};

const pass = (run: InteractiveRun, seconds: number): void => run.advance(run.nowMicros + seconds * SECOND);

/**
 * Connects, and returns a function that sends a command and returns its reply, or undefined after 10 ms without one.
 */
const dial = (run: InteractiveRun, host: string, port = 6379, client = 'outside') => {
  const decoder = new ReplyDecoder();
  let connection: Connection | undefined;
  const handlers = { onData: (chunk: string) => decoder.push(bytes(chunk)), onWritable() {}, onClose() {} };
  run.connect(client, { host, port }, handlers, (opened) => (connection = opened));
  pass(run, 0.01);
  return (...argv: string[]): Reply | undefined => {
    connection?.write(encodeCommand(argv.map((word) => bytes(word))));
    pass(run, 0.01);
    return decoder.next();
  };
};

/** Serialises the recording as a saved run, reads it back as `replay` does, and runs it. */
const replayed = (recording: ExpandedScenario | null): RunReport => {
  const text = savedRunText(saveRun(recording as ExpandedScenario, 1, ''));
  return runScenario(readSavedRun(JSON.parse(text), 'run.json').scenario, 1);
};

const lineOf = ({ outcome }: RunReport, topic: string): string | undefined =>
  outcome?.summary.find((line) => line.topic === topic)?.text;

describe('an interactive run', () => {
  test.each(SHAPES)('an interactive %s deployment starts healthy and with an empty database', (shape) => {
    const run = started(shape);
    pass(run, 1);
    expect(dial(run, 'n1')('DBSIZE')).toBe(0);
    expect(run.state().servers.every(({ state }) => state === 'running')).toBe(true);
    const { failures, verdicts } = run.finish();
    expect([...failures, ...verdicts.filter(({ verdict }) => verdict === 'violated')]).toEqual([]);
  });

  test('an interactive run loses only the write that an isolated primary acknowledged', () => {
    const run = started('sentinel');
    const send = dial(run, 'n1');
    send('SET', 'kept', '1');
    run.inject({ do: 'partition', with: { groups: [['primary', 'outside']] } });
    pass(run, 6);
    expect(send('SET', 'mine', 'hello')).not.toBeInstanceOf(ErrorReply);
    expect(run.events.all.map(({ type }) => type)).toEqual(expect.arrayContaining(['sdown', 'odown', 'failover']));
    expect(run.reach('outside', { host: 'n2', port: 6379 })).toBe('silent');
    run.inject({ do: 'repair' });
    pass(run, 20);
    expect(dial(run, 'n1')('MGET', 'kept', 'mine')).toEqual(['1', null]);
    const { ledger, outcome } = run.finish();
    expect(outcome?.data).toMatchObject({ value: { extent: 'isolated', spanMs: 1 } });
    expect([ledger.acknowledged, ledger.lostWrites.map(({ operation }) => operation)]).toEqual([
      2,
      ['2: set mine hello'],
    ]);
  });

  test('connections are refused after a kill, unanswered after a power loss and accepted in a pause', () => {
    const run = started('replication');
    const reach = (): string => run.reach('outside', { host: 'n2', port: 6379 });
    const seen = ['kill', 'power', 'pause'].map((fault) => {
      run.inject({ do: fault, target: 'n2' });
      const during = reach();
      run.inject({ do: 'repair', target: 'n2' });
      pass(run, 1);
      return [during, reach(), dial(run, 'n2')('ECHO', 'back')];
    });
    expect(seen).toEqual(['refused', 'silent', 'open'].map((during) => [during, 'open', 'back']));
  });

  const STEPS: readonly Step[] = [
    ...['kill', 'power', 'pause', 'terminate'].map((fault) => ({ do: fault, target: 'primary' })),
    { do: 'kill', target: 'replica', forMs: 700 },
    { do: 'kill', target: 'replica 9' },
    { do: 'pause', target: 'outside', forMs: 300 },
    { do: 'partition', with: { groups: [['n1', 'outside']] } },
    { do: 'upgrade', target: 'n1', with: { to: 'redis-6.2' } },
    { do: 'repair' },
    { do: 'heal' },
  ];
  const moves = fc.array(
    fc.oneof(fc.constantFrom(...STEPS), fc.integer({ min: 1, max: 3 * SECOND }), fc.constant('write')),
    { minLength: 4, maxLength: 14 },
  );

  test('replaying the recording of a random interactive session gives the same report', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...SHAPES), moves, (shape, all) => {
        const run = started(shape);
        for (const [index, move] of all.entries()) {
          if (typeof move === 'number') run.advance(run.nowMicros + move);
          else if (typeof move === 'string') dial(run, 'n1')('SET', `{b}${index}`, 'x');
          else run.inject(move);
        }
        const recording = run.recording();
        expect(replayed(recording)).toEqual(run.finish());
      }),
      { seed: 42, numRuns: 10 },
    );
  });

  test.each(['sentinel/primary-killed', 'sentinel/helm-rolling-update'])(
    'an interactive run of %s replays identically, whether it is ended early or late',
    (name) => {
      const scenario = openScenario(scenarioOf('test', name));
      for (const seconds of [3, 33]) {
        const run = new InteractiveRun(scenario, 1);
        pass(run, seconds);
        const recording = run.recording();
        const report = run.finish();
        expect(report.strikes.every(({ atMs }) => atMs === null || atMs <= seconds * 1000)).toBe(true);
        expect(replayed(recording)).toEqual(report);
      }
    },
  );

  test('a replayed client stops when a reply differs from its recording, unless isScripted is set', () => {
    const [reactive, scripted] = [false, true].map((isScripted) => {
      const run = started('standalone', { isScripted });
      const send = dial(run, 'n1');
      for (let count = 0; count < 3; count++) send('INCR', 'n');
      const flush = { when: { atMicros: 15_015_000 }, do: 'command', target: 'n1', with: { argv: ['FLUSHALL'] } };
      return runScenario({ ...(run.recording() as ExpandedScenario), plan: [flush] }, 1).apps?.[0];
    });
    expect([reactive?.commands, reactive?.silentFromMs !== undefined]).toEqual([2, true]);
    expect([scripted?.commands, scripted?.silentFromMs]).toEqual([3, undefined]);
  });

  test('a dead shard counts as downtime until the client uses its slots again', () => {
    const outageOf = (returnsAfterSeconds: number | null) => {
      const run = started('cluster');
      const [first, second] = [dial(run, 'n1'), dial(run, 'n2')];
      first('SET', 'b', '1');
      run.inject({ do: 'kill', target: 'n1' });
      for (let count = 0; count < (returnsAfterSeconds ?? 8) * 10; count++) {
        second('SET', 'c', '1');
        pass(run, 0.09);
      }
      const promoted = run.events.all.find(({ type }) => type === 'failover')?.node ?? '';
      if (returnsAfterSeconds !== null) dial(run, promoted)('SET', 'b', '2');
      return run.finish().outcome?.availability.groups.find(({ name }) => name === 'outside')?.downtime;
    };
    expect(outageOf(4.5)).toMatchObject({ value: { totalMs: expect.closeTo(4500, -2.5) } });
    expect(outageOf(7.5)).toMatchObject({
      measured: false,
      reason: { text: expect.stringContaining('not have needed') },
    });
    expect(outageOf(null)).toMatchObject({ measured: false, reason: { text: expect.stringContaining('keys of n1') } });
  });

  test("a power loss counts as a client's downtime even if none of its commands failed", () => {
    const run = started('standalone');
    const once = dial(run, 'n1');
    once('SET', 'a', '1');
    run.inject({ do: 'power', target: 'n1' });
    pass(run, 3);
    run.inject({ do: 'repair' });
    pass(run, 0.1);
    dial(run, 'n1')('SET', 'a', '2');
    const own = run.finish().outcome?.availability.groups.find(({ name }) => name === 'outside');
    expect(own?.downtime).toMatchObject({ value: { totalMs: expect.closeTo(3050, -2.4) } });
  });

  test("a successful read ends a client's downtime, which is attributed to the partition", () => {
    const run = started('standalone');
    const send = dial(run, 'n1');
    send('SET', 'a', '1');
    run.inject({ do: 'partition', with: { groups: [['outside']] }, forMs: 3000 });
    pass(run, 3.1);
    dial(run, 'n1')('GET', 'a');
    const report = run.finish();
    expect(lineOf(report, 'downtime')).toMatch(/3\.\d s \(outside\)/);
    expect(lineOf(report, 'cause')).toMatch(
      /^Cause of the downtime: A network split cuts off outside from the rest\. The downtime consists/,
    );
    expect(lineOf(report, 'applications')).toContain('does not prove that all work resumed');
  });

  test("the run's state lists only active faults, and repair also restores an external client", () => {
    const run = started('replication');
    const active = (...steps: string[]): string[] => {
      for (const [kind = '', target = ''] of steps.map((step) => step.split(' '))) run.inject({ do: kind, target });
      return run.state().faults.map(({ entry }) => `${entry.do} ${entry.target}`);
    };
    expect(active('kill n3', 'pause n2', 'kill outside')).toEqual(['kill n3', 'pause n2', 'kill outside']);
    expect(run.inject({ do: 'pause', target: 'n3' }).outcome).toContain('no effect');
    expect(active('start n3', 'repair outside')).toEqual(['pause n2']);
    expect(dial(run, 'n1')('ECHO', 'back')).toBe('back');
  });

  test('a mistyped command or a write to a replica does not count as downtime', () => {
    const run = started('replication');
    const send = dial(run, 'n1');
    send('SET', 'a', '1');
    expect(send('SETT', 'a')).toBeInstanceOf(ErrorReply);
    expect(dial(run, 'n2')('SET', 'a', '1')).toBeInstanceOf(ErrorReply);
    pass(run, 5);
    send('SET', 'a', '2');
    expect(run.finish().outcome?.availability.downtime).toMatchObject({ value: { totalMs: 0 } });
  });

  test('after a manual promotion, acknowledged writes are verified against the promoted replica', () => {
    const run = started('replication');
    dial(run, 'n1')('SET', 'a', '1');
    run.inject({ do: 'kill', target: 'primary' });
    run.inject({ do: 'promote', target: 'n2' });
    dial(run, 'n2')('SET', 'b', '1');
    expect(run.finish().ledger).toMatchObject({ acknowledged: 2, survived: 2 });
  });

  test('an interactive run keeps serving past its recording limit, and reports what was not measured', () => {
    const run = started('standalone', {}, { recordingBytesMax: 20_000 });
    const send = dial(run, 'n1');
    const replies = Array.from({ length: 100 }, () => send('INCR', 'n'));
    expect([replies.at(-1), run.recording()]).toEqual([100, null]);
    const report = run.finish();
    expect(report.ledger.acknowledged).toBeLessThan(50);
    expect(lineOf(report, 'data')).toMatch(/not measured.*were not tracked/);
    expect(report.outcome?.availability.downtime.measured).toBe(false);
  });

  test('the recording of an interactive run contains no passwords', () => {
    const run = started('standalone');
    run.inject({ do: 'command', target: 'n1', with: { argv: ['CONFIG', 'SET', 'requirepass', 'hunter2-secret'] } });
    const send = dial(run, 'n1');
    expect(send('AUTH', 'wrong-secret')).toBeInstanceOf(ErrorReply);
    expect(send('AUTH', 'hunter2-secret')).not.toBeInstanceOf(ErrorReply);
    expect(JSON.stringify(run.recording())).not.toContain('-secret');
  });

  test.each([
    [{ do: 'kil', target: 'n1' }, /inject\.do: .*kill/],
    [{ do: 'kill', target: 'n9' }, /inject\.target: .*n9/],
    [{ do: 'kill' }, /requires a target/],
    [{ do: 'partition', with: { groups: 'n1' } }, /inject\.with\.groups/],
    [null, /expected an object/],
  ])('injecting the invalid step %j throws and leaves the plan unchanged', (step, message) => {
    const run = started('standalone');
    expect(() => run.inject(step as Step)).toThrow(message);
    expect(run.recording()?.plan).toEqual([]);
  });
});

test('in a split brain, `primary` is the promoted replica, and `the primary` the first by name', () => {
  const run = started('sentinel');
  run.inject({ do: 'partition', with: { groups: [['n1']] } });
  pass(run, 15);
  const hit = (target: string) => run.inject({ do: 'pause', target, forMs: 1 }).resolved;
  expect(hit('primary')).toMatch(/^n[23]$/);
  expect(hit('the primary')).toBe('n1');
});
