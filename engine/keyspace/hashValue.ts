/**
 * A hash value. As a `listpack` it is two arrays in insertion order, searched linearly. As a `hashtable` it also has an
 * index, its order is arbitrary, and it never converts back. The arrays are dense, for random selection and the
 * backward scan of `core/indexedSet.ts`. Since Redis 7.4 fields can expire; expired fields remain until
 * `fieldExpiry.ts` deletes them. Source: t_hash.c of Redis 7.0 and 7.4, for behaviour.
 */
import { type Bytes, detach } from '../core/bytes.ts';
import { mix32 } from '../core/hash.ts';
import { RunningDigest, laneHi, laneLo } from './runningDigest.ts';
import type { EncodingLimits } from './value.ts';

export class HashValue extends RunningDigest {
  private names: Bytes[] = [];
  private contents: Bytes[] = [];
  /** Index of each field; null while the hash is a listpack. */
  private index: Map<Bytes, number> | null = null;
  /** Field expiry times in Unix ms, or `null` if no field has one. */
  private expiries: Map<Bytes, number> | null = null;
  /** A lower bound on the fields' expiry times. `Infinity` if no field expires. */
  earliestMs: number = Infinity;

  get encoding(): 'listpack' | 'hashtable' {
    return this.index === null ? 'listpack' : 'hashtable';
  }

  get size(): number {
    return this.names.length;
  }

  has(field: Bytes): boolean {
    return this.positionOf(field) >= 0;
  }

  get(field: Bytes): Bytes | undefined {
    const position = this.positionOf(field);
    return position < 0 ? undefined : this.contents[position];
  }

  /** Sets a field and clears its expiry unless `keepsExpiry` is set. Returns `true` if the field is new. */
  set(field: Bytes, value: Bytes, limits: EncodingLimits, keepsExpiry = false): boolean {
    if (this.expiries !== null && !keepsExpiry) this.setExpiry(field, null);
    if (
      this.index === null &&
      (field.length > limits.hashMaxListpackValue || value.length > limits.hashMaxListpackValue)
    )
      this.makeIndex();
    const position = this.positionOf(field);
    if (position >= 0) {
      this.exclude(position);
      this.contents[position] = detach(value);
      this.include(position);
      return false;
    }
    this.append(field, value);
    if (this.index === null && this.names.length > limits.hashMaxListpackEntries) this.makeIndex();
    return true;
  }

  /**
   * Converts to a hashtable if any of `words`, from index `from`, is too long for a listpack, even if the command does
   * not end up storing that word.
   */
  makeRoomFor(words: readonly Bytes[], from: number, limits: EncodingLimits): void {
    for (let index = from; index < words.length && this.index === null; index++) {
      if ((words[index] as Bytes).length > limits.hashMaxListpackValue) this.makeIndex();
    }
  }

  delete(field: Bytes): boolean {
    const position = this.positionOf(field);
    if (position < 0) return false;
    if (this.expiries !== null) this.setExpiry(field, null);
    this.exclude(position);
    if (this.index === null) {
      this.names.splice(position, 1);
      this.contents.splice(position, 1);
      return true;
    }
    this.index.delete(field);
    const lastName = this.names.pop() as Bytes;
    const lastContent = this.contents.pop() as Bytes;
    if (position < this.names.length) {
      this.names[position] = lastName;
      this.contents[position] = lastContent;
      this.index.set(lastName, position);
    }
    return true;
  }

  expiryOf(field: Bytes): number | null {
    return this.expiries?.get(field) ?? null;
  }

  /** Sets or clears the expiry of a field, which must exist. */
  setExpiry(field: Bytes, atMs: number | null): void {
    if (atMs === null) {
      if (this.expiries?.delete(field) === true && this.expiries.size === 0) {
        this.expiries = null;
        this.earliestMs = Infinity;
      }
      return;
    }
    this.expiries ??= new Map();
    this.expiries.set(detach(field), atMs);
    this.earliestMs = Math.min(this.earliestMs, atMs);
  }

  /** Returns the fields that have expired. */
  expired(nowMs: number): readonly Bytes[] {
    if (this.expiries === null || this.earliestMs >= nowMs) return [];
    let earliestMs = Infinity;
    const found: Bytes[] = [];
    for (const [field, atMs] of this.expiries) {
      if (atMs < nowMs) found.push(field);
      earliestMs = Math.min(earliestMs, atMs);
    }
    this.earliestMs = earliestMs;
    return found;
  }

  /** Returns all fields, in the same order as the values. */
  fields(): readonly Bytes[] {
    return this.names;
  }

  values(): readonly Bytes[] {
    return this.contents;
  }

  copy(): HashValue {
    const copy = new HashValue();
    for (const name of this.names) copy.names.push(name);
    for (const content of this.contents) copy.contents.push(content);
    if (this.index !== null) copy.index = new Map(this.index);
    if (this.expiries !== null) copy.expiries = new Map(this.expiries);
    copy.earliestMs = this.earliestMs;
    copy.lo = this.lo;
    copy.hi = this.hi;
    copy.isKept = this.isKept;
    return copy;
  }

  /** Releases spare array capacity, which accounts for most of the memory of a small collection. */
  trim(): void {
    this.names = this.names.slice();
    this.contents = this.contents.slice();
  }

  protected override compute(): void {
    for (let position = 0; position < this.names.length; position++) this.addToDigest(position, 1);
  }

  private positionOf(field: Bytes): number {
    return this.index === null ? this.names.indexOf(field) : (this.index.get(field) ?? -1);
  }

  private append(field: Bytes, value: Bytes): void {
    const name = detach(field);
    this.index?.set(name, this.names.length);
    this.names.push(name);
    this.contents.push(detach(value));
    this.include(this.names.length - 1);
  }

  private makeIndex(): void {
    this.index = new Map();
    for (let position = 0; position < this.names.length; position++)
      this.index.set(this.names[position] as Bytes, position);
  }

  private include(position: number): void {
    if (this.isKept) this.addToDigest(position, 1);
  }

  private exclude(position: number): void {
    if (this.isKept) this.addToDigest(position, -1);
  }

  private addToDigest(position: number, sign: 1 | -1): void {
    const name = this.names[position] as Bytes;
    const content = this.contents[position] as Bytes;
    this.lo = (this.lo + sign * mix32(Math.imul(laneLo(name), 31) + laneLo(content))) | 0;
    this.hi = (this.hi + sign * mix32(Math.imul(laneHi(name), 37) + laneHi(content))) | 0;
  }
}
