/**
 * A command's row (what dispatch goes by) and its facts (what ACLs and COMMAND go by) stand in two tables: they must
 * say the same.
 */
import { describe, expect, test } from 'vitest';
import { factOf } from '../../../../../engine/server/catalogue/commandFactReader.ts';
import type { Reply } from '../../../../../engine/index.ts';
import { Deployment } from '../deployment.ts';

interface Row {
  readonly name: string;
  readonly flags: readonly string[];
  readonly firstKey: number;
}

const readRow = (reply: Reply): readonly Row[] => {
  const [name, , flags, firstKey, , , , , , subcommands] = reply as readonly Reply[];
  return [
    {
      name: String(name),
      flags: (flags as readonly Reply[]).map((flag) => (flag as { readonly text: string }).text),
      firstKey: Number(firstKey),
    },
    ...(subcommands as readonly Reply[]).flatMap(readRow),
  ];
};

const deployment = new Deployment();
const rows = (deployment.session(deployment.server('node')).ask('COMMAND') as readonly Reply[]).flatMap(readRow);

/** A flag of the row, and the category that says the same. */
const SAME: readonly (readonly [flag: string, category: string])[] = [
  ['write', 'write'],
  ['fast', 'fast'],
  ['blocking', 'blocking'],
  ['pubsub', 'pubsub'],
];

describe('rows and facts', () => {
  test('there are facts of every command', () => {
    expect(rows.length).toBeGreaterThan(300);
    expect(rows.filter(({ name }) => factOf(name).categories.length === 0).map(({ name }) => name)).toEqual([]);
  });

  test.each(SAME)('%s', (flag, category) => {
    const wrong = rows.filter(({ name, flags }) => flags.includes(flag) !== factOf(name).categories.includes(category));
    expect(wrong.map(({ name }) => name)).toEqual([]);
  });

  test('who administers is in that category, and two others are', () => {
    const admins = rows.filter(({ name }) => factOf(name).categories.includes('admin'));
    expect(
      admins
        .filter(({ flags }) => !flags.includes('admin'))
        .map(({ name }) => name)
        .sort(),
    ).toEqual(['lastsave', 'role']);
    expect(rows.filter(({ flags }) => flags.includes('admin')).every((row) => admins.includes(row))).toBe(true);
  });

  test('the first key is where the facts find one', () => {
    const wrong = rows.filter(({ name, firstKey }) => {
      const [first] = factOf(name).keySpecs;
      return (
        first?.begin.type === 'index' && first.find.type === 'range' && firstKey !== Number(first.begin.values[0]?.[1])
      );
    });
    expect(wrong.map(({ name }) => name)).toEqual([]);
  });
});
