/** SVG helpers that update elements in place, so that a click starts and ends on the same element during playback. */

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

export type Attributes = Readonly<Record<string, string | number>>;

export const svg = <Name extends keyof SVGElementTagNameMap>(
  name: Name,
  attributes: Attributes = {},
  ...children: readonly (SVGElement | string)[]
): SVGElementTagNameMap[Name] => {
  const made = document.createElementNS(SVG_NAMESPACE, name);
  set(made, attributes);
  made.append(...children);
  return made;
};

/** Sets only the attributes that have changed, since the browser lays out every element that is modified. */
export const set = (element: Element, attributes: Attributes): void => {
  for (const [name, value] of Object.entries(attributes)) {
    const said = typeof value === 'number' ? String(Math.round(value * 10) / 10) : value;
    if (element.getAttribute(name) !== said) element.setAttribute(name, said);
  }
};

export const setText = (element: Element, text: string): void => {
  if (element.textContent !== text) element.textContent = text;
};

/** Keeps one SVG element per key. An element is created when its key appears, and removed when the key disappears. */
export class KeyedElements<Made extends SVGElement> {
  private readonly parent: SVGElement;
  private readonly make: (key: string) => Made;
  private readonly made: Map<string, Made> = new Map();

  constructor(parent: SVGElement, make: (key: string) => Made) {
    this.parent = parent;
    this.make = make;
  }

  sync<Item>(items: readonly Item[], keyOf: (item: Item) => string, update: (element: Made, item: Item) => void): void {
    const seen = new Set<string>();
    for (const item of items) {
      const key = keyOf(item);
      seen.add(key);
      let element = this.made.get(key);
      if (element === undefined) {
        element = this.make(key);
        this.made.set(key, element);
        this.parent.append(element);
      }
      update(element, item);
    }
    for (const [key, element] of this.made) {
      if (seen.has(key)) continue;
      element.remove();
      this.made.delete(key);
    }
  }
}
