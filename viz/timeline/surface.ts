/**
 * The DOM elements of the timeline. Shapes are drawn on a canvas, but labels are real text, so that search and screen
 * readers can find them.
 */
import { element } from '../ui/dom.ts';
import { LABEL_FONT } from './drawing.ts';
import type { Layout } from './layout.ts';
import { paint } from './paint.ts';
import type { Picture } from './picture.ts';
import { type TimelineScene, isKnown, xOf } from './scene.ts';

export const AXIS_HEIGHT = 30;
const WIDTHS_MAX = 10_000;

interface TextElement {
  readonly text: string;
  readonly kind: string;
  readonly style: string;
}

export class Surface {
  readonly axis: HTMLElement = element('div', { class: 'axis', 'aria-hidden': 'true' });
  readonly names: HTMLElement = element('div', { class: 'names' });
  readonly stage: HTMLElement = element('div', { class: 'stage', tabindex: '0', role: 'application' });
  private readonly canvas = element('canvas');
  private readonly labels = element('div', { class: 'labels' });
  private readonly playhead = element('div', { class: 'playhead' });
  private readonly hint = element('div', { class: 'hint', hidden: '' });
  private readonly pen = element('canvas').getContext('2d');
  private readonly widths: Map<string, number> = new Map();

  constructor(root: HTMLElement) {
    this.stage.append(this.canvas, this.playhead, this.labels);
    root.replaceChildren(element('div', { class: 'corner' }), this.axis, this.names, this.stage);
    document.body.append(this.hint);
    if (this.pen !== null) this.pen.font = LABEL_FONT;
  }

  readonly measure = (text: string): number => {
    if (this.widths.size > WIDTHS_MAX) this.widths.clear();
    const width = this.widths.get(text) ?? this.pen?.measureText(text).width ?? 0;
    this.widths.set(text, width);
    return width;
  };

  /** Renders the row labels. A node's label is a button whose `title` is the node's name. */
  showRows({ rows, height: total }: Layout): void {
    this.stage.style.height = `${total}px`;
    const names = rows.map(({ kind, name, nodes: [node], height }, index) => {
      const old = this.names.children[index] as HTMLElement | undefined;
      const attributes = { class: node === undefined ? kind : 'lane', title: node ?? name };
      const isSame = old?.textContent === name && old.className === attributes.class;
      const made = isSame ? old : element(node === undefined ? 'div' : 'button', attributes, name);
      made.style.height = made.style.lineHeight = `${height}px`;
      return made;
    });
    // Replace the elements only if needed, since a replaced button loses focus.
    if (names.length !== this.names.children.length || names.some((made) => !made.isConnected))
      this.names.replaceChildren(...names);
  }

  show(scene: TimelineScene, { shapes, labels, ticks }: Picture): void {
    paint(this.canvas, scene, shapes);
    fill(
      this.labels,
      labels.map(({ text, kind = '', x, y, width, colour, ground = 'none' }) => ({
        text,
        kind,
        style: `left:${x}px;top:${y}px;width:${width}px;color:${colour};background:${ground}`,
      })),
    );
    const moments = scene.run.board.story
      .filter(({ at, code }) => isKnown(scene, at) && (scene.coveredFrom === null || !code.startsWith('doomed')))
      .map(({ at, tone }) => ({ text: '', kind: `dot ${tone}`, style: `left:${Math.round(xOf(scene, at))}px` }));
    fill(this.axis, [
      ...(scene.evidence === null ? moments : []),
      ...ticks.map(({ text, left, width }) => ({ text, kind: 'time', style: `left:${left}px;width:${width}px` })),
    ]);
  }

  showPlayhead(x: number): void {
    this.playhead.style.transform = `translateX(${Math.round(x)}px)`;
  }

  showHint(text: string, pointer: MouseEvent | null): void {
    const { hint } = this;
    hint.hidden = text === '';
    if (hint.hidden || pointer === null) return;
    hint.textContent = text;
    hint.style.left = `${Math.max(0, Math.min(pointer.clientX + 12, innerWidth - hint.offsetWidth))}px`;
    hint.style.top = `${Math.min(pointer.clientY + 16, innerHeight - hint.offsetHeight)}px`;
  }
}

/** Renders labels into `parent`, reusing its elements, since most labels only move between frames. */
const fill = (parent: HTMLElement, notes: readonly TextElement[]): void => {
  while (parent.children.length > notes.length) parent.lastElementChild?.remove();
  notes.forEach(({ text, kind, style }, index) => {
    const made = parent.children[index] ?? parent.appendChild(element('span'));
    if (made.textContent !== text) made.textContent = text;
    if (made.className !== kind) made.className = kind;
    if (made.getAttribute('style') !== style) made.setAttribute('style', style);
  });
};
