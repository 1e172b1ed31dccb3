/**
 * Proves what looks wrong with a deployment, mends a copy of its files, and proves that the mended ones show it no
 * more.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import type { DeploymentFile } from '../../../sim/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../sim/topology/topology.ts';
import { phrasesOf } from '../../../sim/importers/warnings.ts';
import type { CellOutcome } from '../cellRun.ts';
import type { Finding, Proof } from './finding.ts';
import { type Suspect, findingOf, suspectsOf, verified } from './findingRules.ts';
import { editFiles, editsOf, placementText } from '../../../sim/importers/fix/editFiles.ts';
import { type Mend, describeMend } from '../../../sim/importers/fix/mend.ts';

/** A deployment as described by its files. `place` is the text of the placement file, or `null` if there is none. */
export interface Deployment {
  readonly files: readonly DeploymentFile[];
  readonly place: string | null;
}

export interface FindingsTools {
  /** Runs every scenario over so many seeds; over fewer, or none, if time runs out. */
  readonly run: (proofs: readonly Proof[], seeds: number) => Promise<readonly (readonly CellOutcome[])[]>;
  /** Throws `ScenarioError` if the input is invalid. */
  readonly load: (deployment: Deployment) => Topology;
}

export interface Found {
  readonly findings: readonly Finding[];
  /** The deployment with all verified mends in it; null where there is none. */
  readonly mended: Deployment | null;
  /** Rules whose runs were not all made. */
  readonly unfinished: readonly string[];
}

/** Of each proof. */
const PROOF_SEEDS = 5;

interface Mending {
  readonly suspect: Suspect;
  readonly finding: Omit<Finding, 'mend'>;
  readonly mend: Mend | null;
  readonly deployment: Deployment | null;
  readonly proof: Proof | null;
}

/** One mend may bring up the next: sentinels that were added have settings of their own. */
const ROUNDS_MAX = 3;

/** What is wrong, what mends it, and what is still wrong when that is mended; each finding is reported once. */
export const findFindings = async (deployment: Deployment, tools: FindingsTools): Promise<Found> => {
  let found = await oneRound(deployment, tools);
  for (let round = 1; round < ROUNDS_MAX && found.mended !== null; round++) {
    const next = await oneRound(found.mended, tools);
    const fresh = next.findings.filter(({ id }) => found.findings.every((known) => known.id !== id));
    const unfinished = [...new Set([...found.unfinished, ...next.unfinished])];
    if (fresh.length === 0) return { ...found, unfinished };
    found = {
      unfinished,
      findings: [...found.findings, ...fresh.map((finding) => ({ ...finding, afterMends: true as const }))],
      mended: next.mended ?? found.mended,
    };
  }
  return found;
};

const oneRound = async (deployment: Deployment, tools: FindingsTools): Promise<Found> => {
  const suspects = suspectsOf(tools.load(deployment));
  const shown = await tools.run(
    suspects.map(({ proof }) => proof),
    PROOF_SEEDS,
  );
  const mendings = suspects.flatMap((suspect, index): readonly Mending[] => {
    const finding = findingOf(suspect, shown[index] ?? []);
    return finding === null ? [] : [mendingOf(suspect, finding, deployment, tools)];
  });
  const tried = mendings.filter(({ proof }) => proof !== null);
  const again = await tools.run(
    tried.flatMap(({ proof }) => (proof === null ? [] : [proof])),
    PROOF_SEEDS,
  );
  const findings = mendings.map((mending): Finding => {
    const outcomes = again[tried.indexOf(mending)];
    if (mending.mend === null || mending.deployment === null || outcomes === undefined || outcomes.length < PROOF_SEEDS)
      return { ...mending.finding, mend: null };
    const change = describeMend(mending.mend);
    const { verified: isVerified, evidence } = verified(mending.suspect, outcomes);
    return {
      ...mending.finding,
      phrases: { ...mending.finding.phrases, ...phrasesOf([change, evidence]) },
      mend: {
        change: String(change),
        edits: changesOf(deployment, mending.deployment),
        verified: isVerified,
        evidence: String(evidence),
      },
    };
  });
  const good = mendings.filter((_, index) => findings[index]?.mend?.verified === true);
  const isShort =
    (runs: readonly (readonly CellOutcome[])[]) =>
    (_: unknown, index: number): boolean =>
      (runs[index]?.length ?? 0) < PROOF_SEEDS;
  const unfinished = [
    ...new Set(
      [...suspects.filter(isShort(shown)), ...tried.filter(isShort(again)).map(({ suspect }) => suspect)].map(
        ({ id }) => id,
      ),
    ),
  ];
  return { unfinished, findings, mended: good.length === 0 ? null : withAll(deployment, good, tools) };
};

const mendingOf = (
  suspect: Suspect,
  finding: Mending['finding'],
  deployment: Deployment,
  { load }: FindingsTools,
): Mending => {
  const { mend, proof } = suspect.suspicion;
  const mended = mend === null ? null : withMend(deployment, mend);
  if (mended === null) return { suspect, finding, mend, deployment: null, proof: null };
  try {
    return { suspect, finding, mend, deployment: mended, proof: proof(load(mended)) };
  } catch (error) {
    // A mend that these files cannot carry is none.
    if (error instanceof ScenarioError) return { suspect, finding, mend, deployment: null, proof: null };
    throw error;
  }
};

const withMend = ({ files, place }: Deployment, mend: Mend): Deployment | null => {
  if (mend.kind === 'place') return { files, place: placementText(mend) };
  const edited = editFiles(files, mend);
  return edited === null ? null : { files: edited, place };
};

/** The mends behind one another; one that does not go with those before it is left out. */
const withAll = (deployment: Deployment, mendings: readonly Mending[], { load }: FindingsTools): Deployment =>
  mendings.reduce((mended, { mend }) => {
    const next = mend === null ? null : withMend(mended, mend);
    if (next === null) return mended;
    try {
      load(next);
      return next;
    } catch (error) {
      if (error instanceof ScenarioError) return mended;
      throw error;
    }
  }, deployment);

const PLACE_FILE = 'placement file';

const changesOf = (before: Deployment, after: Deployment): NonNullable<Finding['mend']>['edits'] => [
  ...editsOf(before.files, after.files),
  ...(after.place === null || after.place === before.place
    ? []
    : editsOf([{ file: PLACE_FILE, text: before.place ?? '' }], [{ file: PLACE_FILE, text: after.place }])),
];
