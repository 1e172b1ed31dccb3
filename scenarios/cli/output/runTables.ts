/**
 * The tables of a verbose report: the deployment, the injected faults, the acknowledged and lost writes, downtime, the
 * final state of the nodes, and the invariants.
 */
import { rateRange } from '../../../sim/world/client/rates.ts';
import { isWithin } from '../../../sim/run/judge.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { phrase } from '../../../sim/base/text/phrase.ts';
import type { LostWrite, RunReport } from '../../../sim/model/report.ts';
import type { ClientSpec, ResolvedScenario, Verdict } from '../../../sim/model/scenario.ts';
import type { Locator } from '../../../sim/model/topology/serviceLocator.ts';
import { clusterRolesOf } from '../../../sim/model/topology/clusterSetup.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { appsText } from './appText.ts';
import { clientsText } from './clientText.ts';
import { localize, localizeLine, targetText, translate } from '../../node/io/language.ts';
import { type Style, grouped, indent, plural, seconds, table, wrap } from '../../node/io/tables.ts';
import { failoversText, sentinelsText, watchText } from './sentinelReport.ts';
import { allProcesses, serversBehind } from '../../../sim/model/topology/proxies.ts';
import { evidenceText } from '../../node/io/evidenceText.ts';

/** Returns the sections of a verbose report. A section with nothing to show is ''. */
export const runTables = (style: Style, scenario: ResolvedScenario, report: RunReport): readonly string[] => [
  topology(style, scenario, report),
  injected(style, report),
  failoversText(style, report),
  ledger(style, report),
  lostWrites(style, report),
  staleReads(style, report),
  availability(style, report),
  clientsText(style, report),
  appsText(style, report),
  syncs(style, report),
  nodes(style, scenario, report),
  sentinelsText(style, report),
  verdicts(style, report),
  bounds(style, report),
  evidenceText(style, report, true),
];

const title = (style: Style, text: string): string => style.colours.bold(text);

/**
 * Returns a line for runs that use `--binary`. It says that the report's notes about Redis versions apply only to the
 * simulated servers, not to the real ones.
 */
export const binaryNote = (style: Style): string =>
  indent(style.colours.dim(`- ${translate`Notes on versions apply only to the servers that the engine runs.`}`));

const topology = (style: Style, scenario: ResolvedScenario, { outcome }: RunReport): string => {
  const { name: file, machines, warnings, notes = [], phrases = {} } = scenario.topology;
  const rows = allProcesses(scenario.topology).map((process) => {
    const machine = machines.find(({ name }) => name === process.machine);
    const primary = process.directives.find(([name]) => name === 'replicaof');
    return [
      process.name,
      machine?.zone ?? '?',
      `${machine?.address ?? '?'}:${process.port}`,
      process.kind === 'proxy'
        ? translate`HAProxy for ${serversBehind(scenario.topology, process)
            .map(({ name }) => name)
            .join(', ')}`
        : process.kind === 'sentinel'
          ? watchText(process)
          : (clusterText(scenario.topology, process.name) ??
            (primary === undefined ? translate`primary` : translate`replica of ${primary.slice(1).join(':')}`)),
    ];
  });
  const clients = scenario.workload.clients.map((client) => [client.name, client.zone, '', describeClient(client)]);
  const probes = groupBy(scenario.workload.probes, ({ zone }) => zone).map(([{ name, zone }, ...others]) => [
    name,
    zone,
    '',
    others.length === 0
      ? translate`availability probe`
      : translate`availability probe (plus ${others.length} for other slots)`,
  ]);
  return [
    title(style, translate`Deployment: ${localizeLine(file, phrases)}`),
    table(style, ['node', 'zone', 'address', 'initial role'], [...rows, ...clients, ...probes]),
    ...warnings.map((warning) => indent(style.colours.yellow(wrap(style, `! ${localizeLine(warning, phrases)}`, 2)))),
    ...notes.map((note) => indent(style.colours.dim(wrap(style, `- ${localizeLine(note, phrases)}`, 2)))),
    ...(notes.length > 0 && outcome?.scope.hasBinaries === true ? [binaryNote(style)] : []),
  ].join('\n');
};

/** Describes a node's role when the cluster is created, or returns null if the node is not an initial member. */
const clusterText = (topology: Topology, name: string): string | null => {
  const { cluster } = topology;
  const place = cluster?.create.indexOf(name) ?? -1;
  if (cluster === undefined || place < 0) return null;
  const part = clusterRolesOf(topology)[place];
  if (part?.kind !== 'primary') return translate`replica of ${cluster.create[part?.primary ?? 0] ?? '?'}`;
  return part.slots.length === 0
    ? translate`primary without slots`
    : translate`primary for slots ${part.slots.map(({ first, last }) => `${first}-${last}`).join(', ')}`;
};

const describeClient = ({
  kind,
  operationsPerSecond,
  rates,
  loop,
  wait,
  valueBytes,
  servers,
  readsFrom,
  queue,
  lock,
  ...locator
}: ClientSpec): string =>
  [
    translate`client: ${kind}`,
    loop === 'closed'
      ? translate`one request at a time`
      : rateText(rateRange({ operationsPerSecond, ...(rates === undefined ? {} : { rates }) })),
    ...(queue === undefined
      ? []
      : [queue.takesBy === undefined ? queue.side : translate`${queue.side} using ${queue.takesBy}`]),
    ...(lock === undefined
      ? []
      : [translate`holds the lock for ${seconds(lock.holdMs)} of a ${seconds(lock.leaseMs)} lease`]),
    ...(kind === 'reader' || locator.server === undefined
      ? [wayText(kind === 'reader', readsFrom === 'replicas', servers?.join(', ') ?? locatorText(locator))]
      : []),
    ...(valueBytes === undefined ? [] : [translate`${grouped(valueBytes)}-byte values`]),
    ...(wait === undefined ? [] : [`WAIT ${wait.replicas} ${wait.timeoutMs}`]),
  ].join(', ');

const rateText = ([least, most]: readonly [number, number]): string =>
  least === most ? translate`${least} ops/s` : translate`${least} to ${most} ops/s`;

const wayText = (isReader: boolean, isOfReplicas: boolean, place: string): string => {
  const whole = isOfReplicas ? translate`the replicas of ${place}` : place;
  return isReader ? translate`reads from ${whole}` : translate`connects to ${whole}`;
};

const locatorText = ({ server, sentinel, sentinelOnce, cluster }: Locator): string => {
  if (server !== undefined) return server;
  if (cluster !== undefined) return translate`the cluster at ${cluster.nodes.join(', ')}`;
  if (sentinel === undefined) return translate`${sentinelOnce.name} via Sentinel, resolved once`;
  return sentinel.listens
    ? translate`${sentinel.name} via Sentinel, subscribed to events`
    : translate`${sentinel.name} via Sentinel`;
};

const injected = (style: Style, report: RunReport): string => {
  if (report.strikes.length === 0)
    return [title(style, translate`Injected faults`), indent(translate`none`)].join('\n');
  const inOrder = [...report.strikes].sort((left, right) => (left.atMs ?? Infinity) - (right.atMs ?? Infinity));
  return [
    title(style, translate`Injected faults`),
    table(
      style,
      ['time', 'action', 'target', 'resolved to', 'outcome'],
      inOrder.map((step) => [
        step.atMs === null ? style.colours.yellow(translate`never`) : seconds(step.atMs),
        step.entry.do,
        targetText(step.entry),
        step.resolved ?? '-',
        localize(step.phrase, step.outcome),
      ]),
    ),
  ].join('\n');
};

const ledger = (style: Style, report: RunReport): string => {
  const { ledger: sums } = report;
  const bugs = plural(sums.bugs, 'bug');
  return [
    title(style, translate`Write ledger`),
    indent(
      [
        translate`${grouped(sums.acknowledged)} acknowledged = ${grouped(sums.survived)} survived + ${grouped(sums.superseded)} superseded + ${grouped(sums.lost)} lost + ${grouped(sums.unknown)} unknown`,
        translate`${grouped(sums.lost)} lost = ${grouped(sums.permitted)} expected under this configuration + ${sums.bugs === 0 ? bugs : style.colours.red(bugs)}`,
        translate`${grouped(sums.unacknowledged)} not acknowledged, ${grouped(sums.unacknowledgedEffective)} of which took effect`,
        ...(sums.waited.acknowledged === 0
          ? []
          : [
              translate`${grouped(sums.waited.acknowledged)} also confirmed by WAIT, ${grouped(sums.waited.lost)} of which were lost`,
            ]),
      ].join('\n'),
    ),
  ].join('\n');
};

/** Formats the stale read statistics. Returns '' if the run had no reads. */
const staleReads = (style: Style, { staleness }: RunReport): string => {
  if (staleness.reads === 0) return '';
  const stale = translate`${grouped(staleness.stale)} of ${plural(staleness.reads, 'read')} returned stale data`;
  return [
    title(style, translate`Stale reads`),
    indent(
      staleness.stale === 0
        ? stale
        : translate`${stale}: max ${seconds(staleness.maxMs)}, median ${seconds(staleness.medianMs)}`,
    ),
  ].join('\n');
};

/** Formats the counts of full syncs and partial resyncs. Returns '' if no replica requested one. */
const syncs = (style: Style, { syncs: counts }: RunReport): string => {
  if (counts.full + counts.partialOk + counts.partialRefused === 0) return '';
  return [
    title(style, translate`Replica syncs started`),
    indent(
      translate`${grouped(counts.full)} full, ${grouped(counts.partialOk)} partial, ${plural(counts.partialRefused, 'request')} for a partial resync refused`,
    ),
  ].join('\n');
};

/** Formats lost writes by cause: bugs first, then the most frequent. Each group shows its first write as an example. */
const lostWrites = (style: Style, report: RunReport): string => {
  const groups = new Map<string, LostWrite[]>();
  for (const write of report.ledger.lostWrites) {
    const key = `${write.permitted ? 'permitted' : 'BUG'}|${write.cause}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [write]);
    else group.push(write);
  }
  const sorted = [...groups.values()].sort(
    (left, right) =>
      Number(left[0]?.permitted ?? true) - Number(right[0]?.permitted ?? true) || right.length - left.length,
  );
  if (sorted.length === 0) return '';
  return [title(style, translate`Lost writes by cause`), ...sorted.map((group) => lostGroup(style, group))].join('\n');
};

const lostGroup = (style: Style, group: readonly LostWrite[]): string => {
  const [first] = group;
  if (first === undefined) return '';
  const word = first.permitted
    ? style.colours.green(translate`expected under this configuration`)
    : style.colours.red(translate`BUG`);
  const chain = first.chain.map((step) => [
    step.node,
    seconds(step.atMs),
    `#${step.event}`,
    `${localize(step.phrase, step.what)} [${step.rule === null ? style.colours.red(translate`no rule explains this loss`) : localize(step.rulePhrase, step.rule)}]`,
  ]);
  const write = translate`${first.client} ${first.operation}, acknowledged at ${seconds(first.acknowledgedMs)}`;
  const waited =
    first.acknowledgedBy === null || first.acknowledgedBy === 0
      ? write
      : translate`${write}, confirmed by WAIT on ${plural(first.acknowledgedBy, 'replica')}`;
  return [
    indent(`${plural(group.length, 'write')}: ${localize(first.phrase, first.cause)}, ${word}`),
    indent(indent(wrap(style, translate`first write: ${waited} (${first.position ?? translate`not replicated`})`, 2))),
    ...(chain.length === 0
      ? []
      : [indent(table({ ...style, width: style.width - 2 }, ['node', 'time', 'event', 'what happened'], chain))]),
  ].join('\n');
};

/** Formats the downtime that availability probes measured in each zone. Returns '' if no probes ran. */
const availability = (style: Style, { zones }: RunReport): string => {
  const hasDiscarded = zones.some(({ discardedMs }) => discardedMs !== undefined);
  return zones.length === 0
    ? ''
    : [
        title(style, translate`Availability probes (whole run; waits under 1 s are not counted)`),
        table(
          style,
          ['zone', 'write downtime', ...(hasDiscarded ? ['writes discarded for'] : []), 'read downtime'],
          zones.map(({ zone, writeMs, readMs, discardedMs = 0 }) => [
            zone,
            seconds(writeMs),
            ...(hasDiscarded ? [seconds(discardedMs)] : []),
            seconds(readMs),
          ]),
        ),
      ].join('\n');
};

const nodes = (style: Style, scenario: ResolvedScenario, report: RunReport): string => {
  const digests = new Set(report.nodes.map((node) => node.digest).filter((digest) => digest !== null));
  const primaries = report.nodes.filter(({ role }) => role === 'primary').length;
  // Datasets can be compared only if every running node has a digest, which real servers lack.
  const isCompared = report.nodes.every(({ role, digest }) => role === null || digest !== null);
  return [
    title(style, translate`Final node state`),
    table(
      style,
      ['node', 'state', 'role', 'replica of', 'replication ID', 'offset', 'data'],
      report.nodes.map((node) => [
        node.name,
        localize(undefined, node.state),
        node.role === null ? '-' : localize(undefined, node.role),
        node.primary ?? '-',
        // A real server's replication ID is recorded as all zeros until it is known.
        node.replicationId?.slice(0, 12).replace(/^0+$/, '-') ?? '-',
        node.offset === null ? '-' : grouped(node.offset),
        node.digest?.slice(0, 16) ?? '-',
      ]),
    ),
    ...(primaries === report.nodes.filter(({ role }) => role !== null).length
      ? [
          indent(
            style.colours.dim(
              translate`For a server that has never replicated, this offset counts writes, and its own stays at 0.`,
            ),
          ),
        ]
      : []),
    ...(isCompared
      ? [
          indent(
            dataText(digests.size, primaries, scenario) ??
              style.colours.yellow(translate`${digests.size} different datasets`),
          ),
        ]
      : []),
  ].join('\n');
};

/** Describes the nodes' datasets if they are consistent. Returns null if they differ unexpectedly. */
const dataText = (dataSets: number, primaries: number, { topology: { cluster } }: ResolvedScenario): string | null => {
  if (dataSets <= 1) return translate`all nodes with data have the same dataset`;
  return cluster !== undefined && dataSets === primaries ? translate`${dataSets} datasets, one per primary` : null;
};

const verdicts = (style: Style, report: RunReport): string =>
  [
    title(style, translate`Invariants`),
    table(
      style,
      ['', 'invariant', 'verdict', 'expected', 'detail'],
      report.verdicts.map((each) => {
        // An invariant that cannot be observed in this environment does not count as an unmet expectation.
        const met =
          each.expected === null || each.verdict === 'not observable'
            ? each.verdict !== 'violated'
            : each.verdict === each.expected;
        return [
          met && each.verdict !== 'holds' && each.verdict !== 'violated' ? '-' : markOf(style, met),
          each.name,
          verdictText(each.verdict),
          each.expected === null ? '-' : verdictText(each.expected),
          localize(each.phrase, each.detail),
        ];
      }),
    ),
  ].join('\n');

const verdictText = (verdict: Verdict): string => localize(phrase(`verdict.${verdict}`));

/** Formats the table of metrics for which the scenario sets expected bounds. */
const bounds = (style: Style, { bounds: bounded = [], apps = [] }: RunReport): string =>
  bounded.length === 0
    ? ''
    : [
        title(style, translate`Expected metrics`),
        table(
          style,
          ['', 'metric', 'value', 'at least', 'at most'],
          bounded.map((bound) => [
            markOf(style, isWithin(bound)),
            localize(undefined, bound.what),
            grouped(bound.value),
            bound.min === null ? '-' : grouped(bound.min),
            bound.max === null ? '-' : grouped(bound.max),
          ]),
        ),
        ...(apps.length === 0
          ? []
          : [indent(translate`Counts of writes are those of the built-in clients, without applications.`)]),
      ].join('\n');

const markOf = (style: Style, isMet: boolean): string => (isMet ? style.colours.green('✓') : style.colours.red('✗'));
