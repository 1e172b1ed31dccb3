/** Infers a scenario file from a primary's logged failure: the deployment that the logs show, and a matching fault. */
import type { Phrase } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { VERSION_NAMES, type VersionName, versionOf } from '../../../../engine/index.ts';
import { duration } from '../../../base/text/formatValues.ts';
import { VERSION_DEFAULT } from '../../../model/topology/topology.ts';
import { eventsBeforeReplacement } from '../incidents/episodes.ts';
import type { IncidentFindings } from '../incidents/finding.ts';
import { type ReproductionCriteria, failureComparison } from './reproduction.ts';
import { type LogEvent, isKind, isMarkedDown, isRoleChange } from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import type { LogAnalysis } from '../logReport.ts';
import { nearestMultiple } from '../logTime.ts';
import type { PrimaryIncident } from '../incidents/primaryIncident.ts';
import { downAfterOf, givenTimeout } from '../incidents/timeouts.ts';
import type { GivenSetting } from '../read/givenSettings.ts';
import { lastUpTo, within } from '../within.ts';

export interface InferredScenario {
  /** The contents of a scenario file. */
  readonly file: object;
  readonly incident: IncidentFindings;
  readonly comparison: ReproductionCriteria;
  /** The values that were assumed because the logs do not show them. */
  readonly assumptions: readonly Phrase[];
  /**
   * The changes to this scenario that `--why` must not try when it searches for a cause. They would only undo a setting
   * that was added for the simulation, such as a very frequent save point.
   */
  readonly untried?: readonly string[];
}

const FAULT_AT_MS = 20 * MS_PER_SECOND;
const AFTER_MS = 40 * MS_PER_SECOND;
/** The maximum duration of a simulated fault. A longer logged fault is shortened. */
const FAULT_MS_MAX = 600 * MS_PER_SECOND;
const DEFAULTS = { downAfterMs: 30_000, failoverTimeoutMs: 180_000, nodeTimeoutMs: 15_000 } as const;
const SERVERS_MAX = 9;
/** Servers that fail together are marked down within this time. */
const VERDICTS_MS = 2 * MS_PER_SECOND;
/** Settings that the scenario takes from the given files. */
const COPIED: readonly string[] = [
  ...['replica-priority', 'repl-timeout', 'min-replicas-to-write', 'min-replicas-max-lag'],
  ...['stop-writes-on-bgsave-error', 'appendfsync'],
  ...['cluster-require-full-coverage', 'cluster-replica-validity-factor', 'cluster-replica-no-failover'],
];

const seconds = (ms: number): number => Math.max(MS_PER_SECOND / 2, nearestMultiple(ms, MS_PER_SECOND / 2));

class ScenarioDraft {
  readonly assumptions: Phrase[] = [];
  readonly untried: string[] = [];
  readonly history: LogHistory;
  readonly found: PrimaryIncident;
  readonly signs: readonly LogEvent[];
  readonly beganMs: number;
  private readonly names: Map<string, string> = new Map();

  constructor(history: LogHistory, found: PrimaryIncident) {
    this.history = history;
    this.found = found;
    this.signs = eventsBeforeReplacement(found.episode);
    const { earliestMs, latestMs } = found.incident.outage?.began ?? {};
    const lastMs = latestMs ?? found.incident.fromMs;
    // If no server marked the primary down, assume that the fault began at most a second before its latest possible
    // start.
    const firstMs = Math.max(earliestMs ?? lastMs, this.signs.some(isMarkedDown) ? 0 : lastMs - MS_PER_SECOND);
    this.beganMs = (firstMs + lastMs) / 2;
  }

  /** Maps a server's logged name to a name that is valid in a scenario and is not an address. */
  name(logged: string): string {
    const plain = logged
      .replace(/[^A-Za-z0-9]+/g, '-')
      .replace(/^-|-$/g, '')
      .slice(0, 40);
    const isUsable = /^[A-Za-z]/.test(plain) && ![...this.names.values()].includes(plain);
    const name = this.names.get(logged) ?? (isUsable ? plain : `server-${this.names.size + 1}`);
    this.names.set(logged, name);
    return name;
  }

  assumed<Value extends string | number>(setting: string, value: Value): Value {
    this.assumptions.push(said`${setting} ${value}`);
    return value;
  }
}

/** Returns the newest modelled version that is not newer than the version in the logs. */
export const versionIn = (history: LogHistory, assumptions: Phrase[]): VersionName => {
  const isValkey = history.events.some(({ entry }) => /\bPRIMARY\b/.test(entry.message));
  const [product = isValkey ? 'Valkey' : '', number = ''] =
    history.nodes.flatMap(({ entries }) => entries.findLast(({ name }) => name === 'version') ?? [])[0]?.groups ?? [];
  const rankOf = (text: string): number => text.split('.', 2).reduce((rank, part) => rank * 100 + Number(part), 0);
  const own = VERSION_NAMES.filter((name) => versionOf(name).product === product.toLowerCase());
  const found = own.findLast((name) => rankOf(versionOf(name).number) <= rankOf(number));
  const version = found ?? own[0] ?? VERSION_DEFAULT;
  if (found === undefined) assumptions.push(said`${'version'} ${version}`);
  return version;
};

const replicasIn = ({ history, found: { episode }, beganMs }: ScenarioDraft): readonly string[] => {
  const { primary, successor } = episode;
  const own = (['synced', 'connectFailed'] as const)
    .flatMap((kind) => history.all(kind))
    .filter(({ subject }) => subject === primary)
    .map(({ node }) => node);
  const listed = history
    .between('replicaFound', 0, beganMs)
    .filter(({ subject }) => subject === primary)
    .map(({ other = '' }) => other);
  const served = history.between('replicaOnline', 0, beganMs, primary).map(({ other }) => other);
  // A sentinel logs all replicas again after +switch-master, which gives another list of the replicas.
  const switched = episode.events.find(isKind('switched'));
  const moved = history
    .between('replicaFound', switched?.atMs ?? Infinity, (switched?.atMs ?? 0) + MS_PER_SECOND, switched?.node)
    .filter(({ subject, other }) => subject === successor && other !== primary)
    .map(({ other = '' }) => other);
  const after = moved.length === 0 ? [] : [successor, ...moved];
  // One replica may have several addresses, so the longest list is used instead of the union.
  const [most = []] = [own, listed, served, after]
    .map((names) => [...new Set(names)])
    .sort((a, b) => b.length - a.length);
  const all = successor === '' || most.includes(successor) ? most : [successor, ...most.slice(1)];
  return all.filter((name) => name !== primary).slice(0, SERVERS_MAX);
};

const persistenceIn = (draft: ScenarioDraft): readonly string[][] => {
  const { history, found } = draft;
  if (history.given.only('appendonly')?.value === 'yes') return [['appendonly', 'yes']];
  const saves = history.given.all('save');
  const points = saves.filter(({ file }) => file === saves[0]?.file).flatMap(({ value }) => value.split(/ +/));
  if (points.length > 0 && points.length % 2 === 0 && points.every((word) => /^\d+$/.test(word)))
    return [['save', ...points]];
  const start = history
    .between('role', found.incident.fromMs, found.episode.untilMs, found.episode.primary)
    .find(isRoleChange('started'));
  const error = draft.signs.find(isKind('MISCONF'))?.entry.name;
  if (start?.loaded?.source === 'aof' || error === 'aofFailed' || found.fault === 'slowDisk')
    return [['appendonly', draft.assumed('appendonly', 'yes')]];
  if ((start?.loaded?.source === 'snapshot' && !start.isEmpty) || error === 'saveFailed') {
    // With a realistic save point, the run would end before its first save.
    draft.untried.push('no-save');
    return [['save', ...draft.assumed('save', '5 1').split(' ')]];
  }
  draft.assumed('appendonly', 'no');
  draft.assumed('save', '""');
  return [['save', '']];
};

/**
 * Returns a server's directives from the user's files. A file named after a server applies to that server. A setting
 * from other files, or from any file of a cluster, applies to every server if all files agree on its value.
 */
const settingsOf = ({ history, found }: ScenarioDraft, server: string): readonly string[][] =>
  COPIED.flatMap((setting) => {
    const lines = history.given.all(setting);
    const ownerOf = ({ file }: GivenSetting): string | undefined =>
      history.nodes.find(({ name }) =>
        file
          .replace(/\.\w+$/, '')
          .split('/')
          .slice(-2)
          .includes(name),
      )?.name;
    const shared = history.given.only(setting);
    const isRuledOut = setting === 'replica-priority' && shared?.value === '0' && server === found.episode.successor;
    const line =
      lines.findLast((candidate) => ownerOf(candidate) === server) ??
      (isRuledOut || (!history.isCluster && lines.every((one) => ownerOf(one) !== undefined)) ? null : shared);
    return line === null ? [] : [[line.name, line.value]];
  });

/** Returns failover-timeout: as configured, or else inferred from the delay that a sentinel logged after its vote. */
const failoverTimeoutIn = (draft: ScenarioDraft): number => {
  const { history, found } = draft;
  const delay = history.between('delayed', found.incident.fromMs, found.episode.untilMs)[0];
  const vote = delay && lastUpTo(history.all('voted', delay.node), delay.atMs);
  const waitMs = delay === undefined || vote === undefined ? NaN : history.delayEndOf(delay) - vote.atMs;
  const given = givenTimeout(history, 'failover-timeout', 1, draft.signs.find(isKind('suspected'))?.monitored)?.ms;
  return (
    given ??
    (waitMs > MS_PER_SECOND
      ? nearestMultiple(waitMs / 2, MS_PER_SECOND)
      : draft.assumed('failover-timeout', DEFAULTS.failoverTimeoutMs))
  );
};

interface InferredSentinels {
  readonly processes: readonly { readonly name: string; readonly kind: 'sentinel' }[];
  readonly watch?: { readonly quorum: number; readonly downAfterMs: number; readonly failoverTimeoutMs: number };
  /** The sentinels that were down before the primary failed. `lost` lists the sentinels that failed with it. */
  readonly gone: readonly string[];
  readonly lost: readonly string[];
}

/**
 * Infers the sentinels' names. One sentinel may have several names, and several may share an address, so each kind of
 * evidence gives a count and the largest is used.
 */
const sentinelsIn = (
  draft: ScenarioDraft,
  observer: string | undefined,
  ofOthers: readonly LogEvent[],
): Set<string> => {
  const { history, signs, beganMs, found } = draft;
  const { aliases, nodes } = history;
  const logged = nodes.filter(({ isSentinel }) => isSentinel).map(({ name }) => name);
  const named = ofOthers.flatMap((event) =>
    event.kind === 'sentinelFound' ? aliases.name(event.id) : 'other' in event ? (event.other ?? []) : [],
  );
  const voters = within(history.of(observer ?? ''), beganMs, found.incident.toMs + MS_PER_SECOND).flatMap(({ entry }) =>
    entry.name === 'voteSeen' ? (entry.groups[0] ?? []) : [],
  );
  const ownId = history.of(observer ?? '').findLast(({ entry }) => entry.name === 'sentinelId')?.entry.groups[0];
  const states = new Map(ofOthers.filter(isKind('suspected', 'cleared')).map((one) => [one.other, one]));
  const dueMs = (signs.find(isKind('suspected', 'agreed'))?.atMs ?? beganMs) + VERDICTS_MS;
  const absent = [...states.values()].filter(({ kind, atMs }) => kind === 'suspected' && atMs <= dueMs);
  const listed = new Set([observer, ...named]).size;
  const isListed = history.all('sentinelFound', observer).length > 0;
  const count = Math.max(
    logged.length,
    listed,
    new Set(voters.filter((id) => id !== ownId)).size + absent.length + 1,
    signs.find(isKind('agreed'))?.of ?? 0,
    // If an election failed, assume two sentinels: a third could supply the majority that the election lacked.
    isListed ? 0 : signs.some(isKind('notElected')) ? 2 : 3,
  );
  // The list is truncated to `count` names. Sentinels that were marked down come near its start, because the scenario
  // injects faults into them and so must keep them.
  const missed = ofOthers.filter(isKind('suspected')).map(({ other }) => other);
  const names = [observer ?? [], ...missed, ...logged, ...named, ...voters.map((id) => aliases.name(id))].flat();
  const known = new Set([...new Set(names)].slice(0, count));
  while (known.size < count) known.add(`sentinel-${known.size + 1}-assumed`);
  if (!isListed || count > listed) draft.assumed('sentinels', count);
  return known;
};

const inferSentinels = (draft: ScenarioDraft): InferredSentinels => {
  const { history, signs, beganMs, found } = draft;
  const suspicion = signs.find(isKind('suspected'));
  const logged = history.nodes.filter(({ isSentinel }) => isSentinel).map(({ name }) => name);
  const observer = signs.find(isKind('agreed'))?.node ?? suspicion?.node ?? logged[0];
  const isOrdered = found.episode.events.some(({ by }) => by !== undefined && by !== 'client');
  if (observer === undefined && !isOrdered) return { processes: [], gone: [], lost: [] };
  const ofOthers = history
    .of(observer ?? '')
    .filter(({ instance, atMs }) => instance === 'sentinel' && atMs <= found.incident.toMs);
  const known = sentinelsIn(draft, observer, ofOthers);
  const exactMs =
    (found.incident.outage?.began.earliestMs ?? null) === null || suspicion === undefined
      ? null
      : nearestMultiple(suspicion.atMs - beganMs, MS_PER_SECOND);
  const downAfterMs =
    (suspicion && downAfterOf(history, suspicion)?.ms) ??
    givenTimeout(history, 'down-after-milliseconds', 1)?.ms ??
    (exactMs || draft.assumed('down-after-milliseconds', DEFAULTS.downAfterMs));
  const quorum =
    signs.find(isKind('agreed'))?.of ||
    history.all('monitoring').at(-1)?.quorum ||
    draft.assumed('quorum', Math.floor(known.size / 2) + 1);
  if (quorum > known.size) draft.assumed('quorum', known.size);
  const missedAt = (atMs: number): readonly string[] => {
    const last = new Map(
      ofOthers
        .filter(isKind('suspected', 'cleared'))
        .filter((one) => one.atMs <= atMs)
        .map((one) => [one.other, one.kind]),
    );
    return [...last].flatMap(([name, kind]) => (kind === 'suspected' ? [draft.name(name)] : []));
  };
  const verdictMs = suspicion?.atMs ?? beganMs;
  const gone = missedAt(verdictMs - VERDICTS_MS);
  return {
    processes: [...known].slice(0, 2 * SERVERS_MAX).map((name) => ({ name: draft.name(name), kind: 'sentinel' })),
    watch: { quorum: Math.min(quorum, known.size), downAfterMs, failoverTimeoutMs: failoverTimeoutIn(draft) },
    gone,
    lost: missedAt(verdictMs + VERDICTS_MS).filter((name) => !gone.includes(name)),
  };
};

/** Returns how long the fault lasted, or null if the logs do not show its end. */
const faultDurationMs = (
  { history, found: { episode, incident }, beganMs }: ScenarioDraft,
  timeoutMs: number,
): number | null => {
  const { primary, untilMs } = episode;
  const [end] = [
    ...history.between('starting', incident.fromMs, untilMs, primary),
    ...history.between('writable', incident.fromMs, untilMs, primary),
    ...history.between('cleared', incident.fromMs, untilMs).filter(({ other }) => other === primary),
    ...history.between('role', incident.fromMs, untilMs, primary),
  ].sort((left, right) => left.atMs - right.atMs);
  // If the outage's start is unknown, `beganMs` is the time of the first SDOWN or FAIL, so add the timeout.
  const hiddenMs = incident.outage?.began.earliestMs === null ? timeoutMs : 0;
  return end === undefined ? null : Math.min(FAULT_MS_MAX, seconds(end.atMs - beganMs + hiddenMs));
};

/** Returns whether to simulate a client that stays with the old primary, which kept running after it was replaced. */
const hasWaitingClient = ({ found, history }: ScenarioDraft): boolean =>
  found.incident.loss?.extent === 'bytes' && !history.isCluster;

const faultSteps = (
  draft: ScenarioDraft,
  { processes, lost }: InferredSentinels,
  forMs: number | null,
): readonly object[] => {
  const { fault, episode } = draft.found;
  const target = draft.name(episode.primary);
  const when = { atMs: FAULT_AT_MS };
  const lasting = forMs === null ? {} : { forMs };
  const each = (what: string): readonly object[] =>
    [target, ...lost].map((name) => ({ when, do: what, target: name, ...lasting }));
  const [first] = episode.events;
  switch (fault) {
    case 'requested': {
      const words = first?.kind === 'requested' ? (first.text ?? '').split(' ') : [];
      const isOfSentinel = words[0] === 'SENTINEL';
      const to = isOfSentinel ? processes[0]?.name : words[0] === 'CLUSTER' ? 'a replica of slot 0' : target;
      const isDown = draft.history.between('starting', draft.beganMs, episode.untilMs, episode.primary).length > 0;
      return [
        ...(isDown ? each(draft.assumed('fault', 'kill')) : []),
        ...(words.length === 0
          ? []
          : [{ when, do: 'command', target: to, with: { argv: isOfSentinel ? [...words, target] : words } }]),
      ];
    }
    case 'shutdown':
      return each('terminate');
    case 'killed':
      return each('kill');
    case 'crashed':
      draft.assumptions.push(said`a kill in place of the fatal error, which cannot be simulated`);
      return each('kill');
    case 'slowScript':
      draft.assumptions.push(said`a pause in place of the script, which cannot be simulated`);
      return each('pause');
    case 'diskError':
      return each(draft.assumed('fault', 'fullDisk'));
    case 'slowDisk':
      return each(draft.assumed('fault', 'stuckDisk'));
    case 'network':
      return [
        {
          when,
          do: 'partition',
          with: { groups: [[target, ...lost, ...(hasWaitingClient(draft) ? ['waits'] : [])], ['the others']] },
          ...lasting,
        },
      ];
    case 'lost':
      draft.assumed('fault', 'power');
      return [
        ...each('power'),
        ...(forMs === null
          ? []
          : [target, ...lost].map((name) => ({
              when: { atMs: FAULT_AT_MS + forMs + 100 },
              do: 'start',
              target: name,
            }))),
      ];
    default:
      return each(draft.assumed('fault', 'pause'));
  }
};

/**
 * Returns the plan steps for replicas that were down when the failover was due. Each is killed before the primary's
 * fault, and restarted when the logs show it back.
 */
const replicaSteps = (draft: ScenarioDraft, replicas: readonly string[]): readonly object[] => {
  const { history, beganMs, signs } = draft;
  const verdict = signs.find(isKind('suspected', 'failed', 'toldFailed'));
  if (verdict === undefined) return [];
  const changes = history.of(verdict.node).filter(isKind('suspected', 'failed', 'toldFailed', 'cleared'));
  return replicas.flatMap((replica) => {
    const own = changes.filter(({ other }) => other === replica);
    const down = [lastUpTo(own, verdict.atMs), ...within(own, verdict.atMs, verdict.atMs + VERDICTS_MS)].find(
      (one) => one !== undefined && one.kind !== 'cleared',
    );
    // In a cluster, a plan step can target only the first replica of a shard.
    if (down === undefined || (history.isCluster && replicas.length > 1)) return [];
    const back = own.find(({ kind, atMs }) => kind === 'cleared' && atMs > down.atMs);
    const leadMs = Math.min(FAULT_AT_MS / 4, seconds(verdict.atMs - down.atMs));
    draft.assumptions.push(said`a kill of the replica ${replica}`);
    return {
      when: { atMs: FAULT_AT_MS - leadMs },
      do: 'kill',
      target: history.isCluster ? 'a replica of slot 0' : draft.name(replica),
      ...(back === undefined ? {} : { forMs: leadMs + Math.min(FAULT_MS_MAX, seconds(back.atMs - beganMs)) }),
    };
  });
};

/** Returns the plan steps for the role changes that a client requested after the fault. */
const manualSteps = (draft: ScenarioDraft): readonly { readonly when: { readonly atMs: number } }[] => {
  const { episode } = draft.found;
  const whenOf = (atMs: number): { readonly atMs: number } => ({
    atMs: FAULT_AT_MS + Math.min(FAULT_MS_MAX, Math.max(0, Math.floor(atMs - draft.beganMs))),
  });
  const requests = draft.signs
    .slice(1)
    .filter(({ kind, text = '' }) => kind === 'requested' && text.startsWith('CLUSTER'))
    .map(({ atMs, text = '' }) => ({
      when: whenOf(atMs),
      do: 'command',
      target: 'a replica of slot 0',
      with: { argv: text.split(' ') },
    }));
  const changes = episode.events.filter(isKind('role')).flatMap(({ by, atMs, node, isPrimary }) => {
    if (by !== 'client' || ![episode.primary, episode.successor].includes(node)) return [];
    const step = { when: whenOf(atMs), target: draft.name(node) };
    return [
      isPrimary
        ? { ...step, do: 'promote' }
        : { ...step, do: 'follow', with: { primary: draft.name(episode.successor) } },
    ];
  });
  return [...requests, ...changes];
};

/**
 * Returns the configured cluster-node-timeout. If none is given, estimates it from the time of the FAIL verdict, which
 * comes one to two timeouts after the fault.
 */
const nodeTimeoutIn = (draft: ScenarioDraft): number => {
  const { history, signs, found, beganMs } = draft;
  const verdict = signs.find(isKind('failed', 'toldFailed'));
  const isDated = verdict !== undefined && (found.incident.outage?.began.earliestMs ?? null) !== null;
  const detectionMs = isDated ? verdict.atMs - beganMs : Infinity;
  const fittingMs = detectionMs < DEFAULTS.nodeTimeoutMs ? seconds((detectionMs * 2) / 3) : DEFAULTS.nodeTimeoutMs;
  return givenTimeout(history, 'cluster-node-timeout', 1)?.ms ?? draft.assumed('cluster-node-timeout', fittingMs);
};

/**
 * Infers a scenario from a primary's logged failure. Returns null if the logs show no fault that a plan can express.
 */
export const failureScenario = (
  analysis: LogAnalysis,
  found: PrimaryIncident,
  name: string,
): InferredScenario | null => {
  const { history } = analysis;
  const draft = new ScenarioDraft(history, found);
  const primary = draft.name(found.episode.primary);
  const version = versionIn(history, draft.assumptions);
  const replicas = replicasIn(draft);
  for (const replica of replicas) draft.name(replica);
  const watchers: InferredSentinels = history.isCluster ? { processes: [], gone: [], lost: [] } : inferSentinels(draft);
  const nodeTimeoutMs = history.isCluster ? nodeTimeoutIn(draft) : 0;
  const directives = [
    ...persistenceIn(draft),
    ...(history.isCluster ? [['cluster-node-timeout', String(nodeTimeoutMs)]] : []),
  ];
  const timeoutMs = watchers.watch?.downAfterMs ?? nodeTimeoutMs;
  const forMs = faultDurationMs(draft, timeoutMs);
  if (replicas.length === 0 && !history.isCluster) draft.assumptions.push(said`no replica`);
  const manual = manualSteps(draft);
  const steps = [...faultSteps(draft, watchers, forMs), ...manual];
  if (steps.length === 0) return null;
  if (forMs === FAULT_MS_MAX) draft.assumptions.push(said`a fault of only ${duration(forMs)}`);
  for (const { incident } of history.isCluster ? analysis.primaries : [])
    if (
      incident.outage &&
      incident.node !== found.incident.node &&
      incident.fromMs < found.incident.toMs &&
      incident.toMs > found.incident.fromMs
    )
      draft.assumptions.push(said`no fault of ${incident.node}`);
  const { processes, watch, gone } = watchers;
  const perShard = history.isCluster ? replicas.length || draft.assumed('cluster-replicas', 1) : 0;
  const shards = !history.isCluster
    ? 0
    : [...history.given.members.values()].filter(({ hasSlots }) => hasSlots).length || draft.assumed('primaries', 3);
  const others = Array.from(
    { length: Math.max(0, Math.min(shards, SERVERS_MAX) * (perShard + 1) - 1) },
    (_, index) => `node ${index + 2}`,
  );
  const dataNodes = history.isCluster
    ? [found.episode.primary, ...others].map((node) => ({ name: node }))
    : [{ name: found.episode.primary }, ...replicas.map((replica) => ({ name: replica, follows: primary }))];
  const hasDiverged = hasWaitingClient(draft);
  if (hasDiverged) draft.assumptions.push(said`a client that stays with the old primary`);
  const file = {
    name,
    ...(hasDiverged ? { workload: { clients: [{ name: 'asks' }, { name: 'waits', timeoutMs: 0 }] } } : {}),
    topology: {
      processes: [
        ...dataNodes.map((node) => ({
          ...node,
          name: draft.name(node.name),
          version,
          directives: [...directives, ...settingsOf(draft, node.name)],
        })),
        ...processes.map((process) => ({ ...process, version })),
      ],
      ...(history.isCluster ? { cluster: { replicas: perShard } } : watch === undefined ? {} : { watch }),
    },
    plan: [
      ...gone.map((target) => ({ when: { atMs: FAULT_AT_MS / 2 }, do: 'stop', target })),
      ...replicaSteps(draft, replicas),
      ...steps,
    ],
    durationMs: Math.max(FAULT_AT_MS + (forMs ?? timeoutMs), ...manual.map(({ when }) => when.atMs)) + AFTER_MS,
  };
  return {
    file,
    incident: found.incident,
    comparison: failureComparison(analysis, found, primary),
    assumptions: draft.assumptions,
    untried: draft.untried,
  };
};
