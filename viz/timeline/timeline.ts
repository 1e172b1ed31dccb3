/** The timeline's state: the run, the visible rows and time range, the selection, and the failure that is in focus. */
import { type Filter, NO_FILTER } from '../model/window/filter.ts';
import type { Evidence } from '../model/story/evidence.ts';
import type { RunView } from '../model/runStore.ts';
import { secondsText } from '../ui/evidenceWords.ts';
import { type Palette, readPalette } from '../ui/palette.ts';
import type { RunStoreClient } from '../worker/runStoreClient.ts';
import type { Target } from './drawing.ts';
import { listenForGestures, listenForScrubbing } from './gestures.ts';
import { type Hit, hitAt } from './hit.ts';
import { type Layout, type RowContent, layOut, rowsOf } from './layout.ts';
import { pictureOf } from './picture.ts';
import { type TimeWindow, type TimelineScene, detailOf, xOf } from './scene.ts';
import { SliceLoader } from './sliceLoader.ts';
import { AXIS_HEIGHT, Surface } from './surface.ts';
import {
  EVIDENCE_WINDOW,
  type TimeMap,
  type TimeMode,
  evidenceTime,
  realTime,
  stepOrder,
  timesOf,
  warpedTime,
} from './timeMap.ts';
import { FULL_RANGE, WHOLE, panned, revealing, zoomed } from './viewport.ts';

export interface TimelineEvents {
  /** Called when the user clicks the timeline. */
  chosen(hit: Hit): void;
  /** Called when the user clicks a node's name. */
  named(node: string): void;
  scrubbed(at: number): void;
  /** Called when the user requests the context menu at these window coordinates. */
  menu(hit: Hit, x: number, y: number): void;
  /** Called when the visible time range or rows change. */
  moved(): void;
}

export class Timeline {
  private readonly root: HTMLElement;
  private readonly events: TimelineEvents;
  private readonly surface: Surface;
  private readonly slices: SliceLoader;
  private palette: Palette;
  private run: RunView | null = null;
  private contents: readonly RowContent[] = [];
  private layout: Layout = layOut([]);
  private width = 1;
  private mode: TimeMode = 'real';
  private map: TimeMap = realTime(1);
  private window: TimeWindow = WHOLE;
  filter: Filter = NO_FILTER;
  private targets: readonly Target[] = [];
  private isDrawing = false;
  private now = 0;
  private highlighted: ReadonlySet<string> = new Set();
  /** The nodes whose rows are shown; null for all. */
  only: readonly string[] | null = null;
  coveredFrom: number | null = null;
  selected: TimelineScene['selected'] = null;
  evidence: Evidence | null = null;

  constructor(root: HTMLElement, client: RunStoreClient, events: TimelineEvents) {
    this.root = root;
    this.events = events;
    this.surface = new Surface(root);
    this.slices = new SliceLoader(client, () => this.draw());
    this.palette = readPalette(root);
    // Render synchronously on resize, so that the labels do not lag by a frame.
    new ResizeObserver(() => {
      this.arrange();
      this.render();
    }).observe(root);
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.repaint());
    this.listen();
  }

  /** Shows another run, fully zoomed out. */
  show(run: RunView): void {
    this.selected = null;
    this.evidence = null;
    this.only = null;
    this.highlighted = new Set();
    this.map = mapOf(run, this.mode);
    this.window = WHOLE;
    this.update(run);
    this.root.scrollTop = 0;
  }

  /** Refreshes the current run after its data has changed, such as the slot whose owners are shown. */
  update(run: RunView): void {
    this.run = run;
    this.showRows(this.only);
  }

  setMode(mode: TimeMode): void {
    this.mode = mode;
    if (this.run === null) return;
    const { from, to } = this.range;
    this.map = mapOf(this.run, mode);
    this.slices.forget();
    this.lookAt(from, to);
  }

  setFilter(filter: Filter): void {
    this.filter = filter;
    this.slices.forget();
    this.draw();
  }

  cover(from: number | null): void {
    this.coveredFrom = from;
    this.showRows(this.only);
  }

  /**
   * Zooms to the events behind a failure, showing only the nodes and messages involved. If all those events happen at
   * the same instant, shows the run from its start to that instant.
   */
  focus(evidence: Evidence): void {
    const { run } = this;
    const times = timesOf(evidence);
    const [first, second] = times;
    if (run === null || first === undefined) return this.showAll();
    this.evidence = evidence;
    this.selected = null;
    this.highlighted = new Set();
    this.map = second === undefined ? realTime(Math.max(run.endAt, first * 1.1)) : evidenceTime(run.endAt, times);
    this.window =
      second === undefined ? { from: FULL_RANGE.from, to: this.map.positionOf(first * 1.1 + 1000) } : EVIDENCE_WINDOW;
    this.showRows(evidence.nodes);
  }

  /** Shows all lanes and messages again, keeping the time range. */
  showAll(): void {
    if (this.only === null) return;
    this.evidence = null;
    this.showRows(null);
    this.setMode(this.mode);
  }

  /**
   * Highlights these nodes and scrolls them into view. Other rows are hidden only if the nodes would not fit otherwise.
   */
  fitNodes(nodes: readonly string[]): void {
    this.showAll();
    this.highlight(nodes);
    const { root } = this;
    const rows = nodes.flatMap((node) => this.layout.nodeRows.get(node) ?? []);
    if (rows.length === 0 || root.clientHeight === 0) return;
    const lowest = Math.max(...rows.map(({ top, height }) => top + height)) - (root.clientHeight - AXIS_HEIGHT);
    const highest = Math.min(...rows.map(({ top }) => top));
    if (lowest > highest) this.showRows(nodes);
    else root.scrollTop = Math.max(lowest, Math.min(highest, root.scrollTop));
  }

  highlight(nodes: readonly string[]): void {
    this.highlighted = new Set(nodes);
    this.draw();
  }

  select(record: TimelineScene['selected']): void {
    this.selected = record;
    this.draw();
  }

  /** The visible time range, in simulated microseconds. */
  get range(): TimeWindow {
    return { from: this.map.at(this.window.from), to: this.map.at(this.window.to) };
  }

  get isZoomed(): boolean {
    return this.window.to - this.window.from < 0.99;
  }

  lookAt(from: number, to: number): void {
    const window = { from: this.map.positionOf(from), to: this.map.positionOf(to) };
    if (window.to > window.from) this.setWindow(window);
  }

  showWhole(): void {
    this.showAll();
    this.setWindow(WHOLE);
  }

  /** Moves the playhead, and pans the view if the playhead would be outside it. */
  seek(at: number): void {
    this.now = at;
    const window = revealing(this.window, this.map.positionOf(at));
    if (window !== this.window) this.setWindow(window);
    this.showPlayhead();
  }

  /** Zooms around the playhead if it is visible, or else around the centre. A factor below 1 zooms in. */
  zoom(factor: number): void {
    const position = this.map.positionOf(this.now);
    const isInView = position >= this.window.from && position <= this.window.to;
    this.setWindow(zoomed(this.window, factor, isInView ? position : this.positionAt(0.5)));
  }

  pan(by: number): void {
    this.setWindow(panned(this.window, by));
  }

  /** Returns the current input for drawing the timeline, or null before the first run. */
  scene(): TimelineScene | null {
    const { run, layout, map, window, width, palette, highlighted: about, coveredFrom, selected, evidence } = this;
    const paper = { width, height: layout.height, measure: this.surface.measure };
    const messages = { slice: this.slices.slice, hiddenFamilies: this.filter.hiddenFamilies };
    return run && { ...paper, ...messages, run, layout, map, window, palette, about, coveredFrom, selected, evidence };
  }

  /** Rereads the colours and redraws, for example after a theme change. */
  repaint(): void {
    this.palette = readPalette(this.root);
    this.draw();
  }

  private setWindow(window: TimeWindow): void {
    this.window = panned(window, 0);
    this.draw();
    this.events.moved();
  }

  /** Shows only the rows of these nodes, or all rows if `only` is null. */
  showRows(only: readonly string[] | null): void {
    if (this.run === null) return;
    this.only = only;
    this.contents = rowsOf(this.run, only, this.coveredFrom ?? Infinity);
    document.body.style.setProperty('--rows-height', `${layOut(this.contents).height + AXIS_HEIGHT}px`);
    this.slices.forget();
    this.setWindow(this.window);
    this.arrange();
  }

  private arrange(): void {
    this.layout = layOut(this.contents, this.root.clientHeight - AXIS_HEIGHT - 1);
    this.surface.showRows(this.layout);
    this.width = this.surface.stage.clientWidth || this.width;
  }

  private draw(): void {
    if (this.isDrawing) return;
    this.isDrawing = true;
    requestAnimationFrame(() => {
      this.isDrawing = false;
      this.render();
    });
  }

  private render(): void {
    const scene = this.scene();
    if (scene === null) return;
    const picture = pictureOf(scene);
    this.targets = picture.targets;
    this.surface.show(scene, picture);
    this.root.dataset['detail'] = scene.evidence === null ? detailOf(scene) : 'evidence';
    this.showPlayhead();
    this.slices.update(scene, this.filter);
  }

  /** Positions the playhead. It is hidden where it would cover the red line of a failure. */
  private showPlayhead(): void {
    const { map, window, width, now } = this;
    this.surface.showPlayhead(now === this.evidence?.at ? -width : xOf({ map, window, width }, now));
  }

  private positionAt(share: number): number {
    return this.window.from + share * (this.window.to - this.window.from);
  }

  private hit({ clientX, clientY }: MouseEvent): Hit {
    const scene = this.scene();
    if (scene === null) return { row: null, lane: null, at: 0, text: '' };
    const box = this.surface.stage.getBoundingClientRect();
    // Correct for the scale, since projector mode enlarges the page.
    const scale = this.width / box.width;
    return hitAt(scene, this.targets, (clientX - box.left) * scale, (clientY - box.top) * scale);
  }

  private listen(): void {
    const { surface, events } = this;
    listenForScrubbing(surface.axis, (share) => events.scrubbed(this.map.at(this.positionAt(share))));
    listenForGestures(surface.stage, {
      zoom: (factor, around) => this.setWindow(zoomed(this.window, factor, this.positionAt(around))),
      pan: (by, down) => {
        if (down !== 0) this.root.scrollTop += down;
        this.pan(by);
      },
      click: (event) => events.chosen(this.hit(event)),
      menu: (event) => events.menu(this.hit(event), event.clientX, event.clientY),
      hover: (event) => {
        const hit = event && this.hit(event);
        surface.showHint(hit?.text ? `${secondsText(hit.at, 3)}  ${hit.text}` : '', event);
      },
    });
    surface.names.addEventListener('click', ({ target }) => {
      if (target instanceof HTMLButtonElement) events.named(target.title);
    });
    surface.names.addEventListener('contextmenu', (event) => {
      if (!(event.target instanceof HTMLButtonElement)) return;
      event.preventDefault();
      events.menu({ row: null, lane: event.target.title, at: this.now, text: '' }, event.clientX, event.clientY);
    });
  }
}

const mapOf = ({ endAt, moments, faults, steps }: RunView, mode: TimeMode): TimeMap => {
  if (mode !== 'warped') return mode === 'real' ? realTime(endAt) : stepOrder(steps);
  const edges = faults.flatMap(({ from, to }) => [{ at: from }, { at: to }]);
  return warpedTime(
    endAt,
    [...moments, ...edges].filter(({ at }) => at <= endAt),
  );
};
