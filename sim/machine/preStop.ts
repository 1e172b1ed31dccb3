/**
 * Models a container's preStop hook, which runs before SIGTERM. It sleeps, or fails over to another server.
 *
 *     is this server the primary, and does its local sentinel agree? --no--> done
 *         '--yes--> pause writes --> request a failover --> wait until the sentinel reports a new primary --> done
 *
 * The hook of redis-ha queries only its own server, and so waits until the sentinels have demoted that server.
 *
 * Source: bitnami/charts, `prestop-redis.sh` and `prestop-sentinel.sh` of the chart `redis`; DandyDeveloper/charts,
 * `trigger-failover-if-master.sh` of `redis-ha`, read for their behaviour.
 */
import { type Bytes, type Host, SENTINEL_COMMAND, bytes, ms, roleOfWord } from '../../engine/index.ts';
import type { OperatedServer, Operator } from '../client/operator.ts';
import { LOOPBACK } from '../net/netStack.ts';
import { renderMessage } from '../text/phrase.ts';
import type { HandOver, PreStop } from '../topology/platform.ts';
import { type ProcessSpec, passwordOf } from '../topology/topology.ts';

/** The interval at which the hook checks whether the failover has finished. */
const LOOK_EVERY_MS = 1000;
/** Disables the connect timeout: a hook's redis-cli waits for as long as the kernel keeps trying. */
const PATIENTLY = 0;

/** The pod in which a preStop hook runs. */
export interface HookPlace {
  readonly host: Host;
  readonly client: Operator;
  readonly address: Bytes;
}

/** Runs a preStop hook. If a server does not reply, `done` is never called, and the caller's grace period expires. */
export const runPreStop = (
  place: HookPlace,
  spec: ProcessSpec,
  { sleepMs, handOver }: PreStop,
  done: () => void,
): void => {
  const goOn = (): void => {
    if (handOver === undefined) done();
    else if (handOver.sentinelHost === undefined) new Handing(place, spec, handOver, done).begin();
    else
      place.host.resolve(bytes(handOver.sentinelHost), ([address]) =>
        address === undefined ? done() : new Handing(place, spec, handOver, done, address).begin(),
      );
  };
  if (sleepMs === undefined) goOn();
  else place.host.setTimer(ms(sleepMs), goOn);
};

class Handing {
  private readonly place: HookPlace;
  private readonly hook: HandOver;
  private done: () => void;
  private readonly isSentinel: boolean;
  private readonly server: OperatedServer;
  private readonly sentinel: OperatedServer;

  constructor(place: HookPlace, spec: ProcessSpec, hook: HandOver, done: () => void, sentinel: Bytes = LOOPBACK) {
    this.place = place;
    this.hook = hook;
    this.done = done;
    this.isSentinel = spec.kind === 'sentinel';
    this.server = { address: LOOPBACK, port: spec.port, password: passwordOf(spec) };
    this.sentinel = { address: sentinel, port: hook.sentinelPort, password: hook.password };
  }

  begin(): void {
    const { orders, waitMs } = this.hook;
    if (!orders) this.waitFor(waitMs);
    else if (this.hook.awaitsDemotion === true) this.ifPrimary(() => this.pause());
    else if (this.isSentinel) this.ifOurs(() => this.order());
    else this.ifPrimary(() => this.ifOurs(() => this.pause()));
  }

  private ifPrimary(goOn: () => void): void {
    this.ask(this.server, ['ROLE'], (answer) =>
      roleOfWord(answer.split(' ')[0] ?? '') === 'primary' ? goOn() : this.done(),
    );
  }

  private pause(): void {
    const { pauseWritesMs } = this.hook;
    if (pauseWritesMs === undefined) this.order();
    else this.ask(this.server, ['CLIENT', 'PAUSE', String(pauseWritesMs), 'WRITE'], () => this.order());
  }

  private order(): void {
    const {
      done,
      hook: { primaryName, isCoordinated, lingerMs },
    } = this;
    if (lingerMs !== undefined) this.done = () => this.place.host.setTimer(ms(lingerMs), done);
    const words = ['SENTINEL', 'FAILOVER', primaryName, ...(isCoordinated === true ? ['COORDINATED'] : [])];
    this.ask(this.sentinel, words, (_answer, isRefused) => {
      if (isRefused && this.hook.endsIfRefused === true) this.done();
      else this.waitFor(this.hook.waitMs);
    });
  }

  private waitFor(leftMs: number): void {
    const wait = (): void => {
      if (leftMs <= 0) this.done();
      else this.place.host.setTimer(ms(LOOK_EVERY_MS), () => this.waitFor(leftMs - LOOK_EVERY_MS));
    };
    if (this.hook.awaitsDemotion === true) this.ifPrimary(wait);
    else this.ifOurs(wait);
  }

  /**
   * Calls `goOn` if the sentinel reports this pod's server as the primary, or reports none. Otherwise ends the hook.
   */
  private ifOurs(goOn: () => void): void {
    this.ask(
      this.sentinel,
      ['SENTINEL', SENTINEL_COMMAND.primaryAddress, this.hook.primaryName],
      (answer, isRefused) => {
        const [named = ''] = answer.split(' ');
        if (isRefused || named === '') goOn();
        else
          this.place.host.resolve(bytes(named), (addresses) =>
            addresses.includes(this.place.address) ? goOn() : this.done(),
          );
      },
    );
  }

  private ask(
    server: OperatedServer,
    words: readonly string[],
    answered: (answer: string, isRefused: boolean) => void,
  ): void {
    this.place.client.run(
      server,
      words.map((word) => bytes(word)),
      (answer, isRefused) => answered(renderMessage(answer), isRefused),
      PATIENTLY,
    );
  }
}
