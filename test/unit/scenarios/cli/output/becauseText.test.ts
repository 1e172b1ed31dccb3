import { expect, test } from 'vitest';
import { becauseLines } from '../../../../../scenarios/cli/output/becauseText.ts';
import { styleFor } from '../../../../../scenarios/cli/output/tables.ts';
import { causePhrase } from '../../../../../sim/text/causeWords.ts';
import { type Phrase, inWords } from '../../../../../sim/text/phrase.ts';

const line = (what: Phrase, id: number): Phrase =>
  causePhrase('because', { sentence: causePhrase('sentence', { seconds: `${id}.000`, what, id }) });
const silent = (node: string, id: number, other: string = 'n1'): Phrase =>
  line(causePhrase('sdown', { node, other }), id);

const shown = (becausePhrases: readonly Phrase[]): readonly string[] =>
  becauseLines(
    { ...styleFor({}), width: 140 },
    { because: becausePhrases.map((phrase) => inWords(phrase)), becausePhrases },
  ).map((text) => text.trim());

const began = line(causePhrase('began', { node: 's1', name: 'main' }), 9);
const killed = line(causePhrase('struck', { what: 'kill', whom: 'n1' }), 1);

test('of many nodes that say the same, one is shown, with the causes behind it', () => {
  expect(shown([began, silent('s1', 8), killed, silent('s2', 7), silent('s3', 6), silent('s4', 5, 'n2')])).toEqual([
    'because at 8.000 s s1 marked n1 SDOWN: no valid reply within down-after-milliseconds (#8); 2 more nodes report the same',
    'because at 1.000 s kill: n1 (#1)',
    'because at 5.000 s s4 marked n2 SDOWN: no valid reply within down-after-milliseconds (#5)',
  ]);
});

test('two are both shown, and so are the lines of a report that has no phrases', () => {
  expect(shown([began, silent('s1', 8), silent('s2', 7)]).length).toBe(2);
  expect(becauseLines(styleFor({}), { because: ['a', 'b', 'b', 'b'] }).map((text) => text.trim())).toEqual([
    'b',
    'b',
    'b',
  ]);
});
