/** Renders every kind of record, marker, plan step and coverage point, and looks for the words of the source code. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { MARKS } from '../../../../engine/core/marks.ts';
import type { Note } from '../../../../engine/core/notes.ts';
import { clusterCells } from '../../../../scenarios/catalog/quorum/clusterCells.ts';
import { scenarioOfClusterCell } from '../../../../scenarios/catalog/quorum/clusterCellRun.ts';
import { KIND_NAMES } from '../../../../sim/base/time/kinds.ts';
import type { TraceRecord } from '../../../../sim/base/time/traceEvent.ts';
import { COMMAND_FAULT_NAMES } from '../../../../sim/fault/commandKind.ts';
import { KINDS } from '../../../../sim/fault/kinds.ts';
import type { PlanEntry } from '../../../../sim/index.ts';
import { buildMoments } from '../../../../viz/model/moments.ts';
import { play } from '../../../../viz/model/play.ts';
import { Recording } from '../../../../viz/model/recording.ts';
import { decisionsOf, describe as describeRecord, why } from '../../../../viz/model/story/why.ts';
import { SENTENCES } from '../../../../viz/texts/sentences.ts';
import { scenarioWithFile } from '../../../../viz/worker/files.ts';
import { finished } from '../../../support/finished.ts';

/** Matches camel case, values that leaked from JavaScript, message codes and placeholders. */
const INTERNAL =
  /\b[a-z]+[A-Z][a-z]\w*|undefined|\bnull\b|NaN|\[object|\b(?:record|why|step|parameter)\.\w|\{[a-z]{2,}\}|machine\//;
const internalOf = (texts: readonly string[]): readonly string[] => [
  ...new Set(texts.filter((one) => INTERNAL.test(one))),
];

/** The notes that are described by their kind alone. The compiler reports a kind that is in neither list. */
const PLAIN_NOTES: Record<Exclude<Note['kind'], DetailedNote>, true> = {
  history: true,
  stream: true,
  write: true,
  saved: true,
  logged: true,
  leader: true,
  odown: true,
  epoch: true,
  selected: true,
  leftOut: true,
  evicted: true,
  moved: true,
  step: true,
  redirect: true,
};
type DetailedNote = 'role' | 'sync' | 'belief' | 'sentinel' | 'vote' | 'cluster' | 'slots' | 'replica' | 'mark';

type Made = Pick<TraceRecord, 'kind' | 'detail'> & { readonly b?: number };

const recordingOf = (records: readonly Made[]): Recording => {
  const recording = new Recording();
  records.forEach((one, row) => recording.record({ id: row + 1, at: row, parent: 0, node: 'n1', a: 0, b: 0, ...one }));
  return recording;
};

const RUNS = ['sentinel/primary-isolated', 'sentinel/random', 'cluster/random', 'cluster/minority-partition'];

describe.each(['en', 'ko'] as const)('the words of the web UI in the language %s', (language) => {
  const sentences = SENTENCES[language];
  const textsOf = (records: readonly Made[]): readonly string[] => {
    const recording = recordingOf(records);
    const decisions = decisionsOf(recording);
    return records.flatMap((_, row) => [
      describeRecord(recording, row, sentences),
      ...why(recording, decisions, row, sentences),
    ]);
  };
  const expectPlain = (texts: readonly string[]): void => {
    expect(internalOf(texts)).toEqual([]);
    if (language === 'ko') expect(texts.filter((one) => !/[가-힣]|SIGTERM/.test(one))).toEqual([]);
  };
  const inLanguage = (): void => {
    vi.resetModules();
    vi.stubGlobal('location', { search: `?lang=${language}` });
  };
  // Test files share their modules, and the texts keep the language in which they were loaded.
  afterEach(() => void vi.unstubAllGlobals().resetModules());

  test('each kind of record and of instrumentation event has a sentence of its own', () => {
    const details: Partial<Record<string, TraceRecord['detail']>> = {
      complete: { operation: 'setAdd a b', outcome: 'ok' },
      fault: { do: 'slowDisk', resolved: 'n1' },
    };
    const recording = recordingOf([
      ...KIND_NAMES.map((kind) => ({ kind, detail: details[kind] ?? null })),
      ...Object.keys(PLAIN_NOTES).map((kind): Made => ({ kind: 'note', detail: { note: { kind } } })),
    ]);
    const texts = Array.from({ length: recording.count }, (_, row) => describeRecord(recording, row, sentences));
    expectPlain(texts);
    expect(new Set(texts).size).toBe(texts.length);
  });

  test('each coverage point is described by its meaning', () => {
    expectPlain(
      textsOf(Object.keys(MARKS).map((name) => ({ kind: 'note', detail: { note: { kind: 'mark', name } } }))),
    );
  });

  test('the records of each kind of plan step name it in words', () => {
    const details = KINDS.flatMap(({ name }) => ['n1', '', null].map((resolved) => ({ do: name, resolved })));
    expectPlain(textsOf(details.flatMap((detail) => [1, 2].map((b) => ({ kind: 'fault', b, detail })))));
  });

  test('each kind of plan step is described in words, with each of its parameters', async () => {
    inLanguage();
    const { stepName, targetText } = await import('../../../../viz/ui/actionTexts.ts');
    const when = { atMs: 1 };
    const steps: readonly PlanEntry[] = [
      ...KINDS.map(({ name }) => ({ when, do: name })),
      ...COMMAND_FAULT_NAMES.map((fault) => ({ when, do: 'atCommand', with: { fault } })),
    ];
    expectPlain(steps.map(stepName));
    // A number or a flag means nothing without its own words.
    const bare = KINDS.flatMap(({ name, takes }) =>
      Object.entries(takes)
        .filter(([key, { type, unit }]) => key !== 'untilMicros' && (type === 'flag' || unit !== undefined))
        .map(([key]) => [key, targetText({ when, do: name, with: { [key]: 7 } })] as const)
        .filter(([, said]) => said === '7' || INTERNAL.test(said)),
    );
    expect(bare).toEqual([]);
    expect(targetText({ when, do: 'partition', with: { groups: [['n1', 'C1'], ['n2']] } })).toBe('n1 + C1 | n2');
  });

  test('the run of each cell of the cluster quorum table has a title of its own', async () => {
    inLanguage();
    const { quorumTitle } = await import('../../../../viz/ui/quorumTitle.ts');
    const names = [...new Set(clusterCells().map((cell) => scenarioOfClusterCell(cell, 1).name))];
    const titles = names.map((name) => quorumTitle(name) ?? 'undefined');
    expectPlain(titles);
    expect(new Set(titles).size).toBe(names.length);
  });

  test.each(RUNS)('no record or marker of %s has an internal word', (name) => {
    const { recording, report } = finished(play(scenarioWithFile(name), 1));
    const decisions = decisionsOf(recording);
    // Messages and log lines quote the servers.
    const rows = Array.from({ length: recording.count }, (_, row) => row).filter(
      (row) => !['segment', 'log', 'timer'].includes(recording.kindName(row)),
    );
    const chains = [...recording.detailed()].flatMap(([row]) =>
      decisions.find(row + 1) === undefined ? [] : why(recording, decisions, row, sentences),
    );
    const texts = rows.map((row) => describeRecord(recording, row, sentences));
    expect(chains.length).toBeGreaterThan(0);
    expect(internalOf([...texts, ...chains, ...buildMoments(recording, report).map(({ label }) => label)])).toEqual([]);
  });
});
