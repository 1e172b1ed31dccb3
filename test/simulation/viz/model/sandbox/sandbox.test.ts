import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SHAPES, shapeTopology } from '../../../../../scenarios/authoring/shapes.ts';
import { readScenario } from '../../../../../scenarios/index.ts';
import { readerIn } from '../../../../../scenarios/node/io/files.ts';
import { type RecordingPart, incrementAfter } from '../../../../../sim/run/live/increments.ts';
import { runScenario } from '../../../../../sim/index.ts';
import { queryServer } from '../../../../../sim/run/steppedRun.ts';
import { Mirror } from '../../../../../viz/model/sandbox/mirror.ts';
import { Sandbox } from '../../../../../viz/model/sandbox/sandbox.ts';
import { END_MICROS, MOVES_MAX, adaptToSetup, newScript, readScript } from '../../../../../viz/model/sandbox/script.ts';
import { SETUP_PRESETS, serversOf } from '../../../../../viz/model/sandbox/setup.ts';
import { topologyFor } from '../../../../../viz/model/sandbox/topology.ts';
import { Board } from '../../../../../viz/model/story/boardState.ts';
import {
  HEAL,
  type SandboxScriptLine,
  continueSandboxScript,
  isolate,
  kill,
  restart,
  runSandboxScript,
} from '../../../../support/runSandboxScript.ts';

const last = (sandbox: Sandbox) => sandbox.frames.scene().exchanges.at(-1);
const hashOf = ({ run }: Pick<Sandbox, 'run'>): string => run.world.kernel.hash;
const throughJson = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value)) as Value;
const reopened = ({ script }: Sandbox): Sandbox => new Sandbox(readScript(throughJson(script)));

const STARTED = SHAPES.filter((shape) => shape !== 'managed');

const SPLIT_BRAIN: readonly SandboxScriptLine[] = [
  'n1 SET kept 1',
  isolate('n1', 'cli1'),
  'n1 SET mine hello',
  6,
  HEAL,
  15,
];

describe('a sandbox setup', () => {
  test.each(STARTED)('the sandbox setup %s equals the built-in deployment of that name', (shape) => {
    expect(topologyFor(SETUP_PRESETS[shape])).toEqual(shapeTopology(shape));
  });

  test.each([
    { ...SETUP_PRESETS.cluster, primaries: 4, replicas: 2 },
    { ...SETUP_PRESETS.cluster, replicas: 0 },
    { ...SETUP_PRESETS.sentinel, replicas: 4, sentinels: 5, persistence: 'always' as const },
    { ...SETUP_PRESETS.sentinel, replicas: 0, sentinels: 1 },
  ])('the deployment is healthy when a sandbox session starts: %j', (setup) => {
    const { isHealthy, servers } = runSandboxScript(setup).run.state();
    expect([isHealthy, servers.map(({ name }) => name).sort()]).toEqual([true, [...serversOf(setup)].sort()]);
  });

  test('the settings of a sandbox setup are applied to the servers', () => {
    const setup = { ...SETUP_PRESETS.sentinel, minReplicas: 1, maxLagSeconds: 3, quorum: 3, timeoutMs: 700 };
    const asked = ['n2 CONFIG GET min-replicas-max-lag', 's2 SENTINEL MASTER mymain'];
    const [node, sentinel] = runSandboxScript(setup, ...asked).frames.scene().exchanges;
    expect(node?.reply).toContain('"3"');
    expect(sentinel?.reply).toMatch(/"down-after-milliseconds"\s+\d+\) "700"[^]*"quorum"\s+\d+\) "3"/);
    for (const persistence of ['none', 'always'] as const) {
      const sandbox = runSandboxScript(
        { ...SETUP_PRESETS.standalone, persistence },
        'n1 SET a 1',
        1,
        restart('n1'),
        1,
        'n1 GET a',
      );
      expect(last(sandbox)?.reply).toBe(persistence === 'none' ? '(nil)' : '"1"');
    }
  });

  test("removing servers from a sandbox session drops only the user's actions on those servers", () => {
    const { script } = runSandboxScript(
      SETUP_PRESETS.sentinel,
      'n3 PING',
      kill('s3'),
      isolate('n1', 'n3'),
      isolate('s3'),
      'n1 PING',
    );
    const changed = adaptToSetup(script, { ...SETUP_PRESETS.sentinel, replicas: 1, sentinels: 2 });
    expect(changed.moves).toMatchObject([{ step: isolate('n1') }, { node: 'n1' }]);
    expect(new Sandbox(changed).run.state().servers).toHaveLength(4);
  });
});

describe('a sandbox console', () => {
  test('the console tracks a write from its OK to its loss, and agrees with the report', () => {
    const sandbox = runSandboxScript(SETUP_PRESETS.sentinel, ...SPLIT_BRAIN.slice(0, 3));
    const copies = () => sandbox.frames.scene().exchanges.map((exchange) => exchange.copies);
    const [kept, mine] = [
      { holders: ['n1', 'n2', 'n3'], rival: null },
      { holders: ['n1'], rival: null },
    ];
    expect([last(sandbox)?.reply, copies()]).toMatchObject(['OK', [kept, mine]]);
    continueSandboxScript(sandbox, 6);
    const promoted = sandbox.run.events.all.find(({ type }) => type === 'promoted')?.node;
    expect(copies()).toMatchObject([kept, { ...mine, rival: promoted }]);
    continueSandboxScript(sandbox, HEAL, 15);
    expect(copies()).toMatchObject([kept, { holders: [], unknown: [] }]);
    expect(sandbox.run.finish().ledger.lostWrites.map(({ operation }) => operation)).toEqual(['2: set mine hello']);
  });

  test('the console shows no write as safe while two primaries have diverged', () => {
    const sandbox = runSandboxScript(
      SETUP_PRESETS.sentinel,
      'n2 REPLICAOF NO ONE',
      0.1,
      'n2 SET b 2',
      0.1,
      'n1 SET c 3',
      0.1,
    );
    expect(sandbox.frames.scene().exchanges.map(({ copies }) => copies?.rival)).toEqual([undefined, 'n1', 'n2']);
  });

  test('a write is not lost if a manually promoted primary has it', () => {
    const moves = ['n1 SET a 1', 0.1, kill('n1'), 'n2 REPLICAOF NO ONE', 0.1, { do: 'repair' }, 10] as const;
    expect(runSandboxScript(SETUP_PRESETS.replication, ...moves).run.finish().ledger).toMatchObject({
      acknowledged: 1,
      lost: 0,
    });
  });

  test('the console does not show a write as lost while a disk may still have it', () => {
    const sandbox = runSandboxScript(
      { ...SETUP_PRESETS.standalone, persistence: 'always' },
      'n1 SET a 1',
      0.1,
      kill('n1'),
    );
    expect(last(sandbox)?.copies).toMatchObject({ holders: [], unknown: ['n1'] });
    expect(reopened(sandbox).run.finish().explanation?.accounts?.downtime?.cause?.text).toMatch(/No data node is left/);
    expect(last(continueSandboxScript(sandbox, { do: 'repair' }, 1))?.copies).toMatchObject({ holders: ['n1'] });
  });

  test('the console keeps its connection, follows MOVED and receives Pub/Sub messages', () => {
    expect(last(runSandboxScript(SETUP_PRESETS.standalone, 'n1 MULTI', 'n1 INCR a', 'n1 EXEC'))?.reply).toBe(
      '1) (integer) 1',
    );
    expect(last(runSandboxScript(SETUP_PRESETS.cluster, 'n1 SET a 1'))).toMatchObject({
      reply: 'OK',
      redirects: ['n3'],
      slot: '15495',
    });
    const { exchanges } = runSandboxScript(
      SETUP_PRESETS.replication,
      'n2 SUBSCRIBE c',
      'cli2 n1 PUBLISH c hi',
    ).frames.scene();
    expect(exchanges[0]?.reply).toMatch(/"subscribe"[^]*"message"[^]*"hi"/);
  });

  test('the console shows a command without a reply as refused, waiting or closed', () => {
    expect(last(runSandboxScript(SETUP_PRESETS.standalone, kill('n1'), 'n1 PING'))).toMatchObject({
      problem: 'refused',
      sentAt: null,
    });
    const paused = runSandboxScript(
      SETUP_PRESETS.standalone,
      { do: 'pause', target: 'n1' },
      'n1 SET a 1',
      'n1 GET a',
      1,
    );
    expect(last(paused)?.state).toBe('waiting');
    expect(last(continueSandboxScript(paused, { do: 'repair' }, 1))).toMatchObject({ reply: '"1"', copies: null });
    expect(last(continueSandboxScript(paused, 'n1 BLPOP q 0', 1, 'n1'))?.state).toBe('closed');
    expect(last(continueSandboxScript(paused, 'n1 SYNC', 1, 'n1', 'n1 PING'))?.reply).toBe('PONG');
  });

  test("passwords typed into the console are not stored in the session's script or recording", () => {
    const lines = ['n1 CONFIG SET requirepass hunter2', 'cli2 n1 AUTH wrong-one', 'cli2 n1 AUTH hunter2'];
    const sandbox = runSandboxScript(SETUP_PRESETS.standalone, ...lines);
    expect(JSON.stringify([sandbox.script, sandbox.run.recording()])).not.toMatch(/hunter2|wrong-one/);
    for (const one of [sandbox, reopened(sandbox)])
      expect(one.frames.scene().exchanges.map(({ state }) => state)).toEqual(['ok', 'error', 'ok']);
  });
});

describe('a sandbox session', () => {
  const lines = fc.array(
    fc.oneof(
      fc.constantFrom<SandboxScriptLine>(kill('n1'), restart('n1'), isolate('n1', 'cli1'), HEAL, { do: 'repair' }),
      fc.constantFrom<SandboxScriptLine>(
        { do: 'pause', target: 'n1' },
        'n1 INCR {b}1',
        'n1 SADD {b}2 x',
        'cli2 n1 GET {b}1',
        'n1',
      ),
      fc.double({ min: 0.001, max: 4, noNaN: true }),
    ),
    { minLength: 6, maxLength: 14 },
  );

  test('a sandbox session has the same trace hash when reopened, rewound, exported or mirrored', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...STARTED), lines, (shape, all) => {
        const sandbox = runSandboxScript(SETUP_PRESETS[shape]);
        const start = { scenario: sandbox.run.world.scenario, seed: 1 };
        const mirror = new Mirror(0, throughJson(start));
        for (const line of all) {
          const increment = incrementAfter(continueSandboxScript(sandbox, line).run, mirror.run.nowMicros);
          expect(mirror.follow(throughJson<RecordingPart>({ run: 0, start: null, increment }))).toBe('current');
        }
        const [hash, { now }, { exchanges }] = [hashOf(sandbox), sandbox.script, sandbox.frames.scene()];
        expect([hashOf(reopened(sandbox)), hashOf(mirror)]).toEqual([hash, hash]);
        sandbox.goTo((15e6 + now) / 2);
        sandbox.goTo(now);
        expect([hashOf(sandbox), sandbox.frames.scene().exchanges]).toEqual([hash, exchanges]);
        const file = readScenario(throughJson(sandbox.run.recording()), 'sandbox.json', readerIn(null));
        expect(runScenario(file, 1).traceHash).toBe(sandbox.run.finish().traceHash);
      }),
      { seed: 7, numRuns: 6 },
    );
  });

  test.each([1, 3, 5, 6])("the sandbox board matches the nodes' ROLE and KEYS replies after %i moves", (count) => {
    const sandbox = runSandboxScript(SETUP_PRESETS.sentinel, ...SPLIT_BRAIN.slice(0, count));
    const { board, exchanges } = sandbox.frames.scene();
    const drawn = new Board(board).stateAt(sandbox.run.nowMicros).servers.filter(({ kind }) => kind === 'data');
    for (const { name, state, holding } of drawn) {
      const [role, keys] = queryServer(sandbox.run.world, name, [['ROLE'], ['KEYS', '*']])
        .replies as unknown as string[][];
      const held = exchanges.filter(({ copies }) => copies?.holders.includes(name)).map(({ argv }) => argv[1]);
      expect([state === 'primary', holding?.count, held]).toEqual([role?.[0] === 'master', keys?.length, keys?.sort()]);
    }
  });

  test('after a sandbox session is rewound, a new action discards the later actions unless it is invalid', () => {
    const sandbox = runSandboxScript(SETUP_PRESETS.replication, 1, kill('n2'), 1);
    sandbox.goTo(15.5e6);
    expect(() => sandbox.act({ step: kill('n9') })).toThrow(/n9/);
    expect(sandbox.script.moves).toHaveLength(1);
    const { servers } = continueSandboxScript(sandbox, kill('n3'), 3).run.state();
    expect(servers.map(({ state }) => state)).toEqual(['running', 'running', 'down']);
  });

  const SCRIPT = newScript(SETUP_PRESETS.sentinel);
  const TYPED = { at: 16e6, client: 'cli1', node: 'n1', argv: ['PING'] };

  test.each([
    [null, /link/],
    [{ ...SCRIPT, now: END_MICROS + 1 }, /link\.now/],
    [{ ...SCRIPT, setup: { ...SETUP_PRESETS.sentinel, replicas: 1e6 } }, /link\.setup\.replicas/],
    [{ ...SCRIPT, setup: { ...SETUP_PRESETS.cluster, sentinels: 3 } }, /link\.setup\.sentinels/],
    [
      { ...SCRIPT, setup: { ...SETUP_PRESETS.sentinel, persistence: 'always\nloadmodule x' } },
      /link\.setup\.persistence/,
    ],
    [{ ...SCRIPT, moves: Array.from({ length: MOVES_MAX + 1 }, () => TYPED) }, /link\.moves/],
    [{ ...SCRIPT, moves: [TYPED, TYPED] }, /link\.moves\[1\]\.at/],
    [{ ...SCRIPT, moves: [{ ...TYPED, node: 'example.com' }] }, /link\.moves\[0\]\.node/],
    [{ ...SCRIPT, moves: [{ ...TYPED, client: 'P1' }] }, /link\.moves\[0\]\.client/],
    [{ ...SCRIPT, moves: [{ ...TYPED, argv: [{}] }] }, /link\.moves\[0\]\.argv/],
    [{ ...SCRIPT, moves: [{ ...TYPED, argv: ['x'.repeat(3000)] }] }, /exceeds/],
    [{ ...SCRIPT, moves: [{ at: 500e6, step: kill('n9') }] }, /moves\[0\].*n9/],
    [{ ...SCRIPT, moves: [{ at: 500e6, step: { do: 'partition', with: { groups: 1 } } }] }, /groups/],
  ])('the sandbox rejects an invalid link (%#)', (script, message) => {
    expect(() => new Sandbox(readScript(script))).toThrow(message);
  });
});

test('the loss of a write to a manually promoted replica is not attributed to a failover', () => {
  const { ledger } = runSandboxScript(SETUP_PRESETS.sentinel, 'n2 REPLICAOF NO ONE', 'n2 SET a 1', 25).run.finish();
  expect(ledger.lostWrites.map(({ phrase }) => phrase?.code)).toEqual(['cause.isolated']);
});

test('the idle time of a console is not measured as downtime', () => {
  const { apps } = runSandboxScript(SETUP_PRESETS.sentinel, ...SPLIT_BRAIN, 15, 'n1 KEYS *', 1).run.finish();
  expect(apps?.find(({ name }) => name === 'cli1')?.isOutageUnmeasured).toBe(true);
});
