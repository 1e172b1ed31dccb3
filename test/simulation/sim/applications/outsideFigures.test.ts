/** Tests the metrics of an external client: which lists count as job queues, and what counts as downtime or a write. */
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { type Bytes, bytes, encodeCommand } from '../../../../engine/index.ts';
import { type Shape, shapeTopology } from '../../../../scenarios/authoring/shapes.ts';
import { assertJobCountsConsistent } from '../../../../sim/applications/uses/jobs.ts';
import { InteractiveRun, idleScenario, openScenario, runScenario } from '../../../../sim/index.ts';
import { APP_METRICS, UNKNOWN, harmsOf } from '../../../../sim/analysis/outcome/appMetrics.ts';

const ignore = () => undefined;
const NEVER = { value: { recovery: 'never' } };
const unmeasured = (text: string) => ({ measured: false, reason: { text: expect.stringContaining(text) } });

const session = (shape: Shape = 'standalone', clients = ['outside']) => {
  const run = new InteractiveRun(openScenario(idleScenario(shapeTopology(shape)), { clients }), 1);
  run.warmUp();
  const pass = (ms: number) => run.advance(run.nowMicros + ms * 1000);
  /** Sends each command from the given client to `host`, on a new connection. */
  const sendAs = (client: string, host: string, ...commands: readonly (string | readonly string[])[]) => {
    for (const command of commands) {
      const words = typeof command === 'string' ? command.split(' ') : command;
      const handlers = { onData: ignore, onWritable: ignore, onClose: ignore };
      run.connect(client, { host, port: 6379 }, handlers, (link) => link.write(encodeCommand(words.map(bytes))));
      pass(20);
    }
  };
  const finish = () => {
    const report = run.finish();
    const group = report.outcome?.availability.groups.find(({ kind }) => kind === 'application');
    return { app: report.apps?.[0] ?? expect.fail('no report'), apps: report.apps ?? [], downtime: group?.downtime };
  };
  const sendTo = sendAs.bind(null, 'outside');
  /** Opens a persistent connection, and returns a function that sends a command on it. */
  const connect = (host: string, port = 6379) => {
    let write: (chunk: Bytes) => unknown = ignore;
    const handlers = { onData: ignore, onWritable: ignore, onClose: ignore };
    run.connect('outside', { host, port }, handlers, (link) => (write = (chunk) => link.write(chunk)));
    pass(20);
    return (...words: readonly string[]) => {
      write(encodeCommand(words.map(bytes)));
      pass(20);
    };
  };
  return { run, pass, connect, send: sendTo.bind(null, 'n1'), sendTo, sendAs, finish };
};

const appAfter = (...commands: readonly (string | readonly string[])[]) => {
  const { send, pass, finish } = session();
  send(...commands);
  pass(1500);
  return finish().app;
};

describe('the detection of list-based job queues', () => {
  test.each(['LPOP l', 'BRPOP l 1', 'LMOVE l m LEFT RIGHT', 'LMPOP 1 l LEFT', 'BLMPOP 1 2 k l RIGHT'])(
    'a list filled with RPUSH counts as a job queue when it is read with %s',
    (take) =>
      expect(appAfter('RPUSH l a b', take).jobs).toEqual({ added: 2, run: 1, runTwice: 0, lost: 0, neverRun: 1 }),
  );

  test.each(['RPOP l', 'RPOPLPUSH l m', 'LRANGE l 0 -1', 'LTRIM l 0 0'])(
    'a list filled with RPUSH does not count as a job queue when it is used with %s',
    (take) => expect(harmsOf([appAfter('RPUSH l a b', take)])).toEqual({ duplicates: 0 }),
  );

  test('a queue is not measured if a script pops an element but returns something else', () => {
    const take = (reply: string) => ['EVAL', `local id = redis.call('LPOP', 'l') return ${reply}`, '0'];
    expect(appAfter('RPUSH l a', take('id')).jobs).toMatchObject({ run: 1 });
    const app = appAfter('RPUSH l a', take("'payload'"));
    expect([app.jobs, app.unmeasuredQueues]).toEqual([undefined, ['l']]);
    expect(harmsOf([app])).toMatchObject({ 'lost-jobs': null, 'duplicate-jobs': null, 'unprocessed-jobs': null });
  });

  test.each([
    [['LRANGE l 0 9', 'LTRIM l 10 -1']],
    [['LINDEX l 0', 'LREM l 1 b']],
    [['LREM l 1 b']],
    [['LMOVE l l LEFT RIGHT']],
    [['LSET l 0 d']],
    [['LTRIM l 1 -1']],
    [['LINSERT l BEFORE b d']],
    [[['EVAL', "local all = redis.call('LRANGE', 'l', 0, -1) redis.call('DEL', 'l') return all", '0']]],
  ])('a queue is not measured if its elements are edited or removed without a pop: %j', (drain) => {
    const app = appAfter('RPUSH l a b c', 'BLPOP l 1', ...drain);
    expect([app.jobs, app.unmeasuredQueues]).toEqual([undefined, ['l']]);
  });

  test("a list's jobs are not counted if the client pushes back a unique element that it has popped", () => {
    expect(appAfter('RPUSH l a b c', 'BLPOP l 1', 'RPUSH l a').unmeasuredQueues).toEqual(['l']);
    expect(appAfter('RPUSH l a a', 'BLPOP l 1', 'RPUSH l a').jobs).toMatchObject({ added: 3, run: 1 });
  });

  test.each(['LRANGE l 0 9', 'EXPIRE l 60'])('a queue is still measured when the client also sends %s', (command) =>
    expect(appAfter('RPUSH l a b c', 'BLPOP l 1', command).jobs).toMatchObject({ added: 3, run: 1 }),
  );

  test('a queue is not measured if a script replaces the whole list', () => {
    const signal = ['EVAL', "redis.call('DEL', 'l') redis.call('LPUSH', 'l', 1)", '0'];
    expect(appAfter('BLPOP l 0.01', signal, signal, signal).unmeasuredQueues).toEqual(['l']);
  });

  test.each([
    ["redis.call('LPUSH', 'l', 1) redis.call('LTRIM', 'l', 0, 0)", undefined],
    ["redis.call('DEL', 'l') redis.call('LPUSH', 'l', 'free')", undefined],
    ["redis.call('LPUSH', 'l', ARGV[1])", undefined],
    ["redis.call('LPUSH', 'l', 'job of ' .. ARGV[1])", 2],
  ])("a list that a lock's release script pushes to is a job queue only if it carries job data: %s", (push, added) => {
    const release = `${push} redis.call('DEL', 'lock')`;
    const turn = (token: string) => [`SET lock ${token} NX`, 'BLPOP l 1', ['EVAL', release, '0', token]];
    const app = appAfter(...turn('first'), ...turn('second'));
    expect([app.jobs?.added, app.unmeasuredQueues, app.locks?.acquired]).toEqual([added, undefined, 2]);
  });

  test.each([{ id: '1', task: 't' }, {}])(
    'a queue is not measured if Celery or Kombu has redelivered a task with the headers %j',
    (own) => {
      const envelope = (headers: object) =>
        JSON.stringify({ body: '', headers: { ...own, ...headers }, properties: { delivery_tag: 'x' } });
      const take = 'BRPOP celery 1';
      const app = appAfter(
        ['LPUSH', 'celery', envelope({})],
        take,
        ['RPUSH', 'celery', envelope({ redelivered: true })],
        take,
      );
      expect(app.unmeasuredQueues).toEqual(['celery']);
    },
  );
});

test.each([
  [['SUBSCRIBE news', 'PUBLISH news 1'], 0],
  [['SUBSCRIBE __keyevent@0__:expired'], null],
  [['SUBSCRIBE news', ['EVAL', "redis.call('PUBLISH', 'news', 1)", '0']], null],
])('missed messages are counted only if an application published them: %j', (commands, missed) =>
  expect(harmsOf([appAfter(...commands)])['missed-messages']).toBe(missed),
);

test.each([
  [["redis.call('PUBLISH', 'news', 1)", '0'], null],
  [["redis.call('PUBLISH', KEYS[1], 1)", '1', 'news'], null],
  [["redis.call('publish', 'ne' .. ARGV[1], 1)", '0', 'ws'], null],
  [["redis.call('PUBLISH', ARGV[1], 1)", '1', 'news', 'other'], 0],
])('missed messages are not measured if a script may publish to the subscribed channel: %j', (words, missed) => {
  const { run, sendAs, pass, finish } = session('standalone', ['outside', 'other']);
  sendAs('outside', 'n1', 'PSUBSCRIBE n*');
  run.inject({ do: 'kill', target: 'n1', forMs: 500 });
  pass(1000);
  sendAs('other', 'n1', ['EVAL', ...words]);
  const { app, apps } = finish();
  expect(harmsOf([app])['missed-messages']).toBe(missed);
  expect(APP_METRICS.find(({ key }) => key === 'messagesPublished')?.of(apps[1] ?? app)).toBe(UNKNOWN);
});

test('a lock release is recognised in a script that also writes another key', () => {
  const source = "if redis.call('GET', 'lock') == ARGV[1] then redis.call('SET', 'k', 1) redis.call('DEL', 'lock') end";
  const turn = (token: string) => [`SET lock ${token} NX PX 9000`, ['EVAL', source, '0', token]];
  expect(appAfter(...turn('a'), ...turn('b')).locks).toEqual({ acquired: 2, conflicts: 0, conflictMs: 0 });
});

describe('the release of a lock', () => {
  const source = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";
  const release = ['EVALSHA', createHash('sha1').update(source).digest('hex'), '1', 'lock', 'a'];

  test('a lock counts as released when its release script is first sent, even if the reply is NOSCRIPT', () => {
    const [load, other] = [['SCRIPT', 'LOAD', source], 'SET lock b NX PX 1'];
    const { send, pass, finish } = session();
    send('SET lock a NX PX 100', release);
    pass(200);
    send(other, load, release);
    expect(finish().app.locks).toEqual({ acquired: 2, conflicts: 0, conflictMs: 0 });
  });

  test('a lock counts as released as soon as its holder sends SCRIPT LOAD for the release script', () => {
    const { run, send, connect, pass, finish } = session();
    const [holder, other] = [connect('n1'), connect('n1')];
    send('SET lock a NX PX 100');
    run.inject({ do: 'pause', target: 'n1', forMs: 1000 });
    other('SET', 'lock', 'b', 'NX');
    holder('SCRIPT', 'LOAD', source);
    pass(1000);
    holder(...release);
    expect(finish().app.locks).toEqual({ acquired: 2, conflicts: 0, conflictMs: 0 });
  });

  test.each([
    [0, null],
    [1500, 1],
  ])(
    'lock conflicts are left uncounted only if the holder releases just after reconnecting (%i ms later)',
    (ms, conflicts) => {
      const { run, send, connect, pass, finish } = session();
      connect('n1')('SET', 'lock', 'a', 'NX', 'PX', '9000');
      run.inject({ do: 'kill', target: 'n1', forMs: 500 });
      pass(1000);
      send('SET lock b NX PX 9000');
      const holder = connect('n1');
      pass(ms);
      holder('EVAL', source, '1', 'lock', 'a');
      expect(harmsOf([finish().app])['lock-conflicts']).toBe(conflicts);
    },
  );
});

test('a lock acquired with EVALSHA is counted even if another application loaded the script', () => {
  const { send, sendAs, finish } = session('standalone', ['outside', 'other']);
  const source = "return redis.call('SET', 'lock', ARGV[1], 'NX', 'PX', 9000)";
  sendAs('other', 'n1', ['SCRIPT', 'LOAD', source]);
  send(['EVALSHA', createHash('sha1').update(source).digest('hex'), '0', 'a']);
  expect(finish().app.locks).toMatchObject({ acquired: 1 });
});

test('a client that keeps getting NOSCRIPT is reported as never recovering', () => {
  const { send, pass, finish } = session();
  for (let time = 0; time < 10; time++) {
    send('GET a', `EVALSHA ${'0'.repeat(40)} 0`);
    pass(300);
  }
  expect(finish().downtime).toMatchObject(NEVER);
});

test("a subscriber's outage is attributed to its PSUBSCRIBE command", () => {
  const { run, send, pass, finish } = session();
  send('SET a 1', 'PSUBSCRIBE news.*');
  run.inject({ do: 'pause', target: 'n1', forMs: 3000 });
  pass(4000);
  send('SET a 2');
  expect(finish().app.outageSource?.command).toBe('PSUBSCRIBE');
});

test('a subscription whose server is still down at the end is reported as disconnected', () => {
  const { run, send, pass, finish } = session();
  send('SUBSCRIBE news');
  run.inject({ do: 'power', target: 'n1' });
  pass(3000);
  expect(finish().app.messages?.disconnected).toBe(1);
});

test('assertJobCountsConsistent rejects more job runs than added and repeated jobs can explain', () => {
  const totals = { added: 10, run: 11, runTwice: 0, lost: 0 };
  expect(() => assertJobCountsConsistent([totals])).toThrow(/more jobs ran/);
  for (const more of [{ runTwice: 1 }, { retried: 1 }, { unacknowledged: 1 }])
    expect(() => assertJobCountsConsistent([{ ...totals, ...more }])).not.toThrow();
});

test('a read that finds its key expired does not count as a write', () => {
  const { send, pass, finish } = session();
  // Use several reads, because active expiry runs every 100 ms and may delete the key first.
  for (const read of ['GET k', 'EXISTS k', 'LPOP k', 'TTL k', 'EXPIRETIME k']) send('SET k 1 PX 5', read);
  send('SET k 1', 'DEL k');
  pass(100);
  expect(finish().app.writes?.acknowledged).toBe(7);
});

describe('the downtime of an external client', () => {
  const restarted = () => {
    const one = session();
    one.send('SET a 1', 'BLPOP jobs 0');
    one.run.inject({ do: 'kill', target: 'n1', forMs: 500 });
    one.pass(600);
    return one;
  };

  test('downtime is not measured if a consumer never reconnects, even though the producer does', () => {
    const { send, pass, finish } = restarted();
    send('RPUSH jobs a');
    pass(2000);
    send('RPUSH jobs b');
    expect(finish().downtime).toMatchObject(unmeasured('waited for jobs until'));
  });

  test("downtime covers the whole period in which a slow writer's writes are discarded", () => {
    const { run, send, sendTo, pass, finish } = session('sentinel');
    send('SET a 0');
    run.inject({ do: 'partition', with: { groups: [['n1', 'outside']] }, forMs: 40_000 });
    for (let value = 1; value < 60; value++) {
      send(`SET a ${value}`);
      pass(1000);
    }
    for (const node of ['n2', 'n3']) sendTo(node, 'SET a 60');
    const { app, downtime } = finish();
    expect(app.writes?.lost).toBeGreaterThan(30);
    expect(downtime).toMatchObject({ value: { totalMs: expect.closeTo(60_000, -4) } });
    expect(app.outageSource).toBeUndefined();
  });

  test('downtime is not measured if one regular command resumes much later than the others', () => {
    const { run, send, pass, finish } = session();
    const repeat = (times: number, ...commands: string[]) => {
      for (let time = 0; time < times; time++) {
        send(...commands);
        pass(200 - 20 * commands.length);
      }
    };
    repeat(10, 'SET a 1', 'GET a');
    run.inject({ do: 'kill', target: 'n1', forMs: 500 });
    repeat(30, 'GET a');
    repeat(5, 'SET a 2', 'GET a');
    expect(finish().downtime).toMatchObject(unmeasured("add --progress 'SET a'"));
  });

  test('downtime is not extended by a command that also pauses when there is no outage', () => {
    const { run, send, pass, finish } = session();
    for (let tick = 0; tick < 90; tick++) {
      if (tick === 50) run.inject({ do: 'kill', target: 'n1', forMs: 500 });
      send('GET a', ...(tick % 40 < 10 ? ['SET a 1'] : []));
      pass(180);
    }
    expect(finish().downtime).toMatchObject({ value: { totalMs: expect.closeTo(600, -3) } });
  });

  test('downtime is not extended by a periodic command that is not yet due', () => {
    const { run, send, pass, finish } = session();
    for (let push = 1; push <= 64; push++) {
      if (push === 41) run.inject({ do: 'pause', target: 'n1', forMs: 3000 });
      send('LPUSH feed a');
      if (push % 8 === 0) send('LTRIM feed 0 3');
      pass(push === 41 ? 3000 : 180);
    }
    expect(finish().downtime).toMatchObject({ value: { totalMs: expect.closeTo(3000, -3) } });
  });

  test.each(['BLPOP jobs 0', 'BLPOP other jobs 0', 'LPOP jobs'])(
    "a consumer's downtime ends when it sends %s",
    (take) => {
      const { send, pass, finish } = restarted();
      send('RPUSH jobs a', take);
      pass(2000);
      expect(finish().downtime).toMatchObject({ value: { totalMs: expect.closeTo(600, -3) } });
    },
  );

  test('downtime excludes skipped time, also in a replay', () => {
    const { run, send, finish } = restarted();
    run.skip(60_000_000);
    send('BLPOP jobs 1', 'SET a 2');
    const replayed = runScenario(run.recording() ?? expect.fail('no recording'), 1);
    const { app, downtime } = finish();
    expect(downtime).toMatchObject({ value: { totalMs: expect.closeTo(600, -3) } });
    expect(replayed.apps).toEqual([app]);
  });

  test.each([
    [4, { value: { recovery: 'recovered' } }],
    [30, { reason: { phrase: { code: 'unmeasured.shardQuiet' } } }],
  ])(
    "a cluster shard's downtime is measured only if the client writes to it again soon (after %i s)",
    (seconds, expected) => {
      const { run, sendTo, pass, finish } = session('cluster');
      // Key b is on n1, and key c on n2.
      sendTo('n1', 'SET b 1');
      run.inject({ do: 'kill', target: 'n1', forMs: 500 });
      for (let second = 0; second < seconds; second++) {
        pass(1000);
        sendTo('n2', 'SET c 1');
      }
      sendTo('n1', 'SET b 2');
      expect(finish().downtime).toMatchObject(expected);
    },
  );

  test('downtime is not measured if the client may have been idle', () => {
    const { send, pass, finish } = restarted();
    pass(10_000);
    send('BLPOP jobs 1', 'SET a 2');
    expect(finish().downtime).toMatchObject({ reason: { phrase: { code: 'unmeasured.appQuiet' } } });
  });
});

describe("downtime while only some of a client's commands succeed", () => {
  /** Runs a producer and a consumer, fails over, calls `after` every 200 ms, and returns the reported downtime. */
  const downtimeWith = (after: (send: ReturnType<typeof session>['sendTo'], atMs: number) => void) => {
    const { run, pass, sendTo, finish } = session('replication');
    const repeat = (count: number, act: (atMs: number) => void) => {
      for (let index = 0; index < count; index++) {
        act(index * 200);
        pass(160);
      }
    };
    repeat(10, () => sendTo('n1', 'RPUSH l a', 'LPOP l'));
    run.inject({ do: 'command', target: 'n1', with: { argv: ['FAILOVER'] } });
    pass(100);
    sendTo('n1', 'RPUSH l a');
    repeat(30, (atMs) => after(sendTo, atMs));
    return finish().downtime;
  };

  test('a producer that is refused until the end never recovers, although the consumer succeeds', () => {
    const downtime = downtimeWith((send) => [send('n1', 'RPUSH l a'), send('n2', 'LPOP l')]);
    expect(downtime).toMatchObject(NEVER);
  });

  test("a command's success on the new primary does not hide its rejection by the old primary", () => {
    const always = downtimeWith((send) => [send('n1', 'RPUSH l a'), send('n2', 'RPUSH l b', 'LPOP l')]);
    expect(always).toMatchObject(unmeasured('RPUSH of outside failed or waited'));
    const atFirst = downtimeWith((send, atMs) => [
      send(atMs < 3000 ? 'n1' : 'n2', 'RPUSH l a'),
      send('n2', 'RPUSH l b', 'LPOP l'),
    ]);
    expect(atFirst).toMatchObject({ value: { recovery: 'recovered', totalMs: expect.closeTo(3200, -3) } });
  });

  test("a producer's period of rejections counts as downtime, although the consumer succeeds", () => {
    const downtime = downtimeWith((send, atMs) => [send(atMs < 4000 ? 'n1' : 'n2', 'RPUSH l a'), send('n2', 'LPOP l')]);
    expect(downtime).toMatchObject({ value: { recovery: 'recovered', totalMs: expect.closeTo(4000, -3) } });
  });

  test.each([
    ['RPUSH', 'LPOP l'],
    ['LPOP', 'RPUSH l a'],
  ])('downtime is not measured if a regular %s stops at the outage while other commands continue', (ended, other) =>
    expect(downtimeWith((send) => send('n2', other))).toMatchObject(unmeasured(`sent ${ended} l regularly`)),
  );
});

test('an outage that ends after its partition is healed is reported as recovered', () => {
  const { run, pass, send } = session('sentinel');
  send('SET a 1');
  run.inject({ do: 'partition', with: { groups: [['primary', 'outside']] } });
  while (!run.events.all.some(({ type }) => type === 'failover')) pass(50);
  run.inject({ do: 'heal' });
  const zone = run.finish().outcome?.availability.groups.find(({ kind }) => kind !== 'application');
  expect(zone?.downtime).toMatchObject({ value: { recovery: 'recovered' } });
});

test.each([
  [['SET a 1', 'QUIT']],
  [['SUBSCRIBE news', 'QUIT']],
  [['SET a 1', 'BRPOP l 2', 'BRPOP l 2', 'BRPOP l 2', 'GET a']],
])('the pipeline %j causes no reported downtime', (commands) => {
  const { run, pass, send, finish } = session();
  const handlers = { onData: ignore, onWritable: ignore, onClose: ignore };
  run.connect('outside', { host: 'n1', port: 6379 }, handlers, (link) => {
    for (const command of commands) link.write(encodeCommand(command.split(' ').map(bytes)));
  });
  pass(8000);
  send('SET a 2');
  expect(finish().downtime).toMatchObject({ measured: true, value: { totalMs: 0 } });
});

test("repeated rejections of a worker's BRPOP count as one continuous outage", () => {
  const { run, pass, send, sendTo, finish } = session('replication');
  send('RPUSH l a', 'BRPOP l 0', 'BRPOP l 0');
  // FAILOVER waits for the replica's next acknowledgement, which comes once a second.
  const demotedMs = Math.ceil(run.nowMicros / 1e6) * 1000;
  run.inject({ do: 'command', target: 'n1', with: { argv: ['FAILOVER'] } });
  for (const ms of [1500, 1500, 1500]) {
    pass(ms);
    sendTo('n2', 'SET a 1');
    send('BRPOP l 0');
  }
  pass(2000);
  expect(finish().downtime).toMatchObject({
    value: { recovery: 'never', sinceMs: expect.closeTo(demotedMs, -3), otherMs: 0 },
  });
});

test('rejected transactions count as downtime, although their WATCH succeeds', () => {
  const { run, pass, finish } = session('replication');
  const transfer = (host: string) => {
    run.connect('outside', { host, port: 6379 }, { onData: ignore, onWritable: ignore, onClose: ignore }, (link) => {
      for (const command of ['WATCH a', 'MULTI', 'INCR a', 'EXEC', 'UNWATCH', 'GET a'])
        link.write(encodeCommand(command.split(' ').map(bytes)));
    });
    pass(200);
  };
  transfer('n1');
  run.inject({ do: 'command', target: 'n1', with: { argv: ['FAILOVER'] } });
  pass(1200);
  for (let count = 0; count < 25; count++) transfer(count < 20 ? 'n1' : 'n2');
  expect(finish().downtime).toMatchObject({ value: { recovery: 'recovered', totalMs: expect.closeTo(4000, -3) } });
});

test('a client that abandons a blocking call on a reachable server has no downtime', () => {
  const { run, send, pass, finish } = session();
  send('SET a 1');
  for (let count = 0; count < 3; count++) {
    const handlers = { onData: ignore, onWritable: ignore, onClose: ignore };
    let close: () => void = ignore;
    run.connect('outside', { host: 'n1', port: 6379 }, handlers, (link) => {
      link.write(encodeCommand(['BRPOP', 'jobs', '1'].map(bytes)));
      close = () => link.close();
    });
    pass(900);
    close();
    pass(1500);
  }
  send('SET a 2');
  expect(finish().app.outageMs).toBe(0);
});

test('lists with a timestamp in their name are treated as scheduled jobs, and are not measured', () => {
  const app = appAfter(
    'RPUSH due:1700000020 a',
    'RPUSH due:1700000021 b',
    'LPOP due:1700000020',
    'LPOP due:1700000021',
  );
  expect([app.jobs, app.unmeasuredQueues]).toEqual([undefined, ['due:*']]);
});

test('a successful script does not end the outage of another script that gets NOSCRIPT', () => {
  const { send, pass, finish } = session();
  for (let count = 0; count < 30; count++) {
    send(`EVALSHA ${'a'.repeat(40)} 0`, ['EVAL', 'return 1', '0']);
    pass(100);
  }
  expect(finish().downtime).toMatchObject(NEVER);
});

test("extending a lock's TTL is not a conflict with an earlier holder whose lock has expired", () => {
  const { send, pass, finish } = session();
  send('SET lock forgotten NX PX 100');
  pass(200);
  send('SET lock a NX PX 1000', 'DEL lock', 'SET lock other PX 500', 'PEXPIRE lock 900');
  pass(1000);
  send('SET lock b NX PX 1000', 'DEL lock');
  expect(finish().app.locks).toMatchObject({ acquired: 3, conflicts: 0 });
});

test('messages published while a subscriber is disconnected count as missed, even if it soon unsubscribes', () => {
  const { run, send, connect, pass, finish } = session();
  connect('n1')('SUBSCRIBE', 'news');
  run.inject({ do: 'kill', target: 'n1', forMs: 200 });
  pass(500);
  send('PUBLISH news a', 'PUBLISH news b');
  const again = connect('n1');
  again('SUBSCRIBE', 'news');
  again('UNSUBSCRIBE', 'news');
  expect(finish().app.messages).toMatchObject({ published: 2, missed: 2 });
});

test('a removed Bull job does not count as lost, and its deduplication key does not count as a lock', () => {
  const { run, send, pass, finish } = session();
  const add = `redis.call('SET', 'bull:q:de:x', '1', 'NX')
    redis.call('HSET', 'bull:q:1', 'name', 'n', 'data', '{}', 'opts', '{}', 'timestamp', '5')`;
  send(['EVAL', add, '1', 'bull:q:id'], ['EVAL', "redis.call('DEL', 'bull:q:1', KEYS[1])", '1', 'bull:q:de:x', '1']);
  run.inject({ do: 'kill', target: 'n1', forMs: 200 });
  pass(500);
  const { jobs, locks } = finish().app;
  expect([jobs, locks]).toEqual([expect.objectContaining({ added: 1, lost: 0 }), undefined]);
});

describe('stream entries that a script reads with XREADGROUP', () => {
  const READ = "redis.call('XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', 1, 'STREAMS', 's', '>')";
  const after = (script: string) =>
    appAfter(
      'XGROUP CREATE s g 0 MKSTREAM',
      'XADD s * n 1',
      'XADD s * n 2',
      'XREADGROUP GROUP g c COUNT 1 STREAMS s >',
      ['EVAL', script, '0'],
    );

  test('stream entries count as processed if the script that reads them returns them', () =>
    expect(after(`return ${READ}`).streams).toMatchObject({ added: 2, processed: 2, neverProcessed: 0 }));

  test.each([`return cjson.encode(${READ})`, `return #${READ.replace("'STREAMS'", "'NOACK', 'STREAMS'")}`])(
    'stream entries are not measured when they are read by the script %s',
    (script) => expect(harmsOf([after(script)])).toMatchObject({ 'unprocessed-jobs': null }),
  );

  test('XAUTOCLAIM JUSTID in a script does not make a stream entry count as processed twice', () =>
    expect(after("return redis.call('XAUTOCLAIM', 's', 'g', 'c', 0, 0, 'JUSTID')").jobs).toMatchObject({
      run: 1,
      runTwice: 0,
      neverRun: 1,
    }));
});

test('a BullMQ job that its worker releases counts as retried, and a stalled job as run twice', () => {
  const script = (source: string) => ['EVAL', source, '1', 'q:id'];
  const add = script("redis.call('HSET', 'q:1', 'name', 'n', 'data', '{}', 'opts', '{}', 'timestamp', '5')");
  const take = script("redis.call('SET', 'q:1:lock', 't') return {redis.call('HGETALL', 'q:1'), '1'}");
  const giveBack = script("redis.call('DEL', 'q:1:lock') redis.call('ZADD', 'q:delayed', 9, '1')");
  const recover = script("redis.call('RPUSH', 'q:wait', '1')");
  expect(appAfter(add, take, giveBack, take).jobs).toMatchObject({ retried: 1, runTwice: 0 });
  expect(appAfter(add, take, recover, take).jobs).toMatchObject({ runTwice: 1 });
});

describe('sentinels that do not reply', () => {
  const downtimeOf = (keepsWorking: boolean) => {
    const { run, pass, connect, finish } = session('sentinel');
    const [data, sentinel] = [connect('n1'), connect('s1', 26_379)];
    const work = (times: number) => {
      for (let count = 0; count < times; count++) {
        data('SET', 'k', 'v');
        pass(80);
      }
    };
    work(20);
    run.inject({ do: 'pause', target: 's1', forMs: 5000 });
    pass(20);
    sentinel('SENTINEL', 'MASTERS');
    if (keepsWorking) work(50);
    else pass(5000);
    work(20);
    return finish().downtime;
  };

  test('downtime is not measured if regular writes stop while a sentinel does not reply', () =>
    expect(downtimeOf(false)).toMatchObject(unmeasured('sent SET k regularly')));
  test('an unresponsive sentinel causes no downtime if regular writes continue', () =>
    expect(downtimeOf(true)).toMatchObject({ value: { totalMs: 0 } }));
});

test("a job added in the client's last second is not counted as never run", () => {
  const { send, pass, finish } = session();
  send('RPUSH l a', 'BLPOP l 1', 'RPUSH l b');
  pass(100);
  expect(finish().app.jobs).toMatchObject({ added: 2, run: 1, neverRun: 0 });
});

test.each(['XADD s MAXLEN 2 4-1 n 4', 'XADD s MINID 3 4-1 n 4', 'XTRIM s MAXLEN 1'])(
  'an unread stream entry that %s trims counts as lost',
  (trim) => {
    const added = [1, 2, 3].map((n) => `XADD s ${n}-1 n ${n}`);
    const app = appAfter('XGROUP CREATE s g 0 MKSTREAM', ...added, 'XREADGROUP GROUP g c COUNT 1 STREAMS s >', trim);
    expect(app.streams).toMatchObject({ processed: 1, lost: 1 });
  },
);

test('a consumer that is refused until the end of the run is reported as never recovering', () => {
  const { run, pass, connect, finish } = session();
  const [producer, consumer] = [connect('n1'), connect('n1')];
  producer('XGROUP', 'CREATE', 's', 'g', '0', 'MKSTREAM');
  run.inject({ do: 'command', target: 'n1', with: { argv: ['FLUSHALL'] } });
  for (let count = 0; count < 6; count++) {
    pass(400);
    consumer('XREADGROUP', 'GROUP', 'g', 'c', 'BLOCK', '100', 'STREAMS', 's', '>');
    producer('SET', 'k', 'v');
  }
  expect(finish().downtime).toMatchObject({ value: { recovery: 'never' } });
});

test('downtime is not measured if regular reads stop after an abandoned read, while writes continue', () => {
  const { run, pass, connect, finish } = session('sentinel');
  const writer = connect('n1');
  const handlers = { onData: ignore, onWritable: ignore, onClose: ignore };
  const work = (times: number, reads: boolean) => {
    for (let count = 0; count < times; count++) {
      writer('SET', 'k', 'v');
      if (reads) reader('GET', 'k');
      pass(60);
    }
  };
  const reader = connect('n3');
  work(20, true);
  run.inject({ do: 'pause', target: 'n2', forMs: 4000 });
  pass(20);
  let close = ignore as () => void;
  run.connect('outside', { host: 'n2', port: 6379 }, handlers, (link) => {
    link.write(encodeCommand(['GET', 'k'].map(bytes)));
    close = () => link.close();
  });
  work(6, false);
  close();
  work(30, false);
  work(20, true);
  expect(finish().downtime).toMatchObject(unmeasured('sent GET k regularly'));
});

test('downtime is not measured if one regular script resumes much later than another', () => {
  const { run, pass, send, finish } = session();
  const [add, take] = ['a', 'b'].map((key) => ['EVAL', `return redis.call('INCR', '${key}')`, '0']) as [
    string[],
    string[],
  ];
  const repeat = (times: number, ...commands: string[][]) => {
    for (let count = 0; count < times; count++) {
      send(...commands);
      pass(200);
    }
  };
  repeat(10, add, take);
  run.inject({ do: 'kill', target: 'n1', forMs: 1500 });
  repeat(50, take);
  repeat(10, add, take);
  expect(finish().downtime).toMatchObject(unmeasured('sent EVAL regularly'));
});

test('downtime is not measured if a subscriber disconnects from a dead server and never returns', () => {
  const { run, pass, sendTo, finish } = session('replication');
  const handlers = { onData: ignore, onWritable: ignore, onClose: ignore };
  let close = ignore as () => void;
  run.connect('outside', { host: 'n2', port: 6379 }, handlers, (link) => {
    link.write(encodeCommand(['SUBSCRIBE', 'news'].map(bytes)));
    close = () => link.close();
  });
  pass(1000);
  run.inject({ do: 'power', target: 'n2' });
  pass(5000);
  close();
  pass(20);
  sendTo('n1', 'SET a 1');
  expect(finish().downtime).toMatchObject(unmeasured('waited for news until'));
});

test('an SADD retried during a server pause counts as one write, and the pause explains the downtime', () => {
  const { run, pass, send } = session('replication');
  send('SADD s a');
  run.inject({ do: 'partition', with: { groups: [['n2', 'n3']] } });
  pass(1000);
  run.inject({ do: 'pause', target: 'n1', forMs: 1800 });
  const handlers = { onData: ignore, onWritable: ignore, onClose: ignore };
  let close = ignore as () => void;
  run.connect('outside', { host: 'n1', port: 6379 }, handlers, (link) => {
    link.write(encodeCommand(['SADD', 's', 'b'].map(bytes)));
    close = () => link.close();
  });
  pass(1000);
  close();
  pass(1000);
  send('SADD s b');
  const { ledger, explanation } = run.finish();
  expect(ledger.acknowledged).toBe(2);
  expect(explanation?.accounts?.downtime?.phases.filter(({ name }) => name === 'fault')).toMatchObject([
    { detail: 'pause' },
  ]);
});

test('downtime is not measured if a consumer disappears during a job while the producer continues', () => {
  const { run, pass, send, finish } = session();
  for (const job of ['a', 'b', 'c']) send(`RPUSH q ${job}`, 'BLPOP q 1');
  pass(500);
  run.inject({ do: 'kill', target: 'n1', forMs: 1500 });
  for (let job = 0; job < 30; job++) {
    send(`RPUSH q ${job}`);
    pass(200);
  }
  expect(finish().downtime).toMatchObject({
    measured: false,
    reason: { text: expect.stringContaining('waited for q until') },
  });
});

describe('regular writes that stop after their first success following an outage', () => {
  const downtimeOf = (then: 'stays' | 'leaves' | 'reads' | 'ends') => {
    const { run, pass, send, finish } = session();
    for (let count = 0; count < 20; count++) {
      send(`SET order:${count} paid`);
      pass(80);
    }
    run.inject({ do: 'kill', target: 'n1', forMs: 2500 });
    pass(2700);
    let close: () => void = ignore;
    run.connect(
      'outside',
      { host: 'n1', port: 6379 },
      { onData: ignore, onWritable: ignore, onClose: ignore },
      (link) => {
        link.write(encodeCommand(['SET', 'order:20', 'paid'].map(bytes)));
        close = () => link.close();
      },
    );
    pass(100);
    if (then === 'leaves') close();
    if (then === 'reads') send('GET order:20');
    if (then !== 'ends') pass(10_000);
    return finish().downtime;
  };

  test('downtime is not measured if a client writes just once after an outage and then stays idle', () =>
    expect(downtimeOf('stays')).toMatchObject(unmeasured('sent SET order:* regularly')));

  test.each(['leaves', 'reads', 'ends'] as const)(
    'downtime is measured if a client writes once after an outage and then %s',
    (then) =>
      expect(downtimeOf(then)).toMatchObject({ value: { recovery: 'recovered', totalMs: expect.closeTo(2700, -2) } }),
  );
});
