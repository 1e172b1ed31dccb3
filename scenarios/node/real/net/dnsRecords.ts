/**
 * The DNS records of a real run, with active DNS faults applied. Clients query them directly; processes read a hosts
 * file that is generated from them.
 */

/** How long a resolver waits for a DNS server that does not reply. */
export const DNS_TIMEOUT_MS = 5000;

export interface DnsLookupResult {
  readonly addresses: readonly string[];
  readonly delayMs: number;
}

export class DnsRecords {
  /** Called when the records, or the availability of DNS, may have changed. */
  changed: () => void = () => undefined;
  private readonly records: Map<string, readonly string[]> = new Map();
  private overrides: { readonly name: string; readonly addresses: readonly string[] }[] = [];
  private silences = 0;

  get isSilent(): boolean {
    return this.silences > 0;
  }

  /** Adds an address to a name's record. */
  add(name: string, address: string): void {
    this.set(name, [...(this.records.get(name) ?? []), address]);
  }

  set(name: string, addresses: readonly string[]): void {
    this.records.set(name, addresses);
    this.changed();
  }

  /** Updates all records when a machine moves to a new address. */
  move(from: string, to: string): void {
    for (const [name, addresses] of this.records)
      this.records.set(
        name,
        addresses.map((address) => (address === from ? to : address)),
      );
    this.changed();
  }

  /** Makes a name resolve to `addresses`, or fail if there are none. Returns a function that undoes this. */
  overrideName(name: string, addresses: readonly string[]): () => void {
    const lie = { name, addresses };
    this.overrides.push(lie);
    this.changed();
    return () => {
      this.overrides = this.overrides.filter((other) => other !== lie);
      this.changed();
    };
  }

  /** Makes DNS stop replying. Returns a function that undoes this. */
  silence(): () => void {
    this.silences++;
    this.changed();
    return () => {
      this.silences--;
      this.changed();
    };
  }

  addressesOf(name: string): readonly string[] {
    return this.overrides.findLast((lie) => lie.name === name)?.addresses ?? this.records.get(name) ?? [];
  }

  /** Resolves a name for a client. Returns the addresses, and how long the lookup takes. */
  lookUp(name: string): DnsLookupResult {
    return this.isSilent
      ? { addresses: [], delayMs: DNS_TIMEOUT_MS }
      : { addresses: this.addressesOf(name), delayMs: 0 };
  }

  /** Formats all records as a hosts file. */
  hostsText(): string {
    const lines = [...this.records.keys()].flatMap((name) =>
      this.addressesOf(name).map((address) => `${address} ${name}\n`),
    );
    return `127.0.0.1 localhost\n${lines.join('')}`;
  }
}
