/**
 * Reads a snapshot into a keyspace while it is still arriving. An item is an opcode, or a key with its value. If it has
 * not arrived completely, it is read again from its first byte later; no part of it has reached the keyspace by then.
 *
 * Invariant: only bytes after the last complete item are kept in memory. An incomplete item is tried again when
 * twice as many of its bytes have arrived, or all of them, so that a large value is not read again for every chunk.
 * Source: rdb.c of Redis 7.0 (rdbLoadRioWithLoadingCtx), for the format.
 */
import type { Bytes } from '../core/bytes.ts';
import { ChunkList } from '../core/chunkList.ts';
import type { Keyspace } from '../keyspace/keyspace.ts';
import { OPCODE_EOF } from './rdbFormat.ts';
import { RdbEndError } from './rdbError.ts';
import { RdbInput, type RdbSource } from './rdbInput.ts';
import { type RdbContents, type RdbReadOptions, ItemReader, readHeader } from './rdbReader.ts';

/** The maximum number of keys per slice, small enough that the connection is soon read again. */
const KEYS_PER_SLICE = 4096;

/**
 * The result of reading one slice of `keys` keys. The state is `more` if reading can continue, `waits` if the next item
 * has not fully arrived, and `done` at the end of the snapshot.
 */
export type StreamSlice =
  | { readonly state: 'more' | 'waits'; readonly keys: number }
  | { readonly state: 'done'; readonly keys: number; readonly contents: RdbContents };

export class RdbStreamReader {
  private readonly arrived: ReceivedBytes = new ReceivedBytes();
  private readonly input: RdbInput;
  private readonly reading: ItemReader;
  private hasHeader = false;
  /** Number of bytes that must have arrived before the incomplete item is tried again. */
  private neededBytes = 0;

  constructor(keyspace: Keyspace, options: RdbReadOptions) {
    this.input = new RdbInput(this.arrived, options.checksum);
    this.reading = new ItemReader(this.input, keyspace, options);
  }

  /** Number of bytes that have arrived, including those after the snapshot. */
  get size(): number {
    return this.arrived.size;
  }

  /** The offset up to which the snapshot has been parsed. */
  get position(): number {
    return this.input.position;
  }

  append(chunk: Bytes): void {
    this.arrived.list.append(chunk);
  }

  /**
   * Reads one slice of the available items, stopping once it reaches the offset `until`. `isWhole` means that no more
   * data will arrive, so an incomplete item is an error. Throws `RdbError`.
   */
  slice(isWhole: boolean, until: number = Infinity): StreamSlice {
    const { input, reading } = this;
    if (!isWhole && this.size < this.neededBytes) return { state: 'waits', keys: 0 };
    reading.inSlice = 0;
    while (reading.inSlice < KEYS_PER_SLICE && input.position < until) {
      this.arrived.list.dropBefore(input.mark());
      const from = input.position;
      try {
        if (this.readItem()) return { state: 'done', keys: reading.inSlice, contents: this.contents() };
      } catch (failure) {
        if (!(failure instanceof RdbEndError) || isWhole) throw failure;
        input.rewind();
        this.neededBytes = Math.max(this.size + 1, from + 2 * (this.size - from));
        return { state: 'waits', keys: reading.inSlice };
      }
    }
    return { state: 'more', keys: reading.inSlice };
  }

  /** Reads the header, an opcode or a key. Returns true at the end of the snapshot. */
  private readItem(): boolean {
    const { input, reading } = this;
    if (!this.hasHeader) {
      readHeader(input, reading.options.version);
      this.hasHeader = true;
      return false;
    }
    const code = input.byte();
    if (code === OPCODE_EOF) {
      input.checkTrailer();
      return true;
    }
    if (!reading.readOpcode(code)) reading.readKey(code);
    return false;
  }

  private contents(): RdbContents {
    const { keys, expired, empty, auxiliary, libraries, input } = this.reading;
    return { keys, expired, empty, isUnchecked: input.isUnchecked, auxiliary, libraries, end: input.position };
  }
}

/** The bytes that have arrived so far, as a source that grows. */
class ReceivedBytes implements RdbSource {
  readonly list: ChunkList = new ChunkList();

  get size(): number {
    return this.list.end;
  }

  read(from: number, length: number): Bytes {
    return this.list.read(from, Math.min(this.list.end, from + length));
  }
}
