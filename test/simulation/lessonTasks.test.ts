/** Checks that each lesson's task is unsolved until the student acts, and can be solved with the web UI's controls. */
import { describe, expect, test } from 'vitest';
import { LESSON_TASKS, type LessonTask } from '../../scenarios/catalog/lessons/tasks.ts';
import { type Lesson, lessons, readScenario } from '../../scenarios/index.ts';
import { planStepsFor } from '../../viz/model/actions.ts';
import { claimHolds, gradeTask, taskScenario, taskValueOf } from '../../viz/model/lessonTask.ts';
import type { ForkChange } from '../../viz/model/runStore.ts';
import { finished } from '../support/finished.ts';
import { lessonRuns, readSeedFile } from '../support/lessonRuns.ts';
import { fewerInCi } from '../support/tiers.ts';

/**
 * The steps that solve each lesson's task: `ACTION NODE…` from a node's menu, or `NODE> COMMAND`. `leader` is the
 * elected sentinel.
 */
const SOLUTIONS: Readonly<Record<string, readonly string[]>> = {
  'one-write': ['restart n1'],
  'one-replica': ['isolate n2'],
  'one-failover': ['kill n1'],
  'rdb-and-aof': ['n1> BGREWRITEAOF'],
  offsets: ['restart n1'],
  'replica-reads': ['n2> REPLICAOF NO ONE', 'n2> ROLE'],
  'compose-file': ['kill redis-replica-1', 'kill redis-replica-2', 'redis-sentinel-1> INFO sentinel'],
  'lost-reply': ['n1> SADD orders 7', 'n1> SADD orders 7'],
  discovery: ['kill n1', 'kill n2'],
  slots: ['n2> MSET c 1 {c}1 1 {c}2 1'],
  'cluster-failover': ['kill n2'],
  resharding: ['n1> SET {b}new 1'],
  pods: ['power n2'],
  'quorum-and-majority': ['kill s1', 'pause s2'],
  'two-sentinels': ['isolate n1'],
  'split-brain': ['split n1 C1'],
  'min-replicas': ['split n1 n2 C1'],
  'wait-is-not-consensus': ['isolate n3'],
  'unpersisted-primary': ['kill n1'],
  'slow-command': ['n1> DEBUG SLEEP 8'],
  'failover-timeout': ['kill leader'],
  'which-replica': ['kill n2'],
  'manual-failover': ['s1> SENTINEL FAILOVER mymain'],
  'one-restart-at-a-time': ['kill n2'],
  'lost-majority': ['kill n2'],
  'coverage-and-validity': ['isolate n5'],
};

const attempt = (lesson: Lesson, lines: readonly string[]) => {
  const { store, a: taught, anchors, open } = lessonRuns(lesson);
  const task = LESSON_TASKS[lesson.name] as LessonTask;
  const at = anchors[lesson.steps.findIndex(({ key }) => key === task.from)]?.at ?? NaN;
  const leader = taught.report.strikes[1]?.resolved ?? '';
  const scenario = readScenario(JSON.parse(JSON.stringify(taskScenario(lesson, task))), 'task', readSeedFile);
  const changes = lines.map((line, index): ForkChange => {
    const [first = '', ...rest] = line.replace('leader', leader).split(' ');
    if (first.endsWith('>')) return { kind: 'console', node: first.slice(0, -1), at: at + index * 10_000, argv: rest };
    const place = { at, what: 'server', node: rest[0] ?? '', from: '', to: '' } as const;
    return { kind: 'plan', entries: planStepsFor(first, place, { side: rest.join('\n') }) };
  });
  const given = open(scenario);
  const run = changes.reduce((parent, change) => finished(store.fork(parent.id, change)), given);
  return { given, task, run, grade: gradeTask(task, run, changes) };
};

describe.each(fewerInCi(lessons, { every: 3 }).map((lesson) => [lesson.name, lesson] as const))(
  'the task of the lesson %s',
  (name, lesson) => {
    test("the lesson's task is unsolved at first, and the known solution solves it", () => {
      const { given, task, grade } = attempt(lesson, SOLUTIONS[name] ?? []);
      expect(given.report.failures).toEqual([]);
      expect(task.goal.every((claim) => claimHolds(given, claim))).toBe(false);
      expect(grade).toBe('solved');
    });

    test('a student who also reads and writes keys still solves it', () => {
      const node = lessonRuns(lesson).a.lanes.find(({ kind }) => kind === 'data')?.name;
      const lines = [`${node}> SET mine hello`, `${node}> CONFIG GET port`, ...(SOLUTIONS[name] ?? [])];
      expect(attempt(lesson, [...lines, `${node}> GET mine`]).grade).toBe('solved');
    });
  },
);

test.each([
  ['one-write', ['n1> FLUSHALL'], 'missed'],
  ['one-failover', ['kill s1'], 'missed'],
  ['rdb-and-aof', ['n1> BGSAVE'], 'missed'],
  ['discovery', ['kill s1', 'kill s2'], 'missed'],
  ['resharding', ['n1> DEL b'], 'missed'],
  ['slots', ['n2> MSET c 1 d 1 e 1'], 'missed'],
  ['resharding', ['n1> SET b 9', 'n1> SET x 1'], 'missed'],
  ['quorum-and-majority', ['kill s1'], 'missed'],
  ['min-replicas', ['split n1 C1 C2'], 'missed'],
  ['replica-reads', ['n3> REPLICAOF NO ONE'], 'missed'],
  ['replica-reads', ['n3> REPLICAOF NO ONE', 'n3> SET y 1'], 'missed'],
  ['replica-reads', ['n2> CONFIG SET replica-read-only no'], 'otherMeans'],
  ['lost-reply', ['n1> SET foo bar', 'n1> SET foo bar'], 'missed'],
  ['lost-reply', ['n1> SADD orders 8', 'n1> SADD orders 8'], 'missed'],
  ['lost-reply', ['n1> SADD orders 7', 'n1> SADD orders 7', 'n1> DEL orders'], 'missed'],
  ['compose-file', ['kill redis-sentinel-1'], 'missed'],
  ['lost-reply', ['n1> SADD orders 7'], 'missed'],
  ['lost-reply', ['n1> GET orders', 'n1> GET orders'], 'missed'],
  ['slow-command', ['kill n1'], 'otherMeans'],
  ['slow-command', ['n1> DEBUG SLEEP 1'], 'missed'],
])('the task of the lesson %s is not solved by %j', (name, lines, grade) => {
  expect(attempt(lessons.find((one) => one.name === name) as Lesson, lines).grade).toBe(grade);
});

test.each([
  ['pods', ['kill n2'], { failovers: 1, runningSentinels: 2 }],
  ['two-sentinels', ['kill n1'], { odown: expect.any(Number), leaders: 1 }],
  ['lost-reply', ['n1> RPUSH orders 7', 'n1> RPUSH orders 7'], { retried: 1, countedTwice: 1 }],
  ['lost-reply', ['n1> INCRBY orders 7', 'n1> INCRBY orders 7'], { retried: 1, countedTwice: 1 }],
])('in the lesson %s, the attempt %j is told its measured result', (name, lines, figures) => {
  const { task, run, grade } = attempt(lessons.find((one) => one.name === name) as Lesson, lines);
  expect(grade).toBe('missed');
  expect(Object.fromEntries(task.goal.map((claim) => [claim.figure, taskValueOf(run, claim)]))).toEqual(figures);
});

test('a student can correct a retry that counted twice', () => {
  const lines = ['RPUSH orders 7', 'RPUSH orders 7', 'DEL orders', 'SADD orders 7', 'SADD orders 7'];
  const lesson = lessons.find(({ name }) => name === 'lost-reply') as Lesson;
  expect(
    attempt(
      lesson,
      lines.map((line) => `n1> ${line}`),
    ).grade,
  ).toBe('solved');
});
