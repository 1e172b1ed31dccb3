/**
 * The story that a run tells of itself, over what can befall a Redis: its turns in their order, never too many, each
 * with its words.
 */
import { describe, expect, test } from 'vitest';
import { MOMENTS_MAX, buildStory } from '../../../../viz/model/story/story.ts';
import type { StoryMoment } from '../../../../viz/model/story/storyMoment.ts';
import { type RunView, Theatre } from '../../../../viz/model/theatre.ts';
import { storyWords } from '../../../../viz/texts/storyWords.ts';
import { scenarioWithFile } from '../../../../viz/worker/files.ts';
import { finished } from '../../../support/finished.ts';

const runOf = (name: string): RunView => finished(new Theatre().open(scenarioWithFile(name), 1));

/** What must be told of each, in this order; more may stand between. */
const TOLD: Readonly<Record<string, readonly string[]>> = {
  'sentinel/minority-primary': [
    'begins',
    'partition',
    'doomed',
    'agreed',
    'twoPrimaries',
    'served',
    'healed',
    'discarded',
    'ends.lost',
  ],
  'sentinel/primary-killed': ['begins', 'kill', 'agreed', 'promoted', 'served', 'back.primary', 'ends.outage'],
  'sentinel/two-sentinels': ['begins', 'power', 'agreed.alone', 'back', 'served', 'ends.lost'],
  'replication/primary-power-loss': [
    'begins',
    'doomed',
    'power',
    'promoted.byHand.lacking',
    'served',
    'back.primary',
    'discarded',
    'ends.lost',
  ],
  'replication/slow-replica-dropped': ['begins', 'pause', 'resumed', 'resynced', 'ends'],
  'cluster/minority-partition': [
    'begins.cluster',
    'partition',
    'doomed',
    'failed',
    'twoPrimaries.idle',
    'healed',
    'discarded',
    'ends.lost',
  ],
  'cluster/resharding': ['begins.cluster', 'moveSlots', 'ends'],
  'persistence/power-loss-everysec': ['begins.alone', 'doomed', 'power', 'back', 'served', 'ends.lost'],
  'persistence/full-disk-primary': ['begins', 'fullDisk', 'over', 'served', 'ends.outage'],
};

const isInOrder = (story: readonly StoryMoment[], codes: readonly string[]): boolean => {
  let next = 0;
  for (const { code } of story) if (code === codes[next]) next++;
  return next === codes.length;
};

describe.each(Object.entries(TOLD))('%s', (name, codes) => {
  const run = runOf(name);
  const { story } = run.board;

  test('tells its turns in their order, and not too many', () => {
    expect(isInOrder(story, codes), story.map(({ code }) => code).join(' ')).toBe(true);
    expect(story.length).toBeLessThanOrEqual(MOMENTS_MAX);
    expect(story.map(({ at }) => at)).toEqual(story.map(({ at }) => at).sort((left, right) => left - right));
    expect(buildStory(run)).toEqual(story);
  });

  test('every moment has its sentence and its reason, with all values filled in', () => {
    for (const moment of story) {
      const { title, why } = storyWords(moment);
      for (const said of [title, why]) {
        expect(said).not.toBe('');
        expect(said).not.toMatch(/[{}|]|undefined|NaN|\[object/);
      }
    }
  });
});

test('red is for loss alone', () => {
  const { story } = runOf('sentinel/primary-killed').board;
  expect(story.filter(({ tone }) => tone === 'loss')).toEqual([]);
});

test('English verbs go with the number of names, and many names are counted', () => {
  const kill = (nodes: readonly string[]): string => storyWords({ code: 'kill', values: { nodes } }).title;
  expect(kill(['n1'])).toBe('n1 is killed.');
  expect(kill(['n2', 'n1'])).toBe('n1 and n2 are killed.');
  expect(kill(Array.from({ length: 9 }, (_, index) => `n${index + 1}`))).toBe('n1, n2, n3 and 6 more are killed.');
});
