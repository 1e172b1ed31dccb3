/** The links of a claim: to itself, to the runs of its cases and to its lessons. */
import { CLAIM_SEED, type ClaimCase } from '../../scenarios/catalog/claims/claim.ts';
import { findLesson } from '../../scenarios/index.ts';
import { textOf } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import { pageAddress } from '../ui/pages.ts';
import { LESSON_CLAIMS } from './lessonClaims.ts';
import { claimText } from './claimText.ts';

const link = (query: string, label: string): HTMLElement => element('a', { href: pageAddress(`?${query}`) }, label);

export const claimAddress = (n: number): string => pageAddress(`?page=claims&claim=${n}`);

/** Returns the address of a statement of the quiz. `ordinal` is counted from 1. */
export const statementAddress = (ordinal: number): string => pageAddress(`?page=claims&statement=${ordinal}`);

/**
 * Returns links to the runs behind one test case of a claim. If the case uses results from the quorum tables, links to
 * the table of each of its clusters, or of its largest group of sentinels. `ordinal` is the statement of the quiz that
 * the runs are to show, or null for the claim itself.
 */
export const caseLinks = (one: ClaimCase, ordinal: number | null): readonly HTMLElement[] => {
  if (one.sentinelCells !== undefined) {
    const { sentinels, quorum } = one.sentinelCells.reduce((most, cell) =>
      cell.sentinels > most.sentinels ? cell : most,
    );
    const label = claimText('link.sentinels', { sentinels, quorum });
    return [link(`page=quorum&mode=sentinel&sentinels=${sentinels}&quorum=${quorum}`, label)];
  }
  if (one.clusterCells !== undefined)
    return [...new Set(one.clusterCells.map(({ primaries }) => primaries))].map((primaries) =>
      link(`page=quorum&mode=cluster&primaries=${primaries}`, claimText('link.primaries', { primaries })),
    );
  const { scenario, against, seeds = 1 } = one;
  const run = (name: string, seed: number, label: string): HTMLElement =>
    link(`scenario=${name}&seed=${seed}${ordinal === null ? '' : `&statement=${ordinal}`}`, label);
  return [
    ...Array.from({ length: seeds }, (_, index) => CLAIM_SEED + index).map((seed) =>
      run(scenario.name, seed, claimText(seeds === 1 ? 'link.run' : 'link.seed', { seed })),
    ),
    ...(against === undefined ? [] : [run(against.name, CLAIM_SEED, claimText('link.against'))]),
  ];
};

export const lessonLinks = (n: number): readonly HTMLElement[] =>
  Object.entries(LESSON_CLAIMS)
    .filter(([name, numbers]) => numbers.includes(n) && findLesson(name) !== null)
    .map(([name]) => link(`lesson=${name}`, claimText('link.lesson', { title: textOf(`lesson.${name}.title`) })));
