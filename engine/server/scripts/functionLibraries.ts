/**
 * The function libraries of one server: their code, their registered functions, and their FUNCTION DUMP payload.
 *
 * Invariant: library names are unique, and function names are unique across libraries. A failed change has no effect.
 * Source: functions.c of Redis 7.0 (functionsCreateWithLibraryCtx, functionRestoreCommand, rdbFunctionLoad), for
 * behaviour.
 */
import { type Bytes, bytes, lower } from '../../core/bytes.ts';
import type { LibraryCodes } from '../../keyspace/libraries.ts';
import { OPCODE_FUNCTION2 } from '../../persistence/rdbFormat.ts';
import { RdbError } from '../../persistence/rdbError.ts';
import { RdbInput } from '../../persistence/rdbInput.ts';
import { ValueWriter } from '../../persistence/rdbValueWriter.ts';
import type { LoadedLibrary, RegisteredFunction, ScriptEngine } from '../../scripting/scriptEngine.ts';
import { readLibraryHead } from './scriptFlags.ts';

export interface Library {
  readonly name: Bytes;
  /** The library's source code, including its shebang line. */
  readonly code: Bytes;
  readonly loaded: LoadedLibrary;
}

export interface FoundFunction {
  readonly library: Library;
  readonly registered: RegisteredFunction;
}

export type RestorePolicy = 'flush' | 'append' | 'replace';

export const NO_ENGINE = 'ERR scripts are not part of this build';
const LIST_LISTPACK_SIZE = -2;

export class FunctionLibraries implements LibraryCodes {
  private readonly engine: () => ScriptEngine | null;
  private libraries: ReadonlyMap<Bytes, Library> = new Map();
  /** The functions by lower-case name, because FCALL is case-insensitive. */
  private functions: ReadonlyMap<string, FoundFunction> = new Map();

  constructor(engine: () => ScriptEngine | null) {
    this.engine = engine;
  }

  get all(): readonly Library[] {
    return [...this.libraries.values()];
  }

  get functionCount(): number {
    return this.all.reduce((sum, { loaded }) => sum + loaded.functions.length, 0);
  }

  find(name: Bytes): FoundFunction | undefined {
    return this.functions.get(lower(name));
  }

  /** Loads a library. Returns its name, or an error message. */
  load(code: Bytes, replaces: boolean): { readonly name: Bytes } | string {
    const head = readLibraryHead(code);
    if (typeof head === 'string') return head;
    if (!replaces && this.libraries.has(head.name)) return `ERR Library '${head.name}' already exists`;
    const made = this.make(code);
    if (typeof made === 'string') return made;
    return this.adopt([...this.all.filter(({ name }) => name !== made.name), made]) ?? { name: made.name };
  }

  add(code: Bytes, replaces: boolean): string | null {
    const loaded = this.load(code, replaces);
    return typeof loaded === 'string' ? loaded : null;
  }

  /** Deletes a library. Returns false if it does not exist. */
  delete(name: Bytes): boolean {
    if (!this.libraries.has(name)) return false;
    this.adopt(this.all.filter((library) => library.name !== name));
    return true;
  }

  clear(): void {
    this.adopt([]);
  }

  codes(): readonly Bytes[] {
    return this.all.map(({ code }) => code);
  }

  replaceAll(codes: readonly Bytes[]): string | null {
    const made = this.makeAll(codes);
    return typeof made === 'string' ? made : this.adopt(made);
  }

  /** Serialises all libraries as the body of a FUNCTION DUMP payload. */
  dump(): Bytes {
    const writer = new ValueWriter({ compression: true, listMaxListpackSize: LIST_LISTPACK_SIZE });
    return bytes(
      this.codes()
        .map((code) => String.fromCharCode(OPCODE_FUNCTION2) + writer.string(code))
        .join(''),
    );
  }

  /** Restores libraries from the body of a FUNCTION DUMP payload. Returns null on success, or an error message. */
  restore(body: Bytes, policy: RestorePolicy): string | null {
    const codes = readDump(body);
    if (codes === null) return 'ERR failed loading functions payload';
    const made = this.makeAll(codes);
    if (typeof made === 'string') return made;
    const names = new Set(made.map(({ name }) => name));
    if (policy === 'flush') return this.adopt(made);
    const clash = this.all.find(({ name }) => names.has(name));
    if (policy === 'append' && clash !== undefined) return `ERR Library ${clash.name} already exists`;
    return this.adopt([...this.all.filter(({ name }) => !names.has(name)), ...made]);
  }

  private makeAll(codes: readonly Bytes[]): readonly Library[] | string {
    const libraries: Library[] = [];
    for (const code of codes) {
      const made = this.make(code);
      if (typeof made === 'string') return made;
      libraries.push(made);
    }
    return libraries;
  }

  private make(code: Bytes): Library | string {
    const head = readLibraryHead(code);
    if (typeof head === 'string') return head;
    const engine = this.engine();
    if (engine === null) return NO_ENGINE;
    const loaded = engine.load(head.code);
    return typeof loaded === 'string' ? `ERR ${loaded}` : { name: head.name, code, loaded };
  }

  /**
   * Replaces all libraries, or returns an error if two define the same function name. Within one library, names may
   * differ only in case.
   */
  private adopt(libraries: readonly Library[]): string | null {
    const functions = new Map<string, FoundFunction>();
    for (const library of libraries) {
      for (const registered of library.loaded.functions) {
        const name = lower(registered.name);
        const known = functions.get(name);
        if (known !== undefined && known.library !== library) return `ERR Function ${registered.name} already exists`;
        if (known === undefined) functions.set(name, { library, registered });
      }
    }
    this.libraries = new Map(libraries.map((library) => [library.name, library]));
    this.functions = functions;
    return null;
  }
}

const readDump = (body: Bytes): readonly Bytes[] | null => {
  const input = new RdbInput(
    { size: body.length, read: (from, length) => bytes(body.slice(from, from + length)) },
    false,
  );
  const codes: Bytes[] = [];
  try {
    while (input.position < body.length) {
      if (input.byte() !== OPCODE_FUNCTION2) return null;
      codes.push(input.text());
    }
  } catch (failure) {
    if (!(failure instanceof RdbError)) throw failure;
    return null;
  }
  return codes;
};
