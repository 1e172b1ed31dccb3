/** Caches an application's compiled modules and resolved module paths, which any number of runs can share. */
import { readFileSync } from 'node:fs';
import { extname } from 'node:path';
import { Script } from 'node:vm';
import type { AppModule } from '../spec.ts';
import { isCommonJs, resolveCommonJs, resolveImport } from './moduleKind.ts';
import { type EsText, commonJsText, esText } from './moduleText.ts';
import { isDebugged, withHiddenName } from './scriptNames.ts';

export interface Compiled {
  readonly script: Script;
  /** The imports and exports of an ES module, or `null` for CommonJS. */
  readonly es: Omit<EsText, 'code'> | null;
}

/** A syntax error in a module's source. */
export interface SyntaxProblem {
  readonly reason: string;
  readonly line: number;
}

/** Matches the V8 syntax errors after which Node retries a file without a declared type as an ES module. */
const ES_SYNTAX = /import statement|token 'export'|import\.meta|await is only valid|has already been declared/;

export class CompiledModules {
  private readonly modules: Map<string, Compiled | SyntaxProblem> = new Map();
  private readonly resolvedPaths: Map<string, string> = new Map();
  /** The module that a debugger stops in when it is first run. */
  private stopsIn: string | null;
  /** A debugger needs the true names of the modules for its breakpoints. */
  private readonly isDebugged: boolean;
  private readonly reading: (file: string) => void;

  /** `reading` is called with each file before it is compiled, and with each that an import resolves to. */
  constructor(stopsIn: string | null = null, reading: (file: string) => void = () => {}) {
    this.reading = reading;
    this.stopsIn = stopsIn;
    this.isDebugged = stopsIn !== null || isDebugged();
  }

  get(module: AppModule): Compiled | SyntaxProblem {
    const known = this.modules.get(module.file);
    if (known !== undefined) return known;
    this.reading(module.file);
    const stops = this.stopsIn === module.file;
    const made = compile(module, stops ? 'debugger;' : '', !this.isDebugged);
    if (stops) this.stopsIn = null;
    else this.modules.set(module.file, made);
    return made;
  }

  /**
   * Resolves a module name from `directory`. The result is cached, as resolving takes longer than running most modules.
   */
  resolve(directory: string, name: string, by: 'require' | 'import'): string {
    const key = `${by}\0${directory}\0${name}`;
    const known = this.resolvedPaths.get(key);
    if (known !== undefined) return known;
    const place = (by === 'import' ? resolveImport : resolveCommonJs)(directory, name);
    this.reading(place);
    this.resolvedPaths.set(key, place);
    return place;
  }
}

const compile = (
  { file, bundle, isEsBundle = false }: AppModule,
  prefix: string,
  isHidden: boolean,
): Compiled | SyntaxProblem => {
  const scriptOf = (code: string): Script =>
    new Script(isHidden ? withHiddenName(code, file) : code, { filename: file });
  const source = (bundle ?? readFileSync(file, 'utf8')).replace(/^\uFEFF?#!.*/, '');
  const asEs = (): Compiled | SyntaxProblem =>
    attempt(() => {
      const { code, ...es } = esText(source, prefix);
      return { script: scriptOf(code), es };
    });
  if (bundle === null ? !isCommonJs(file) : isEsBundle) return asEs();
  const common = attempt(() => ({ script: scriptOf(commonJsText(source, prefix)), es: null }));
  if ('script' in common) return common;
  const es = extname(file) === '.cjs' ? common : asEs();
  if ('script' in es || ES_SYNTAX.test(common.reason)) return es;
  // Clamp the line number: an unclosed bracket is reported at the wrapper's last line, beyond the end of the source.
  return { ...common, line: Math.min(common.line, source.trimEnd().split('\n').length) };
};

const attempt = (make: () => Compiled): Compiled | SyntaxProblem => {
  try {
    return make();
  } catch (error) {
    const { name, message, stack = '', loc } = error as Error & { readonly loc?: { readonly line: number } };
    if (name !== 'SyntaxError') throw error;
    // For V8's syntax errors, Node puts the location in the first line of the stack.
    const line = loc?.line ?? Number(/^.*:(\d+)\n/.exec(stack)?.[1] ?? 1);
    return { reason: message.replace(/ \(\d+:\d+\)$/, ''), line };
  }
};
