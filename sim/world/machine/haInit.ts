/**
 * Models the init script of the redis-ha chart, which chooses a new pod's primary. The chart's sidecar runs it too.
 *
 *     ask a ready sentinel for the primary, up to three times --no reply--> defaults: pod 0 is the primary
 *         '--> PING that primary, up to three times --PONG--> replicate from it
 *                  '--> SENTINEL FAILOVER --NOGOODSLAVE--> defaults
 *                           '--> wait 10 s, ask again --> replicate from the primary reported now, or fail if none is
 *
 * Invariant: the forced failover needs no quorum. The pod replicates from the address that a sentinel reported, even if
 * that is its own. Each retried PING goes to the primary that a sentinel reports by then, but after a PONG the pod
 * still replicates from the address that was reported first.
 *
 * Source: DandyDeveloper/charts, redis-ha 4.39, `_configs.tpl` (`find_master`), read for its behaviour.
 */
import { type Host, SENTINEL_TEXT, bytes, ms } from '../../../engine/index.ts';
import { Operator } from '../client/operator.ts';
import { type ServerName, parseServerName } from '../client/redisClient.ts';
import { Sentinels } from '../client/sentinels.ts';
import { renderMessage } from '../../base/text/phrase.ts';
import type { EntrypointContainer } from '../../model/topology/nodeAddresses.ts';
import { type AskSentinels, type ProcessSpec, passwordOf } from '../../model/topology/topology.ts';

/** The pauses of redis-ha's init script after its first, second and third failed attempt. */
const PAUSES_MS: readonly number[] = [4000, 5000, 6000];
const FAILOVER_MS = 10_000;
/**
 * The script's redis-cli has no timeout. The simulation assumes that its connection attempt fails as unreachable once
 * the target host has been silent for this long.
 */
const UNREACHABLE_MS = 3000;

/** How often the pod's containers check whether the init script has finished. */
export const INIT_DONE_EVERY_MS = 100;

/**
 * The init script's decision about which primary the pod's server replicates from:
 *
 * - a server: the primary that a sentinel reported.
 * - `defaults`: no usable primary was found, so the server keeps the topology's directives, where pod 0 is the primary.
 * - `failed`: no sentinel reported a primary after the forced failover, so the script exits with status 1.
 */
export type InitDecision = ServerName | 'defaults' | 'failed';

export class HaScript {
  private readonly host: Host;
  private readonly spec: ProcessSpec;
  private readonly ask: AskSentinels;
  private readonly served: EntrypointContainer['routedEndpoints'];
  private readonly client: Operator = new Operator();

  /** Creates the script for the pod whose data node is `spec`. */
  constructor(host: Host, spec: ProcessSpec, ask: AskSentinels, served: EntrypointContainer['routedEndpoints']) {
    this.host = host;
    this.spec = spec;
    this.ask = ask;
    this.served = served;
    this.client.program(host);
  }

  init(done: (decision: InitDecision) => void): void {
    this.findPrimary((primary) => {
      if (primary === null) done('defaults');
      else this.ping(primary, PAUSES_MS, (isAlive) => (isAlive ? done(primary) : this.forceFailover(done)));
    });
  }

  /** Asks the sentinels for the primary. Passes null to `done` if three attempts fail. */
  findPrimary(done: (primary: ServerName | null) => void, pauses: readonly number[] = PAUSES_MS): void {
    const [pauseMs, ...later] = pauses;
    if (pauseMs === undefined) done(null);
    else
      this.askOnce((primary) =>
        primary === null ? this.after(pauseMs, () => this.findPrimary(done, later)) : done(primary),
      );
  }

  /** Sends `SENTINEL subcommand NAME` to the first ready sentinel that can be reached. */
  sendToSentinel(subcommand: string, done: (reply: string) => void, addresses: readonly string[] = this.ready()): void {
    const [address, ...others] = addresses;
    const { primaryName, password } = this.ask;
    if (address === undefined) done('');
    else
      this.send(parseServerName(address), password, ['SENTINEL', subcommand, primaryName], (reply) =>
        /^(?:OK|\d+$|[A-Z]+ )/.test(reply) ? done(reply) : this.sendToSentinel(subcommand, done, others),
      );
  }

  /** Sends a command to a server, and passes the reply or the reason for the failure to `done`. */
  send(
    server: ServerName,
    password: string | null,
    argv: readonly string[],
    done: (reply: string) => void,
    connectMs: number = UNREACHABLE_MS,
  ): void {
    this.client.run(
      { address: server.host, port: server.port, password },
      argv.map((word) => bytes(word)),
      (reply) => done(renderMessage(reply)),
      connectMs,
    );
  }

  after(delayMs: number, then: () => void): void {
    this.host.setTimer(ms(delayMs), then);
  }

  /**
   * Returns the addresses of the ready sentinels, rotated by a random amount, since a headless Service returns its pods
   * in no fixed order.
   */
  private ready(): readonly string[] {
    const addresses = this.served(this.ask.sentinels);
    const first = addresses.length === 0 ? 0 : this.host.entropy(1).charCodeAt(0) % addresses.length;
    return [...addresses.slice(first), ...addresses.slice(0, first)];
  }

  private askOnce(done: (primary: ServerName | null) => void): void {
    const { primaryName: name, password } = this.ask;
    const service = { name, sentinels: this.ready(), ...(password === null ? {} : { password }) };
    new Sentinels(this.host, service, UNREACHABLE_MS).askPrimary(done);
  }

  private ping(
    primary: ServerName | null,
    [pauseMs, ...later]: readonly number[],
    done: (isAlive: boolean) => void,
  ): void {
    if (pauseMs === undefined) {
      done(false);
      return;
    }
    const again = (): void => this.after(pauseMs, () => this.askOnce((now) => this.ping(now, later, done)));
    if (primary === null) again();
    else this.send(primary, passwordOf(this.spec), ['PING'], (reply) => (reply === 'PONG' ? done(true) : again()));
  }

  private forceFailover(done: (decision: InitDecision) => void): void {
    this.host.log('warning', 'The primary does not reply: the init script forces a failover');
    this.sendToSentinel('FAILOVER', (reply) => {
      this.host.log('notice', `SENTINEL FAILOVER: ${reply}`);
      if (reply === SENTINEL_TEXT.noGoodReplica) done('defaults');
      else this.after(FAILOVER_MS, () => this.askOnce((primary) => done(primary ?? 'failed')));
    });
  }
}

/** Returns the data node's directives after the init script. A failed script leaves them without `replicaof`. */
export const decidedDirectives = ({ directives }: ProcessSpec, decision: InitDecision): ProcessSpec['directives'] =>
  decision === 'defaults'
    ? directives
    : [
        ...directives.filter(([name]) => name !== 'replicaof'),
        ...(decision === 'failed' ? [] : [['replicaof', decision.host, String(decision.port)]]),
      ];
