/** `docs/reference/json.md` has every key that the commands print. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { buildProgram } from '../../scenarios/cli/program.ts';
import { jsonDocuments } from '../tools/reference/jsonPage.ts';
import { type TypeShape, alternativesOf, fieldsOf } from '../tools/reference/typeShapes.ts';
import { faultlineJson } from '../support/inProcess.ts';
import { ROOT } from '../support/sources.ts';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

describe('the JSON reference', () => {
  const documents = jsonDocuments();
  const directory = mkdtempSync(join(tmpdir(), 'faultline-reference-'));
  afterAll(() => rmSync(directory, { recursive: true }));

  const shapesOf = (...names: readonly string[]): readonly TypeShape[] =>
    documents.filter(({ name }) => names.includes(name)).map(({ shape }) => shape());

  /** Returns the paths of the keys in `value` that are missing from their type or from the reference's tables. */
  const undocumented = (value: unknown, shapes: readonly TypeShape[], page: string, path = ''): readonly string[] => {
    if (typeof value !== 'object' || value === null) return [];
    const all = shapes.flatMap(alternativesOf);
    const elements = all.flatMap((shape) => ('of' in shape ? [shape.of] : 'parts' in shape ? shape.parts : []));
    if (Array.isArray(value))
      return [...new Set(value.flatMap((one) => undocumented(one, elements, page, `${path}[]`)))];
    return Object.entries(value).flatMap(([key, inner]) => {
      const fields = all.flatMap(fieldsOf).filter(({ name }) => name === key);
      const isKnown =
        fields.length === 0
          ? all.some(({ kind }) => kind === 'record')
          : ['`', '.'].some((before) => ['` |', '?` |'].some((after) => page.includes(before + key + after)));
      const next = fields.length === 0 ? elements : fields.map(({ shape }) => shape());
      return isKnown ? undocumented(inner, next, page, `${path}.${key}`) : [`${path}.${key}`];
    });
  };
  const missing = (value: unknown, ...names: readonly string[]): readonly string[] =>
    undocumented(value, shapesOf(...names), read('docs/reference/json.md'));

  test('the JSON reference covers every command that has --json', () => {
    const commands = buildProgram(() => undefined, []).commands.filter(({ options }) =>
      options.some(({ long }) => long === '--json'),
    );
    expect(documents.map(({ name }) => name)).toEqual(expect.arrayContaining(commands.map((one) => one.name())));
  });

  test('the JSON reference has every key of a run, its saved file and its replay', async () => {
    const file = join(directory, 'run.json');
    const report = await faultlineJson('run', 'sentinel/primary-power-loss', '--save', file, '--json');
    expect(report).toHaveProperty('outcome.data.value.extent');
    expect(missing(report, 'run')).toEqual([]);
    expect(missing({ ...report, ledger: { seed: 1 } }, 'run')).toEqual(['.ledger.seed']);
    expect(missing(JSON.parse(readFileSync(file, 'utf8')), 'Saved run')).toEqual([]);
    expect(missing(await faultlineJson('replay', file, '--json'), 'run', 'replay')).toEqual([]);
  });

  const FEW = ['--seeds', '1', '--workers', '1'];

  test.each([
    [
      'check',
      [
        'check',
        join(ROOT, 'scenarios/seeds/replication.compose.yaml'),
        '--only',
        'redis-main/kill',
        '--within',
        '20s',
        '--require',
        'rto<=15s',
        '--workers',
        '1',
      ],
    ],
    ['run --seeds', ['run', 'replication/link-cut', '--seeds', '2', '--workers', '1']],
    ['explore', ['explore', 'replication/link-cut', '--out', directory, ...FEW]],
    ['quorum', ['quorum', '--only', 'sentinel', '--sentinels', '1', ...FEW]],
    ['list', ['list']],
    ['list --faults', ['list', '--faults']],
  ])('the JSON reference has every key that %s prints', async (name, words) => {
    const document = await faultlineJson(...words, '--json');
    expect(Object.keys(document).length).toBeGreaterThan(3);
    expect(missing(document, name)).toEqual([]);
  });
});
