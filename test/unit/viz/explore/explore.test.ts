/** Tests the titles and tags of scenarios on the Explore page, and the shuffling of a lesson's answers. */
import { expect, test } from 'vitest';
import { scenarios } from '../../../../scenarios/index.ts';
import { TAGS, type Tag, tagsOf } from '../../../../viz/explore/scenarioTags.ts';
import { shuffled } from '../../../../viz/lessons/shuffled.ts';
import { titlesOf } from '../../../../viz/texts/scenarioTitles.ts';
import { TABLES } from '../../../../viz/texts/text.ts';
import { scenarioWithFile } from '../../../../viz/worker/files.ts';

test('every scenario has a unique title in each language, and a named group', () => {
  expect(scenarios.map(({ name }) => name).filter((name) => titlesOf(name) === null)).toEqual([]);
  for (const language of ['en', 'ko'] as const) {
    const titles = scenarios.map(({ name }) => titlesOf(name)?.[language]);
    expect(titles.filter((title, index) => titles.indexOf(title) !== index)).toEqual([]);
  }
  expect(scenarios.filter(({ name }) => !Object.hasOwn(TABLES.en, `room.${name.split('/')[0]}`))).toEqual([]);
});

test('scenario tags match the imported deployments, and every tag is used', () => {
  for (const scenario of scenarios) {
    const { processes, machines, cluster } = scenarioWithFile(scenario.name).topology;
    const has = (tag: Tag): boolean => tagsOf(scenario).includes(tag);
    expect([has('sentinel'), has('cluster')], scenario.name).toEqual([
      processes.some(({ kind }) => kind === 'sentinel'),
      cluster !== undefined,
    ]);
    if (machines.some(({ pod }) => pod !== undefined)) expect(has('kubernetes'), scenario.name).toBe(true);
  }
  expect(new Set(scenarios.flatMap(tagsOf))).toEqual(new Set(TAGS));
});

test('shuffling produces every order of the answers with equal probability', () => {
  const orders = [0, 1, 2].flatMap((first) =>
    [0, 1].map((second) => {
      const numbers = [(first + 0.5) / 3, (second + 0.5) / 2, 0.5];
      return shuffled(['a', 'b', 'c'], () => numbers.shift() ?? 0).join('');
    }),
  );
  expect(orders).toEqual(['abc', 'acb', 'bac', 'bca', 'cab', 'cba']);
});
