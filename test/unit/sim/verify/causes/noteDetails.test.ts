import { describe, expect, test } from 'vitest';
import { korean } from '../../../../../scenarios/locale/ko/index.ts';
import { noteDetail } from '../../../../../sim/verify/causes/noteDetails.ts';
import { renderMessage } from '../../../../../sim/base/text/phrase.ts';

describe('the detail text of an instrumentation event', () => {
  test.each([
    ['2 of 3', '3개 중 2개'],
    ['1 of 3 primaries reachable', '프라이머리 3개 중 1개와 연결됨'],
    ['rank 0', '순위 0'],
    ['timeout in handshake', 'handshake 단계에서 응답이 끊김'],
    ['ECONNREFUSED', 'ECONNREFUSED'],
  ])('the event detail "%s" is unchanged in English and correctly rendered in Korean', (english, said) => {
    expect(renderMessage(noteDetail(english))).toBe(english);
    expect(renderMessage(noteDetail(english), korean)).toBe(said);
  });
});
