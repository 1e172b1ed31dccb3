/**
 * Compares summaries, JSON and exit statuses with the independent test oracle, for generated deployments and faults and
 * for one built-in scenario.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { FAULT_MS, caseScenario } from '../../scenarios/check/caseScenario.ts';
import { loadDeployment } from '../../scenarios/check/checkDeployment.ts';
import { type FaultCase, singleFailures } from '../../scenarios/check/failures.ts';
import type { CheckReport } from '../../scenarios/check/table.ts';
import { readerIn } from '../../scenarios/node/io/files.ts';
import { findScenario, resolve } from '../../scenarios/index.ts';
import { type DeploymentFile, type RunReport, type Scenario, type Topology, runScenario } from '../../sim/index.ts';
import type { RunOutcome } from '../../sim/model/results/outcome.ts';
import { createAppDirectory } from '../support/appRun.ts';
import {
  LOSS_TOLERANCE_MS,
  checkDisagreements,
  isSlight,
  runDisagreements,
  runTextDisagreements,
  textOf,
} from './agreement.ts';
import { type Settings, anySettings, composeFile, sampled } from './deployments.ts';
import { observedCheck, observedCommand } from './observedRuns.ts';
import { noObservations, observers } from './observers.ts';
import { type OracleOutcome, stepsOf, truthOf, withWriters } from './oracle.ts';
import { faultline } from '../support/inProcess.ts';

const KINDS: readonly Settings['kind'][] = ['standalone', 'replication', 'sentinel', 'cluster'];
/** The time allowed for recovery, which is long enough for a second election. */
const WITHIN_MS = 20_000;

const scratch = createAppDirectory();

interface Case {
  readonly file: DeploymentFile;
  readonly topology: Topology;
  readonly cell: FaultCase;
  readonly seed: number;
}

/** Generates a deployment, a fault case and a seed. At least three in four faults hit a primary. */
const anyCase = (kind: Settings['kind']): fc.Arbitrary<Case> =>
  anySettings(kind).chain((settings) => {
    const file = composeFile(settings);
    const topology = loadDeployment({ files: [file], place: null }, {});
    const faultCases = singleFailures(topology);
    const severe = faultCases.filter(({ name }) => /^(?:main|node[123]|docker-host)\//.test(name));
    return fc
      .record({
        cell: fc.oneof({ arbitrary: fc.constantFrom(...severe), weight: 3 }, fc.constantFrom(...faultCases)),
        seed: fc.integer({ min: 1, max: 1000 }),
      })
      .map((drawn) => ({
        file,
        topology,
        ...drawn,
        [fc.toStringMethod]: () => `${drawn.cell.name}, seed ${drawn.seed}, of ${JSON.stringify(settings)}`,
      }));
  });

const disagreementsOf = ({ topology, cell, seed }: Omit<Case, 'file'>): readonly string[] => {
  const { scenario, writers } = withWriters(caseScenario(topology, cell, WITHIN_MS));
  const seen = noObservations();
  const outcome = runScenario(scenario, seed, { workloads: observers(writers, seen) }).outcome as RunOutcome;
  const truth = truthOf(seen, writers, FAULT_MS, scenario.durationMs);
  return [...runDisagreements(outcome, truth), ...runTextDisagreements(textOf(outcome), truth)];
};

describe.each(KINDS)('a generated %s deployment', (kind) => {
  test('the loss and downtime that a run reports match what independent observer clients measured', async () => {
    await fc.assert(
      fc.property(anyCase(kind), (drawn) => {
        expect(disagreementsOf(drawn)).toEqual([]);
      }),
      sampled(kind, 8, 1),
    );
  });
});

test('a primary that restarts between two samples of its state interrupts the redundancy', () => {
  const file = composeFile({
    kind: 'cluster',
    persistence: 'rdb',
    hasVolumes: true,
    restart: 'no',
    replicas: 1,
    needsReplica: false,
  });
  const topology = loadDeployment({ files: [file], place: null }, {});
  const cell = singleFailures(topology).find(({ name }) => name === 'node3/replace') as FaultCase;
  expect(disagreementsOf({ topology, cell, seed: 967 })).toEqual([]);
});

describe.each(KINDS)('check of a generated %s deployment', (kind) => {
  test('check exits with status 0 exactly when independent measurements show that --require is met', async () => {
    await fc.assert(
      fc.property(anyCase(kind), fc.constantFrom(...REQUIREMENTS), async ({ file, cell, seed }, { text, isMet }) => {
        const observed = await observedCheck(file, {
          only: cell.name,
          firstSeed: seed,
          withinMs: WITHIN_MS,
          require: text,
        });
        expect(checkDisagreements(observed)).toEqual([]);
        const verdicts = [...observed.truths.values()].map(isMet);
        // Skip undecided cases, and Docker host faults under an RTO-only requirement, which does not apply to them.
        fc.pre(!verdicts.includes(null) && !(cell.name.startsWith('docker-host') && text.startsWith('rto')));
        const isOk = verdicts.every(Boolean);
        expect(observed.ok).toBe(isOk);
        const { status, out } = await faultline(
          'check',
          scratch.write(file.file, file.text),
          '--only',
          cell.name,
          '--seed',
          String(seed),
          '--within',
          `${WITHIN_MS / 1000}s`,
          '--require',
          text,
          '--seeds',
          '1',
          '--no-findings',
          '--workers',
          '1',
          '--json',
        );
        const report = JSON.parse(out) as CheckReport & { readonly ok: boolean };
        expect({ status, ok: report.ok }).toEqual({ status: isOk ? 0 : 1, ok: isOk });
        expect(report.faults.map(({ cell: name, recovered }) => [name, recovered === 1]).sort()).toEqual(
          [...observed.truths].map(([name, { service }]) => [name, service.recovery === 'recovered']).sort(),
        );
      }),
      sampled(`check of ${kind}`, 2, 1),
    );
  });
});

/**
 * Requirements, each with the oracle's verdict. The CLI's runs lack the oracle's clients, so fsyncs and elections
 * happen at other times, and the limits must be far from the actual values. `isMet` returns null if randomness could
 * still decide.
 */
const REQUIREMENTS: readonly { readonly text: string; readonly isMet: (truth: OracleOutcome) => boolean | null }[] = [
  { text: 'rto<=19s', isMet: ({ service }) => service.recovery === 'recovered' },
  {
    text: 'rto<=1s',
    isMet: ({ service: { totalMs, toleranceMs } }) =>
      totalMs < 1000 - toleranceMs ? true : totalMs > 1000 + toleranceMs ? false : null,
  },
  {
    text: 'rpo<=15s',
    isMet: ({ loss }) => loss !== null && loss.kind !== 'dataset' && loss.kind !== 'shard' && !loss.isOngoing,
  },
  { text: 'lost<=0%', isMet: ({ loss }) => (loss === null || loss.spanMs > 2 * LOSS_TOLERANCE_MS ? false : null) },
];

describe('the report of a run', () => {
  const words = ['run', 'replication/primary-power-loss', '--verbose'];
  const scenario = resolve(findScenario(words[1] ?? '') as Scenario, readerIn(null));
  const { when } = stepsOf(scenario).find((step) => step.do === 'power') ?? {};
  const faultMs = when !== undefined && 'atMs' in when ? when.atMs : NaN;

  test('the loss and downtime that run prints match what independent observer clients measured', async () => {
    const { status, out, truth } = await observedCommand(scratch, words, scenario, faultMs);
    const plain = await faultline(...words);
    expect(runTextDisagreements(plain.out, truth)).toEqual([]);
    expect(/^Data loss: .*\nDowntime: .*$/m.exec(plain.out)?.[0], 'the observer changes nothing').toSatisfy(
      (lines: string) => out.includes(lines),
    );
    const [, lost] = /^Data loss: (\d+) of/m.exec(plain.out) ?? [];
    expect(plain.out).toMatch(new RegExp(`^Redis lost ${lost} acknowledged writes`));
    expect(truth.loss === null || isSlight(truth.loss), 'the scenario is about lost writes').toBe(false);
    expect([plain.status, status]).toEqual([0, 0]);
  });

  test('the outcome in run --json matches what independent observer clients measured', async () => {
    const { out, truth } = await observedCommand(scratch, [...words, '--json'], scenario, faultMs);
    expect(runDisagreements((JSON.parse(out) as RunReport).outcome as RunOutcome, truth)).toEqual([]);
  });
});
