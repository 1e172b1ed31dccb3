/** Makes a list of buttons one stop of the Tab key. The arrow keys, Home and End move within it. */

const MOVES: Readonly<Record<string, (index: number, count: number) => number>> = {
  ArrowDown: (index) => index + 1,
  ArrowUp: (index) => index - 1,
  Home: () => 0,
  End: (_, count) => count - 1,
};

/** `first` is the button that gets the focus at first. Call it once for each list, after it is filled. */
export const oneTabStop = <List extends HTMLElement>(list: List, first?: Element | null): List => {
  const buttons = (): readonly HTMLButtonElement[] => [...list.querySelectorAll('button')];
  const choose = (chosen: unknown): void => {
    for (const button of buttons()) button.tabIndex = button === chosen ? 0 : -1;
  };
  choose(first ?? buttons()[0]);
  list.addEventListener('focusin', ({ target }) => choose(target));
  list.addEventListener('keydown', (event) => {
    const all = buttons();
    const index = MOVES[event.key]?.(all.indexOf(event.target as HTMLButtonElement), all.length);
    if (index === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    // Skip the buttons that are hidden.
    const step = event.key === 'ArrowUp' || event.key === 'End' ? -1 : 1;
    let next = index;
    while (all[next]?.offsetParent === null) next += step;
    all[next]?.focus();
  });
  return list;
};
