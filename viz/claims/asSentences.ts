/** Turns the semicolon-separated clauses of a claim's evidence into sentences. A name such as `n3` keeps its case. */
export const asSentences = (evidence: string): string =>
  evidence
    .split('; ')
    .map((clause) => `${clause.replace(/^[a-z](?=[a-z]*,? )/, (letter) => letter.toUpperCase())}.`)
    .join(' ');
