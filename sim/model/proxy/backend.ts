/**
 * An HAProxy backend, which chooses the server for a new connection. It follows the first `use-server` rule that
 * matches and whose server is UP. Otherwise connections are balanced over all servers that are UP, even if several
 * claim to be the primary. Backup servers are used only while no other server is UP.
 *
 * Source: HAProxy 2.6 configuration manual, "balance", "use-server", "backup", "nbsrv" and "srv_is_up".
 */
import type { Bytes, Host } from '../../../engine/index.ts';
import { hashText } from '../../../engine/core/hash.ts';
import { BackendServer } from './backendServer.ts';
import type { AclTest, Rule, Section } from './proxyConfig.ts';

export type Backends = ReadonlyMap<string, Backend>;

/** Evaluates a rule's condition. `own` is the backend used by a test that does not name a backend. */
export const isMatched = ({ alternatives, isUnless }: Rule, own: string, backends: Backends): boolean => {
  const holds = ({ backend, server, min, max }: AclTest): boolean => {
    const servers = backends.get(backend ?? own)?.countUsable(server) ?? 0;
    return min <= servers && servers <= max;
  };
  return isUnless !== alternatives.some((terms) => terms.every((term) => term.tests.some(holds) !== term.isNegated));
};

export class Backend {
  readonly config: Section;
  readonly servers: readonly BackendServer[];
  private readonly host: Host;
  private readonly all: Backends;
  private choices = 0;

  /** `changed` is called when a server's state or address has changed. */
  constructor(host: Host, config: Section, all: Backends, changed: () => void) {
    this.host = host;
    this.config = config;
    this.all = all;
    this.servers = config.servers.map(
      (one) =>
        new BackendServer(host, config, one, (server) => {
          if (server.isUp && server.config.closesBackupsWhenUp && !server.config.isBackup) this.closeBackups();
          changed();
        }),
    );
  }

  /** Returns the number of usable servers. Given a server's name, returns 1 if that server is UP, and otherwise 0. */
  countUsable(name: string | null): number {
    return name === null ? this.usable().length : this.upServersNamed(name).length;
  }

  /** The servers that may get the next connection. */
  candidates(): readonly BackendServer[] {
    const { serverRules, name } = this.config;
    const rule = serverRules.find(
      (candidate) => this.upServersNamed(candidate.target).length > 0 && isMatched(candidate, name, this.all),
    );
    return rule === undefined ? this.usable() : this.upServersNamed(rule.target);
  }

  /** Chooses the server for a connection, avoiding `failed` if there is another. Returns null if no server is UP. */
  choose(client: Bytes, failed: BackendServer | null): BackendServer | null {
    const candidates = this.candidates();
    const chosen = this.balance(
      candidates.length > 1 ? candidates.filter((candidate) => candidate !== failed) : candidates,
      client,
    );
    if (chosen === undefined) return null;
    chosen.streak = (chosen.streak + 1) % Math.max(1, chosen.config.weight);
    if (chosen.streak === 0) chosen.chosenAt = ++this.choices;
    return chosen;
  }

  private balance(servers: readonly BackendServer[], client: Bytes): BackendServer | undefined {
    const { balance } = this.config;
    if (servers.length < 2 || balance === 'first') return servers[0];
    if (balance === 'source' || balance === 'random') {
      const lots = servers.flatMap((server) => Array.from({ length: server.config.weight }, () => server));
      const draw = (): BackendServer | undefined =>
        lots[(hashText(balance === 'source' ? client : this.host.entropy(4)) >>> 0) % lots.length];
      // `balance random` takes the less loaded of two random choices.
      const [one, other] = [draw(), draw()];
      return one !== undefined && other !== undefined && loadOf(other) < loadOf(one) ? other : one;
    }
    const load = balance === 'leastconn' ? loadOf : (): number => 0;
    return servers.reduce((best, server) =>
      (load(server) - load(best) || server.chosenAt - best.chosenAt) < 0 ? server : best,
    );
  }

  private upServersNamed(name: string): readonly BackendServer[] {
    return this.servers.filter(({ isUp, config }) => isUp && config.name === name);
  }

  private usable(): readonly BackendServer[] {
    const up = this.servers.filter(({ isUp, config }) => isUp && config.weight > 0);
    const active = up.filter(({ config }) => !config.isBackup);
    return active.length > 0 ? active : this.config.usesAllBackups ? up : up.slice(0, 1);
  }

  private closeBackups(): void {
    for (const { config, sessions } of this.servers)
      if (config.isBackup) for (const session of [...sessions]) session.close();
  }
}

const loadOf = ({ sessions, config }: BackendServer): number => sessions.size / config.weight;
