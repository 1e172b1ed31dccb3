/**
 * Builds error messages for unknown names. They suggest similar names, by edit distance or substring, and list the
 * choices.
 */
import { type Said, type Sentence, oneOf, said } from '../../../engine/core/said.ts';

const SUGGESTIONS_MAX = 3;
/** The maximum number of choices to list. The rest are only counted, since a deployment may have hundreds of nodes. */
const CHOICES_MAX = 40;

/** Returns a message such as `no fault named 'powr'; did you mean power? Available: boot, clog, power`. */
export const unknownName = (what: Sentence, name: string, choices: readonly string[]): Said => {
  const near = nearest(name, choices);
  const more = choices.length - CHOICES_MAX;
  const shown = choices.slice(0, CHOICES_MAX).join(', ');
  const all = more > 0 ? said`${shown} and ${more} more` : shown;
  if (choices.length === 0) return said`no ${what} named '${name}'; none is available`;
  return near.length === 0
    ? said`no ${what} named '${name}'; available: ${all}`
    : said`no ${what} named '${name}'; did you mean ${oneOf(near)}? Available: ${all}`;
};

/** Returns up to three candidates that resemble `name`, the most similar first. Ties keep their given order. */
export const nearest = (name: string, candidates: readonly string[]): readonly string[] =>
  candidates
    .map((candidate) => ({ candidate, distance: distanceTo(name, candidate) }))
    .filter(({ distance }) => distance < Infinity)
    .sort((left, right) => left.distance - right.distance)
    .slice(0, SUGGESTIONS_MAX)
    .map(({ candidate }) => candidate);

/** Returns the edit distance to a candidate or its last path segment: 0 for a substring, and Infinity if dissimilar. */
const distanceTo = (name: string, candidate: string): number => {
  if (name !== '' && candidate.includes(name)) return 0;
  const parts = [candidate, candidate.slice(candidate.lastIndexOf('/') + 1)];
  return Math.min(
    ...parts.map((part) => {
      const most = Math.max(1, Math.floor(part.length / 2));
      // The difference in length is a lower bound on the edit distance.
      if (Math.abs(name.length - part.length) > most) return Infinity;
      const distance = editDistance(name, part);
      return distance <= most ? distance : Infinity;
    }),
  );
};

const editDistance = (left: string, right: string): number => {
  let previous = Array.from({ length: right.length + 1 }, (_, index) => index);
  for (let row = 1; row <= left.length; row++) {
    const current = [row];
    for (let column = 1; column <= right.length; column++) {
      const replaced = (previous[column - 1] ?? 0) + (left[row - 1] === right[column - 1] ? 0 : 1);
      current.push(Math.min(replaced, (previous[column] ?? 0) + 1, (current[column - 1] ?? 0) + 1));
    }
    previous = current;
  }
  return previous[right.length] ?? 0;
};
