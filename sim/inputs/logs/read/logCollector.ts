/**
 * Reads logs line by line, and keeps the entries needed to explain them.
 *
 * Invariant: memory is bounded, however long the input is. Repeats are merged, and beyond `ENTRIES_MAX` the entries
 * that are farthest from the time of interest are dropped.
 */
import { hashText } from '../../../../engine/core/hash.ts';
import { type Said, said } from '../../../../engine/core/said.ts';
import { MS_PER_DAY, MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { type MessageName, decodeMessage, isMessage } from '../../../world/events/logMessages.ts';
import type { MessageRow } from '../messages/messageRow.ts';
import { EXCERPT_LINES_MAX, knownPart, rowOf } from '../messages/messageTable.ts';
import { copyString } from './copyString.ts';
import { GivenSettings, type LogLocation } from './givenSettings.ts';
import { type WindowBound, ZONE_STEP_MS, hasYear, nearestMultiple, windowBoundMs, yearsLater } from '../logTime.ts';
import { RecordSplitter } from './recordSplitter.ts';
import { type LabelCache, type ServerLine, linesIn, readFields, readLine } from './readLine.ts';
import { classifyUnknownMessage, isFatalText } from './unknownMessages.ts';

/** A server's log line, merged with its repeats. */
export interface Entry extends LogLocation, Pick<ServerLine, 'label' | 'pid' | 'role' | 'message'> {
  /**
   * The decoded message's name. A `routine` line shows only that the process was running. `warning` is a warning that
   * the decoder does not know; its `groups` hold only a hash of its text.
   */
  readonly name: MessageName | 'routine' | 'warning';
  readonly groups: readonly string[];
  /** Whether the timestamp has only whole seconds. */
  readonly isCoarse: boolean;
  /** Whether the line is preceded by text that no server wrote. */
  readonly followsText: boolean;
  line: number;
  ms: number;
  count: number;
  lastMs: number;
}

export interface TimeWindow {
  readonly since?: WindowBound;
  readonly until?: WindowBound;
}

/** How many lines of each kind were read. */
export interface LineCounts {
  /** The number of server log lines that were understood. */
  understood: number;
  /** The number of server log lines that were not understood. */
  notUnderstood: number;
  /** The number of lines that were used from configuration files and command output. */
  settings: number;
  /** The number of other non-empty lines. */
  other: number;
  /** The number of lines that were skipped because they were too long. */
  overlong: number;
}

/** A line that may matter, but is not part of the time-ordered list of events. */
export interface UnorderedLine extends LogLocation {
  /**
   * The kind of line. `message` is a notice, or an error or known message without a timestamp. `signal` is a signal
   * handler's line, which has only a UTC time.
   */
  readonly kind: 'overlong' | 'message' | 'signal';
  readonly message?: string;
  readonly row?: MessageRow;
  /** The signal's name and time, if `kind` is `signal`. */
  readonly signal?: { readonly name: string; readonly ms: number };
  count: number;
}

const STRAYS_MAX = 100;
export const ENTRIES_MAX = 60_000;
const MESSAGE_LENGTH_MAX = 1000;
const SOURCES_MAX = 2000;
/** Matches the `==> file <==` header of `tail`, with or without the prefix of `docker compose logs`. */
const TAIL_HEADER = /^(\S+ +\| |)==> (?:\S*\/)?([^\s/]+) <==$/;
/** Matches the prefix of a pasted message that has lost its timestamp: a collector's label, the pid and the level. */
const UNDATED_PREFIX = /^(?:\S+ +\|)?[\s>`"]*(?:\S+:[MSCX] +)?(?:[\d:.]+ +)?(?:[#*]+ +)?/;
/** Matches the user's data that the error for an unknown command quotes. */
const ARGUMENTS = /, with args beginning with: .*/;
const TAILED_MAX = 50;
/** The maximum number of entries with the same timestamp that are compared to find duplicates. */
const SAME_TIME_MAX = 200;

/** The messages that servers repeat for as long as a condition lasts. */
const REPEATED: ReadonlySet<Entry['name']> = new Set<Entry['name']>([
  ...(['connecting', 'handshake', 'connectFailed', 'connectTimedOut', 'rejected', 'resumeAsked', 'syncAsked'] as const),
  ...(['saveFailed', 'aofFailed', 'slowFsync', 'unresolved', 'fileUnsaved', 'cannotFailOver', 'votesCounted'] as const),
  'warning',
]);
export const REPEAT_GAP_MS_MAX = 130_000;
/** The longest gap across which routine lines are merged. A longer gap would not show that the process kept running. */
const ROUTINE_GAP_MS_MAX = 2500;
const REPEATS_MAX = 16;

interface Source {
  /**
   * Recent log entries by message text, so that repeats can be counted instead of stored. The map is cleared when the
   * server logs a message that is not in `REPEATED`.
   */
  readonly repeats: Map<string, Entry>;
  last: Entry | null;
  /** The number of consecutive routine (uneventful) entries at the end of this process's log. */
  routines: number;
  hasFailedSave: boolean;
  /** The reason that a child process logged for a failed snapshot. The parent logs only the failure. */
  saveError: { readonly text: string; readonly ms: number; readonly line: number } | null;
  /**
   * A line from the server's signal handler, which has only a UTC time. It is held until a later line supplies the
   * local time.
   */
  signal: (ServerLine & LogLocation) | null;
}

/**
 * Returns the part of a message that is safe to keep. Unrecognised text is dropped, since it could contain anything.
 */
const keptPart = (text: string, isDecoded: boolean = isMessage(text)): string =>
  copyString(
    isDecoded ? text.slice(0, MESSAGE_LENGTH_MAX).replace(ARGUMENTS, '') : knownPart(text.slice(0, MESSAGE_LENGTH_MAX)),
  );

export class LogCollector {
  readonly given: GivenSettings = new GivenSettings();
  readonly counts: LineCounts = { understood: 0, notUnderstood: 0, settings: 0, other: 0, overlong: 0 };
  readonly window: TimeWindow;
  /** Notes for the report on what was skipped while reading the files. */
  readonly notes: Said[] = [];
  /**
   * The log lines that cannot be placed on the timeline, such as those without a timestamp. Only the first of each kind
   * is kept.
   */
  readonly strays: UnorderedLine[] = [];

  /** The time range of the log entries that were kept. Entries outside it were dropped to limit memory. */
  kept: { readonly fromMs: number; readonly toMs: number } = { fromMs: -Infinity, toMs: Infinity };
  private entries: Entry[] = [];
  private readonly sources: Map<string, Source> = new Map();
  private readonly labels: LabelCache = new Map();
  /**
   * Routine log entries in the middle of a series of routine entries. They are dropped first when there are too many
   * entries.
   */
  private readonly idle: Set<Entry> = new Set();
  /** The file that `tail` last announced in a header, by line prefix. */
  private readonly tailed: Map<string, string> = new Map();
  private file = '';
  private line = 0;
  private followsText = false;
  private records: RecordSplitter = this.newRecords();

  constructor(window: TimeWindow = {}) {
    this.window = window;
  }

  /** Ends the current file. The text that is written next belongs to `file`. */
  begin(file: string): void {
    this.endFile();
    this.file = file;
  }

  /** Reads a chunk of the current file's text, which may end in the middle of a line. */
  write(piece: string): void {
    this.records.write(piece);
  }

  /** Ends the input, and returns the entries in input order, without duplicates. */
  finish(): readonly Entry[] {
    this.endFile();
    this.entries = withoutDuplicates(this.entries);
    return this.entries;
  }

  private endFile(): void {
    if (this.records.end()) this.notes.push(said`In ${this.file}, the numbers count entries instead of lines.`);
    this.records = this.newRecords();
    for (const source of this.sources.values()) {
      this.addSignal(source, null);
      if (source.saveError !== null)
        this.addStray({ kind: 'message', line: source.saveError.line }, source.saveError.text);
    }
    this.sources.clear();
    this.tailed.clear();
  }

  private newRecords(): RecordSplitter {
    return new RecordSplitter({
      text: (text, line) => this.readText(text, line),
      fields: (fields, line) => {
        this.line = line;
        const found = readFields(fields, this.labels);
        for (const one of found === null ? [] : linesIn(found)) this.add(one);
        return found !== null;
      },
      overlong: (line) => {
        this.counts.overlong++;
        this.addStray({ kind: 'overlong', line });
      },
    });
  }

  private addStray(stray: Omit<UnorderedLine, 'count' | 'file'>, text: string = ''): void {
    const [message, row] = [keptPart(text), rowOf(text, null)];
    const same = this.strays.find(
      (line) => line.kind === stray.kind && line.row === row && (row !== undefined || line.file === this.file),
    );
    if (same !== undefined) same.count++;
    else if (this.strays.length < STRAYS_MAX)
      this.strays.push({ ...stray, file: this.file, count: 1, ...(row && { message, row }) });
  }

  private readText(text: string, line: number): void {
    if (text === '') return;
    this.line = line;
    const found = readLine(text, this.labels);
    if (found !== null) for (const one of linesIn(this.withTailed(found, text))) this.add(one);
    else {
      const [, prefix = '', file] = (text.endsWith(' <==') && TAIL_HEADER.exec(text)) || [];
      if (file !== undefined && this.tailed.size < TAILED_MAX)
        this.tailed.set(copyString(prefix), copyString(stemOf(file)));
      const isFatal = isFatalText(text);
      const bare =
        isFatal || line <= EXCERPT_LINES_MAX ? text.slice(0, MESSAGE_LENGTH_MAX).replace(UNDATED_PREFIX, '') : '';
      if (isFatal || (bare !== '' && rowOf(bare, null) !== undefined)) this.addStray({ kind: 'message', line }, bare);
      this.counts[this.given.read(text.trimStart(), this.location) ? 'settings' : 'other']++;
      this.followsText = true;
    }
  }

  /** Adds the file that `tail` announced to a line's label, since one container may print several servers' logs. */
  private withTailed(line: ServerLine, text: string): ServerLine {
    for (const [prefix, file] of this.tailed)
      if (prefix === '' ? line.label === '' : text.startsWith(prefix))
        return { ...line, label: line.label === '' ? file : `${line.label}/${file}` };
    return line;
  }

  private get location(): LogLocation {
    return { file: this.file, line: this.line };
  }

  private sourceOf({ label, pid, role }: ServerLine): Source {
    // All lines with the role letter C share one `Source`, whatever their pid. Each child process has a new pid, and a
    // starting server logs with that letter too.
    const key = role === 'C' ? label : `${label} ${pid}`;
    let source = this.sources.get(key);
    if (source === undefined) {
      if (this.sources.size >= SOURCES_MAX) this.sources.clear();
      source = { repeats: new Map(), last: null, routines: 0, hasFailedSave: false, saveError: null, signal: null };
      this.sources.set(copyString(key), source);
    }
    return source;
  }

  private add(line: ServerLine): void {
    // Collapse repeated spaces, which appear when a published log was wrapped and joined again.
    const text = line.message.includes('  ') ? line.message.replace(/ {2,}/g, ' ') : line.message;
    const isKnown = isMessage(text);
    const message = keptPart(text, isKnown);
    const decoded = isKnown ? decodeMessage(message) : null;
    const name = decoded?.name;
    const isNotice = !isKnown && message !== '' && rowOf(message, null)?.weight === 'notice';
    const kind =
      isKnown || isNotice ? 'known' : message === '' ? classifyUnknownMessage(text, line.isWarning) : 'warning';
    if (isNotice) this.addStray({ kind: 'message', line: this.line }, message);
    this.counts[message !== '' || kind === 'routine' ? 'understood' : 'notUnderstood']++;
    if (line.role === 'C' && name === 'saveError')
      this.sourceOf(line).saveError = { text: message.replace(/temp-\d+/, 'temp-*'), ms: line.ms, line: this.line };
    if (kind === 'warning' && line.precision !== 'unix') return this.addWarning(line, text, message);
    if (line.role === 'C' && name !== 'starting' && name !== 'version') return;
    const source = this.sourceOf(line);
    // In a container, a restarted server has the same pid. Its warnings are not repeats of those before the banner.
    if (name === 'starting') this.sourceOf({ ...line, role: 'M' }).repeats.clear();
    if (line.precision === 'unix') {
      if (name === 'signalled') source.signal ??= { ...line, message, ...this.location };
      else if (kind === 'warning') this.addStray({ kind: 'message', line: this.line }, text);
      return;
    }
    this.addSignal(source, line);
    // A successful save matters only after a failed save or during a shutdown. If the log lists the newest line first,
    // the exit comes before the save.
    const isAtExit = source.last?.name === 'finalSave' || source.last?.name === 'exiting';
    const isSignificant = decoded !== null && (name !== 'saveSucceeded' || source.hasFailedSave || isAtExit);
    if (name === 'saveFailed' || name === 'saveSucceeded') source.hasFailedSave = name === 'saveFailed';
    const child = name === 'saveFailed' ? this.sources.get(line.label) : undefined;
    const error = child?.saveError;
    if (child !== undefined) child.saveError = null;
    if (error && Math.abs(line.ms - error.ms) <= MS_PER_SECOND)
      this.keep(source, line, error.text, { name: 'saveFailed', groups: [error.text] }, error.line);
    else this.keep(source, line, isSignificant ? message : '', isSignificant ? decoded : null, this.line);
    this.followsText = false;
  }

  /** Records a warning that the decoder does not know. A child process's warning is attributed to its parent. */
  private addWarning(line: ServerLine, text: string, message: string): void {
    const parent =
      line.role === 'C' ? [...this.sources.values()].findLast(({ last }) => last?.label === line.label) : undefined;
    const { pid, role } = parent?.last ?? { pid: line.pid, role: line.role === 'C' ? '' : line.role };
    const own = { ...line, pid, role };
    const groups = [String(hashText(text.slice(0, MESSAGE_LENGTH_MAX).replace(/\w*\d\w*/g, '')))];
    this.keep(parent ?? this.sourceOf(own), own, message, { name: 'warning', groups }, this.line);
  }

  /**
   * Records the pending line of a signal handler, which has only a UTC time. The line takes the local time of a
   * neighbouring line, because a server acts on a signal within one timer tick and logs that. If there is no such line,
   * the signal is recorded as a line without a place on the timeline.
   */
  private addSignal(source: Source, next: ServerLine | null): void {
    const { signal, last } = source;
    if (signal === null) return;
    source.signal = null;
    const { line, message } = signal;
    const decoded = decodeMessage(message);
    const isLastLater = last?.name === 'shutdownRequested' || (last?.ms ?? 0) > (next?.ms ?? Infinity);
    const ms = [isLastLater ? last?.ms : undefined, next?.ms].find((one) => {
      const afterMs = (one ?? NaN) - signal.ms;
      return Math.abs(afterMs - nearestMultiple(afterMs, ZONE_STEP_MS) - MS_PER_SECOND) <= MS_PER_SECOND;
    });
    if (ms !== undefined)
      this.keep(source, { ...signal, role: last?.role ?? next?.role ?? '', ms }, message, decoded, line);
    else this.addStray({ kind: 'signal', line, signal: { name: decoded?.groups[0] ?? '', ms: signal.ms } }, message);
  }

  private keep(
    source: Source,
    line: ServerLine,
    message: string,
    decoded: Pick<Entry, 'name' | 'groups'> | null,
    number: number,
  ): void {
    const name = decoded?.name ?? 'routine';
    const { last, repeats } = source;
    const isNewYear = last !== null && !hasYear(line.ms) && last.ms - line.ms > 300 * MS_PER_DAY;
    const ms = isNewYear ? yearsLater(line.ms, 1) : line.ms;
    if (ms < this.kept.fromMs || ms > this.kept.toMs) return;
    const isRepeated = name === 'routine' || REPEATED.has(name);
    const key = name === 'warning' ? (decoded?.groups[0] ?? '') : message;
    const same = isRepeated ? repeats.get(key) : undefined;
    const gapMs = ms - (same?.lastMs ?? Infinity);
    if (
      same?.role === line.role &&
      gapMs >= 0 &&
      gapMs <= (name === 'routine' ? ROUTINE_GAP_MS_MAX : REPEAT_GAP_MS_MAX)
    ) {
      same.count++;
      same.lastMs = ms;
      return;
    }
    // Also merge a repeat with an earlier timestamp, since log stores list the newest line first.
    if (same?.role === line.role && ms <= same.ms && same.ms - ms <= ROUTINE_GAP_MS_MAX && !this.followsText) {
      [same.ms, same.line, same.count] = [ms, number, same.count + 1];
      return;
    }

    const entry: Entry = {
      file: this.file,
      line: number,
      label: last?.label ?? copyString(line.label),
      pid: line.pid,
      role: line.role,
      message,
      name,
      groups: decoded?.groups ?? [],
      isCoarse: line.precision === 'seconds',
      followsText: this.followsText,
      ms,
      count: 1,
      lastMs: ms,
    };
    if (repeats.size > 0 && (!isRepeated || repeats.size >= REPEATS_MAX || ms < (last?.ms ?? 0) - ROUTINE_GAP_MS_MAX))
      repeats.clear();
    if (isRepeated) repeats.set(key, entry);
    source.routines = name === 'routine' ? source.routines + 1 : 0;
    if (source.routines > 2 && last !== null) this.idle.add(last);
    source.last = entry;
    if (this.entries.push(entry) >= ENTRIES_MAX) this.evictEntries();
  }

  /** Drops entries until at most 3/4 of `ENTRIES_MAX` remain, which keeps the total cost linear in the input. */
  private evictEntries(): void {
    this.entries = withoutDuplicates(this.entries.filter((entry) => !this.idle.has(entry)));
    this.idle.clear();
    if (this.entries.length <= ENTRIES_MAX * 0.75) return;
    const { since, until } = this.window;
    const lastMs = this.entries.reduce((latest, { ms }) => Math.max(latest, ms), 0);
    const wanted = since ?? until;
    const centreMs = wanted === undefined ? lastMs : windowBoundMs(wanted, lastMs, since === undefined);
    const distances = Float64Array.from(this.entries, ({ ms }) => Math.abs(ms - centreMs)).sort();
    const farMs = distances[ENTRIES_MAX / 2] as number;
    let { fromMs, toMs } = this.kept;
    this.entries = this.entries.filter(({ ms }) => {
      if (Math.abs(ms - centreMs) < farMs) return true;
      if (ms <= centreMs) fromMs = Math.max(fromMs, ms);
      else toMs = Math.min(toMs, ms);
      return false;
    });
    this.kept = { fromMs, toMs };
  }
}

/**
 * Removes duplicate entries, since a log may be given twice or overlap with its rotated copy. Entries from unrelated
 * files are kept, since servers in containers can log identical lines simultaneously.
 */
const withoutDuplicates = (entries: readonly Entry[]): Entry[] => {
  const byTime = new Map<number, Entry[]>();
  return entries.filter((entry) => {
    const { file, label, pid, role, ms, message, groups } = entry;
    const same = byTime.get(ms);
    const isCopy = same?.some(
      (candidate) =>
        candidate.message === message &&
        candidate.groups[0] === groups[0] &&
        candidate.label === label &&
        candidate.pid === pid &&
        candidate.role === role &&
        (candidate.file === file || stemOf(candidate.file) === stemOf(file)),
    );
    if (same === undefined) byTime.set(ms, [entry]);
    else if (isCopy === false && same.length < SAME_TIME_MAX) same.push(entry);
    return isCopy !== true;
  });
};

/** Returns a file's path without its extension and without the suffixes that rotation and compression add. */
export const stemOf = (file: string): string =>
  file
    .replace(/\.gz$/i, '')
    .replace(/(\.(?:log|txt|out|jsonl?))[-._][\d._T-]+$/i, '$1')
    .replace(/\.(?:log|txt|out|jsonl?)$/i, '')
    .replace(/[-._](?:previous|prev|json|\d{4}-?\d\d-?\d\d[\d._T-]*)$/, '')
    .replace(/\/\d{1,3}$/, (end) => (/_[\da-f-]{36}\//.test(file) ? '' : end));
