/** Checks that each lesson's task is unsolved until the student acts, and can be solved with the web UI's controls. */
import { describe, expect, test } from 'vitest';
import { LESSON_TASKS, type LessonTask } from '../../scenarios/catalog/lessons/tasks.ts';
import { type Lesson, findLesson, lessons, readScenario } from '../../scenarios/index.ts';
import { type TaskRuns, blocksHint, continued, gradeTask, taskScenario } from '../../viz/model/lessons/lessonTask.ts';
import type { ForkChange, RunView } from '../../viz/model/runStore.ts';
import { finished } from '../support/finished.ts';
import { lessonRuns, readSeedFile } from '../support/lessonRuns.ts';
import { fewerInCi } from '../support/tiers.ts';

/** Does the actions `lines`, in the notation of a task's solution, and grades them. */
const attempt = async (name: string, lines: readonly string[]) => {
  const lesson = findLesson(name) as Lesson;
  const { store, anchors, open } = lessonRuns(lesson);
  const task = LESSON_TASKS[name] as LessonTask;
  const from = anchors[lesson.steps.findIndex(({ key }) => key === task.from)]?.at ?? NaN;
  const given = open(readScenario(JSON.parse(JSON.stringify(taskScenario(lesson, task))), 'task', readSeedFile));
  const made = new Map<string, RunView>();
  const runOf = (changes: readonly ForkChange[]): RunView => {
    const [key, change] = [JSON.stringify(changes), changes.at(-1)];
    if (change === undefined) return given;
    if (!made.has(key)) made.set(key, finished(store.fork(runOf(changes.slice(0, -1)).id, change)));
    return made.get(key) as RunView;
  };
  const runs: TaskRuns = {
    run: (changes) => Promise.resolve(runOf(changes)),
    ask: (changes, at, node, commands) => Promise.resolve(store.ask(runOf(changes).id, at, node, commands)),
  };
  const tried = await continued({ changes: [], run: given }, from, lines, runs);
  return { given, ...(await gradeTask(task, tried, runs)), isBlocking: () => blocksHint(task, tried, from, runs) };
};

describe.each(fewerInCi(lessons, { every: 13 }).map((lesson) => [lesson.name, lesson] as const))(
  'the task of the lesson %s',
  (name, lesson) => {
    const { solution } = LESSON_TASKS[name] as LessonTask;
    const node = (): string | undefined => lessonRuns(lesson).a.lanes.find(({ kind }) => kind === 'data')?.name;

    test("the lesson's task is not solved by a command without effect, and the known solution solves it", async () => {
      const { given, grade } = await attempt(name, solution);
      expect(given.report.failures).toEqual([]);
      expect([(await attempt(name, [`${node()}> PING`])).grade, grade]).toEqual(['missed', 'solved']);
    });

    test('a student who also writes keys, and mistypes an administrative command, still solves it', async () => {
      const lines = [`${node()}> SET mine hello`, `${node()}> CLIENT KILLL`, ...solution, `${node()}> GET mine`];
      expect((await attempt(name, lines)).grade).toBe('solved');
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
  ['lost-reply', ['n1> SADD orders:7 a', 'n1> SADD orders:7 a'], 'missed'],
  ['lost-reply', ['n1> SADD orders 7', 'n1> SADD ORDERS 7'], 'missed'],
  ['lost-reply', ['n1> SADD orders 7', 'n1> SADD orders 8', 'n1> SADD orders 8'], 'missed'],
  ['lost-reply', ['n1> ZADD orders 7 a', 'n1> ZADD orders 7 a'], 'missed'],
  ['lost-reply', ['n1> RPUSH orders 7', 'n1> RPUSH orders 7', 'n1> RPOP orders'], 'missed'],
  ['slow-command', ['kill n1'], 'otherMeans'],
  ['slow-command', ['n1> DEBUG SLEEP 1'], 'missed'],
])('the task of the lesson %s is not solved by %j', async (name, lines, grade) => {
  expect((await attempt(name, lines)).grade).toBe(grade);
});

test.each([
  ['lost-reply', ['n1> sadd orders 7', 'n1> SADD orders 7']],
  ['lost-reply', ['n1> SADD orders 7', 'n1> SADD orders 7', 'n1> SADD orders 8']],
  ['lost-reply', ['n1> SADD orders 7', 'n1> SADD orders 8', 'n1> SADD orders 7']],
  ['lost-reply', ['n1> SADD orders 1 2 3 4 5 6', 'n1> SADD orders 7', 'n1> SADD orders 7']],
  ['lost-reply', ['n1> zadd orders nx 1 order:7', 'n1> ZADD orders NX 1 order:7']],
  ['lost-reply', ['n1> HSET orders 7 7', 'n1> HSET orders 7 7']],
  [
    'lost-reply',
    ['RPUSH orders 7', 'RPUSH orders 7', 'DEL orders', 'SADD orders 7', 'SADD orders 7'].map((line) => `n1> ${line}`),
  ],
  ['one-write', ['pause n1', 'restart n1']],
  ['one-write', ['n1> SHUTDOWN NOSAVE']],
  ['compose-file', ['kill redis-sentinel-1', 'kill redis-sentinel-2']],
])('the task of the lesson %s is also solved by %j', async (name, lines) => {
  expect((await attempt(name, lines)).grade).toBe('solved');
});

test.each([
  ['pods', ['kill n2'], { failovers: 1, runningSentinels: 2 }],
  ['two-sentinels', ['kill n1'], { odown: expect.any(Number), leaders: 1 }],
  ['lost-reply', ['n1> RPUSH orders 7', 'n1> RPUSH orders 7'], { retried: 1, countedTwice: 1, copies: 2 }],
  ['lost-reply', ['n1> INCRBY orders 7', 'n1> INCRBY orders 7'], { retried: 1, countedTwice: 1, copies: 0 }],
])('in the lesson %s, the attempt %j is told its measured result', async (name, lines, figures) => {
  const { goals, grade } = await attempt(name, lines);
  expect(grade).toBe('missed');
  expect(Object.fromEntries(goals.map(({ claim, value }) => [claim.figure, value]))).toEqual(figures);
});

test.each([
  ['lost-reply', 'n1> RPUSH orders 7', true],
  ['lost-reply', 'n1> SADD orders 8', false],
  ['one-failover', 'kill n2', true],
  ['one-failover', 'kill s1', false],
  ['quorum-and-majority', 'kill s1', false],
  ['replica-reads', 'kill n2', true],
])('in the lesson %s, whether the hint asks to start again after %j is %s', async (name, line, isBlocking) => {
  expect(await (await attempt(name, [line])).isBlocking()).toBe(isBlocking);
});
