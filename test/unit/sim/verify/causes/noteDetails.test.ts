import { describe, expect, test } from 'vitest';
import { korean } from '../../../../../scenarios/locale/ko/index.ts';
import { noteDetail } from '../../../../../sim/verify/causes/noteDetails.ts';
import { inWords } from '../../../../../sim/text/phrase.ts';

describe('what a note says beside its names', () => {
  test.each([
    ['2 of 3', '3개 중 2개'],
    ['1 of 3 primaries reachable', '프라이머리 3개 중 1개와 연결됨'],
    ['rank 0', '순위 0'],
    ['timeout in handshake', 'handshake 단계에서 응답이 끊김'],
    ['ECONNREFUSED', 'ECONNREFUSED'],
  ])('%s stays as it is in English, and is known in other languages', (english, said) => {
    expect(inWords(noteDetail(english))).toBe(english);
    expect(inWords(noteDetail(english), korean)).toBe(said);
  });
});
