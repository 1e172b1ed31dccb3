/**
 * Reads the declarations and doc comments of source files. Each file is first reduced to its declarations, as for
 * `dist/types`, so signatures have no bodies.
 */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { isolatedDeclarationSync } from 'rolldown/experimental';
import { type ESTree, type ParseResult, parseSync } from 'rolldown/utils';
import { packageRoot } from '../../../engine/node/packageRoot.ts';

type Declared =
  | ESTree.VariableDeclarator
  | ESTree.Function
  | ESTree.Class
  | ESTree.TSInterfaceDeclaration
  | ESTree.TSTypeAliasDeclaration;

export interface Declaration {
  readonly name: string;
  readonly module: Module;
  readonly node: Declared;
  /** The doc comment, or an empty string if there is none. */
  readonly comment: string;
  /** The other overload signatures, if this is a function. */
  readonly overloads: Declaration[];
}

export interface Export {
  readonly name: string;
  readonly declaration: Declaration;
  /** Whether the export exists at run time, unlike a type. */
  readonly isValue: boolean;
}

/** A reference to a name in the module `from`, or in the current module if `from` is undefined. */
interface Reference {
  readonly from: string | undefined;
  readonly name: string;
  readonly isType: boolean;
}

export const nameOf = (node: ESTree.Node): string => {
  if (node.type === 'Identifier') return node.name;
  return node.type === 'Literal' ? String(node.value) : '';
};

const declaredBy = (node: ESTree.Node | null): readonly Declared[] => {
  switch (node?.type) {
    case 'VariableDeclaration':
      return node.declarations;
    case 'TSDeclareFunction':
    case 'ClassDeclaration':
    case 'TSInterfaceDeclaration':
    case 'TSTypeAliasDeclaration':
      return [node];
    default:
      return [];
  }
};

export class Module {
  /** The file's path, relative to the package root. */
  readonly path: string;
  private readonly loaded: Map<string, Module>;
  private readonly text: string;
  private readonly comments: ParseResult['comments'];
  private readonly declared: Map<string, Declaration> = new Map();
  private readonly imported: Map<string, Reference> = new Map();
  private readonly exported: Map<string, Reference> = new Map();
  private readonly exportsAllOf: string[] = [];

  /** Parses the file. `loaded` is a shared cache of parsed modules, by path. */
  constructor(path: string, loaded: Map<string, Module> = new Map()) {
    this.path = path;
    this.loaded = loaded.set(path, this);
    // Remove the file header, so that it is not taken for the doc comment of the first declaration.
    const source = readFileSync(join(packageRoot(), path), 'utf8').replace(/^\/\*\*.*?\*\//s, '');
    this.text = isolatedDeclarationSync(path, source).code;
    const { program, comments } = parseSync('module.d.ts', this.text);
    this.comments = comments;
    for (const statement of program.body) this.read(statement);
  }

  /** Returns the module at a path relative to the package root, and parses it if necessary. */
  module(path: string): Module {
    return this.loaded.get(path) ?? new Module(path, this.loaded);
  }

  /** The declaration that a name refers to in this module; undefined for globals and for names from packages. */
  find(name: string): Declaration | undefined {
    const reference = this.imported.get(name);
    return this.declared.get(name) ?? (reference && this.follow(reference));
  }

  /** Returns the module's exports. Named exports take precedence over those from `export *`. */
  exports(): readonly Export[] {
    const named = [...this.exported].flatMap(([name, reference]) => {
      const declaration = this.follow(reference);
      if (declaration === undefined) return [];
      const isType = reference.isType || /^TS(?:Interface|TypeAlias)/.test(declaration.node.type);
      return [{ name, declaration, isValue: !isType }];
    });
    const all = [...named, ...this.exportsAllOf.flatMap((from) => this.at(from)?.exports() ?? [])];
    return all.filter(({ name }, index) => all.findIndex((other) => other.name === name) === index);
  }

  /** The source text of a node, on one line and without comments. */
  textOf({ start, end }: ESTree.Span): string {
    return this.text
      .slice(start, end)
      .replace(/\/\*\*.*?\*\//gs, '')
      .replace(/\s+/g, ' ')
      .replace(/"([^"']*)"/g, "'$1'")
      .replace(/;( }|$)/g, '$1');
  }

  /** The doc comment directly before a node, or an empty string. */
  commentOf({ start }: ESTree.Span): string {
    const comment = this.comments.findLast(({ end }) => end <= start);
    if (comment === undefined || this.text.slice(comment.end, start).trim() !== '') return '';
    return comment.value.replace(/^[ \t]*\* ?/gm, '').trim();
  }

  private at(specifier: string): Module | undefined {
    return specifier.startsWith('.') ? this.module(posix.join(posix.dirname(this.path), specifier)) : undefined;
  }

  private follow({ from, name }: Reference): Declaration | undefined {
    return from === undefined ? this.find(name) : this.at(from)?.exportOf(name);
  }

  exportOf(name: string): Declaration | undefined {
    const reference = this.exported.get(name);
    if (reference !== undefined) return this.follow(reference);
    return this.exportsAllOf.map((from) => this.at(from)?.exportOf(name)).find((found) => found !== undefined);
  }

  private read(statement: ESTree.Directive | ESTree.Statement): void {
    if (statement.type === 'ExportAllDeclaration') this.exportsAllOf.push(statement.source.value);
    if (statement.type === 'ImportDeclaration') {
      for (const one of statement.specifiers) {
        if (one.type !== 'ImportSpecifier') continue;
        this.imported.set(one.local.name, { from: statement.source.value, name: nameOf(one.imported), isType: false });
      }
    }
    const isExport = statement.type === 'ExportNamedDeclaration';
    if (isExport) {
      for (const { exported, local, exportKind } of statement.specifiers) {
        const isType = [statement.exportKind, exportKind].includes('type');
        this.exported.set(nameOf(exported), { from: statement.source?.value, name: nameOf(local), isType });
      }
    }
    for (const node of declaredBy(isExport ? statement.declaration : statement)) {
      const name = node.id === null ? '' : nameOf(node.id);
      const declaration = { name, module: this, node, comment: this.commentOf(statement), overloads: [] };
      const first = this.declared.get(name);
      if (first === undefined) this.declared.set(name, declaration);
      else if (node.type === 'TSDeclareFunction') first.overloads.push(declaration);
      if (isExport) this.exported.set(name, { from: undefined, name, isType: false });
    }
  }
}
