/**
 * The whiteboard: a diagram of the machines at the current playback time. It needs only the run data that the web UI
 * already has, so it draws recorded runs too.
 */
import { type BoardSource, type BoardState, Board as Times } from '../model/story/boardState.ts';
import type { FaultSpan } from '../model/faults.ts';
import type { FollowedWrite } from '../model/mechanism/cards.ts';
import { type Voters, votersOf } from '../model/mechanism/voters.ts';
import type { Flight } from '../model/story/flights.ts';
import { text } from '../texts/text.ts';
import { shortNames } from '../ui/shortNames.ts';
import { KeyedElements, set, setText, svg } from '../ui/svg.ts';
import { newClient, updateClient } from './boardClients.ts';
import { type BoardLayout, type CardBox, layOutBoard } from './boardLayout.ts';
import { clusterClientLinks, linksOf, newLink, updateLink, votesOf } from './boardLinks.ts';
import { type Dot, arrowsOf, dotsAt, isSlow, labelledOf, newDot, updateDot } from './boardMessages.ts';
import { newProxy, updateProxy } from './boardProxies.ts';
import { newSentinel, updateSentinel } from './boardSentinels.ts';
import { newServer, updateServer } from './boardServers.ts';
import { partitionAt } from './boardSides.ts';
import { newTally, talliesOf, updateTally } from './boardTallies.ts';
import { Labels, boxAround, widthOf } from './labels.ts';
import { type MessageAction, MessageSheet } from './messageSheet.ts';
import { Routes } from './routes.ts';
import { shardFrames } from './shardFrames.ts';
import { SlotBar, ownerClass, slotBarHeight } from './slotBar.ts';
import { StatusTable } from './statusTable.ts';

export interface BoardEvents {
  /** Called when the user selects a node or a client. */
  chosen(name: string): void;
  menu(name: string | null, x: number, y: number): void;
  /** Pauses playback when the user opens a message. */
  pause(): void;
  /** Returns the actions that the user can apply to a message. */
  actions?(flight: Flight): readonly MessageAction[];
}

const TOOTH = 11;
const SCALE_STEP = 0.1;
/** The width reserved for the heading of one side of a network partition, next to that side's vote count. */
const SIDE_NAME_WIDTH = 210;

export class BoardView {
  private readonly root: SVGSVGElement;
  private readonly keyed;
  private readonly sheet = new MessageSheet();
  private readonly slotBar = new SlotBar();
  private readonly table = new StatusTable(() => this.draw(this.now, this.speed));
  /** The buttons that open the status tables. The caller adds them to the document. */
  readonly switches: HTMLElement = this.table.switches;
  private source: BoardSource | null = null;
  private slow: readonly Flight[] = [];
  private dots: readonly Dot[] = [];
  private times: Times | null = null;
  private machineOf: ReadonlyMap<string, string> = new Map();
  private names: ReadonlyMap<string, string> = new Map();
  private laidOut: { readonly layout: BoardLayout; readonly routes: Routes } | null = null;
  private partition: FaultSpan | null = null;
  private size = { width: 0, height: 0, scaleMax: 1, isProjected: false, tableRoom: 0 };
  private now = 0;
  private speed = 1;
  isCovered = false;
  /** The messages that the current lesson step discusses. They are always drawn, with their labels. */
  featured: readonly Flight[] = [];

  constructor(parent: HTMLElement, events: BoardEvents) {
    this.root = svg('svg', { class: 'board', role: 'group', 'aria-label': text('board.label') });
    const layer = (name: string): SVGGElement => this.root.appendChild(svg('g', { class: name }));
    parent.append(this.root, this.table.root, this.sheet.root);
    this.root.append(this.slotBar.root);
    const named =
      <Made extends SVGElement>(make: () => Made) =>
      (key: string): Made => {
        const made = make();
        made.dataset['name'] = key;
        return made;
      };
    // The layers are listed from bottom to top, so that messages pass beneath the cards.
    this.keyed = {
      sides: new KeyedElements(layer('sides'), () => svg('g', {}, svg('rect', { rx: 14 }), svg('text'))),
      tears: new KeyedElements(layer('tears'), () =>
        svg('path', { class: 'tear' }, svg('title', {}, text('sign.tear'))),
      ),
      shards: new KeyedElements(layer('shards'), () => svg('rect', { rx: 10 }, svg('title'))),
      links: new KeyedElements(layer('links'), newLink),
      dots: new KeyedElements(layer('dots'), newDot),
      clients: new KeyedElements(layer('clients'), named(newClient)),
      proxies: new KeyedElements(layer('proxies'), named(newProxy)),
      servers: new KeyedElements(layer('servers'), named(newServer)),
      eyes: new KeyedElements(layer('eyes'), named(newSentinel)),
      tallies: new KeyedElements(layer('tallies'), newTally),
    };
    new ResizeObserver(() => this.measure(parent)).observe(parent);
    new ResizeObserver(() => this.measure(parent)).observe(this.table.root);
    this.listen(events);
  }

  show(source: BoardSource | null): void {
    this.source = source;
    this.slow = source?.board.flights.filter(isSlow) ?? [];
    this.follow(source?.board.lost[0] ?? null);
    if (source?.isLive !== true) this.sheet.close();
    this.machineOf = new Map(source?.lanes.map(({ name, machine }) => [name, machine]) ?? []);
    this.names = new Map(
      ['data', 'sentinel', 'proxy', 'client'].flatMap((wanted) => [
        ...shortNames(source?.lanes.filter(({ kind }) => kind === wanted).map(({ name }) => name) ?? []),
      ]),
    );
    this.laidOut = null;
  }

  /** Shows on each node whether it has this write, from the next drawing on. */
  follow(write: FollowedWrite | null): void {
    this.times = this.source === null ? null : new Times(this.source, write);
  }

  /** Draws the board at time `now`. `speed` is in simulated seconds per real second. */
  draw(now: number, speed: number): void {
    this.now = now;
    this.speed = speed;
    const { source, times, size, keyed } = this;
    if (source === null || times === null || size.width === 0) return;
    const partition = partitionAt(source, now);
    if (this.laidOut === null || this.partition !== partition) {
      this.partition = partition;
      const layout = this.layOut(source);
      this.laidOut = { layout, routes: new Routes(layout) };
    }
    const { layout, routes } = this.laidOut;
    const state = times.stateAt(now, this.isCovered);
    const labels = new Labels();
    const isTorn = partition !== null && state.cuts.includes(partition) && layout.sides.length > 1;
    // All voters share one tally unless the network is partitioned.
    const whole = { names: layout.sides.flatMap(({ names }) => names), left: 0, width: layout.width };
    const tallies = talliesOf(isTorn ? layout.sides : [whole], state.servers);
    this.drawSides(layout, state, isTorn, labels);
    this.drawCards(layout, state, labels);
    this.drawCluster(source, layout, state);
    this.table.draw(source, state, size.tableRoom, this.shortOf);
    const row = { top: layout.tallyTop, nameWidth: isTorn ? SIDE_NAME_WIDTH : 0 };
    keyed.tallies.sync(
      tallies,
      ({ side }) => String(side.left),
      (group, tally) => updateTally(group, tally, row, this.shortOf, labels),
    );
    const { slow, featured, machineOf } = this;
    this.dots = dotsAt({ source, slow, featured, layout, routes, tallies, machineOf }, state, now, speed);
    const isLabelled = labelledOf(this.dots, source);
    keyed.dots.sync(
      this.dots,
      ({ key }) => key,
      (group, dot) => updateDot(group, dot, isLabelled(dot), labels),
    );
    const votes = tallies.flatMap(({ tally }) => votesOf(tally));
    const links = [
      ...linksOf(state, machineOf),
      ...clusterClientLinks(source, state, now),
      ...arrowsOf(this.dots),
      ...votes,
    ];
    keyed.links.sync(
      links.flatMap((link) => {
        const route = routes.between(link.from, link.to);
        return route === undefined ? [] : [{ link, route }];
      }),
      ({ link: { from, to, kind } }) => `${from} ${to} ${kind}`,
      (group, { link, route }) => updateLink(group, link, route, isTorn, labels),
    );
    labels.place(layout.width, layout.height);
  }

  private readonly shortOf = (name: string): string => this.names.get(name) ?? name;

  /**
   * Lays out the board at the largest scale that omits nothing. On a projector, large text matters more than space for
   * the links.
   */
  private layOut(source: BoardSource): BoardLayout {
    const { width, height, scaleMax, isProjected } = this.size;
    const above = slotBarHeight(source);
    for (let scale = scaleMax; ; scale = Math.max(1, scale - SCALE_STEP)) {
      const layout = layOutBoard(source, this.partition, width / scale, height / scale - above);
      if (!(isProjected ? layout.isWhole : layout.isRoomy) && scale > 1) continue;
      const whole = above + layout.height;
      set(this.root, { width, height: whole * scale, viewBox: `0 ${-above} ${layout.width} ${whole}` });
      return layout;
    }
  }

  private drawCards({ cards, detail }: BoardLayout, { servers, clients }: BoardState, labels: Labels): void {
    const { keyed, shortOf } = this;
    const boxOf = (name: string): CardBox => cards.get(name) as CardBox;
    const nameOf = ({ name }: { readonly name: string }): string => name;
    const ofKind = (wanted: string): BoardState['servers'] => servers.filter(({ kind }) => kind === wanted);
    keyed.servers.sync(ofKind('data'), nameOf, (group, server) =>
      updateServer(group, server, boxOf(server.name), detail, shortOf),
    );
    keyed.eyes.sync(ofKind('sentinel'), nameOf, (group, server) =>
      updateSentinel(group, server, boxOf(server.name), cards.get(server.holds ?? ''), shortOf),
    );
    keyed.proxies.sync(ofKind('proxy'), nameOf, (group, server) =>
      updateProxy(group, server, boxOf(server.name), shortOf(server.name)),
    );
    keyed.clients.sync(clients, nameOf, (group, client) =>
      updateClient(group, client, boxOf(client.name), shortOf(client.name)),
    );
    for (const box of cards.values()) labels.reserve(boxAround(box, box.width / 2, box.height / 2));
  }

  private drawCluster(source: BoardSource, layout: BoardLayout, state: BoardState): void {
    this.slotBar.draw(source, state, layout.width, source.diagram?.keys ?? [], this.shortOf);
    const frames = shardFrames(source, state, layout, this.now);
    for (const card of frames.length === 0 ? [] : this.root.querySelectorAll<SVGElement>('.server')) {
      const owner = frames.find(({ members }) => members.includes(card.dataset['name'] ?? ''))?.owner;
      card.classList.add(owner === undefined ? 'no-shard' : ownerClass(source, owner));
    }
    this.keyed.shards.sync(
      frames,
      ({ members }) => members.join(),
      (rect, { owner, members, left, top, right, bottom }) => {
        set(rect, { class: ownerClass(source, owner), x: left, y: top, width: right - left, height: bottom - top });
        setText(rect.firstElementChild as Element, text('slots.shard', { owner, members: members.join(', ') }));
      },
    );
  }

  private drawSides(layout: BoardLayout, state: BoardState, isTorn: boolean, labels: Labels): void {
    const { keyed } = this;
    keyed.sides.sync(
      layout.sides,
      ({ left }) => String(left),
      (group, side) => {
        const voters = isTorn ? votersOf(side.names, state) : null;
        set(group, {
          transform: `translate(${side.left.toFixed(1)},0)`,
          class: isTorn ? `side torn ${voters?.isMajority === true ? 'major' : 'minor'}` : 'side',
        });
        set(group.querySelector('rect') as SVGElement, { width: side.width, height: layout.height });
        labels.add({
          element: group.querySelector('text') as SVGElement,
          origin: { x: side.left, y: 0 },
          wordings: voters === null ? [] : sideWordings(voters).filter((said) => widthOf(said, true) < side.width - 10),
          spots: [{ x: 8, y: 15, anchor: 'start' }],
          rank: 1,
          isBold: true,
        });
      },
    );
    const [first, second] = layout.sides;
    const gap = (second?.left ?? 0) - (first?.width ?? 0);
    const tears = isTorn ? layout.sides.slice(1).map(({ left }) => left - gap / 2) : [];
    for (const x of tears) labels.reserve({ left: x - TOOTH / 2, right: x + TOOTH / 2, top: 0, bottom: layout.height });
    keyed.tears.sync(tears, String, (path, x) => set(path, { d: tearAt(x, layout.height) }));
  }

  private measure(parent: HTMLElement): void {
    const scaleMax = Number(getComputedStyle(parent).getPropertyValue('--board-scale')) || 1;
    const isProjected = parent.closest('[data-projector]') !== null;
    const { clientWidth: width, clientHeight: height } = parent;
    const tableRoom = isProjected || parent.closest('[data-lesson]') !== null ? 0 : height;
    this.size = { width, height: height - this.table.root.offsetHeight, scaleMax, isProjected, tableRoom };
    this.laidOut = null;
    this.draw(this.now, this.speed);
  }

  private listen({ chosen, menu, pause, actions }: BoardEvents): void {
    const dataAt = ({ target }: Event, name: string): string | null =>
      target instanceof Element ? (target.closest<SVGElement>(`[data-${name}]`)?.dataset[name] ?? null) : null;
    const nameAt = (event: Event): string | null => dataAt(event, 'name');
    const press = (event: Event): boolean => {
      const name = nameAt(event);
      const { flight } = this.dots.find(({ key }) => key === dataAt(event, 'message')) ?? {};
      this.sheet.close();
      if (name !== null) chosen(name);
      else if (flight !== undefined) {
        pause();
        this.sheet.open(flight, this.now, actions?.(flight) ?? []);
      }
      return name !== null || flight !== undefined;
    };
    this.root.addEventListener('click', press);
    this.root.addEventListener('keydown', (event) => {
      if ((event.key === 'Enter' || event.key === ' ') && press(event)) event.preventDefault();
    });
    this.root.addEventListener('contextmenu', (event) => {
      event.preventDefault();
      menu(nameAt(event), event.clientX, event.clientY);
    });
  }
}

const sideWordings = ({ kind, count, all, isMajority }: Voters): readonly string[] => {
  const voters = text(`board.${kind}`, { count, all });
  return [...(isMajority ? [text('board.majority', { voters })] : []), voters, text('board.voters', { count, all })];
};

const tearAt = (x: number, height: number): string => {
  const steps = Math.ceil(height / (TOOTH * 1.7));
  return `M${Array.from({ length: steps + 1 }, (_, step) => `${(x + (step % 2 === 0 ? -TOOTH / 2 : TOOTH / 2)).toFixed(1)} ${((step * height) / steps).toFixed(1)}`).join(' L')}`;
};
