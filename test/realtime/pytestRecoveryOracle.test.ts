/**
 * Generates redis-py applications that each have one way of not recovering or of waiting, and sweeps them and their
 * remedies. Around a defect are things that real services have, chosen at random. None may hide it, or fail a remedy.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import { PYTEST, hasToolchain, runInCopy } from '../support/examples.ts';
import { reportMissing } from '../support/requireTool.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';

const HEADER = `import contextlib, threading, time, uuid
import pytest
from redis import ReadOnlyError, Redis, RedisCluster, RedisError, Sentinel
from redis.backoff import ConstantBackoff, NoBackoff
from redis.retry import Retry

SCRIPT = "return redis.call('SET', KEYS[1], 1)"
OTHER_SCRIPT = "return redis.call('SET', KEYS[1], 1, 'GET')"

def connect(faultline, retries=0, **options):
    options = {"socket_timeout": 1, "socket_connect_timeout": 1, "retry": Retry(NoBackoff(), retries), **options}
    if "REDIS_NODES" in faultline.env:
        return RedisCluster(*faultline.nodes[0], **options)
    if "REDIS_SENTINELS" in faultline.env:
        return Sentinel(faultline.sentinels).master_for(faultline.sentinel_name, **options)
    return Redis.from_url(faultline.url, **options)

def key_for(faultline):
    return "order:1" if "REDIS_NODES" in faultline.env else f"order:{uuid.uuid4()}"

def quietly(call):
    with contextlib.suppress(RedisError):
        call()

def dropping(client, call):
    try:
        call()
    except ReadOnlyError:
        client.connection_pool.disconnect()
        raise

def subscriber(client, ping=False):
    def work(ready, stop):
        with client.pubsub() as pubsub:
            pubsub.subscribe("news")
            while not stop.is_set():
                if pubsub.get_message(timeout=1 if ping else 0.05):
                    ready.set()
                elif ping:
                    raise RedisError("no reply to PING")
                if ping:
                    time.sleep(0.05)
                    pubsub.ping()
    return work

def repeating(call):
    def work(ready, stop):
        while not stop.is_set():
            call()
            ready.set()
    return work

def polling(call):
    return repeating(lambda: (call(), time.sleep(0.02)))

@contextlib.contextmanager
def running(work, lives=10**6):
    """Runs work on a thread, which ends after as many errors as it has lives."""
    ready, stop = threading.Event(), threading.Event()
    def main():
        for _ in range(lives):
            quietly(lambda: work(ready, stop))
            if stop.wait(0.02):
                return
    threading.Thread(target=main, daemon=True).start()
    assert ready.wait(30)
    try:
        yield
    finally:
        stop.set()
        time.sleep(0.3)
`;

interface Program {
  readonly client?: string;
  /** Whether the client is created before the loop. */
  readonly isShared?: boolean;
  /** Whether the round does not use the client before the block. */
  readonly isLazy?: boolean;
  readonly setUp?: string;
  /** A context manager around the block. */
  readonly around?: string;
  readonly block?: string;
  readonly check?: string;
  /** The entries of `accept`. */
  readonly accept?: readonly string[];
}

interface Defect {
  readonly name: string;
  readonly on: string;
  readonly fault: string;
  readonly bug: Program;
  readonly remedy: Program;
  readonly message: string;
  /** The remedy's call for a second client, if that must differ. */
  readonly twinBlock?: string;
}

const lives = (work: string, count: number): Pick<Defect, 'bug' | 'remedy'> => ({
  bug: { around: `running(${work}, ${count})` },
  remedy: { around: `running(${work})` },
});

const IN_CI: readonly Defect[] = [
  {
    ...{ name: 'script', on: 'standalone', fault: 'restarted' },
    bug: { setUp: 'sha = client.script_load(SCRIPT)', block: 'quietly(lambda: client.evalsha(sha, 1, key))' },
    remedy: { setUp: 'client.script_load(SCRIPT)', block: 'quietly(lambda: client.register_script(SCRIPT)([key]))' },
    message: 'got NOSCRIPT',
    // A client that loads the same script would cure the defect.
    twinBlock: 'client.eval(OTHER_SCRIPT, 1, key)',
  },
  {
    ...{ name: 'read_only', on: 'managed', fault: 'demoted' },
    bug: {},
    remedy: { block: 'dropping(client, lambda: client.set(key, 1))' },
    message: 'got READONLY',
  },
  {
    ...{ name: 'subscriber', on: 'standalone', fault: 'resetTwice' },
    ...lives('subscriber(connect(faultline))', 1),
    message: 'the subscription did not return',
  },
  {
    ...{ name: 'no_timeout', on: 'managed', fault: 'silent' },
    bug: { client: 'connect(faultline, socket_timeout=None)' },
    remedy: {},
    message: 'waited 3 s for a reply to SET order:*',
  },
];

const NIGHTLY: readonly Defect[] = [
  ...['sentinel', 'cluster'].map((on) => ({ ...(IN_CI[3] as Defect), name: `no_timeout_${on}`, on })),
  {
    ...{ name: 'transaction', on: 'managed', fault: 'demoted' },
    bug: { block: 'quietly(lambda: client.pipeline().set(key, 1).execute())' },
    remedy: { block: 'dropping(client, lambda: client.pipeline().set(key, 1).execute())' },
    message: 'got EXECABORT',
  },
  {
    ...{ name: 'consumer', on: 'standalone', fault: 'restarted' },
    ...lives('repeating(lambda c=connect(faultline): c.blpop("jobs", 0.2))', 1),
    message: 'the blocking consumer did not return',
  },
  {
    ...{ name: 'heartbeat', on: 'standalone', fault: 'restarted' },
    ...lives('polling(lambda c=connect(faultline): c.set("alive", 1))', 1),
    message: 'SET alive did not succeed again',
  },
  {
    ...{ name: 'deaf_subscriber', on: 'sentinel', fault: 'silent' },
    bug: { around: 'running(subscriber(connect(faultline)))' },
    remedy: { around: 'running(subscriber(connect(faultline), ping=True))' },
    message: 'the subscription did not return',
  },
  {
    ...{ name: 'own_routing', on: 'cluster', fault: 'resharded' },
    bug: {
      setUp: 'node = client.get_node_from_key(key).redis_connection',
      block: 'quietly(lambda: node.set(key, 1))',
      check: 'assert client.get(key) == b"1"',
    },
    remedy: { check: 'assert client.get(key) == b"1"' },
    message: "assert None == b'1'",
    // A client that writes the same key would make up for the lost write.
    twinBlock: 'client.set("{order:1}:twin", 1)',
  },
];

/** Correct programs in which a listener or a command stays away after a fault. */
const PROVOCATIONS: Readonly<Record<string, Program>> = {
  unread_subscription: { setUp: 'pubsub = client.pubsub(); pubsub.subscribe("news"); pubsub.get_message(timeout=9)' },
  failed_start: {
    around: 'contextlib.ExitStack() as stack',
    block: 'client.set(key, 1); stack.enter_context(running(repeating(lambda: (client.get("a"), time.sleep(0.02)))))',
  },
  long_job: {
    setUp:
      'job = threading.Thread(target=lambda c=connect(faultline): [time.sleep(0.1) or quietly(lambda: c.get("a")) for _ in range(40)])',
    block: 'client.set(key, 1); job.start()',
    check: 'job.is_alive() and job.join()',
  },
  lost_load: { block: 'client.register_script(SCRIPT)([key])' },
};

interface Wait {
  readonly name: string;
  readonly on: string;
  /** The client's options. The remedy has those that the report advises. */
  readonly options: string;
  /** The outages in which the block is too slow. */
  readonly slowIn: readonly ('down' | 'frozen')[];
}

const ENDLESS = 'retry=Retry(ConstantBackoff(0.1), -1)';
const WAITS_IN_CI: readonly Wait[] = [
  { name: 'no_timeout', on: 'standalone', options: 'socket_timeout=None', slowIn: ['frozen'] },
  { name: 'endless_retries', on: 'standalone', options: ENDLESS, slowIn: ['down', 'frozen'] },
];
const WAITS: readonly Wait[] = [
  ...WAITS_IN_CI,
  { name: 'long_timeout', on: 'managed', options: 'socket_timeout=60', slowIn: ['frozen'] },
  { name: 'retried_timeout', on: 'standalone', options: 'socket_timeout=5, retries=10', slowIn: ['frozen'] },
  { name: 'long_backoff', on: 'managed', options: 'retry=Retry(ConstantBackoff(15), 1)', slowIn: ['down', 'frozen'] },
  { name: 'sentinel', on: 'sentinel', options: ENDLESS, slowIn: ['down', 'frozen'] },
  { name: 'cluster', on: 'cluster', options: 'socket_timeout=None', slowIn: ['frozen'] },
];

const callOf = ({ block = 'client.set(key, 1)' }: Program): string => block;

/** Adds statements and context managers to those of a program. */
const extended = (program: Program, more: Program): Program => {
  const joined = (separator: string, ...parts: (string | undefined)[]): string => parts.filter(Boolean).join(separator);
  return {
    ...program,
    setUp: joined('; ', program.setUp, more.setUp),
    around: joined(', ', program.around, more.around),
    check: joined('; ', program.check, more.check),
    accept: [...(program.accept ?? []), ...(more.accept ?? [])],
  };
};

/** Lets a second client make its call first, since the defect's error may end the block. */
const withClient = (program: Program, name: string, call: string): Program => ({
  ...extended(program, { setUp: `${name} = connect(faultline); ${name}.get(key)` }),
  block: `quietly(lambda: ${call.replaceAll('client', name)}); ${callOf(program)}`,
});

const TWIN = 'a healthy client with the same commands';

/** They are applied in this order. */
const SURROUNDINGS = {
  transactions: (program) => ({
    ...program,
    block: callOf(program).replaceAll(/(?<=client)\.(?:set|evalsha)\([^)]*\)/g, '.pipeline()$&.execute()'),
  }),
  'expiring keys': (program) => ({
    ...extended(program, {
      setUp: 'with_ttl = connect(faultline); with_ttl.set("lease", 1, px=100); with_ttl.close()',
    }),
    block: callOf(program).replaceAll('.set(key, 1)', '.set(key, 1, ex=600)'),
  }),
  'a healthy client': (program) => withClient(program, 'cache', 'client.get(key)'),
  [TWIN]: (program, { remedy, twinBlock = callOf(remedy) }) => {
    // It makes its call twice, so that it succeeds after the defect's error.
    const call = `quietly(lambda: ${twinBlock.replaceAll('client', 'twin')})`;
    const first = withClient(program, 'twin', twinBlock);
    return extended(first, { around: remedy.around ?? '', check: call });
  },
  'a poller': (program) =>
    extended(program, { around: 'running(polling(lambda c=connect(faultline): c.get("flags")))' }),
  'a client that outlives the rounds': (program) => ({ ...program, isShared: true }),
  'a lazy connection': (program) => ({ ...program, isLazy: true }),
  'an accepted assertion': (program, { fault }) =>
    extended(program, {
      check: 'assert fault.kind is None, "unrelated"',
      accept: [`{"fault": "${fault}", "error": "^unrelated", "reason": "known"}`],
    }),
  'an accepted dead client': (program, { fault }) =>
    fault === 'demoted' || fault === 'resharded'
      ? program
      : extended(program, {
          around: 'running(polling(lambda c=connect(faultline): c.get("metrics")), 1)',
          accept: ['{"error": "and GET metrics did not succeed again$", "reason": "known"}'],
        }),
} satisfies Record<string, (program: Program, defect: Defect) => Program>;
type Surrounding = keyof typeof SURROUNDINGS;

const surround = (program: Program, defect: Defect, names: readonly Surrounding[]): Program =>
  names.reduce((inner, name) => SURROUNDINGS[name](inner, defect), program);

const random = new RandomStreams(SEED).named('surroundings');
const chosen = (): readonly Surrounding[] =>
  (Object.keys(SURROUNDINGS) as Surrounding[]).filter(() => random.below(2) === 0);

/** The first cases are fixed, since each guards one rule of the judge. */
const CASES = [
  ...(
    [
      [0, ['transactions', TWIN]],
      [3, ['transactions', 'an accepted dead client']],
      [1, [TWIN, 'a client that outlives the rounds', 'a lazy connection']],
    ] as const
  ).map(([index, names]) => ({ defect: IN_CI[index] as Defect, names: names as readonly Surrounding[] })),
  ...fewerInCi([...IN_CI, ...NIGHTLY, ...IN_CI, ...NIGHTLY], IN_CI.length).map((defect) => ({
    defect,
    names: chosen(),
  })),
];

const clientLine = ({ client = 'connect(faultline)' }: Program): string => `client = ${client}`;

const bodyOf = (program: Program, block: readonly string[]): string =>
  [
    program.isShared ? '' : clientLine(program),
    'key = key_for(faultline)',
    program.isLazy ? '' : 'client.get(key)',
    program.setUp ?? '',
    `with ${program.around || 'contextlib.nullcontext()'}:`,
    ...block.map((line) => `    ${line}`),
    program.check ?? '',
  ].join('\n        ');

const testOf = (name: string, on: string, program: Program, options: string): string => `
@pytest.mark.faultline("${on}")
def test_${name}(faultline):
    ${program.isShared ? clientLine(program) : ''}
    for fault in faultline.every_fault(timeout=3, accept=[${program.accept?.join(', ') ?? ''}], ${options}):
        ${bodyOf(program, ['with fault:', `    ${callOf(program)}`])}
`;

if (hasToolchain(PYTEST)) {
  const parent = mkdtempSync(join(tmpdir(), 'faultline-pytest-'));
  afterAll(() => rmSync(parent, { recursive: true }));

  const run = async (tests: readonly string[]) => {
    const folder = mkdtempSync(join(parent, 'program-'));
    writeFileSync(join(folder, 'test_program.py'), [HEADER, ...tests].join(''));
    const { output } = await runInCopy(folder, ['pytest', '--tb=short'], {}, parent);
    const reportOf = (name: string): string =>
      output.split(/^[_=]{3,} /m).find((section) => section.startsWith(`test_${name} _`)) ?? '';
    return { output, reportOf };
  };

  const kindsOf = ({ fault }: Defect): string => `kinds=["${fault}"]`;
  const findsOnlyTheBug = async (defect: Defect): Promise<string> => {
    const { on, fault, bug, remedy, message } = defect;
    const { output, reportOf } = await run([
      testOf('bug', on, bug, kindsOf(defect)),
      testOf('remedy', on, remedy, kindsOf(defect)),
    ]);
    expect(reportOf('bug'), output).toContain(message);
    expect(reportOf('bug')).toContain(`{"fault": "${fault}", "error": `);
    expect(output).toContain('1 failed, 1 passed');
    expect(output).not.toContain('Not tried');
    return reportOf('bug');
  };

  const options = { timeout: 340_000 };
  const nightly = { ...options, tags: 'nightly' };

  test.each(CASES.map(({ defect, names }) => [defect.name, names.join(', ') || 'nothing', defect, names] as const))(
    'a sweep finds the defect %s, and passes its remedy, with %s around it',
    options,
    async (_name, _names, defect, names) => {
      const { on, fault } = defect;
      const message = defect.message
        .replace('READONLY', names.includes('transactions') ? 'EXECABORT' : '$&')
        .replace(/^the (subscription|blocking consumer)/, names.includes(TWIN) ? '1 of 2 $1s' : '$&');
      const { output, reportOf } = await run(
        (['bug', 'remedy'] as const).map((form) =>
          testOf(form, on, surround(defect[form], defect, names), kindsOf(defect)),
        ),
      );
      // Nothing can connect a client that each round creates before the outage.
      const isUnreachable = names.includes('a lazy connection') && !names.includes('a client that outlives the rounds');
      const passOf = (name: string): string => new RegExp(`test_${name} passed: .*(?:\n  .*)*`).exec(output)?.[0] ?? '';
      const isNamed = (name: string): boolean => new RegExp(`Not tried: .*${fault}`).test(passOf(name));
      // An outage that is not tried leaves its entries without a failure.
      const isStale = (name: string): boolean =>
        reportOf(name).includes('never tried') && !reportOf(name).includes('but fails with');
      if (!isUnreachable || !(isNamed('bug') || isStale('bug'))) expect(reportOf('bug'), output).toContain(message);
      if (!isUnreachable || !isStale('remedy')) expect(passOf('remedy'), output).not.toBe('');
      if (!isUnreachable) expect(isNamed('remedy'), output).toBe(false);
    },
  );

  const waitTest = (name: string, { on, options: given }: Pick<Wait, 'on' | 'options'>, more: string): string =>
    testOf(name, on, { client: `connect(faultline, ${given})` }, `kinds=["down", "frozen"], ${more}`);

  /** Expects one failure for each way of waiting, and a pass with the advice of the first. */
  const findsWaits = async (waits: readonly Wait[], limit: string): Promise<void> => {
    const { output, reportOf } = await run(waits.map((wait) => waitTest(wait.name, wait, limit)));
    for (const { name, slowIn } of waits) {
      const entries = reportOf(name).match(/\{.*"reason".*/g);
      const fault = slowIn.length === 1 ? '"fault": "frozen", ' : '';
      expect(entries, output).toEqual([
        expect.stringMatching(`^\\{${fault}"error": "\\^TooSlow: While Redis was away`),
      ]);
      expect(reportOf(name)).toContain(`fails with ${slowIn.length} fault`);
    }
    const [{ name, on }] = waits as [Wait];
    const [advice = ''] =
      /socket_timeout=.*, socket_connect_timeout=.*/.exec(reportOf(name).split('- Faultline -')[1] ?? '') ?? [];
    const cured = await run([waitTest('remedy', { on, options: advice }, '')]);
    expect(cured.output).toMatch(/test_remedy passed: 2 faults.*\n {2}down +an error.*\n {2}frozen +an error/s);
  };

  test('each client that waits too long is one failure, and the advised options cure it', options, () =>
    findsWaits(WAITS_IN_CI, 'within=1'),
  );

  test.each(WAITS)('the default limit finds the wait $name, and passes its remedy', nightly, (wait) =>
    findsWaits([wait], ''),
  );

  test.each([...IN_CI, ...NIGHTLY])(
    'the entry for $name accepts it, and its loop repeats it',
    nightly,
    async (defect) => {
      const { on, fault, bug, message } = defect;
      const report = await findsOnlyTheBug(defect);
      const entries = report.match(/\{"fault": .*"reason".*/g)?.map((one) => one.replace('""},', '"known"}')) ?? [];
      const [, kinds = ''] = /loop with: for fault in faultline\.every_fault\((.*)\):/.exec(report) ?? [];
      const { output, reportOf } = await run([
        testOf('pasted', on, { ...bug, accept: entries }, kindsOf(defect)),
        testOf('broad', on, { ...bug, accept: [`{"fault": "${fault}", "reason": "any"}`] }, kindsOf(defect)),
        testOf('unchecked', on, bug, `${kindsOf(defect)}, recovery=False`),
        testOf('repeated', on, bug, kinds),
      ]);
      expect(reportOf('repeated'), output).toContain(message);
      const isRecovery = !/^(?:waited|assert)/.test(message);
      expect(reportOf(isRecovery ? 'broad' : 'unchecked'), output).toContain(message);
      expect(output).toContain('2 failed, 2 passed');
    },
  );

  test.each(Object.entries(PROVOCATIONS))('the correct program %s passes every fault', nightly, async (name, one) => {
    expect((await run([testOf(name, 'standalone', one, 'lengths=[0.05], repeats=2')])).output).toMatch(/= 1 passed/);
  });

  test('a sweep of a cluster says that its outages can miss keys that change', nightly, async () => {
    const program = { setUp: 'key = repr(fault)' };
    const { output } = await run([testOf('keys', 'cluster', program, 'kinds=["resharded"]')]);
    expect(output).toContain('Not tried: an outage that may have missed its shard');
  });
} else reportMissing('the plugin: see install_python in .ci/install');
