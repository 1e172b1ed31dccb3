/** Lines at the bottom of a terminal, which are replaced as a command proceeds. */
import { clearLine, moveCursor } from 'node:readline';
import wrapAnsi from 'wrap-ansi';

export type Terminal = NodeJS.WritableStream & Pick<NodeJS.WriteStream, 'isTTY' | 'columns' | 'rows'>;

export class LiveText {
  private readonly terminal: Terminal;
  private lines = 0;

  constructor(terminal: Terminal) {
    this.terminal = terminal;
  }

  get isShown(): boolean {
    return this.lines > 0;
  }

  /**
   * Replaces the displayed text. Text taller than the terminal is truncated, keeping its last line, because lines that
   * scroll out of view cannot be erased.
   */
  show(text: string): void {
    const { columns, rows } = this.terminal;
    // A terminal of unknown size reports 0.
    const all = wrapAnsi(text, columns || Infinity, { hard: true, trim: false }).split('\n');
    const lines = [...all.slice(0, -1).slice(0, rows > 1 ? rows - 2 : Infinity), ...all.slice(-1)];
    this.erase();
    this.terminal.write(`${lines.join('\n')}\n`);
    this.lines = lines.length;
  }

  erase(): void {
    // Erase line by line: clearing the screen from the top would copy each frame into tmux's scrollback.
    for (; this.lines > 0; this.lines--) {
      moveCursor(this.terminal, 0, -1);
      clearLine(this.terminal, 0);
    }
  }
}
