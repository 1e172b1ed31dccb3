/**
 * Checks the statements that `explain` infers from logs, and their assumptions, against the simulated run. An inference
 * counts as false if all its assumptions held but its conclusion does not.
 */
import type { Assumption, InferredKind, UnknownKind } from '../../../sim/inputs/logs/incidents/finding.ts';
import { type Check, SHOWN, happened } from './shownChecks.ts';
import { type Claim, NETWORK, TOLERANCE_MS, type TrueLine } from './truth.ts';

/** Matches the faults that make clients wait but leave nothing in the server's log. */
const UNLOGGED = /^(?:pause|stuckDisk|slowDisk)$|"PAUSE"/;

const spanOf = ({ incident: { outage, fromMs, toMs }, earliest, latest }: Claim) =>
  [earliest(Math.min(fromMs, outage?.began.earliestMs ?? outage?.began.latestMs ?? fromMs)), latest(toMs)] as const;

/** Returns the times of day in a statement's text, as milliseconds on the report's clock. */
const timesIn = ({ text, incident }: Claim): number[] =>
  [...text.matchAll(/\d\d:\d\d:\d\d\.\d/g)].map(([time]) =>
    Date.parse(`${new Date(incident.fromMs).toISOString().slice(0, 11)}${time}Z`),
  );

const stepIn = (claim: Claim, what: RegExp, nodes: readonly string[] | null, earlierMs = 0): boolean =>
  claim.truth.steps(what, nodes, spanOf(claim)[0] - earlierMs, spanOf(claim)[1]).length > 0;

/** Returns the servers that the incident treats as primary of its shard, and the time when the successor took over. */
const tenuresOf = (claim: Claim) => {
  const { truth, incident, primary, successor } = claim;
  const changes = incident.statements
    .filter(({ kind, basis }) => basis !== 'advice' && ['promoted', 'announced', 'demoted', 'started'].includes(kind))
    .map(({ kind, text, lines: [first] }) => ({
      kind,
      nodes: truth.namedIn(text).at(-1) ?? [],
      atMs: (first && truth.lineAt(first)?.atMs) ?? 0,
    }));
  const replacedMs = Math.min(
    ...changes
      .filter(({ kind, nodes }) => kind !== 'started' && nodes.some((one) => successor.includes(one)))
      .map(({ atMs }) => atMs),
  );
  return { replacedMs, all: [...primary, ...successor, ...changes.flatMap(({ nodes }) => nodes)] };
};

/** Returns whether an outage's times rely on the assumption that no machine rebooted, although one did. */
export const isHiddenReboot: Check = (claim) =>
  claim.incident.statements.some(({ kind, assumes }) => kind === 'outage' && assumes?.includes('noReboot')) &&
  !ASSUMED.noReboot(claim);

/** Returns whether the supposed primary is really a replica, which an excerpt of its replica's log cannot show. */
const isHiddenReplica: Check = ({ truth, primary, lines: [first] }) =>
  !truth.isWhole &&
  !primary.includes(first?.server ?? '') &&
  truth.events(['role'], primary, 0, first?.atMs ?? 0).at(-1)?.isPrimary === false;

/**
 * Checks an outage's outer bounds, which must be right even if assumptions fail: the primary was running at the
 * earliest start, and some primary was running by the latest end.
 */
const hasTrueLimits: Check = (claim) => {
  const { truth, incident, primary, earliest, latest } = claim;
  const { began, ended } = incident.outage ?? { began: null, ended: null };
  if (began === null || began.latestMs === null) return false;
  if (claim.statement.assumes?.includes('used') && isHiddenReplica(claim)) return true;
  // A log excerpt may not name the successor, so accept any server that was promoted during the incident.
  const unnamed = truth.isWhole
    ? []
    : truth.events(['role'], null, ...spanOf(claim)).filter(({ change }) => change === 'promoted');
  const all = [...tenuresOf(claim).all, ...unnamed.map(({ node }) => node)];
  // A log excerpt may not show that the cluster was already down, contrary to the stated assumption.
  const isHiddenState =
    !truth.isWhole && truth.run.scenario.topology.cluster !== undefined && claim.statement.assumes?.includes('served');
  const [sinceMs, endMs] = [isHiddenReboot(claim) || isHiddenState ? null : began.earliestMs, ended?.latestMs ?? null];
  return (
    (sinceMs === null ||
      primary.length === 0 ||
      truth.wasPrimary(primary, earliest(sinceMs), latest(began.latestMs))) &&
    (endMs === null || all.length === 0 || truth.wasPrimary(all, earliest(ended?.earliestMs ?? 0), latest(endMs)))
  );
};

/**
 * Checks that no write was acknowledged between an outage's latest start and earliest end, and that the primary was not
 * already paused before it.
 */
const outage: Check = (claim) => {
  const { truth, incident, primary, successor, earliest, latest } = claim;
  const { began, ended } = incident.outage ?? {};
  const { replacedMs } = tenuresOf(claim);
  const [fromMs, toMs] = [latest(began?.latestMs ?? 0), earliest(ended?.earliestMs ?? 0)];
  const served = [
    ...truth.served(primary, fromMs, Math.min(toMs, replacedMs)),
    ...truth.served(successor, Math.max(fromMs, replacedMs), toMs),
  ];
  const sinceMs = earliest(began?.earliestMs ?? 0);
  const wasPaused = truth
    .steps(/^pause$/, primary, sinceMs, sinceMs)
    .filter(({ endedMs }) => (endedMs ?? Infinity) >= fromMs)
    // A pause holds only the process that it hit. A server that logged since then has restarted, and was running.
    .some(({ atMs }) =>
      primary.some((node) => !truth.run.logs[node]?.some((line) => line.atMs > (atMs ?? 0) && line.atMs <= sinceMs)),
    );
  return (
    served.length === 0 && !wasPaused && (truth.run.scenario.topology.cluster === undefined || ASSUMED.slots(claim))
  );
};

const ends =
  (kinds: RegExp): Check =>
  (claim) => {
    const toMs = Math.max(...claim.lines.map(({ atMs }) => atMs));
    const end = claim.truth.events(['ended'], claim.primary.length === 0 ? null : claim.primary, 0, toMs).at(-1);
    return end !== undefined && kinds.test(`${end.end.kind} ${end.end.status ?? 0}`);
  };

const minority: Check = (claim) =>
  stepIn(claim, /^(?:kill|stop|power|pause|terminate|recreate|\w+Disk|ioError)$/, null, 10_000) ||
  stepIn(claim, NETWORK, null, 10_000);

/** Checks that no write was lost during the incident. The time before the first log line is not covered. */
const nothingLost: Check = (claim) => {
  const [fromMs, toMs] = spanOf(claim);
  return claim.truth.lost(claim.primary, Math.max(fromMs, claim.truth.lines[0]?.atMs ?? 0), toMs).length === 0;
};

/** Checks a stated upper bound on the lost bytes, given that every write takes at least 30 bytes. */
const atMost: Check = (claim) => {
  const bytes = Number(/most ([\d,]+) bytes/.exec(claim.text)?.[1]?.replaceAll(',', ''));
  const lastMs = claim.statement.kind === 'lagging' ? (claim.lines[0]?.atMs ?? 0) : Infinity;
  // The successor may have lost its link in an earlier incident, which has its own loss.
  const times = claim.incident.statements.flatMap(({ kind, event }) =>
    kind === 'promoted' ? (event?.atMs ?? []) : [],
  );
  const fromMs =
    claim.incident.outage === undefined && times.length > 0
      ? Math.max(spanOf(claim)[0], claim.earliest(Math.min(...times)))
      : spanOf(claim)[0];
  return (
    claim.truth.lost(claim.primary, fromMs, spanOf(claim)[1]).filter(({ acknowledgedMs }) => acknowledgedMs < lastMs)
      .length *
      30 <=
    bytes
  );
};

/** Returns whether the ledger counts all the primary's writes in the interval as lost, or could not read them back. */
const allLost = ({ truth, primary }: Claim, fromMs: number, toMs: number): boolean => {
  const { lostWrites, unknown, superseded } = truth.run.report.ledger;
  // Without replication offsets, the ledger cannot distinguish a lost write to a register from an overwritten one.
  const unseen = lostWrites.some(({ position }) => position === null) ? superseded : 0;
  const lost = lostWrites.filter(
    ({ node, acknowledgedMs }) => primary.includes(node ?? '') && acknowledgedMs >= fromMs,
  );
  return (
    unknown > 0 ||
    lost.length + unseen >= truth.served(primary, fromMs, toMs).filter(({ probe }) => probe === undefined).length
  );
};

/** Returns the last server start that a statement cites, and that server's preceding exit. */
const restartOf = ({ truth, lines }: Claim) => {
  const ready = lines.findLast(({ text }) => /Ready to accept/.test(text));
  return { ready, end: truth.events(['ended'], [ready?.server ?? ''], 0, ready?.atMs ?? 0).at(-1) };
};

/** Counts the client writes to the incident's shard before the first line that the statement cites. */
const writesBefore = ({ truth, primary, lines }: Claim) => {
  const shard = truth.run.scenario.topology.cluster === undefined ? Object.keys(truth.run.logs) : primary;
  const untilMs = lines[0]?.atMs ?? 0;
  return { shard, untilMs, count: truth.served(shard, 0, untilMs).filter(({ probe }) => probe === undefined).length };
};

const everything: Check = (claim) => {
  const { lostWrites, unknown } = claim.truth.run.report.ledger;
  const { shard, untilMs, count } = writesBefore(claim);
  const lost = lostWrites.filter(({ node, acknowledgedMs }) => shard.includes(node ?? '') && acknowledgedMs <= untilMs);
  // Half is enough, because overwritten registers count as superseded and the plan may have deleted keys.
  return unknown > 0 || (count > 0 && lost.length >= count / 2);
};

/**
 * Checks that the stated wait fits between lost elections and the next ones, and within the retry delay that the
 * sentinel really had. No sentinel may have won in that time, and the primary may have served no write.
 */
const electionWait: Check = ({ truth, text, primary, lines }) => {
  const [{ server, atMs: fromMs }] = lines as [TrueLine];
  const [, timeoutMs = 180_000] =
    /failover-timeout","[^"]+","(\d+)/.exec(JSON.stringify(truth.run.scenario.topology)) ?? [];
  const toMs = truth.events(['elected'], null, fromMs, Infinity)[0]?.atMs ?? truth.run.endMs;
  const waits = truth.events(['notElected'], [server], fromMs - TOLERANCE_MS, toMs).map(({ atMs }) => {
    const triedMs = truth.events(['candidate', 'voted'], [server], 0, atMs).at(-1)?.atMs ?? 0;
    const retryMs = truth.events(['candidate'], null, atMs, toMs)[0]?.atMs ?? atMs;
    // A sentinel adds up to a second to its delay at random.
    const isDelayed = retryMs <= triedMs + 2 * Number(timeoutMs) + 1000 + TOLERANCE_MS;
    return isDelayed && truth.served(primary, atMs, retryMs).length === 0 ? retryMs - atMs + TOLERANCE_MS : 0;
  });
  return 1000 * Number(/spent ([\d.]+) s/.exec(text)?.[1]) <= waits.reduce((sum, ms) => sum + ms, 0);
};

/** For each kind of inference, a check of the part that must be true even if its assumptions fail. */
export const CERTAIN: Partial<Record<InferredKind, Check>> = {
  outage: hasTrueLimits,
  cutOff: (claim) =>
    claim.truth
      .events(['role'], claim.successor, ...spanOf(claim))
      .some(({ isPrimary, wasPrimary }) => isPrimary && wasPrimary === false),
};

export const INFERRED: Record<InferredKind, Check> = {
  started: happened(['role'], (event, { truth }) => {
    const loaded = truth.run.logs[event.node]?.findLast(
      ({ text, atMs }) => /keys loaded|loaded from app/.test(text) && atMs <= event.atMs,
    );
    return (
      event.kind === 'role' && event.isPrimary && (event.isEmpty || loaded?.text.includes('keys loaded: 0') === true)
    );
  }),
  announced: SHOWN.announced,
  crashed: happened(['ended', 'crashed'], undefined, 2000),
  outage,
  electionWait,
  paused: (claim) => {
    const [fromMs = 0, toMs = 0] = timesIn(claim);
    return claim.truth.served(claim.primary, claim.latest(fromMs), claim.earliest(toMs)).length === 0;
  },
  phases: ({ truth, text, lines: [verdict, promotion], earliest, latest }) => {
    const [, amount, unit] = /followed ([\d.]+) (m?s)/.exec(text) ?? [];
    const errorMs = Number(amount) * (unit === 's' ? 1000 : 1) - ((promotion?.atMs ?? 0) - (verdict?.atMs ?? 0));
    return (
      Math.abs(errorMs) <= latest(0) - earliest(0) &&
      truth.events(['agreed', 'failed'], [verdict?.server ?? ''], 0, promotion?.atMs ?? 0).length > 0
    );
  },
  transfer: ({ truth, text, lines: [failure, start] }) => {
    const [, amount, unit] = /after ([\d.]+) (m?s)/.exec(text) ?? [];
    const [fromMs, toMs] = [start?.atMs ?? 0, failure?.atMs ?? 0];
    const errorMs = Number(amount) * (unit === 's' ? 1000 : 1) - (toMs - fromMs);
    const wasComplete = truth.run.logs[start?.server ?? '']?.some(
      (one) => one.atMs >= fromMs && one.atMs <= toMs && one.text.includes('Loading DB in memory'),
    );
    return (
      (!wasComplete || /to parser/.test(start?.text ?? '')) &&
      Math.abs(errorMs) < TOLERANCE_MS &&
      truth.events(['synced'], [start?.server ?? ''], fromMs, toMs).length === 0
    );
  },
  tooFewReplicas: (claim) => {
    const [fromMs = 0, toMs = fromMs] = timesIn(claim);
    return (
      claim.truth.served(claim.truth.namedIn(claim.text)[0] ?? [], claim.latest(fromMs) + 1000, claim.earliest(toMs))
        .length === 0
    );
  },
  killed: ends(/^kill/),
  lost: ends(/^(?:kill|power|exit [^0])/),
  ended: ends(/./),
  network: (claim) =>
    stepIn(claim, NETWORK, null, 10_000) ||
    (claim.text.includes('PAUSE') && stepIn(claim, /"PAUSE"|"requirepass"/, claim.primary)),
  notRestarted: ({ truth, primary, incident, latest, lines: [, after] }) =>
    truth.events(['ended'], primary, latest(incident.outage?.began.latestMs ?? incident.fromMs), after?.atMs ?? 0)
      .length === 0,
  slowDisk: (claim) => stepIn(claim, /Disk/, claim.primary, 5000),
  wrongRole: ({ truth, text, lines: [ready] }) =>
    truth
      .events(['role'], [ready?.server ?? ''], ready?.atMs ?? 0, (ready?.atMs ?? 0) + 2000)
      .some(
        (one) =>
          !one.isPrimary &&
          truth.namedIn(text).every((owners) => owners.includes(one.node) || owners.includes(one.primary ?? '')),
      ),
  writeRate: ({ text, lines: [start, full] }) => {
    const [, amount, unit = ''] = /at ([\d.]+) (\w+)\/s/.exec(text) ?? [];
    const rate = Number(amount) * 1024 ** ['B', 'KB', 'MB', 'GB'].indexOf(unit);
    const bytes = Number(/omem=(\d+)/.exec(full?.text ?? '')?.[1]);
    return Math.abs(Math.log((rate * ((full?.atMs ?? 0) - (start?.atMs ?? 0))) / 1000 / bytes)) < Math.log(2);
  },
  minority,
  noMajority: minority,
  notElected: happened(['notElected'], (event, { text }) => {
    const [votes, , known = 0] = (text.match(/ \d+ /g) ?? []).map(Number);
    return event.kind === 'notElected' && event.votes === votes && event.known >= known;
  }),
  noQuorum: ({ truth, lines: [first] }) =>
    truth.events(['agreed'], [first?.server ?? ''], first?.atMs ?? 0, (first?.atMs ?? 0) + 2500).length === 0,
  forgotten: ({ truth, text, lines: [first, last] }) =>
    truth.events(
      [text.includes('the replicas') ? 'replicaFound' : 'sentinelFound'],
      [first?.server ?? ''],
      (first?.atMs ?? 0) + 1,
      (last?.atMs ?? 0) - 3000,
    ).length === 0,
  promotionUndone: ({ truth, text, lines: [choice, undoing] }) =>
    truth
      .events(['role'], truth.namedIn(text)[0] ?? null, choice?.atMs ?? 0, undoing?.atMs ?? 0)
      .some(({ isPrimary }) => isPrimary),
  slowDetection: ({ truth, text }) => {
    const values = JSON.stringify(truth.run.scenario.topology).matchAll(
      /(?:down-after-milliseconds","[^"]+|cluster-node-timeout)","(\d+)/g,
    );
    return [30_000, ...[...values].map(([, ms]) => Number(ms))].some(
      (ms) => Math.abs(ms - Number(/about (\d+)/.exec(text)?.[1])) <= 200,
    );
  },
  tooOld: ({ truth, lines: [start, stale] }) =>
    truth.events(['synced'], [stale?.server ?? ''], start?.atMs ?? 0, stale?.atMs ?? 0).length === 0,
  nothing: nothingLost,
  saved: ({ truth, primary, lines }) => truth.lost(primary, lines[0]?.atMs ?? 0, lines.at(-1)?.atMs ?? 0).length === 0,
  inSync: (claim) =>
    claim.truth
      .lost(claim.primary, ...spanOf(claim))
      .every(({ acknowledgedMs }) => acknowledgedMs > (claim.lines[0]?.atMs ?? 0)),
  lagging: atMost,
  diverged: atMost,
  cutOff: (claim) => {
    const [fromMs, toMs] = [claim.latest(timesIn(claim)[0] ?? 0), tenuresOf(claim).replacedMs];
    return claim.truth.events(['synced'], claim.successor, fromMs, toMs).length === 0 && allLost(claim, fromMs, toMs);
  },
  secondPrimary: (claim) => {
    const [fromMs = 0, toMs = 0] = timesIn(claim);
    return (
      claim.truth.wasPrimary(claim.primary, claim.earliest(toMs), claim.latest(toMs)) &&
      allLost(claim, claim.latest(fromMs), claim.earliest(toMs))
    );
  },
  overwritten: ({ truth, text, lines: [flush] }) => {
    const role = truth.events(['role'], [flush?.server ?? ''], 0, flush?.atMs ?? 0).at(-1);
    return truth
      .namedIn(text)
      .every((owners) => owners.includes(role?.node ?? '') || owners.includes(role?.primary ?? ''));
  },
  rolledBack: ({ truth, text, lines: [refusal, start] }) =>
    truth.events(['role'], [start?.server ?? ''], 0, refusal?.atMs ?? 0).at(-1)?.change === 'started' &&
    truth.events(['discarded'], truth.namedIn(text)[1] ?? null, refusal?.atMs ?? 0, Infinity).length > 0,
  snapshot: (claim) => {
    const { ready, end } = restartOf(claim);
    const savedMs = (ready?.atMs ?? 0) - (Number(/It was ([\d.]+) s old/.exec(claim.text)?.[1] ?? 0) - 1) * 1000;
    return end !== undefined && allLost(claim, savedMs, end.atMs);
  },
  staleAof: (claim) => {
    const { ready, end } = restartOf(claim);
    const off = claim.truth.steps(/"appendonly","no"/, [ready?.server ?? ''], 0, end?.atMs ?? 0).at(-1);
    const rewrite = claim.truth.run.logs[ready?.server ?? '']?.findLast(
      ({ text, atMs }) => text.includes('AOF rewrite finished') && atMs < (end?.atMs ?? 0),
    );
    return (
      off !== undefined &&
      allLost(claim, Math.max(off.endedMs ?? Infinity, rewrite?.atMs ?? 0) + TOLERANCE_MS, end?.atMs ?? 0)
    );
  },
  everything,
};

const isOtherPromoted = (claim: Claim): boolean =>
  claim.truth
    .events(['role'], null, spanOf(claim)[0], Infinity)
    .some(({ change, wasPrimary, isPrimary }) => isPrimary && (change === 'promoted' || wasPrimary === false));

/** Returns whether a promoted server later exited. An excerpt without that server's log is then incomplete. */
const hasSuccessorEnded = (claim: Claim): boolean =>
  claim.truth
    .events(['role'], null, 0, spanOf(claim)[1])
    .some(
      ({ change, node, atMs }) =>
        change === 'promoted' && claim.truth.events(['ended'], [node], atMs, spanOf(claim)[1]).length > 0,
    );

export const ASSUMED: Record<Assumption, Check> = {
  complete: (claim) =>
    !claim.truth.hasWrongClock && (claim.truth.isWhole || (claim.truth.isUnbroken && !hasSuccessorEnded(claim))),
  // An excerpt may not show that its server is in a cluster, where a primary without slots serves no writes.
  served: (claim) =>
    !stepIn(claim, UNLOGGED, claim.primary) &&
    (claim.truth.isWhole || claim.truth.run.scenario.topology.cluster === undefined || ASSUMED.slots(claim)),
  unreachable: (claim) => !stepIn(claim, NETWORK, null),
  used: (claim) =>
    !isHiddenReplica(claim) &&
    claim.truth.run.served.every(
      ({ fromMs, toMs }) => fromMs < spanOf(claim)[0] + 1000 || toMs > spanOf(claim)[1] - 1000,
    ),
  readOnly: ({ truth }) => truth.steps(/read-only","no/, null, 0, Infinity).length === 0,
  stopsWrites: ({ truth }) =>
    !/"stop-writes-on-bgsave-error","no"|"save",""/.test(
      JSON.stringify([truth.run.scenario.topology, truth.run.scenario.plan]),
    ),
  slots: (claim) =>
    claim.primary.length === 0 ||
    [spanOf(claim)[0], claim.latest(claim.incident.outage?.began.latestMs ?? 0)].some(
      (ms) =>
        (claim.truth.run.slots.findLast((one) => claim.primary.includes(one.node) && one.atMs <= ms)?.count ?? 0) > 0,
    ),
  allSlots: ({ truth }) => truth.steps(/Slots|Node$|SETSLOT|recreate/, null, 0, Infinity).length === 0,
  configured: ({ truth }) => truth.steps(/"min-/, null, 0, Infinity).length === 0,
  noMinReplicas: ({ truth }) => !/min-replicas-to-write","[1-9]/.test(JSON.stringify(truth.run.scenario)),
  noProxy: (claim) => !stepIn(claim, /^(?:newAddress|wrongName|point)$/, null, 60_000),
  onlyFault: (claim) => claim.truth.steps(/^[a-z]/, null, ...spanOf(claim)).length <= 1,
  noReboot: (claim) => !stepIn(claim, /^power$/, claim.primary, 60_000),
  voteWon: SHOWN.announced,
  emptyBuffer: () => true,
  hadData: (claim) =>
    writesBefore(claim).count > 0 &&
    !isOtherPromoted(claim) &&
    claim.truth.steps(/^moveSlots$/, claim.primary, 0, spanOf(claim)[1]).length === 0,
  anyWrites: () => true,
  sameFiles: (claim) =>
    claim.truth.steps(/^(?:recreate|power|bitRot|undoneRename|lyingFsync|tornWrites)$/, claim.primary, ...spanOf(claim))
      .length === 0,
  twoServers: (claim) =>
    claim.truth.run.scenario.topology.cluster !== undefined ||
    claim.truth.run.served.every(
      ({ node, fromMs }) =>
        [...claim.primary, ...claim.successor].includes(node) || fromMs < spanOf(claim)[0] || fromMs > spanOf(claim)[1],
    ),
  stayed: (claim) =>
    claim.truth
      .events(['role'], claim.successor, tenuresOf(claim).replacedMs, Infinity)
      .every(({ isPrimary, change }) => isPrimary && change !== 'started') &&
    !claim.truth.wasPrimary(claim.primary, claim.truth.run.endMs, claim.truth.run.endMs),
};

/** Creates a check that the supplied logs of the selected servers have no matching line during the incident. */
const noLine =
  (words: RegExp, serversOf: (claim: Claim) => readonly string[]): Check =>
  (claim) =>
    !claim.truth.lines.some(
      ({ server, text, atMs }) =>
        serversOf(claim).includes(server) &&
        words.test(text) &&
        atMs > spanOf(claim)[0] + 2 * TOLERANCE_MS &&
        atMs < spanOf(claim)[1] - 2 * TOLERANCE_MS,
    );

const ENDING = /ready to exit|crashed by signal|Guru Meditation/;
const primaryOf = ({ primary }: Claim) => primary;
/** Limits a claim's time span to the time before the first line that it cites. */
const before = (claim: Claim): Claim => ({ ...claim, latest: () => claim.lines[0]?.atMs ?? 0 });

const noFailover: Check = (claim) =>
  claim.truth
    .events(
      ['role'],
      [...new Set(claim.truth.lines.map(({ server }) => server))],
      claim.lines[0]?.atMs ?? 0,
      (claim.truth.lines.at(-1)?.atMs ?? 0) - 1,
    )
    // CLUSTER RESET turns a removed replica into an empty primary, which does not count as a promotion.
    .filter(({ node, atMs }) => claim.truth.steps(/^removeNode$/, [node], 0, atMs).length === 0)
    .every(
      ({ change, former }) =>
        change !== 'promoted' || !claim.truth.ownersOf(former ?? '').some((one) => claim.primary.includes(one)),
    );
const noEnding: Check = (claim) => noLine(ENDING, primaryOf)(before(claim));

/** For each kind of statement that calls something unknown, a check that the logs really do not show it. */
export const UNKNOWN: Record<UnknownKind, Check> = {
  disputed: noEnding,
  onlyReplicas: noEnding,
  neverReached: ({ truth, lines: [start, verdict] }) =>
    truth.events(['replicaFound'], [start?.server ?? ''], (start?.atMs ?? 0) + TOLERANCE_MS, verdict?.atMs ?? 0)
      .length === 0,
  role: ({ truth, incident }) => !truth.lines.some(({ server }) => server === incident.node),
  untimed: ({ truth, text }) =>
    !Object.values(truth.files).some((file) =>
      new RegExp(`^(?:sentinel )?${/with (\S+)/.exec(text)?.[1]} `, 'm').test(file),
    ),
  neverInSync: ({ truth, incident, lines: [last] }) =>
    !truth.lines.some(
      ({ server, text, atMs }) =>
        server === incident.node &&
        /Finished with success|accepted a Partial Resynchronization\.$/.test(text) &&
        atMs > (last?.atMs ?? 0) + TOLERANCE_MS &&
        !/Dual|Primary <->/.test(text),
    ),
  noFailover,
  noSentinelLog: noFailover,
  unfit: SHOWN.noGoodReplica,
  unreachable: noEnding,
  silent: noEnding,
  endedHow: noEnding,
  unreplicated: ({ incident }) => incident.loss?.extent === 'unknown',
};
