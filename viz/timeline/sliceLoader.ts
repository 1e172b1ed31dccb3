/** Fetches the messages and replies in and around the visible range from the worker, one request at a time. */
import { NONE } from '../model/recording.ts';
import { COLUMNS_MAX, type Slice, type SliceRequest } from '../model/window/slice.ts';
import type { RunStoreClient } from '../worker/runStoreClient.ts';
import type { Filter } from '../model/window/filter.ts';
import { type TimeWindow, type TimelineScene, detailOf } from './scene.ts';

/** The margin prefetched on each side, as a fraction of the visible range, so that panning needs no wait. */
const PREFETCH_MARGIN = 0.5;
/**
 * Fetched messages and operations are reused until an edge of the visible range has moved by this fraction of its
 * width.
 */
const DRIFT_MAX = 0.1;
const COLUMN_PIXELS = 4;

export class SliceLoader {
  slice: Slice | null = null;
  private readonly client: RunStoreClient;
  private readonly loaded: () => void;
  /** The time range of the last request, or null if its response is no longer wanted. */
  private requestedWindow: TimeWindow | null = null;
  private isAsking = false;

  constructor(client: RunStoreClient, loaded: () => void) {
    this.client = client;
    this.loaded = loaded;
  }

  /** Discards the fetched messages and operations after the run, its rows, the time scale or the filter has changed. */
  forget(): void {
    this.slice = null;
    this.requestedWindow = null;
  }

  update(scene: TimelineScene, hidden: Filter): void {
    if (this.isAsking || detailOf(scene) === 'roles' || this.covers(scene.window)) return;
    this.isAsking = true;
    this.requestedWindow = scene.window;
    const done = (slice: Slice | null): void => {
      this.isAsking = false;
      if (this.requestedWindow !== null) this.slice = slice;
      this.loaded();
    };
    this.client.ask('slice', { run: scene.run.id, request: requestOf(scene, hidden) }).then(done, () => done(null));
  }

  private covers({ from, to }: TimeWindow): boolean {
    const { requestedWindow } = this;
    return (
      requestedWindow !== null &&
      Math.max(Math.abs(requestedWindow.from - from), Math.abs(requestedWindow.to - to)) < DRIFT_MAX * (to - from)
    );
  }
}

export const requestOf = (
  { run, layout, map, window, width }: TimelineScene,
  { hiddenWords, hiddenNodes }: Omit<Filter, 'hiddenFamilies'>,
): SliceRequest => {
  const length = (window.to - window.from) * (1 + 2 * PREFETCH_MARGIN);
  const from = (window.from + window.to - length) / 2;
  const columns = Math.min(COLUMNS_MAX, Math.ceil((width * (1 + 2 * PREFETCH_MARGIN)) / COLUMN_PIXELS));
  const lanes = new Map([...layout.nodeRows.keys()].map((name, index) => [name, index]));
  return {
    edges: Float64Array.from({ length: columns + 1 }, (_, edge) => map.at(from + (edge * length) / columns)),
    lanes: lanes.size,
    laneOf: Int16Array.from(run.nodes, (name) => lanes.get(name) ?? NONE),
    words: Uint8Array.from(run.words, (word) => Number(!hiddenWords.has(word))),
    talkers: Uint8Array.from(run.nodes, (name) => Number(!hiddenNodes.has(name))),
  };
};
