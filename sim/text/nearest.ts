/**
 * Messages for unknown names: they suggest similar names, by edit distance or since one contains the other, and list
 * what there is.
 */
import { type Said, type Sentence, oneOf, said } from '../../engine/core/said.ts';

const SUGGESTIONS_MAX = 3;
/** Choices to list; further ones are only counted, since a deployment may have hundreds of nodes. */
const CHOICES_MAX = 40;

/** `no fault is called 'powr'; did you mean power? There are boot, clog, power` */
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

/** The most similar names first; equally similar ones in their given order. Empty if there is none. */
export const nearest = (name: string, candidates: readonly string[]): readonly string[] =>
  candidates
    .map((candidate) => ({ candidate, distance: distanceTo(name, candidate) }))
    .filter(({ distance }) => distance < Infinity)
    .sort((left, right) => left.distance - right.distance)
    .slice(0, SUGGESTIONS_MAX)
    .map(({ candidate }) => candidate);

/** Also compares with the last part of a path, and accepts the beginning of a name. Infinity: it is not similar. */
const distanceTo = (name: string, candidate: string): number => {
  if (name !== '' && candidate.includes(name)) return 0;
  const parts = [candidate, candidate.slice(candidate.lastIndexOf('/') + 1)];
  return Math.min(
    ...parts.map((part) => {
      const most = Math.max(1, Math.floor(part.length / 2));
      // Each character too many is a change.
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
