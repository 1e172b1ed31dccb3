/** Computes the verdicts of all invariants at the end of a run, the ledger report, and which outages were expected. */
import { type Bytes, bytes } from '../../engine/index.ts';
import type { Operation } from '../world/client/history.ts';
import { type CheckResult, type FinalState, resultOf } from '../verify/check.ts';
import { APPS_CHECK, ASSERTIONS_CHECK, appsServed, failedAssertions } from '../applications/appsServed.ts';
import { clientsServed } from '../verify/evidence/clientsServed.ts';
import { whyPermanentlyDown } from '../verify/excuses/whyPermanentlyDown.ts';
import { type NamedResult, withExcuses } from '../verify/excuses/excuses.ts';
import { refusedFile } from '../verify/excuses/refusedFile.ts';
import type { StalledWorld } from '../verify/excuses/stalledWorld.ts';
import { modelAgrees } from '../verify/invariants/modelAgrees.ts';
import { disprovedAssumptionsOf } from '../verify/ledger/disprovedAssumptions.ts';
import type { FinalReadResult } from '../verify/ledger/finalRead.ts';
import { NOTHING_MOVED, keysInPlace } from '../verify/ledger/keysInPlace.ts';
import { probeKey } from '../world/client/probe.ts';
import { finalReadKeys } from '../world/client/work/keys.ts';
import { type FinalQueryResults } from './finalQueries.ts';
import { inspectionResults } from './inspection.ts';
import { EXCUSE_CHECK, SERVED_CHECK, SERVICE_CHECK, firstFaultMs } from './judge.ts';
import { type SimProcess, endedByPlatform } from '../world/machine/simProcess.ts';
import { type Phrase, type Wording, joinMessages, phrase } from '../base/text/phrase.ts';
import type { LedgerReport, StrikeReport } from '../model/report.ts';
import type { ExpandedScenario } from '../model/scenario.ts';
import { locatorProblem } from '../model/topology/serviceLocator.ts';
import { adjustForRealServers, ledgerFromFinalRead } from './realVerdicts.ts';
import type { World } from './world.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { bytesText } from '../base/text/bytesText.ts';

export interface Verdicts {
  readonly results: readonly NamedResult[];
  readonly ledger: LedgerReport;
}

export const verdictsOf = (
  world: World,
  state: FinalState,
  { read, inventory, inspection }: FinalQueryResults,
  strikes: readonly StrikeReport[],
): Verdicts => {
  const {
    scenario,
    history,
    probes,
    observers: { ledger, checks, loads, clusterWatch, exits },
  } = world;
  ledger.commands.finalValues = read.values;
  const surviving = ledger.surviving(state);
  const evicted = ledger.evictions.byLastRead;
  const isReal = world.servers.some(({ hasRunBinary }) => hasRunBinary);
  const seen = (result: NamedResult): NamedResult => (isReal ? adjustForRealServers(scenario, result) : result);
  const checked = checks.map((check) =>
    seen(
      unlessHalfForgotten(
        strikes,
        unlessMayDiffer(world, { name: check.name, isSafety: check.isSafety, ...check.finish(state) }),
      ),
    ),
  );
  const others = new Set([...judgedByOthers(scenario), ...evicted]);
  const isChanged = (key: Bytes): boolean => ledger.commands.hasChanged(key);
  const isLocal = (operation: Operation): boolean =>
    ledger.hasWritableReplicas && ledger.write(operation) === undefined;
  const found = modelAgrees(surviving, history, read, others, isChanged, isLocal);
  // With real servers, a write accepted by a replica cannot be distinguished from a write of its primary.
  const isUnsure = isReal && ledger.hasWritableReplicas && found.verdict === 'violated';
  const compared = isUnsure ? resultOf('unknown', phrase('copy.writable'), 0) : found;
  const agreement = seen({ name: 'model-agrees', isSafety: true, ...unlessDamaged(compared, loads.damagedLoad) });
  const inPlace =
    inventory === null
      ? NOTHING_MOVED
      : keysInPlace(
          inventory,
          // Check only unchanged keys that were read back. Others may have expired, or been emptied or deleted.
          surviving.filter(
            ({ operation: { key, kind } }) =>
              kind !== 'command' && read.values.has(key) && !others.has(key) && !isChanged(key),
          ),
          state.serving,
          ledger.moves.moved,
        );
  const placed = ledger.report(state, disprovedAssumptionsOf([...checked, agreement]));
  const account = isReal && compared.verdict === 'violated' ? ledgerFromFinalRead(placed, history, read) : placed;
  // Exclude outside clients, because they may stop at any time.
  const apps = world.applications.apps.filter(({ isOutside }) => !isOutside);
  const asserted = failedAssertions(apps);
  const isProbed = probes.some(({ write }) => write.successes > 0);
  const judged: NamedResult[] = [
    {
      name: SERVED_CHECK,
      isSafety: true,
      ...clientsServed(history, firstFaultMs(strikes), isProbed, () => whyUnserved(world, read)),
    },
    ...(apps.length === 0
      ? []
      : [{ name: APPS_CHECK, isSafety: true, ...appsServed(apps, state.now / MICROS_PER_MS) }]),
    ...(asserted === null ? [] : [{ name: ASSERTIONS_CHECK, isSafety: true, ...asserted }]),
    ...checked,
    { name: 'ledger-no-bugs', isSafety: true, ...noBugs(account) },
    agreement,
    ...(clusterWatch.views.length === 0 ? [] : [seen({ name: 'no-key-lost-or-doubled', isSafety: false, ...inPlace })]),
    ...exits.results(scenario, strikes, world.applications.apps.length > 0),
    ...(inspection === null ? [] : inspectionResults(world, state, inspection)),
    { name: SERVICE_CHECK, isSafety: false, ...serviceRestored(world, state) },
  ];
  judged.push(...world.assertions.results(judged.map(({ name }) => name)));
  const { verdicts: expected } = scenario.expects;
  const results = withExcuses(judged, stalledWorld(world, strikes), state, EXCUSE_CHECK in expected);
  return {
    results: results.map((result) => unlessVacuous(result, expected[result.name] === 'holds')),
    ledger: account,
  };
};

/**
 * Changes the verdict `holds` to `not exercised` if the invariant compared nothing. The verdict stays `holds` if the
 * scenario expects it, because such a scenario requires only that there is no violation.
 */
const unlessVacuous = (result: NamedResult, isExpected: boolean): NamedResult =>
  result.verdict === 'holds' && result.comparisons === 0 && !isExpected
    ? { ...result, verdict: 'not exercised' }
    : result;

const noBugs = ({ acknowledged, bugs, lost, unknown, lostWrites }: LedgerReport): CheckResult => {
  const unseen = lostWrites.find(({ phrase: cause }) => cause?.code === 'cause.unseen')?.phrase;
  if (bugs === 0 && unseen !== undefined) return resultOf('not observable', unseen);
  if (acknowledged === 0) return resultOf('not exercised', phrase('ledger.nothingAcknowledged'), 0);
  if (unknown === acknowledged) return resultOf('holds', phrase('ledger.nothingVerified', { count: unknown }), 0);
  return bugs > 0
    ? resultOf('violated', phrase('ledger.unexplained', { count: bugs }))
    : resultOf('holds', phrase('ledger.explained', { count: lost }), acknowledged - unknown);
};

/**
 * Returns why clients were not served, if known: the cluster was never created, their connection settings are wrong, or
 * else the last error that a client received.
 */
const whyUnserved = ({ scenario, clusterWaitsFor }: World, read: FinalReadResult): Wording | null => {
  const { topology, workload } = scenario;
  const wrong = [...workload.clients, ...workload.probes]
    .map((client) => locatorProblem(topology, client))
    .find((why) => why !== null);
  if (clusterWaitsFor !== null) return phrase('service.neverMade', { why: wrong ?? clusterWaitsFor });
  if (wrong !== undefined) return wrong;
  return read.refusal === null ? null : phrase('service.lastTold', { answer: read.refusal });
};

/** Returns the keys that are not checked for lost writes, because other invariants check them. */
const judgedByOthers = ({ workload }: ExpandedScenario): ReadonlySet<Bytes> =>
  new Set(
    finalReadKeys(workload.clients.filter(({ kind }) => kind !== 'setAdd' && kind !== 'register')).map(
      ({ key }) => key,
    ),
  );

/** Changes a violation to `unknown` if a node loaded corrupt data, since its expected contents are then undefined. */
const unlessDamaged = (result: CheckResult, damagedLoad: Phrase | null): CheckResult & Pick<NamedResult, 'excuse'> =>
  result.verdict !== 'violated' || damagedLoad === null
    ? result
    : { ...resultOf('unknown', joinMessages([damagedLoad, result.phrase ?? result.detail])), excuse: damagedLoad };

/**
 * Changes a violation of the two invariants that compare data checksums to `unknown`, if the data may legitimately
 * differ, as with writable replicas.
 */
const unlessMayDiffer = ({ scenario, observers }: World, result: NamedResult): NamedResult => {
  const { name, isSafety, verdict } = result;
  if (verdict !== 'violated' || (name !== 'equal-offset-equal-data' && name !== 'loads-own-prefix')) return result;
  const uses = (word: string): boolean =>
    JSON.stringify([scenario.topology, scenario.workload.clients, scenario.plan]).includes(word);
  const reason = observers.ledger.hasWritableReplicas
    ? phrase('copy.writable')
    : name === 'loads-own-prefix' && uses('XREADGROUP') && uses('aof-use-rdb-preamble')
      ? phrase('copy.rewritten')
      : null;
  return reason === null ? result : { name, isSafety, ...resultOf('unknown', reason, 0) };
};

/**
 * Changes a violation of `newest-claim-stays` to `unknown` after a failed `removeNode`. Some members have then
 * forgotten the node, and ignore its slot claims.
 */
const unlessHalfForgotten = (strikes: readonly StrikeReport[], result: NamedResult): NamedResult => {
  const { name, isSafety, verdict } = result;
  if (verdict !== 'violated' || name !== 'newest-claim-stays') return result;
  const node = strikes.find(({ entry, refused }) => entry.do === 'removeNode' && refused === true)?.resolved ?? null;
  return node === null
    ? result
    : { name, isSafety, ...resultOf('unknown', phrase('slots.halfForgotten', { node }), 0) };
};

/**
 * If the platform (such as the kubelet) terminated the process, appends the reason to `dead`, the message that explains
 * why the process stays down.
 */
const withReason = ({ name, lastEnd }: SimProcess, dead: Phrase | null): Phrase | null => {
  const ended = lastEnd === null ? null : endedByPlatform(name, lastEnd);
  return dead === null || ended === null ? dead : phrase('both', { first: dead, second: ended });
};

/** Collects the state needed to decide whether an outage was unavoidable. */
const stalledWorld = (world: World, strikes: readonly StrikeReport[]): StalledWorld => ({
  topology: world.scenario.topology,
  strikes,
  defects: world.observers.defects,
  nowMs: world.kernel.now / MICROS_PER_MS,
  changedMs: world.plan.changedAt / MICROS_PER_MS,
  loops: world.sized?.syncs.loops() ?? [],
  reconciler: world.reconciler,
  claimants: () => world.observers.clusterWatch.owners(),
  find: (place) => world.observers.places.node(place),
  whyPermanentlyDown: (process) =>
    withReason(
      process,
      whyPermanentlyDown(process, world.restarts.stateOf(process), () => {
        const view = world.views.find((candidate) => candidate.process === process);
        return view === undefined ? null : refusedFile(world.scenario.topology, view);
      }),
    ),
  refusals: () =>
    world.probes.flatMap(({ spec, write }) => (write.isOpen ? [{ key: probeKey(spec), refusal: write.refusal }] : [])),
  entryNodes: () =>
    world.scenario.workload.clients.flatMap(({ server }) => {
      const view = server === undefined ? null : world.observers.places.node(bytes(server));
      return view === null ? world.proxies.nodesBehind(server) : [view];
    }),
  proxies: world.proxies.processes,
});

const serviceRestored = (world: World, { serving }: FinalState): CheckResult => {
  const { primaries } = serving;
  if (primaries.length === 0) return resultOf('violated', phrase('service.noPrimary'));
  const unserved =
    world.history.operations.find((operation) => world.observers.ledger.servingOf(serving, operation) === null) ??
    finalReadKeys(world.scenario.workload.clients).find(({ key }) => serving.of(key) === null);
  if (unserved !== undefined) return resultOf('violated', phrase('service.unserved', { key: bytesText(unserved.key) }));
  const open = world.probes.filter((probe) => probe.write.isOpen).map((probe) => probe.spec.zone);
  if (open.length > 0) return resultOf('violated', phrase('service.stillFail', { zones: open.join(', ') }));
  return resultOf(
    'holds',
    phrase(primaries.length === 1 ? 'service.takesWrites' : 'service.takeWrites', {
      nodes: primaries.map(({ name }) => name).join(', '),
    }),
  );
};
