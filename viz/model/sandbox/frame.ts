/** Builds the frames that the web UI displays for an interactive run, each for one instant. */
import { findKind } from '../../../sim/fault/kinds.ts';
import { type InteractiveRun, WARM_UP_MS } from '../../../sim/run/live/interactiveRun.ts';
import type { LiveEvent } from '../../../sim/run/live/liveEvents.ts';
import { serverStates } from '../../../sim/run/live/liveState.ts';
import type { StrikeReport } from '../../../sim/model/report.ts';
import type { BoardSource } from '../story/boardState.ts';
import type { Exchange } from './consoles.ts';
import { type WriteCopies, copiesOf, operationsOf } from './copies.ts';
import { type BoardRecording, liveBoard } from './liveBoard.ts';

export interface Server {
  readonly name: string;
  readonly kind: 'redis' | 'sentinel' | 'proxy';
  readonly state: 'running' | 'paused' | 'down' | 'off';
  readonly role: 'primary' | 'replica' | null;
  /** The external clients, such as consoles, that are not partitioned from this server. */
  readonly reachedBy: readonly string[];
}

export interface ExchangeView extends Exchange {
  /** The nodes that have the command's write, or null if it is not a write or no node has executed it. */
  readonly copies: WriteCopies | null;
}

export interface SandboxScene {
  readonly board: BoardSource;
  readonly servers: readonly Server[];
  readonly exchanges: readonly ExchangeView[];
  readonly events: readonly LiveEvent[];
  readonly strikes: readonly (StrikeReport & { readonly isActive: boolean; readonly isHealed: boolean })[];
}

export interface Frame {
  /** The time of the frame, in simulated microseconds. */
  readonly now: number;
  readonly traceHash: string;
  /** The scene, or null if it is unchanged since the last frame. */
  readonly scene: SandboxScene | null;
}

/** A scene is rebuilt at least this often, in simulated microseconds. */
const SCENE_MICROS = 250_000;
const EVENTS_SHOWN = 100;

export class Frames {
  private readonly run: InteractiveRun;
  private readonly recording: BoardRecording;
  private readonly exchanges: readonly Exchange[] | null;
  private shown = '';

  constructor(run: InteractiveRun, recording: BoardRecording, exchanges: readonly Exchange[] | null) {
    this.run = run;
    this.recording = recording;
    this.exchanges = exchanges;
  }

  next(): Frame {
    const { nowMicros: now, world, events } = this.run;
    const states = this.exchanges?.map(({ state }) => state);
    const key = [Math.floor(now / SCENE_MICROS), this.recording.count, events.lastId, states].join();
    const scene = key === this.shown ? null : this.scene();
    this.shown = key;
    return { now, traceHash: world.kernel.hash, scene };
  }

  scene(): SandboxScene {
    const { run, recording, exchanges } = this;
    const { world } = run;
    const operations = exchanges === null ? null : new Map(operationsOf(world, exchanges));
    const active = world.plan.active();
    const strikes = world.plan.reports();
    // Skip the events of the warm-up, such as the deployment's initial syncs.
    const fromMs = Math.min(WARM_UP_MS, Math.floor(strikes[0]?.atMs ?? Infinity));
    return {
      board: liveBoard(run, recording, exchanges),
      servers: serverStates(world).map(({ name, kind, state, role }) => ({
        name,
        kind,
        state,
        role,
        reachedBy: world.applications.outside
          .filter(({ running }) => world.process(name)?.machine.stack.isCutFrom(running.machine.stack) === false)
          .map((client) => client.name),
      })),
      exchanges: (exchanges ?? []).map((exchange) => {
        const operation = operations?.get(exchange);
        return { ...exchange, copies: operation === undefined ? null : copiesOf(world, operation) };
      }),
      events: run.events.all.filter(({ atMs }) => atMs >= fromMs).slice(-EVENTS_SHOWN),
      strikes: strikes.map((step, index) => ({
        ...step,
        isActive: active[index] === true,
        isHealed: findKind(step.entry.do)?.isHealed === true,
      })),
    };
  }
}
