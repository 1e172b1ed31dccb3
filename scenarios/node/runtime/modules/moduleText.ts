/**
 * Wraps a module's source in a function. A run cannot use Node's own ES modules: in `vm` they need a flag, and they are
 * linked asynchronously.
 *
 * An ES module becomes a generator function. The first `next()` hoists the declarations and registers the exports, and
 * the second runs the module's body. Imports are the properties of a `with` scope, so they stay live bindings and no
 * identifier is rewritten.
 *
 * Invariant: wrapping keeps all line and column numbers, except that the first line is shifted by `HEAD_LENGTH`
 * columns. Stacks, source maps and breakpoints therefore need no extra mapping.
 */
import {
  type AnyNode,
  type ExportDefaultDeclaration,
  type Identifier,
  type Literal,
  type Pattern,
  type Program,
  parse,
} from 'acorn';

/** The fixed length of the wrapper code that is prepended to the first line of every module. */
export const HEAD_LENGTH = 160;

/**
 * The identifier that replaces the keyword in `import(…)` and `import.meta`. It is as long as `import`, so column
 * numbers do not change.
 */
const IMPORT = '$mport';
const DEFAULT = '$efault';
/** Frequently used globals that are bound locally, because looking up a global through `with` is slow. */
const INTRINSICS: readonly string[] = ['Math', 'JSON', 'Object', 'Array', 'Number', 'String'];

/** An export of another module. `name` is `null` for its namespace. */
export interface Imported {
  readonly from: string;
  readonly name: string | null;
  readonly line: number;
}

/** An ES module as a function, with what it imports and exports. */
export interface EsText {
  readonly code: string;
  /** Whether the module has a top-level `await`. */
  readonly isAsync: boolean;
  /** The modules that this module imports from, in order, each with the line of its first import. */
  readonly requests: ReadonlyMap<string, number>;
  /** The imported bindings, by local name. */
  readonly imports: ReadonlyMap<string, Imported>;
  /** The re-exported bindings, by exported name. */
  readonly reexports: ReadonlyMap<string, Imported>;
  /** The modules of `export * from`. */
  readonly stars: readonly string[];
}

interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Matches `import(` outside comment lines. Most files do not match, and so need not be parsed. */
const MAY_IMPORT = /^(?![ \t]*(?:\*|\/\/|\/\*\*)).*\bimport\s*\(/m;

/** Wraps CommonJS source in a function. `prefix` holds statements to run first. */
export const commonJsText = (source: string, prefix: string): string => {
  const head = `(function (exports, require, module, __filename, __dirname, ${IMPORT}) {${prefix}`;
  return `${head.padEnd(HEAD_LENGTH)}${MAY_IMPORT.test(source) ? withOwnImport(source) : source}\n})`;
};

const withOwnImport = (source: string): string => {
  try {
    const program = parse(source, { ecmaVersion: 'latest', allowReturnOutsideFunction: true });
    return edited(source, scan(program).edits);
  } catch {
    // Leave unparsable source unchanged; V8 reports the syntax error when it compiles it.
    return source;
  }
};

/** Converts an ES module's source to a function. Throws the parser's `SyntaxError`, which has the line in `loc`. */
export const esText = (source: string, prefix: string): EsText => {
  const program = parse(source, { ecmaVersion: 'latest', sourceType: 'module', locations: true });
  const { edits, isAsync } = scan(program);
  const links = new Links(source, edits);
  for (const statement of program.body) links.read(statement);
  const { requests, imports, reexports, stars, locals } = links;
  const bound = INTRINSICS.filter((name) => !imports.has(name)).join();
  const head = `(function($cope,${IMPORT}){with($cope)return({${bound}})=>${isAsync ? 'async ' : ''}function*(){'use strict';$ink();yield;`;
  const getters = [...locals].map(([name, local]) => `[${JSON.stringify(name)},()=>${local}]`).join();
  const tail = `\n;function $ink(){${IMPORT}.link([${getters}])}}})`;
  const code = `${`${head}${prefix}`.padEnd(HEAD_LENGTH)}${edited(source, edits)}${tail}`;
  return { code, isAsync, requests, imports, reexports, stars };
};

/** Collects the import and export statements of a module, and the edits that remove them. */
class Links {
  readonly requests: Map<string, number> = new Map();
  readonly imports: Map<string, Imported> = new Map();
  readonly reexports: Map<string, Imported> = new Map();
  readonly stars: string[] = [];
  /** Local names by exported name. */
  readonly locals: Map<string, string> = new Map();
  private readonly source: string;
  private readonly edits: Edit[];

  constructor(source: string, edits: Edit[]) {
    this.source = source;
    this.edits = edits;
  }

  read(node: Program['body'][number]): void {
    switch (node.type) {
      case 'ImportDeclaration': {
        const request = this.request(node.source);
        for (const specifier of node.specifiers) {
          const whole = specifier.type === 'ImportDefaultSpecifier' ? 'default' : null;
          this.imports.set(specifier.local.name, {
            ...request,
            name: specifier.type === 'ImportSpecifier' ? nameOf(specifier.imported) : whole,
          });
        }
        return this.replace(node.start, node.end, ';');
      }
      case 'ExportAllDeclaration': {
        const request = this.request(node.source);
        if (node.exported) this.reexports.set(nameOf(node.exported), { ...request, name: null });
        else this.stars.push(request.from);
        return this.replace(node.start, node.end, ';');
      }
      case 'ExportNamedDeclaration': {
        const { declaration } = node;
        const request = node.source ? this.request(node.source) : null;
        for (const { exported, local } of node.specifiers) {
          if (request === null) this.locals.set(nameOf(exported), nameOf(local));
          else this.reexports.set(nameOf(exported), { ...request, name: nameOf(local) });
        }
        if (!declaration) return this.replace(node.start, node.end, ';');
        const declared = declaration.type === 'VariableDeclaration' ? declaration.declarations : [declaration];
        for (const name of declared.flatMap(({ id }) => namesIn(id))) this.locals.set(name, name);
        return this.replace(node.start, declaration.start, ';');
      }
      case 'ExportDefaultDeclaration':
        return this.readDefault(node);
      default:
    }
  }

  private readDefault({ start, end, declaration }: ExportDefaultDeclaration): void {
    const isDeclared = declaration.type === 'FunctionDeclaration' || declaration.type === 'ClassDeclaration';
    const name = isDeclared ? declaration.id?.name : undefined;
    this.locals.set('default', name ?? DEFAULT);
    if (name !== undefined) this.replace(start, declaration.start, ';');
    else if (declaration.type === 'FunctionDeclaration') {
      const keywords = `${declaration.async ? 'async ' : ''}function${declaration.generator ? '*' : ''}`;
      this.replace(start, this.source.indexOf('(', declaration.start), `;${keywords} ${DEFAULT}`);
    } else {
      // The expression may begin with a parenthesis, which is not part of its node.
      this.replace(start, this.source.indexOf('default', start) + 'default'.length, `;let ${DEFAULT}=`);
      if (this.source[end - 1] !== ';') this.edits.push({ start: end, end, text: ';' });
    }
  }

  private request({ value, loc }: Literal): Omit<Imported, 'name'> {
    const request = { from: String(value), line: loc?.start.line ?? 1 };
    if (!this.requests.has(request.from)) this.requests.set(request.from, request.line);
    return request;
  }

  private replace(start: number, end: number, text: string): void {
    const blank = this.source.slice(start, end).replaceAll(/[^\n]/g, ' ');
    this.edits.push({ start, end, text: text + blank.replace(new RegExp(`^ {0,${text.length}}`), '') });
  }
}

const nameOf = (node: Identifier | Literal): string => (node.type === 'Identifier' ? node.name : String(node.value));

const namesIn = (pattern: Pattern | null): readonly string[] => {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern.name];
    case 'ObjectPattern':
      return pattern.properties.flatMap((property) =>
        namesIn(property.type === 'Property' ? property.value : property),
      );
    case 'ArrayPattern':
      return pattern.elements.flatMap(namesIn);
    case 'RestElement':
      return namesIn(pattern.argument);
    case 'AssignmentPattern':
      return namesIn(pattern.left);
    default:
      return [];
  }
};

/** Finds every `import(…)` and `import.meta`, and any `await` outside functions. */
const scan = (program: Program): { readonly edits: Edit[]; readonly isAsync: boolean } => {
  const edits: Edit[] = [];
  let isAsync = false;
  const pending: (readonly [node: AnyNode, isTop: boolean])[] = [[program, true]];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const [node, isTop] = next;
    if (node.type === 'ImportExpression' || (node.type === 'MetaProperty' && node.meta.name === 'import'))
      edits.push({ start: node.start, end: node.start + IMPORT.length, text: IMPORT });
    isAsync ||= isTop && awaits(node);
    const staysTop = isTop && !node.type.includes('Function');
    for (const child of Object.values(node).flat() as readonly (Partial<AnyNode> | null)[])
      if (typeof child?.type === 'string') pending.push([child as AnyNode, staysTop]);
  }
  return { edits, isAsync };
};

const awaits = (node: AnyNode): boolean =>
  node.type === 'AwaitExpression' ||
  (node.type === 'ForOfStatement' && node.await) ||
  (node.type === 'VariableDeclaration' && node.kind === 'await using');

const edited = (source: string, edits: readonly Edit[]): string => {
  let text = '';
  let at = 0;
  for (const edit of edits.toSorted((left, right) => left.start - right.start || left.end - right.end)) {
    text += source.slice(at, edit.start) + edit.text;
    at = edit.end;
  }
  return text + source.slice(at);
};
