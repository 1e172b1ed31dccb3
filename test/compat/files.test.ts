/** Checks that files from earlier builds keep their meaning in this build, and that their runs keep their verdicts. */
import { existsSync, mkdtempDisposableSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { readCheckDocument } from '../../scenarios/check/checkDocument.ts';
import type { Finding } from '../../scenarios/check/findings/finding.ts';
import type { CheckRow } from '../../scenarios/check/table.ts';
import { readBaseline } from '../../scenarios/cli/ci/baselineFile.ts';
import { readConfig } from '../../scenarios/cli/ci/configFile.ts';
import { runProgram } from '../../scenarios/cli/program.ts';
import { readerIn } from '../../scenarios/node/io/files.ts';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import { readSavedRun } from '../../scenarios/index.ts';
import type { CampaignFile } from '../../sim/search/explore/campaignState.ts';
import { failureClasses, runScenario, sameFailure, validateScenario } from '../../sim/index.ts';
import type { LogReport } from '../../sim/inputs/logs/logReport.ts';
import { readSource } from '../../viz/model/files/source.ts';
import { RunStore } from '../../viz/model/runStore.ts';
import { finished } from '../support/finished.ts';
import { type RecordedRoutes, brokenRoutes } from './controlApi.ts';
import { type DeploymentSummary, summarizeDeployments } from './deployments.ts';
import { CORPUS, GENERATIONS, NEWEST } from './generations.ts';
import { type Flags, flagsOf, printedBy, publicNames } from './names.ts';
import { outcomesIn } from './outcomes.ts';
import type { RecordedCommand } from './shape.ts';
import type { StoredFinding } from '../../scenarios/check/upgradeCheck.ts';

/** A `JSON.parse` reviver that removes `forMs` from kill steps. Older chaos plans set it, but it had no effect. */
const withoutLastingKills = (_name: string, value: unknown): unknown => {
  if (typeof value !== 'object' || value === null || !('do' in value) || value.do !== 'kill') return value;
  return Object.fromEntries(Object.entries(value).filter(([name]) => name !== 'forMs'));
};

describe.each(GENERATIONS)('files of %s', (generation) => {
  const directory = join(CORPUS, generation);
  const textOf = (file: string): string => readFileSync(join(directory, file), 'utf8');
  const read = <Value>(file: string): Value => JSON.parse(textOf(file)) as Value;
  const has = (file: string): boolean => existsSync(join(directory, file));
  const filesIn = (folder: string): readonly string[] =>
    (has(folder) ? readdirSync(join(directory, folder)) : [])
      .filter((name) => name.endsWith('.json'))
      .map((name) => `${folder}/${name}`);

  test.each(filesIn('scenarios'))('the scenario %s is still read with the same content', (file) => {
    const { topology, ...rest } = read<{ topology: { machines?: unknown } }>(file);
    // A topology without machines is the short form, which is expanded.
    expect(validateScenario(read(file), file)).toMatchObject(
      topology.machines === undefined ? rest : read<object>(file),
    );
  });

  // The runs in `failures/own` need custom modules, which a saved run never loads itself. lines.test.ts covers them.
  test.each([...filesIn('runs'), ...filesIn('failures'), ...filesIn('failures/planted')])(
    'the saved run %s still passes or fails as it did',
    (file) => {
      const saved = readSavedRun(read(file), file);
      expect(saved).toMatchObject(JSON.parse(textOf(file), withoutLastingKills) as object);
      const { scenario, seed, planted = [], failure } = saved;
      const report = runScenario(scenario, seed, { bugs: planted });
      // The assertions of a script do not run here, but its recording still loses the write that made one fail.
      if (saved.test !== undefined) expect(report.ledger).toMatchObject({ acknowledged: 2, lost: 1 });
      else if (failure !== undefined)
        expect(failureClasses(report)).toSatisfy((classes: (typeof failure)[]) =>
          classes.some((one) => sameFailure(one, failure)),
        );
      // A search saves its notable runs without their failures, and every run of `compat/mistaken` fails.
      else if (planted.length === 0)
        expect(report.ok, report.failures.join('\n')).toBe(scenario.name !== 'compat/mistaken');
      // The applications do not run here, so their recordings must play to the end.
      if (file === 'runs/application.json')
        expect(
          report.apps?.map(({ writes, silentFromMs }) => (writes?.acknowledged ?? 0) > 0 && silentFromMs === undefined),
        ).toEqual([true, true]);
      // These runs contain the 20 writes of `apps/outside.mjs`.
      if (file === 'runs/up.json' || file === 'runs/managed.json')
        expect(report.apps?.map(({ writes }) => writes?.acknowledged)).toEqual([20]);
    },
  );

  if (has('outcomes.json'))
    test('recordings still replay to their end, with the same writes and failovers', () =>
      expect(outcomesIn(join(directory, 'recordings'))).toEqual(read('outcomes.json')));

  // Skip runs of real binaries, which the web UI has never supported.
  test.each([...filesIn('reports'), ...filesIn('runs')].filter((file) => !file.startsWith('runs/binary')))(
    'the web UI still opens %s',
    (file) => {
      const { scenario, seed } = readSource(textOf(file), file, 99, readerIn(null));
      const { plan, seed: saved } = read<{ readonly plan?: unknown; readonly seed: number }>(file);
      expect(seed).toBe(saved);
      if (plan !== undefined) expect(scenario?.plan).toEqual(plan);
    },
  );

  if (has('explained/why.json'))
    test('the --change commands that an older release printed for --why still prevent the data loss', async () => {
      const changes = new Set(textOf('explained/why.json').match(/(?<=--change '?)[\w=,-]+/g));
      expect([...changes]).toContain('appendonly=yes');
      for (const change of changes) {
        const words = ['run', join(directory, 'scenarios/wiped.json'), '--change', change, '--json'];
        expect(JSON.parse(await printedBy(() => runProgram(words))), change).toMatchObject({ ledger: { lost: 0 } });
      }
    });

  if (has('explained/report.json'))
    test('explain still finds the same incidents, and its saved scenario still fails over', async () => {
      const incidentsIn = (json: string): readonly object[] =>
        (JSON.parse(json) as LogReport).incidents.map(({ kind, node, successor }) => ({ kind, node, successor }));
      const printed = await printedBy(() => runProgram(['explain', join(directory, 'logs'), '--json']));
      expect(incidentsIn(printed)).toEqual(incidentsIn(textOf('explained/report.json')));
      const file = 'explained/outage.json';
      const { scenario, seed } = readSource(textOf(file), file, 1, readerIn(null));
      expect(runScenario(scenario ?? expect.unreachable(), seed)).toMatchObject({ ok: true, failovers: [{}] });
    });

  for (const file of filesIn('checks')) {
    test(`the web UI still opens ${file}`, () => {
      const { findings, ...rest } = read<{ findings: StoredFinding[] }>(file);
      const expected = findings.map(({ afterMends, id, says, phrases = {}, ...finding }) => ({
        ...finding,
        phrases: expect.objectContaining(phrases) as unknown,
        ...(afterMends === true
          ? { id: `after-fixes/${id}`, says: `Not in your files, but after the fixes above: ${says}`, isAdvisory: true }
          : { id, says }),
      }));
      const opened = readCheckDocument(textOf(file));
      expect(opened).toMatchObject(rest);
      expect(opened?.findings.map((one) => ({ phrases: {}, ...one }))).toMatchObject(expected);
      expect(opened?.findings.filter(({ mend }) => mend?.verified && !mend.isManual && !mend.diff)).toEqual([]);
      if (findings.some(({ mend }) => mend)) expect(opened?.findings.filter(({ first }) => first)).toHaveLength(1);
    });
  }

  for (const file of ['project/faultline.yaml', 'project/helm/faultline.yaml'].filter(has)) {
    test(`the configuration file ${file} is still read with the same values`, () =>
      expect(readConfig(join(directory, file)).values).toEqual(parse(textOf(file))));
  }

  // These tests only read the baselines. lines.test.ts runs checks against them.
  for (const file of filesIn('baselines')) {
    test(`the older check report ${file} is still accepted by --baseline`, () => {
      const {
        faults,
        findings,
        inputs,
        group: name = 'n1',
      } = read<{ group?: string; faults: CheckRow[]; findings: Finding[]; inputs: object }>(file);
      expect(readBaseline(join(directory, file), topologyOf('any', [{ name }]))).toMatchObject({
        isExhaustive: true,
        inputs,
        findings: findings.map(({ id }) => id),
        report: {
          faults: faults.map(({ cell, verdict, outcome: { data, downtime } }) => ({
            cell,
            verdict,
            outcome: { data, downtime },
          })),
        },
      });
    });
  }

  // These tests add no runs; lines.test.ts does that. A different digest simulates an importer that has changed.
  test.each(
    read<readonly RecordedCommand[]>('lines.json')
      .filter(({ line }) => line.includes('--resume'))
      .flatMap(({ line }) => [
        { line, digest: 'its own' },
        { line, digest: 'another' },
      ]),
  )("$line resumes from an older release's state file that has $digest scenario hash", async ({ line, digest }) => {
    using scratch = mkdtempDisposableSync(join(tmpdir(), 'faultline-compat-'));
    const words = line.split(' ').map((word) => (has(word) ? join(directory, word) : word));
    const [kept, copy] = [words[words.indexOf('--resume') + 1] ?? '', join(scratch.path, 'state.json')];
    const savedIn = (file: string): CampaignFile['campaigns'] =>
      (JSON.parse(readFileSync(file, 'utf8')) as CampaignFile).campaigns;
    const text = readFileSync(kept, 'utf8');
    writeFileSync(copy, digest === 'another' ? text.replace(/"digest":"\w+"/, '"digest":"0"') : text);
    const { state, begun } = savedIn(kept)[0] ?? expect.unreachable();
    // Later flags override earlier ones. If a round was in progress, one seed remains, and its result is stored.
    const more = [
      '--resume',
      copy,
      '--seeds',
      line.includes('--shard') ? '2' : '1',
      '--no-shrink',
      '--out',
      scratch.path,
    ];
    const silenced = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true));
    const status = await runProgram([...words, ...more]).finally(() => silenced.forEach((one) => one.mockRestore()));
    const after = savedIn(copy)[0]?.state;
    expect(status).toBe(after?.failedRuns === 0 ? 0 : 1);
    expect(after).toMatchObject(
      begun === undefined ? state : { runs: 1, groups: [{ runs: [{ seed: 1, traceHash: begun[0]?.traceHash }] }] },
    );
  });

  test('the web UI still reads every record of an older trace', () => {
    const file = 'traces/short.jsonl';
    const view = finished(new RunStore().openSource(readSource(textOf(file), file, 1, readerIn(null))));
    expect(view).toMatchObject({
      origin: { kind: 'traceAlone' },
      records: textOf(file).trimEnd().split('\n').length - 1,
    });
    expect(view.lanes.map(({ name }) => name)).toEqual(expect.arrayContaining(['C1', 'n1']));
  });

  test.each(Object.entries(read<Readonly<Record<string, DeploymentSummary>>>('deployments.json')))(
    '%s still imports as the same deployment',
    (files, before) => {
      const now = summarizeDeployments(directory)[files];
      // An importer may add directives for an image, but must keep those that it produced before.
      expect(now).toMatchObject({
        ...before,
        processes: before.processes.map((process) => ({
          ...process,
          directives: expect.arrayContaining([...process.directives]) as unknown,
        })),
      });
    },
  );

  test('every recorded name of a scenario, lesson, fault or coverage point still exists', () => {
    const now = publicNames();
    for (const [sort, names] of Object.entries(read<ReturnType<typeof publicNames>>('names.json'))) {
      expect(now[sort], sort).toEqual(expect.arrayContaining([...names]));
    }
  });
});

describe(`the interface of ${NEWEST}`, () => {
  const read = <Value>(file: string): Value => JSON.parse(readFileSync(join(CORPUS, NEWEST, file), 'utf8')) as Value;

  test('the control API is compatible with its recorded OpenAPI description', async () =>
    expect(await brokenRoutes(read<RecordedRoutes>('routes.json'))).toEqual([]));

  test.each(Object.entries(read<Readonly<Record<string, Flags>>>('flags.json')))(
    'the command %s still accepts all its recorded flags',
    async (command, before) => expect(await flagsOf(command)).toMatchObject(before),
  );
});
