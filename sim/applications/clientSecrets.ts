/**
 * Translates between the user's code, which knows real passwords, and a run, which has only placeholders. One instance
 * serves all applications and custom workloads of a run, so a password has the same placeholder for all of them.
 *
 * Invariant: a password that the deployment does not have gets a placeholder that no server accepts. The exception
 * is a scenario from a saved run, whose real passwords are unknown: there the first password sent to a server is
 * assumed to be that server's.
 */
import { type Bytes, bytes } from '../../engine/index.ts';
import type { ResolvedScenario } from '../model/scenario.ts';
import { mapCommand } from '../model/secrets/mapPasswords.ts';
import { Placeholders, commandNamesOf, isPlaceholder } from '../model/secrets/placeholders.ts';
import { Redactor, namesIn } from '../model/secrets/redactor.ts';
import { type Topology, passwordOf } from '../model/topology/topology.ts';
import { serversBehind } from '../model/topology/proxies.ts';

/** The server at the other end of a connection. */
export interface RemoteServerEndpoint {
  readonly remoteAddress: string;
  readonly remotePort: number;
}

/** The maximum number of passwords that the redactor searches for, since an application could generate any number. */
const SEARCHED_MAX = 64;
/** Matches the placeholder of a stored secret, also as it is escaped in a glob. */
const STORED = /\\\[redacted-(\d+)\\\]|\[redacted-(\d+)\]/g;
/** Matches the password of a URL in stored data. It ends at a quote, since the data may be JSON with a later `@`. */
const STORED_PASSWORD = /(?<=\b[a-z][a-z0-9+.-]{0,30}:\/\/[^\s:/@"]{0,200}:)[^\0-\x20/"]{1,400}(?=@)/gi;
/** Matches a script's call of a command, up to its name. */
const CALLED = /(\.p?call\s{0,20}\(\s{0,20}["'])([^"'\s]+)/g;

/** Whether the word at `index` is a glob, in which the brackets of a placeholder must be escaped. */
const isGlob = (argv: readonly string[], index: number): boolean =>
  /^(?:keys|p(?:un)?subscribe)$/i.test(argv[0] ?? '') ||
  (/^[hsz]?scan$/i.test(argv[0] ?? '') && /^match$/i.test(argv[index - 1] ?? ''));

export class ClientSecrets {
  readonly redactor: Redactor;
  private readonly topology: Topology;
  private readonly placeholders: Placeholders;
  /** Returns the name under which the run's servers know a command. */
  readonly commandName: (name: string) => string;
  /** The secrets that applications wrote in keys or values. `[redacted-N]` stands for the one at index N - 1. */
  private readonly stored: string[] = [];
  private readonly numbers: Map<string, number> = new Map();

  constructor(scenario: ResolvedScenario) {
    this.topology = scenario.topology;
    this.placeholders = Placeholders.of(scenario.topology, scenario);
    this.commandName = commandNamesOf(scenario.topology);
    this.redactor = new Redactor(this.placeholders.real.values(), namesIn(scenario.topology));
  }

  /** Whether a secret has been replaced in data, so that replies may have its placeholder. */
  get hasStored(): boolean {
    return this.stored.length > 0;
  }

  /**
   * Replaces a command's passwords and secret name with placeholders. With `inData`, also replaces recognisable secrets inside keys and
   * values; `restored` puts these back into replies.
   */
  command(argv: readonly Bytes[], peer: RemoteServerEndpoint, inData: boolean): readonly Bytes[] {
    const mapped = mapCommand(argv, (password, user) => this.placeholderFor(password, peer, user));
    const words: readonly string[] = mapped.map((word, index) => {
      if (index === 0) return this.commandName(word);
      if (word !== argv[index]) return word;
      const called = word.replace(CALLED, (_, start: string, name: string) => start + this.commandName(name));
      return inData ? this.inData(called, () => isGlob(argv, index)) : called;
    });
    return words as readonly Bytes[];
  }

  /** Replaces the placeholders in data from a server with the secrets that the application originally wrote. */
  restored(data: string): Bytes {
    return bytes(
      this.stored.length === 0
        ? data
        : data.replace(
            STORED,
            (whole, inGlob?: string, number?: string) => this.stored[Number(inGlob ?? number) - 1] ?? whole,
          ),
    );
  }

  private inData(word: string, isInGlob: () => boolean): string {
    const placeholderOf = (found: string): string => {
      if (!this.numbers.has(found)) this.numbers.set(found, this.stored.push(found));
      const name = `redacted-${this.numbers.get(found)}`;
      return isInGlob() ? `\\[${name}\\]` : `[${name}]`;
    };
    // URLs come first, so that no stored secret contains the placeholder of another.
    const withUrls =
      word.includes('://') && word.includes('@')
        ? word.replace(STORED_PASSWORD, (found) => (isPlaceholder(found) ? found : placeholderOf(found)))
        : word;
    return this.redactor.everywhere(withUrls, placeholderOf);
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
