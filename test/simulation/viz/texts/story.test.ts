/** The story that the page tells of a run: its turns in their order, its verdict, and the chains behind it. */
import { describe, expect, test } from 'vitest';
import { at, command, kill } from '../../../../scenarios/authoring/plan.ts';
import { withProperty } from '../../../../sim/run/property.ts';
import { chainOf, stepOfRecord } from '../../../../viz/model/story/chains.ts';
import { MOMENTS_MAX } from '../../../../viz/model/story/story.ts';
import type { StoryMoment } from '../../../../viz/model/story/storyMoment.ts';
import { verdictOf } from '../../../../viz/model/story/verdict.ts';
import { type RunView, RunStore } from '../../../../viz/model/runStore.ts';
import { forkTitle, storyWords } from '../../../../viz/texts/storyWords.ts';
import { phrased } from '../../../../viz/texts/text.ts';
import { scenarioWithFile } from '../../../../viz/worker/files.ts';
import { finished } from '../../../support/finished.ts';

const runStore = new RunStore();
const runs = new Map<string, RunView>();

const runOf = (name: string): RunView => {
  const run = runs.get(name) ?? finished(runStore.open(scenarioWithFile(name), 1));
  runs.set(name, run);
  return run;
};

const codesOf = (moments: readonly StoryMoment[]): string => moments.map(({ code }) => code).join(' ');

/** What must be told of each, in this order; more may come between. */
const TOLD: Readonly<Record<string, string>> = {
  'sentinel/primary-killed': 'begins.watched kill agreed promoted served back.rival ends',
  'sentinel/two-sentinels': 'begins.watched power agreed.alone notElected back.primary served ends.lost',
  'sentinel/certificate-expires': 'expired kill noGoodReplica.unfit stuck ends.unmeasured',
  'sentinel/helm-rolling-update': 'rollingUpdate forced served ends',
  'sentinel/lock-held-twice': 'clog lockTaken power promoted lockHeld ends.violated',
  'upgrade/failover-too-early': 'promoted flushed unsynced ends.degraded',
  'operator/promotes-empty-pod': 'kill operated promoted.empty discarded ends.lost',
  'sentinel/haproxy-two-primaries': 'promoted routed.several discarded ends.lost',
  'replication/wait-and-still-lost': 'doomed.waited destroyed promoted discarded.both ends.lost',
  'cluster/minority-partition': 'partition clusterDown promoted.rival.slots discarded ends.lost',
  'sentinel/primary-paused': 'command.slow promoted.rival.two demoted ends',
  'size/resync-loop': 'recreate overflowed loop.buffer ends.degraded',
  'incidents/charts-5418': 'newAddress promoted back.rival doomed stranded ends.lost',
  'replication/primary-power-loss': 'begins lossy power noSentinel destroyed promoted discarded ends.lost',
  'replication/slow-replica-dropped': 'begins pause resumed fullSync ends',
  'cluster/resharding': 'begins.several moveSlots migrating moved ends',
  'persistence/power-loss-everysec': 'begins.alone doomed power destroyed back.primary served ends.lost',
  'sentinel/minority-primary':
    'begins.watched partition doomed agreed promoted.rival.two served healed discarded.both ends.lost',
};

test.each(Object.entries(TOLD))('%s tells its turns in their order, and not too many', (name, codes) => {
  const { story } = runOf(name).board;
  expect(` ${codesOf(story)} `).toMatch(new RegExp(` ${codes.split(' ').join(' (?:\\S+ )*')} `));
  expect(story.length).toBeLessThanOrEqual(MOMENTS_MAX);
  expect(story.map((moment) => moment.at)).toEqual(
    story.map((moment) => moment.at).sort((left, right) => left - right),
  );
});

test('a redirection with ASK is told when there is one', () => {
  const { story } = finished(new RunStore().open(scenarioWithFile('cluster/resharding'), 2)).board;
  expect(story.map((moment) => storyWords(moment).title)).toContain('n1 replies with ASK.');
});

describe('the verdict', () => {
  const pillsOf = (name: string): readonly string[] =>
    verdictOf(runOf(name).report, false).map(({ tone, phrase }) => `${tone}: ${phrased(phrase)}`);

  test('is red for a lock with two holders', () => {
    expect(pillsOf('sentinel/lock-held-twice')).toEqual([
      'loss: two clients held the lock for 3.8 s',
      'outage: writes fail for 6.2 s',
    ]);
  });

  test('begins with a failed assertion', () => {
    const [first] = verdictOf(
      withProperty(() => 'no order', runOf('sentinel/minority-primary').report),
      false,
    );
    expect([first?.tone, phrased(first?.phrase), phrased(first?.detail)]).toEqual([
      'loss',
      'the test failed',
      'property: no order',
    ]);
  });

  test('begins with an unexpected violation, which also makes the ending red', () => {
    const scenario = {
      ...scenarioWithFile('sentinel/certificate-expires'),
      expects: { verdicts: { 'service-restored': 'holds' } },
    } as const;
    const { report, board } = finished(new RunStore().open(scenario, 1));
    const [first] = verdictOf(report, false);
    expect([first?.tone, board.story.at(-1)?.tone]).toEqual(['loss', 'loss']);
    expect(phrased(first?.phrase)).toMatch(/^[a-z-]+ violated$/);
  });

  test('is not green while no replica is in sync', () => {
    expect(pillsOf('size/resync-loop').at(-1)).toBe('outage: no replica in sync');
  });

  test('is not green where loss was not measured', () => {
    expect(pillsOf('sentinel/certificate-expires')).toEqual([
      'outage: data loss not measured',
      'outage: down until the run was stopped',
    ]);
  });

  test('has the downtime that the story has, for each side of a partition', () => {
    const name = 'sentinel/minority-primary';
    expect(pillsOf(name).slice(1)).toEqual([
      'outage: C3, C4, C5: writes fail for 5.5 s',
      'loss: C1, C2: OK, but lost for 70.2 s',
    ]);
    expect(runOf(name).board.story.map((moment) => storyWords(moment).title)).toContain(
      'Writes work again for the 3 other clients, after 5.5 s.',
    );
  });
});

describe('Why', () => {
  const FAILOVER = 'partition suspected agreed elected promoted.rival.two';

  test('leads from the partition to the second primary', () => {
    const run = runOf('sentinel/minority-primary');
    const { step, row = -1 } = run.board.story.find(({ code }) => code === 'promoted.rival.two') ?? {};
    expect(codesOf(chainOf(run, step))).toBe(FAILOVER);
    expect(stepOfRecord(run, row)).toBe(step);
  });

  test('leads from the partition to the discard for any lost write, as it does for the run', () => {
    const run = runOf('sentinel/minority-primary');
    for (const { row } of run.operations.losses.filter((_, index) => index % 200 === 0))
      expect(codesOf(chainOf(run, stepOfRecord(run, row) ?? -1))).toBe(
        'partition agreed elected promoted.rival.two healed demoted discarded.both',
      );
    expect(chainOf(run).map(({ step }) => step)).toEqual(run.report.explanation?.why);
  });
});

test("a fork tells each of the user's actions, even one without effect, and takes its title from the last", () => {
  const forks = new RunStore();
  const { id } = finished(forks.open(scenarioWithFile('lessons/split-brain'), 1));
  const first = finished(forks.fork(id, { kind: 'plan', entries: [command(at(20_000), 'n1', 'GET', 'mine')] }));
  const { story } = finished(
    forks.fork(first.id, { kind: 'plan', entries: [kill(at(21_000), 'n3'), kill(at(21_001), 'n3')] }),
  ).board;
  expect(story.filter(({ isInjected }) => isInjected).map((moment) => storyWords(moment).title)).toEqual([
    'An operator sends GET mine to n1.',
    'n3 is killed.',
    'The kill step has no effect.',
  ]);
  expect(forkTitle(first.board.story, '')).toBe('Your fork at 20.0 s: An operator sends GET mine to n1.');
});

test('red is for loss alone', () => {
  expect(runOf('sentinel/primary-killed').board.story.filter(({ tone }) => tone === 'loss')).toEqual([]);
});

test('English verbs go with the number of names, and many names are counted', () => {
  const killed = (nodes: readonly string[]): string => storyWords({ code: 'kill', values: { nodes } }).title;
  expect(killed(['n1'])).toBe('n1 is killed.');
  expect(killed(['n1', 'n2'])).toBe('n1 and n2 are killed.');
  expect(killed(Array.from({ length: 9 }, (_, index) => `n${index + 1}`))).toBe('n1, n2, n3 and 6 more are killed.');
});
