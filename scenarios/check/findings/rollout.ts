/**
 * Finds out how a fix can be applied to the running deployment: directly, by a procedure, or only with a migration.
 *
 * Always holds: a way is called safe only if, in every run of it, it is completed, no acknowledged write is lost, the
 * old clients are served afterwards, and all replicas are in sync again.
 */
import { type Sentence, said } from '../../../engine/core/said.ts';
import type { DeploymentFile } from '../../../sim/importers/deployment/importDeployment.ts';
import { type Mend, PASSWORD_SECRET, PASSWORD_VARIABLE } from '../../../sim/importers/fix/mend.ts';
import { passwordlessClients } from '../../../sim/importers/fix/passwordlessClients.ts';
import { isManifest } from '../../../sim/importers/kubernetes/manifests.ts';
import { phrasesOf } from '../../../sim/importers/warnings.ts';
import { described, duration, extentPhrase } from '../../../sim/text/wording.ts';
import type { Topology } from '../../../sim/topology/topology.ts';
import type { CellOutcome } from '../cellRun.ts';
import { type Runs, isComplete } from '../runs.ts';
import { type Change, changeOf, isPod } from './change.ts';
import type { Rollout } from './finding.ts';
import {
  type Platform,
  type Procedure,
  directly,
  namesOf,
  preparations,
  proceduresOf,
  rolloutScenario,
} from './procedures.ts';
import { isDown } from './proofs.ts';
import { inWords } from '../../../sim/text/phrase.ts';

/** A change to be rolled out. */
export interface Release {
  readonly files: readonly DeploymentFile[];
  readonly before: Topology;
  readonly after: Topology;
  readonly mends: readonly Mend[];
}

/** Runs that a procedure must pass. */
const SEEDS = 2;

interface Attempt {
  readonly release: Release;
  readonly change: Change;
  readonly platform: Platform;
  /** The procedures that are still to be tried. */
  readonly untried: Procedure[];
  /** What applying the change directly does; null if that is harmless, or not known yet. */
  hazard: Sentence | null;
  isFirst: boolean;
  /** What went wrong at the declared size, if the attempt is being repeated without it. */
  harmAtSize?: Sentence;
  /** Undefined while it is open; null if time ran out. */
  result?: Rollout | null;
}

/** The rollout of each release; null if its runs could not all be made. */
export const findRollouts = async (releases: readonly Release[], runs: Runs): Promise<readonly (Rollout | null)[]> => {
  const attempts = releases.map(attemptOf);
  for (;;) {
    const open = attempts.filter(({ result }) => result === undefined);
    if (open.length === 0) return attempts.map(({ result }) => result ?? null);
    const samples = await runs.sample(
      open.map(({ change, untried: [procedure = []] }) => ({
        scenario: rolloutScenario(change, procedure),
        seeds: (outcomes) => (outcomes.length > 0 && outcomes.every((run) => harmOf(run) === null) ? SEEDS : 1),
      })),
      'findings',
    );
    for (const [index, attempt] of open.entries()) {
      const sample = samples[index];
      if (sample === undefined || !isComplete(sample)) attempt.result = null;
      else advance(attempt, sample.outcomes);
    }
  }
};

const attemptOf = (release: Release): Attempt => {
  const { before, after, mends } = release;
  const change = changeOf(before, after);
  const platform = platformOf(release);
  const direct = directly(change, platform);
  const attempt = { release, change, platform, hazard: null, isFirst: true };
  const untried = [[direct], ...proceduresOf(change, platform, mends)];
  if (direct.entries.length > 0) return { ...attempt, untried };
  const apply = platform === 'kubectl' ? said`Run kubectl apply.` : direct.text;
  return { ...attempt, untried, result: rolloutOf('direct', [apply], null, said`no server restarts`, 0) };
};

/** Takes the outcomes of the first untried procedure. */
const advance = (attempt: Attempt, outcomes: readonly CellOutcome[]): void => {
  const { release, change, untried, isFirst } = attempt;
  const procedure = untried.shift() ?? [];
  const harm = outcomes.map(harmOf).find((one) => one !== null) ?? null;
  attempt.isFirst = false;
  if (isFirst) attempt.hazard = harm;
  const { hazard } = attempt;
  // A run can pass without them: its replicas sync in no time, and it does not ask whether the change took effect.
  const mustPrepare = isFirst && preparations(change, release.mends).length > 0;
  if (harm === null && !mustPrepare) {
    const steps = procedure.map(({ text }) => text);
    const { harmAtSize } = attempt;
    if (harmAtSize !== undefined)
      steps.unshift(
        said`Choose a time with few writes. These steps passed only with a tiny dataset; at the declared size, ${harmAtSize}.`,
      );
    const safety = isFirst && harmAtSize === undefined ? 'direct' : 'steps';
    attempt.result = rolloutOf(safety, steps, hazard ?? harmAtSize ?? null, evidenceOf(outcomes), outcomes.length);
  } else if (harm !== null && untried.length === 0 && release.before.size !== undefined && !needsNewClients(attempt)) {
    // A problem of the size, which may be the one to fix, is no reason to migrate the data.
    const [{ size: _before, ...before }, { size: _after, ...after }] = [release.before, release.after];
    Object.assign(attempt, attemptOf({ ...release, before, after }), { harmAtSize: harm });
  } else if (untried.length === 0 || (harm !== null && needsNewClients(attempt))) {
    attempt.result = rolloutOf('migration', migrationOf(attempt), hazard, harm ?? '', outcomes.length);
  }
};

/** Null if the run shows none. */
const harmOf = (run: CellOutcome): Sentence | null => {
  const { data, redundancy } = run.outcome;
  if (isDown(run)) return said`existing clients can no longer write`;
  if (!data.measured || run.lost > 0) return said`acknowledged writes are lost: ${described(data, extentPhrase)}`;
  if (run.isPlanOpen === true) return said`the rollout does not finish`;
  return redundancy.measured && redundancy.value.state === 'degraded' ? said`replicas stay out of sync` : null;
};

const evidenceOf = (outcomes: readonly CellOutcome[]): Sentence =>
  said`no write lost, ${duration(Math.max(...outcomes.map(({ writeOutageMs }) => writeOutageMs)))} of downtime`;

const rolloutOf = (
  safety: Rollout['safety'],
  steps: readonly Sentence[],
  hazard: Sentence | null,
  evidence: Sentence,
  runs: number,
): Rollout => ({
  safety,
  hazard: hazard === null ? null : inWords(hazard),
  steps: steps.map((step) => inWords(step)),
  evidence: inWords(evidence),
  runs,
  phrases: phrasesOf([...steps, hazard ?? '', evidence]),
});

const platformOf = ({ files, before }: Release): Platform => {
  if (before.processes.some((process) => isPod(before, process))) return files.some(isManifest) ? 'kubectl' : 'helm';
  return before.processes.some(({ isContainer }) => isContainer === true) ? 'compose' : 'manual';
};

const setsPassword = ({ mends }: Release): boolean => mends.some(({ kind }) => kind === 'password');

/** No order of restarts helps clients that lack a password, or whose servers are gone. */
const needsNewClients = ({ release, change }: Attempt): boolean => setsPassword(release) || change.removed.length > 0;

/** What the migration has to do. It is advice: none of it was run. */
const migrationOf = (attempt: Attempt): readonly Sentence[] => {
  const { release, change, platform } = attempt;
  const dataOf = (processes: Change['added']): string => namesOf(processes.filter(({ kind }) => kind === 'redis'));
  const places = passwordlessClients(release.files, release.before);
  const password = [
    {
      compose: said`Choose a password, and set ${PASSWORD_VARIABLE} to it in the environment or in .env.`,
      helm: said`Choose a password, and store it in the Secret ${PASSWORD_SECRET} under the key that the chart expects.`,
      kubectl: said`Choose a password, and put it in place of the placeholder or in the Secret that the change names.`,
      manual: said`Choose a password, and put it in place of the placeholder.`,
    }[platform],
    said`Give it to every client first, with the user name default: a server without a password accepts that login.`,
    ...(places.length === 0 ? [] : [said`Check these lines, which connect without a password: ${places.join(', ')}.`]),
  ];
  const moved = [
    said`${dataOf(change.removed)} and their Services are removed. ${dataOf(change.added)} start with new, empty volumes, whose size and persistence are configured separately.`,
    said`Install the changed files as a second release, copy the data to it, and switch the clients to its sentinels.`,
  ];
  const losesData = change.changed.some(({ kind, persistentData }) => kind === 'redis' && !persistentData);
  const copied = said`Stop the clients and copy the data out of the servers. Apply the change, and restore the data before the clients start.`;
  const enablesAof = release.mends.some(({ kind }) => kind === 'appendOnly');
  const restored = enablesAof
    ? [
        copied,
        said`Restore with commands, such as RESTORE or MIGRATE: a server that starts with appendonly yes ignores dump.rdb.`,
      ]
    : [copied];
  return [
    ...(setsPassword(release) ? password : []),
    ...(change.removed.length > 0 ? moved : losesData || !setsPassword(release) ? restored : []),
  ];
};
