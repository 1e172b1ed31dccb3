/**
 * Tests how server logs and other findings become failure classes: one class for each bug, with its own description.
 */
import { expect, test } from 'vitest';
import { detailOf, failureClasses, sameFailure } from '../../../../sim/search/explore/failureClass.ts';
import type { ProcessEnd, SimProcess } from '../../../../sim/world/machine/simProcess.ts';
import type { RunReport } from '../../../../sim/model/report.ts';
import { type JudgedCheck, judge } from '../../../../sim/run/judge.ts';
import { type Phrase, joinMessages, phrase, renderMessage } from '../../../../sim/base/text/phrase.ts';
import { resultOf } from '../../../../sim/verify/check.ts';
import { severalFindings } from '../../../../sim/verify/evidence/findings.ts';
import { ServerExits } from '../../../../sim/verify/watch/serverExits.ts';
import { reportWith, scenarioWith } from '../../../support/sim/exploredReports.ts';

const READY = 'Ready to accept connections';
const CORRUPT = 'Unrecoverable error: corrupted cluster config file';

const reportOf = (results: readonly Omit<JudgedCheck, 'excuse'>[]): RunReport => {
  const failurePhrases = judge(results, {}, { acknowledged: 0, unknown: 0 });
  const verdicts = results.map((result) => ({ ...result, expected: null }));
  return reportWith(
    failurePhrases.map((one) => renderMessage(one)),
    { failurePhrases, verdicts },
  );
};

const sentencesOf = (report: RunReport) => failureClasses(report).map((one) => detailOf(report, one)?.detail);

/** Returns a fake server whose `start` logs the given lines and then exits with status 1. */
const server = () => {
  const exits = new ServerExits();
  const state = { name: 'n1', state: 'dead', starts: 0, startedAt: 0, kernel: { now: 0, lastId: 1 } };
  const untouched = { version: null, software: null, predecessor: null, revision: null, machine: { disk: {} } };
  const process = Object.assign(state, untouched) as unknown as SimProcess;
  const start = (lines: readonly string[], release?: string): void => {
    state.starts++;
    if (release !== undefined)
      Object.assign(state, { version: release, software: { product: 'redis', number: release } });
    for (const line of lines) exits.logged(process, line);
    exits.ended(process, { kind: 'exit', status: 1 } as ProcessEnd);
  };
  return { state, start, results: () => exits.results({ ...scenarioWith([]), plan: [] }, [], false) };
};

const assertion = (place: string, expression: string): string[] => [`==> ${place} '${expression}' is not true`];
const signal = (frame: string): string[] => [
  'Redis 7.0.15 crashed by signal: 11, si_code: 2',
  'EIP:',
  `redis-server(${frame})[0x55]`,
];

test.each([
  ['one assertion in two builds', assertion('db.c:10', 'a == 0'), assertion('db.c:12', 'a == 0'), 1],
  ['assertions with different expressions', assertion('db.c:10', 'a == 0'), assertion('db.c:10', 'a == 1'), 2],
  ['the same assertion in two files', assertion('db.c:10', 'ln'), assertion('aof.c:10', 'ln'), 2],
  ['signals in one function', signal('call+0xdb'), signal('call+0x1f'), 1],
  ['signals in two functions', signal('call+0xdb'), signal('dictFind+0xdb'), 2],
  [
    'the same panic with different data',
    ["Guru Meditation: bad key 'a' of 3"],
    ["Guru Meditation: bad key 'b' of 40"],
    1,
  ],
  ['different corrupt lines in nodes.conf', [`${CORRUPT}.`], [`${CORRUPT} "ab myself,master`], 1],
  [
    'the same rejected directive with different values',
    [">>> 'user a'", 'Duplicate user'],
    [">>> 'user b'", 'Duplicate user'],
    1,
  ],
  ['two different rejected directives', [">>> 'save x'", 'Bad directive'], [">>> 'bind x'", 'Bad directive'], 2],
  [
    'one directive rejected for two different reasons',
    [">>> 'user a'", 'Duplicate user'],
    [">>> 'user a'", 'Syntax error'],
    2,
  ],
])(
  'repeated server exits are grouped into one reported failure for each distinct cause: %s',
  (_, first, second, count) => {
    const { start, results } = server();
    for (const lines of [[READY], first, second, first]) start(lines);
    const sentences = sentencesOf(reportOf(results()));
    expect([sentences.length, new Set(sentences).size]).toEqual([count, count]);
  },
);

test('a crash of a child process and a crash of its server are reported separately', () => {
  const { start, results } = server();
  const report = '=== REDIS BUG REPORT START';
  start([READY, report, ...assertion('rdb.c:1', 'a'), ...signal('abort+0x1'), report, ...signal('call+0x1')]);
  expect(sentencesOf(reportOf(results()))).toEqual([
    "n1 crashed at 0 s: rdb.c:1 'a' is not true",
    'n1 crashed at 0 s: crashed by signal: 11, in call',
  ]);
});

test.each([
  ['7.2.4', '7.2.4', CORRUPT, 'violated'],
  ['7.0.15', '7.2.4', CORRUPT, 'violated'],
  ['7.2.4', '7.0.15', CORRUPT, 'holds'],
  ['7.0.15', '7.2.4', ">>> 'removed yes'", 'holds'],
])('if Redis %s wrote a file and Redis %s then logs "%s", the verdict is %s', (writer, reader, line, verdict) => {
  const { start, results } = server();
  start([READY], writer);
  start([line], reader);
  expect(results()[1]?.verdict).toBe(verdict);
});

test('a server that hangs at start-up is not blamed on the corrupt file that failed its previous start', () => {
  const { state, start, results } = server();
  start([READY]);
  start([CORRUPT]);
  Object.assign(state, { state: 'running', starts: 3 });
  expect(results()[1]?.failingStarts?.size).toBe(1);
  state.kernel.now = 30_000_000;
  expect(results()[1]?.failingStarts?.size).toBe(0);
});

test('replica data differences are classified by their kind and key type, not by key name', () => {
  const differs = (code: string, key: string, type: string): Phrase => ({
    code,
    values: { node: 'n2', primary: 'n1', key, type },
  });
  const check = 'replica-data-matches';
  const findings = [
    differs('copy.value', 'cart', 'hash'),
    differs('copy.value', 'shop', 'hash'),
    differs('copy.value', 'jobs', 'list'),
    differs('copy.expiry', 'cart', 'hash'),
  ];
  const report = reportOf([{ name: check, isSafety: true, ...severalFindings(findings, 4) }]);
  expect(sentencesOf(report)).toEqual([
    'the value of cart differs between n2 and its primary n1 (and 1 more)',
    'the value of jobs differs between n2 and its primary n1',
    'the expiry time of cart differs between n2 and its primary n1',
  ]);
  const released = { check, cause: 'the value of cart differs between * and its primary *', code: 'copy.value(cart)' };
  expect(failureClasses(report).map((one) => sameFailure(one, released))).toEqual([true, false, false]);
});

test('violations that differ only in node names are grouped into one reported failure', () => {
  const lists = (node: string, listed: Phrase) =>
    joinMessages([phrase('list.otherRole', { node, other: 'n3', listed, role: 'down' }), node]);
  const [primary, replica] = [phrase('stall.aPrimary'), phrase('stall.replicaOf', { primary: 'n1' })];
  const result = severalFindings([lists('n1', primary), lists('n2', primary), lists('n2', replica)], 3);
  expect(sentencesOf(reportOf([{ name: 'members-agree', isSafety: true, ...result }]))).toEqual([
    expect.stringMatching(/^n1 lists n3 as a primary.*and 1 more/),
    expect.stringMatching(/^n2 lists n3 as a replica/),
  ]);
});

test('a failure to recover is described in one sentence, without the names of invariants', () => {
  const detail = joinMessages([
    phrase('stall.unproven', { check: 'convergence', detail: phrase('primary.none') }),
    phrase('stall.unproven', { check: 'slot-maps-agree', detail: phrase('slots.unowned', { slot: 7 }) }),
  ]);
  expect(
    sentencesOf(reportOf([{ name: 'stall-is-excusable', isSafety: true, ...resultOf('violated', detail) }])),
  ).toEqual(['the deployment does not recover as it should: clients find no primary; slot 7 has no owner']);
});
