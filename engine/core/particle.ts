/**
 * Korean particles that depend on how the word before them ends: 은 or 는, 이 or 가, 을 or 를, 과 or 와, 으로 or 로, 이라 or 라, 이어야
 * or 여야. Names of nodes are Latin letters and digits, so their last sound is taken as they are read aloud.
 */

/** The two forms of each particle: after a consonant, and after a vowel. */
const PAIRS: readonly (readonly [string, string])[] = [
  ['은', '는'],
  ['이', '가'],
  ['을', '를'],
  ['과', '와'],
  ['으로', '로'],
  ['이라', '라'],
  ['이어', '여'],
  ['이었', '였'],
];

type Ending = 'vowel' | 'consonant' | 'ㄹ';

const HANGUL_FIRST = 0xac00;
const HANGUL_LAST = 0xd7a3;
/** The size of each Unicode run of Hangul syllables that differ only in their final consonant. The first has none. */
const FINALS = 28;
const FINAL_RIEUL = 8;

/** The final sound of each digit, read in Korean: 영 일 이 삼 사 오 육 칠 팔 구. */
const DIGITS: readonly Ending[] = [
  'consonant',
  'ㄹ',
  'vowel',
  'consonant',
  'vowel',
  'vowel',
  'consonant',
  'ㄹ',
  'ㄹ',
  'vowel',
];

/**
 * English endings that Korean transliterates with a final consonant. `LIQUID` ends in ㄹ (파일, 테이블). `CLOSED` ends in a
 * nasal (존, 머신, 타임, 킹) or in a stop after a short vowel (스냅샷, 백업, 앱, 락, 웹).
 */
const LIQUID = /le?$/;
const CLOSED = /(?:[mn]e?|ng|ck|pp|[^aeiou](?:[aeiou]|ou)[ptk]|[^aeiou][aeo]b)$/;

const endingOf = (said: string): Ending => {
  // `%` is read as 퍼센트, which ends in a vowel.
  if (said.endsWith('%')) return 'vowel';
  const word = said.replace(/[^\p{L}\p{N}]+$/u, '').toLowerCase();
  const last = word.slice(-1);
  const code = last.charCodeAt(0);
  if (code >= HANGUL_FIRST && code <= HANGUL_LAST) {
    const final = (code - HANGUL_FIRST) % FINALS;
    return final === 0 ? 'vowel' : final === FINAL_RIEUL ? 'ㄹ' : 'consonant';
  }
  if (/\d/.test(last)) return DIGITS[Number(last)] as Ending;
  return LIQUID.test(word) ? 'ㄹ' : CLOSED.test(word) ? 'consonant' : 'vowel';
};

/** Returns the form of `particle` that fits after `word`. A particle that is not in `PAIRS` is returned unchanged. */
export const particleFor = (word: string, particle: string): string => {
  const pair = PAIRS.find((forms) => forms.includes(particle));
  if (pair === undefined) return particle;
  const ending = endingOf(word);
  const isOpen = ending === 'vowel' || (ending === 'ㄹ' && pair[1] === '로');
  return isOpen ? pair[1] : pair[0];
};
