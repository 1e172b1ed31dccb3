/**
 * Extracts a server's log line from a log collector's wrapping. The text before the line identifies its source.
 *
 * Sources: server.c serverLogRaw of Redis 2.8 to 8 and Valkey 9, and the output of the collectors in docs/reference/explain.md.
 */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { isMessage } from '../../../world/events/logMessages.ts';
import { withoutAnsi } from '../../../base/text/withoutAnsi.ts';
import { copyString } from './copyString.ts';
import { type RecordFields, fieldsIn, knownFields } from './recordFields.ts';
import { MONTHS, NO_YEAR, dayMs, monthOf, timeOfDayMs } from '../logTime.ts';

export interface ServerLine {
  /** The name that a log collector gave the line's source, such as a pod or container. Empty if there is none. */
  readonly label: string;
  /** The process ID, or 0 if the line has none. */
  readonly pid: number;
  /** The role letter: `M`, `S`, `C` or `X`. Empty if the line has none. */
  readonly role: string;
  readonly ms: number;
  /** The timestamp's precision. `unix` is a signal handler's time, which is in whole seconds and not local. */
  readonly precision: 'ms' | 'seconds' | 'unix';
  readonly isWarning: boolean;
  readonly message: string;
}

const raw = String.raw;
const TIME = raw`\d\d:\d\d:\d\d`;
const DATE = raw`(\d\d?) (${MONTHS}) (?:(\d{4}) )?(${TIME}(?:\.\d+)?)`;
const ISO = raw`(\d{4})-(\d\d)-(\d\d)[T ](${TIME}(?:[.,]\d+)?)(?:Z|[-+]\d\d:?\d\d)?`;
/** Matches the log level character. Markdown may have escaped it, or dropped it as markup. */
const LEVEL = raw`(?: UTC)? +(?:\\?[-.*#] +)?`;

const USUAL = new RegExp(raw`(?:(?<!\d)(\d{1,10}):|\b)([MSCX]) ${DATE}${LEVEL}`);
const OLD = new RegExp(raw`\[(\d{1,10})\]() ${DATE}${LEVEL}`);
const OTHER_DATE = new RegExp(raw`\b(\d{1,10}):([MSCX]) (${ISO}|\d{13})${LEVEL}`);
const SIGNAL = /\b(\d{1,10}):signal-handler \((\d{10})\) /;
const LOGFMT = /\bpid=(\d{1,10}) role=(\S{1,12}) timestamp="([^"]{1,40})" level=\w+ message="(.*)"$/;
/** Matches the rest of a line's prefix if a log collector has replaced the server's timestamp. */
const UNDATED = /(?:\[(\d{1,10})\]: |(?<= )(\d{1,10}):([MSCX]) )(?:[-.*#] )?/;
/** Matches a line whose pid and role were cut off. */
const BARE = new RegExp(raw`()()\b${DATE} \\?[-.*#] +`);
const WHOLE_DATE = new RegExp(`^${DATE}`);
const ISO_TIME = new RegExp(ISO);
const SYSLOG_TIME = new RegExp(raw`(${MONTHS}) +(\d\d?) (${TIME}(?:\.\d+)?)`);
const KLOG_TIME = new RegExp(raw`\b[IWEF](\d\d)(\d\d) (${TIME}\.\d+)`);

const ROLES: Readonly<Record<string, string>> = { primary: 'M', replica: 'S', sentinel: 'X', M: 'M', S: 'S', X: 'X' };

/** Matches the parts of a prefix that do not identify the source, such as timestamps and stream names. */
const NO_NAME = new RegExp(
  [
    ISO,
    // A time zone's offset and abbreviation. A zone without an abbreviation repeats the offset.
    raw`(?<=\d)(?: [-+]\d\d(?::?\d\d)?\b){1,2}`,
    raw`(?<=[-+]\d\d:?\d\d )(?:[A-Z]{2,4}T|ChST|MSK|WIB|WITA)(?![\w./-])`,
    raw`\b[IWEF]\d{4} ${TIME}\.\d+(?: +\d+ \S+\])?`,
    raw`(?:\b\w{3},? )?(?:${MONTHS}) +\d\d?,? (?:\d{4},? )?(?:@ )?\d\d?:\d\d:\d\d(?:\.\d+)?(?: ?[apAP][mM]\b)?`,
    raw`(?:\b\d{1,4}[/.-]\d\d?[/.-]\d{1,4},? )?\b\d\d?:\d\d:\d\d(?:[.,]\d+)?(?: ?[apAP][mM]\b)?`,
    raw`\bstd(?:out|err)(?: [FP]\b)?`,
    raw`\[\d+\]:?`,
    raw`\bpod/`,
    raw`(?<![\w./-])\d+(?![\w./-])`,
    raw`\b(?:INFO|WARN|WARNING|ERROR|UTC)\b`,
  ].join('|'),
  'g',
);
const NAME_PART = /[\p{L}\p{N}][\p{L}\p{N}_.@-]*/gu;
const PREFIX_LENGTH_MAX = 1000;
const LABEL_LENGTH_MAX = 100;

/**
 * Matches a message that Valkey writes to standard error without a line break, so that it ends up before the next log
 * line.
 */
const STRAY = /monotonic: .*/;
/** Matches a shell prompt, which precedes the output of a server that logs to a terminal. */
const PROMPT = /^(?:\(\S+\) )?\[?[\w.-]+@[\w.-]+[: ].*[$#%] /;
/** The maximum number of words in a source's name. A longer prefix is treated as prose. */
const NAME_PARTS_MAX = 5;

const labelIn = (before: string): string => {
  if (PROMPT.test(before)) return '';
  const prefix = before.replace(STRAY, '');
  const pairs = [...prefix.matchAll(/\b(?:pod|pod_name|host|hostname|container|container_name)="([^"]+)"/g)];
  const parts =
    pairs.length > 0 ? pairs.map(([, value]) => value) : (prefix.replace(NO_NAME, ' ').match(NAME_PART) ?? []);
  return parts.length > NAME_PARTS_MAX ? '' : parts.join('/').slice(0, LABEL_LENGTH_MAX);
};

/** A cache of labels by line prefix. It saves most of the time needed to parse a line. */
export type LabelCache = Map<string, string>;

const LABELS_MAX = 1000;
const ANY_TIME = new RegExp(`${ISO}|${TIME}(?:\\.\\d+)?`);

const cachedLabel = (labels: LabelCache, prefix: string): string => {
  if (prefix === '') return '';
  const key = prefix.replace(ANY_TIME, '');
  let label = labels.get(key);
  if (label === undefined) {
    if (labels.size >= LABELS_MAX) labels.clear();
    label = copyString(labelIn(prefix));
    labels.set(copyString(key), label);
  }
  return label;
};

const dateMs = ([day, month = '', year, time = '']: readonly (string | undefined)[]): number =>
  dayMs(year === undefined ? NO_YEAR : Number(year), monthOf(month), Number(day)) + timeOfDayMs(time);

/** Returns the first timestamp in a text, in any supported format, or null if there is none. */
const timeIn = (text: string): Pick<ServerLine, 'ms' | 'precision'> | null => {
  if (/^\d{13,19}$/.test(text)) return { ms: Number(text.slice(0, 13)), precision: 'ms' };
  const [own, iso, syslog, klog] = [WHOLE_DATE, ISO_TIME, SYSLOG_TIME, KLOG_TIME].map((one) => one.exec(text));
  const other = syslog ?? klog;
  const date =
    own?.slice(1) ??
    (iso ? [iso[3], iso[2], iso[1], iso[4]] : other ? [other[2], other[1], undefined, other[3]] : null);
  return date === null ? null : { ms: dateMs(date), precision: (date[3] ?? '').length > 8 ? 'ms' : 'seconds' };
};

const NESTING_MAX = 3;

const lineFromFields = (fields: RecordFields, outer: string, labels: LabelCache, depth: number): ServerLine | null => {
  const { message: whole, source, part, time: stamp = '', role, pid, level = '' } = knownFields(fields);
  if (whole === undefined) return null;
  const message = whole.trimEnd();
  const label = ([source ?? [], part ?? []].flat().join('/') || outer).slice(0, LABEL_LENGTH_MAX);
  const inner = depth > 1 ? read(message, labels, depth - 1) : null;
  if (inner !== null) return label === '' ? inner : { ...inner, label };
  const time = timeIn(stamp);
  if (time === null || (role === undefined && !isMessage(message))) return null;
  return { label, pid: Number(pid) || 0, role: roleOf(role), ...time, isWarning: /^warn/i.test(level), message };
};

const roleOf = (word: string | undefined): string =>
  word === undefined ? '' : Object.hasOwn(ROLES, word) ? (ROLES[word] as string) : 'C';

const read = (given: string, labels: LabelCache, depth: number): ServerLine | null => {
  const plain = given.includes('\x1b') ? withoutAnsi(given) : given;
  const text = plain.includes('\xa0') ? plain.replaceAll('\xa0', ' ') : plain;
  const brace = /\},?$/.test(text.slice(-2)) ? text.indexOf('{"') : -1;
  const fields = brace < 0 || brace > PREFIX_LENGTH_MAX ? null : fieldsIn(text.slice(brace).replace(/,$/, ''));
  if (fields !== null) return lineFromFields(fields, cachedLabel(labels, text.slice(0, brace)), labels, depth);
  const lineAt = (
    { index, 0: whole }: RegExpExecArray,
    pid: string | undefined,
    role: string | undefined,
    time: Pick<ServerLine, 'ms' | 'precision'> | null,
    message: string = text.slice(index + whole.length),
  ): ServerLine | null =>
    time === null || index > PREFIX_LENGTH_MAX
      ? null
      : {
          label: cachedLabel(labels, text.slice(0, index)),
          pid: Number(pid ?? 0),
          role: role ?? '',
          ms: time.ms,
          precision: time.precision,
          isWarning: whole.includes('# ') || whole.includes(' level=warn'),
          message: FRAME.includes(message.at(-1) ?? '') || message[0] === '*' ? withoutFrame(message) : message,
        };
  const usual = USUAL.exec(text) ?? OLD.exec(text) ?? BARE.exec(text);
  if (usual !== null) return lineAt(usual, usual[1], usual[2], { ms: dateMs(usual.slice(3)), precision: 'ms' });
  const other = OTHER_DATE.exec(text);
  if (other !== null) return lineAt(other, other[1], other[2], timeIn(other[3] ?? ''));
  const signal = SIGNAL.exec(text);
  if (signal !== null)
    return lineAt(signal, signal[1], '', { ms: Number(signal[2]) * MS_PER_SECOND, precision: 'unix' });
  const logfmt = LOGFMT.exec(text);
  if (logfmt !== null) return lineAt(logfmt, logfmt[1], roleOf(logfmt[2]), timeIn(logfmt[3] ?? ''), logfmt[4]);
  const undated = UNDATED.exec(text);
  if (undated === null) return null;
  const line = lineAt(undated, undated[1] ?? undated[2], undated[3], timeIn(text.slice(0, undated.index)));
  // A system's log has lines of other programs too.
  return line !== null && (line.role !== '' || /redis|valkey|sentinel/i.test(line.label)) ? line : null;
};

/** The characters that end a table row, a quotation or bold text around a pasted message. */
const FRAME = ' |`"*';

const withoutFrame = (message: string): string => {
  let end = message.length;
  while (end > 0 && FRAME.includes(message[end - 1] as string)) end--;
  return message.slice(0, end).replace(/^\*+/, '');
};

/** Reads a server's log line from a structured record. Returns null if no server wrote the record. */
export const readFields = (fields: RecordFields, labels: LabelCache): ServerLine | null =>
  lineFromFields(fields, '', labels, NESTING_MAX);

/** Parses a log line. Returns null if no server wrote it. */
export const readLine = (text: string, labels: LabelCache = new Map()): ServerLine | null =>
  read(text, labels, NESTING_MAX);

const NEXT_LINE = new RegExp(raw`\s(?=\d{1,10}:[MSCX] \d\d? (?:${MONTHS}) )`);
/** The minimum length of a message that can have another log line joined to it. */
const JOINED_LENGTH_MIN = 60;

/** Splits a line into the log lines that it contains, since pasted text may have lost its line breaks. */
export const linesIn = (line: ServerLine): readonly ServerLine[] => {
  if (line.message.length < JOINED_LENGTH_MIN || !NEXT_LINE.test(line.message)) return [line];
  const [message = '', ...others] = line.message.split(NEXT_LINE);
  const rest = others.flatMap((text) => readLine(text) ?? []).map((one) => ({ ...one, label: line.label }));
  return [{ ...line, message }, ...rest];
};
