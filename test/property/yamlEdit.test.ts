/**
 * Checks that a YAML edit sets the requested value, keeps all other values and comments, and changes as few lines as
 * possible, whatever the layout.
 */
import { diffArrays } from 'diff';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { YamlEdit, type YamlPath } from '../../sim/inputs/importers/fix/yamlEdit.ts';

/** Returns a random integer from 0 up to, but not including, `bound`. */
type Pick = (bound: number) => number;

const oneOf = <Item>(pick: Pick, items: readonly Item[]): Item => items[pick(items.length)] as Item;

/** Generates a random YAML document that mixes all layouts. Every word and comment in it is unique. */
class Writer {
  private readonly pick: Pick;
  private count: number = 0;

  constructor(pick: Pick) {
    this.pick = pick;
  }

  document(): string {
    const head = oneOf(this.pick, ['', '---\n', `# ${this.word()}\n\n`]);
    const body = this.pick(8) === 0 ? `${this.flow(0, 3, true)}\n` : this.map(oneOf(this.pick, [0, 0, 2]), 3);
    return head + body + oneOf(this.pick, ['', '\n', `# ${this.word()}\n`]);
  }

  private word(): string {
    return `w${this.count++}`;
  }

  private end(): string {
    return oneOf(this.pick, ['\n', '\n', `   # ${this.word()}\n`, ' \n']);
  }

  private several(make: () => string): string[] {
    return Array.from({ length: 1 + this.pick(3) }, make);
  }

  private gap(column: number): string {
    return oneOf(this.pick, ['', '', '', '\n', `${' '.repeat(column)}# ${this.word()}\n`]);
  }

  private map(column: number, depth: number): string {
    const key = (): string => oneOf(this.pick, [this.word(), this.word(), `"${this.word()}"`]);
    return this.several(
      () => `${this.gap(column)}${' '.repeat(column)}${key()}:${this.value(column, depth, true)}`,
    ).join('');
  }

  private list(column: number, depth: number): string {
    const dash = `${' '.repeat(column)}-${oneOf(this.pick, ['', '', '  '])}`;
    const compact = (): string => ` ${this.map(dash.length + 1, depth - 1).replace(/^(?:\s*#.*)*\s*/, '')}`;
    return this.several(
      () => this.gap(column) + dash + (depth > 0 && this.pick(3) === 0 ? compact() : this.value(column, depth, false)),
    ).join('');
  }

  private value(column: number, depth: number, isInMap: boolean): string {
    const inner = column + 1 + this.pick(4);
    const [pad, a, b, c] = [' '.repeat(inner), this.word(), this.word(), this.word()];
    const space = oneOf(this.pick, [' ', ' ', '   ']);
    switch (this.pick(depth > 0 ? 11 : 6)) {
      case 0:
        return ` |${oneOf(this.pick, ['', '-', '+'])}${this.end()}${pad}${a} 1\n\n${pad}  ${b}  \n${pad}${c}\n`;
      case 1:
        return ` >${oneOf(this.pick, ['', '-'])}${this.end()}${pad}${a} --x\n${pad}${b}\n${pad}${c}\n`;
      case 2: {
        const quote = oneOf(this.pick, ['', '"', "'"]);
        return ` ${quote}${a}\n${pad}${b}\n${pad}${c}${quote}${this.end()}`;
      }
      case 3:
        return isInMap ? this.end() : ` ~${this.end()}`;
      case 4:
      case 5:
        return space + this.flow(inner, 0) + this.end();
      case 6:
        return space + this.flow(inner, depth) + this.end();
      case 7:
      case 8:
        return this.end() + this.list(isInMap && this.pick(2) === 0 ? column : inner, depth - 1);
      default:
        return oneOf(this.pick, ['', '', ` &${a}`]) + this.end() + this.map(inner, depth - 1);
    }
  }

  private flow(column: number, depth: number, isMap: boolean = this.pick(2) === 0): string {
    const word = this.word();
    if (depth === 0) return oneOf(this.pick, [word, `"${word}"`, `'${word}'`, String(this.count), '{}', '[]', 'null']);
    const [open, close] = isMap ? '{}' : '[]';
    const items = this.several(() => (isMap ? `${this.word()}: ` : '') + this.flow(column + 2, this.pick(depth)));
    const space = oneOf(this.pick, ['', ' ', null]);
    if (space !== null) return `${open}${space}${items.join(', ')}${space}${close}`;
    const hasComma = this.pick(2) === 0;
    const lines = items.map(
      (item, index) =>
        `${' '.repeat(column + 2)}${item}${hasComma || index < items.length - 1 ? ',' : ''}${this.end()}`,
    );
    return `${open}\n${lines.join('')}${' '.repeat(column)}${close}`;
  }
}

type Tree = Record<string | number, unknown>;

const isTree = (value: unknown): value is Tree => typeof value === 'object' && value !== null;

const pathsIn = (value: unknown, path: YamlPath = []): readonly YamlPath[] => [
  path,
  ...(isTree(value)
    ? Object.entries(value).flatMap(([key, item]) => pathsIn(item, [...path, Array.isArray(value) ? Number(key) : key]))
    : []),
];

const at = (tree: unknown, path: YamlPath): unknown => path.reduce((value, key) => (value as Tree)[key], tree);

const VALUES: readonly unknown[] = [
  7,
  true,
  'yes',
  '1',
  '',
  '--save ""',
  "it's: #1, [2]",
  '${PASSWORD:?}',
  'a 1\nb 2\n',
  ['x', 'no'],
  { one: { two: [{ three: 3, four: 'a\nb\n' }] } },
];

/**
 * Applies a change to both the YAML text and its parsed model. Returns the number of original lines that may change, or
 * null if the change does not apply at this path.
 */
type Change = (edit: YamlEdit, model: unknown, path: YamlPath, pick: Pick) => number | null;

const put = (edit: YamlEdit, model: unknown, path: YamlPath, value: unknown): void => {
  expect(edit.set(path, value)).toBe(true);
  (at(model, path.slice(0, -1)) as Tree)[path.at(-1) ?? ''] = value;
};

const isLong = (value: unknown): value is string => typeof value === 'string' && value.includes(' ');

const CHANGES: Readonly<Record<string, Change>> = {
  'a new entry or item changes at most the line of a flow collection': (edit, model, path, pick) => {
    const parent = at(model, path);
    if (!isTree(parent)) return null;
    const isFlow = /[[{]/.test(edit.toString());
    put(edit, model, [...path, Array.isArray(parent) ? parent.length : 'added'], oneOf(pick, VALUES));
    return isFlow ? 1 : 0;
  },
  'another value changes the lines of the old one': (edit, model, path, pick) => {
    const old = at(model, path);
    if (isTree(old)) return null;
    put(edit, model, path, oneOf(pick, VALUES));
    return isLong(old) ? 5 : 1;
  },
  'a word of a text changes one line': (edit, model, path, pick) => {
    const old = at(model, path);
    if (!isLong(old)) return null;
    const word = oneOf(pick, old.match(/w\d+/g) ?? []);
    put(edit, model, path, old.replace(new RegExp(`${word}\\b`), `${word} --option 1`));
    return 1;
  },
  'a removed scalar takes only its line': (edit, model, path) => {
    const [old, parent] = [at(model, path), at(model, path.slice(0, -1))];
    if (isTree(old) || isLong(old)) return null;
    expect(edit.remove(path)).toBe(true);
    if (Array.isArray(parent)) parent.splice(Number(path.at(-1)), 1);
    else Reflect.deleteProperty(parent as Tree, path.at(-1) ?? '');
    // A neighbouring line may also change: it may take over the list dash, or lose a comma.
    return 2;
  },
};

const commentsIn = (text: string): readonly string[] => text.match(/# w\d+/g) ?? [];

test.each(Object.entries(CHANGES))('in a YAML edit, %s', async (name, change) => {
  let made = 0;
  await fc.assert(
    fc.property(fc.iterator(fc.noBias(fc.nat()), { minLength: Infinity }), (numbers) => {
      const pick: Pick = (bound) => (numbers.next().value as number) % bound;
      const text = new Writer(pick).document();
      const model: unknown = parse(text);
      const edit = YamlEdit.of(text);
      const path = oneOf(pick, pathsIn(model));
      const shown = (): string => `${path.join('.')} in\n${text}\n=>\n${edit.toString()}`;
      const changedMax = change(edit, model, path, pick);
      if (changedMax === null) return;
      made++;
      const after = edit.toString();
      for (const version of ['1.1', '1.2'] as const) expect(parse(after, { version }), shown()).toEqual(model);
      const removed = diffArrays(text.split('\n'), after.split('\n')).flatMap((part) =>
        part.removed ? part.value.filter((line) => line !== '' || !name.includes('removed')) : [],
      );
      expect(removed.length, shown()).toBeLessThanOrEqual(changedMax);
      const lost = commentsIn(text).filter((comment) => !commentsIn(after).includes(comment));
      expect(lost.length, shown()).toBeLessThanOrEqual(name.includes('removed') ? 1 : 0);
    }),
    { numRuns: 300 },
  );
  expect(made).toBeGreaterThan(30);
});
