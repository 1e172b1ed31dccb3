/** Evidence is clauses joined by semicolons. This makes a sentence of each; a name such as `n3` keeps its case. */
export const asSentences = (evidence: string): string =>
  evidence
    .split('; ')
    .map((clause) => `${clause.replace(/^[a-z](?=[a-z]*,? )/, (letter) => letter.toUpperCase())}.`)
    .join(' ');
