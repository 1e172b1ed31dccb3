/** Tests what the option `accept` of `sim.everyFault` matches, refuses and prints, and how failures are listed. */
import assert from 'node:assert/strict';
import { randomBytes, randomUUID } from 'node:crypto';
import { existsSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { describe, expect, test, vi } from 'vitest';
import type { AcceptedFailure, SimulateError, Simulation } from '../../scenarios/api/test.ts';
import { ignore } from './clients.ts';
import { type Body, capturePrinted, failureOf, printedEntries, run, wholeReportOf } from './helpers.ts';

const printed = capturePrinted();
const io = (sim: Simulation, options = {}) => new Redis(sim.url, options).on('error', ignore);
const failuresOf = (error: Error) => (error as SimulateError).failures;
const TWICE: AcceptedFailure = { fault: 'replyLost', at: 'INCR n', error: /counted 2/, reason: 'ioredis resends' };

const counting =
  (accept: readonly unknown[], keys = ['n']): Body =>
  async (sim) => {
    const redis = io(sim);
    const work = async () => {
      for (const key of keys) await redis.incr(key);
    };
    await sim.everyFault(work, { kinds: ['requestLost', 'replyLost'], accept: accept as AcceptedFailure[] });
    for (const count of await redis.mget(keys)) assert.ok(count === '1', `counted ${count}`);
  };

describe('an entry', () => {
  test('the line of a pass counts accepted failures apart, with their reasons', async () => {
    await run(counting([TWICE]));
    await run(counting([TWICE]), { seeds: 2 });
    expect(printed().split('\n')).toEqual([
      'sim.everyFault: passed 1 fault at 1 command; accepted 1 failure (ioredis resends).',
      expect.stringMatching(/^ {2}Not judged: any assertions after an accepted failure/),
      'sim.everyFault: passed 2 faults in 2 seeds, 1 fault at 1 command in the last; accepted 2 failures (ioredis resends).',
      expect.stringMatching(/^ {2}Not judged: any assertions after an accepted failure/),
      '',
    ]);
  });

  test.for<Partial<AcceptedFailure>>([{}, { at: 'incr' }, { at: 'INCR *' }, { error: 'ted 2' }, { error: /2/g }])(
    'with %o accepts the failure in every seed',
    (fields) => run(counting([{ fault: 'replyLost', reason: 'known', ...fields }]), { seeds: 3 }),
  );

  test.for<[Partial<AcceptedFailure>, boolean]>([
    [{ fault: 'requestLost' }, false],
    [{ at: 'INCR m' }, false],
    [{ at: 'DECR n' }, false],
    [{ error: /counted 3/ }, true],
  ])('with %o does not accept it', async ([fields, isMentioned]) => {
    const { message } = await failureOf(counting([{ ...TWICE, ...fields }]));
    expect(message).toMatch(/^counted 2/);
    expect(message.includes('An entry of accept has this fault, but another error.')).toBe(isMentioned);
  });

  test.for<[unknown, RegExp]>([
    [{ fault: 'replyLost' }, /accept\[0\]\.reason: is required and must be text/],
    [{ ...TWICE, script: 'return 1' }, /accept\[0\]\.script: must be the name of a script, or the start/],
    [{ ...TWICE, reason: ' ' }, /accept\[0\]\.reason: must be a text that is not blank/],
    [{ ...TWICE, fault: 'replylost' }, /accept\[0\]\.fault: .*replyLost/],
    [{ ...TWICE, at: 'INCR n 1' }, /accept\[0\]\.at: expected a command and at most one key pattern/],
    [{ ...TWICE, error: 2 }, /accept\[0\]\.error: must be a regular expression or a text/],
    [{ ...TWICE, eror: /2/ }, /accept\[0\].*eror/],
    ['replyLost', /accept\[0\]/],
  ])('%o is refused', async ([entry, problem]) => {
    expect((await failureOf(counting([entry]))).message).toMatch(problem);
  });

  test('it accepts neither a failure without a fault, nor a rerun that lacks its command', async () => {
    const accept: AcceptedFailure[] = [{ fault: 'replyLost', reason: 'all' }];
    const always: Body = (sim) => sim.everyFault(() => io(sim).incr('n'), { accept }).then(() => assert.fail('always'));
    expect((await failureOf(always)).message).toMatch(/^always/);
    let calls = 0;
    const once: Body = (sim) =>
      sim.everyFault(() => io(sim).get(calls++ < 2 ? 'a' : 'b'), { accept, kinds: ['replyLost'] });
    const { message } = await failureOf(once, { shared: ['calls'] });
    expect(message).toMatch(/a rerun did not send the command.*The fault never began/s);
    expect(message).not.toContain('To accept:');
  });

  test('an accepted error does not hide a violated invariant', async () => {
    const body: Body = async (sim) => {
      const accept = [{ fault: 'replyLost', error: 'known', reason: 'known' }] as const;
      const { status } = await sim.everyFault(() => sim.node('n1').call('GET', 'k'), { kinds: ['replyLost'], accept });
      if (status === 'rejected') for (let count = 0; count < 100; count++) await sim.node('n1').call('INCR', 'n');
      assert.ok(status === 'fulfilled', 'known');
    };
    await run(body, { deployment: 'replication' });
    const { message } = await failureOf(body, { deployment: 'replication', bugs: ['offsetNotAdvanced'] });
    expect(message).toMatch(/: violated.*replyLost at GET k/s);
  });

  test("the runner's count of assertions is that of the runs that pass", async () => {
    expect.assertions(2);
    await run(async (sim) => {
      const redis = io(sim);
      await sim.everyFault(() => redis.incr('n'), { kinds: ['replyLost'], accept: [{ ...TWICE, error: /'2'/ }] });
      expect(await redis.get('n')).toBe('1');
      expect(await redis.exists('n')).toBe(1);
    });
  });
});

describe('an entry that matches no failure', () => {
  const STALE: AcceptedFailure = { fault: 'requestLost', reason: 'fixed' };

  test('it fails the test at its call, and says whether its fault was tried', async () => {
    const error = await failureOf(counting([TWICE, STALE, { ...TWICE, at: 'GET n' }]));
    expect(error.message.split('\n')).toEqual([
      'sim.everyFault: 2 entries of accept match no failure.',
      "  { fault: 'requestLost', reason: 'fixed' }",
      '    Its fault was tried, and the test no longer fails in this way. If the bug is fixed, remove the entry.',
      "  { fault: 'replyLost', at: 'GET n', error: /counted 2/, reason: 'ioredis resends' }",
      '    The sweep tries no such fault. Check the entry, and the options kinds and lengthsMs.',
    ]);
    expect(error.stack).toContain('accept.test.ts');
    expect(printed()).toBe('');
  });

  test('a match in one seed is enough', () =>
    run((sim) => counting([TWICE, { ...TWICE, at: 'INCR m' }], sim.seed === 2 ? ['n', 'm'] : ['n'])(sim), {
      seeds: 3,
    }));

  test('an equal entry of another call does not count', async () => {
    const { message } = await failureOf(async (sim) => {
      const [redis, options] = [
        io(sim),
        { kinds: ['replyLost'], accept: [{ fault: 'replyLost', reason: 'x' }] } as const,
      ];
      await sim.everyFault(() => redis.incr('n'), options);
      await sim.everyFault(() => redis.set('k', 1), options);
      assert.equal(await redis.get('n'), '1');
    });
    expect(message).toMatch(/^sim\.everyFault: an entry of accept matches no failure/);
  });

  test.for<[Record<string, string>, boolean]>([
    [{ FAULTLINE_SEED: '1' }, false],
    [{ FAULTLINE_FAULT: '2' }, false],
    [{ FAULTLINE_SEEDS: '1' }, false],
    [{ FAULTLINE_SEEDS: '2' }, false],
    [{ FAULTLINE_SEED: '2', FAULTLINE_SEEDS: '4' }, false],
    [{ FAULTLINE_SEEDS: '4' }, true],
  ])('with %o, it is judged only if all three seeds of the test are run', async ([variables, isJudged]) => {
    for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
    const [{ status }] = await Promise.allSettled([run(counting([TWICE, STALE]), { seeds: 3 })]);
    expect(status).toBe(isJudged ? 'rejected' : 'fulfilled');
  });
});

describe('the printed entry', () => {
  const throwing =
    (keyOf: () => string, errorOf: () => unknown, accept: readonly AcceptedFailure[] = []): Body =>
    async (sim) => {
      const [redis, key] = [io(sim), keyOf()];
      await sim.everyFault(() => redis.incr(key), { kinds: ['replyLost'], accept });
      if ((await redis.get(key)) !== '1') throw errorOf();
    };

  test.for<[string, () => string, () => unknown]>([
    ['syntax', () => "it's [a] key", () => new Error("a/b (c) [d] {e} \\ ^$ .*+?| 'f' `g`\n\th\0 한글")],
    ['UUIDs', () => `job:${randomUUID()}`, () => new Error(`job ${randomUUID()} ran twice`)],
    ['hexadecimal IDs', () => `s:${randomBytes(16).toString('hex')}`, () => new Error(randomBytes(12).toString('hex'))],
    ['times', () => `at:${Date.now()}`, () => new Error(`late at ${Date.now()}, by ${Math.random()}`)],
    ['a long message', () => 'n', () => new Error(`${'word '.repeat(5000)}end`)],
    ['one long word', () => 'n', () => new Error('x'.repeat(100_000))],
    ['no error', () => 'n', () => undefined],
  ])('with %s, it accepts the failure in other seeds too, but no other error', async ([, keyOf, errorOf]) => {
    const { message } = await failureOf(throwing(keyOf, errorOf));
    expect(/To accept:.*/.exec(message)?.[0].length).toBeLessThan(400);
    await run(throwing(keyOf, errorOf, printedEntries(message)), { seeds: 4 });
    const other = await failureOf(throwing(keyOf, () => new Error('a new bug'), printedEntries(message)));
    expect(other.message).toMatch(/^a new bug/);
  });

  test('it tells apart objects that Vitest abbreviates in the same way', async () => {
    const errorWith = (last: number) => () => {
      const row = { first: 'a long enough value', second: 'another long value' };
      expect({ ...row, last }).toEqual({ ...row, last: 1 });
    };
    const accept = printedEntries((await failureOf(throwing(() => 'n', errorWith(2)))).message);
    await run(throwing(() => 'n', errorWith(2), accept));
    expect((await failureOf(throwing(() => 'n', errorWith(3), accept))).message).toMatch(/Received: .*last: 3/);
  });

  test('it names a numbered key exactly if the sweep has others like it, and a transaction by its command', async () => {
    const body =
      (accept: readonly AcceptedFailure[]): Body =>
      async (sim) => {
        const redis = io(sim);
        const work = async () => {
          await redis.incr('slot:1');
          await redis.incr('slot:2');
          await redis.multi().incr('total').exec();
        };
        await sim.everyFault(work, { kinds: ['replyLost'], accept });
        assert.ok(!(await redis.mget('slot:1', 'slot:2', 'total')).includes('2'), 'twice');
      };
    const entries = printedEntries((await failureOf(body([]))).message);
    expect(entries.map(({ at }) => at)).toEqual(['INCR slot:1', 'INCR slot:2', 'INCR total']);
    expect(failuresOf(await failureOf(body(entries.slice(1)))).map(({ command }) => command)).toEqual(['INCR slot:1']);
    await run(body(entries));
  });

  test('it has no secret, and still matches', async () => {
    const secret = ['tok', 'Q7wLx9', 'Zp4Rv2Mn8'].join('-');
    vi.stubEnv('API_TOKEN', secret);
    const [keyOf, errorOf] = [() => `cache:${secret}`, () => new Error(`refused ${secret}`)];
    const error = await failureOf(throwing(keyOf, errorOf));
    expect(error.message + JSON.stringify(failuresOf(error))).not.toContain(secret);
    expect(failuresOf(error)).toHaveLength(1);
    await run(throwing(keyOf, errorOf, printedEntries(error.message)));
  });
});

describe('the list of failures', () => {
  test('failures at one line of the test are listed apart if their messages or commands differ', async () => {
    const error = await failureOf(async (sim) => {
      const redis = io(sim, { autoResendUnfulfilledCommands: false, commandTimeout: 1000 });
      let charged = false;
      const pay = async () => {
        await redis.set('payment', 'pending', 'NX');
        charged = true;
        await redis.set('payment', 'done');
      };
      await sim.everyFault(pay, { kinds: ['requestLost'] });
      const outcome = `charged ${charged}, recorded ${await redis.get('payment')}`;
      assert.ok(outcome === 'charged true, recorded done', outcome);
    });
    const line = expect.stringMatching(/^test\/scripts\/accept\.test\.ts:\d+$/);
    const shared = {
      seed: 1,
      fault: 'requestLost',
      command: 'SET payment',
      sourceLine: line,
      errorLine: line,
      regression: expect.stringMatching(/^await sim\.atCommand\('SET payment', 'requestLost'/),
      accept: expect.stringMatching(/^\{ fault: 'requestLost', at: 'SET payment'/),
    };
    expect(failuresOf(error)).toEqual([
      { ...shared, faultNumber: 1, message: 'charged false, recorded null', recording: null },
      { ...shared, faultNumber: 2, message: 'charged true, recorded pending', recording: null },
    ]);
    expect(Object.keys(error)).not.toContain('failures');
  });

  test('of 50 failures, the error shows each message, stays short, and says where the others are', async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-accept-'));
    const keys = [...'vwxyz'].flatMap((first) => [...'ghijklmnop'].map((second) => first + second));
    const body: Body = async (sim) => {
      const redis = io(sim);
      await sim.everyFault(() => keys.reduce((last, key) => last.then(() => redis.incr(key)), Promise.resolve(0)), {
        kinds: ['replyLost'],
      });
      const index = (await redis.mget(keys)).indexOf('2');
      assert.ok(index < 0, index === 40 ? 'the rare one' : 'harmless');
    };
    const error = await failureOf(body, { saveTo: folder.path });
    expect(error.message.split('\n').length).toBeLessThan(90);
    expect(error.message).toMatch(/\n2\. replyLost at INCR zg.*the rare one.*44 more failures are not shown/s);
    expect(printedEntries(wholeReportOf(error))).toHaveLength(50);
    expect(failuresOf(error).filter(({ recording }) => existsSync(recording ?? ''))).toHaveLength(50);
    expect((await failureOf(counting([], keys.slice(0, 6)))).message).toMatch(/1 more failure is not.*\n.*saveTo/);
  });

  test('a failure without a sweep is data too', async () => {
    expect(failuresOf(await failureOf(() => assert.fail('wrong'), { seeds: [7] }))).toEqual([
      expect.objectContaining({ seed: 7, fault: null, command: null, message: 'wrong', recording: null }),
    ]);
  });
});
