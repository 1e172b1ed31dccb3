/** Tests that the rounds of `faultline sweep` are comparable, and that its results can be repeated and accepted. */
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { SweepReport } from '../../scenarios/cli/documents/sweepDocument.ts';
import { SWEPT_URL, sweptFolder } from '../support/sweepCommand.ts';

const LOST = ['--only', 'requestLost', '--only', 'replyLost', '--json'];
const SEED = ['--set-up', 'curl -fsS 127.0.0.1:{port}/seed'];

const reportOf = ({ out, errors }: { out: string; errors: string }): SweepReport => {
  expect(out, errors).not.toBe('');
  return JSON.parse(out) as SweepReport;
};
const resultsOf = ({ faults }: SweepReport) => Object.fromEntries(faults.map(({ name, result }) => [name, result]));

describe.concurrent('faultline sweep', { timeout: 300_000 }, () => {
  test.for(['standalone', 'cluster'])(
    'each round on %s begins with the data of the set-up, on the same process',
    async (target, { onTestFinished }) => {
      const handler = `
        if (path === '/seed') {
          await redis.hset('{a}config', 'url', 'amqp://shop:Vq83mZk1@queue/' + 'x'.repeat(99), 'bytes', Buffer.from([0, 64, 255]));
          await redis.set('{a}session', 'open', 'PX', 2500);
          return void (await redis.set('b', 1));
        }
        const look = "return {redis.call('HGETALL', KEYS[1]), redis.call('GET', KEYS[2]), redis.call('EXISTS', KEYS[3])}";
        const seen = await redis.eval(look, 3, '{a}config', '{a}session', '{a}new');
        note('seen', JSON.stringify([seen, await redis.get('b')]));
        await redis.eval("redis.call('HSET', KEYS[1], 'url', 1) redis.call('SET', KEYS[2], 1)", 2, '{a}config', '{a}new');
        await redis.del('b');`;
      const { sweep, lines } = sweptFolder(onTestFinished, handler);
      const { faults } = reportOf(
        await sweep([...SEED, '--only', 'delayed 200 ms at DEL b', '--only', 'replyLost at DEL b', '--json'], target),
      );
      const [first = ''] = lines('seen');
      expect(first).toMatch(/Vq83mZk1@queue.*"open",0\],"1"\]$/);
      // The first request, three rounds without a fault, and one round for each fault.
      expect(lines('seen').filter((line) => line === first)).toHaveLength(4 + faults.length);
      expect([faults.length, lines('starts').length]).toEqual([2, 1]);
    },
  );

  test('a request that works only once gets its set-up before each round', async ({ onTestFinished }) => {
    const handler = `
      if (path === '/seed') return void (globalThis.hasTicket = true);
      if (!globalThis.hasTicket) return 409;
      globalThis.hasTicket = false;
      await redis.incr('entries');`;
    const report = reportOf(
      await sweptFolder(onTestFinished, handler).sweep([...SEED, '--set-up-each-round', ...LOST]),
    );
    expect([report.notJudged, ...Object.values(resultsOf(report))]).toEqual([[], 'passed', 'passed']);
  });

  test('a request that uses up its data in Redis needs only one set-up', async ({ onTestFinished }) => {
    const handler = `
      if (path === '/seed') return void (await redis.set('stock', 1));
      if ((await redis.decr('stock')) < 0) return 409;`;
    const report = reportOf(await sweptFolder(onTestFinished, handler).sweep([...SEED, ...LOST]));
    expect(Object.values(resultsOf(report))).toEqual(['passed', 'passed']);
    expect(report.notJudged).toEqual([expect.stringContaining('a later call fails even without a fault (HTTP 409)')]);
  });

  const SUBSCRIBER = "const own = connect({ retryStrategy: null }); await own.subscribe('news');";

  test.for([
    ['while the sweep learns', 2],
    ['just before the fault', 6],
  ] as const)('a subscriber that has ended once %s is not overlooked', async ([, count], { onTestFinished }) => {
    // After the sixth request, the sweep watches the idle service for over two seconds.
    const end = count === 2 ? 'own.disconnect()' : 'setTimeout(() => own.disconnect(), 1300)';
    const handler = `await redis.incr('a'); if (readFileSync('requests', 'utf8').split('\\n').length === ${count + 1}) ${end};`;
    const { sweep, lines } = sweptFolder(onTestFinished, handler, SUBSCRIBER);
    const { failures } = reportOf(await sweep(['--only', 'emptied', '--recover', '1s', '--json']));
    expect(failures).toMatchObject([
      { isSteady: true, message: expect.stringContaining('subscription did not return') },
    ]);
    expect(lines('starts')).toHaveLength(3);
  });

  test('a subscriber that always ends without a fault is named', async ({ onTestFinished }) => {
    const handler = "await redis.incr('a'); if (globalThis.isWarm) own.disconnect(); globalThis.isWarm = true;";
    const { notJudged } = reportOf(await sweptFolder(onTestFinished, handler, SUBSCRIBER).sweep(LOST));
    expect(notJudged).toEqual([expect.stringContaining('ends even without a fault')]);
  });

  test('a large data set gets one process by default', async ({ onTestFinished }) => {
    const fill = 'await redis.mset(Array.from({ length: 2001 }, (_, index) => [index, 1]).flat());';
    const { begin, lines } = sweptFolder(onTestFinished, "await redis.incr('a');", fill);
    const words = ['sweep', 'standalone', '--url', SWEPT_URL, ...LOST, '--', process.execPath, 'service.mjs'];
    expect([reportOf(await begin(words).ended).faults.length, lines('starts').length]).toEqual([2, 1]);
  });

  test('data that only the first request creates is kept', async ({ onTestFinished }) => {
    const handler = `
      globalThis.group ??= await redis.xgroup('CREATE', 'events', 'all', '$', 'MKSTREAM');
      await redis.xpending('events', 'all');`;
    const report = reportOf(await sweptFolder(onTestFinished, handler).sweep(LOST));
    expect(resultsOf(report)).toEqual({
      'requestLost at XPENDING events': 'passed',
      'replyLost at XPENDING events': 'passed',
    });
  });

  test('the faults of a worker that polls have fixed names, and hit the poll with the job', async ({
    onTestFinished,
  }) => {
    const worker = `
      const own = connect();
      (async () => {
        for (;; await sleep(20 + 20 * Math.random())) {
          const job = await own.rpop('jobs').catch(() => null);
          if (job) await own.set('done:' + job, 1).catch(() => {});
        }
      })();`;
    const handler = `await redis.lpush('jobs', Math.random().toString(36).replace(/[\\d.]/g, '') + 'x');`;
    const { sweep } = sweptFolder(onTestFinished, handler, worker);
    const [all, one] = [
      await sweep([...LOST, '--jobs', '3']),
      await sweep(['--only', 'replyLost at RPOP jobs', '--json']),
    ];
    expect(Object.keys(resultsOf(reportOf(all)))).toEqual(
      ['LPUSH jobs', 'RPOP jobs', 'SET done:*'].flatMap((at) => [`requestLost at ${at}`, `replyLost at ${at}`]),
    );
    expect(reportOf(one)).toMatchObject({
      ok: true,
      notJudged: [expect.stringMatching(/^a job that may be lost with replyLost at RPOP jobs, since SET done:\*/)],
    });
  });

  test.for([
    ['does not wait', 0, 'passed'],
    ['gives up', 1000, 'passed'],
    ['waits without a limit', Infinity, 'failed'],
  ] as const)('a lost job is named if the call %s', async ([, waitMs, result], { onTestFinished }) => {
    const worker = `
      const own = connect({ commandTimeout: undefined });
      const done = new Set();
      (async () => {
        for (;;) await own.blpop('jobs', 0).then(([, id]) => own.set('done', id).then(() => done.add(id))).catch(() => sleep(50));
      })();`;
    const handler = `
      const [id, endMs] = [crypto.randomUUID(), Date.now() + ${waitMs}];
      await redis.rpush('jobs', id);
      while (!done.has(id) && Date.now() < endMs) await sleep(10);
      if (${waitMs} > 0 && !done.has(id)) return 504;`;
    const name = 'replyLost at BLPOP jobs';
    const report = reportOf(await sweptFolder(onTestFinished, handler, worker).sweep(['--only', name, '--json']));
    expect(resultsOf(report)).toEqual({ [name]: result });
    expect(report.notJudged).toEqual(result === 'failed' ? [] : [expect.stringContaining(`may be lost with ${name}`)]);
  });

  test('a retry with other arguments is shown among many commands, and is not denied', async ({ onTestFinished }) => {
    const handler = `
      const push = () => redis.rpush('jobs', crypto.randomUUID());
      await push().catch(async () => {
        await sleep(300);
        for (const letter of 'ghijklmnopqrstuvw') await redis.get(letter);
        await push();
      });`;
    const { sweep } = sweptFolder(onTestFinished, handler);
    const { out } = await sweep(['--only', 'replyLost']);
    expect(out).toMatch(/RPUSH jobs ran twice.*\(the fault\)\n.*…\n +RPUSH jobs: 2/s);
    expect(out).not.toContain('did not send it again');
  });

  test('one lost write among several alike is noticed, also with random keys', async ({ onTestFinished }) => {
    const handler = `
      const letters = () => Array.from({ length: 6 }, () => 'klmnopqrst'[Math.floor(10 * Math.random())]).join('');
      for (let count = 0; count < 2; count++) await redis.set('item/' + letters(), 1).catch(() => {});`;
    const { failures } = reportOf(
      await sweptFolder(onTestFinished, handler).sweep(['--only', 'requestLost', '--json']),
    );
    expect(failures).toMatchObject([
      { verdict: 'unwritten', faults: ['requestLost at SET item/*', 'requestLost at SET item/* #2'] },
    ]);
  });

  test('a failure that does not repeat is unsteady, and does not fail the sweep', async ({ onTestFinished }) => {
    const handler = `await redis.incr('a').catch((error) => { if (existsSync('failed')) throw error; note('failed'); });`;
    const { sweep, lines } = sweptFolder(onTestFinished, handler);
    const { status, out } = await sweep(['--only', 'requestLost']);
    expect(out).toMatch(
      /^1\. Unsteady, in one of two rounds: The request succeeded without INCR a\..*PASSED with 1 fault\. 1 unsteady failure did not repeat\.\n$/s,
    );
    expect([status, lines('starts').length]).toEqual([0, 2]);
  });

  test('a failure can be repeated, replayed and accepted, until its entry is stale', async ({ onTestFinished }) => {
    const handler = `await redis.multi().incr("it's:" + Date.now()).exec().catch((error) => { if (env.IS_FIXED) throw error; console.log('ignored:\\n\\x1b[31m::error::ignored'); });`;
    const { sweep, begin, path } = sweptFolder(onTestFinished, handler);
    const kinds = ['--only', 'requestLost', '--junit', 'out.xml'];
    const { status, out } = await sweep(kinds);
    expect([status, out]).toEqual([1, expect.stringMatching(/Log: +ignored:\n +: :error::ignored\n/)]);
    expect(readFileSync(path('out.xml'), 'utf8')).toMatch(
      /tests="2" failures="2".*<failure message="The request succeeded without/s,
    );
    const [name = '', file = '', entry = ''] = [
      /add --only '(.*)'/,
      /faultline view (\S+)/,
      /To accept: +([^]*?)\n +If Redis/,
    ].map((one) => one.exec(out)?.[1]);
    expect(resultsOf(reportOf(await sweep(['--only', name, '--json'])))).toEqual({ [name]: 'failed' });
    expect(JSON.parse((await begin(['replay', file, '--json']).ended).out).replayed.hashAsSaved).toBe(true);

    writeFileSync(path('known.yaml'), `${entry.replaceAll('TODO', 'It is only a statistic').replace(/^ +/gm, '')}\n`);
    const accepted = await sweep(['--accept', 'known.yaml', '--only', 'requestLost']);
    expect([accepted.status, accepted.out]).toEqual([0, expect.stringContaining('Accepted: It is only a statistic.')]);
    const fixed = await sweep(['--accept', 'known.yaml', '--junit', 'out.xml', '--jobs', '4'], 'standalone', {
      IS_FIXED: '1',
    });
    expect([fixed.status, fixed.out]).toEqual([
      1,
      expect.stringMatching(/remove the entry\.\n.*FAILED: --accept has 1 stale entry\.\n$/s),
    ]);
    expect(readFileSync(path('out.xml'), 'utf8')).toMatch(/failures="1".*name="stale: It is only a statistic"/s);
    expect(fixed.out).toContain('The request failed with HTTP 503, which is allowed, under: requestLost at MULTI;');
    expect(fixed.errors).toMatch(/\n\d+ of \d+ faults\n/);
  });
});
