/**
 * Checks that the generated reference pages are complete and match the source. To regenerate them, run:
 *
 *     FAULTLINE_GOLDEN=write npx vitest run test/golden
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import * as arbitraries from '../../scenarios/api/arbitraries.ts';
import * as library from '../../scenarios/api/library.ts';
import * as matchers from '../../scenarios/api/matchers.ts';
import { apiPage, entryPoints, optionTypes } from '../tools/reference/apiPage.ts';
import { commandsPage } from '../tools/reference/commandsPage.ts';
import { findingsPage } from '../tools/reference/findingsPage.ts';
import { jsonPage } from '../tools/reference/jsonPage.ts';
import { messagesPage } from '../tools/reference/messagesPage.ts';
import { definitionOf, fieldsOf } from '../tools/reference/typeShapes.ts';
import { ROOT, sources } from '../support/sources.ts';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

test.each([
  ['docs/reference/commands.md', commandsPage],
  ['docs/reference/api.md', apiPage],
  ['docs/reference/findings.md', findingsPage],
  ['docs/reference/json.md', jsonPage],
  ['docs/reference/log-messages.md', messagesPage],
])('%s is up to date, and its links within the page work', (path, generate) => {
  const text = generate();
  if (process.env['FAULTLINE_GOLDEN'] === 'write') writeFileSync(join(ROOT, path), text);
  expect(read(path)).toBe(text);
  const anchors = [...text.matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
  const links = [...text.matchAll(/\]\(#([^)]*)\)/g)].map(([, anchor = '']) => anchor);
  expect(links.filter((anchor) => !anchors.includes(anchor))).toEqual([]);
});

test('the command reference has every environment variable that the source names', () => {
  const names = sources.flatMap(({ withStrings }) => withStrings.match(/(?<=')FAULTLINE_[A-Z_]+(?=')/g) ?? []);
  expect(names).toContain('FAULTLINE_LANG');
  const page = commandsPage();
  expect(names.filter((name) => !page.includes(`| \`${name}\` |`))).toEqual([]);
});

describe('the library reference', () => {
  const entries = entryPoints();
  const exports = [...entries.values()].flat();

  test.each([
    ['faultline', library],
    ['faultline/matchers', matchers],
    ['faultline/arbitraries', arbitraries],
  ])('the library reference lists exactly the runtime exports of %s', (entry, module) => {
    const names = entries.get(entry)?.flatMap(({ name, isValue }) => (isValue ? [name] : []));
    expect(names?.sort()).toEqual(Object.keys(module).sort());
  });

  test('every runtime export of the library has a doc comment', () => {
    const missing = exports.filter(({ isValue, declaration }) => isValue && declaration.comment === '');
    expect(missing.map(({ name, declaration }) => `${declaration.module.path}: ${name}`)).toEqual([]);
  });

  test('every option of the library has a doc comment', () => {
    const types = optionTypes(exports);
    expect(types.map(({ name }) => name)).toEqual(expect.arrayContaining(['ExploreOptions', 'SentinelPlan']));
    const missing = types.flatMap((type) =>
      fieldsOf(definitionOf(type)).flatMap(({ name, comment }) => (comment === '' ? [`${type.name}.${name}`] : [])),
    );
    expect(missing).toEqual([]);
  });
});
