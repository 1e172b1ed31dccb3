/**
 * Gives the same files to the web UI's check and to the command, and compares what they read, the groups that they
 * check, their verdicts and their findings. Most comparisons in CI make no runs, since a check of equal topologies with
 * equal options is deterministic. The nightly run makes them all.
 */
import { globSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { runFaultCase } from '../../../scenarios/check/caseRun.ts';
import type { CheckDocument } from '../../../scenarios/check/checkDocument.ts';
import { FaultTable } from '../../../scenarios/check/faultTable.ts';
import { Runs } from '../../../scenarios/check/runs.ts';
import { openingOf } from '../../../scenarios/check/summary/opening.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { BrowserCheck, type CheckState } from '../../../viz/check/browserCheck.ts';
import { RunPool } from '../../../viz/worker/runPool.ts';
import type { Texts } from '../../support/deploymentTexts.ts';
import { faultlineAt } from '../../support/inProcess.ts';
import { MULTI_FILE_CASES } from '../../support/multiFileCases.ts';
import { fewerInCi } from '../../support/tiers.ts';

/** The topologies whose faults were run since the last answer. */
const topologies: Topology[] = [];

beforeEach(() => {
  const { run } = FaultTable.prototype;
  topologies.length = 0;
  vi.spyOn(FaultTable.prototype, 'run').mockImplementation(function (this: FaultTable) {
    topologies.push(this.topology);
    return run.call(this);
  });
  vi.spyOn(RunPool.prototype, 'run').mockImplementation(async (jobs, done) => {
    for (const [index, { scenario, seed, endsEarly }] of jobs.entries())
      done(index, runFaultCase(scenario, seed, {}, endsEarly));
  });
});
afterEach(() => void vi.restoreAllMocks());

const skipRuns = (): void =>
  void vi
    .spyOn(Runs.prototype, 'sample')
    .mockImplementation(async (wanted) => wanted.map(() => ({ outcomes: [], planned: 1 })));

interface GroupAnswer {
  readonly group?: string | undefined;
  readonly opening: readonly { readonly text: string }[];
  readonly faults: readonly { readonly cell: string; readonly verdict: string }[];
  readonly findings: readonly { readonly id: string; readonly says: string }[];
}

const answerOf = (groups: readonly GroupAnswer[]): unknown => ({
  // The two word a missing file differently, so warnings are counted and omissions are compared by name.
  topologies: topologies
    .splice(0)
    .map(({ phrases: _phrases, warnings, omissions = [], ...topology }) => ({
      ...topology,
      warnings: warnings.length,
      omissions: omissions.map(({ name }) => name),
    })),
  groups: Object.fromEntries(
    groups.map(({ group = '', opening, faults, findings }) => [
      group,
      {
        opening: opening.map(({ text }) => text),
        faults: faults.map(({ cell, verdict }) => `${cell}: ${verdict}`),
        findings: findings.map(({ id, says }) => `${id}: ${says}`).sort(),
      },
    ]),
  ),
});

const REFUSED = 'refused';

const commandAnswer = async (files: Texts, words: readonly string[]): Promise<unknown> => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-test-'));
  const cwd = folder.path;
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  const { status, out } = await faultlineAt({ cwd }, 'check', ...words, '--json', '--no-config');
  if (status === 2) return REFUSED;
  const json = JSON.parse(out) as GroupAnswer & { readonly groups?: readonly GroupAnswer[] };
  return answerOf(json.groups ?? [json]);
};

const pageAnswer = async (files: Texts): Promise<unknown> => {
  const states: CheckState[] = [];
  // A file picker lists the files by name, whatever their roles.
  const supplied = Object.keys(files)
    .sort()
    .map((file) => ({ file, text: files[file] ?? '' }));
  try {
    await new BrowserCheck(supplied, (state) => states.push(state)).run();
  } catch (error) {
    if (error instanceof Error && 'said' in error) return REFUSED;
    throw error;
  }
  const document = states.at(-1)?.document as CheckDocument;
  return answerOf(
    [document, ...(document.others ?? [])].map((one) => ({
      ...one,
      opening: one.opening ?? openingOf(one),
      faults: one.report.faults,
    })),
  );
};

const inFolder = (files: Texts): Texts =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`shop/${name}`, text]));

const SAMPLES = globSync('{scenarios/seeds,test/{gate,compat}}/**/*.{yaml,yml,conf}')
  .map((path) => path.replaceAll('\\', '/'))
  .sort();

const textsIn = (folder: string): Texts =>
  Object.fromEntries(
    globSync(['**/*.{yaml,yml,conf,cfg,sh}', '**/Dockerfile', '**/.env'], { cwd: folder }).map((name) => [
      name.replaceAll('\\', '/'),
      readFileSync(join(folder, name), 'utf8'),
    ]),
  );

type Case = readonly [title: string, files: Texts, words: readonly string[]];

const multiFile = Object.entries(MULTI_FILE_CASES);
const chosenTogether = multiFile
  .filter(([, { files }]) => Object.keys(files).every((name) => !name.includes('/')))
  .map(([title, { files, words }]): Case => [title, files, words.split(' ')]);

const CASES: readonly Case[] = [
  ...chosenTogether,
  ...chosenTogether.flatMap(([title, files]): Case[] =>
    // The command takes the order of Helm values from its arguments, and ignores COMPOSE_FILE beside them, as Docker does.
    /Helm|COMPOSE_FILE|two override/.test(title) ? [] : [[`${title}, all named`, files, Object.keys(files).sort()]],
  ),
  ...multiFile.map(([title, { files }]): Case => [`a folder with ${title}`, inFolder(files), ['shop']]),
  ...SAMPLES.map((path): Case => [path, { [basename(path)]: readFileSync(path, 'utf8') }, [basename(path)]]),
  ...[...new Set(SAMPLES.map((path) => dirname(path)))].map((path): Case => [path, inFolder(textsIn(path)), ['shop']]),
];

describe('the web UI and the command', () => {
  test.each(CASES)('check the same deployment and groups for %s', async (_title, files, words) => {
    skipRuns();
    const expected = await commandAnswer(files, words);
    expect(await pageAnswer(files)).toEqual(expected);
  });

  test.each(chosenTogether)('accept %s', async (_title, files, words) => {
    skipRuns();
    expect(await commandAnswer(files, words)).not.toBe(REFUSED);
  });

  test.each(fewerInCi(CASES, 2))(
    'give the same verdicts and findings for %s',
    { timeout: 3_600_000 },
    async (_title, files, words) => {
      const expected = await commandAnswer(files, words);
      expect(await pageAnswer(files)).toEqual(expected);
    },
  );
});
