import { expect, test } from 'vitest';
import { escapeControls, localize } from '../../../../scenarios/node/io/language.ts';

test.each([
  ['one\ttwo\n둘', 'one\ttwo\n둘'],
  ['\u001b[2Jgone', '\\u{1b}[2Jgone'],
  ['a\u202eb', 'a\\u{202e}b'],
  ['::stop-commands::x\n  ::error::y\n##[group]z\na::b', ': :stop-commands::x\n  : :error::y\n# #[group]z\na::b'],
])('%j is printed with any terminal escapes and CI commands neutralised', (text, safe) => {
  expect(escapeControls(text)).toBe(safe);
  expect(localize(undefined, text)).toBe(safe);
});
