/**
 * Checks the statements that `explain` takes directly from log lines. Each must match an event that the simulator
 * recorded, or else the text of the lines that it cites.
 */
import type { DomainEvent } from '../../../sim/world/events/domainEvent.ts';
import type { ShownKind } from '../../../sim/inputs/logs/incidents/finding.ts';
import { type Claim, TOLERANCE_MS } from './truth.ts';

export type Check = (claim: Claim) => boolean;

const namesOnly = ({ truth, text }: Claim, servers: readonly string[]): boolean =>
  truth.namedIn(text).every((owners) => owners.some((one) => servers.includes(one)));

/**
 * Creates a check that every cited line matches the pattern, and that the statement names only servers that wrote those
 * lines or appear in them.
 */
const quotes =
  (words: RegExp): Check =>
  (claim) => {
    const { lines, truth } = claim;
    const named = lines.flatMap(({ server, text }) => [
      server,
      ...truth.namedIn(text.replace(/(\S+) (\d{4,5})\b/g, '$1:$2')).flat(),
    ]);
    return lines.length > 0 && lines.every(({ text }) => words.test(text)) && namesOnly(claim, named);
  };

/**
 * Creates a check that the server of each cited line had one of these events at that time, and that the statement names
 * only the servers involved.
 */
export const happened =
  (
    kinds: readonly DomainEvent['kind'][],
    holds: (event: DomainEvent, claim: Claim) => boolean = () => true,
    spanMs = TOLERANCE_MS,
  ): Check =>
  (claim) => {
    const found = claim.lines.map(({ server, atMs }) =>
      claim.truth.events(kinds, [server], atMs - spanMs, atMs + spanMs).filter((one) => holds(one, claim)),
    );
    const named = found.flat().flatMap((one) => {
      const [other, address] =
        one.kind === 'role' ? [one.primary, one.address] : 'other' in one ? [one.other, one.address] : [];
      return [one.node, other ?? '', ...claim.truth.ownersOf(address ?? '')];
    });
    return found.length > 0 && found.every(({ length }) => length > 0) && namesOnly(claim, named);
  };

const either =
  (...checks: readonly Check[]): Check =>
  (claim) =>
    claim.lines.length > 0 && checks.some((check) => check(claim));

const both =
  (...checks: readonly Check[]): Check =>
  (claim) =>
    checks.every((check) => check(claim));

/** Checks that the text after the statement's colon appears in a cited line. */
const repeats: Check = ({ text, statement }) => {
  const words = /: (.*?)\.?$/.exec(text)?.[1] ?? '';
  return statement.lines.some(
    (line) => line.text.includes(words) || (words === 'timeout' && line.text.startsWith('Timeout')),
  );
};

/** Checks that a statement blames a client only if a plan step, an operator or a script sent commands. */
const isOrderTrue: Check = ({ truth, text, lines: [first] }) => {
  const { report, scenario } = truth.run;
  const atMs = first?.atMs ?? 0;
  return (
    !/a client/.test(text) ||
    report.operator !== undefined ||
    scenario.topology.processes.some(({ preStop, entrypoint }) => (preStop ?? entrypoint) !== undefined) ||
    // Any earlier step counts, because a paused server may read its command much later.
    report.strikes.some(
      ({ entry, atMs: sentMs }) =>
        /^(?:command|promote|follow|\w+(?:Node|Replica))$/.test(entry.do) &&
        (sentMs ?? Infinity) <= atMs + TOLERANCE_MS,
    )
  );
};

const isRole = (isPrimary: boolean) => (event: DomainEvent) => event.kind === 'role' && event.isPrimary === isPrimary;
const isAbout = (word: RegExp) => (event: DomainEvent) => word.test(event.text ?? '');
const setIn =
  (setting: RegExp): Check =>
  ({ truth, statement }) =>
    statement.lines.every(({ file, line }) => setting.test(truth.files[file]?.split('\n')[line - 1] ?? ''));
/** Creates a check that the logs have at least the stated number of matching lines, from the first cited line on. */
const counts =
  (words: RegExp): Check =>
  ({ truth, text, lines }) =>
    truth.lines.filter(
      (one) => lines.some(({ server, atMs }) => one.server === server && one.atMs >= atMs) && words.test(one.text),
    ).length >= Number(/(\d+) (?:full syncs|times)/.exec(text)?.[1]);

export const SHOWN: Record<ShownKind, Check> = {
  shutdown: quotes(/scheduling shutdown|User requested shutdown/),
  shutdownFailed: quotes(/can't exit|[Ee]rrors trying to shut down/),
  stopped: happened(['ended']),
  answered: quotes(/NO\w+LINK|DOWN|LOADING|BUSY|MISCONF|NOAUTH|WRONGPASS|max number|onnecting to/),
  crashed: both(repeats, happened(['ended', 'crashed'], undefined, 2000)),
  restarted: either(
    quotes(/is starting|version=|Running mode|Server initialized|I'm \w{40}|Sentinel ID/),
    both(
      quotes(/\+reboot/),
      ({ truth, text, lines: [first] }) =>
        truth.events(['ended'], truth.namedIn(text).at(-1) ?? null, 0, first?.atMs ?? 0).length > 0,
    ),
  ),
  started: both(quotes(/Ready to accept/), ({ text, lines }) =>
    lines.every(
      (line) => !/as a (?:primary|replica)/.test(text) || /^\d+:M/.test(line.text) === text.includes('as a primary'),
    ),
  ),
  loaded: quotes(/DB loaded from|Reading RDB|Loading RDB/),
  slowLoad: both(quotes(/DB loaded from/), ({ truth, text, lines: [end] }) => {
    const [forMs, toMs] = [1000 * Number(/for ([\d.]+) s/.exec(text)?.[1]), end?.atMs ?? 0];
    return (
      forMs > 0 &&
      (truth.hasWrongClock || truth.served([end?.server ?? ''], toMs - forMs + TOLERANCE_MS, toMs).length === 0)
    );
  }),
  resumeRefused: ({ truth, lines }) =>
    lines.every(({ server, text, atMs }) => {
      const request = truth.run.logs[server]?.findLast(
        (one) => one.atMs <= atMs && /Trying a partial resynchronization \(|no cached/.test(one.text),
      );
      return text.includes('not accepted') || request?.text.includes('Trying') === true;
    }),
  voted: quotes(/vote-for-leader|voted for|Failover auth granted/),
  ownReplica: quotes(/convert-to-slave \w+ \S+ (\S+ \d+) @ \S+ \1$/),
  truncated: quotes(/Truncating the AOF/),
  diskError: both(repeats, quotes(/saving|save in background|AOF file|RDB file|DB file/)),
  diskRecovered: quotes(/terminated with success|DB saved on disk|looks solved/),
  slowDisk: quotes(/fsync is taking too long/),
  slowScript: quotes(/script detected/),
  fileUnsaved: quotes(/not able to save the new configuration/),
  promoted: both(happened(['role'], isRole(true)), isOrderTrue),
  demoted: both(happened(['role'], isRole(false)), isOrderTrue),
  following: (claim) =>
    claim.lines.every(({ server, atMs }) => {
      const all = claim.truth.events(['role'], [server], 0, atMs + TOLERANCE_MS);
      const roles = all.filter((_, index) => (all[index + 1]?.atMs ?? Infinity) >= atMs - TOLERANCE_MS);
      return namesOnly(claim, [
        ...claim.lines.map((one) => one.server),
        ...roles.flatMap((one) => [one.primary ?? '', ...claim.truth.ownersOf(one.address ?? '')]),
      ]);
    }),
  discarded: quotes(/Flushing old data/),
  inSync: either(
    happened(
      ['synced'],
      (event, { text }) => event.kind === 'synced' && event.isFull === text.includes('full sync'),
      2000,
    ),
    quotes(/Synchronization with \w+ \S+ succeeded|Partial resynchronization request from \S+ accepted/),
  ),
  unlinked: either(
    quotes(/Connection with \w+ lost|timeout: no data/),
    both(repeats, quotes(/Error condition|Unable to connect|Timeout connecting/)),
  ),
  syncFailed: repeats,
  replicaLost: quotes(/Connection with \w+ \S+ lost/),
  replicaTimedOut: quotes(/Disconnecting timedout/),
  overflowed: quotes(/flags=S.*overcoming of output buffer limits/),
  backlog: quotes(/for lack of backlog/),
  syncLoop: counts(/Full resync from|initialize RDB channel/),
  resumeLoop: both(counts(/Trying a partial/), ({ text, lines }) =>
    lines.every((line) => line.text.includes(`:${/offset, (\d+)/.exec(text)?.[1]})`)),
  ),
  suspected: happened(['suspected'], isAbout(/^\+sdown master/)),
  replicaDown: either(happened(['suspected'], isAbout(/^\+sdown slave/)), quotes(/\+sdown slave :/)),
  replicasDown: quotes(/\+sdown slave/),
  sentinelsDown: quotes(/\+sdown sentinel/),
  failed: quotes(/Marking node .* as failing|FAIL message received/),
  cleared: quotes(/-sdown (?:master|sentinel)|Clear FAIL state/),
  replicaBack: happened(['cleared'], isAbout(/^-sdown slave/)),
  // Skip the check of names, because during a failover the simulator's event has the promoted replica's address.
  agreed: both(quotes(/\+odown master/), (claim) => happened(['agreed'])({ ...claim, text: '' })),
  requested: both(quotes(/FAILOVER|[Ff]ailover (?:user )?request|Taking over|paused/), isOrderTrue),
  attempted: happened(['candidate']),
  announced: ({ truth, text, lines: [first] }) =>
    truth.wasPrimaryUnderName(truth.namedIn(text).at(-1) ?? null, (first?.atMs ?? 0) + TOLERANCE_MS),
  converted: quotes(/\+convert-to-slave/),
  notElected: either(happened(['notElected']), both(repeats, quotes(/unable to failover/)), ({ text, lines }) =>
    lines.every((line) =>
      line.text.includes(
        text.replace(/.* had (\d+) of the (\d+) .*/, 'quorum: $2. Number of votes received so far: $1'),
      ),
    ),
  ),
  noGoodReplica: happened(['noGoodReplica']),
  notPromoted: happened(['timedOut']),
  manualTimedOut: quotes(/Manual failover timed out|FAILOVER to .* aborted/),
  endedByTimeout: quotes(/\+failover-end-for-timeout/),
  delayed: ({ text, lines }) => lines.every((line) => line.text.includes(` ${/before (\S+)/.exec(text)?.[1]} `)),
  resets: quotes(/\+reset-master/),
  tilt: happened(['tilt']),
  unresolved: ({ text, lines }) =>
    lines.every((line) => line.text.includes(`resolve hostname '${/resolve (.*)\.$/.exec(text)?.[1]}'`)),
  tooOld: quotes(/Disconnected from \w+ for longer than allowed/),
  voteDenied: both(repeats, quotes(/Failover auth denied/)),
  clusterDown: happened(['clusterDown']),
  clusterUp: happened(['clusterUp']),
  priority: setIn(/priority 0$/),
  barred: setIn(/no-failover yes$/),
};
