/**
 * A mock environment for a start script's first run. Servers that started earlier reply like newly started servers, and
 * every operation completes immediately.
 *
 * Source: INFO replication, ROLE and SENTINEL of Redis 7.0.
 */
import { ErrorReply, OK, PONG, type Reply, type Said, bytes, said } from '../../../../engine/index.ts';
import type { Cancel, ScriptConnection, ScriptEnvironment } from '../../../world/shell/scriptEnvironment.ts';
import { outsideLink } from '../../../world/startup/hostNetwork.ts';
import { askedOutside, skippedProgram } from '../../../world/startup/scriptedStart.ts';
import { REDIS_PORT, isLoopback } from '../../../model/topology/addresses.ts';
import { ScriptFinished } from '../../../world/shell/shellCommands.ts';

/** The state of a newly started server that scripts can query. */
export interface NewServer {
  readonly port: number;
  readonly password: string | null;
  /** The primary's address as a replica reports it. Absent for other servers. */
  readonly primary?: readonly [host: string, port: string];
  /** For a sentinel: the primaries that it monitors, by name. */
  readonly monitors?: ReadonlyMap<string, readonly [host: string, port: string]>;
}

/** The other hosts and mock servers that a start script can resolve and connect to during the import. */
export interface Peers {
  readonly address: string;
  lookUp(name: string): readonly string[];
  /**
   * Returns the server at an address, the host's name if the host is not simulated, or null if nothing listens there.
   */
  serverAt(address: string, port: number): NewServer | string | null;
}

/** Thrown when a script waits for something that will not happen before its own server starts. */
export class Stalled extends Error {}

const WAITS_MAX = 1500;
const START_MS = 1_700_000_000_000;

const nothing: Cancel = () => {};
const texts = (...words: readonly string[]): Reply => words.map((word) => bytes(word));

export class Rehearsal implements ScriptEnvironment {
  readonly address: string;
  /** The version of the mock redis-cli, chosen so that it has the options of all versions. */
  readonly version: ScriptEnvironment['version'] = 'valkey-9';
  /** Warnings about the parts of the first start that are not simulated. */
  readonly omissions: Said[] = [];
  readonly passwords: string[] = [];
  /**
   * Command-line options equivalent to the CONFIG SET and REPLICAOF commands that the script sent to its own server.
   */
  readonly options: string[] = [];
  /** Whether the script has contacted a simulated host. `hasAskedOutside` is the same for external hosts. */
  hasAskedInside = false;
  hasAskedOutside = false;
  /** Whether the script keeps polling while its server runs. */
  isEndless = false;
  private readonly peers: Peers;
  private readonly portOf: (server: readonly string[]) => number | null;
  private own: NewServer | null = null;
  private clockMs = START_MS;
  private waits = 0;

  /** `portOf` returns the port of the server that a given command line starts. */
  constructor(peers: Peers, portOf: (server: readonly string[]) => number | null) {
    this.peers = peers;
    this.portOf = portOf;
    this.address = peers.address;
  }

  nowMs(): number {
    return this.clockMs;
  }

  random(): number {
    return (Number(this.address.split('.').at(-1)) * 7919 + this.waits) % 32_768;
  }

  sleep(durationMs: number, done: () => void): Cancel {
    if (++this.waits > WAITS_MAX) throw this.own === null ? new Stalled() : new ScriptFinished();
    this.clockMs += durationMs;
    done();
    return nothing;
  }

  lookUp(name: string, done: (addresses: readonly string[]) => void): Cancel {
    const addresses = this.peers.lookUp(name);
    if (addresses.some((address) => typeof this.peers.serverAt(address, 0) === 'string')) this.hasAskedOutside = true;
    else this.hasAskedInside = true;
    done(addresses);
    return nothing;
  }

  open(given: string, port: number, done: Parameters<ScriptEnvironment['open']>[2]): Cancel {
    this.isEndless ||= this.waits > WAITS_MAX / 2 && this.own !== null;
    const address = isLoopback(given) ? this.address : given;
    const server = address === this.address && port === this.own?.port ? this.own : this.peers.serverAt(address, port);
    if (typeof server === 'string') {
      this.hasAskedOutside = true;
      done(outsideLink(() => this.omissions.push(askedOutside(server))));
    } else {
      this.hasAskedInside = true;
      done(server === null ? 'refused' : this.linkTo(server));
    }
    return nothing;
  }

  started(words: readonly string[]): void {
    this.own = { port: this.portOf(words) ?? REDIS_PORT, password: null };
  }

  skipped(program: string, line: number): void {
    this.omissions.push(skippedProgram(program, line));
  }

  private linkTo(server: NewServer): ScriptConnection {
    let isKnown = server.password === null;
    return {
      close: nothing,
      send: (argv, done) => {
        const isLogin = argv[0]?.toLowerCase() === 'auth';
        if (isLogin) this.passwords.push(argv.at(-1) ?? '');
        // The mock server accepts any password. A wrong one is detected when the script runs again in the simulation.
        isKnown ||= isLogin;
        done(isLogin ? OK : isKnown ? this.reply(server, argv) : new ErrorReply('NOAUTH Authentication required.'));
        return nothing;
      },
    };
  }

  private reply(server: NewServer, argv: readonly string[]): Reply {
    const [name = '', second = ''] = argv.map((word) => word.toLowerCase());
    const { primary, monitors } = server;
    if (name === 'ping') return PONG;
    if (name === 'select') return OK;
    // SENTINEL RESET has no effect on a newly started sentinel.
    if (monitors !== undefined && name === 'sentinel' && second === 'reset') return monitors.size;
    if (
      monitors !== undefined &&
      name === 'sentinel' &&
      /^(?:get-(?:master|primary)-addr-by-name|master|primary)$/.test(second)
    ) {
      const [host, port = ''] = monitors.get(argv[2] ?? '') ?? [];
      if (host === undefined)
        return second.startsWith('get') ? null : new ErrorReply('ERR No such master with that name');
      return second.startsWith('get')
        ? texts(host, port)
        : texts('name', argv[2] ?? '', 'ip', host, 'port', port, 'runid', '', 'flags', 'master');
    }
    if (monitors === undefined && name === 'role')
      return primary === undefined ? [bytes('master'), 0, []] : texts('slave', ...primary, 'connected', '0');
    if (monitors === undefined && name === 'info') {
      const role =
        primary === undefined
          ? 'role:master\r\nconnected_slaves:1'
          : `role:slave\r\nmaster_host:${primary[0]}\r\nmaster_port:${primary[1]}\r\nmaster_link_status:up\r\nmaster_sync_in_progress:0`;
      return bytes(
        `${second === 'replication' ? '' : '# Persistence\r\nloading:0\r\n\r\n'}# Replication\r\n${role}\r\n`,
      );
    }
    const isSetting = name === 'config' && second === 'set' && argv.length === 4;
    if (server === this.own && (isSetting || /^(?:replicaof|slaveof)$/.test(name))) {
      const [option = '', ...values] = argv.slice(isSetting ? 2 : 0);
      this.options.push(`--${option}`, ...values);
      return OK;
    }
    const command = (/^(?:sentinel|cluster|config|acl|client)$/.test(name) ? `${name} ${second}` : name).toUpperCase();
    this.omissions.push(said`sends ${command} at the first start, which is simulated without that command`);
    return null;
  }
}
