/** Finds text that overlaps other text, is cut off or is too small, in a page as the browser has laid it out. */
import type { Page } from 'playwright-core';

/** The viewport sizes of a desktop, a laptop or projector, and a phone. */
export const VIEWPORTS: readonly { readonly width: number; readonly height: number }[] = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
  { width: 375, height: 812 },
];

/**
 * The source of the browser function that finds label problems. Text is clipped if the window or a non-scrollable
 * ancestor cuts it. An ellipsis or a line clamp is allowed only if a `title` has the whole text. If a modal dialog is
 * open, only the dialog is examined.
 */
const FIND = `(selector) => {
  const SLACK = 1.5;
  const SIZE_MIN = 12;
  const root = document.querySelector('dialog:modal') ?? document.querySelector(selector);
  const problems = new Set();
  const seen = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const words = node.data.trim();
    const parent = node.parentElement;
    if (words === '' || parent.closest('title, option, textarea, style, script, .unseen') !== null) continue;
    if (!parent.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    const scale = parent instanceof SVGElement ? parent.getScreenCTM().a : 1;
    if (parseFloat(getComputedStyle(parent).fontSize) * scale < SIZE_MIN - 0.01) problems.add('small: ' + words);
    const range = document.createRange();
    range.selectNodeContents(node);
    const lines = parent instanceof SVGElement ? [parent.getBoundingClientRect()] : [...range.getClientRects()];
    for (const line of lines) {
      if (line.width === 0) continue;
      // The glyphs take less than the height of their line.
      const box = { left: line.left, right: line.right, top: line.top + line.height * 0.2, bottom: line.bottom - line.height * 0.2 };
      const scrolls = { x: false, y: false };
      const cut = (edge, axis, isAllowed) => {
        const [low, high] = axis === 'x' ? ['left', 'right'] : ['top', 'bottom'];
        const isCut = box[low] < edge[low] - SLACK || box[high] > edge[high] + SLACK;
        if (isCut && !isAllowed && !scrolls[axis]) problems.add('clipped: ' + words);
        box[low] = Math.max(box[low], edge[low]);
        box[high] = Math.min(box[high], edge[high]);
      };
      for (let outer = parent; outer !== null; outer = outer.parentElement) {
        if (outer instanceof SVGElement && !(outer instanceof SVGSVGElement)) continue;
        const style = getComputedStyle(outer);
        const isShortened = (style.textOverflow === 'ellipsis' || style.webkitLineClamp !== 'none') && outer.closest('[title]') !== null;
        for (const [axis, overflow] of [['x', style.overflowX], ['y', style.overflowY]]) {
          if (overflow === 'visible' || style.display === 'contents') continue;
          // Scrolling sideways is for tables and code alone.
          if ((overflow === 'auto' || overflow === 'scroll') && (axis === 'y' || parent.closest('table, pre, code') !== null)) scrolls[axis] = true;
          cut(outer.getBoundingClientRect(), axis, isShortened);
        }
        if (style.position === 'fixed') break;
      }
      for (const axis of ['x', 'y']) cut({ left: 0, top: 0, right: innerWidth, bottom: innerHeight }, axis, false);
      if (box.right <= box.left || box.bottom <= box.top) continue;
      // Text that has scrolled under a pinned bar is hidden by it.
      const cover = document.elementFromPoint((box.left + box.right) / 2, (box.top + box.bottom) / 2);
      const pinned = (element) => element === null ? null : getComputedStyle(element).position === 'sticky' ? element : pinned(element.parentElement);
      seen.push({ node, words, box, bar: pinned(parent), isCovered: pinned(cover) !== null && pinned(cover) !== pinned(parent) });
    }
  }
  const shown = seen.filter(({ isCovered }) => !isCovered);
  shown.forEach((one, index) => {
    for (const other of shown.slice(index + 1)) {
      const wide = Math.min(one.box.right, other.box.right) - Math.max(one.box.left, other.box.left);
      const high = Math.min(one.box.bottom, other.box.bottom) - Math.max(one.box.top, other.box.top);
      if (one.node !== other.node && one.bar === other.bar && wide > SLACK && high > SLACK) problems.add('overlap: ' + one.words + ' | ' + other.words);
    }
  });
  // On the whiteboard, the text of a card stays inside it, and no other text covers it.
  for (const body of root.querySelectorAll('.board:not(.icon) .body')) {
    const card = body.getBoundingClientRect();
    for (const { node, words, box } of shown) {
      if (node.parentElement.closest('.board') !== body.closest('.board')) continue;
      const wide = Math.min(card.right, box.right) - Math.max(card.left, box.left);
      const high = Math.min(card.bottom, box.bottom) - Math.max(card.top, box.top);
      const isInside = wide > box.right - box.left - SLACK && high > box.bottom - box.top - SLACK;
      if (body.parentElement.contains(node) ? !isInside : wide > SLACK && high > SLACK)
        problems.add('at the edge of ' + body.parentElement.dataset.name + ': ' + words);
    }
  }
  // No label may pass by being absent, and no card by being out of view.
  for (const card of root.querySelectorAll('#whiteboard .server')) {
    if (!card.checkVisibility()) continue;
    const rows = [...card.querySelectorAll('.name, .role')];
    if (!rows.every((row) => seen.some(({ node }) => node.parentElement === row) && /[^…]/.test(row.textContent)))
      problems.add('no name or role in view: ' + card.dataset.name);
  }
  return [...problems];
}`;

/** Returns one line for each label inside `selector` that overlaps another, is clipped or is too small. */
export const labelProblems = (page: Page, selector: string = 'body'): Promise<readonly string[]> =>
  page.evaluate<string[]>(`(${FIND})(${JSON.stringify(selector)})`);

const FRAME_WAIT_MS = 10_000;

/**
 * Waits for two animation frames, with a timer because `evaluate` has no timeout. If they do not come, a screenshot
 * forces a frame, or fails if the browser cannot render.
 */
const awaitFrames = async (page: Page): Promise<void> => {
  const hasDrawn = await page.evaluate<boolean>(`new Promise((done) => {
    requestAnimationFrame(() => requestAnimationFrame(() => done(true)));
    setTimeout(done, ${FRAME_WAIT_MS}, false);
  })`);
  if (!hasDrawn) await page.screenshot();
};

/** Runs `labelProblems` at each of `VIEWPORTS`, and prefixes each line with the size. Restores the original size. */
export const labelProblemsAtAllSizes = async (page: Page, selector: string = 'body'): Promise<readonly string[]> => {
  const before = page.viewportSize();
  const found: string[] = [];
  for (const size of VIEWPORTS) {
    await page.setViewportSize(size);
    // Pictures are redrawn in the frame after a resize.
    await awaitFrames(page);
    found.push(...(await labelProblems(page, selector)).map((problem) => `${size.width}×${size.height} ${problem}`));
  }
  if (before !== null) await page.setViewportSize(before);
  await awaitFrames(page);
  return found;
};
