/** Compares the display of byte strings with Node's own decoder, and with the parser of redis-cli's quotes. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bytes, splitArguments, utf8 } from '../../../../../engine/index.ts';
import { bytesText, startOf } from '../../../../../sim/base/text/bytesText.ts';
import { commandText, quotedText } from '../../../../../sim/world/trace/commandText.ts';
import { replyText } from '../../../../../viz/model/replyText.ts';
import { SEED } from '../../../../support/seed.ts';

const UNSAFE = /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/u;
const TEXT = fc.string({ unit: 'binary' }).filter((text) => !UNSAFE.test(text));
const PIECE = fc.oneof(
  TEXT.map(utf8),
  fc.constantFrom('"', '\\', "'", ' ', '\u202e', '\u0085', '\u2067', '\ufeff', '\ufffd').map(utf8),
  fc.uint8Array({ maxLength: 4 }).map((array) => Buffer.from(array).toString('latin1')),
  fc.constantFrom('\xed\xa0\x80', '\xc0\x80', '\xe0\x80\x80', '\xf4\x90\x80\x80', '\xf0\x80\x80\x80'),
);
const BYTES = fc.array(PIECE).map((pieces) => pieces.join(''));
const holds = <Values extends [unknown, ...unknown[]]>(property: fc.Property<Values>) =>
  fc.assert(property, { seed: SEED, numRuns: 500 });

test('text is shown as typed, and is shortened between characters', () =>
  holds(
    fc.property(TEXT, fc.nat(12), (text, length) => {
      const characters = [...text];
      expect(bytesText(utf8(text))).toBe(text);
      expect(bytesText(utf8(text), length)).toBe(
        characters.slice(0, length).join('') + (characters.length > length ? '…' : ''),
      );
      expect(startOf(text, length).isWellFormed()).toBe(true);
    }),
  ));

test('any bytes are shown without control characters, and redis-cli reads them back', () =>
  holds(
    fc.property(BYTES, fc.nat(12), (word, length) => {
      expect(bytesText(word)).not.toMatch(UNSAFE);
      expect(splitArguments(utf8(commandText([word])))).toEqual([word]);
      const [start = ''] = splitArguments(utf8(quotedText(word, length).replace(/…"$/, '"'))) ?? [];
      expect(start).toBe(word.slice(0, start.length));
      expect(quotedText(word, length).endsWith('…"')).toBe(start !== word);
    }),
  ));

test("the web UI's console shows replies as text", () => {
  expect(replyText([utf8('주문 "완료"'), bytes('\xff\x1b')])).toBe('1) "주문 \\"완료\\""\n2) "\\xff\\x1b"');
  expect(replyText(utf8('이름:1\r\n값:2'))).toBe('이름:1\n값:2');
});
