/**
 * Input that a decoder has not consumed yet: the string that is being parsed, and chunks that have arrived since.
 *
 * Invariant: waiting chunks are appended to `text` only when they contain what the decoder needs, so a value that
 * arrives in many chunks is copied only once. A consumed prefix is skipped by `at`, not cut off.
 */
import { type Bytes, EMPTY, bytes } from '../core/bytes.ts';

/** The maximum length of an unterminated line: PROTO_INLINE_MAX_SIZE in Redis. */
export const LINE_LENGTH_MAX: number = 64 * 1024;

export class InputBuffer {
  /** The string that is being parsed; everything before `at` has been consumed. */
  text: Bytes = EMPTY;
  at = 0;
  private waiting: Bytes[] = [];
  private waitingLength = 0;
  /** Whether a waiting chunk contains CR or LF. */
  private waitingEndsLine = false;

  /** Bytes not consumed yet. */
  get length(): number {
    return this.text.length - this.at + this.waitingLength;
  }

  /** The number of bytes held in memory, including consumed bytes that are still part of `text`. */
  get heldLength(): number {
    return this.text.length + this.waitingLength;
  }

  push(chunk: Bytes): void {
    if (this.at === this.text.length && this.waitingLength === 0) {
      this.text = chunk;
      this.at = 0;
      return;
    }
    if (chunk.length === 0) return;
    this.waiting.push(chunk);
    this.waitingLength += chunk.length;
    if (!this.waitingEndsLine) this.waitingEndsLine = chunk.includes('\n') || chunk.includes('\r');
  }

  /** Returns whether `needed` bytes have arrived, or a line end if `needed` is 0. Call it before parsing continues. */
  ready(needed: number): boolean {
    if (this.waitingLength > 0) {
      if (needed > 0 ? this.length < needed : !this.mayEndLine()) return false;
      this.join();
    }
    return this.text.length - this.at >= (needed > 0 ? needed : 1);
  }

  /** Frees the text if it has been consumed completely, because it may be large. */
  release(): void {
    if (this.at === this.text.length && this.waitingLength === 0) {
      this.text = EMPTY;
      this.at = 0;
    }
  }

  /** Returns everything that has not been consumed, and empties the buffer. */
  takeRest(): Bytes {
    if (this.waitingLength > 0) this.join();
    const rest = this.at === 0 ? this.text : bytes(this.text.slice(this.at));
    this.text = EMPTY;
    this.at = 0;
    return rest;
  }

  private mayEndLine(): boolean {
    return (
      this.waitingEndsLine ||
      this.at === this.text.length ||
      this.length > LINE_LENGTH_MAX ||
      this.text.charCodeAt(this.text.length - 1) === 13
    );
  }

  private join(): void {
    this.waiting.unshift(bytes(this.text.slice(this.at)));
    this.text = this.waiting.length === 1 ? (this.waiting[0] as Bytes) : bytes(this.waiting.join(''));
    this.at = 0;
    this.waiting = [];
    this.waitingLength = 0;
    this.waitingEndsLine = false;
  }
}
