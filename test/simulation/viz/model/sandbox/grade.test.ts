import { describe, expect, test } from 'vitest';
import { CHALLENGES, type Challenge } from '../../../../../viz/model/sandbox/challenges.ts';
import { grade } from '../../../../../viz/model/sandbox/grade.ts';
import { Sandbox } from '../../../../../viz/model/sandbox/sandbox.ts';
import { type Script, newScript, readScript } from '../../../../../viz/model/sandbox/script.ts';
import { SETUP_PRESETS, type Setup } from '../../../../../viz/model/sandbox/setup.ts';
import {
  HEAL,
  type SandboxScriptLine,
  isolate,
  kill,
  restart,
  runSandboxScript,
} from '../../../../support/runSandboxScript.ts';
import { fewerInCi } from '../../../../support/tiers.ts';

const named = (name: Challenge['name']): Challenge => CHALLENGES.find((one) => one.name === name) as Challenge;
const unmet = (name: Challenge['name'], script: Script): readonly string[] =>
  grade(named(name), script).flatMap((condition) => (condition.isMet ? [] : [condition.name]));

const BUSY = 'n1 EVAL while(true)do\tend 0';

/** Attempts at challenges: the challenge, a description, the moves, and the conditions that remain unmet. */
const PLAYS: readonly (readonly [Challenge['name'], string, readonly SandboxScriptLine[], readonly string[]])[] = [
  ['failover', 'a kill', ['n1 SET a 1', kill('n1'), 6, 'n2 SET b 1', 'n3 SET b 1'], []],
  ['failover', 'no first write', [kill('n1'), 6, 'n2 SET b 1', 'n3 SET b 1'], ['wroteFirst', 'readBack']],
  ['failover', 'only a read afterwards', ['n1 SET a 1', kill('n1'), 6, 'n2 GET a', 'n3 GET a'], ['wroteAfter']],
  [
    'failover',
    'a manual promotion',
    ['n1 SET a 1', 'n2 REPLICAOF NO ONE', 'n2 SET b 1'],
    ['elected', 'noneLost', 'noAdmin', 'byFaults'],
  ],
  [
    'failover',
    'a split brain',
    [isolate('n1', 'cli1'), 'n1 SET a 1', 6, 'cli2 n2 SET b 1', 'cli2 n3 SET b 1'],
    ['noneLost', 'readBack'],
  ],
  ['lose', 'a split brain', [isolate('n1', 'cli1'), 'n1 SET a 1', 6, HEAL, 'n1 INFO', 'n1 ROLE'], []],
  ['lose', 'healing before the failover', [isolate('n1', 'cli1'), 'n1 SET a 1', 0.5, HEAL], ['oneLost']],
  ['lose', 'a write that gets no OK', [isolate('n1'), 'n1 SET a 1', 6], ['oneLost']],
  ['lose', 'deleting the key', ['n1 SET a 1', 'n1 FLUSHALL'], ['oneLost']],
  ['lose', 'a restart', ['n1 SET a 1', restart('n1'), 5], ['networkOnly']],
  ['lose', 'a manual promotion', ['n2 REPLICAOF NO ONE', 'n2 SET a 1', 20], ['noAdmin', 'byFaults']],
  ['lose', 'a busy script', [BUSY, 7, 'n1 SET a 1'], ['byFaults', 'noScript']],
  ['lose', 'a busy script beside a partition', [isolate('s3'), BUSY, 7, 'n1 SET a 1'], ['byFaults', 'noScript']],
  [
    'failover',
    'FLUSHALL afterwards',
    ['n1 SET a 1', kill('n1'), 6, 'n2 FLUSHALL', 'n3 FLUSHALL'],
    ['readBack', 'noScript'],
  ],
  ['wipe', 'a fast restart', ['n1 SET a 1', 1, restart('n1'), 5], []],
  ['wipe', 'a key that had expired', ['n1 SET a 1 PX 500', 3, restart('n1'), 5], ['everywhereLost']],
  ['wipe', 'a slow restart', ['n1 SET a 1', kill('n1'), 8, { do: 'start', target: 'n1' }], ['everywhereLost']],
  ['wipe', 'a restarted replica', ['n1 SET a 1', restart('n2'), 5], ['everywhereLost']],
  ['wipe', 'two nodes', ['n1 SET a 1', restart('n2'), 1, restart('n1'), 5], ['oneNode']],
  ['wipe', 'a write with one copy', [isolate('n1', 'cli1'), 'n1 SET a 1', 6], ['oneNode', 'everywhereLost']],
  ['stall', 'two primaries', [kill('n1'), kill('n2')], []],
  ['stall', 'a primary and its replica', [kill('n5'), kill('n1')], []],
  ['stall', 'two primaries, too slowly', [kill('n1'), 8, kill('n2')], ['staysDown']],
  ['stall', 'a primary and another replica', [kill('n1'), kill('n6')], ['staysDown']],
  ['stall', 'three kills', [kill('n1'), kill('n2'), kill('n3')], ['twoKills']],
];

const FENCED = { replicas: 2, minReplicas: 1, maxLagSeconds: 2 };
const SAFE = { sentinels: 3, persistence: 'always' } as const;

const BUILDS: readonly (readonly [Challenge['name'], Partial<Setup>, readonly string[]])[] = [
  ['fence', FENCED, []],
  ['fence', {}, ['fenced']],
  ['fence', { ...FENCED, maxLagSeconds: 10 }, ['fenced']],
  ['fence', { ...FENCED, replicas: 1 }, ['majorityWrites', 'replicaDown']],
  ['fence', { ...FENCED, minReplicas: 2 }, ['majorityWrites', 'replicaDown']],
  ['fence', { ...FENCED, ...SETUP_PRESETS.cluster }, ['noCluster']],
  ['survive', SAFE, []],
  ['survive', {}, ['primaryKilled', 'sentinelAndPrimary', 'primaryRestarted']],
  ['survive', { ...SAFE, persistence: 'none' }, ['primaryRestarted']],
  ['survive', { ...SAFE, sentinels: 2, quorum: 1 }, ['sentinelAndPrimary']],
  ['survive', { ...SAFE, quorum: 3 }, ['sentinelAndPrimary']],
  ['survive', { ...SAFE, timeoutMs: 30_000 }, ['primaryKilled', 'sentinelAndPrimary']],
];

describe('the grading of sandbox challenges', () => {
  test.each(fewerInCi(PLAYS, { every: 5 }))(
    'grading the sandbox challenge %s lists the goals that are still unmet after %s',
    (name, _what, lines, missed) => {
      expect(unmet(name, runSandboxScript(named(name).setup, ...lines).script)).toEqual(missed);
    },
  );

  test.each(BUILDS)('the challenge %s reports the right unmet conditions for the setup %j', (name, changes, missed) => {
    expect(unmet(name, newScript({ ...named(name).setup, ...changes }))).toEqual(missed);
  });

  test.each(CHALLENGES)(
    'the challenge $name has a tested solution, and is not solved by doing nothing',
    ({ name, setup }) => {
      expect([...PLAYS, ...BUILDS].some((row) => row[0] === name && (row.at(-1) as string[]).length === 0)).toBe(true);
      expect(unmet(name, newScript(setup))).not.toEqual([]);
    },
  );

  test('a challenge is not solved on a different deployment, or by moves that were rewound', () => {
    const lines = ['n1 SET a 1', 1, restart('n1'), 5];
    expect(unmet('wipe', runSandboxScript(SETUP_PRESETS.replication, ...lines).script)).toEqual(['sameSetup']);
    expect(unmet('wipe', { ...runSandboxScript(SETUP_PRESETS.sentinel, ...lines).script, now: 15_500_000 })).toContain(
      'everywhereLost',
    );
  });

  test('a failed grading run of a challenge can be opened in the sandbox, and shows the lost write', () => {
    const failed = grade(named('survive'), newScript({ ...SETUP_PRESETS.sentinel })).find(({ isMet }) => !isMet);
    const { exchanges } = new Sandbox(readScript(failed?.trial)).frames.scene();
    expect(exchanges[0]?.copies).toMatchObject({ holders: [], unknown: [] });
  });
});
