/**
 * DNS: names and their addresses as each machine's resolver sees them. A resolver caches each answer for its TTL,
 * including negative answers, so machines notice a changed record at different times.
 */
import { type Bytes, EMPTY } from '../../../engine/core/bytes.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { Kernel } from '../../base/time/kernel.ts';
import { KIND } from '../../base/time/kinds.ts';
import type { Dns, DockerDns } from '../../model/topology/dns.ts';
import { isAddress, isLoopback } from './netStack.ts';

const NAME_TTL_MICROS_DEFAULT = 30_000_000;
/** How long a resolver caches that a name does not exist, unless the topology sets a TTL. */
const NO_NAME_TTL_MICROS = 5_000_000;
const LOOKUP_MICROS = 500;
const CACHED_LOOKUP_MICROS = 20;
/** How long a resolver waits for an unresponsive DNS server. This covers glibc's two attempts. */
const SILENCE_MICROS = 10_000_000;

interface NameRecord {
  readonly addresses: readonly Bytes[];
  readonly ttlMicros: number;
}

const NO_ADDRESSES: readonly Bytes[] = [];

export class DnsServer {
  /** Extra delay for each lookup that misses the cache. */
  extraDelayMicros = 0;
  /** While this is non-zero, the DNS server does not respond, and lookups that miss the cache find nothing. */
  silences = 0;
  /** The TTL that the topology sets, or `null`. */
  readonly ttlMicros: number | null;
  /** The extra time that a lookup takes if the name does not exist. */
  readonly unknownNameMicros: number;
  /** Names whose connections are spread over their addresses at random, as by a Service. */
  readonly balanced: Set<string> = new Set();
  private readonly kernel: Kernel;
  private readonly records: Map<Bytes, NameRecord> = new Map();
  /** Service names and their current endpoints. */
  private readonly listed: Map<Bytes, readonly Bytes[]> = new Map();
  /** Wrong answers that override the real records. If a name has several, the last one applies. */
  private wrongAnswers: { readonly name: Bytes; readonly addresses: readonly Bytes[] }[] = [];
  private readonly withdrawals: Map<Bytes, readonly (() => Bytes | null)[]> = new Map();

  constructor(kernel: Kernel, { ttlMs, unknownNameMs = 0 }: Dns = {}) {
    this.kernel = kernel;
    this.ttlMicros = ttlMs === undefined ? null : ttlMs * MICROS_PER_MS;
    this.unknownNameMicros = unknownNameMs * MICROS_PER_MS;
  }

  /**
   * Hides an address from lookups of `name`, as while a container is stopped. `withdrawn` is called for each answer,
   * and returns the address to hide, or null. `find` still returns the hidden address.
   */
  withdrawWhile(name: Bytes, withdrawn: () => Bytes | null): void {
    this.withdrawals.set(name, [...(this.withdrawals.get(name) ?? []), withdrawn]);
  }

  /**
   * Sets a record, or removes it if `addresses` is empty. Resolvers see the change when their cached records expire.
   */
  set(name: Bytes, addresses: readonly Bytes[], ttlMicros: number = NAME_TTL_MICROS_DEFAULT): void {
    if (addresses.length === 0) this.records.delete(name);
    else this.records.set(name, { addresses, ttlMicros });
    this.kernel.observe(KIND.name, 0, addresses.length, ttlMicros, this.kernel.tracing ? { name, addresses } : null);
  }

  /** Sets the only addresses that a service routes connections to. `find` still returns the name's own record. */
  list(name: Bytes, addresses: readonly Bytes[]): void {
    this.listed.set(name, addresses);
    this.kernel.observe(
      KIND.name,
      0,
      addresses.length,
      2,
      this.kernel.tracing ? { name, addresses, ready: true } : null,
    );
  }

  /** Replaces a machine's old address with its new one in all records. */
  move(from: Bytes, to: Bytes): void {
    for (const [name, { addresses, ttlMicros }] of [...this.records]) {
      if (addresses.includes(from))
        this.set(
          name,
          addresses.map((address) => (address === from ? to : address)),
          ttlMicros,
        );
    }
  }

  /** Injects a DNS fault. Until it ends, resolvers get these addresses, or a response that the name does not exist. */
  lie(name: Bytes, addresses: readonly Bytes[]): { end(): void } {
    const lie = { name, addresses };
    this.wrongAnswers.push(lie);
    this.kernel.observe(KIND.name, 0, addresses.length, 1, this.kernel.tracing ? { name, addresses, lie: true } : null);
    return {
      end: (): void => {
        this.wrongAnswers = this.wrongAnswers.filter((other) => other !== lie);
      },
    };
  }

  /** Returns the answer that resolvers get, including the effect of faults. */
  answer(name: Bytes): NameRecord | null {
    const lie = this.wrongAnswers.findLast((answer) => answer.name === name);
    if (lie === undefined) return this.listedAt(name);
    return lie.addresses.length === 0
      ? null
      : { addresses: lie.addresses, ttlMicros: this.find(name)?.ttlMicros ?? NAME_TTL_MICROS_DEFAULT };
  }

  private listedAt(name: Bytes): NameRecord | null {
    const record = this.find(name);
    if (record === null) return null;
    const addresses = [...(this.listed.get(name) ?? record.addresses)];
    // Remove only one occurrence of the address, since each container that shares it has its own entry.
    for (const withdrawn of this.withdrawals.get(name) ?? []) {
      const index = addresses.indexOf(withdrawn() ?? EMPTY);
      if (index >= 0) addresses.splice(index, 1);
    }
    return { ...record, addresses };
  }

  /** Whether the name is a service, which exists even without endpoints. */
  isService(name: Bytes): boolean {
    return this.listed.has(name);
  }

  /** Returns the correct record, ignoring faults. */
  find(name: Bytes): NameRecord | null {
    return this.records.get(name) ?? null;
  }
}

/** Whether Docker forwards a lookup of this name to the host's resolver when no running container has the name. */
export const isForwarded = ({ hosts = [], forwards = 'all' }: DockerDns, name: string): boolean =>
  !hosts.includes(name) && (forwards === 'all' || (forwards === 'dotted' && name.includes('.')));

/** The result of a lookup and the time that it takes. */
export interface Lookup {
  readonly addresses: readonly Bytes[];
  readonly delayMicros: number;
  /** Set if the DNS server did not respond, so that the name may exist. */
  readonly isUnanswered?: true;
}

/** The DNS resolver of one machine. */
export class Resolver {
  /** The DNS settings of the machine's Docker containers. */
  docker: DockerDns = {};
  private readonly names: DnsServer;
  private readonly kernel: Kernel;
  private readonly cache: Map<Bytes, { readonly addresses: readonly Bytes[]; readonly until: number }> = new Map();

  constructor(kernel: Kernel, names: DnsServer) {
    this.kernel = kernel;
    this.names = names;
  }

  lookup(name: Bytes): Lookup {
    if (name === EMPTY) return { addresses: NO_ADDRESSES, delayMicros: CACHED_LOOKUP_MICROS };
    if (isAddress(name) || isLoopback(name)) return { addresses: [name], delayMicros: CACHED_LOOKUP_MICROS };
    if (name === 'localhost') return { addresses: ['127.0.0.1' as Bytes], delayMicros: CACHED_LOOKUP_MICROS };
    const { names, docker } = this;
    if (docker.hosts?.includes(name) === true)
      return { addresses: names.find(name)?.addresses ?? NO_ADDRESSES, delayMicros: CACHED_LOOKUP_MICROS };
    const cached = this.cache.get(name);
    if (cached !== undefined && this.kernel.now < cached.until) {
      return { addresses: cached.addresses, delayMicros: CACHED_LOOKUP_MICROS };
    }
    if (names.silences > 0) return { addresses: NO_ADDRESSES, delayMicros: SILENCE_MICROS, isUnanswered: true };
    const record = names.answer(name);
    const addresses = record === null ? NO_ADDRESSES : record.addresses;
    const ttlMicros = record === null ? (names.ttlMicros ?? NO_NAME_TTL_MICROS) : record.ttlMicros;
    this.cache.set(name, { addresses, until: this.kernel.now + ttlMicros });
    const isDenied = addresses.length === 0 && !names.isService(name) && isForwarded(docker, name);
    return {
      addresses,
      delayMicros: LOOKUP_MICROS + names.extraDelayMicros + (isDenied ? names.unknownNameMicros : 0),
    };
  }

  /** Clears the cache, as on a reboot. */
  forget(): void {
    this.cache.clear();
  }
}
