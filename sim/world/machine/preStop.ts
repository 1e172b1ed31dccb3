/**
 * Models a container's preStop hook, which runs before SIGTERM. It sleeps, or fails over to another server.
 *
 *     is this server the primary, and does its local sentinel agree? --no--> done
 *         '--yes--> pause writes --> request a failover --> wait until the sentinel reports a new primary --> done
 *
 * The redis-ha chart's hook asks its own server for its role instead of asking the sentinel for the primary, and so
 * waits until the sentinels have demoted that server.
 *
 * Source: bitnami/charts, `prestop-redis.sh` and `prestop-sentinel.sh` of the chart `redis`; DandyDeveloper/charts,
 * `trigger-failover-if-master.sh` of `redis-ha`, read for their behaviour.
 */
import { type Bytes, type Host, SENTINEL_COMMAND, bytes, ms, roleOfWord } from '../../../engine/index.ts';
import type { OperatedServer, Operator } from '../client/operator.ts';
import { LOOPBACK } from '../net/netStack.ts';
import { renderMessage } from '../../base/text/phrase.ts';
import type { HandOver, PreStop } from '../../model/topology/platform.ts';
import { type ProcessSpec, passwordOf } from '../../model/topology/topology.ts';

/** The interval at which the hook checks whether the failover has finished. */
const POLL_INTERVAL_MS = 1000;
/** Disables the connect timeout: a hook's redis-cli waits for as long as the kernel keeps trying. */
const NO_CONNECT_TIMEOUT = 0;

/** The pod in which a preStop hook runs. */
export interface PreStopContext {
  readonly host: Host;
  readonly client: Operator;
  readonly address: Bytes;
}

/** Runs a preStop hook. If a server does not reply, `done` is never called, and the caller's grace period expires. */
export const runPreStop = (
  context: PreStopContext,
  spec: ProcessSpec,
  { sleepMs, handOver }: PreStop,
  done: () => void,
): void => {
  const proceed = (): void => {
    if (handOver === undefined) done();
    else if (handOver.sentinelHost === undefined) new HandOverScript(context, spec, handOver, done).begin();
    else
      context.host.resolve(bytes(handOver.sentinelHost), ([address]) =>
        address === undefined ? done() : new HandOverScript(context, spec, handOver, done, address).begin(),
      );
  };
  if (sleepMs === undefined) proceed();
  else context.host.setTimer(ms(sleepMs), proceed);
};

class HandOverScript {
  private readonly context: PreStopContext;
  private readonly hook: HandOver;
  private done: () => void;
  private readonly isSentinel: boolean;
  private readonly server: OperatedServer;
  private readonly sentinel: OperatedServer;

  constructor(
    context: PreStopContext,
    spec: ProcessSpec,
    hook: HandOver,
    done: () => void,
    sentinel: Bytes = LOOPBACK,
  ) {
    this.context = context;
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
    else if (this.isSentinel) this.ifReportedPrimary(() => this.requestFailover());
    else this.ifPrimary(() => this.ifReportedPrimary(() => this.pause()));
  }

  private ifPrimary(proceed: () => void): void {
    this.ask(this.server, ['ROLE'], (answer) =>
      roleOfWord(answer.split(' ')[0] ?? '') === 'primary' ? proceed() : this.done(),
    );
  }

  private pause(): void {
    const { pauseWritesMs } = this.hook;
    if (pauseWritesMs === undefined) this.requestFailover();
    else this.ask(this.server, ['CLIENT', 'PAUSE', String(pauseWritesMs), 'WRITE'], () => this.requestFailover());
  }

  private requestFailover(): void {
    const {
      done,
      hook: { primaryName, isCoordinated, lingerMs },
    } = this;
    if (lingerMs !== undefined) this.done = () => this.context.host.setTimer(ms(lingerMs), done);
    const argv = ['SENTINEL', 'FAILOVER', primaryName, ...(isCoordinated === true ? ['COORDINATED'] : [])];
    this.ask(this.sentinel, argv, (_answer, isRefused) => {
      if (isRefused && this.hook.endsIfRefused === true) this.done();
      else this.waitFor(this.hook.waitMs);
    });
  }

  private waitFor(leftMs: number): void {
    const wait = (): void => {
      if (leftMs <= 0) this.done();
      else this.context.host.setTimer(ms(POLL_INTERVAL_MS), () => this.waitFor(leftMs - POLL_INTERVAL_MS));
    };
    if (this.hook.awaitsDemotion === true) this.ifPrimary(wait);
    else this.ifReportedPrimary(wait);
  }

  /**
   * Calls `proceed` if the sentinel reports this pod's server as the primary, or reports none. Otherwise ends the hook.
   */
  private ifReportedPrimary(proceed: () => void): void {
    this.ask(
      this.sentinel,
      ['SENTINEL', SENTINEL_COMMAND.primaryAddress, this.hook.primaryName],
      (answer, isRefused) => {
        const [named = ''] = answer.split(' ');
        if (isRefused || named === '') proceed();
        else
          this.context.host.resolve(bytes(named), (addresses) =>
            addresses.includes(this.context.address) ? proceed() : this.done(),
          );
      },
    );
  }

  private ask(
    server: OperatedServer,
    argv: readonly string[],
    answered: (answer: string, isRefused: boolean) => void,
  ): void {
    this.context.client.run(
      server,
      argv.map((word) => bytes(word)),
      (answer, isRefused) => answered(renderMessage(answer), isRefused),
      NO_CONNECT_TIMEOUT,
    );
  }
}
