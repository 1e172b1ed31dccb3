/** Tests workload clients against a fake server: WAIT after each write, padded values, and readers. */
import { describe, expect, test } from 'vitest';
import { type Bytes, bytes, error } from '../../../../../engine/index.ts';
import { History, type Operation, describeOperation, isWaited } from '../../../../../sim/world/client/history.ts';
import { readerClient, readerLocators } from '../../../../../sim/world/client/reader.ts';
import { type Recorder, isWriter, workloadClient, workloadKeys } from '../../../../../sim/world/client/workload.ts';
import type { ClientSpec, ClientWork } from '../../../../../sim/model/scenario.ts';
import { PORT, SECOND, makeWorld } from '../../../../support/sim/echo.ts';
import { type Respond, SERVICE, fakeDataNode, fakeSentinel, serve } from '../../../../support/sim/fakeServers.ts';
import { formatToken } from '../../../../../sim/world/client/call.ts';

const spec = (fields: Partial<ClientWork>): ClientSpec => ({
  name: 'C1',
  zone: 'a',
  kind: 'register',
  operationsPerSecond: 10,
  server: `redis:${PORT}`,
  timeoutMs: 500,
  ...fields,
});

interface Run {
  readonly history: History;
  readonly got: readonly string[];
}

/** Runs one client against one server for 1.5 s. The client sends requests during the first second. */
const run = (fields: Partial<ClientWork>, respond: Respond): Run => {
  const world = makeWorld(1);
  const history = new History();
  const recorder: Recorder = { history, now: () => world.kernel.now, stopAtMicros: SECOND };
  const { got } = serve(world, 'redis', respond);
  const client = spec(fields);
  const program = isWriter(client)
    ? workloadClient(client, recorder, 50)
    : readerClient(client, [bytes('register:C1:0'), bytes('register:C1:1')], recorder, 50);
  world.process('client', program).start();
  world.run(1.5);
  return { history, got };
};

const word = (argv: readonly Bytes[]): string => String(argv[0]);
const outcomes = (history: History): readonly string[] => [...new Set(history.operations.map((one) => one.outcome))];
const waits = (operations: readonly Operation[]): readonly (number | null)[] =>
  operations.map((one) => one.acknowledgedBy);

describe('a writer', () => {
  test('a writer without WAIT records no replica acknowledgements', () => {
    const { history, got } = run({}, () => 1);
    expect(outcomes(history)).toEqual(['ok']);
    expect(new Set(waits(history.operations))).toEqual(new Set([null]));
    expect(history.operations.some(isWaited)).toBe(false);
    expect(got.every((line) => line.startsWith('SET '))).toBe(true);
  });

  test("a writer's outage starts with its first operation if that operation gets no reply", () => {
    let asked = 0;
    const { history } = run({ timeoutMs: 800 }, () => (++asked > 8 ? 1 : undefined));
    expect(outcomes(history)).toContain('ok');
    expect(history.clients.get('C1')?.outageMs(SECOND)).toBeGreaterThan(800);
  });

  test('a writer sends WAIT after every write, and records the replica count with the write', () => {
    let answers = 0;
    const heard: string[] = [];
    const { history, got } = run({ wait: { replicas: 1, timeoutMs: 20 } }, (argv) =>
      word(argv) === 'WAIT' ? answers++ % 3 : 1,
    );
    history.onWaited((operation) => heard.push(operation.token));
    expect(got.length).toBe(history.operations.length * 2);
    expect(got.filter((_, index) => index % 2 === 1).every((line) => line === 'WAIT 1 20')).toBe(true);
    expect(waits(history.operations.slice(0, 4))).toEqual([0, 1, 2, 0]);
    expect(history.operations.slice(0, 4).map(isWaited)).toEqual([false, true, true, false]);
  });

  test('a write is acknowledged by its own reply, even if the following WAIT gets none', () => {
    let waiting = false;
    const { history } = run({ wait: { replicas: 1, timeoutMs: 0 } }, (argv) => {
      waiting ||= word(argv) === 'WAIT';
      return waiting ? undefined : 1;
    });
    // The first write gets a reply. Its WAIT blocks the rest, so the second write's outcome is unknown.
    expect(history.operations.slice(0, 2).map((one) => one.outcome)).toEqual(['ok', 'unknown']);
    expect(waits(history.operations).every((one) => one === null)).toBe(true);
  });

  test('an error reply to WAIT does not count as confirmation by replicas', () => {
    const { history } = run({ wait: { replicas: 1, timeoutMs: 5 } }, (argv) =>
      word(argv) === 'WAIT' ? error('ERR no') : 1,
    );
    expect(outcomes(history)).toEqual(['ok']);
    expect(history.operations.some(isWaited)).toBe(false);
  });

  test('padded values have the requested length, stay unique, and are shown without the padding', () => {
    const { history } = run({ valueBytes: 1000, kind: 'setAdd' }, () => 1);
    const tokens = history.operations.map((one) => one.token);
    expect(tokens.every((token) => token.length === 1000)).toBe(true);
    expect(new Set(tokens).size).toBe(tokens.length);
    expect(describeOperation(history.operations[3] as Operation)).toBe('setAdd set:C1 C1:3');
    expect(formatToken(bytes('C.1:42'))).toBe('C.1:42');
  });

  test('a value that is longer than valueBytes is not truncated', () => {
    expect(run({ valueBytes: 1 }, () => 1).history.operations[0]?.token).toBe('C1:0');
  });
});

describe('a writer with sentinels', () => {
  /**
   * Runs a writer for 3 s, with a failover from a to b after 1 s. Returns the addresses that the writer saw as the
   * primary, and the outcomes of its writes.
   */
  const failOver = (
    kind: 'sentinel' | 'sentinelOnce',
  ): { beliefs: readonly string[]; outcomes: readonly string[]; atEnd: readonly string[] } => {
    const world = makeWorld(1);
    const history = new History();
    const a = fakeDataNode(world, 'a', 'primary');
    const b = fakeDataNode(world, 'b', 'replica');
    const sentinel = fakeSentinel(world, 's1', a);
    const service = { name: SERVICE, sentinels: [sentinel.place] };
    const choice = kind === 'sentinel' ? { sentinel: { ...service, listens: false } } : { sentinelOnce: service };
    const program = workloadClient(
      { name: 'C1', zone: 'a', kind: 'register', operationsPerSecond: 10, timeoutMs: 500, ...choice },
      { history, now: () => world.kernel.now, stopAtMicros: 3 * SECOND },
      50,
    );
    const process = world.process('client', program);
    const beliefs: string[] = [];
    process.notes = { note: (_, note) => void (note.kind === 'belief' && beliefs.push(String(note.primary))) };
    process.start();
    world.run(1);
    a.role = 'replica';
    b.role = 'primary';
    sentinel.primary = b;
    world.run(4);
    expect([a.address, b.address]).toEqual(['10.0.0.1', '10.0.0.2']);
    const all = history.operations.map((one) => one.outcome);
    return { beliefs, outcomes: all, atEnd: all.slice(-10) };
  };

  test('a writer queries the sentinels again after READONLY, and reports each primary that it uses', () => {
    const { beliefs, outcomes: all, atEnd } = failOver('sentinel');
    expect(beliefs).toEqual([`10.0.0.1:${PORT}`, `10.0.0.2:${PORT}`]);
    expect(new Set(atEnd)).toEqual(new Set(['ok']));
    // One write was refused, and one was made while there was no connection.
    expect(all.filter((outcome) => outcome !== 'ok')).toEqual(['failed', 'failed']);
  });

  test('a writer that queries the sentinels only once keeps reconnecting to the old primary', () => {
    const { beliefs, atEnd } = failOver('sentinelOnce');
    expect(new Set(beliefs)).toEqual(new Set([`10.0.0.1:${PORT}`]));
    expect(beliefs.length).toBeGreaterThan(2);
    expect(new Set(atEnd)).toEqual(new Set(['failed']));
  });
});

describe('a reader', () => {
  test('a read-only client has no keys of its own, and uses its password for each listed server', () => {
    const reader = spec({ name: 'R1', kind: 'reader' });
    expect(isWriter(reader)).toBe(false);
    expect(workloadKeys(reader)).toEqual([]);
    expect(readerLocators(reader).map(({ server }) => server)).toEqual([`redis:${PORT}`]);
    expect(readerLocators({ ...reader, servers: ['a:1', 'b:2'], password: 'secret' })).toEqual([
      { server: 'a:1', password: 'secret' },
      { server: 'b:2', password: 'secret' },
    ]);
  });

  test('a reader reads its keys in turn and records their values', () => {
    const { history, got } = run({ kind: 'reader' }, (argv) => (argv[1] === 'register:C1:0' ? bytes('v') : null));
    expect(history.operations).toEqual([]);
    expect(got.slice(0, 3)).toEqual(['GET register:C1:0', 'GET register:C1:1', 'GET register:C1:0']);
    expect(history.reads.slice(0, 3).map((one) => [one.outcome, one.value])).toEqual([
      ['ok', 'v'],
      ['ok', null],
      ['ok', 'v'],
    ]);
    expect(history.reads.every((one) => one.invokedAt < SECOND)).toBe(true);
  });

  test('a reader records an error as failed and a timeout as unknown, and keeps reading', () => {
    expect(run({ kind: 'reader' }, () => error('LOADING')).history.reads.map((one) => one.outcome)).toContain('failed');
    const { history, got } = run({ kind: 'reader', timeoutMs: 200 }, () => undefined);
    expect(new Set(history.reads.map((one) => one.outcome))).toEqual(new Set(['unknown', 'failed']));
    expect(got.length).toBeGreaterThan(3);
  });

  test('a reader reads every key from each server in turn, and a missing server affects no other', () => {
    const world = makeWorld(1);
    const history = new History();
    const recorder: Recorder = { history, now: () => world.kernel.now, stopAtMicros: SECOND };
    const { got: first } = serve(world, 'first', () => bytes('1'));
    const { got: second } = serve(world, 'second', () => bytes('2'));
    const servers = ['first', 'nobody', 'second'].map((name) => `${name}:${PORT}`);
    const reader = spec({ name: 'R1', kind: 'reader', operationsPerSecond: 20, servers });
    world.process('client', readerClient(reader, [bytes('a'), bytes('b')], recorder, 50)).start();
    world.run(1.5);
    expect(history.reads.slice(0, 6).map((one) => one.value)).toEqual(['1', null, '2', '1', null, '2']);
    expect(new Set(first)).toEqual(new Set(['GET a', 'GET b']));
    expect(new Set(second)).toEqual(new Set(['GET a', 'GET b']));
  });

  test('a reader without keys sends no commands', () => {
    const world = makeWorld(1);
    const history = new History();
    const { got } = serve(world, 'redis', () => 1);
    world
      .process(
        'client',
        readerClient(spec({ kind: 'reader' }), [], { history, now: () => world.kernel.now, stopAtMicros: SECOND }, 0),
      )
      .start();
    world.run(1.2);
    expect([got, history.reads]).toEqual([[], []]);
  });
});
