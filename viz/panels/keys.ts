/** Keyboard shortcuts. One table drives both the key listener and the help dialog (`?`). */
import { element } from '../ui/dom.ts';
import { type TextKey, text } from '../texts/text.ts';

export interface KeyRow {
  /** Values of `KeyboardEvent.key`. */
  readonly keys: readonly string[];
  /** The keys as displayed in the help dialog. */
  readonly shown: string;
  readonly says: TextKey;
  /** Set if the shortcut also works while a dialog covers the run. */
  readonly isEverywhere?: true;
  /** Handles the shortcut. `key` is the entry of `keys` that was pressed. */
  press(key: string): void;
}

/** Selects the elements that handle keys themselves, in which shortcuts are disabled. */
const OWN_KEYS = 'input, select, textarea, [role=listbox], [role=menu], [contenteditable]';
/** The keys that a focused button handles itself. */
const BUTTON_KEYS: readonly string[] = [' ', 'Enter'];

export const listenForKeys = (rows: readonly KeyRow[]): void => {
  const byKey = new Map(rows.flatMap((row) => row.keys.map((key) => [key, row] as const)));
  document.addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return;
    const { target } = event;
    if (
      target instanceof Element &&
      (target.closest(OWN_KEYS) !== null ||
        (target.closest('button, a, summary') !== null && BUTTON_KEYS.includes(event.key)))
    )
      return;
    const row = byKey.get(event.key);
    const isInDialog = target instanceof Element && target.closest('dialog') !== null;
    if (row === undefined || (isInDialog && row.isEverywhere !== true)) return;
    event.preventDefault();
    row.press(event.key);
  });
};

/** Creates the dialog that lists the shortcuts. A native `dialog` traps the focus and closes on Escape. */
export const keySheet = (rows: readonly KeyRow[]): HTMLDialogElement => {
  const made = element('dialog', { class: 'keys', 'aria-label': text('key.title') });
  const close = element('button', { type: 'button' }, text('tool.close'));
  close.addEventListener('click', () => made.close());
  const entry = (shown: string, says: TextKey): HTMLElement =>
    element('div', {}, element('dt', {}, element('kbd', {}, shown)), element('dd', {}, text(says)));
  made.append(
    element('h2', {}, text('key.title')),
    element(
      'dl',
      {},
      ...rows.map(({ shown, says }) => entry(shown, says)),
      entry('Esc', 'key.escape'),
      entry('Tab', 'key.lanes'),
      entry('↑ ↓ PgUp PgDn', 'key.inList'),
      entry(text('key.pointer'), 'key.pointerSays'),
      entry(text('key.press'), 'key.menu'),
    ),
    close,
  );
  return made;
};
