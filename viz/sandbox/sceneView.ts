/** The main view of an interactive run: the whiteboard, the controls that inject faults, and the narrator. */
import { THE_OTHERS } from '../../sim/fault/linkKinds.ts';
import type { Step } from '../../sim/run/live/steps.ts';
import { type BoardEvents, BoardView } from '../board/board.ts';
import { type ActionTarget, targetStatusAt } from '../model/actions.ts';
import type { Frame, SandboxScene } from '../model/sandbox/frame.ts';
import type { BoardSource } from '../model/story/boardState.ts';
import { Menu, besideNode } from '../panels/menu.ts';
import { element, find } from '../ui/dom.ts';
import { listenForCuts } from './cutting.ts';
import { Narrator } from './narrator.ts';
import { action, sandboxText } from './sandboxText.ts';

export interface SceneEvents extends Pick<BoardEvents, 'pause' | 'actions'> {
  inject(step: Step): void;
  /** Opens a console on a server, or null if the view has no consoles. */
  readonly talk: ((node: string) => void) | null;
  say(message: string): void;
}

export class SceneView {
  readonly narrator: Narrator = new Narrator();
  private readonly events: SceneEvents;
  private readonly board: BoardView;
  private readonly menu: Menu;
  private readonly heal = action('heal', () => this.events.inject({ do: 'heal' }));
  private readonly repair = action('repair', () => this.events.inject({ do: 'repair' }));
  private scene: SandboxScene | null = null;
  private drawn: BoardSource | null = null;
  private now = 0;

  constructor(events: SceneEvents) {
    this.events = events;
    const { caption, pending, log } = this.narrator;
    const room = element('div', { id: 'whiteboard' });
    const partition = action('partition', () => {
      const { left, bottom } = partition.getBoundingClientRect();
      this.menu.open(this.targetOf(null), left, bottom, 'split');
    });
    const faults = element('div', { class: 'row faults' }, partition, this.heal, this.repair);
    find('scene', HTMLElement).setAttribute('aria-label', sandboxText('stage'));
    find('scene', HTMLElement).append(caption.root, pending, room, faults);
    find('events', HTMLElement).append(element('h2', {}, sandboxText('events')), log);
    this.board = new BoardView(room, {
      ...events,
      chosen: (name) => this.menu.open(this.targetOf(name), ...besideNode(name)),
      menu: (name, x, y) => this.menu.open(this.targetOf(name), x, y),
    });
    faults.append(this.board.switches);
    this.menu = new Menu(document.body, {
      isLive: true,
      chosen: (entries) => entries.forEach(({ when: _when, ...step }) => this.inject(step)),
      record: () => null,
      inspect: events.talk,
      nodes: () => this.names,
    });
    listenForCuts(room, (side) => {
      if (side.length === 0) events.say(sandboxText('oneSide'));
      else this.inject({ do: 'partition', with: { groups: [side, [THE_OTHERS]] } });
    });
  }

  /** Shows a frame of the run. `speed` is in simulated seconds per real second. */
  show({ now, scene }: Frame, speed: number): void {
    this.now = now;
    if (scene !== null) {
      this.scene = scene;
      const isFaulty = scene.strikes.some(({ isActive }) => isActive);
      this.heal.disabled = !scene.strikes.some(({ isActive, isHealed }) => isActive && isHealed);
      this.repair.disabled = !isFaulty && scene.servers.every(({ state }) => state === 'running');
    }
    if (this.scene !== null) this.draw(this.scene.board, now, speed);
  }

  /**
   * Draws the diagram and caption at time `at`, without updating the controls. `source` must have data for that time.
   */
  draw(source: BoardSource, at: number, speed: number): void {
    if (source !== this.drawn) this.board.show(source);
    this.drawn = source;
    this.board.draw(at, speed);
    this.narrator.seek(at);
  }

  private get names(): readonly string[] {
    return this.scene?.board.lanes.filter(({ kind }) => kind !== 'probe').map(({ name }) => name) ?? [];
  }

  /** Injects a step. The whiteboard can show only one partition, so a new partition first heals the previous one. */
  private inject(step: Step): void {
    const isCut = this.scene?.strikes.some(({ entry, isActive }) => isActive && entry.do === 'partition') === true;
    if (step.do === 'partition' && isCut) this.events.inject({ do: 'heal' });
    this.events.inject(step);
  }

  private targetOf(name: string | null): ActionTarget {
    const { scene, now } = this;
    const place = { at: now, node: name ?? '', from: '', to: '' };
    const server = scene?.servers.find((candidate) => candidate.name === name);
    if (scene === null || server === undefined) return { ...place, what: name === null ? 'time' : 'client' };
    const companion = scene.board.lanes.find(({ kind }) => kind === 'client')?.name;
    return {
      ...place,
      what: 'server',
      standing: { ...targetStatusAt(scene.board, server.name, now), state: server.state },
      ...(this.events.talk !== null && server.kind === 'redis' && companion !== undefined ? { companion } : {}),
    };
  }
}
