/** Applies the first recommended fix to generated deployments, and compares all fault cases before and after. */
import { applyPatch } from 'diff';
import { parse, stringify } from 'yaml';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { NodeCheckOptions } from '../../scenarios/api/libraryCheck.ts';
import { runFaultCase } from '../../scenarios/check/caseRun.ts';
import type { FaultTable } from '../../scenarios/check/faultTable.ts';
import { decideFixes } from '../../scenarios/check/findings/decisions.ts';
import { findingOf, suspectsOf } from '../../scenarios/check/findings/findingRules.ts';
import { briefFixText } from '../../scenarios/check/findings/fixText.ts';
import { openingOf } from '../../scenarios/check/summary/opening.ts';
import type { CheckRow } from '../../scenarios/check/table.ts';
import type { DeploymentFile } from '../../sim/index.ts';
import { renderMessage } from '../../sim/base/text/phrase.ts';
import { checkDeployment } from '../support/inProcess.ts';
import { type Settings, anySettings, composeFile, sampled } from './deployments.ts';
import { fewerInCi } from '../support/tiers.ts';

const tableOf = async (file: DeploymentFile, options: NodeCheckOptions = {}) =>
  (await checkDeployment([file], { findings: false, variables: { REDIS_PASSWORD: 'example' }, ...options })).report;

/** Returns a row's data loss and downtime in milliseconds. Unbounded values become large numbers. */
const harmsOf = ({ outcome: { data, downtime } }: CheckRow): number[] => {
  if (!data.measured || !downtime.measured) return [Number.NaN, Number.NaN];
  const unbounded = { dataset: 4e6, shard: 3e6 }[data.value.extent as string] ?? 2e6;
  return [
    data.value.extent === 'none' ? 0 : (data.value.rpoMs ?? unbounded),
    'totalMs' in downtime.value ? downtime.value.totalMs : downtime.value.recovery === 'never' ? 4e6 : 2e6,
  ];
};

const isWorse = (before: CheckRow, after: CheckRow): boolean =>
  harmsOf(after).some((harm, index) => harm > 1.2 * (harmsOf(before)[index] ?? 0) + 2500);

/**
 * Returns the finding ID and the expected fix for each defect in the settings. Adding a replica is a manual fix,
 * because a Compose service of this image cannot be copied.
 */
const plantedIn = ({
  kind,
  persistence,
  hasVolumes,
  restart,
  replicas,
  needsReplica,
}: Settings): [string, RegExp][] => {
  const all: [boolean, string, RegExp][] = [
    [persistence === 'none', 'restarts-empty', /^Fix: .*appendonly yes/],
    [!hasVolumes, 'no-volume', /^Fix: mount a volume/],
    [restart === 'no', 'no-restart-policy', /^Fix: set restart: unless-stopped/],
    [kind === 'sentinel' && !needsReplica && replicas === 2, 'min-replicas-unset', /^Fix: set min-replicas-to-write 1/],
    [
      kind === 'sentinel' && !needsReplica && replicas === 1,
      'min-replicas-unset',
      /^Fix: set min-replicas-to-write 1; also run 2 replicas.* \(by hand\)/,
    ],
    [
      kind !== 'cluster' && needsReplica === true && replicas === 1,
      'min-replicas-needs-every-replica',
      /^Fix: run 2 replicas.* \(by hand\)/,
    ],
  ];
  return all.flatMap(([isPlanted, id, says]) => (isPlanted ? [[id, says]] : []));
};

const holds = async (settings: Settings): Promise<void> => {
  const file = composeFile(settings);
  const result = await checkDeployment([file]);
  const { findings, report } = result;
  const usable = findings.filter(({ mend }) => mend?.decision !== undefined && mend.decision.kind !== 'rejected');
  for (const [id, says] of plantedIn(settings))
    expect(
      renderMessage(briefFixText(findings.find((one) => one.id === id) ?? expect.fail(`no finding ${id}`))),
    ).toMatch(says);
  for (const { mend } of findings) expect(mend === null || mend.decision !== undefined).toBe(true);

  const sentence = openingOf({ ...result, wasSearched: true }).find(({ topic }) => topic === 'change')?.text ?? '';
  const first = usable.find(({ id }) => sentence.includes(`[${id}]`));
  if (plantedIn(settings).length > 0) expect(sentence).toMatch(/^Change first: /);
  if (first === undefined || first.mend?.isManual) return;
  const text = applyPatch(file.text, first.mend?.diff ?? '') || expect.fail('the diff does not apply');
  const fixed = { ...file, text };
  const after = await tableOf(fixed);
  expect(after.unserved).toBeUndefined();
  for (const row of after.faults.filter(({ sameAs, cell }) => sameAs === undefined && !sentence.includes(cell))) {
    const before = report.faults.find(({ cell }) => cell === row.cell);
    if (before === undefined || !isWorse(before, row)) continue;
    // The row may look worse only because it ran more seeds, so compare again with the same number.
    const same = await tableOf(file, { only: row.cell, seeds: Math.max(row.runs, before.runs) });
    const matched = same.faults.find(({ cell }) => cell === row.cell) ?? before;
    expect(isWorse(matched, row), `${row.cell}: ${harmsOf(matched)} to ${harmsOf(row)}, but: ${sentence}`).toBe(false);
  }
};

test.each(['standalone', ...fewerInCi(['replication', 'sentinel', 'cluster'] as const)] as const)(
  'each defect of a %s deployment gets a fix, and the first fix has no unreported drawback',
  (kind) =>
    fc.assert(fc.property(anySettings(kind), holds), {
      ...sampled(`decisions ${kind}`, kind === 'cluster' ? 3 : 8, 1),
    }),
  3_600_000,
);

const SOUND = { kind: 'sentinel', persistence: 'everysec', hasVolumes: true, restart: 'always', replicas: 1 } as const;

test(
  'no-restart-policy is reported with its fix when only the sentinels lack a restart policy',
  { timeout: 900_000 },
  async () => {
    const compose = parse(composeFile(SOUND).text);
    for (const service of Object.values<{ restart?: string }>(compose.services))
      if (JSON.stringify(service).includes('sentinel')) delete service.restart;
    const file = { file: 'compose.yaml', text: stringify(compose) };
    const { findings } = await checkDeployment([file], { only: 'docker-host' });
    const finding = findings.find(({ id }) => id === 'no-restart-policy') ?? expect.fail('no finding');
    expect(renderMessage(briefFixText(finding))).toMatch(/^Fix: set restart: unless-stopped/);
  },
);

test('an unfinished check does not mark an untested fix as the first change to make', async () => {
  const { topology, report } = await checkDeployment([composeFile(SOUND)], {
    only: 'with-clients',
    seeds: 1,
    findings: false,
  });
  const suspect = suspectsOf(topology).find(({ id }) => id === 'min-replicas-unset') ?? expect.fail('no suspect');
  const proof = await runFaultCase(suspect.proof.scenario, 1);
  const finding = { ...(findingOf(suspect, [proof]) ?? expect.fail('no finding')), mend: null };
  expect(renderMessage(briefFixText(finding))).toMatch(/^Suggestion: set min-replicas-to-write 1; also run 2 replicas/);
  const tools = {
    table: { report: () => report, cells: [] } as unknown as FaultTable,
    tableOf: async () => null,
    asked: undefined,
    accepted: [],
  };
  const firstIn = async (unfinished: string[]) =>
    (
      await decideFixes(
        { findings: [finding], fixes: [], shown: [], covered: [], inherent: [], untested: [], unfinished },
        tools,
      )
    ).findings[0]?.first;
  expect([await firstIn([]), await firstIn(['no-volume'])]).toEqual([{}, undefined]);
});
