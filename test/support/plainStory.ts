/** The sentences of a story must be plain: whole, in one language, and without names that the workload made up. */
import { phrasesKorean } from '../../scenarios/locale/ko/phrases.ts';
import type { ExplanationStep } from '../../sim/story/step.ts';
import { stepPhrases } from '../../sim/story/stepWords.ts';
import { type Phrase, inWords } from '../../sim/text/phrase.ts';

const FLAWS: Readonly<Record<string, RegExp>> = {
  'a name from the workload': /\b[A-Z]\d+:\d|\b(?:set|register|shared|queue|counter|lock|multi|probe):\S|\bP\d+-/,
  'a node ID': /\b(?=\d*[a-f])[\da-f]{8}\b/,
  'a label': /(?:^|\. )(?:\S+|It began as|[가-힣 ]*[것일]): /,
  'names and counts in one list': /\d, (?:\d+ (?:sentinel|client)|(?:센티널|클라이언트) \d+개)/,
  'an abridged list': / … /,
  'two full stops': /\."?\./,
  'a Korean note in place of a sentence': /[음됨함임김짐침림]\.$/,
};

/** The web UI has only `phrasesKorean`, and shows any other message in English. */
const untranslated = ({ code, values }: Phrase): readonly string[] => [
  ...(Object.hasOwn(phrasesKorean, code) || /^\{\w+\}$/.test(code) ? [] : [`no Korean: ${code}`]),
  ...Object.values(values).flatMap((value) => (typeof value === 'object' ? untranslated(value) : [])),
];

/** One line for each flaw. The last step is not judged, because the headline is shown in its place. */
export const storyFlaws = (steps: readonly Pick<ExplanationStep, 'code' | 'values'>[]): readonly string[] =>
  steps
    .filter(({ code }) => !code.startsWith('ends'))
    .map(stepPhrases)
    .flatMap(({ title, reason }) => [title, reason])
    .flatMap((sentence) => [
      ...untranslated(sentence),
      ...[inWords(sentence), inWords(sentence, phrasesKorean)].flatMap((text) =>
        Object.entries(FLAWS).flatMap(([flaw, pattern]) => (pattern.test(text) ? [`${flaw}: ${text}`] : [])),
      ),
    ]);
