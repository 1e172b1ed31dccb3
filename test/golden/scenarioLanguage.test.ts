/**
 * Checks that the reference page, schemas and types generated from the field descriptions are up to date. To regenerate
 * them, run:
 *
 *     FAULTLINE_GOLDEN=write npx vitest run test/golden
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarioPage } from '../tools/reference/scenarioPage.ts';
import { MODULES, scenarioTypes } from '../tools/reference/scenarioTypes.ts';
import { schemaText } from '../../scenarios/cli/catalog/schemaCommand.ts';
import { configSchemaText } from '../../scenarios/cli/ci/configFields.ts';
import { openApi } from '../../scenarios/node/live/openApi.ts';

test.each<readonly [string, () => string]>([
  ['docs/reference/scenarios.md', scenarioPage],
  ['scenario.schema.json', schemaText],
  ['faultline.schema.json', configSchemaText],
  ['openapi.json', () => `${JSON.stringify(openApi(), null, 2)}\n`],
  ...Object.keys(MODULES).map((name) => [`sim/run/validate/${name}.ts`, () => scenarioTypes(name)] as const),
])('the generated file %s is up to date', (path, make) => {
  const file = new URL(`../../${path}`, import.meta.url);
  const made = make();
  if (process.env['FAULTLINE_GOLDEN'] === 'write') writeFileSync(file, made);
  expect(readFileSync(file, 'utf8')).toBe(made);
});
