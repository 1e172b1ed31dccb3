/**
 * Splits the text of a file into records, by its structure: the objects of a JSON document, the rows of a CSV file
 * with a header, or else lines.
 *
 * Invariant: the text may arrive in arbitrary chunks, and at most one record of `RECORD_LENGTH_MAX` is buffered.
 */
import { type RecordFields, fieldsIn, isMessageField } from './recordFields.ts';

export const RECORD_LENGTH_MAX = 65_536;

/** Receives the records of a file. `line` is the number of the line on which a record begins. */
export interface RecordSink {
  readonly text: (text: string, line: number) => void;
  /** Receives a JSON object or a CSV row. Returns whether the record was a log entry. */
  readonly fields: (fields: RecordFields, line: number) => boolean;
  readonly overlong: (line: number) => void;
}

/** The number of leading characters used to detect the file's format. */
const HEAD_LENGTH = 2000;
/**
 * Matches the start of a JSON document: an array of objects, an object with a line break after its brace, or an object
 * that holds an array of objects. Code fences, comments and shell commands may precede it.
 */
const DOCUMENT = /^\s*(?:(?:```|#|\/\/|\$ ).*\s+){0,5}(?:\[\s*\{\s*"|\{\s*\n\s*"|\{"[^\n]*?":\s*\[\s*\{)/;
/** The last line on which a CSV header is looked for. Title lines may precede the header. */
const HEADER_LINE_MAX = 10;
const SEPARATORS: readonly string[] = [',', '\t', ';'];
const COLUMN = /^[\w@ .()/-]{0,60}$/;
const DEPTH_MAX = 100;

const cellsOf = (row: string, separator: string): string[] =>
  [
    ...`${separator}${row}`.matchAll(
      new RegExp(`${separator}(?:"((?:[^"]|"")*)"(?=${separator}|$)|([^${separator}]*))`, 'g'),
    ),
  ].map(([, quoted, plain = '']) => quoted?.replaceAll('""', '"') ?? plain);

class CsvTable {
  private readonly separator: string;
  private readonly columns: readonly string[];
  private readonly messageAt: number;
  /** The text read so far of an unfinished row, whose quoted cell has line breaks. */
  private open: { readonly text: string; readonly line: number } | null = null;

  constructor(separator: string, columns: readonly string[]) {
    this.separator = separator;
    this.columns = columns;
    this.messageAt = columns.findIndex(isMessageField);
  }

  static withHeader(line: string): CsvTable | null {
    for (const separator of SEPARATORS) {
      const columns = cellsOf(line, separator).map((cell) => cell.replaceAll(' ', ''));
      if (columns.length > 1 && columns.some(isMessageField) && columns.every((name) => COLUMN.test(name)))
        return new CsvTable(separator, columns);
    }
    return null;
  }

  read(text: string, line: number, sink: RecordSink): void {
    const row = this.open === null ? { text, line } : { text: `${this.open.text}\n${text}`, line: this.open.line };
    const wasOpen = this.open !== null;
    const isOpen =
      wasOpen !== (text.split('"').length % 2 === 0) &&
      (wasOpen || text.startsWith('"') || text.includes(`${this.separator}"`));
    this.open = isOpen && row.text.length <= RECORD_LENGTH_MAX ? row : null;
    if (row.text.length > RECORD_LENGTH_MAX) return sink.overlong(row.line);
    if (isOpen) return;
    const cells = cellsOf(row.text, this.separator);
    // Some tools do not quote a message that has the separator.
    const message = cells.splice(this.messageAt, Math.max(1, cells.length - this.columns.length + 1));
    cells.splice(this.messageAt, 0, message.join(this.separator));
    const fields = Object.fromEntries(this.columns.map((name, index) => [name, cells[index]]));
    if (!sink.fields(fields, row.line)) sink.text(cells[this.messageAt] ?? '', row.line);
  }
}

/**
 * A JSON object that is not closed yet. `from` is its offset in the buffered text. A negative `from` means that the
 * object will not be parsed, because it is too long or only wraps other log entries.
 */
interface OpenObject {
  from: number;
  readonly line: number;
  readonly isItem: boolean;
}

const JSON_MARKS = /["\\{}[\]\n]/g;

/** Finds the objects of a JSON document that are array items or at the top level. */
class JsonDocument {
  private buffered = '';
  private line = 1;
  private isInString = false;
  /** The offset in the buffered text of the last character that a backslash escapes. */
  private escaped = -1;
  /** The stack of open JSON objects and arrays. An array is represented by null. */
  private readonly opened: (OpenObject | null)[] = [];
  /** The last object that was dropped because it was too long. Reset to null when a log entry is found inside it. */
  private lost: OpenObject | null = null;
  /** The line number given to the last entry. Entries that share a line get consecutive numbers. */
  private number = 0;
  hasSharedLines = false;

  write(piece: string, sink: RecordSink): void {
    const marks = new RegExp(JSON_MARKS);
    marks.lastIndex = this.buffered.length;
    const text = this.buffered + piece;
    for (let mark = marks.exec(text); mark !== null; mark = marks.exec(text))
      this.step(mark[0], mark.index, text, sink);
    const items = this.opened.filter(
      (object): object is OpenObject => object !== null && object.isItem && object.from >= 0,
    );
    const kept = items.find(({ from }) => text.length - from <= RECORD_LENGTH_MAX)?.from ?? text.length;
    for (const item of items) item.from -= kept;
    this.escaped -= kept;
    this.buffered = text.slice(kept);
    this.lost = items.findLast(({ from }) => from < 0) ?? this.lost;
  }

  private step(mark: string, index: number, text: string, sink: RecordSink): void {
    const { opened } = this;
    if (mark === '\n') [this.line, this.isInString] = [this.line + 1, false];
    else if (index === this.escaped) return;
    else if (mark === '"') this.isInString = !this.isInString;
    else if (this.isInString) this.escaped = mark === '\\' ? index + 1 : this.escaped;
    else if ((mark === '{' || mark === '[') && opened.length < DEPTH_MAX)
      opened.push(mark === '[' ? null : { from: index, line: this.line, isItem: (opened.at(-1) ?? null) === null });
    else if (mark === '}' || mark === ']') this.close(opened.pop() ?? null, index, text, sink);
  }

  private close(object: OpenObject | null, index: number, text: string, sink: RecordSink): void {
    if (object === null || !object.isItem) return;
    const isLong = object.from >= 0 && index - object.from > RECORD_LENGTH_MAX;
    if (isLong || object === this.lost) sink.overlong(object.line);
    const fields = isLong || object.from < 0 ? null : fieldsIn(text.slice(object.from, index + 1));
    const number = Math.max(object.line, this.number + 1);
    if (fields === null || !sink.fields(fields, number)) return;
    this.hasSharedLines ||= number > object.line;
    this.number = number;
    this.lost = null;
    for (const outer of this.opened) if (outer !== null) outer.from = -1;
  }
}

export class RecordSplitter {
  private readonly sink: RecordSink;
  /** The start of the text, buffered until it is long enough to detect the format. Null afterwards. */
  private head: string | null = '';
  private format: JsonDocument | CsvTable | null = null;
  private line = 0;
  private unfinished = '';
  private isOverlong = false;

  constructor(sink: RecordSink) {
    this.sink = sink;
  }

  write(piece: string): void {
    if (this.head === null) this.read(piece);
    else if ((this.head += piece).length >= HEAD_LENGTH) this.readHead();
  }

  /** Ends the input. Returns whether the records were numbered by entry instead of by line. */
  end(): boolean {
    this.readHead();
    if (this.unfinished !== '' || this.isOverlong) this.endLine('');
    return this.format instanceof JsonDocument && this.format.hasSharedLines;
  }

  private readHead(): void {
    const { head } = this;
    if (head === null) return;
    this.head = null;
    if (DOCUMENT.test(head.slice(0, HEAD_LENGTH))) this.format = new JsonDocument();
    this.read(head);
  }

  private read(piece: string): void {
    if (this.format instanceof JsonDocument) return this.format.write(piece, this.sink);
    const text = piece.includes('\r') ? piece.replace(/\r(?=[^\r\n])/g, '\n') : piece;
    let from = 0;
    for (let to = text.indexOf('\n'); to >= 0; from = to + 1, to = text.indexOf('\n', from))
      this.endLine(text.slice(from, to));
    this.isOverlong ||= this.unfinished.length + text.length - from > RECORD_LENGTH_MAX;
    this.unfinished = this.isOverlong ? '' : this.unfinished + text.slice(from);
  }

  private endLine(rest: string): void {
    const { sink, isOverlong, format } = this;
    const text = (this.unfinished + rest).trimEnd();
    this.unfinished = '';
    this.isOverlong = false;
    const line = ++this.line;
    if (isOverlong || text.length > RECORD_LENGTH_MAX) return sink.overlong(line);
    if (format instanceof CsvTable) return format.read(text, line, sink);
    if (line <= HEADER_LINE_MAX && text.length < HEAD_LENGTH) this.format = CsvTable.withHeader(text);
    if (this.format === null) sink.text(text, line);
  }
}
