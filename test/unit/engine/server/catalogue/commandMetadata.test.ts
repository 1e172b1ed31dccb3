/**
 * Tests that the dispatch table (`CommandRow`) agrees with the command metadata that ACLs and COMMAND use (`factOf`).
 */
import { describe, expect, test } from 'vitest';
import { factOf } from '../../../../../engine/server/catalogue/commandMetadataReader.ts';
import type { Reply } from '../../../../../engine/index.ts';
import { EngineDeployment } from '../../../../support/engineDeployment.ts';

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

const deployment = new EngineDeployment();
const rows = (deployment.session(deployment.server('node')).ask('COMMAND') as readonly Reply[]).flatMap(readRow);

/** Pairs of a command flag and its equivalent ACL category. */
const SAME: readonly (readonly [flag: string, category: string])[] = [
  ['write', 'write'],
  ['fast', 'fast'],
  ['blocking', 'blocking'],
  ['pubsub', 'pubsub'],
];

describe('the dispatch table and the command metadata', () => {
  test('every command has at least one ACL category', () => {
    expect(rows.length).toBeGreaterThan(300);
    expect(rows.filter(({ name }) => factOf(name).categories.length === 0).map(({ name }) => name)).toEqual([]);
  });

  test.each(SAME)('a command has the %s flag exactly if it is in the ACL category of that name', (flag, category) => {
    const wrong = rows.filter(({ name, flags }) => flags.includes(flag) !== factOf(name).categories.includes(category));
    expect(wrong.map(({ name }) => name)).toEqual([]);
  });

  test('the @admin category has the commands with the admin flag, plus LASTSAVE and ROLE', () => {
    const admins = rows.filter(({ name }) => factOf(name).categories.includes('admin'));
    expect(
      admins
        .filter(({ flags }) => !flags.includes('admin'))
        .map(({ name }) => name)
        .sort(),
    ).toEqual(['lastsave', 'role']);
    expect(rows.filter(({ flags }) => flags.includes('admin')).every((row) => admins.includes(row))).toBe(true);
  });

  test("a command's first key position matches its first key specification", () => {
    const wrong = rows.filter(({ name, firstKey }) => {
      const [first] = factOf(name).keySpecs;
      return (
        first?.begin.type === 'index' && first.find.type === 'range' && firstKey !== Number(first.begin.values[0]?.[1])
      );
    });
    expect(wrong.map(({ name }) => name)).toEqual([]);
  });
});
