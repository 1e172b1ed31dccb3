/** Tests the web UI's story of a run: the order of its events, its verdict and its causal chains. */
import { describe, expect, test } from 'vitest';
import { at, command, kill } from '../../../../scenarios/authoring/plan.ts';
import { withProperty } from '../../../../sim/run/property.ts';
import { chainOf, stepOfRecord } from '../../../../viz/model/story/chains.ts';
import { MOMENTS_MAX } from '../../../../viz/model/story/story.ts';
import type { StoryMoment } from '../../../../viz/model/story/storyMoment.ts';
import { verdictOf } from '../../../../viz/model/story/verdict.ts';
import { type RunView, RunStore } from '../../../../viz/model/runStore.ts';
import { forkTitle, storyWords } from '../../../../viz/ui/storyWords.ts';
import { messageText } from '../../../../viz/texts/text.ts';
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

/** The event codes that each scenario's story must contain, in this order. Other events may come between them. */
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

test.each(Object.entries(TOLD))(
  'the story of %s has its key events in order, and at most MOMENTS_MAX events',
  (name, codes) => {
    const { story } = runOf(name).board;
    expect(` ${codesOf(story)} `).toMatch(new RegExp(` ${codes.split(' ').join(' (?:\\S+ )*')} `));
    expect(story.length).toBeLessThanOrEqual(MOMENTS_MAX);
    expect(story.map((moment) => moment.at)).toEqual(
      story.map((moment) => moment.at).sort((left, right) => left - right),
    );
  },
);

test('the story of a resharding mentions the ASK redirection', () => {
  const { story } = finished(new RunStore().open(scenarioWithFile('cluster/resharding'), 2)).board;
  expect(story.map((moment) => storyWords(moment).title)).toContain('n1 replies with ASK.');
});

describe('the verdict', () => {
  const pillsOf = (name: string): readonly string[] =>
    verdictOf(runOf(name).report, false).map(({ tone, phrase }) => `${tone}: ${messageText(phrase)}`);

  test('the verdict is red when two clients held the same lock', () => {
    expect(pillsOf('sentinel/lock-held-twice')).toEqual([
      'loss: two clients held the lock for 3.8 s',
      'outage: writes fail for 6.2 s',
    ]);
  });

  test('the verdict lists a failed assertion first', () => {
    const [first] = verdictOf(
      withProperty(() => 'no order', runOf('sentinel/minority-primary').report),
      false,
    );
    expect([first?.tone, messageText(first?.phrase), messageText(first?.detail)]).toEqual([
      'loss',
      'the test failed',
      'property: no order',
    ]);
  });

  test("the verdict lists an unexpected violation first, and the story's ending is red", () => {
    const scenario = {
      ...scenarioWithFile('sentinel/certificate-expires'),
      expects: { verdicts: { 'service-restored': 'holds' } },
    } as const;
    const { report, board } = finished(new RunStore().open(scenario, 1));
    const [first] = verdictOf(report, false);
    expect([first?.tone, board.story.at(-1)?.tone]).toEqual(['loss', 'loss']);
    expect(messageText(first?.phrase)).toMatch(/^[a-z-]+ violated$/);
  });

  test('the verdict is not green if no replica is in sync', () => {
    expect(pillsOf('size/resync-loop').at(-1)).toBe('outage: no replica in sync');
  });

  test('the verdict is not green if data loss was not measured', () => {
    expect(pillsOf('sentinel/certificate-expires')).toEqual([
      'outage: data loss not measured',
      'outage: down until the run was stopped',
    ]);
  });

  test('the verdict gives the downtime of each side of a partition, and agrees with the story', () => {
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

describe('causal chains', () => {
  const FAILOVER = 'partition suspected agreed elected promoted.rival.two';

  test('the causal chain of a second primary leads from the partition to the promotion', () => {
    const run = runOf('sentinel/minority-primary');
    const { step, row = -1 } = run.board.story.find(({ code }) => code === 'promoted.rival.two') ?? {};
    expect(codesOf(chainOf(run, step ?? -1))).toBe(FAILOVER);
    expect(stepOfRecord(run, row)).toBe(step);
  });

  test('the causal chain of a lost write leads from the partition to the discarding of the write', () => {
    const run = runOf('sentinel/minority-primary');
    for (const { row } of run.operations.losses.filter((_, index) => index % 200 === 0))
      expect(codesOf(chainOf(run, stepOfRecord(run, row) ?? -1))).toBe(
        'partition agreed elected promoted.rival.two healed demoted discarded.both',
      );
    expect(chainOf(run, (run.report.explanation?.steps.length ?? 0) - 1).map(({ step }) => step)).toEqual(
      run.report.explanation?.why,
    );
  });
});

test("the story of a modified run lists every user action, and the run's title names the latest action", () => {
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

test('the story of a run without data loss has no red event', () => {
  expect(runOf('sentinel/primary-killed').board.story.filter(({ tone }) => tone === 'loss')).toEqual([]);
});

test('English verbs agree in number with a list of nodes, and long lists are abbreviated', () => {
  const killed = (nodes: readonly string[]): string => storyWords({ code: 'kill', values: { nodes } }).title;
  expect(killed(['n1'])).toBe('n1 is killed.');
  expect(killed(['n1', 'n2'])).toBe('n1 and n2 are killed.');
  expect(killed(Array.from({ length: 9 }, (_, index) => `n${index + 1}`))).toBe('n1, n2, n3 and 6 more are killed.');
});
