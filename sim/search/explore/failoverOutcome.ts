/**
 * Observes one Sentinel failover from the fault to its outcome: whether the primary was marked ODOWN, whether a leader
 * was elected, and when the switch happened. The run then stops, because quorum tables need thousands of such runs.
 *
 * A run ends as soon as one of these happens:
 * - a sentinel switches to a new primary;
 * - `triesMax` attempts have been made;
 * - a candidate loses the election although all surviving sentinels voted for it;
 * - all sentinels see the primary as down, but none attempts a failover.
 *
 * An attempt is a round of `+try-failover`. If votes are split, several sentinels try in the same round.
 */
import { ScenarioError, micros } from '../../../engine/index.ts';
import { said } from '../../../engine/core/said.ts';
import { NO_SERVING_PRIMARY } from '../../verify/views/serving.ts';
import type { DomainEvent } from '../../world/events/domainEvent.ts';
import { NO_ENGINE_BUGS } from '../../world/machine/serverProgram.ts';
import type { ResolvedScenario } from '../../model/scenario.ts';
import { downAfterMsOf } from '../../model/topology/topology.ts';
import { World } from '../../run/world.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

export interface FailoverOutcome {
  /** Whether a sentinel marked the primary ODOWN. */
  readonly odown: boolean;
  /** Whether a sentinel was elected leader. */
  readonly authorised: boolean;
  /** Time from the fault until the first sentinel switched to a new primary, or `null` if none did. */
  readonly failoverMs: number | null;
  readonly tries: number;
  /** The Sentinel safety invariants that were violated. */
  readonly violated: readonly string[];
}

export interface FailoverQuestion {
  /** The scenario to run. Its plan must not inject a fault before `strikeMs`. */
  readonly scenario: ResolvedScenario;
  readonly strikeMs: number;
  readonly triesMax: number;
}

/**
 * How long to wait for a first failover attempt once `down-after-milliseconds` has passed. Reaching ODOWN then takes
 * only a few queries, so a first attempt cannot begin later than this.
 */
const NO_TRY_MS = 12_000;
/** The time after SDOWN by which a sentinel has queried the others, which it does once a second. */
const QUERY_SETTLE_MS = 3000;
/** The length of one round of failover attempts, which ends when its election has timed out. */
const ROUND_MS = 12_000;
const STEP_MS = 100;

/**
 * Runs a Sentinel scenario and reports whether a failover happens. Throws `ScenarioError` if any sentinel has not
 * discovered all other sentinels and a replica by the time the fault is injected.
 */
export const observeFailover = ({ scenario, strikeMs, triesMax }: FailoverQuestion, seed: number): FailoverOutcome => {
  const world = new World(scenario, seed, NO_ENGINE_BUGS, null);
  const {
    kernel,
    observers: { tree, watch, events },
  } = world;
  const firstTryMsMax = downAfterMsOf(scenario.topology) + NO_TRY_MS;
  const observed = new FailoverObserver(() => kernel.now / MICROS_PER_MS, strikeMs, firstTryMsMax, triesMax);
  events.subscribe((event) => observed.add(event));
  world.start();
  kernel.runUntil(micros(strikeMs * MICROS_PER_MS));
  observed.checkPremises(world.sentinels.length);
  kernel.runUntil(micros(kernel.now + 1));
  const living = world.sentinels.filter((view) => view.isAlive).length;
  if (living > 0) while (!observed.isOver(living)) kernel.runUntil(micros(kernel.now + STEP_MS * MICROS_PER_MS));
  const state = {
    tree,
    views: world.views,
    sentinels: world.sentinels,
    clusterNodes: [],
    settledFrom: kernel.now,
    serving: NO_SERVING_PRIMARY,
    now: kernel.now,
  };
  return {
    odown: observed.odown,
    authorised: observed.authorised,
    failoverMs: observed.failoverMs,
    tries: observed.tries,
    violated: watch.checks
      .filter((check) => check.isSafety && check.finish(state).verdict === 'violated')
      .map(({ name }) => name),
  };
};

class FailoverObserver {
  odown = false;
  authorised = false;
  failoverMs: number | null = null;
  tries = 0;
  private lastTryMs = 0;
  /** The highest number of votes that a losing candidate has received. */
  private votes = 0;
  /** When each sentinel marked a primary SDOWN. */
  private readonly suspicions: Map<string, number> = new Map();
  /** How many times a sentinel has discovered another sentinel. `replicas` counts discoveries of replicas. */
  private met = 0;
  private replicas = 0;
  private readonly nowMs: () => number;
  private readonly strikeMs: number;
  private readonly firstTryMsMax: number;
  private readonly triesMax: number;

  constructor(nowMs: () => number, faultMs: number, firstTryMsMax: number, triesMax: number) {
    this.nowMs = nowMs;
    this.strikeMs = faultMs;
    this.firstTryMsMax = firstTryMsMax;
    this.triesMax = triesMax;
  }

  add(event: DomainEvent): void {
    const { kind, node, atMs } = event;
    if (kind === 'notElected') this.votes = Math.max(this.votes, event.votes);
    else if (kind === 'suspected' && event.isPrimary) this.suspicions.set(node, atMs);
    else if (kind === 'cleared' && event.isPrimary) this.suspicions.delete(node);
    else if (kind === 'agreed') this.odown = true;
    else if (kind === 'elected') this.authorised = true;
    else if (kind === 'sentinelFound') this.met++;
    else if (kind === 'replicaFound') this.replicas++;
    else if (kind === 'switched') this.failoverMs ??= Math.ceil(atMs - this.strikeMs);
    else if (kind === 'candidate' && (this.tries === 0 || atMs - this.lastTryMs > ROUND_MS)) {
      this.tries++;
      this.lastTryMs = atMs;
    }
  }

  checkPremises(sentinels: number): void {
    const others = sentinels * (sentinels - 1);
    if (this.met >= others && this.replicas >= sentinels) return;
    throw new ScenarioError(
      said`the fault is injected before discovery is complete: ${this.met} of ${others} sentinel-to-sentinel discoveries, ${this.replicas} {2|replica|replicas} known to ${sentinels} {3|sentinel|sentinels}`,
    );
  }

  isOver(living: number): boolean {
    if (this.failoverMs !== null || this.votes >= living) return true;
    const nowMs = this.nowMs();
    const asked = [...this.suspicions.values()].filter((atMs) => nowMs - atMs > QUERY_SETTLE_MS).length;
    if (this.tries === 0) return (asked >= living && !this.odown) || nowMs - this.strikeMs > this.firstTryMsMax;
    return this.tries >= this.triesMax && nowMs - this.lastTryMs > ROUND_MS;
  }
}
