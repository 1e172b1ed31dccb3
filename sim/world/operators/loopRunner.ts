/**
 * Runs the passes of one reconcile loop on a Host.
 *
 *     waiting --its time has come, or what it watches has changed--> in a pass --its end, or an error--> waiting
 *
 * Invariant: one pass runs at a time, each with its own connections. No pass begins while the API server is
 * unreachable.
 * Source: the work queue of controller-runtime, which retries after 5 ms, doubling up to 1000 s; kooper's resync.
 */
import { type Host, ms } from '../../../engine/index.ts';
import { type Said, said } from '../../../engine/core/said.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { type AdminScript, adminProgram } from '../client/cluster/clusterAdmin.ts';
import type { SimProcess } from '../machine/simProcess.ts';
import { RECONCILE_EVERY_MS } from '../../model/topology/kubeOperator.ts';
import { passwordOf } from '../../model/topology/topology.ts';
import { type Loop, type ManagedResource, type PassEnd, PassError } from './pass.ts';

/** The task name in the instrumentation events that report a Kubernetes operator's actions. */
const TASK = 'reconcile';
const REPLY_TIMEOUT_MS = 5000;
const WATCH_EVERY_MS = 1000;
const RETRY_MS_MIN = 5;
const RETRY_MS_MAX = 1_000_000;

/** The environment in which a reconcile loop runs. */
export interface LoopContext {
  readonly host: Host;
  readonly process: SimProcess;
  readonly managed: ManagedResource;
  /** Returns the number of actions that the operator has taken so far. */
  actions(): number;
  /** Called when a reconcile pass cannot finish, unless the previous pass had the same reason. */
  waits(why: Said): void;
}

export class LoopRunner {
  /** Why the operator's last reconcile pass left the deployment unrepaired, if it did. */
  waitsFor: Said | undefined;
  private readonly loop: Loop;
  private readonly context: LoopContext;
  private watched: string | undefined;
  private retryMs = RETRY_MS_MIN;
  /**
   * When the last reconcile pass began, in simulated microseconds, provided that the pass found nothing to do.
   * -Infinity if the loop is not idle, and Infinity if no pass is scheduled.
   */
  private idleSince = -Infinity;

  /** Starts the loop, with its first pass after `firstMs`. */
  constructor(loop: Loop, place: LoopContext, firstMs: number) {
    this.loop = loop;
    this.context = place;
    this.watched = loop.watches?.();
    this.wait(firstMs);
  }

  /** Returns whether the loop will stay idle, provided that nothing has changed since `at`. */
  isIdleSince(at: number): boolean {
    return this.idleSince > at && this.watched === this.loop.watches?.();
  }

  private wait(leftMs: number): void {
    if (leftMs === Infinity) this.idleSince = Infinity;
    const stepMs = this.watched === undefined ? leftMs : Math.min(leftMs, WATCH_EVERY_MS);
    this.context.host.setTimer(ms(stepMs), () => {
      if (leftMs <= stepMs || this.watched !== this.loop.watches?.()) this.pass();
      else this.wait(leftMs - stepMs);
    });
  }

  private pass(): void {
    const { host, process, managed, actions } = this.context;
    const began = process.kernel.now;
    const before = actions();
    const pods = [...managed.list('redis'), ...managed.list('sentinel')];
    const script = this.guarded();
    let end: PassEnd = { afterMs: RECONCILE_EVERY_MS };
    this.watched = this.loop.watches?.();
    this.idleSince = -Infinity;
    adminProgram({
      name: TASK,
      password: pods.map(({ spec }) => passwordOf(spec))[0] ?? undefined,
      passwords: new Map(pods.map(({ place, spec }) => [place, passwordOf(spec) ?? undefined])),
      answerTimeoutMs: REPLY_TIMEOUT_MS,
      *script() {
        end = yield* script;
        return '';
      },
      ended: () => {
        const { afterMs, waits } = end;
        if (waits !== undefined && String(waits) !== String(this.waitsFor)) this.context.waits(waits);
        this.waitsFor = waits;
        if (waits === undefined && afterMs > 0 && actions() === before) this.idleSince = began;
        const tookMs = this.loop.hasFixedRate === true ? Math.floor((process.kernel.now - began) / MICROS_PER_MS) : 0;
        this.wait(Math.max(0, afterMs - tookMs));
      },
    })(host);
  }

  private *guarded(): AdminScript<PassEnd> {
    const { process, managed } = this.context;
    if (managed.pods.heartbeats.isCutOff(process.machine))
      return { afterMs: RECONCILE_EVERY_MS, waits: said`it cannot reach the API server` };
    try {
      const end = yield* this.loop.pass();
      this.retryMs = RETRY_MS_MIN;
      return end;
    } catch (error) {
      if (!(error instanceof PassError)) throw error;
      const afterMs = this.loop.hasFixedRate === true ? RECONCILE_EVERY_MS : this.retryMs;
      this.retryMs = Math.min(RETRY_MS_MAX, 2 * this.retryMs);
      return { afterMs, waits: error.why };
    }
  }
}
