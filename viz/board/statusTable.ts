/** The table below the diagram, which shows offsets or files, and the two buttons that open it. */
import type { BoardSource, BoardState } from '../model/story/boardState.ts';
import { text } from '../texts/text.ts';
import { button, element } from '../ui/dom.ts';
import { type StatusCell, fileRows, offsetRows } from './statusRows.ts';
import { shardsOf } from '../model/mechanism/shards.ts';

const TABLES = { offsets: offsetRows, files: fileRows } as const;
type TableName = keyof typeof TABLES;
const NAMES = Object.keys(TABLES) as readonly TableName[];

/** The maximum number of data nodes for which a table opens by default. With more, the diagram needs the space. */
const OPEN_NODES_MAX = 3;
/**
 * The minimum heights of the diagram area, in pixels, at which the status table opens by default. The larger applies if
 * the cards must also show typed keys or lost writes.
 */
const [ROOM_MIN, ROOM_WITH_DATA_MIN] = [240, 340];

/**
 * Returns the table to open by default: the lesson's choice, else files for a single server, or offsets for plain
 * replication.
 */
const defaultTable = ({ diagram, lanes, board, isLive }: BoardSource, room: number): TableName | null => {
  if (diagram !== undefined) return NAMES.find((name) => diagram.shows.includes(name)) ?? null;
  if (room < (isLive === true || board.lost.length > 0 ? ROOM_WITH_DATA_MIN : ROOM_MIN)) return null;
  const nodes = board.contents.length;
  if (nodes > OPEN_NODES_MAX || board.slots.length > 0 || lanes.some(({ kind }) => kind === 'sentinel')) return null;
  return nodes === 1 ? 'files' : 'offsets';
};

const cellOf = ({ text: said, note, isWarning, bars }: StatusCell, isHeading: boolean): HTMLElement => {
  const made = element(isHeading ? 'th' : 'td', isWarning === true ? { class: 'warn' } : {}, element('span', {}, said));
  if (note !== undefined) made.append(element('small', {}, note));
  if (bars === undefined) return made;
  const track = made.appendChild(element('div', { class: 'gauge' }));
  for (const { kind, from, to } of bars.filter((bar) => bar.to > bar.from)) {
    const { style } = track.appendChild(element('i', { class: kind }));
    style.left = `${100 * from}%`;
    style.width = `${100 * (to - from)}%`;
  }
  return made;
};

export class StatusTable {
  readonly root: HTMLElement = element('div', { class: 'status-table', role: 'region', tabindex: '0', hidden: '' });
  /** The buttons that toggle the tables. If they are not in the document, only a lesson opens a table. */
  readonly switches: HTMLElement = element('div', { class: 'status-switches', hidden: '' });
  /** The table that the user chose: null if they closed it, undefined if they have not chosen. */
  private chosen: TableName | null | undefined;
  private open: TableName | null = null;
  private drawn = '';

  /** `changed` is called when the user opens or closes a table. */
  constructor(changed: () => void) {
    // Keep the event from the sandbox's diagram, where a drag would create a partition.
    this.root.addEventListener('pointerdown', (event) => event.stopPropagation());
    for (const name of NAMES) {
      const made = button(text(`status.${name}`), text(`status.${name}`), () => {
        this.chosen = this.open === name ? null : name;
        changed();
      });
      this.switches.append(made);
    }
  }

  /**
   * Draws the open status table. `room` is the height of the diagram area; pass 0 to stop a table from opening by
   * default.
   */
  draw(source: BoardSource, { servers }: BoardState, room: number, shortOf: (name: string) => string): void {
    const isKnown = source.board.contents.length > 0;
    const isLesson = source.diagram !== undefined;
    const usual = defaultTable(source, this.switches.isConnected ? room : 0);
    const open = isKnown ? (this.chosen === undefined ? usual : this.chosen) : null;
    const rows =
      open === null
        ? []
        : TABLES[open](
            shardsOf(source)
              .flat()
              .flatMap((lane) => servers.filter(({ name }) => name === lane.name)),
            shortOf,
          );
    const drawn = JSON.stringify([isKnown, isLesson, rows]);
    if (drawn === this.drawn) return;
    [this.open, this.drawn] = [open, drawn];
    this.switches.hidden = !isKnown || isLesson;
    NAMES.forEach((name, index) => this.switches.children[index]?.setAttribute('aria-pressed', String(name === open)));
    this.root.hidden = open === null;
    if (open === null) return;
    this.root.setAttribute('aria-label', text(`status.${open}`));
    const lines = rows.map((cells, row) =>
      element('tr', {}, ...cells.map((cell, column) => cellOf(cell, row === 0 || column === 0))),
    );
    this.root.replaceChildren(element('table', { 'data-table': open }, ...lines));
  }
}
