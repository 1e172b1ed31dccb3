/**
 * Turns the wheel, drags and pinches into zooming and panning. Horizontal positions are fractions of the element's
 * width.
 */

export interface GestureListener {
  /** Zooms around a horizontal position. A factor below 1 zooms in. */
  zoom(factor: number, around: number): void;
  pan(by: number, downPixels: number): void;
  click(event: MouseEvent): void;
  hover(event: MouseEvent | null): void;
  menu(event: MouseEvent): void;
}

/** The zoom factor for one notch of a mouse wheel. A touchpad sends smaller steps. */
const ZOOM_STEP = 1.25;
const NOTCH_PIXELS = 40;
const DRAG_PIXELS_MIN = 4;

const shareAt = (target: Element, clientX: number): number => {
  const { left, width } = target.getBoundingClientRect();
  return (clientX - left) / width;
};

export const listenForGestures = (target: HTMLElement, listener: GestureListener): void => {
  const shareOf = (pixels: number): number => pixels / target.getBoundingClientRect().width;
  const wheel = (event: WheelEvent): void => {
    event.preventDefault();
    const { deltaX, deltaY, shiftKey, clientX } = event;
    if (shiftKey || Math.abs(deltaX) > Math.abs(deltaY)) listener.pan(shareOf(deltaX + deltaY), 0);
    else listener.zoom(ZOOM_STEP ** Math.max(-1, Math.min(1, deltaY / NOTCH_PIXELS)), shareAt(target, clientX));
  };
  target.addEventListener('wheel', wheel, { passive: false });
  const fingers = new Map<number, PointerEvent>();
  let hasMoved = false;
  target.addEventListener('pointerdown', (event) => {
    if (event.button !== 0) return;
    fingers.set(event.pointerId, event);
    target.setPointerCapture(event.pointerId);
    hasMoved = fingers.size > 1;
  });
  target.addEventListener('pointermove', (event) => {
    const before = fingers.get(event.pointerId);
    listener.hover(before === undefined ? event : null);
    if (before === undefined) return;
    const [left, up] = [before.clientX - event.clientX, before.clientY - event.clientY];
    hasMoved ||= Math.hypot(left, up) >= DRAG_PIXELS_MIN;
    if (!hasMoved) return;
    fingers.set(event.pointerId, event);
    const other = [...fingers.values()].find((finger) => finger !== event);
    if (other === undefined) return listener.pan(shareOf(left), up);
    const distance = ({ clientX, clientY }: PointerEvent): number =>
      Math.max(1, Math.hypot(clientX - other.clientX, clientY - other.clientY));
    listener.zoom(distance(before) / distance(event), shareAt(target, other.clientX));
  });
  target.addEventListener('pointerup', (event) => {
    if (fingers.delete(event.pointerId) && !hasMoved) listener.click(event);
  });
  target.addEventListener('pointercancel', ({ pointerId }) => fingers.delete(pointerId));
  target.addEventListener('pointerleave', () => listener.hover(null));
  target.addEventListener('contextmenu', (event) => {
    event.preventDefault();
    listener.menu(event);
  });
};

/** Calls `moved` for a press, and for each move until the release. */
export const listenForScrubbing = (target: HTMLElement, moved: (share: number) => void): void => {
  const move = ({ buttons, clientX }: PointerEvent): void => {
    if ((buttons & 1) === 1) moved(Math.max(0, Math.min(1, shareAt(target, clientX))));
  };
  target.addEventListener('pointerdown', (event) => {
    target.setPointerCapture(event.pointerId);
    move(event);
  });
  target.addEventListener('pointermove', move);
};
