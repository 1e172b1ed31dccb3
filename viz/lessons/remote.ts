/** A presentation remote, or the same keys on a keyboard, steps through a lesson. */

const STEPS: Readonly<Record<string, 1 | -1>> = { PageDown: 1, ArrowRight: 1, n: 1, PageUp: -1, ArrowLeft: -1, p: -1 };

/** These use the keys themselves. The answers of a question do not: the up and down arrows choose among them. */
const OWN_KEYS = 'input:not([type=radio]), select, textarea, [role=listbox], [role=menu], dialog';
const OWN_ARROWS = '[role=tablist], .stage';

/** Takes precedence over the page's other shortcuts. */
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

/** The value of the answer that is selected under `root`; null: none is. */
export const selectedAnswer = (root: HTMLElement): string | null =>
  root.querySelector<HTMLInputElement>('.prediction input:checked')?.value ?? null;
