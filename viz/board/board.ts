/**
 * The whiteboard: machines as people draw them, at the time that is shown. It needs nothing but what the page was told
 * of the run, so a recorded one is drawn just the same.
 */
import { type BoardClient, type BoardSource, type BoardState, Board as Times } from '../model/story/boardState.ts';
import type { FaultSpan } from '../model/faults.ts';
import { text } from '../texts/text.ts';
import { type BoardLayout, type Place, type Side, layOutBoard, partitionAt } from './boardLayout.ts';
import { askedBy, dotsAt, linksOf, pathOf } from './boardLinks.ts';
import { BETWEEN, callIt, newServer, updateEye, updateServer } from './boardServers.ts';
import { shortNames } from '../ui/shortNames.ts';
import { flightText } from '../ui/signs.ts';
import { Keyed, say, set, svg } from '../ui/svg.ts';
import { newProxy, updateProxy } from './boardProxies.ts';

export interface BoardEvents {
  /** A node or a client was chosen. */
  chosen(name: string): void;
  menu(name: string | null, x: number, y: number): void;
}

const TOOTH = 11;
const CLIENT_HEIGHT = 26;
/** Words beside an eye need so much. */
const SEES_WIDTH = 84;
const SEES_ALONE_WIDTH = 118;

export class BoardView {
  private readonly root: SVGSVGElement;
  private readonly layers: Readonly<
    Record<'sides' | 'tears' | 'links' | 'dots' | 'servers' | 'eyes' | 'proxies' | 'clients', SVGGElement>
  >;
  private readonly keyed;
  private source: BoardSource | null = null;
  private times: Times | null = null;
  private machineOf: ReadonlyMap<string, string> = new Map();
  private names: ReadonlyMap<string, string> = new Map();
  private clientNames: ReadonlyMap<string, string> = new Map();
  private layout: BoardLayout | null = null;
  private partition: FaultSpan | null = null;
  private size = { width: 0, height: 0 };
  private now = 0;
  private speed = 1;
  isCovered = false;

  constructor(parent: HTMLElement, events: BoardEvents) {
    const layer = (name: string): SVGGElement => svg('g', { class: name });
    this.layers = {
      sides: layer('sides'),
      tears: layer('tears'),
      links: layer('links'),
      dots: layer('dots'),
      clients: layer('clients'),
      servers: layer('servers'),
      eyes: layer('eyes'),
      proxies: layer('proxies'),
    };
    const { sides, tears, links, dots, clients, servers, eyes, proxies } = this.layers;
    this.root = svg(
      'svg',
      { class: 'board', role: 'group', 'aria-label': text('board.label') },
      sides,
      tears,
      links,
      dots,
      clients,
      proxies,
      servers,
      eyes,
    );
    parent.append(this.root);
    const named =
      <Made extends SVGElement>(make: () => Made) =>
      (key: string): Made => {
        const made = make();
        made.dataset['name'] = key;
        return made;
      };
    this.keyed = {
      sides: new Keyed(sides, () => svg('g', {}, svg('rect', { rx: 14 }), svg('text', { y: 20 }))),
      tears: new Keyed(tears, () => svg('path', { class: 'tear' }, svg('title', {}, text('sign.tear')))),
      links: new Keyed(links, () => svg('path')),
      dots: new Keyed(dots, () => svg('circle', { r: 4 }, svg('title'))),
      clients: new Keyed(
        clients,
        named(() =>
          svg(
            'g',
            { class: 'client', tabindex: '0', role: 'button' },
            svg('title'),
            svg('rect', { rx: 5 }),
            svg('text', { class: 'name' }),
            BETWEEN,
            svg('text', { class: 'told' }),
          ),
        ),
      ),
      servers: new Keyed(
        servers,
        named(() => newServer('data')),
      ),
      proxies: new Keyed(proxies, named(newProxy)),
      eyes: new Keyed(
        eyes,
        named(() => newServer('sentinel')),
      ),
    };
    new ResizeObserver(() => this.measure(parent)).observe(parent);
    this.listen(events);
  }

  show(source: BoardSource | null): void {
    this.source = source;
    this.times = source === null ? null : new Times(source);
    this.machineOf = new Map(source?.lanes.map(({ name, machine }) => [name, machine]) ?? []);
    this.names = shortNames(source?.lanes.filter(({ kind }) => kind === 'data').map(({ name }) => name) ?? []);
    this.clientNames = shortNames(source?.lanes.filter(({ kind }) => kind === 'client').map(({ name }) => name) ?? []);
    this.layout = null;
  }

  /** `speed`: virtual seconds in one of the viewer's. */
  draw(now: number, speed: number): void {
    this.now = now;
    this.speed = speed;
    const { source, times, size, keyed } = this;
    if (source === null || times === null || size.width === 0) return;
    const partition = partitionAt(source, now);
    if (this.layout === null || this.partition !== partition) {
      this.partition = partition;
      this.layout = layOutBoard(source, partition, size.width, size.height);
    }
    const { layout } = this;
    const state = times.stateAt(now, this.isCovered);
    this.drawSides(layout, state);
    keyed.links.sync(
      [...linksOf(state, layout, this.machineOf), ...askedBy(source, state, layout, now)],
      ({ key }) => key,
      (path, link) => set(path, { d: pathOf(link, layout.radius), class: `${link.kind}${link.isCut ? ' cut' : ''}` }),
    );
    keyed.dots.sync(
      dotsAt(source, state, layout, this.machineOf, now, speed),
      ({ key }) => key,
      (dot, { x, y, kind }) => {
        set(dot, { cx: x, cy: y, class: kind });
        say(dot.firstElementChild as SVGElement, text(flightText(kind)));
      },
    );
    keyed.servers.sync(
      state.servers.filter(({ kind }) => kind === 'data'),
      ({ name }) => name,
      (group, server) =>
        updateServer(
          group,
          server,
          layout,
          server.name.length * LETTER < layout.cell ? server.name : (this.names.get(server.name) ?? server.name),
        ),
    );
    this.drawProxies(layout, state);
    const hasRoom = this.roomForWords(layout, state);
    keyed.eyes.sync(
      state.servers.filter(({ kind }) => kind === 'sentinel'),
      ({ name }) => name,
      (group, eye) => updateEye(group, eye, layout, hasRoom),
    );
    keyed.clients.sync(
      state.clients,
      ({ name }) => name,
      (group, client) => this.drawClient(group, client, layout),
    );
  }

  private drawProxies({ servers, sides }: BoardLayout, state: BoardState): void {
    const proxies = state.servers.filter(({ kind }) => kind === 'proxy');
    const short = shortNames(proxies.map(({ name }) => name));
    const room = Math.min(
      ...sides.map(({ names, width }) => width / proxies.filter(({ name }) => names.includes(name)).length - 4),
    );
    this.keyed.proxies.sync(
      proxies,
      ({ name }) => name,
      (group, proxy) =>
        updateProxy(group, proxy, servers.get(proxy.name) as Place, Math.max(6, room), short.get(proxy.name) ?? ''),
    );
  }

  private drawSides(layout: BoardLayout, { cuts }: BoardState): void {
    const { partition, keyed } = this;
    const isTorn = partition !== null && cuts.includes(partition) && layout.sides.length > 1;
    const all = layout.sides.reduce((sum, { machines }) => sum + machines, 0);
    keyed.sides.sync(
      layout.sides,
      ({ left }) => String(left),
      (group, side) => {
        const isMinor = side.machines * 2 < all;
        set(group, {
          transform: `translate(${side.left.toFixed(1)},0)`,
          class: isTorn ? `side torn ${isMinor ? 'minor' : 'major'}` : 'side',
        });
        set(group.querySelector('rect') as SVGElement, { width: side.width, height: layout.height });
        set(group.querySelector('text') as SVGElement, { x: 14 });
        say(group.querySelector('text') as SVGElement, isTorn ? sideText(side, isMinor, all) : '');
      },
    );
    keyed.tears.sync(
      isTorn ? layout.sides.slice(1) : [],
      ({ left }) => String(left),
      (path, { left }) => set(path, { d: tearAt(left - 22, layout.height) }),
    );
  }

  private drawClient(
    group: SVGGElement,
    { name, told, server, app }: BoardClient,
    { clients, clientWidth, height }: BoardLayout,
  ): void {
    const place = clients.get(name) as Place;
    const isNarrow = clientWidth < 22;
    const said = text(app === 'dead' ? 'board.dead' : app === 'silent' ? 'board.tape' : `board.${told ?? 'silent'}`);
    set(group, {
      transform: `translate(${place.x.toFixed(1)},${place.y.toFixed(1)})`,
      class: `client ${app === 'dead' || app === 'silent' ? app : (told ?? 'silent')}${app === null ? '' : ' app'}`,
    });
    callIt(
      group,
      server === null
        ? text('board.clientOfCluster', { name, told: said })
        : text('board.client', { name, told: said, server }),
    );
    set(group.querySelector('.name') as SVGElement, { y: 5 });
    const wide = Math.min(clientWidth, Math.max(CLIENT_WIDTH, name.length * LETTER + 12));
    set(group.querySelector('rect') as SVGElement, {
      x: -wide / 2,
      y: -CLIENT_HEIGHT / 2,
      width: wide,
      height: CLIENT_HEIGHT,
    });
    const shown = name.length * 8 > clientWidth ? (this.clientNames.get(name) ?? name) : name;
    say(
      group.querySelector('.name') as SVGElement,
      isNarrow ? '' : shown.length * 8 > clientWidth ? shown.slice(-Math.floor(clientWidth / 8)) : shown,
    );
    set(group.querySelector('.told') as SVGElement, { y: Math.min(30, height - place.y - 4) });
    say(group.querySelector('.told') as SVGElement, clientWidth < TOLD_WIDTH ? '' : said);
  }

  private roomForWords({ servers, beside, width }: BoardLayout, { servers: all }: BoardState): boolean {
    const eyes = all.filter(({ kind }) => kind === 'sentinel').map(({ name }) => servers.get(name) as Place);
    if (beside.size === 0)
      return eyes.every(({ x }, place) => place === 0 || Math.abs(x - (eyes[place - 1] as Place).x) > SEES_ALONE_WIDTH);
    return eyes.every(
      ({ x, y }) =>
        x + SEES_WIDTH / 2 < width + 12 &&
        ![...servers.values()].some(
          (other) => Math.abs(other.y - y) < SEES_HEIGHT && other.x > x && other.x - x < SEES_WIDTH,
        ),
    );
  }

  private measure(parent: HTMLElement): void {
    // On a projector everything is drawn larger, so there is less room.
    const scale = Number(getComputedStyle(parent).getPropertyValue('--board-scale')) || 1;
    this.size = { width: parent.clientWidth / scale, height: parent.clientHeight / scale };
    set(this.root, {
      width: parent.clientWidth,
      height: parent.clientHeight,
      viewBox: `0 0 ${this.size.width} ${this.size.height}`,
    });
    this.layout = null;
    this.draw(this.now, this.speed);
  }

  private listen({ chosen, menu }: BoardEvents): void {
    const nameAt = ({ target }: Event): string | null =>
      target instanceof Element ? (target.closest<SVGElement>('[data-name]')?.dataset['name'] ?? null) : null;
    this.root.addEventListener('click', (event) => {
      const name = nameAt(event);
      if (name !== null) chosen(name);
    });
    this.root.addEventListener('keydown', (event) => {
      const name = nameAt(event);
      if (name === null || (event.key !== 'Enter' && event.key !== ' ')) return;
      event.preventDefault();
      chosen(name);
    });
    this.root.addEventListener('contextmenu', (event) => {
      event.preventDefault();
      menu(nameAt(event), event.clientX, event.clientY);
    });
  }
}

const TOLD_WIDTH = 30;
/** Of one with a short name. */
const CLIENT_WIDTH = 46;
const LETTER = 9;
const SEES_HEIGHT = 46;

const sideText = ({ machines }: Side, isMinor: boolean, all: number): string =>
  text(isMinor ? 'board.minor' : machines * 2 > all ? 'board.major' : 'board.half', { count: machines });

const tearAt = (x: number, height: number): string => {
  const steps = Math.ceil(height / (TOOTH * 1.7));
  return `M${Array.from({ length: steps + 1 }, (_, step) => `${(x + (step % 2 === 0 ? -TOOTH / 2 : TOOTH / 2)).toFixed(1)} ${((step * height) / steps).toFixed(1)}`).join(' L')}`;
};
