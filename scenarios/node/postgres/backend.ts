/**
 * PGlite's one session, as a function from messages to their answers. Its clocks and its randomness are replaced where
 * WebAssembly imports them, so it knows nothing of the real ones.
 */
import type { Extension, PGlite, PGliteOptions } from '@electric-sql/pglite';
import { serialize } from 'pg-protocol';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { MICROS_PER_MS, MICROS_PER_SECOND, NANOS_PER_MICRO } from '../../../engine/core/units.ts';
import { RandomStreams } from '../../../sim/base/random/streams.ts';
import { START_UNIX_SECONDS } from '../../../sim/base/time/kernel.ts';
import { BackendClock } from './backendClock.ts';
import type { PGlitePackage } from './pglite.ts';
import { type FileSystem, Snapshot } from './snapshot.ts';
import { type Answer, answersIn, errorIn, rowsIn } from './wire.ts';

/** A database is set up a minute before the simulated time begins, so that its rows are neither new nor expired. */
export const SET_UP_MICROS: number = (START_UNIX_SECONDS - 60) * MICROS_PER_SECOND;

const LIBRARIES = '/pglite/lib/postgresql';
/** Those for replication, which PGlite cannot load. */
const BROKEN_LIBRARY = /^(?:libpqwalreceiver|pgoutput|pgrepack)\./;
/** The status with which PGlite leaves WebAssembly after an SQL error. */
const ERROR_STATUS = 100;

/** The members of Emscripten's module that PGlite does not declare. */
interface Internals {
  readonly HEAPU8: Uint8Array;
  readonly FS: FileSystem & { createDevice(parent: string, name: string, read: () => number): void };
  stackSave(): number;
  stackRestore(pointer: number): void;
  _PostgresMainLoopOnce(): void;
}

interface WasmExports {
  emscripten_get_sbrk_ptr(): number;
  _emscripten_timeout(timer: number, nowMs: number): void;
}

/** The options of Emscripten's module, which an extension of PGlite may change. */
interface ModuleOptions {
  readonly preRun: readonly unknown[];
  instantiateWasm(
    imports: { readonly env: Record<string, unknown> },
    done: (instance: { readonly exports: WasmExports }, compiled: unknown) => void,
  ): unknown;
}

export class Backend {
  clock: BackendClock = new BackendClock();
  /** Returns random bytes, as a string of Latin-1. */
  random: (count: number) => string;
  readonly source: PGlitePackage;
  private instance: PGlite | null = null;
  private exports: WasmExports | null = null;
  private frozen: { readonly snapshot: Snapshot; readonly clock: BackendClock } | null = null;
  private crash: string | null = null;
  private dump: Blob | null = null;

  private constructor(source: PGlitePackage) {
    const stream = new RandomStreams(0).named('postgres');
    this.source = source;
    this.random = (count) => stream.bytes(count);
    this.clock.set(SET_UP_MICROS);
  }

  /** Starts PostgreSQL on the result of an earlier `stop`, or on an empty database. */
  static async start(source: PGlitePackage, dump?: Blob): Promise<Backend> {
    const backend = new Backend(source);
    const { PGlite, MemoryFS } = source.library;
    // Only the files after a clean shutdown keep the rows of unlogged tables.
    const fs = new (class extends MemoryFS {
      override async closeFs(): Promise<void> {
        backend.dump = await this.dumpTar('postgres', 'none');
      }
    })();
    const options: PGliteOptions = {
      ...(dump && { loadDataDir: dump }),
      fs,
      extensions: { ...source.extensions, host: backend.hostExtension() },
      startParams: PGlite.defaultStartParams.map((word) => word.replace('search_path=', '$&"$user", ')),
      // Small buffers and log files make a snapshot small.
      initDbStartParams: ['--wal-segsize=1', '--set', 'shared_buffers=8MB'],
    };
    backend.instance = new PGlite(options);
    await backend.instance.waitReady;
    backend.watchCrashes();
    return backend;
  }

  get pglite(): PGlite {
    return this.instance as PGlite;
  }

  /** Returns the answers to one message. Throws if PostgreSQL has stopped. */
  send(message: Uint8Array): readonly Answer[] {
    const chunks: Buffer[] = [];
    const onRawData = (chunk: Uint8Array): void => void chunks.push(Buffer.from(chunk));
    // The function does its work before it returns its promise.
    if (this.crash === null)
      this.pglite.execProtocolRawStream(message, { syncToFs: false, onRawData }).catch(() => undefined);
    const answers = answersIn(Buffer.concat(chunks));
    const error = errorIn(answers);
    if (error !== undefined && error.severity !== 'ERROR') this.crash = error.message;
    if (this.crash === null) return answers;
    throw new ScenarioError(`PGlite's only session has ended, so the database cannot go on: ${this.crash}`);
  }

  /** Runs SQL that must succeed, and returns its rows. */
  execute(sql: string): readonly (readonly string[])[] {
    const answers = this.send(serialize.query(sql));
    const error = errorIn(answers);
    if (error !== undefined) throw new ScenarioError(`the database cannot serve a connection: ${error.message}`);
    return rowsIn(answers);
  }

  /** Shuts PostgreSQL down, and returns its files. */
  async stop(): Promise<Blob> {
    await this.pglite.close();
    return this.dump as Blob;
  }

  /** Makes the present state the one to which `restore` returns. */
  freeze(): void {
    const { internals } = this;
    for (const file of this.pglite.Module.FS.readdir(LIBRARIES))
      if (file.endsWith('.so') && !BROKEN_LIBRARY.test(file)) this.execute(`LOAD '${LIBRARIES}/${file}'`);
    const pointer = this.exports?.emscripten_get_sbrk_ptr() as number;
    const snapshot = new Snapshot({
      files: internals.FS,
      memory: () => internals.HEAPU8,
      heapEnd: () => this.view.getUint32(pointer, true),
      stackSave: internals.stackSave,
      stackRestore: internals.stackRestore,
    });
    this.frozen = { snapshot, clock: this.clock.copy() };
  }

  restore(): void {
    const { snapshot, clock } = this.frozen as NonNullable<Backend['frozen']>;
    snapshot.restore();
    [this.clock, this.crash] = [clock.copy(), null];
  }

  private get internals(): Internals {
    return this.pglite.Module as unknown as Internals;
  }

  private get view(): DataView {
    return new DataView(this.internals.HEAPU8.buffer);
  }

  /** PGlite ignores every exception, also that of an overflowing stack, after which its state is undefined. */
  private watchCrashes(): void {
    const { internals } = this;
    const { _PostgresMainLoopOnce: runOnce } = internals;
    internals._PostgresMainLoopOnce = () => {
      try {
        runOnce();
      } catch (error) {
        const { status, message } = error as { status?: number; message?: string };
        if (status !== ERROR_STATUS) this.crash ??= message ?? 'it has crashed';
        throw error;
      }
    };
  }

  private hostExtension(): Extension {
    return {
      name: 'host',
      setup: async (_, options: ModuleOptions) => {
        let module: Internals;
        const addDevices = (given: Internals & { FS: { unlink(path: string): void } }): void => {
          module = given;
          given.FS.unlink('/dev/urandom');
          given.FS.createDevice('/dev', 'urandom', () => this.random(1).charCodeAt(0));
        };
        const instantiateWasm: ModuleOptions['instantiateWasm'] = (imports, done) => {
          this.replaceImports(imports.env, () => module.HEAPU8);
          return options.instantiateWasm(imports, (instance, compiled) => {
            this.exports = instance.exports;
            done(instance, compiled);
          });
        };
        return { emscriptenOpts: { ...options, instantiateWasm, preRun: [...options.preRun, addDevices] } };
      },
    };
  }

  private replaceImports(imports: Record<string, unknown>, memory: () => Uint8Array): void {
    const open = imports['_dlopen_js'] as (handle: number) => number;
    const monotonicMicros = (): number => this.clock.readMonotonic(() => this.exports?._emscripten_timeout(0, 0));
    const replacements = {
      emscripten_date_now: () => (this.clock.readWall() + 0.5) / MICROS_PER_MS,
      emscripten_get_now: () => this.clock.readWall() / MICROS_PER_MS,
      clock_time_get: (clock: number, _precision: bigint, address: number) => {
        const micros = clock === 0 ? this.clock.readWall() : monotonicMicros();
        new DataView(memory().buffer).setBigInt64(address, BigInt(micros) * BigInt(NANOS_PER_MICRO), true);
        return 0;
      },
      _setitimer_js: (_timer: number, delayMs: number) => (this.clock.setAlarm(delayMs * MICROS_PER_MS), 0),
      random_get: (address: number, count: number) => (
        memory().set(Buffer.from(this.random(count), 'latin1'), address),
        0
      ),
      _dlopen_js: (handle: number) => (this.frozen === null ? open(handle) : 0),
    };
    for (const [name, replacement] of Object.entries(replacements)) {
      if (typeof imports[name] !== 'function')
        throw new ScenarioError(`postgres: this build of PGlite is not supported, since it does not import ${name}`);
      // Emscripten's loader of libraries reads the signature of a function from a property.
      imports[name] = Object.assign(replacement, imports[name]);
    }
  }
}
