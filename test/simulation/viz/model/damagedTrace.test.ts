/** Damages each value in the header of real traces. The web UI must show the run, or name the damaged place. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { type SavedExtras, saveRun } from '../../../../scenarios/authoring/savedRun.ts';
import { PageTrace } from '../../../../scenarios/cli/output/pageTrace.ts';
import { visibleAppMetrics } from '../../../../sim/analysis/outcome/appMetrics.ts';
import { runScenario } from '../../../../sim/run/run.ts';
import type { ResolvedScenario } from '../../../../sim/model/scenario.ts';
import { renderMessage } from '../../../../sim/base/text/phrase.ts';
import { cohortsOf } from '../../../../viz/model/cohorts.ts';
import { exportText } from '../../../../viz/model/export/exports.ts';
import { RunStore } from '../../../../viz/model/runStore.ts';
import { readSource } from '../../../../viz/model/files/source.ts';
import { buildBands } from '../../../../viz/model/story/bands.ts';
import { Board } from '../../../../viz/model/story/boardState.ts';
import { verdictOf } from '../../../../viz/model/story/verdict.ts';
import { readTraceHeader } from '../../../../viz/model/files/traceFile.ts';
import { finished } from '../../../support/finished.ts';
import { SEED } from '../../../support/seed.ts';
import { fewerInCi } from '../../../support/tiers.ts';
import { readSeed, resolvedScenario } from '../../resolvedScenario.ts';
import { sample } from '../../../support/sample.ts';

type Path = readonly (string | number)[];

const NAME = 'run.jsonl';
const STEP = { machine: 'app', from: 1000, to: 2000, text: 'kill', place: 'a.test.ts:1', code: 'sim.kill()' };
const EXTRAS: SavedExtras = { planted: ['none'], test: { steps: [STEP], omitted: 0, failure: STEP } };
/** `undefined` removes the value. */
const REPLACEMENTS: readonly unknown[] = [undefined, null, true, -1, 0.5, 1e15, '', 'other', [], [null], {}];
/** The most records that are kept of a trace, so that opening it thousands of times stays fast. */
const RECORDS_MAX = 300;

const traceOf = (given: ResolvedScenario): readonly [header: object, records: string] => {
  // Slow clients keep the list of lost writes short.
  const clients = given.workload.clients.map((client) => ({ ...client, operationsPerSecond: 1 }));
  const scenario = { ...given, workload: { ...given.workload, clients } };
  const trace = new PageTrace(scenario, 1);
  const report = runScenario(scenario, 1, { sink: trace });
  const [header = '', ...records] = trace.text(NAME, saveRun(scenario, 1, '', EXTRAS), report).split('\n');
  const kept = records.filter((line, index) => index < RECORDS_MAX || /"kind":"(?:fault|action)"/.test(line));
  const renumbered = kept.map((line, index) =>
    index < RECORDS_MAX ? line : JSON.stringify({ ...(JSON.parse(line) as object), id: index + 1, parent: 0 }),
  );
  return [JSON.parse(header) as object, renumbered.join('\n')];
};

const pathsIn = (value: unknown, path: Path = []): readonly Path[] =>
  typeof value !== 'object' || value === null
    ? []
    : Object.entries(value).flatMap(([name, inner]) => {
        const own = [...path, Array.isArray(value) ? Number(name) : name];
        return [own, ...pathsIn(inner, own)];
      });

/** Names the field at a path. The items of a list count as one field, and so do the values of a message. */
const fieldAt = (path: Path): string =>
  path
    .map((key) => (typeof key === 'number' ? 'item' : key))
    .join('.')
    .replace(/\.(values|marks|eventsByKind|facts)\..*/, '.$1.item');

/** Returns one path for each field, chosen by the seed. */
const fieldsOf = (header: object): readonly Path[] => {
  const paths = pathsIn(header);
  const [shuffled = []] = sample(fc.shuffledSubarray([...paths], { minLength: paths.length }), {
    seed: SEED,
    numRuns: 1,
  });
  return [...new Map(shuffled.map((path) => [fieldAt(path), path])).values()];
};

const replaced = (value: unknown, [key, ...rest]: Path, replacement: unknown): unknown => {
  if (key === undefined) return replacement;
  const inner = replaced((value as Record<string | number, unknown>)[key], rest, replacement);
  if (!Array.isArray(value)) return { ...(value as object), [key]: inner };
  return inner === undefined ? value.toSpliced(Number(key), 1) : value.with(Number(key), inner);
};

/** Opens a trace, and computes what the web UI shows of it. */
const show = (text: string): void => {
  const store = new RunStore();
  const view = finished(store.openSource(readSource(text, NAME, 1, readSeed)));
  const { report } = view;
  new Board(view).stateAt(view.endAt);
  buildBands(view);
  cohortsOf(report);
  verdictOf(report, false);
  visibleAppMetrics((report.apps ?? []).map((app) => (metric) => metric.of(app)));
  for (const { phrase } of report.outcome?.summary ?? []) renderMessage(phrase);
  for (const format of ['report', 'run', 'perfetto'] as const) exportText(store.played(view.id, false), format, 0, 1);
};

/** Returns what is wrong with the outcome of `open`, or null if it succeeds or names a place in the header. */
const flawOf = (open: () => void): string | null => {
  try {
    open();
    return null;
  } catch (error) {
    const isClear =
      error instanceof ScenarioError && /^run\.jsonl: (?:line 1: |trace version|not valid JSON)/.test(error.message);
    return isClear ? null : String(error instanceof ScenarioError ? error : (error as Error).stack).slice(0, 300);
  }
};

describe.each(['sentinel/minority-primary', 'cluster/primary-killed', 'replication/not-linearizable-reads'])(
  'a trace that includes its run of %s',
  (name) => {
    const [header, records] = traceOf(resolvedScenario(name));
    const damaged = (path: Path, replacement: unknown): string =>
      `${JSON.stringify(replaced(header, path, replacement))}\n${records}`;

    test('an intact trace opens with the report that it holds', () => {
      const text = `${JSON.stringify(header)}\n${records}`;
      show(text);
      expect(readTraceHeader(text, NAME)).toMatchObject({
        run: { report: (header as { run: { report: object } }).run.report },
      });
    });

    test('a trace with a replaced or removed value opens, or its error names the place', () => {
      const flaws = fieldsOf(header).flatMap((path, index) =>
        // In CI, each field gets one of the replacements, by the seed.
        fewerInCi(REPLACEMENTS.map((_, at) => REPLACEMENTS[(at + index + SEED) % REPLACEMENTS.length])).flatMap(
          (replacement) => {
            const flaw = flawOf(() => show(damaged(path, replacement)));
            return flaw === null ? [] : [`${path.join('.')} = ${JSON.stringify(replacement)}: ${flaw}`];
          },
        ),
      );
      expect(flaws).toEqual([]);
    });

    test.each([
      [
        ['run', 'scenario', 'topology', 'machines', 0],
        null,
        'run.scenario: topology.machines[0]: must be an object, not null',
      ],
      [['run', 'report', 'ledger', 'lost'], 'many', 'run.report.ledger.lost: must be a number, not "many"'],
      [['run', 'report', 'nodes', 0, 'name'], undefined, 'run.report.nodes[0].name: is required and must be text'],
      [['run', 'test', 'steps'], {}, 'run.test.steps: must be a list, not an object'],
    ])('the error for a damaged %j is one line with its path', (path, replacement, message) => {
      expect(() => show(damaged(path, replacement))).toThrow(new ScenarioError(`${NAME}: line 1: ${message}`).message);
    });
  },
);
