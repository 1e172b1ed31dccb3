/**
 * How a snapshot arrives: newlines that keep the connection alive, then `$<length>` or `$EOF:<mark>`, then the
 * snapshot, and after `$EOF:` the mark again. Source: replication.c of Redis 7.0 (readSyncBulkPayload).
 */
import { type Bytes, EMPTY } from '../core/bytes.ts';
import { SIGNATURE_BYTES } from '../persistence/rdbFormat.ts';

export const MARK_LENGTH = 40;
const HEADER_BYTES_MAX = 64;

/**
 * The result of parsing a chunk. `more` needs further input, and `broken` is a protocol error. With `done`, `rest` is
 * the input after the snapshot, and the last `excess` bytes passed to `append` are the EOF mark.
 */
export type FramingResult =
  | { readonly state: 'more' }
  | { readonly state: 'done'; readonly rest: Bytes; readonly excess: number }
  | { readonly state: 'broken'; readonly reason: string };

export class SnapshotFraming {
  /** The first bytes of the snapshot, which name its format, as far as they have arrived. */
  signature: Bytes = EMPTY;
  /** Receives everything after the header, including the EOF mark, which is recognised only once it is complete. */
  private readonly append: (part: Bytes) => void;
  private header: Bytes | null = EMPTY;
  private mark: Bytes | null = null;
  private remaining = -1;
  /** The last `MARK_LENGTH` bytes received, kept because the EOF mark may be split across chunks. */
  private tail: Bytes = EMPTY;

  constructor(append: (part: Bytes) => void) {
    this.append = append;
  }

  /** A description of the transfer for the log, or null if the header has not arrived yet. */
  get announced(): string | null {
    if (this.header !== null) return null;
    return this.mark === null
      ? `receiving ${this.remaining} bytes from master`
      : 'receiving streamed RDB from master with EOF';
  }

  /** Whether the snapshot ends with an EOF mark, rather than after a known length. */
  get isMarked(): boolean {
    return this.mark !== null;
  }

  receive(chunk: Bytes): FramingResult {
    let input = chunk;
    if (this.header !== null) {
      const text: Bytes = (this.header + input).replace(/^\n+/, '') as Bytes;
      const end = text.indexOf('\r\n');
      if (end < 0) {
        this.header = text;
        return text.length > HEADER_BYTES_MAX ? broken('no end of the snapshot header') : { state: 'more' };
      }
      const reason = this.readHeader(text.slice(0, end));
      if (reason !== null) return broken(reason);
      this.header = null;
      input = text.slice(end + 2) as Bytes;
    }
    this.signature = (this.signature + input.slice(0, SIGNATURE_BYTES - this.signature.length)) as Bytes;
    return this.mark === null ? this.receiveSized(input) : this.receiveMarked(input, this.mark);
  }

  private readHeader(line: string): string | null {
    const marked = /^\$EOF:(.{40})$/s.exec(line);
    if (marked !== null) {
      this.mark = marked[1] as Bytes;
      return null;
    }
    if (/^\$[0-9]{1,15}$/.test(line)) {
      this.remaining = Number(line.slice(1));
      return null;
    }
    return line.startsWith('-')
      ? `MASTER aborted replication with an error: ${line.slice(1)}`
      : "Bad protocol from MASTER, the first byte is not '$'";
  }

  private receiveSized(input: Bytes): FramingResult {
    const part = input.slice(0, this.remaining) as Bytes;
    this.append(part);
    this.remaining -= part.length;
    return this.remaining > 0
      ? { state: 'more' }
      : { state: 'done', rest: input.slice(part.length) as Bytes, excess: 0 };
  }

  private receiveMarked(input: Bytes, mark: Bytes): FramingResult {
    this.append(input);
    const window = this.tail + input;
    this.tail = window.slice(-MARK_LENGTH) as Bytes;
    // The primary sends nothing after the mark until our first ACK, so the mark is always the end of the input.
    return this.tail === mark ? { state: 'done', rest: EMPTY, excess: MARK_LENGTH } : { state: 'more' };
  }
}

const broken = (reason: string): FramingResult => ({ state: 'broken', reason });
