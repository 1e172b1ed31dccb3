/** Implements waiting for an event, or for a healthy deployment, in a live run. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { MS_PER_MINUTE, MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { InteractiveRun, LiveEvent, LiveEventType } from '../../../sim/index.ts';
import { LIVE_EVENTS } from '../../../sim/run/live/liveEvents.ts';
import { SETTLED_MICROS, isHealthy } from '../../../sim/run/live/liveState.ts';
import { unknownName } from '../../../sim/base/text/nearest.ts';
import { name, whole } from '../../../sim/base/schema/parameters.ts';
import type { SchemaFields } from '../../../sim/base/schema/field.ts';

export const HOUR_MS: number = 60 * MS_PER_MINUTE;
export const AFTER: SchemaFields[string] = whole('', 'only events with a greater id count', {
  max: Number.MAX_SAFE_INTEGER,
});

export const WAIT_OPTIONS: SchemaFields = {
  node: name('only events about this server count'),
  after: AFTER,
  timeoutMs: whole('ms', 'the real time after which the request fails (default: 60000)', { max: HOUR_MS }),
};

/** An event, or `healthy`: the state in which all servers run and are in sync. */
export type WaitedFor = LiveEventType | 'healthy';

export const AWAITED: readonly string[] = [...Object.keys(LIVE_EVENTS), 'healthy'];

/** Options for the `wait` method of `Simulation` and `LiveDeployment`. */
export interface WaitOptions {
  /** Only events about this server count. */
  readonly node?: string;
  /**
   * Wait only for an event whose `id` is greater than this. By default, any event since the last injected fault or
   * action counts, even if it preceded this call, unless an earlier `wait` returned it.
   */
  readonly after?: number;
  /** The timeout: in real time for `up`, and in simulated time for `simulate`. Default: 60 s. */
  readonly timeoutMs?: number;
}

/** A request that was valid but could not be fulfilled, such as a wait that timed out. */
export class LiveError extends ScenarioError {}

const TIMEOUT_MS = 60_000;
const REPORTED_EVENTS = 3;

interface Waiter {
  /** Resolves this wait if its event has happened. */
  poll(): void;
  fail(error: Error): void;
}

export class Waits {
  private readonly run: InteractiveRun;
  private readonly waiters: Set<Waiter> = new Set();
  private readonly returned: Map<string, number> = new Map();
  private since: { readonly id: number; readonly atMicros: number };

  /** By default, waits ignore the events that happened before this object was created. */
  constructor(run: InteractiveRun) {
    this.run = run;
    this.since = { id: run.events.lastId, atMicros: -Infinity };
  }

  /** Makes later waits ignore the events so far. Call it just before a step is injected. */
  mark(): void {
    this.since = { id: this.run.events.lastId, atMicros: this.run.nowMicros };
  }

  /** Waits for an event and resolves to it, or to null for `healthy`. Rejects with `LiveError` after the timeout. */
  wait(event: WaitedFor, { node, after, timeoutMs = TIMEOUT_MS }: WaitOptions): Promise<LiveEvent | null> {
    const { run, returned } = this;
    const servers = run.world.servers.map(({ name }) => name);
    if (!AWAITED.includes(event)) throw new ScenarioError(unknownName(said`event`, event, AWAITED));
    if (node !== undefined && !servers.includes(node))
      throw new ScenarioError(unknownName(said`server`, node, servers));
    const key = `${event} ${node}`;
    const from = after ?? Math.max(this.since.id, returned.get(key) ?? 0);
    const found = (): LiveEvent | null | undefined => {
      if (event === 'healthy')
        return run.nowMicros - this.since.atMicros >= SETTLED_MICROS && isHealthy(run.world) ? null : undefined;
      return run.events.all.find(
        (candidate) => candidate.id > from && candidate.type === event && (node ?? candidate.node) === candidate.node,
      );
    };
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => waiter.fail(this.timeout(event, timeoutMs)), timeoutMs);
      const end = (): void => {
        clearTimeout(timer);
        this.waiters.delete(waiter);
      };
      const waiter: Waiter = {
        poll: () => {
          const result = found();
          if (result === undefined) return;
          if (result !== null) returned.set(key, result.id);
          end();
          resolve(result);
        },
        fail: (error) => {
          end();
          reject(error);
        },
      };
      this.waiters.add(waiter);
      waiter.poll();
    });
  }

  /** Resolves the pending waits whose events have happened. Call it whenever the run has advanced. */
  poll(): void {
    for (const waiter of this.waiters) waiter.poll();
  }

  cancel(): void {
    for (const waiter of this.waiters) waiter.fail(new LiveError(said`the deployment was reset or stopped`));
  }

  private timeout(event: WaitedFor, timeoutMs: number): LiveError {
    const latest = this.run.events.all.filter(({ id }) => id > this.since.id).slice(-REPORTED_EVENTS);
    const seconds = timeoutMs / MS_PER_SECOND;
    return new LiveError(
      latest.length === 0
        ? said`timed out after ${seconds} s waiting for '${event}'; nothing has happened`
        : said`timed out after ${seconds} s waiting for '${event}'; the latest events were: ${latest.map(({ text }) => text).join('; ')}`,
    );
  }
}
