/** Tests that the settings listed as harmless or not modelled are exactly those that the engine never reads. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageRoot } from '../../../../../engine/node/packageRoot.ts';
import { directivesOf } from '../../../../../engine/server/config/versionDirectives.ts';
import { PARAMETERS } from '../../../../../engine/server/config/parameters.ts';
import { HARMLESS_SETTINGS, UNMODELLED_SETTINGS } from '../../../../../engine/server/config/settingEffects.ts';
import { VERSION_NAMES } from '../../../../../engine/versions.ts';

/** Source files that only list settings, without reading their values. */
const TABLES: readonly string[] = [
  'parameters.ts',
  'versionDirectives.ts',
  'versionValidators.ts',
  'settingEffects.ts',
  'configLines.ts',
  'configValues.ts',
  'commandDocs.ts',
  'wireNames.ts',
  'versions.ts',
];

test('every setting that the engine never reads is listed as either harmless or not modelled', () => {
  const engine = join(packageRoot(), 'engine');
  const source = readdirSync(engine, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && !TABLES.some((table) => `/${name}`.endsWith(`/${table}`)))
    .map((name) => readFileSync(join(engine, name), 'utf8'))
    .join('\n');
  const all = [...PARAMETERS, ...VERSION_NAMES.flatMap((name) => directivesOf({ name }).parameters)];
  const idle = all.map(({ name }) => name).filter((name) => !source.includes(`'${name}'`));
  const listed = [...Object.values(HARMLESS_SETTINGS).flat(), ...Object.keys(UNMODELLED_SETTINGS)];
  expect(listed.sort()).toEqual([...new Set(idle)].sort());
});
