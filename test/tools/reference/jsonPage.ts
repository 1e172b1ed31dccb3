/** Generates `docs/reference/json.md` from the documents in `JsonDocuments` and every type that they contain. */
import { type Declaration, Module } from './declarations.ts';
import { code, link, page, pageHead, prose, table } from './markdown.ts';
import { type Field, type TypeShape, definitionOf, fieldsOf } from './typeShapes.ts';

/** Returns the fields of `JsonDocuments`: one per document, named after the command that prints it. */
export const jsonDocuments = (): readonly Field[] => {
  const declaration = new Module('scenarios/cli/documents/jsonDocuments.ts').find('JsonDocuments');
  return declaration === undefined ? [] : fieldsOf(definitionOf(declaration));
};

const HEAD: readonly string[] = ['field', 'type', 'description'];

const partsOf = (shape: TypeShape): readonly TypeShape[] =>
  'parts' in shape ? shape.parts : 'of' in shape ? [shape.of] : [];

/** Returns whether a declaration is an alias of a plain type such as `string`. The page inlines such aliases. */
const isPlain = (declaration: Declaration): boolean => definitionOf(declaration).kind === 'text';

class JsonPageWriter {
  /** The heading of each type that has been mentioned. Iteration also visits those that are added meanwhile. */
  readonly headings: Map<Declaration, string> = new Map();

  /** Renders a type's description and the tables of its fields. */
  body(shape: TypeShape): readonly string[] {
    const objects = shape.kind === 'union' ? shape.parts.filter(({ kind }) => kind === 'object') : [];
    if (objects.length < 2)
      return [shape.kind === 'object' ? '' : `Type: ${this.text(shape)}`, table(HEAD, this.rows(shape, ''))];
    const others = partsOf(shape).filter((one) => !objects.includes(one));
    const variants = objects.map((one) => this.rows(one, ''));
    const isCommon = (row: readonly string[]): boolean =>
      variants.every((rows) => rows.some((other) => other.join() === row.join()));
    const common = variants[0]?.filter(isCommon) ?? [];
    return [
      table(HEAD, common),
      `${common.length === 0 ? 'One' : 'And one'} of${others.map((one) => ` ${this.text(one)} or`).join('')}:`,
      ...variants.map((rows) =>
        table(
          HEAD,
          rows.filter((row) => !isCommon(row)),
        ),
      ),
    ];
  }

  private heading(declaration: Declaration): string {
    const { name, module } = declaration;
    const isTaken = [...this.headings.values()].includes(`type ${name}`);
    const heading =
      this.headings.get(declaration) ?? `type ${name}${isTaken ? ` (${module.path.split('/').at(-2) ?? ''})` : ''}`;
    this.headings.set(declaration, heading);
    return heading;
  }

  private text(shape: TypeShape): string {
    switch (shape.kind) {
      case 'text':
        return /^\w+$/.test(shape.text) ? shape.text : code(shape.text.replaceAll("'", '"'));
      case 'named':
        return isPlain(shape.declaration)
          ? this.text(definitionOf(shape.declaration))
          : [
              link(shape.declaration.name, this.heading(shape.declaration)),
              ...shape.typeArguments.map((one) => this.text(one)),
            ].join(' of ');
      case 'list':
      case 'record': {
        const inner = this.text(shape.of);
        return `${shape.kind === 'list' ? 'array' : 'map'} of ${shape.of.kind === 'union' ? `(${inner})` : inner}`;
      }
      case 'tuple':
        return `\\[${shape.parts.map((part) => this.text(part)).join(', ')}\\]`;
      case 'union':
        return [...new Set(shape.parts.map((part) => this.text(part)))].join(' or ');
      case 'object':
        return 'object';
    }
  }

  /** Returns a table row per field. The fields of anonymous objects follow their parent field, with dotted paths. */
  private rows(shape: TypeShape, path: string): readonly (readonly string[])[] {
    if (shape.kind !== 'object') {
      const step = { list: '[]', tuple: '[]', record: '.*', union: '', text: '', named: '' }[shape.kind];
      const rows = partsOf(shape).flatMap((part) => this.rows(part, path + step));
      return [...new Map(rows.map((row) => [row.join(), row])).values()];
    }
    return shape.fields.flatMap(({ name, isOptional, comment, shape: inner }) => {
      const full = path === '' ? name : `${path}.${name}`;
      return [[code(`${full}${isOptional ? '?' : ''}`), this.text(inner()), comment], ...this.rows(inner(), full)];
    });
  }
}

export const jsonPage = (): string => {
  const writer = new JsonPageWriter();
  const documents = jsonDocuments();
  // A type that is a whole document is described in that document's section, not under "Types".
  const shapes = documents.map(({ name, comment, shape: lazy }) => {
    const shape = lazy();
    if (shape.kind === 'named') writer.headings.set(shape.declaration, name);
    return { name, comment, shape: shape.kind === 'named' ? definitionOf(shape.declaration) : shape };
  });
  const sections = shapes.flatMap(({ name, comment, shape }) => [`### ${name}`, prose(comment), ...writer.body(shape)]);
  const types: string[] = [];
  for (const [declaration, heading] of writer.headings) {
    if (heading.startsWith('type '))
      types.push(`### ${heading}`, prose(declaration.comment), ...writer.body(definitionOf(declaration)));
  }
  return page([
    ...pageHead('JSON formats', 'the TypeScript types'),
    '`--json` prints one document and nothing else to standard output; `up` prints one per line. The documented fields are stable, and others may appear. ' +
      'With several scenarios, `run`, `explore`, `merge` and `compare` print an array of documents. The output is the same in every language.',
    '`lostShare` and `outageMs` count only within the run: gate on `outcome` ([outcomes.md](../concepts/outcomes.md)), or use `--require`.',
    'A field marked `?` may be absent. A map is an object whose keys are data, such as node names; `*` stands for any key. Fields ending in `Ms` are in milliseconds. In "Measurement of DataLoss", `DataLoss` is the type of `value`.',
    '## Documents',
    documents.map(({ name }) => link(name, name)).join(' · '),
    ...sections,
    '## Types',
    ...types,
  ]);
};
