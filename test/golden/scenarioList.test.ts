/**
 * Checks that `docs/reference/scenario-list.md` describes every built-in scenario. To regenerate its rows, run
 * `FAULTLINE_GOLDEN=write npx vitest run test/golden`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarios } from '../../scenarios/index.ts';

const PAGE = new URL('../../docs/reference/scenario-list.md', import.meta.url);
/** Matches the large scenario families, which each get a single row with their count. */
const FAMILIES = /^(incidents\/|claims\/|lessons\/|cluster\/resharding-crash-)/;
const COUNTED = /^\| `(\S+)\*` \| (\d+) of them/;

const roomOf = (name: string): string => name.slice(0, name.indexOf('/'));

test('docs/reference/scenario-list.md matches the built-in scenarios', () => {
  const page = readFileSync(PAGE, 'utf8');
  const [head = '', ...rows] = page.split(/^(?=\| `)/m);
  const rooms = [...new Set(scenarios.map(({ name }) => roomOf(name)))];
  const single = scenarios
    .filter(({ name }) => !FAMILIES.test(name))
    .map(({ name, teaches }) => ({ name, row: `| \`${name}\` | ${teaches} |\n` }));
  const families = rows
    .filter((row) => COUNTED.test(row))
    .map((row) => {
      const [, name = ''] = COUNTED.exec(row) ?? [];
      return {
        name,
        row: row.replace(/\d+/, String(scenarios.filter((scenario) => scenario.name.startsWith(name)).length)),
      };
    });
  const made =
    head +
    [...single, ...families]
      .sort((left, right) => rooms.indexOf(roomOf(left.name)) - rooms.indexOf(roomOf(right.name)))
      .map(({ row }) => row)
      .join('');
  if (process.env['FAULTLINE_GOLDEN'] === 'write') writeFileSync(PAGE, made);
  expect(readFileSync(PAGE, 'utf8')).toBe(made);
});
