/** Lets a presentation remote, or the same keys on a keyboard, step through a lesson. */

const STEPS: Readonly<Record<string, 1 | -1>> = { PageDown: 1, ArrowRight: 1, n: 1, PageUp: -1, ArrowLeft: -1, p: -1 };

/**
 * Selects the elements that handle these keys themselves. Radio buttons are excluded, since up and down still choose an
 * answer.
 */
const OWN_KEYS = 'input:not([type=radio]), select, textarea, [role=listbox], [role=menu], dialog';
const OWN_ARROWS = '[role=tablist], .stage';

/** Listens for the remote's keys, with precedence over the web UI's other shortcuts. */
export const listenToRemote = (step: (by: 1 | -1) => void): void => {
  const listener = (event: KeyboardEvent): void => {
    const { key, target } = event;
    const by = STEPS[key];
    if (by === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    const owners = key.startsWith('Arrow') ? `${OWN_KEYS}, ${OWN_ARROWS}` : OWN_KEYS;
    if (target instanceof Element && target.closest(owners) !== null) return;
    event.preventDefault();
    step(by);
  };
  document.addEventListener('keydown', listener, { capture: true });
};

/** Returns the value of the answer selected under `root`, or null if none is selected. */
export const selectedAnswer = (root: HTMLElement): string | null =>
  root.querySelector<HTMLInputElement>('.prediction input:checked')?.value ?? null;
