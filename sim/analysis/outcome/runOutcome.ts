/** Computes the outcome of a finished run. */
import type { NodeView } from '../../verify/views/nodeView.ts';
import { type AppService, type AvailabilityEvidence, availabilityOf } from './availability.ts';
import { type LossEvidence, dataLossOf } from './dataLoss.ts';
import { groupOutcomesOf } from './groupOutcomes.ts';
import { type FinishedRun, acknowledgedWrites, probedWrites, writeEvidenceOf } from './evidence.ts';
import { servicesOf } from './services.ts';
import { type RunOutcome, notMeasured } from '../../model/results/outcome.ts';
import { raceIn } from './race.ts';
import { type SummarySource, summarise } from './runSummary.ts';
import { scopeOf, withRunOmissions } from './scope.ts';
import { unmodelledIn } from './unmodelled.ts';
import { phrase } from '../../base/text/phrase.ts';
import { statusOf } from '../../base/text/planPhrases.ts';
import { instant } from '../../base/text/formatValues.ts';

/** The results gathered at the end of a run: the applications' outages, and the servers that were restarted. */
export interface RunEnd {
  readonly apps: readonly AppService[];
  readonly restarted: readonly string[];
}

const untracked = (
  untrackedFromMs: number | null,
  { acknowledged, lost }: SummarySource['ledger'],
): RunOutcome['data'] | null =>
  untrackedFromMs === null
    ? null
    : notMeasured(phrase('unmeasured.untrackedWrites', { at: instant(untrackedFromMs), acknowledged, lost }));

const hiddenWrites = ({ world: { applications, binaries } }: FinishedRun): RunOutcome['data'] | null => {
  const names = applications.apps.flatMap(({ commandNames }) => [...commandNames]);
  const command = names.find((name) => binaries?.hidesWrites?.(name) === true)?.toUpperCase();
  return command === undefined ? null : notMeasured(phrase('unmeasured.hiddenWrites', { command }));
};

const replicaWrites = ({ world: { applications } }: FinishedRun): RunOutcome['data'] | null => {
  const [node] = applications.apps.flatMap(({ writtenReplica }) => writtenReplica ?? []);
  return node === undefined ? null : notMeasured(phrase('unmeasured.replicaWrites', { node }));
};

/** Returns a cluster's running primaries that own slots, including primaries on which no client has a key. */
const slotOwners = ({ world }: FinishedRun): readonly NodeView[] =>
  world.observers.clusterWatch
    .owners()
    .filter(({ node, ownsSlots }) => ownsSlots && node.isAlive && node.role === 'primary')
    .map(({ node }) => node);

const lossEvidenceOf = (ended: FinishedRun, ledger: SummarySource['ledger']): LossEvidence => {
  const { world, partitions, clientsEndMs } = ended;
  const { scenario, history } = world;
  return {
    ledger,
    writes: acknowledgedWrites(ended, ledger),
    // Ignore the probes' writes in the recovery phase, when the clients have stopped and have nothing to lose.
    probed: ledger.lost === 0 ? [] : probedWrites(ended).filter(({ sentMs }) => sentMs <= clientsEndMs),
    crashed: world.nodeLog.crashed,
    unfollowed: [...new Set(history.calls.filter(({ what }) => what !== 'read').map(({ client }) => client))].sort(),
    partitions,
    topology: scenario.topology,
    loading: world.views.filter(({ process }) => process.server?.phase() === 'loading').map(({ name }) => name),
    isIrregular: scenario.workload.probes.some(({ leavesNoKey }) => leavesNoKey === true),
  };
};

/** `done` lists the steps that took effect. */
const availabilityEvidenceOf = (
  ended: FinishedRun,
  apps: RunEnd['apps'],
  done: SummarySource['strikes'],
  size: RunOutcome['size'],
): AvailabilityEvidence => {
  const { world, partitions, clientsEndMs, endMs } = ended;
  return {
    ...servicesOf(writeEvidenceOf(ended)),
    apps,
    partitions,
    targets: new Set(done.filter(({ entry }) => entry.do === 'power').flatMap(({ targets = [] }) => targets)),
    loopKillsMs: (size === undefined || size.loops.length === 0 ? [] : size.interruptions)
      .filter(({ cause, during }) => during === 'service' && cause !== 'grace')
      .map(({ atMs }) => atMs),
    interruptions: world.managed?.report().interruptions,
    lastStepMs: Math.max(0, ...done.map(({ atMs }) => atMs ?? 0)),
    repairMs: world.repairs ? clientsEndMs : Infinity,
    endMs,
  };
};

export const outcomeOf = (ended: FinishedRun, { apps, restarted }: RunEnd, events: SummarySource): RunOutcome => {
  const { world, serving, clientsEndMs } = ended;
  const { scenario } = world;
  const { strikes, ledger } = events;
  const done = strikes.filter(({ targets }) => targets !== undefined);
  // A rolling update that replaced no pod is no evidence of availability.
  const idle = done.every((step) => statusOf(step) === 'idle') ? done[0]?.phrase : undefined;
  const unmodelled = world.binaries?.isMixed === false ? [] : unmodelledIn(world, events, ended.firstStepMs);
  const upgrades = done.flatMap(({ entry }) => (entry.do === 'upgrade' ? [String(entry.with?.['to'])] : []));
  const omissions = world.servers.flatMap((server) =>
    [...server.omissions].map(([text, phrase]) => ({ name: 'script' as const, text, phrase })),
  );
  const size = world.sized?.outcome();
  const race = raceIn(ended);
  const [loss, service] = [lossEvidenceOf(ended, ledger), availabilityEvidenceOf(ended, apps, done, size)];
  const unmeasured =
    untracked(world.applications.untrackedFromMs, ledger) ?? hiddenWrites(ended) ?? replicaWrites(ended);
  const groups = world.groups.all.length === 1 ? [] : groupOutcomesOf(ended, ledger, loss, service);
  const facts = {
    data: unmeasured ?? dataLossOf(loss),
    availability: availabilityOf(service),
    redundancy: world.nodeLog.redundancy(ended.firstStepMs, clientsEndMs, [...serving.primaries, ...slotOwners(ended)]),
    scope: {
      ...withRunOmissions(scopeOf(scenario, upgrades), [{ omissions }]),
      ...(world.binaries === null ? {} : { versions: [...world.binaries.versions].sort(), hasBinaries: true as const }),
      ...(unmodelled.length === 0 ? {} : { unmodelled }),
    },
    restarted,
    ...(groups.length > 0 && { serverGroups: groups.map((group) => ({ ...group, data: unmeasured ?? group.data })) }),
    ...(size === undefined ? {} : { size }),
    ...(race === null ? {} : { race }),
  };
  const known =
    idle === undefined ? facts : { ...facts, availability: { ...facts.availability, downtime: notMeasured(idle) } };
  const down = [...world.views, ...world.sentinels].filter(
    ({ process }) => world.managed === null && world.restarts.isLeftDown(process),
  );
  const hasFailed = ({ process: { lastEnd } }: (typeof down)[number]): boolean =>
    lastEnd?.kind === 'exit' && lastEnd.status !== 0;
  const failed = down.filter(hasFailed).map(({ name }) => name);
  const unrestarted = down.filter((one) => !hasFailed(one)).map(({ name }) => name);
  const isInteractive = scenario.workload.outside !== undefined;
  return { ...known, summary: summarise(known, events, { unrestarted, failed, isInteractive }) };
};
