/**
 * Finding rules for problems that occur only at a declared dataset size. Estimates choose the value of each fix; runs
 * decide whether there is a problem, and whether the fix removes it.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { BYTES_PER_MIB, MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { Fix } from '../../../sim/inputs/importers/fix/fix.ts';
import type { Interruption, SizeCause } from '../../../sim/model/results/outcome.ts';
import { sizeFacts } from '../../../sim/analysis/outcome/runSummary.ts';
import { amountText, duration, rateText } from '../../../sim/base/text/formatValues.ts';
import { directiveBytes } from '../../../sim/model/topology/memorySizes.ts';
import { copiedInSave } from '../../../sim/model/topology/size.ts';
import { probeFailureDelayMs } from '../../../sim/model/topology/platform.ts';
import { replicasPerShard } from '../../../sim/model/topology/sizeProblem.ts';
import { type ProcessSpec, type Topology, directiveOf } from '../../../sim/model/topology/topology.ts';
import type { CaseOutcome } from '../caseRun.ts';
import { RESTART_MS } from '../failures.ts';
import { type SizedDeployment, backgroundSave, disconnected, fullSync, sizedOf } from '../sizeScenarios.ts';
import type { FindingRule, Prover, Suspicion } from './finding.ts';
import { caseProof, describeOutage, originsOf, planProof } from './proofs.ts';
import { dataNodesOf, hasAof, hasSavePoints } from '../../../sim/inputs/importers/roles.ts';
import type { Harm } from './harm.ts';

/** Fixes exceed the estimated need by this factor. */
const MARGIN = 1.5;
const MEMORY_MARGIN = 1.15;
const GIB = 1024 * BYTES_PER_MIB;
const REPLICA_LIMIT_DEFAULT: readonly string[] = ['256mb', '64mb', '60'];
/**
 * The backlog is too small if a replica needs a full sync after being disconnected for this long. The fix makes the
 * backlog large enough for `BACKLOG_SECONDS` of writes.
 */
const BLIP_MS = 10_000;
const BACKLOG_SECONDS = 60;

const rule = (
  description: Pick<FindingRule, 'id' | 'severity' | 'meaning' | 'fix' | 'isAboutLoss'>,
  suspect: (sized: SizedDeployment, topology: Topology) => Omit<Suspicion, 'where' | 'shows'> | null,
): FindingRule => ({
  ...description,
  dependsOnSpeeds: true,
  suspect: (topology) => {
    const sized = sizedOf(topology);
    const suspicion = sized === null ? null : suspect(sized, topology);
    const mayCause = ({ runs }: Harm): boolean => runs.some((run) => suspicion?.isBad?.(run));
    return suspicion && { where: originsOf(dataNodesOf(topology)), shows: showsSize, mayCause, ...suspicion };
  },
});

const showsSize = (run: CaseOutcome): Said =>
  run.outcome.size === undefined ? describeOutage(run) : said`${sizeFacts(run.outcome.size)}; ${describeOutage(run)}`;

const isInterrupted =
  (cause: SizeCause, during?: Interruption['during'], node?: string) =>
  ({ outcome }: CaseOutcome): boolean =>
    outcome.size?.interruptions.some(
      (interruption) =>
        interruption.cause === cause &&
        (during ?? interruption.during) === interruption.during &&
        (node ?? interruption.node) === interruption.node,
    ) === true;

/** Rounds a size up to whole MB, or to whole GB above 2 GB. */
const roundedUp = (size: number): number =>
  size > 2 * GIB ? Math.ceil(size / GIB) * GIB : Math.ceil(size / BYTES_PER_MIB) * BYTES_PER_MIB;

const asDirective = (size: number): string =>
  roundedUp(size) % GIB === 0 ? `${roundedUp(size) / GIB}gb` : `${roundedUp(size) / BYTES_PER_MIB}mb`;

const secondsFor = (ms: number): number => Math.ceil((ms * MARGIN) / MS_PER_SECOND);

/** Returns the bytes written while all replicas sync simultaneously, as they do after their primary restarts. */
const bufferedBytes = ({ model, timesOfAll }: SizedDeployment): number =>
  (model.writeBytesPerSecond * timesOfAll.syncMs) / MS_PER_SECOND;

/** Returns the hard limit, soft limit and soft seconds of `client-output-buffer-limit replica`, as written. */
const replicaLimitOf = ({ directives }: ProcessSpec): readonly string[] => {
  const words = directives
    .filter(([name]) => name === 'client-output-buffer-limit')
    .flatMap((line) => line.join(' ').split(/\s+/));
  const at = words.findLastIndex((word) => /^(?:replica|slave)$/i.test(word));
  return at < 0 ? REPLICA_LIMIT_DEFAULT : words.slice(at + 1, at + 4);
};

const hardLimitOf = (primary: ProcessSpec): number => directiveBytes(replicaLimitOf(primary)[0]) || Infinity;

const largerBuffer = (sized: SizedDeployment): Fix => {
  const hard = hardLimitOf(sized.primary);
  const limit = hard === Infinity ? '0' : asDirective(Math.max(hard, bufferedBytes(sized) * MARGIN));
  return { kind: 'directive', words: ['client-output-buffer-limit', 'replica', limit, '0', '0'] };
};

const resyncLoop = rule(
  {
    id: 'resync-loop',
    severity: 'high',
    meaning: "The writes during a full sync exceed the replica's output buffer limit, so the sync never completes.",
    fix: 'Raise `client-output-buffer-limit replica`.',
  },
  (sized) => ({
    says: said`a replica that needs a full sync never gets one: the sync takes about ${duration(sized.timesOfAll.syncMs)}, and the ${amountText(bufferedBytes(sized))} written meanwhile exceed client-output-buffer-limit replica ${replicaLimitOf(sized.primary).join(' ')}`,
    proof: fullSync,
    isBad: isInterrupted('outputBuffer'),
    mend: largerBuffer(sized),
  }),
);

const backlogTooSmall = rule(
  {
    id: 'backlog-too-small',
    severity: 'medium',
    meaning: `A replica that is disconnected for ${BLIP_MS / MS_PER_SECOND} s needs a full sync.`,
    fix: `Raise \`repl-backlog-size\` to hold ${BACKLOG_SECONDS} s of writes.`,
  },
  ({ model, backlogBytes }) => {
    const rate = model.writeBytesPerSecond;
    const coveredMs = (backlogBytes / rate) * MS_PER_SECOND;
    if (coveredMs >= 2 * BLIP_MS) return null;
    return {
      says: said`repl-backlog-size (${amountText(backlogBytes)}) holds ${duration(coveredMs)} of writes at ${rateText(rate)}: a replica that is disconnected for longer needs a full sync`,
      proof: disconnected(BLIP_MS),
      isBad: ({ outcome }) => (outcome.size?.fullSyncs ?? 0) > 0,
      mend: { kind: 'directive', words: ['repl-backlog-size', asDirective(rate * BACKLOG_SECONDS)] },
    };
  },
);

const REPL_TIMEOUT_DEFAULT = 60;

const replTimeoutTooShort = rule(
  {
    id: 'repl-timeout-too-short',
    severity: 'high',
    meaning: '`repl-timeout` expires during a full sync.',
    fix: 'Raise `repl-timeout`.',
  },
  ({ primary, times }) => {
    const seconds = Number(directiveOf(primary, 'repl-timeout')?.[0] ?? REPL_TIMEOUT_DEFAULT);
    const needed = Math.max(REPL_TIMEOUT_DEFAULT, 2 * secondsFor(times.forkMs));
    return {
      says: said`repl-timeout (${seconds} s) expires during a full sync, whose fork alone blocks the primary for ${duration(times.forkMs)}`,
      proof: fullSync,
      isBad: isInterrupted('timeout'),
      mend: { kind: 'directive', words: ['repl-timeout', String(needed > seconds ? needed : 2 * seconds)] },
    };
  },
);

/** Builds a rule for a Kubernetes probe that restarts a server while it is loading or syncing. */
const probeRule = (id: string, during: 'load' | 'sync', proofOf: (sized: SizedDeployment) => Prover): FindingRule =>
  rule(
    {
      id,
      severity: 'high',
      meaning: `A Kubernetes probe restarts a server before it has finished ${during === 'load' ? 'loading its data' : 'a full sync'}.`,
      fix: "Raise the probe's `failureThreshold`.",
    },
    (sized) => {
      const { startup, liveness } = sized.primary.probes ?? {};
      const isStartup = during === 'load' && startup?.asks.some(({ wants }) => !wants.includes('LOADING')) === true;
      const probe = isStartup ? startup : liveness;
      if (probe === undefined) return null;
      const { loadMs, syncMs } = sized.timesOfAll;
      const neededMs = during === 'load' ? loadMs : syncMs;
      const [name, patience] = [isStartup ? 'startup' : 'liveness', duration(probeFailureDelayMs(probe))] as const;
      return {
        says:
          during === 'load'
            ? said`the ${name} probe restarts a server after ${patience}, but loading takes about ${duration(neededMs)}: it never finishes`
            : said`the ${name} probe restarts a replica after ${patience}, while it frees or loads data in a full sync of about ${duration(neededMs)}`,
        proof: proofOf(sized),
        // For a load, count only the primary's restarts: a replica's probe may fail just because its primary is down.
        isBad: isInterrupted('probe', during, during === 'load' ? sized.primary.name : undefined),
        mend: {
          kind: 'liveness',
          failures: Math.ceil((neededMs * MARGIN) / Math.max(probe.everyMs, probe.timeoutMs)) + 1,
          ...(isStartup ? { probe: 'startup' } : {}),
        },
      };
    },
  );

const probeKillsLoading = probeRule('probe-kills-loading', 'load', ({ primary: { name } }) =>
  planProof(said`${name} crashes and restarts`, () => [{ do: 'kill', target: name, forMs: RESTART_MS }]),
);

const graceTooShort = rule(
  {
    id: 'grace-too-short',
    isAboutLoss: true,
    severity: 'medium',
    meaning:
      'The final save takes longer than the grace period, so a stopped server is killed and restarts from an older snapshot.',
    fix: 'Lengthen the grace period.',
  },
  ({ primary, times }) =>
    !primary.persistentData || !hasSavePoints(primary) || hasAof(primary)
      ? null
      : {
          says: said`the final save takes about ${duration(times.saveMs)}, longer than the grace period: a server that is stopped is killed first, and restarts from an older snapshot`,
          proof: caseProof({ component: primary.name, fault: 'replace' }),
          isBad: isInterrupted('grace'),
          mend: { kind: 'grace', seconds: secondsFor(times.saveMs) + (primary.preStop === undefined ? 0 : 60) },
        },
);

const memoryRule = (id: string, proof: Prover, isSync: boolean): FindingRule =>
  rule(
    {
      id,
      severity: 'high',
      meaning: `The memory limit leaves too little for copy-on-write and buffers, so ${isSync ? 'a full sync' : 'a background save'} gets the server OOM-killed.`,
      fix: 'Raise the memory limit.',
    },
    (sized, topology) => {
      const { model, primary, times, backlogBytes } = sized;
      const limit = primary.memoryBytesMax;
      const hasReplicas = replicasPerShard(topology) > 0;
      if (limit === undefined || !(hasReplicas || hasSavePoints(primary) || hasAof(primary))) return null;
      const copied = copiedInSave(model, times);
      const stream = hasReplicas ? Math.max(backlogBytes, isSync ? bufferedBytes(sized) : 0) : 0;
      const swapped = isSync && directiveOf(primary, 'repl-diskless-load')?.[0] === 'swapdb' ? model.dataBytes : 0;
      const needed = model.dataBytes + Math.max(copied, swapped) + stream;
      const [allowed, more] = [amountText(limit), amountText(needed - model.dataBytes)];
      return {
        says: isSync
          ? said`the memory limit of ${allowed} is too low for a full sync: copy-on-write and replication buffers need up to ${more} beside the data`
          : said`the memory limit of ${allowed} is too low for a fork: copy-on-write and the backlog need about ${more} beside the data, so a background save gets the server OOM-killed`,
        proof,
        isBad: isInterrupted('memory'),
        mend: { kind: 'memory', bytes: roundedUp(Math.max(needed, limit) * MEMORY_MARGIN) },
      };
    },
  );

const updateOutrunsSync = rule(
  {
    id: 'update-outruns-sync',
    isAboutLoss: true,
    severity: 'critical',
    meaning:
      'A rolling update stops the next pod while a replica is still in a full sync, which can leave no up-to-date copy of the data.',
    fix: 'Raise `minReadySeconds`.',
  },
  (sized, topology) => {
    const { primary, timesOfAll } = sized;
    const [replica = primary] = dataNodesOf(topology).filter((node) => node !== primary);
    const set = topology.machines.find(({ name }) => name === replica.machine)?.pod?.set;
    if (set === undefined || replica === primary) return null;
    const overflows = bufferedBytes(sized) > Math.max(hardLimitOf(primary), sized.backlogBytes) / MARGIN;
    return {
      says: said`a rolling update stops the next pod while a replica is still in a full sync, which takes about ${duration(timesOfAll.inSyncMs)}: the update can leave no up-to-date copy of the data`,
      proof: caseProof({ component: set, fault: 'rolling update' }),
      isBad: ({ outcome }) => (outcome.size?.stopsDuringSync ?? 0) > 0,
      mend: { kind: 'minReady', seconds: secondsFor(timesOfAll.inSyncMs + timesOfAll.loadMs) },
      alongWith: overflows ? [largerBuffer(sized)] : [],
    };
  },
);

export const SIZE_RULES: readonly FindingRule[] = [
  resyncLoop,
  replTimeoutTooShort,
  memoryRule('fork-exceeds-memory', backgroundSave, false),
  memoryRule('sync-exceeds-memory', fullSync, true),
  probeKillsLoading,
  probeRule('probe-kills-syncing', 'sync', () => fullSync),
  backlogTooSmall,
  graceTooShort,
  updateOutrunsSync,
];
