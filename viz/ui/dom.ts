/** DOM helpers for the web UI. Text is always inserted as text, never as HTML. */

export type Child = string | Node;

export const element = <Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  attributes: Readonly<Record<string, string>> = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[Name] => {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  made.append(...children);
  return made;
};

export const button = (text: string, label: string, pressed: () => void): HTMLButtonElement => {
  const made = element('button', { type: 'button', title: label, 'aria-label': label }, text);
  made.addEventListener('click', pressed);
  return made;
};

/** A button that looks like a link. */
export const linkButton = (text: string, pressed: () => void): HTMLButtonElement => {
  const made = element('button', { type: 'button', class: 'link' }, text);
  made.addEventListener('click', pressed);
  return made;
};

/** Returns the element with this ID. Throws if it is missing or has another type. */
export const find = <Kind extends HTMLElement>(id: string, kind: new () => Kind): Kind => {
  const found = document.getElementById(id);
  if (!(found instanceof kind)) throw new Error(`element not found: ${id}`);
  return found;
};
