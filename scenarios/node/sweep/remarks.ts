/** What a pass leaves open. There are two kinds, and each is printed on a line of its own. */

export interface Remark {
  readonly kind: 'Not tried' | 'Not judged';
  /** Continues the kind after a colon, as in `paused (needs a task of sim.spawn)`. */
  readonly text: string;
}

export const notTried = (text: string): Remark => ({ kind: 'Not tried', text });

export const notJudged = (text: string): Remark => ({ kind: 'Not judged', text });

/** Returns the distinct texts of one kind, in their order. */
export const textsOf = (remarks: readonly Remark[], kind: Remark['kind']): readonly string[] => [
  ...new Set(remarks.flatMap((remark) => (remark.kind === kind ? remark.text : []))),
];

export const remarkLines = (remarks: readonly Remark[]): readonly string[] =>
  (['Not tried', 'Not judged'] as const).flatMap((kind) => {
    const texts = textsOf(remarks, kind);
    return texts.length === 0 ? [] : `${kind}: ${texts.join('; ')}.`;
  });
