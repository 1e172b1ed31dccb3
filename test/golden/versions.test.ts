/**
 * Checks that docs/reference/versions.md lists every difference between versions. To regenerate its tables, run
 * `FAULTLINE_GOLDEN=write npx vitest run test/golden/versions.test.ts`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { HARMLESS_SETTINGS, UNMODELLED_SETTINGS } from '../../engine/server/config/settingEffects.ts';
import { CHANGES, UNMODELLED, VERSION_NAMES, versionOf } from '../../engine/versions.ts';

const PAGE = new URL('../../docs/reference/versions.md', import.meta.url);

const expectTable = (name: string, table: string): void => {
  const made = readFileSync(PAGE, 'utf8').replace(
    new RegExp(`(<!-- ${name}: [^\\n]* -->\\n).*?(<!-- end -->)`, 's'),
    (_whole, head: string, end: string) => `${head}${table}\n${end}`,
  );
  expect(made).toContain(table);
  if (process.env['FAULTLINE_GOLDEN'] === 'write') writeFileSync(PAGE, made);
  expect(readFileSync(PAGE, 'utf8')).toBe(made);
};

const firstOf = (product: 'redis' | 'valkey', change: keyof typeof CHANGES): string =>
  VERSION_NAMES.find((name) => versionOf(name).product === product && versionOf(name).behaviour[change])?.slice(
    product.length + 1,
  ) ?? '–';

test('docs/reference/versions.md lists every modelled difference between versions', () => {
  const rows = (Object.keys(CHANGES) as (keyof typeof CHANGES)[])
    .map((change) => ({
      redis: firstOf('redis', change),
      valkey: firstOf('valkey', change),
      noticed: CHANGES[change].noticed,
    }))
    .toSorted((one, other) =>
      `${one.redis} ${one.valkey} ${one.noticed}`.localeCompare(`${other.redis} ${other.valkey} ${other.noticed}`),
    );
  const table = [
    '| Redis | Valkey | |',
    '|---|---|---|',
    ...rows.map(({ redis, valkey, noticed }) => `| ${redis} | ${valkey} | ${noticed} |`),
  ].join('\n');
  expectTable('changes', table);
});

test('docs/reference/versions.md lists every difference between server versions that is not simulated', () => {
  const rows = Object.entries(UNMODELLED).map(
    ([name, { versions, noticed, when, source }]) =>
      `| \`${name}\` | ${versions.join(', ')} | ${noticed} | ${when?.join(' + ') ?? 'never: it is rejected'} | ${source} |`,
  );
  expectTable(
    'unmodelled',
    ['| Name | Versions | On the real server | Reported with | Source |', '|---|---|---|---|---|', ...rows].join('\n'),
  );
});

test('docs/reference/versions.md lists the settings that have no effect in the simulation', () => {
  const unmodelled = Object.entries(UNMODELLED_SETTINGS).map(([name, effect]) => `| \`${name}\` | ${effect} |`);
  expectTable('unmodelled settings', ['| Setting | On the real server |', '|---|---|', ...unmodelled].join('\n'));
  const harmless = Object.entries(HARMLESS_SETTINGS).map(([area, names]) => `| ${area} | \`${names.join('` `')}\` |`);
  expectTable('harmless settings', ['| Area | Settings |', '|---|---|', ...harmless].join('\n'));
});
