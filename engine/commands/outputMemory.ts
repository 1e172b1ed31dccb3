/**
 * Models the memory that Redis would use for a client's pending output, which is compared with
 * `client-output-buffer-limit`. Output fills a static buffer, which does not count, and then list nodes of at least 16
 * KB. A replica uses the small nodes of the replication stream.
 * Source: _addReplyToBufferOrList, _addReplyProtoToList and getClientOutputBufferMemoryUsage in networking.c,
 * clientsCronResizeOutputBuffer in server.c of Redis 7.0.
 */
import { usableBytes } from '../core/allocation.ts';
import { MapReply, PushReply, type Reply, SetReply } from '../protocol/reply.ts';

const BUFFER_BYTES_MIN = 1024;
const BUFFER_BYTES_MAX = 16 * 1024;
const NODE_HEADER_BYTES = 16;
const NODE_EXTRA_BYTES = 40;

/** How client reply buffers are resized according to usage. Configured by DEBUG REPLYBUFFER. */
export interface BufferResizing {
  isOn: boolean;
  /** How long a buffer's peak usage is remembered. A negative value means indefinitely. */
  peakResetMs: number;
  /** Number of times a buffer has shrunk. `grown` counts the times one has grown. */
  shrunk: number;
  grown: number;
}

export const PEAK_RESET_MS = 5000;

/** The elements of an aggregate reply; null for other replies. */
const elementsOf = (reply: Reply): readonly Reply[] | null => {
  if (Array.isArray(reply)) return reply as readonly Reply[];
  if (reply instanceof MapReply) return reply.entries;
  return reply instanceof SetReply || reply instanceof PushReply ? reply.items : null;
};

const longestString = (reply: Reply): number => {
  if (typeof reply === 'string') return reply.length;
  let longest = 0;
  for (const element of elementsOf(reply) ?? []) longest = Math.max(longest, longestString(element));
  return longest;
};

export class OutputMemory {
  bytes = 0;
  nodes = 0;
  /** The buffer's size. The fields that follow are its current usage and its recent peak usage. */
  bufferBytes: number = BUFFER_BYTES_MAX;
  buffered = 0;
  peak: number = BUFFER_BYTES_MAX;
  /** The maximum node size. Only the replication stream has a limit. */
  nodeBytesMax: number = Infinity;
  /** Free space in the buffer or the last node. */
  private freeBytes: number = BUFFER_BYTES_MAX;
  private peakResetMs = 0;

  /** Accounts for `size` more bytes of output. Returns true if a list node was allocated. */
  add(size: number, reply: Reply = null): boolean {
    if (this.nodes === 0) {
      this.buffered = Math.min(this.bufferBytes, this.buffered + size);
      if (this.buffered > this.peak) this.peak = this.buffered;
    }
    this.freeBytes -= size;
    if (this.freeBytes >= 0) return false;
    this.addNodes(reply);
    return true;
  }

  /**
   * Allocates nodes for the overflow. Redis appends an aggregate reply element by element, which limits the node size.
   */
  private addNodes(reply: Reply): void {
    const isInPieces = -this.freeBytes > BUFFER_BYTES_MAX && elementsOf(reply) !== null;
    const bytesMax = isInPieces ? Math.max(longestString(reply), BUFFER_BYTES_MAX) : this.nodeBytesMax;
    while (this.freeBytes < 0) {
      const node = usableBytes(Math.min(Math.max(-this.freeBytes, BUFFER_BYTES_MAX), bytesMax), NODE_HEADER_BYTES);
      this.freeBytes += node;
      this.bytes += node + NODE_EXTRA_BYTES;
      this.nodes++;
    }
  }

  /** Records that output was sent and `left` bytes remain. */
  sent(left: number): void {
    this.buffered = 0;
    if (left > 0) {
      this.bytes = Math.min(this.bytes, left + this.freeBytes);
      return;
    }
    this.freeBytes = this.bufferBytes;
    this.bytes = 0;
    this.nodes = 0;
  }

  /** Shrinks an oversized buffer or grows one that was full. Called once per second. */
  resizeBuffer(nowMs: number, resizing: BufferResizing): void {
    const { bufferBytes, peak } = this;
    if (!resizing.isOn) return;
    let size = bufferBytes;
    if (bufferBytes / 2 >= BUFFER_BYTES_MIN && peak < bufferBytes / 2) {
      size = usableBytes(Math.max(BUFFER_BYTES_MIN, peak + 1), 0);
      resizing.shrunk++;
    } else if (peak === bufferBytes && bufferBytes < BUFFER_BYTES_MAX) {
      size = usableBytes(Math.min(BUFFER_BYTES_MAX, bufferBytes * 2), 0);
      resizing.grown++;
    }
    if (this.nodes === 0) this.freeBytes += size - bufferBytes;
    this.bufferBytes = size;
    if (resizing.peakResetMs < 0 || nowMs - this.peakResetMs <= resizing.peakResetMs) return;
    this.peak = this.buffered;
    this.peakResetMs = nowMs;
  }
}
