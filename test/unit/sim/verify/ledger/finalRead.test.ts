/** Tests the final read, which is retried until it is complete, and its comparison with the write ledger. */
import { describe, expect, test } from 'vitest';
import { type Bytes, bytes, micros } from '../../../../../engine/index.ts';
import { type FinalReadResult, finalReader, newFinalRead } from '../../../../../sim/verify/ledger/finalRead.ts';
import type { WriteRecord } from '../../../../../sim/verify/ledger/ledger.ts';
import { modelAgrees } from '../../../../../sim/verify/invariants/modelAgrees.ts';
import { History } from '../../../../../sim/world/client/history.ts';
import { PORT, type World, makeWorld } from '../../../../support/sim/echo.ts';

const KEYS = [
  { key: bytes('set'), isSet: true },
  { key: bytes('register'), isSet: false },
];
const fresh = newFinalRead;

/** Returns a world whose server answers the n-th attempt with `replies[n]`, or disconnects if that is empty. */
const world = (replies: readonly string[]): World => {
  const made = makeWorld(1);
  let times = 0;
  const server = made.process('server', (host) => {
    host.listen(
      bytes(''),
      PORT,
      (connection) => ({
        onData: () => {
          const reply = replies[Math.min(times++, replies.length - 1)] as string;
          if (reply === '') connection.close();
          else connection.write(bytes(reply));
        },
        onWritable: () => undefined,
        onClose: () => connection.close(),
      }),
      () => undefined,
    );
  });
  made.network.names.set(bytes('redis'), [server.machine.address]);
  server.start();
  return made;
};

const ROLE = '*3\r\n$6\r\nmaster\r\n:0\r\n*0\r\n';
const WHOLE = `${ROLE}*2\r\n$1\r\na\r\n$1\r\nb\r\n$1\r\nv\r\n+PONG\r\n`;

describe('finalReader', () => {
  const run = (replies: readonly string[], name = 'redis'): FinalReadResult => {
    const made = world(replies);
    const result = fresh();
    made
      .process(
        'reader',
        finalReader({ server: `${name}:${PORT}` }, KEYS, result, () => made.kernel.now),
      )
      .start();
    made.run(5);
    return result;
  };

  test('the final read returns the value of every key', () => {
    const result = run([WHOLE]);
    expect(result).toMatchObject({ isPrimary: true, done: true, server: `10.0.0.1:${PORT}` });
    expect(result.askedAt).toBeGreaterThan(0);
    expect(result.values).toEqual(
      new Map<Bytes, unknown>([
        [bytes('set'), new Set(['a', 'b'])],
        [bytes('register'), 'v'],
      ]),
    );
  });

  test('the final read records a missing key as an empty set or nil', () => {
    const result = run([`${ROLE}*0\r\n$-1\r\n+PONG\r\n`]);
    expect(result.values).toEqual(
      new Map<Bytes, unknown>([
        [bytes('set'), new Set()],
        [bytes('register'), null],
      ]),
    );
  });

  test('the final read retries after a closed connection or a LOADING error', () => {
    const loading = '-LOADING Redis is loading the dataset in memory\r\n';
    const result = run(['', `${ROLE}${loading.repeat(3)}`, `${ROLE}*0\r\n${loading}+PONG\r\n`, WHOLE]);
    expect(result.done).toBe(true);
    expect(result.values.get(bytes('set'))).toEqual(new Set(['a', 'b']));
  });

  test('the final read notes that its server is a replica, and stays incomplete for an unknown host', () => {
    expect(run([WHOLE.replace('$6\r\nmaster', '$5\r\nslave')])).toMatchObject({ isPrimary: false, done: true });
    expect(run([WHOLE], 'nobody')).toMatchObject({ server: null, done: false });
  });
});

describe('modelAgrees', () => {
  const history = new History();
  const invoke = (kind: 'setAdd' | 'register', key: string, token: string, executedAt: number): WriteRecord =>
    ({
      operation: history.invoke('C1', kind, bytes(key), bytes(token), micros(0), 0 as never),
      executedAt,
    }) as WriteRecord;
  const writes = [
    invoke('setAdd', 'set', 'a', 10),
    invoke('setAdd', 'set', 'b', 20),
    invoke('register', 'register', 'v', 10),
    invoke('register', 'register', 'w', 20),
  ];
  const late = [invoke('setAdd', 'set', 'late', 100), invoke('register', 'register', 'later', 100)];
  const read = (
    set: readonly string[] | null,
    register: string | null,
    more: Partial<FinalReadResult> = {},
  ): FinalReadResult => ({
    server: 'x',
    servers: new Map(),
    askedAt: 100,
    isPrimary: true,
    done: true,
    refusal: null,
    values: new Map<Bytes, ReadonlySet<Bytes> | Bytes | null>([
      [bytes('set'), set === null ? null : new Set(set.map((token) => bytes(token)))],
      [bytes('register'), register === null ? null : bytes(register)],
    ]),
    ...more,
  });
  const verdict = (surviving: readonly WriteRecord[], found: FinalReadResult): string =>
    modelAgrees(surviving, history, found).verdict;

  test('modelAgrees holds if the keys read at the end of a run contain exactly the writes expected to survive', () =>
    expect(verdict(writes, read(['b', 'a'], 'w'))).toBe('holds'));

  test.each([
    ['a member is missing', ['a'], 'w'],
    ['the set has an extra member', ['a', 'b', 'c'], 'w'],
    ['the set is empty', [], 'w'],
    ['the register has an older value', ['a', 'b'], 'v'],
    ['the register has no value', ['a', 'b'], null],
  ])('modelAgrees is violated if the final read differs from the ledger: %s', (_name, set, register) =>
    expect(verdict(writes, read(set, register))).toBe('violated'),
  );

  test('a write executed after the final read started may or may not be visible', () => {
    const surviving = [...writes, ...late];
    expect(verdict(surviving, read(['a', 'b'], 'w'))).toBe('holds');
    expect(verdict(surviving, read(['a', 'b', 'late'], 'later'))).toBe('holds');
    expect(verdict(surviving, read(['a', 'late'], 'later'))).toBe('violated');
    expect(verdict(surviving, read(['a', 'b'], 'v'))).toBe('violated');
  });

  test('modelAgrees is unknown if the final read did not finish or did not reach a primary', () => {
    expect(verdict(writes, read([], null, { done: false }))).toBe('unknown');
    expect(verdict(writes, read([], null, { isPrimary: false }))).toBe('unknown');
  });
});
