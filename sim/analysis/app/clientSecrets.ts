/**
 * Translates between the user's code, which knows real passwords, and a run, which has only placeholders. One instance
 * serves all applications and custom workloads of a run, so a password has the same placeholder for all of them.
 *
 * Invariant: a password that the deployment does not have gets a placeholder that no server accepts. The exception
 * is a scenario from a saved run, whose real passwords are unknown: there the first password sent to a server is
 * assumed to be that server's.
 */
import { type Bytes, bytes } from '../../../engine/index.ts';
import type { ResolvedScenario } from '../../model/scenario.ts';
import { mapCommand } from '../../model/secrets/mapPasswords.ts';
import { Placeholders, isPlaceholder } from '../../model/secrets/placeholders.ts';
import { Redactor, namesIn } from '../../model/secrets/redactor.ts';
import { type Topology, passwordOf } from '../../model/topology/topology.ts';
import { serversBehind } from '../../model/topology/proxies.ts';

/** The server at the other end of a connection. */
export interface RemoteServerEndpoint {
  readonly remoteAddress: string;
  readonly remotePort: number;
}

/** The maximum number of passwords that the redactor searches for, since an application could generate any number. */
const SEARCHED_MAX = 64;
const STORED = /\[redacted-(\d+)\]/g;

export class ClientSecrets {
  readonly redactor: Redactor;
  private readonly topology: Topology;
  private readonly placeholders: Placeholders;
  /** The secrets that applications wrote in keys or values. `[redacted-N]` stands for the one at index N - 1. */
  private readonly stored: string[] = [];

  constructor(scenario: ResolvedScenario) {
    this.topology = scenario.topology;
    this.placeholders = Placeholders.of(scenario.topology, scenario);
    this.redactor = new Redactor(this.placeholders.real.values(), namesIn(scenario.topology));
  }

  /** Whether an application may know a secret that it could write as data. */
  get guardsData(): boolean {
    return this.topology.redacted !== undefined || this.redactor.hasDistinctive;
  }

  /**
   * Replaces a command's passwords with placeholders. With `inData`, also replaces recognisable secrets inside keys and
   * values; `restored` puts these back into replies.
   */
  command(argv: readonly Bytes[], peer: RemoteServerEndpoint, inData: boolean): readonly Bytes[] {
    const mapped = mapCommand(argv, (password, user) => this.placeholderFor(password, peer, user));
    return (
      inData ? mapped.map((word, index) => (word === argv[index] ? this.inData(word) : word)) : mapped
    ) as readonly Bytes[];
  }

  /** Replaces the placeholders in data from a server with the secrets that the application originally wrote. */
  restored(data: string): Bytes {
    return bytes(
      this.stored.length === 0
        ? data
        : data.replace(STORED, (whole, number: string) => this.stored[Number(number) - 1] ?? whole),
    );
  }

  private inData(word: string): string {
    return this.redactor.everywhere(
      word,
      (found) => `[redacted-${this.stored.indexOf(found) + 1 || this.stored.push(found)}]`,
    );
  }

  private placeholderFor(password: string, peer: RemoteServerEndpoint, user: string | undefined): string {
    const { placeholders } = this;
    const found = placeholders.find(password);
    if (found !== password && placeholders.real.size < SEARCHED_MAX) this.redactor.add(password);
    if (found !== null) return found;
    // If the client sent a placeholder, do not assume that it is the server's password. Regression tests generated from
    // a run send an unknown placeholder to reproduce a wrong password.
    const wanted = user === undefined || isPlaceholder(password) ? null : this.expectedPassword(peer, user);
    return wanted !== null && isPlaceholder(wanted) && !placeholders.real.has(wanted)
      ? placeholders.bind(wanted, password)
      : placeholders.for(password);
  }

  private expectedPassword({ remoteAddress, remotePort }: RemoteServerEndpoint, user: string): string | null {
    const { machines, processes } = this.topology;
    const atPort = processes.filter(({ port }) => port === remotePort);
    const proxy = this.topology.proxies?.[0];
    // Fall back to matching by port, because a machine's address may have changed since the start.
    const server =
      atPort.find(({ machine }) =>
        machines.some(({ name, address }) => name === machine && address === remoteAddress),
      ) ??
      atPort[0] ??
      (proxy === undefined ? undefined : serversBehind(this.topology, proxy)[0]);
    if (server === undefined) return null;
    if (user === 'default') return passwordOf(server);
    return (
      server.directives
        .findLast(([word, name]) => word === 'user' && name === user)
        ?.findLast((rule) => rule.startsWith('>'))
        ?.slice(1) ?? null
    );
  }
}
