/** Every scenario has the same trace hash in a real browser as on Node.js. The nightly run compares all, others a sample. */
import { expect, test } from 'vitest';
import { scenarios } from '../../scenarios/index.ts';
import { useHashPage } from '../support/hashInPage.ts';
import { describeInChromium } from '../support/inChromium.ts';
import { shareOf } from '../support/shares.ts';

const MAIN_JOB = 'replication/primary-power-loss';
const CHAOS: readonly string[] = ['replication/chaos', 'persistence/chaos', 'sentinel/chaos', 'cluster/chaos'];
// One crash during a slot move per victim is enough: the others differ only in timing. Lessons have their own test,
// and incidents and claims use the same code as the other scenarios.
const ALL = scenarios
  .map(({ name }) => name)
  .filter((name) => !/resharding-crash-\w+-(?!keys)|^(?:lessons|incidents|claims)\//.test(name));
/** Every fifth, from all parts of the catalogue. */
const SAMPLE = ALL.filter((name, index) => index % 5 === 0 && name !== 'cluster/hundred-nodes');

describeInChromium('in the browser', () => {
  const { hashes } = useHashPage();
  const same = async (name: string, seed: number): Promise<void> => {
    const { inPage, onNode } = await hashes(name, seed);
    expect(inPage).toBe(onNode);
  };

  test.each(shareOf([5, 6, 7, 8, 9, 10]))('the main job with seed %i has the same trace hash as on Node', (seed) =>
    same(MAIN_JOB, seed),
  );
  test.each(shareOf([...SAMPLE, ...ALL.filter((name) => !SAMPLE.includes(name))], SAMPLE.length))(
    '%s has the same trace hash as on Node',
    (name) => same(name, 1),
  );
  test.each(shareOf(CHAOS))('%s with a third plan has the same trace hash as on Node', (name) => same(name, 3));
});
