/**
 * Checks the facts of a run's explanation. The run is repeated, stopped at the instant of each fact, and its nodes and
 * clients are inspected there.
 */
import type { ClusterNode } from '../../engine/cluster/clusterNode.ts';
import { SetValue } from '../../engine/keyspace/setValue.ts';
import { type Operation, describeOperation } from '../../sim/world/client/history.ts';
import type { ExplanationStep, StepFact } from '../../sim/model/results/explanation.ts';
import { expandScenario } from '../../sim/fault/expandPlan.ts';
import type { RunReport } from '../../sim/model/report.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import { STEPS } from '../../sim/base/text/stepPhrases.ts';
import { LiveNodes } from './liveNodes.ts';

const micros = (ms: number): number => Math.round(ms * 1000);

/** The state observed before a fact's instant: one microsecond earlier, unless the fact specifies a time. */
interface Before {
  readonly held: readonly Operation[];
  readonly errors: number;
  readonly starts: number;
}

interface Seen {
  readonly nodes: LiveNodes;
  readonly report: RunReport;
  readonly before: Before;
  /** The lost writes among the operations so far. */
  lost(): readonly Operation[];
}

type Checks = { readonly [Is in StepFact['is']]: (fact: StepFact & { readonly is: Is }, seen: Seen) => boolean };

const isPrimary = (nodes: LiveNodes, node: string): boolean => {
  const server = nodes.server(node);
  return server !== null && (nodes.cluster(node)?.myself.isPrimary ?? server.replicaSide.primary === null);
};

const follows = (nodes: LiveNodes, node: string, other: string | null): boolean => {
  const primary = nodes.server(node)?.replicaSide.primary ?? null;
  if (primary === null || other === null) return nodes.server(node) !== null && !isPrimary(nodes, node);
  // Prefer the connection's address: an open replication link survives a DNS change.
  const linked = nodes.server(node)?.replicaSide.client?.connection.remoteAddress;
  return nodes.isAt(other, linked ?? primary.host, primary.port);
};

const peerOf = (nodes: LiveNodes, node: string, other: string): readonly ClusterNode[] =>
  [...(nodes.cluster(node)?.nodes.values() ?? [])].filter(
    ({ ip, port, hasNoAddress, isMyself }) => !isMyself && (hasNoAddress || nodes.isAt(other, ip, port)),
  );

const has = (nodes: LiveNodes, node: string, { key, token }: Operation): boolean => {
  const value = nodes.server(node)?.keyspace.database(0).peek(key)?.value;
  return value instanceof SetValue ? value.has(token) : value === token;
};

/**
 * Returns whether `writes` is a plausible count. Only set members prove that a node has a write, because a register's
 * value is overwritten.
 */
const isCount = (writes: number, sure: readonly Operation[], lost: readonly Operation[]): boolean => {
  const members = sure.filter(({ kind }) => kind === 'setAdd').length;
  return writes > 0 && members <= writes && writes <= members + lost.filter(({ kind }) => kind !== 'setAdd').length;
};

/** Checks an election's tally against the votes in the voters' logs. The candidate may not have received them all. */
const isTally = (
  { is, node, votes, known, needed }: StepFact & { is: 'elected' | 'notElected' },
  { nodes }: Seen,
): boolean => {
  const [cluster, watched] = [nodes.cluster(node), nodes.watched(node)];
  const vote =
    cluster === null
      ? `+vote-for-leader ${nodes.sentinel(node)?.id} `
      : `Failover auth granted to ${cluster.myself.name} for epoch`;
  const voters = new Set(nodes.log.filter(({ text }) => text.includes(vote)).map((line) => line.node)).size;
  // A plan can kill a node at the instant of its election. Then only the logs are left.
  const isGone = nodes.process(node).state === 'dead';
  if (isGone) return nodes.hasLogged(node, /\+elected-leader|election won/) && votes >= needed;
  const all = cluster?.size ?? (watched?.sentinels.size ?? NaN) + 1;
  return (
    votes <= voters &&
    known === all &&
    needed === Math.max(Math.floor(all / 2) + 1, watched?.options.quorum ?? 0) &&
    votes >= needed === (is === 'elected') &&
    nodes.hasLogged(node, is === 'elected' ? /\+elected-leader|election won/ : /abort-not-elected/)
  );
};

const isOutage = (
  { group: name, clients, fromMs, toMs }: StepFact & { is: 'outage' },
  { nodes, report }: Seen,
): boolean => {
  const group = report.outcome?.availability.groups.find((one) => one.name === name);
  if (group?.outages.some((span) => span.fromMs === fromMs && span.toMs === toMs) !== true) return false;
  const probes = nodes.world.probes.filter(({ spec }) => group.members.includes(spec.name));
  const acknowledgements = probes.map(({ acknowledged }) => acknowledged.completedAt);
  const isServed = (times: readonly number[]): boolean =>
    times.some((at) => at > micros(fromMs + 1000) && at < micros((toMs ?? Infinity) - 1000));
  // A cluster has one probe per shard, and they can fail in turn. A sync or restart loop's next outage may come after
  // the run.
  const isLoop = toMs === null && (report.outcome?.size?.loops.length ?? 0) > 0;
  const isInterrupted = probes.length !== 1 || isLoop || group.discarded.length > 0 || !acknowledgements.some(isServed);
  const isOver =
    probes.length === 0 ||
    nodes.now !== micros(toMs ?? -1) ||
    acknowledgements.some((times) => times.includes(nodes.now));
  return clients.every((client) => group.members.includes(client)) && isInterrupted && isOver;
};

const CHECKS: Checks = {
  running: ({ node }, { nodes }) => nodes.process(node).state === 'running',
  paused: ({ node }, { nodes }) => nodes.process(node).state === 'paused',
  down: ({ node }, { nodes, before }) =>
    nodes.process(node).state === 'dead' || nodes.process(node).starts > before.starts,
  primary: ({ node }, { nodes }) => isPrimary(nodes, node),
  replica: ({ node, of }, { nodes }) => follows(nodes, node, of),
  empty: ({ node }, { nodes }) => nodes.server(node)?.keyspace.size === 0,
  deployed: ({ primaries, replicas, sentinels }, { nodes }) => {
    const servers = nodes.world.views.map(({ name }) => name).filter((name) => nodes.server(name) !== null);
    return (
      servers
        .filter((name) => isPrimary(nodes, name))
        .sort()
        .join() === [...primaries].sort().join() &&
      servers.length - primaries.length === replicas &&
      nodes.world.sentinels.filter(({ name }) => nodes.sentinel(name) !== null).length === sentinels
    );
  },
  cut: ({ left, right }, { nodes }) =>
    left.every((one) => right.every((other) => nodes.machine(one).stack.isCutFrom(nodes.machine(other).stack))),
  connected: ({ left, right }, { nodes }) =>
    left.every((one) => right.every((other) => !nodes.machine(one).stack.isCutFrom(nodes.machine(other).stack))),
  injected: ({ planIndex, nodes: names }, { nodes }) => {
    const { atMs, targets } = nodes.world.plan.reports()[planIndex] ?? {};
    return micros(atMs ?? -1) === nodes.now && names.every((name) => targets?.includes(name));
  },
  missed: ({ planIndex }, { nodes }) => {
    const { atMs, resolved } = nodes.world.plan.reports()[planIndex] ?? {};
    return micros(atMs ?? -1) === nodes.now && resolved === null;
  },
  lasted: ({ planIndex, sinceMs, forMs }, { nodes }) => {
    const step = (nodes.world.plan as unknown as { steps: { atMicros: number; undo: unknown }[] }).steps[planIndex];
    return step?.undo === null && step.atMicros === micros(sinceMs) && nodes.now - step.atMicros === micros(forMs);
  },
  restarted: ({ node, downMs }, { nodes }) => {
    const { startedAt, starts } = nodes.process(node);
    const from = nodes.now - micros(downMs);
    const isQuiet = !nodes.log.some(
      (line) => line.node === node && line.at > from && /Ready to accept/.test(line.text) && line.at < startedAt,
    );
    return starts > 1 && startedAt >= from && isQuiet;
  },
  exited: ({ node, status }, { nodes }) => {
    const { lastEnd } = nodes.process(node);
    return lastEnd?.kind === 'exit' && lastEnd.status === status;
  },
  suspects: ({ node, other, timeoutMs }, { nodes }) => {
    const watched = nodes.watched(node, other);
    if (watched === undefined) return peerOf(nodes, node, other).some(({ isPfail, isFail }) => isPfail || isFail);
    return watched.isSdown && (timeoutMs === undefined || timeoutMs === watched.downAfterMs);
  },
  confirmed: ({ node, other, agreeing, of }, { nodes }) => {
    const watched = nodes.watched(node, other);
    if (watched !== undefined)
      return watched.isOdown && nodes.hasLogged(node, new RegExp(`#quorum ${agreeing}/${of}$`));
    const isMajority = of === undefined || (of === nodes.cluster(node)?.size && (agreeing ?? 0) * 2 > of);
    return isMajority && peerOf(nodes, node, other).some(({ isFail }) => isFail);
  },
  unconfirmed: ({ node, other, quorum }, { nodes }) => {
    const watched = nodes.watched(node, other);
    if (watched === undefined) return peerOf(nodes, node, other).some(({ isFail }) => !isFail);
    return !watched.isOdown && watched.options.quorum === quorum;
  },
  elected: isTally,
  notElected: isTally,
  forced: ({ node }, { nodes }) =>
    nodes.watched(node)?.isForced === true || nodes.hasLogged(node, /Taking over|takeover/i),
  candidate: ({ node }, { nodes }) => nodes.hasLogged(node, /Starting a failover election/),
  gaveUp: ({ node, other }, { nodes }) =>
    nodes.watched(node, other) !== undefined && nodes.hasLogged(node, /-failover-abort/),
  chosen: ({ node, other }, { nodes }) =>
    nodes.log.some(({ at, text }) => {
      const [, host = '', port, oldHost = '', oldPort] =
        /\+selected-slave \S+ \S+ (\S+) (\d+) @ \S+ (\S+) (\d+)/.exec(text) ?? [];
      return at === nodes.now && nodes.isAt(node, host, Number(port)) && nodes.isAt(other, oldHost, Number(oldPort));
    }),
  led: ({ node }, { nodes }) =>
    /elected-leader/.test(
      nodes.log.findLast((line) => line.node === node && /elected-leader|failover-(?:end|abort)/.test(line.text))
        ?.text ?? '',
    ),
  delayed: ({ node, other }, { nodes }) => {
    const watched = nodes.watched(node, other);
    const sinceMs = (nodes.sentinel(node)?.nowMs ?? NaN) - (watched?.failoverStartMs ?? NaN);
    return watched?.isOdown === true && sinceMs < 2 * watched.options.failoverTimeoutMs;
  },
  tilted: ({ node }, { nodes }) => nodes.sentinel(node)?.isTilted === true,
  tooOld: ({ node }, { nodes }) => {
    const server = nodes.server(node);
    const factor = server?.config.number('cluster-replica-validity-factor') ?? 0;
    return factor > 0 && (server?.replicaSide.dataAgeMs ?? 0) > factor * (nodes.cluster(node)?.nodeTimeoutMs ?? 0);
  },
  refusedOrder: ({ other }, { nodes }) =>
    [...(nodes.server(other)?.state.errors.values() ?? [])].some((count) => count > 0),
  refusedPing: ({ other, error }, { nodes }) =>
    nodes.process(other).state === 'dead' ||
    (nodes.server(other)?.state.errors.get(error.split(' ')[0] as never) ?? 0) > 0,
  unfit: ({ node, other, reason }, { nodes }) =>
    [...(nodes.sentinel(node)?.primaries.values() ?? [])]
      .flatMap(({ replicas }) => [...replicas.values()])
      .filter(({ address: { ip, hostname, port } }) => nodes.isAt(other, ip, port) || nodes.isAt(other, hostname, port))
      .some(({ isSdown, link, priority, primaryLinkDownMs, infoMs }) => {
        const nowMs = nodes.sentinel(node)?.nowMs ?? NaN;
        if (reason === 'down') return isSdown || link.isDisconnected || nowMs - link.lastAvailableMs > 5000;
        return reason === 'priority'
          ? priority === 0
          : reason === 'oldData'
            ? primaryLinkDownMs > 0
            : nowMs - infoMs > 5000;
      }),
  trusts: ({ node, other }, { nodes }) => nodes.watched(node, other)?.isSdown === false,
  keptConnections: ({ node }, { nodes }) => nodes.hasLogged(node, /is DOWN/),
  routes: ({ node, servers }, { nodes }) => {
    const states = new Map<string, boolean>();
    for (const line of nodes.log.filter((one) => one.node === node)) {
      const [, server, state] = /^Server (\S+) is (UP|DOWN)/.exec(line.text) ?? [];
      if (server !== undefined) states.set(server, state === 'UP');
    }
    // A server that the log does not mention has been UP from the start.
    return servers.length > 0 ? nodes.process(node).state !== 'dead' : [...states.values()].includes(false);
  },
  newId: ({ node }, { nodes }) =>
    nodes.process(node).starts > 1 &&
    nodes.log.some(
      (line) => line.node === node && nodes.now - line.at < 1000 && /No cluster configuration/.test(line.text),
    ),
  syncing: ({ node }, { nodes }) => nodes.hasLogged(node, /Full resync|Retrying with SYNC|RDB channel|dual channel/i),
  flushed: ({ node }, { nodes }) =>
    nodes.log.some((line) => line.node === node && line.at <= nodes.now && /Flushing old data/.test(line.text)),
  overflowed: ({ node }, { nodes }) =>
    nodes.log.some(
      (line) => line.node === node && nodes.now - line.at < 200_000 && /output buffer limits/.test(line.text),
    ),
  unlinked: ({ node }, { nodes }) => nodes.server(node)?.replicaSide.state !== 'connected',
  waited: ({ client, operation, replicas }, { report }) =>
    report.ledger.lostWrites.some(
      (write) => write.client === client && write.operation === operation && write.acknowledgedBy === replicas,
    ),
  lockTaken: ({ key, client }, { nodes }) =>
    nodes.world.history.calls.some(
      (call) => call.client === client && call.key === key && call.what === 'acquire' && call.completedAt === nodes.now,
    ),
  sameSlots: ({ node, other }, { nodes }) =>
    Array.from({ length: 16_384 }, (_, slot) => slot).some((slot) =>
      [node, other].every((name) => nodes.cluster(name)?.myself.slots.has(slot)),
    ),
  noReplica: ({ node }, { nodes }) =>
    nodes.world.views.every(
      ({ name }) => nodes.server(name) === null || isPrimary(nodes, name) || !follows(nodes, name, node),
    ),
  noSentinel: (_, { nodes }) => nodes.world.sentinels.every(({ name }) => nodes.sentinel(name) === null),
  clusterDown: ({ node }, { nodes }) => nodes.cluster(node)?.isOk === false,
  migrating: ({ node, slot }, { nodes }) => nodes.cluster(node)?.migratingTo.has(slot) === true,
  synced: ({ node, isFull }, { nodes }) =>
    nodes.hasLogged(node, isFull ? /Finished with success/ : /Successful partial/),
  unsynced: ({ node }, { nodes }) =>
    nodes.process(node).starts > 2 ||
    nodes.log.filter((line) => line.node === node && /Full resync/.test(line.text)).length > 2,
  replied: ({ node, error }, { nodes, before }) =>
    (nodes.server(node)?.state.errors.get(error as never) ?? 0) > before.errors,
  acknowledged: ({ client, operation, node }, { nodes, lost }) =>
    lost().some(
      (one) =>
        (node === undefined || one.kind !== 'setAdd' || nodes.server(node) === null || has(nodes, node, one)) &&
        one.client === client &&
        describeOperation(one) === operation &&
        one.completedAt === nodes.now,
    ),
  holds: ({ node, writes }, { nodes, lost }) =>
    isCount(
      writes,
      lost().filter((one) => has(nodes, node, one)),
      lost(),
    ),
  lacks: ({ node, writes }, { nodes, lost }) => lost().filter((one) => !has(nodes, node, one)).length >= writes,
  dropped: ({ node, writes, isMinimum }, { nodes, lost, before }) => {
    const dropped = before.held.filter((one) => !has(nodes, node, one));
    return isMinimum === true ? dropped.length >= writes : isCount(writes, dropped, lost());
  },
  lockHeld: ({ key, clients, forMs }, { nodes }) =>
    new Set(clients).size === 2 &&
    clients.every((client) => {
      const last = nodes.world.history.calls.findLast(
        (call) => call.client === client && call.key === key && call.what === 'acquire' && call.result !== null,
      );
      return last?.outcome === 'ok' && last.invokedAt + micros(last.leaseMs) >= nodes.now + micros(forMs);
    }),
  outage: isOutage,
  frequentError: ({ clients, error }, { report }) =>
    [...(report.clients ?? []), ...(report.apps ?? [])].some(
      ({ name, errors }) => clients.includes(name) && error in errors,
    ),
  deniedVote: ({ node, other, reason }, { nodes }) =>
    nodes.log.some(
      (line) =>
        line.node === node && line.text === `Failover auth denied to ${nodes.cluster(other)?.myself.name}: ${reason}`,
    ),
  crashed: ({ node, reason }, { nodes }) => nodes.log.some((line) => line.node === node && line.text === reason),
  endpoint: ({ node }, { nodes }) =>
    nodes.isAt(
      node,
      nodes.world.scenario.topology.managed?.endpoint ?? '',
      nodes.server(node)?.config.number('port') ?? 0,
    ),
  certificatesExpired: (_, { nodes }) => nodes.world.network.certificatesEndMicros === nodes.now,
  operated: ({ node }, { nodes }) =>
    nodes.world.reconciler
      ?.report()
      .actions.some(({ pod, atMs }) => pod === node && Math.abs(micros(atMs) - nodes.now) < 1000) === true,
  violated: ({ check }, { report }) =>
    report.verdicts.some(({ name, verdict }) => name === check && verdict === 'violated'),
  ledger: ({ acknowledged, lost }, seen) =>
    acknowledged === seen.report.ledger.acknowledged &&
    lost === (seen.report.outcome?.data.measured === true ? seen.report.outcome.data.value.writes : NaN),
};

/** The names of step values that only quote the plan or the report, and so need no supporting fact. */
const QUOTED: readonly string[] = ['what', 'outcome', 'command', 'detail', 'excuse', 'rule', 'amount', 'limit'];

/** Returns the names and numbers that appear in a step's sentence, but in none of its facts. */
const unbacked = ({ code, values, facts }: ExplanationStep): readonly string[] => {
  const templates: Readonly<Record<string, string>> = STEPS;
  const template = `${templates[`story.${code}`]} ${templates[`story.${code}.why`]}`;
  const known = new Set<unknown>(
    facts.flatMap((fact) => [
      ...Object.values(fact).flat(),
      fact.is === 'outage' ? (fact.toMs ?? 0) - fact.fromMs : null,
    ]),
  );
  return Object.entries(values)
    .filter(([name]) => new RegExp(`\\{${name}[,}]`).test(template) && !QUOTED.includes(name))
    .flatMap(([, value]) => [value].flat())
    .filter((value) => typeof value !== 'object' && !known.has(value))
    .map(String);
};

/** One line for each fact that does not hold, and for each value of a sentence that no fact backs. */
export const falseSteps = (scenario: ResolvedScenario, report: RunReport): readonly string[] => {
  const steps = report.explanation?.steps ?? [];
  const nodes = new LiveNodes(expandScenario(scenario, report.seed), report.seed);
  const keys = new Set(report.ledger.lostWrites.map(({ client, operation }) => `${client} ${operation}`));
  const lost = (): readonly Operation[] =>
    nodes.world.history.operations.filter((one) => keys.has(`${one.client} ${describeOperation(one)}`));
  const problems = steps.flatMap((step) => unbacked(step).map((value) => `${step.text} No fact has ${value}.`));
  const asserted = steps.flatMap((step) =>
    step.facts.map((fact) => {
      const at = micros(fact.atMs ?? step.atMs);
      return { step, fact, at, since: fact.is === 'dropped' ? micros(fact.sinceMs) : at - 1 };
    }),
  );
  const before = new Map<StepFact, Before>();
  for (const at of [...new Set(asserted.flatMap((one) => [one.since, one.at]))].sort((left, right) => left - right)) {
    nodes.advance(Math.max(0, at));
    for (const { fact } of asserted.filter((one) => one.since === at))
      before.set(fact, {
        held: fact.is === 'dropped' ? lost().filter((one) => has(nodes, fact.node, one)) : [],
        errors: fact.is === 'replied' ? (nodes.server(fact.node)?.state.errors.get(fact.error as never) ?? 0) : 0,
        starts: fact.is === 'down' ? nodes.process(fact.node).starts : 0,
      });
    for (const { step, fact } of asserted.filter((one) => one.at === at)) {
      const check = CHECKS[fact.is] as (fact: StepFact, seen: Seen) => boolean;
      if (!check(fact, { nodes, report, lost, before: before.get(fact) as Before }))
        problems.push(`${step.atMs} ms: ${step.text} False: ${JSON.stringify(fact)}`);
    }
  }
  return problems;
};
