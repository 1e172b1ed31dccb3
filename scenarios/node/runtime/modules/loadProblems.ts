/**
 * Creates module loading errors. The application gets Node's own wording, since packages catch these errors to detect
 * optional dependencies. An uncaught one ends the run with a message that gives the location and a remedy.
 */
import { extname } from 'node:path';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { ApplicationError } from '../../../../sim/applications/applicationError.ts';
import { shownPath } from '../../io/files.ts';
import { withLongStacks } from '../longStacks.ts';
import { userFrames } from '../userFrames.ts';
import type { LoaderRealm } from '../runtime.ts';
import type { SourceMaps } from '../sourceMaps.ts';
import type { SyntaxProblem } from './compiledModules.ts';
import type { Imported } from './moduleText.ts';

/** The location of an import. If `line` is absent, the import is a call on the current stack. */
export interface ImportSite {
  readonly path: string;
  readonly line?: number;
}

const PACKAGE = /.*[\\/]node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/;

/** The name of the package that a file belongs to, or `null` for a file of the user's own. */
export const packageOf = (path: string): string | null => PACKAGE.exec(path)?.[1]?.replace('\\', '/') ?? null;

/** Returns the message for a missing module. `place` is the file and line of the import. */
export const notFound = (place: string, name: string): Sentence =>
  /^(?:[./]|file:)/.test(name)
    ? said`${place}: cannot find module '${name}'`
    : said`${place}: cannot find package '${name}'; install it, or provide a mock (--mocks FILE, or the mocks option of app())`;

export class LoadProblems {
  private readonly realm: LoaderRealm;
  private readonly sources: SourceMaps;
  private readonly explanations: WeakMap<object, ApplicationError> = new WeakMap();

  constructor(realm: LoaderRealm, sources: SourceMaps) {
    this.realm = realm;
    this.sources = sources;
  }

  /** Returns the explanation that ends the run if `error` goes uncaught, or `null` if it is not a loading error. */
  explanationOf(error: unknown): ApplicationError | null {
    return this.explanations.get(error as object) ?? null;
  }

  syntax(path: string, { reason, line }: SyntaxProblem): Error {
    const error = this.error('SyntaxError', reason);
    return this.explained(error, said`${this.locationOf(error, { path, line })}: syntax error: ${reason}`);
  }

  /**
   * Creates the error for an unresolved import. `cause` is Node's own error. Its message is rewritten, because it names
   * a dummy file as the importer instead of the real one.
   */
  unresolved(name: string, importSite: ImportSite, by: 'require' | 'import', cause: unknown): Error {
    const { code = '', message } = cause as NodeJS.ErrnoException;
    if (code !== 'MODULE_NOT_FOUND') {
      const reason = message.split('\n')[0]?.replace(/ imported from .*/, '') ?? '';
      const error = this.error('Error', reason, code);
      return this.explained(error, said`${this.locationOf(error, importSite)}: cannot load '${name}': ${reason}`);
    }
    const text = `Cannot find module '${name}'\nRequire stack:\n- ${importSite.path}`;
    const error = this.error('Error', text, by === 'import' ? 'ERR_MODULE_NOT_FOUND' : code);
    return this.explained(error, notFound(this.locationOf(error, importSite), name));
  }

  missingExport(path: string, { from, name, line }: Imported): Error {
    const reason = `The requested module '${from}' does not provide an export named '${name}'`;
    return this.syntax(path, { reason, line });
  }

  asynchronous(path: string, importSite: ImportSite): Error {
    const text = 'require() cannot be used on an ESM graph with top-level await. Use import() instead.';
    const error = this.error('Error', text, 'ERR_REQUIRE_ASYNC_MODULE');
    return this.explained(
      error,
      said`${this.locationOf(error, importSite)}: cannot require ${shownPath(path)}, which uses top-level await; use import()`,
    );
  }

  uncompiled(path: string, importSite: ImportSite): Error {
    const error = this.error('Error', `Unknown file extension "${extname(path)}"`, 'ERR_UNKNOWN_FILE_EXTENSION');
    return this.explained(
      error,
      said`${this.locationOf(error, importSite)}: ${shownPath(path)} must be compiled; import it from a TypeScript or .mjs entry file, or specify its JavaScript output`,
    );
  }

  /** Creates the error for a native add-on that is refused. */
  native(refusal: Sentence): Error {
    return this.explained(this.error('Error', String(refusal), 'ERR_DLOPEN_FAILED'), refusal);
  }

  /** Gives `error` the explanation of the error that has led to it. */
  causedBy<Thrown>(error: Thrown, cause: unknown): Thrown {
    const explanation = this.explanationOf(cause);
    return explanation === null ? error : this.explained(error, explanation.said);
  }

  private error(kind: 'Error' | 'SyntaxError', message: string, code?: string): Error {
    const Own = this.realm.global[kind] as ErrorConstructor;
    return Object.assign(
      withLongStacks(this.realm.global['Error'] as ErrorConstructor, () => new Own(message)),
      code === undefined ? {} : { code },
    );
  }

  private explained<Thrown>(error: Thrown, message: Sentence): Thrown {
    if (typeof error === 'object' && error !== null) this.explanations.set(error, new ApplicationError(message));
    return error;
  }

  /**
   * Returns the `file:line` of an import. For a `require()` or `import()` call, the location is the innermost stack
   * frame in the user's own files.
   */
  private locationOf(error: Error, { path, line }: ImportSite): string {
    if (line === undefined) return /([^(]+:\d+):\d+\)?$/.exec(userFrames(error)[0] ?? '')?.[1] ?? shownPath(path);
    const place = this.sources.original({ path, line, column: 1 });
    return `${shownPath(place.path)}:${place.line}`;
  }
}
