/** Elements of SVG that stay while what they show changes: a click begins and ends on the same one. */

const SPACE = 'http://www.w3.org/2000/svg';

export type Attributes = Readonly<Record<string, string | number>>;

export const svg = <Name extends keyof SVGElementTagNameMap>(
  name: Name,
  attributes: Attributes = {},
  ...children: readonly (SVGElement | string)[]
): SVGElementTagNameMap[Name] => {
  const made = document.createElementNS(SPACE, name);
  set(made, attributes);
  made.append(...children);
  return made;
};

/** Only what is another than before: the browser lays out what is touched. */
export const set = (element: Element, attributes: Attributes): void => {
  for (const [name, value] of Object.entries(attributes)) {
    const said = typeof value === 'number' ? String(Math.round(value * 10) / 10) : value;
    if (element.getAttribute(name) !== said) element.setAttribute(name, said);
  }
};

export const say = (element: Element, text: string): void => {
  if (element.textContent !== text) element.textContent = text;
};

/** One element for each key: made when the key is first seen, taken away when it is not any more. */
export class Keyed<Made extends SVGElement> {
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
