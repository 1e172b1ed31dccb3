/** The links to the main pages, for the header. */
import { text } from '../texts/text.ts';
import { element } from './dom.ts';
import { isOneFile, pageAddress } from './pages.ts';
import type { SheetName } from './sheet.ts';

const NAMES = ['lessons', 'explore', 'sandbox', 'test', 'logs'] as const;

/**
 * Renders the navigation links. `open` shows a page without a reload; if it is absent, the links lead to `index.html`.
 */
export const navigationLinks = (open?: (name: SheetName) => void): HTMLElement => {
  const links = NAMES.filter((name) => name !== 'sandbox' || !isOneFile()).map((name) => {
    const href = pageAddress(
      name === 'sandbox' ? './sandbox.html' : `${open === undefined ? './index.html' : ''}?page=${name}`,
    );
    const made = element('a', { href, 'data-choice': name }, text(`nav.${name}`));
    made.addEventListener('click', (event) => {
      if (name === 'sandbox' || open === undefined || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      open(name);
    });
    return made;
  });
  return element('nav', { id: 'pages', 'aria-label': text('nav.label') }, ...links);
};
