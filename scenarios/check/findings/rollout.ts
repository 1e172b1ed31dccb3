/**
 * Finds out how a fix can be applied to the running deployment: directly, by a procedure, or only with a migration.
 *
 * Invariant: a procedure is declared safe only after as many seeds as `--require` would need for a pass. In every run
 * it must complete, lose no acknowledged write, serve the old clients afterwards, and leave all replicas in sync. It
 * never replaces servers in a way that the check's other runs have shown to lose data.
 */
import { type Sentence, said } from '../../../engine/core/said.ts';
import type { DeploymentFile } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { type Fix, PASSWORD_SECRET, PASSWORD_VARIABLE } from '../../../sim/inputs/importers/fix/fix.ts';
import { passwordlessClients } from '../../../sim/inputs/importers/fix/passwordlessClients.ts';
import { type DataLoss, measured } from '../../../sim/model/results/outcome.ts';
import { compareSeverity, lossSeverity } from '../../../sim/analysis/outcome/severity.ts';
import { phrasesOf, renderMessage } from '../../../sim/base/text/phrase.ts';
import { duration, listPhrase } from '../../../sim/base/text/formatValues.ts';
import { extentPhrase } from '../../../sim/model/results/outcomeText.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import type { CaseOutcome } from '../caseRun.ts';
import { isMaintenance, singleFailures } from '../failures.ts';
import type { Seeds } from '../faultTable.ts';
import { type RaceSample, type VariedOutcome, countsForDowntime, lossRunsOf, sampleRaces } from '../races.ts';
import { assuming } from '../variants.ts';
import { type Runs, isComplete } from '../runs.ts';
import { seedsNeeded } from '../seedsNeeded.ts';
import { type DeploymentChange, changeOf } from './deploymentChange.ts';
import type { Rollout } from './finding.ts';
import { type Platform, namesOf } from './platform.ts';
import { DIRECTLY, preparations, proceduresOf, savesFirst } from './procedures.ts';
import { isDown } from './proofs.ts';
import { type Procedure, instructionOf, rolloutScenario, touchesServers } from './steps.ts';
import { isOlderThan } from '../../../sim/inputs/importers/versionNotes.ts';
import { isPod, primariesOf, primaryOf, runningNodesOf, sentinelsOf } from '../../../sim/inputs/importers/roles.ts';

/** A change to be rolled out. */
export interface Release {
  readonly files: readonly DeploymentFile[];
  readonly before: Topology;
  readonly after: Topology;
  readonly fixes: readonly Fix[];
  /** Set if one of the fixes is known to need a migration of the data on its own. */
  readonly movesData?: boolean;
}

/** A loss that the report shows, in its table or in a finding, and the name of its fault. */
export interface ShownLoss {
  readonly fault: string;
  readonly loss: DataLoss;
}

export interface RolloutTools {
  readonly runs: Runs;
  /** The number of seeds for a rollout, which is the same as for a single fault. */
  readonly seeds: Seeds;
  readonly platform: Platform;
  readonly shown: readonly ShownLoss[];
}

interface Attempt {
  readonly release: Release;
  readonly change: DeploymentChange;
  readonly platform: Platform;
  /**
   * The data losses that the check's other runs showed when they replaced the servers that this change affects, the
   * worst first.
   */
  readonly shown: readonly DataLoss[];
  /** The procedures that are still to be tried. */
  untried: readonly Procedure[];
  /** The damage that deploying the change directly does, or null if it is harmless or not yet known. */
  hazard: Sentence | null;
  /** What went wrong in the rollout at the declared dataset size. Set when it is being retried with a tiny dataset. */
  harmAtSize?: Sentence;
  /** The resulting rollout. Undefined while the search is in progress, and null if time ran out. */
  result?: Rollout | null;
}

/** Finds a rollout for each change. An element is null if its runs could not all be completed. */
export const findRollouts = async (
  releases: readonly Release[],
  tools: RolloutTools,
): Promise<readonly (Rollout | null)[]> => {
  const { max, isExact } = tools.seeds;
  const isDecided = (outcomes: readonly CaseOutcome[]): boolean => outcomes.some((run) => harmOf(run) !== null);
  const seeds = (outcomes: readonly CaseOutcome[]): number => {
    if (outcomes.length === 0 || isDecided(outcomes)) return 1;
    return isExact ? max : seedsNeeded(outcomes, { max, disturbs: true, certifies: true });
  };
  const attempts = releases.map((release) => attemptOf(release, tools));
  for (;;) {
    const open = attempts.filter(({ result }) => result === undefined);
    if (open.length === 0)
      return attempts.map(({ result, change }) =>
        result ? withConditions(withRemovals(result, change), change) : null,
      );
    const samples = await sampleRaces(
      tools.runs,
      open.map(({ change, untried: [procedure = []] }) => ({
        scenario: rolloutScenario(change, procedure),
        seeds,
        isExact,
        isDecided,
      })),
      'findings',
    );
    for (const [index, attempt] of open.entries()) {
      const sample = samples[index];
      if (sample === undefined || !isComplete(sample)) attempt.result = null;
      else advance(attempt, sample, tools);
    }
  }
};

const attemptOf = (release: Release, { platform, shown: all }: RolloutTools): Attempt => {
  const change = changeOf(release.before, release.after);
  const replacing = singleFailures(release.before)
    .filter(({ failures }) =>
      failures.every(
        (failure) =>
          isMaintenance(failure) && change.changed.some(({ name }) => failure.component.processes.includes(name)),
      ),
    )
    .map(({ name }) => name);
  const shown = all
    .filter(({ fault }) => replacing.includes(fault))
    .map(({ loss }) => loss)
    .sort(worstFirst);
  const attempt: Attempt = { release, change, platform, shown, untried: [[DIRECTLY]], hazard: null };
  const [worst] = shown;
  if (!touchesServers(change))
    attempt.result = rolloutOf('direct', [platform.deploy([], false)], null, said`no server restarts`, 0);
  else if (platform.kind === 'swarm') attempt.result = onSwarm(attempt, worst);
  return attempt;
};

/**
 * Switches to the other procedures when a direct deployment is ruled out. `hazard` is the damage that it would do, or
 * null if it is ruled out only because the change needs preparatory steps.
 */
const fallBack = (attempt: Attempt, hazard: Sentence | null): void => {
  const { change, release, shown } = attempt;
  // Stopping the writers prevents the loss of recent writes. Only the AOF or SAVE prevents a loss at restart.
  const isCovered = (procedure: Procedure, { extent }: DataLoss): boolean =>
    extent === 'recent' || extent === 'isolated'
      ? procedure.some(({ kind }) => kind === 'stopWriters')
      : release.fixes.some(({ kind }) => kind === 'appendOnly') || (extent === 'snapshot' && savesFirst(change));
  attempt.hazard = hazard;
  attempt.untried = proceduresOf(change, release.fixes, hazard).filter(
    (procedure) => !procedure.includes(DIRECTLY) || shown.every((loss) => isCovered(procedure, loss)),
  );
  if (hazard !== null && (attempt.untried.length === 0 || needsNewClients(attempt)))
    attempt.result = rolloutOf('migration', migrationOf(attempt), hazard, hazard, 0);
};

/** Evaluates the runs of the attempt's current procedure, and either concludes or moves to the next procedure. */
const advance = (attempt: Attempt, sample: RaceSample, tools: RolloutTools): void => {
  const { release, change, platform, harmAtSize } = attempt;
  const [procedure = [], ...others] = attempt.untried;
  const isDirect = procedure.length === 1 && procedure[0] === DIRECTLY;
  const all = lossRunsOf(sample);
  const [own] = all.flatMap((run) => [harmOf(run) ?? []].flat().map((one) => assuming(one, run.variant)));
  const harm = (isDirect ? worstHarm(attempt, all, own) : own) ?? null;
  const runs = sample.outcomes.length + (sample.race?.runs ?? 0);
  attempt.untried = others;
  // Reject a plain deployment if the change needs preparatory steps, even if its run passed. The run can miss the need
  // for them: its syncs are instant, and it does not check that the change took effect.
  if (isDirect && (harm !== null || preparations(change, release.fixes).length > 0)) {
    fallBack(attempt, harm);
    if (attempt.result) attempt.result = { ...attempt.result, runs };
  } else if (harm === null) {
    const steps = procedure.map((step) => instructionOf(step, change, platform));
    if (harmAtSize !== undefined)
      steps.unshift(
        said`Choose a time with few writes. These steps passed only with a tiny dataset; at the declared size, ${harmAtSize}.`,
      );
    const safety = isDirect && harmAtSize === undefined ? 'direct' : 'steps';
    const evidence = evidenceOf(change, procedure, all.filter(countsForDowntime));
    attempt.result = rolloutOf(safety, steps, attempt.hazard ?? harmAtSize ?? null, evidence, runs);
  } else if (others.length === 0 && release.before.size !== undefined && !needsNewClients(attempt)) {
    // All procedures failed at the declared dataset size, so retry with a tiny dataset. They may have failed from the
    // very problem that this change fixes, such as a sync that never completes. That is no reason to advise a
    // migration.
    const [{ size: _before, ...before }, { size: _after, ...after }] = [release.before, release.after];
    Object.assign(attempt, attemptOf({ ...release, before, after }, tools), { harmAtSize: harm });
  } else if (others.length === 0 || needsNewClients(attempt)) {
    attempt.result = rolloutOf('migration', migrationOf(attempt), attempt.hazard, harm, runs);
  }
};

/** Returns an unsimulated rollout for Docker Swarm, whose service updates (`update_config`) are not modelled. */
const onSwarm = (attempt: Attempt, shown: DataLoss | undefined): Rollout => {
  const { change, release, platform } = attempt;
  const steps =
    shown !== undefined || needsNewClients(attempt)
      ? migrationOf(attempt)
      : [...preparations(change, release.fixes), DIRECTLY].map((step) => instructionOf(step, change, platform));
  const hazard = shown === undefined ? null : lostWrites(shown);
  const why = said`the way in which a swarm updates its services is not modelled`;
  const rollout = rolloutOf('migration', steps, hazard, why, 0);
  return { ...rollout, isSimulated: false };
};

const lostWrites = (loss: DataLoss): Sentence => said`acknowledged writes are lost: ${extentPhrase(loss)}`;

const worstFirst = (left: DataLoss, right: DataLoss): number =>
  compareSeverity(lossSeverity(measured(right)), lossSeverity(measured(left)));

const isUnstored = ({ changed }: DeploymentChange): boolean =>
  changed.some(({ kind, persistentData }) => kind === 'redis' && !persistentData);

const LOCKED_OUT = said`existing clients can no longer write`;

/**
 * Describes the worst that a plain deployment does, in its `runs` or in those of the check that replaced the same
 * servers. `first` is the harm of the first run that had one. A run that locks its clients out cannot measure its loss.
 */
const worstHarm = (
  { shown, change }: Attempt,
  runs: readonly VariedOutcome[],
  first: Sentence | undefined,
): Sentence | undefined => {
  const own = runs.flatMap(({ outcome: { data }, lost, variant }) =>
    data.measured && lost > 0 ? { loss: data.value, variant } : [],
  );
  const [worst] = [...shown.map((loss) => ({ loss, variant: undefined })), ...own].sort((left, right) =>
    worstFirst(left.loss, right.loss),
  );
  const isLockedOut = runs.some((run) => countsForDowntime(run) && isDown(run));
  if (worst === undefined)
    return isLockedOut && isUnstored(change) && runs.some(({ outcome }) => !outcome.data.measured)
      ? said`${said`the data is lost, since it is not on a volume`}, and ${LOCKED_OUT}`
      : first;
  const loss = assuming(lostWrites(worst.loss), worst.variant);
  return isLockedOut ? said`${loss}, and ${LOCKED_OUT}` : loss;
};

/** Describes what went wrong in a rollout run, or returns null if nothing did. */
const harmOf = (run: VariedOutcome): Sentence | null => {
  const { data, redundancy } = run.outcome;
  if (data.measured && run.lost > 0) return lostWrites(data.value);
  if (countsForDowntime(run) && isDown(run)) return LOCKED_OUT;
  if (!data.measured) return said`data loss cannot be ruled out: ${data.reason.phrase}`;
  if (run.isPlanOpen === true) return said`the rollout does not finish`;
  return redundancy.measured && redundancy.value.state === 'degraded' ? said`replicas stay out of sync` : null;
};

/**
 * Summarises the runs of a safe rollout. It mentions if a primary may end as a replica, because the deployment's files
 * and the check's other runs assume the initial roles.
 */
const evidenceOf = ({ before }: DeploymentChange, procedure: Procedure, outcomes: readonly CaseOutcome[]): Sentence => {
  const longest = (of: (run: CaseOutcome) => number): number => Math.max(...outcomes.map(of));
  const [usualMs, waitingMs] = [longest((run) => run.writeOutageMs), longest((run) => run.waitingOutageMs ?? 0)];
  const usual = said`no write lost, ${duration(usualMs)} of downtime`;
  const result = procedure.some(({ kind }) => kind === 'stopWriters')
    ? said`no write lost while the writers are stopped`
    : waitingMs > usualMs
      ? said`${usual} (${duration(waitingMs)} for a client without a timeout)`
      : usual;
  const former = primariesOf(before)
    .map(({ name }) => name)
    .filter((name) => outcomes.some(({ primaries }) => !primaries.includes(name)));
  const hasFailedOver = outcomes.some(({ switches }) => switches > 0);
  return former.length === 0 || !hasFailedOver ? result : said`${result}; ${listPhrase(former)} may end as a replica`;
};

const rolloutOf = (
  safety: Rollout['safety'],
  steps: readonly Sentence[],
  hazard: Sentence | null,
  evidence: Sentence,
  runs: number,
): Rollout => ({
  safety,
  hazard: hazard === null ? null : renderMessage(hazard),
  steps: steps.map((step) => renderMessage(step)),
  evidence: renderMessage(evidence),
  runs,
  phrases: phrasesOf([...steps, hazard ?? '', evidence]),
});

/** Whether a deployment runs the set-up containers again. Only a Compose command can leave them out. */
const repeatsSetUp = (topology: Topology): boolean => topology.processes.some((process) => isPod(topology, process));

/** Puts the removal of each erasing command before the steps, if they would otherwise send that command. */
const withRemovals = (rollout: Rollout, { before }: DeploymentChange): Rollout => {
  const removals = (repeatsSetUp(before) ? (before.erasures ?? []) : []).map(
    ({ by, command }) =>
      said`Remove ${command} from ${by}. Otherwise the deployment runs it again, and erases the data.`,
  );
  if (removals.length === 0) return rollout;
  return {
    ...rollout,
    safety: rollout.safety === 'direct' ? 'steps' : rollout.safety,
    steps: [...removals.map((removal) => renderMessage(removal)), ...rollout.steps],
    phrases: { ...rollout.phrases, ...phrasesOf(removals) },
  };
};

const withConditions = (rollout: Rollout, { before, changed }: DeploymentChange): Rollout => {
  const primary = primaryOf(before);
  const resetsRoles =
    primary !== null && sentinelsOf(before).length > 0 && !isPod(before, primary) && changed.includes(primary);
  const conditions = [
    ...(repeatsSetUp(before) ? [] : (before.erasures ?? [])).map(
      ({ by, command }) => said`This assumes that ${by} does not run again: its ${command} would erase the data.`,
    ),
    ...(resetsRoles && rollout.safety !== 'migration'
      ? [
          said`This assumes that ROLE shows ${primary.name} as the primary. If it does not, fail over to it first: a restart with the roles in the files can discard the newer data.`,
        ]
      : []),
    ...(isOlderThan('6.2', before)
      ? [
          said`Your image is older than the simulated Redis 6.2, and may lack a command or a directive: try this on a copy first.`,
        ]
      : []),
  ];
  if (conditions.length === 0) return rollout;
  return {
    ...rollout,
    conditions: conditions.map((condition) => renderMessage(condition)),
    phrases: { ...rollout.phrases, ...phrasesOf(conditions) },
  };
};

const setsPassword = ({ fixes }: Release): boolean => fixes.some(({ kind }) => kind === 'password');

/** Whether clients must be reconfigured, because the change sets a password or removes their servers. */
const needsNewClients = ({ release, change }: Attempt): boolean => setsPassword(release) || change.removed.length > 0;

/** Returns the steps of a migration. They are advice and are not simulated. */
const migrationOf = (attempt: Attempt): readonly Sentence[] => {
  const { release, change, platform } = attempt;
  const dataOf = (processes: DeploymentChange['added']): string =>
    namesOf(processes.filter(({ kind }) => kind === 'redis'));
  const places = passwordlessClients(release.files, release.before);
  const password = [
    {
      compose: said`Choose a password, and set ${PASSWORD_VARIABLE} to it in the environment or in .env.`,
      swarm: said`Choose a password, and set ${PASSWORD_VARIABLE} to it in the environment.`,
      helm: said`Choose a password, and store it in the Secret ${PASSWORD_SECRET} under the key that the chart expects.`,
      kubectl: said`Choose a password, and put it in place of the placeholder or in the Secret that the change names.`,
      manual: said`Choose a password, and put it in place of the placeholder.`,
    }[platform.kind],
    isOlderThan('6.0', release.before)
      ? said`Give it to every client at the same time as to the servers: before Redis 6, a server without a password rejects AUTH.`
      : said`Give it to every client first, with the user name default: a server without a password accepts that login.`,
    ...(places.length === 0 ? [] : [said`Check these lines, which connect without a password: ${places.join(', ')}.`]),
  ];
  const moved = [
    said`${dataOf(change.removed)} and their Services are removed. ${dataOf(change.added)} start with new, empty volumes, whose size and persistence are configured separately.`,
    said`Install the changed files as a second release, copy the data to it, and switch the clients to its sentinels.`,
  ];
  const losesData = isUnstored(change) || release.movesData === true;
  const deploy = instructionOf(DIRECTLY, change, platform);
  const restored = [
    said`Stop the clients, and copy the data out of the servers.`,
    deploy,
    said`Restore the data before the clients start.`,
    ...(release.fixes.some(({ kind }) => kind === 'appendOnly')
      ? [
          said`Restore with commands, such as RESTORE or MIGRATE: a server that starts with appendonly yes ignores dump.rdb.`,
        ]
      : []),
  ];
  const inPlace = [
    runningNodesOf(release.before).length > 1
      ? said`Stop the writers: replicas cannot sync until every server has the password.`
      : said`Stop all clients that write.`,
    deploy,
    said`Start the clients again once all servers are ready.`,
  ];
  return [
    ...(setsPassword(release) ? password : []),
    ...(change.removed.length > 0 ? moved : losesData || !setsPassword(release) ? restored : inPlace),
  ];
};
