/**
 * Splits one direction of a connection into frames for display: RESP values, inline commands and snapshots. Unlike the
 * engine's parsers, it accepts any bytes, flattens nested values, and keeps only the start of a long value.
 */

export interface Frame {
  /** The RESP type of the outermost value, or `inline` or `snapshot`. */
  readonly type: string;
  readonly words: readonly string[];
}

export const NIL = '(nil)';

/** The maximum number of bytes kept of a value, which is enough for the replication section of an INFO reply. */
const KEPT_BYTES_MAX = 8192;
const KEPT_WORDS_MAX = 64;
const SNAPSHOT_START = /^(?:REDIS\d{4}|VALKEY\d{3})/;
const END_MARK = '$EOF:';

export class FrameReader {
  private type = '';
  private words: string[] = [];
  private valuesLeft = 0;
  /** The start of the current line or bulk string, or the last bytes of a snapshot. */
  private partial = '';
  private bulkLeft = 0;
  /** The EOF marker of the snapshot being read, or null if no snapshot with a marker is being read. */
  private endMark: string | null = null;

  copy(): FrameReader {
    return Object.assign(new FrameReader(), this, { words: [...this.words] });
  }

  /** The partly read frame with the values that are complete so far, or null between frames. */
  get unfinished(): Frame | null {
    if (this.valuesLeft === 0 && this.partial === '') return null;
    return { type: this.typeOf(this.partial), words: this.words };
  }

  /** Returns the frames that end in `chunk`. */
  read(chunk: string): readonly Frame[] {
    const frames: Frame[] = [];
    for (let at = 0; at < chunk.length;) {
      if (this.endMark !== null) at = this.readSnapshot(chunk, at, this.endMark);
      else at = this.bulkLeft > 0 ? this.readBulk(chunk, at) : this.readLine(chunk, at);
      if (this.type === '' || this.valuesLeft > 0) continue;
      frames.push({ type: this.typeOf(this.words[0] ?? ''), words: this.words });
      this.type = '';
      this.words = [];
    }
    return frames;
  }

  private typeOf(start: string): string {
    return this.type === '$' && SNAPSHOT_START.test(start) ? 'snapshot' : this.type;
  }

  private readSnapshot(chunk: string, at: number, mark: string): number {
    const text = this.partial + chunk.slice(at);
    const found = text.indexOf(mark);
    this.partial = found < 0 ? text.slice(-mark.length) : '';
    if (found < 0) return chunk.length;
    this.endMark = null;
    this.valuesLeft = 0;
    return chunk.length - (text.length - found - mark.length);
  }

  private readBulk(chunk: string, at: number): number {
    const end = Math.min(chunk.length, at + this.bulkLeft);
    this.keep(chunk, at, end);
    this.bulkLeft -= end - at;
    if (this.bulkLeft === 0) this.addWord(this.take());
    return end;
  }

  /**
   * Reads up to the end of a line. Skips empty lines, which follow bulk strings and serve as replication keepalives.
   */
  private readLine(chunk: string, at: number): number {
    const end = chunk.indexOf('\n', at);
    this.keep(chunk, at, end < 0 ? chunk.length : end);
    if (end < 0) return chunk.length;
    const line = this.take().trimEnd();
    if (line !== '') this.addLine(line);
    return end + 1;
  }

  private addLine(line: string): void {
    const [type, rest] = [line.charAt(0), line.slice(1)];
    if (this.valuesLeft === 0) [this.type, this.valuesLeft] = [type, 1];
    const count = Number(rest);
    if ('+-:,(#'.includes(type)) this.addWord(rest);
    else if (type === '_' || count < 0) this.addWord(NIL);
    else if (line.startsWith(END_MARK)) [this.type, this.endMark] = ['snapshot', line.slice(END_MARK.length)];
    else if (!'$=!*~>%'.includes(type) || !Number.isSafeInteger(count))
      [this.type, this.words, this.valuesLeft] = ['inline', line.trim().split(/\s+/, KEPT_WORDS_MAX), 0];
    else if (!'$=!'.includes(type)) this.valuesLeft += (type === '%' ? 2 * count : count) - 1;
    else if (count === 0) this.addWord('');
    else this.bulkLeft = count;
  }

  private addWord(word: string): void {
    if (this.words.length < KEPT_WORDS_MAX) this.words.push(word);
    this.valuesLeft--;
  }

  private keep(chunk: string, from: number, to: number): void {
    this.partial += chunk.slice(from, Math.min(to, from + KEPT_BYTES_MAX - this.partial.length));
  }

  private take(): string {
    const { partial } = this;
    this.partial = '';
    return partial;
  }
}
