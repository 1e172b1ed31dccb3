/** Tests the commands `faultline up` and `faultline inject` as child processes. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { COMMAND } from '../support/programs.ts';
import { isFree } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';

const directory = mkdtempSync(join(tmpdir(), 'faultline-up-'));
const children: ChildProcess[] = [];
afterAll(() => {
  for (const child of children) child.kill('SIGKILL');
  rmSync(directory, { recursive: true });
});

const start = (words: readonly string[], env: Record<string, string> = {}) => {
  const child = spawn(process.execPath, [COMMAND, ...words], {
    cwd: directory,
    env: { ...process.env, FAULTLINE_URL: '', FAULTLINE: COMMAND, TMPDIR: directory, NO_COLOR: '1', ...env },
  });
  children.push(child);
  const seen = { out: '', errors: '' };
  child.stdout.on('data', (data) => (seen.out += data));
  child.stderr.on('data', (data) => (seen.errors += data));
  const until = (text: string) => vi.waitFor(() => expect(seen.out).toContain(text), { timeout: 120_000 });
  return { child, seen, until, ended: once(child, 'close').then(([status]) => ({ status, ...seen })) };
};
const run = (line: string, script?: string, env?: Record<string, string>) =>
  start([...line.split(' '), ...(script === undefined ? [] : ['--', 'sh', '-c', script])], env).ended;

const isAlive = (pid: number): boolean =>
  existsSync(`/proc/${pid}`) && !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
const SET = 'redis-cli -u "$REDIS_URL" SET a 1';

requireRedis(() =>
  describe('faultline up', () => {
    test('faultline up reports and saves the first run that fails a requirement', async () => {
      const post = (path: string, body = '{}') =>
        `"${process.execPath}" -e 'fetch(process.env.FAULTLINE_URL + "${path}", { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(${body}) })'`;
      const lose = post('/inject', '{ do: "kill", target: "n1", forMs: 100 }');
      const { status, out } = await run(
        'up standalone --require lost<=0% --save failed.json',
        [SET, lose, post('/reset'), SET].join(' && '),
      );
      expect([status, out]).toEqual([
        1,
        expect.stringMatching(/Redis lost 1 acknowledged write .*about run 1 of 2, the first that fails/s),
      ]);
      expect((await run('replay failed.json')).out).toContain('Redis lost 1 acknowledged write');
    });

    test('killing faultline up also ends the command that it runs', async () => {
      // Run SET first: `up` serves it only after starting the guard process that cleans up the command.
      const up = start(['up', 'standalone', '--', 'sh', '-c', `${SET}; sleep 100 & echo "pid $! runs"; wait`]);
      await up.until(' runs');
      const pid = Number(/pid (\d+)/.exec(up.seen.out)?.[1]);
      expect(isAlive(pid)).toBe(true);
      up.child.kill('SIGKILL');
      await vi.waitFor(() => expect(isAlive(pid)).toBe(false), { timeout: 10_000 });
    });

    test('faultline up --stop-on-eof stops when its standard input closes', async () => {
      const up = start(['up', 'standalone', '--json', '--stop-on-eof']);
      await up.until('"ready"');
      up.child.stdin.end();
      expect(await up.ended).toMatchObject({ status: 0, out: expect.stringContaining('"result"') });
    });

    test(
      'faultline up shows roles and events, accepts faultline inject, and reports and saves on Ctrl-C',
      { tags: 'nightly' },
      async () => {
        const up = start(['up', 'sentinel', '--save', 'run.json', '--html', 'run.html', '--verbose']);
        await up.until('replica of n1');
        const port = /redis-cli -p (\d+)/.exec(up.seen.out)?.[1];
        await once(spawn('redis-cli', ['-p', `${port}`, 'SET', 'a', '1']), 'exit');
        expect(await run('inject kill primary --wait failover')).toMatchObject({
          status: 0,
          out: expect.stringMatching(/kill n1: killed\n.*failover complete: n[23] is the primary\n$/),
        });
        expect(await run('inject kill replica 7')).toMatchObject({
          status: 1,
          errors: expect.stringContaining('nothing matches'),
        });
        expect(await run('inject clog n2 delay=5')).toMatchObject({
          status: 2,
          errors: expect.stringContaining('delayMs'),
        });
        expect((await run('inject command s1 SENTINEL GET-MASTER-ADDR-BY-NAME mymain')).status).toBe(0);
        await up.until('failover complete');
        up.child.kill('SIGINT');
        const { status, out } = await up.ended;
        expect([status, await isFree(Number(port))]).toEqual([0, true]);
        expect(out).toContain('Data loss: none of 1 acknowledged write');
        const hash = /trace hash (\w+)/.exec(out)?.[1];
        expect(JSON.parse((await run('replay run.json --json')).out)).toMatchObject({
          traceHash: hash,
          replayed: { hashAsSaved: true },
        });
        expect(readFileSync(join(directory, 'run.html'), 'utf8')).toContain(hash);
        expect(await run('inject kill primary')).toMatchObject({
          status: 2,
          errors: expect.stringContaining('no deployment is running'),
        });
      },
    );

    test.each([
      ['up standalone', SET, 0, '1 write acknowledged'],
      ['up standalone --require lost<=0%', `${SET}; exit 7`, 7, 'exited with status 7'],
      ['up standalone', 'true', 1, 'never connected'],
      ['up standalone --require lost<=0%', 'redis-cli -u "$REDIS_URL" PING', 1, 'no outside client read or wrote'],
      ['up standalone --require lost<=0%', `${SET}; node "$FAULTLINE" inject kill primary`, 1, 'not met: lost<=0%'],
      [
        'up standalone --require rto<=1s',
        `${SET}; node "$FAULTLINE" inject pause n1 --for 4s; ${SET}`,
        1,
        'the downtime is up to',
      ],
      [
        'up standalone --require lost<=0% --max-recording 10KB',
        'redis-cli -u "$REDIS_URL" -r 200 -i 0.005 INCR n',
        1,
        'not tracked',
      ],
      ['up replication/primary-power-loss --require lost<=9%', SET, 1, "steps of the scenario's plan"],
    ])('faultline %s -- %s exits with status %i', async (line, script, status, text) => {
      expect(await run(line, script)).toMatchObject({ status, out: expect.stringContaining(text) });
    });

    test(
      'faultline up --json starts the plan once the command connects, and prints only JSON to stdout',
      { tags: 'nightly' },
      async () => {
        const plan = [{ when: { atMs: 1500 }, do: 'pause', target: 'the primary', forMs: 100 }];
        writeFileSync(
          join(directory, 'pause.json'),
          JSON.stringify({ name: 'p', topology: { file: 'standalone.compose.yaml' }, plan }),
        );
        const { out, status } = await run('up pause.json --json', `sleep 3; ${SET}; sleep 2.5; ${SET}; echo --lang`);
        const lines = out
          .trim()
          .split('\n')
          .map((line) => JSON.parse(line));
        expect([status, lines.map((line) => Object.keys(line)[0])]).toEqual([0, ['ready', 'event', 'result']]);
        const { verdicts, apps } = lines[2].result.report;
        expect([verdicts.length > 0, apps[0].writes]).toEqual([true, { acknowledged: 2, lost: 0 }]);
      },
    );

    test('faultline up accepts the real password, never outputs it, and clears an inherited REDIS_NODES', async () => {
      writeFileSync(join(directory, 'secret.conf'), 'requirepass correct-horse-battery\n');
      const script =
        'test -z "$REDIS_NODES" && redis-cli -p $REDIS_PORT -a "$REAL" SET a "$REAL" && redis-cli -u "redis://default$(echo $REDIS_URL | cut -c9-)" GET a | grep -q horse';
      const { status, out, errors } = await run('up secret.conf --save secret.json', script, {
        REAL: 'correct-horse-battery',
        REDIS_NODES: 'x:1',
      });
      expect(status).toBe(0);
      expect(out + errors + readFileSync(join(directory, 'secret.json'), 'utf8')).not.toContain('horse');
    });

    test('faultline up leaves no child process behind when its command exits or is interrupted', async () => {
      const left = await run('up standalone --quiet', `sleep 60 >&- 2>&- & echo pid $!; ${SET}`);
      const waiting = start(['up', 'standalone', '--', 'sh', '-c', 'sleep 60 & echo pid $!; wait']);
      await waiting.until('pid');
      waiting.child.kill('SIGTERM');
      const results = [left, await waiting.ended];
      expect(results.map(({ status }) => status)).toEqual([0, 143]);
      await vi.waitFor(
        () => expect(results.filter(({ out }) => isAlive(Number(/pid (\d+)/.exec(out)?.[1])))).toEqual([]),
        { timeout: 60_000 },
      );
    });

    test.each([
      ['up', /specify one of standalone/],
      ['up sentinal', /did you mean sentinel/],
      ['up sentinel pytest', /put a command after --/],
      ['up sentinel -- ./no-such-program', /no-such-program: command not found/],
      ['up sentinel --require survives=1machine', /applies only to check/],
      ['up sentinel --client n1', /duplicate machine or client name 'n1'/],
      ['up sentinel --client a@mars', /mars/],
      ['up sentinel --tls-cert a.pem', /both --tls-cert and --tls-key/],
      ['up sentinel --port 65534', /port 65536/],
      ['inject kill primary --url http://example.test:1/x', /expected http:\/\/127.0.0.1/],
    ])('faultline %s is rejected with status 2 and an explanation', async (line, message) => {
      expect(await run(line)).toEqual({ status: 2, out: '', errors: expect.stringMatching(message) });
    });
  }),
);
