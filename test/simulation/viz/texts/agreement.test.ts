/** Tests that the web UI's header, captions, table and advice give each client group the downtime of its drawn bar. */
import { expect, test } from 'vitest';
import { scenarios } from '../../../../scenarios/index.ts';
import type { PlanEntry } from '../../../../sim/index.ts';
import { compareDowntime } from '../../../../viz/model/comparison.ts';
import { downtimeCells, downtimeChange } from '../../../../viz/ui/downtimeWords.ts';
import { type RunView, RunStore } from '../../../../viz/model/runStore.ts';
import { arrowAt } from '../../../../viz/model/window/slice.ts';
import { type ServiceBand, buildBands } from '../../../../viz/model/story/bands.ts';
import { verdictOf } from '../../../../viz/model/story/verdict.ts';
import { storyWords } from '../../../../viz/ui/storyWords.ts';
import { messageText, text } from '../../../../viz/texts/text.ts';
import { scenarioWithFile } from '../../../../viz/worker/files.ts';
import { finished } from '../../../support/finished.ts';
import { fewerInCi } from '../../../support/tiers.ts';

const IN_CI = [
  'lessons/split-brain',
  'lessons/one-failover',
  'cluster/minority-partition',
  'persistence/power-loss-everysec',
];
const NAMES = fewerInCi([...new Set([...IN_CI, ...scenarios.map(({ name }) => name)])], IN_CI.length);
const PARTS = ['down', 'lost'] as const;
const TIME = /([\d,.]+) (s|ms)\b/;
/** The tolerance of comparisons, because times are displayed rounded to 0.1 s. */
const ROUNDING_MS = 52;

const drawnMs = ({ spans }: ServiceBand, part: string, fromMs = 0, toMs = Infinity): number =>
  spans
    .filter(({ what, isUntimed }) => what === part && isUntimed !== true)
    .reduce((sum, { from, to }) => sum + Math.max(0, Math.min(to / 1000, toMs) - Math.max(from / 1000, fromMs)), 0);

/** Returns the first duration after `label` in the text, in milliseconds, or 0 if there is none. */
const statedMs = (words: string, label = ''): number => {
  const [, value = '0', unit] = (words.includes(label) && TIME.exec(words.slice(words.indexOf(label)))) || [];
  return Number(value.replaceAll(',', '')) * (unit === 's' ? 1000 : 1);
};

const expectAmong = (stated: number, drawn: readonly number[], words: string): void =>
  expect
    .soft(Math.min(...drawn.map((ms) => Math.abs(ms - stated))), `${words} against ${drawn.join()}`)
    .toBeLessThan(ROUNDING_MS);

/** Returns the rows of the clients that the text names, or all rows if it names none or abbreviates the list. */
const rowsOf = (rows: readonly ServiceBand[], words: string): readonly ServiceBand[] => {
  const named = rows.filter(({ names }) => names.some((name) => words.split(/[,:]? /).includes(name)));
  return named.length === 0 || words.includes(' more')
    ? rows
    : [...named, ...rows.filter(({ zone }) => zone !== undefined)];
};

const checkHeader = ({ report }: RunView, rows: readonly ServiceBand[]): void => {
  const pills = verdictOf(report, false).map(({ tone, phrase }) => ({ tone, words: messageText(phrase) }));
  for (const { tone, words } of pills) {
    if (words.startsWith('nothing lost')) expect.soft(tone, words).toBe('good');
    if (!TIME.test(words) || words.includes('lock')) continue;
    const part = PARTS.find((one) => words.includes(text(`bands.${one}`)));
    expect.soft([part, tone], words).toEqual(part === 'lost' ? ['lost', 'loss'] : ['down', 'outage']);
    expectAmong(
      statedMs(words),
      rowsOf(rows, words).map((row) => drawnMs(row, part ?? 'down')),
      words,
    );
  }
  if (rows.some((row) => drawnMs(row, 'down') > 0))
    expect
      .soft(pills.map(({ words }) => words).join())
      .toMatch(/writes fail|but lost|never recovered|down until|downtime not/);
};

const checkCaptions = ({ report, board: { story } }: RunView, rows: readonly ServiceBand[]): void => {
  for (const step of report.explanation?.steps ?? []) {
    const outage = step.facts.find((fact) => fact.is === 'outage');
    if (step.code !== 'served' || outage === undefined) continue;
    const { title, why } = storyWords(step);
    const drawn = (part: string): readonly number[] => rows.map((row) => drawnMs(row, part, outage.fromMs, step.atMs));
    expectAmong(TIME.test(why) ? statedMs(why, 'writes fail') : statedMs(title), drawn('down'), step.text);
    expectAmong(statedMs(why, 'OK, but lost'), drawn('lost'), step.text);
  }
  const ending = story.at(-1);
  for (const words of (ending?.headline ?? []).map((line) => messageText(line))) {
    if (!/failed (?:or were lost )?for /.test(words)) continue;
    const drawn = (part: string): readonly number[] => rows.map((row) => drawnMs(row, part));
    expectAmong(statedMs(words, words.includes('were lost') ? '(writes fail' : 'failed for'), drawn('down'), words);
    expectAmong(statedMs(words, 'OK, but lost'), drawn('lost'), words);
  }
  if (rows.some((row) => drawnMs(row, 'down') > 0)) expect.soft(ending?.tone).not.toBe('good');
};

const checkComparison = ({ report }: RunView, rows: readonly ServiceBand[]): void => {
  for (const pair of compareDowntime(report, report)) {
    const [heading, cell] = downtimeCells(pair);
    if (cell === 'not measured') continue;
    for (const words of [`${heading} ${cell}`, downtimeChange(pair)])
      expectAmong(
        statedMs(words, text(`bands.${pair.part}`)),
        rowsOf(rows, words).map((row) => drawnMs(row, pair.part)),
        words,
      );
  }
};

test.each(NAMES)('all parts of the web UI show the same downtimes for %s', (name) => {
  const run = finished(new RunStore().open(scenarioWithFile(name), 1));
  const rows = buildBands(run);
  checkHeader(run, rows);
  checkCaptions(run, rows);
  checkComparison(run, rows);
});

const spanAt = (rows: readonly ServiceBand[], client: string, at: number): string | undefined =>
  rows.find(({ names }) => names.includes(client))?.spans.find(({ from, to }) => from <= at && at < to)?.what;

/** Opens a scenario with a setting that makes its primaries reject writes until they have a replica. */
const withMinReplicas = (name: string, entries: readonly PlanEntry[] = []) => {
  const store = new RunStore();
  const { id } = finished(store.fork(finished(store.open(scenarioWithFile(name), 1)).id, { kind: 'plan', entries }));
  const run = finished(
    store.fork(id, { kind: 'setting', process: 'data', directive: 'min-replicas-to-write', value: '1' }),
  );
  return { run, rows: buildBands(run), recording: store.recording(run.id) };
};

test.each(['sentinel/primary-isolated', ...IN_CI])(
  'no client of %s is drawn as served while it gets an error',
  (name) => {
    const { run, rows, recording } = withMinReplicas(name);
    const errors = [...recording.messages.row.subarray(0, recording.messageCount)]
      .flatMap((row) => arrowAt(recording, row) ?? [])
      .filter(({ word, miss, at }) => /^-(?!MOVED|ASK)/.test(word) && miss === undefined && at < run.endAt)
      .flatMap(({ to, at, word }) =>
        spanAt(rows, to, at) === undefined ? [] : `${spanAt(rows, to, at)}: ${to} ${at} ${word}`,
      );
    expect(errors.length).toBeGreaterThan(0);
    expect(errors.filter((line) => line.startsWith('acknowledged'))).toEqual([]);
  },
);

test('a client that stops sending during an outage is not said to fail afterwards, or never to recover', () => {
  const kill = { when: { atMs: 26_200 }, do: 'kill', target: 'redis-replica-1' };
  const { run, rows } = withMinReplicas('sentinel/primary-isolated', [kill]);
  expect([50e6, 70e6, 100e6].map((at) => spanAt(rows, 'C1', at))).toEqual(['failed', 'silent', 'silent']);
  expect(verdictOf(run.report, true).map(({ phrase }) => messageText(phrase))).toEqual([
    '100 acknowledged writes lost',
    'C2, C3: writes fail for 41.1 s (into the recovery phase)',
    'C1: downtime not measured',
    '1 of 2 replicas in sync',
  ]);
  expect(run.report.outcome?.summary.map(({ phrase }) => messageText(phrase)).join()).toContain(
    'from 20.0 s to 61.1 s, into the recovery phase (clients in zone-a); not measured: C1',
  );
  const caption = (run.board.story.at(-1)?.headline ?? []).map((line) => messageText(line)).join(' ');
  expect(caption).toMatch(/2 other clients failed for 41\.1 s.*Downtime was not measured: C1/);
  expect(caption).not.toMatch(/never|repair/);
  checkHeader(run, rows);
});
