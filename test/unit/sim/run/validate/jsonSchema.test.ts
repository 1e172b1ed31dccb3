/**
 * Tests that the JSON Schema, like the validator, accepts every built-in scenario and rejects a wrong value in each
 * field.
 */
import { Ajv2020 } from 'ajv/dist/2020.js';
import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { EXAMPLES } from '../../../../../scenarios/cli/catalog/scenarioExamples.ts';
import { scenarios } from '../../../../../scenarios/index.ts';
import { schemaOf } from '../../../../../sim/run/validate/jsonSchema.ts';
import { SCENARIO } from '../../../../../sim/run/validate/scenarioFields.ts';
import { validateScenario } from '../../../../../sim/run/validate/validateScenario.ts';

const accepts = new Ajv2020({ strict: true, strictTypes: false, strictRequired: false, allowUnionTypes: true }).compile(
  schemaOf(SCENARIO),
);

const OLD = new URL('../../../../compat/v1/scenarios/', import.meta.url);
const shipped: readonly (readonly [string, unknown])[] = [
  ...[...scenarios, ...EXAMPLES.map(({ scenario }) => scenario)].map(
    (scenario) => [scenario.name, JSON.parse(JSON.stringify(scenario)) as unknown] as const,
  ),
  ...readdirSync(OLD)
    .filter((file) => file.endsWith('.json'))
    .map((file) => [file, JSON.parse(readFileSync(new URL(file, OLD), 'utf8')) as unknown] as const),
];

test.each(shipped)('the JSON Schema accepts the scenario %s', (_name, scenario) => {
  accepts(scenario);
  expect(accepts.errors).toBeNull();
});

type Path = readonly (string | number)[];

interface Found {
  readonly scenario: unknown;
  readonly path: Path;
  readonly value: unknown;
}

/** One occurrence of each field in the scenarios, by path. Map keys and list indexes are ignored in the path. */
const fields = new Map<string, Found>();
const visit = (scenario: unknown, path: Path, value: unknown): void => {
  const kind =
    path[0] === 'plan' && path.includes('with')
      ? (scenario as { plan: Record<number, { do: string }> }).plan[Number(path[1])]?.do
      : '';
  const name = `${kind ?? ''} ${path
    .map((part) => (typeof part === 'number' ? '[]' : part))
    .join('.')
    .replace(/(verdicts|phrases|fields)\..*/, '$1.*')}`;
  // `phrases` and `outside` are written only by programs. Their own readers validate them, not the schema.
  if (path.at(-1) === 'phrases' || path.at(-1) === 'outside') return;
  if (!fields.has(name)) fields.set(name, { scenario, path, value });
  if (typeof value !== 'object' || value === null) return;
  for (const [part, one] of Object.entries(value))
    visit(scenario, [...path, Array.isArray(value) ? Number(part) : part], one);
};
for (const [, scenario] of shipped) visit(scenario, [], scenario);

const planted = ({ scenario, path }: Found, value: unknown): unknown => {
  const copy = structuredClone(scenario);
  let target = copy as Record<string | number, unknown>;
  for (const part of path.slice(0, -1)) target = target[part] as Record<string | number, unknown>;
  target[path.at(-1) ?? ''] = value;
  return copy;
};

const isRefused = (value: unknown): boolean => {
  try {
    validateScenario(value, 'x');
    return false;
  } catch {
    return true;
  }
};

describe('an invalid value in each field', () => {
  test.each([...fields].filter(([, { path }]) => path.length > 0))(
    'both the JSON Schema and the validator reject wrong values in the field %s',
    (_name, found) => {
      const { value } = found;
      // A size may also be a string, such as 20GB, so it needs a string that is never valid.
      const text = found.path.at(-2) === 'size' ? 'two\nlines' : 'many';
      const wrong =
        typeof value === 'number'
          ? [1e300, -1e300, text, null, {}]
          : // A command argument may also be a string, so a string is not a wrong value there.
            typeof value === 'object'
            ? [
                7,
                ...(found.path.at(-2) === 'argv' ? [] : ['text']),
                true,
                ...(Array.isArray(value) ? [] : [{ ...value, unheardOf: { of: 1 } }]),
              ]
            : [{ of: 1 }, 7.5, 'two\nlines'];
      for (const one of wrong) {
        const scenario = planted(found, one);
        expect([accepts(scenario), isRefused(scenario)], JSON.stringify(one)).toEqual([false, true]);
      }
    },
  );

  test('the schema test covers more than 100 fields', () => expect(fields.size).toBeGreaterThan(100));
});
