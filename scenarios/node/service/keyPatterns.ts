/** Names the commands of a real client so that the names are the same in each round, even if its keys are random. */
import { type Passage, type Subject, matchesPassage, patternFor } from '../../../sim/applications/traps/passage.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { patternOf } from '../../../sim/world/client/commands/commandPattern.ts';

/** Returns the common start of patterns with one command, up to a separator, and followed by `*`. */
const widened = (patterns: readonly string[]): string => {
  const sorted = patterns.toSorted();
  const [first = '', last = ''] = [sorted[0], sorted.at(-1)];
  let length = 0;
  while (length < first.length && first[length] === last[length]) length++;
  return `${first.slice(0, length).replace(/[\p{L}\p{N}*]*$/u, '')}*`;
};

export class KeyPatterns {
  readonly #common: ReadonlySet<string>;
  /** For each command whose keys differ in every round, by more than `patternFor` covers. */
  readonly #wide: readonly string[];

  /** `rounds` has the subjects of each round without a fault. */
  constructor(rounds: readonly (readonly Subject[])[]) {
    const all = rounds.map((subjects) => new Set(subjects.map(patternFor)));
    this.#common = all.reduce((common, one) => common.intersection(one));
    const rest = all.flatMap((patterns, round) =>
      [...patterns.difference(this.#common)].filter((one) => one.includes(' ')).map((pattern) => ({ round, pattern })),
    );
    // The first word of a key keeps apart the keys of one command that have nothing else in common.
    const startOf = ({ pattern }: { readonly pattern: string }): string =>
      /^\S+ (?:[\p{L}\p{N}]*[:/_.-])?/u.exec(pattern)?.[0] ?? '';
    this.#wide = groupBy(rest, startOf)
      .filter((same) => new Set(same.map(({ round }) => round)).size === rounds.length)
      .map((same) => widened(same.map(({ pattern }) => pattern)))
      .sort((left, right) => right.length - left.length);
  }

  of(subject: Subject): string {
    const pattern = patternFor(subject);
    if (this.#common.has(pattern)) return pattern;
    return this.#wide.find((wide) => matchesPassage(patternOf(wide), { subjects: [subject] })) ?? pattern;
  }

  /** A transaction is known by its first command. */
  ofPassage({ subjects }: Passage): string {
    return this.of(subjects[1] ?? subjects[0]);
  }
}
