/** Lets the user drag a line across the whiteboard, by mouse or touch, to partition its nodes into two sides. */
import type { BoardPoint } from '../board/boardLayout.ts';
import { set, svg } from '../ui/svg.ts';

/** The minimum length of a drag, in pixels. Anything shorter is a click. */
const LENGTH_MIN = 30;

/** Returns the node names on each side of the infinite line through two points. */
const sidesOf = (room: HTMLElement, from: BoardPoint, to: BoardPoint): readonly (readonly string[])[] => {
  const sides: [string[], string[]] = [[], []];
  for (const item of room.querySelectorAll<SVGGraphicsElement>('[data-name]')) {
    const { e: x = 0, f: y = 0 } = item.getScreenCTM() ?? {};
    const isLeft = (to.x - from.x) * (y - from.y) > (to.y - from.y) * (x - from.x);
    sides[isLeft ? 0 : 1].push(item.dataset['name'] ?? '');
  }
  return sides;
};

/** Listens for partition drags. `cut` receives the names on the smaller side, which may be empty. */
export const listenForCuts = (room: HTMLElement, cut: (side: readonly string[]) => void): void => {
  const line = svg('line');
  const overlay = svg('svg', { class: 'cutting', 'aria-hidden': 'true' }, line);
  let from: BoardPoint | null = null;
  const isLong = ({ clientX, clientY }: PointerEvent): boolean =>
    from !== null && Math.hypot(clientX - from.x, clientY - from.y) >= LENGTH_MIN;
  const end = (): void => {
    from = null;
    overlay.remove();
  };
  room.addEventListener('pointerdown', ({ clientX: x, clientY: y, button, isPrimary }) => {
    from = button === 0 && isPrimary ? { x, y } : null;
  });
  addEventListener('pointermove', (event) => {
    if (from === null || !isLong(event)) return overlay.remove();
    // Capture the pointer, so that ending the drag over a node does not count as a click on that node.
    room.setPointerCapture(event.pointerId);
    const { left, top, width, height } = room.getBoundingClientRect();
    const [dx, dy] = [event.clientX - from.x, event.clientY - from.y];
    const reach = (width + height) / Math.hypot(dx, dy);
    const [x, y] = [from.x - left, from.y - top];
    set(line, { x1: x - dx * reach, y1: y - dy * reach, x2: x + dx * reach, y2: y + dy * reach });
    room.append(overlay);
  });
  addEventListener('pointerup', (event) => {
    const sides = from !== null && isLong(event) ? sidesOf(room, from, { x: event.clientX, y: event.clientY }) : [];
    end();
    const [smaller] = sides.toSorted((one, other) => one.length - other.length);
    if (smaller !== undefined) cut(smaller);
  });
  // Prevent scrolling: a fast swipe would start a fling, and the next tap would only stop it.
  room.addEventListener('touchmove', (event) => void (overlay.isConnected && event.preventDefault()), {
    passive: false,
  });
  addEventListener('pointercancel', end);
  addEventListener('keydown', ({ key }) => void (key === 'Escape' && end()));
};
