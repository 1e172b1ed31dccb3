/**
 * Refuses a script the native add-ons that are neither known nor allowed.
 *
 * Invariant: no native code of such an add-on runs for a script. It is refused when the script loads it, and when the
 * script calls one that real code has loaded. If it was loaded before Faultline, no body begins.
 */
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { types } from 'node:util';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { syncExportsOf } from '../../internals/builtinExports.ts';
import { loadedModules, realProcess } from '../../internals/process.ts';
import { type AddOnKind, addOnKind, addOnName, addOnRefusal } from '../../runtime/knownAddOns.ts';
import { packageOf } from '../../runtime/modules/loadProblems.ts';
import { isFaultlineFile } from '../../runtime/userFrames.ts';
import { callSites } from '../../errors/callSites.ts';
import { currentProcess, wakingProcess } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { type AnyFunction, originalOf, replace } from '../replace.ts';
import { guardExports, isAround } from './addOnPackages.ts';
import { callInOrder } from './callInOrder.ts';
import { type NativeHandler, type NativeCall, replaceMember, withReplacedMethods } from './nativeFunctions.ts';
import { addSqliteFile, checkSqliteCall, noteSqliteCall } from './sqliteFiles.ts';

const FRAMES_MAX = 50;

interface AddOn {
  readonly file: string;
  readonly name: string;
  readonly kind: AddOnKind;
  /** Whether the test loaded it before Faultline, so that a library may have kept its original functions. */
  readonly isEarly: boolean;
  /** Whether real code has called it, and may have a client of it. */
  isUsed: boolean;
  /** Whether a request of a script may wait in one of its package's queues. */
  isCutOff: boolean;
}

/** Under Jest, this has only the modules of the current test file. */
const { cache } = createRequire(import.meta.url);
/** The add-ons that are not harmless. */
const addOns: AddOn[] = [];

const pathOf = (file: string): string => (file.startsWith('file:') ? fileURLToPath(file) : file);

const isRefused = ({ addOns: allowed }: ScriptProcess, { name, kind }: AddOn): boolean =>
  kind === 'unknown' && !allowed.includes(name);

const refusal = ({ loop }: ScriptProcess, { name }: AddOn): Error => loop.fail(new ScenarioError(addOnRefusal(name)));

/** Whether only packages are on the stack, as when one works off its queue. */
const isDeferred = (): boolean =>
  callSites(isDeferred, FRAMES_MAX)
    .map((site) => pathOf(site.getFileName() ?? ''))
    .every((file) => /^node:|^$/.test(file) || isFaultlineFile(file) || packageOf(file) !== null);

/** Keeps one proxy for each callback, since an add-on may compare them. */
const callbacks = new WeakMap<AnyFunction, AnyFunction>();

/** Makes a call that is not refused, and guards the objects that the add-on hands out. */
const callNative = (addOn: AddOn, call: NativeCall, handle: NativeHandler): unknown => {
  const { name, kind } = addOn;
  if (addOn.isCutOff)
    throw new ScenarioError(
      `a body of simulate() has used ${name}, which could still send its request, so ${name} can no longer be used in this process`,
    );
  addOn.isUsed = true;
  const [{ args, real }, guarded] = [call, (value: unknown): unknown => withReplacedMethods(value, handle)];
  const last = args.at(-1);
  const proxyOf = (callback: AnyFunction): AnyFunction =>
    new Proxy(callback, { apply: (_, self, values) => Reflect.apply(callback, self, values.map(guarded)) });
  const hasCallback = kind === 'unknown' && typeof last === 'function';
  const result = real(
    ...(hasCallback ? args.with(args.length - 1, callbacks.getOrInsertComputed(last as AnyFunction, proxyOf)) : args),
  );
  if (kind === 'sqlite') noteSqliteCall(call, result);
  return types.isPromise(result) ? result.then(guarded) : guarded(result);
};

const handlerOf = (addOn: AddOn): NativeHandler => {
  const handle: NativeHandler = (call) => {
    const own = currentProcess();
    if (addOn.kind === 'harmless') return own === undefined ? call.real(...call.args) : callInOrder(own, call);
    const process = own ?? wakingProcess();
    if (process !== undefined && isRefused(process, addOn)) {
      addOn.isCutOff ||= addOn.isUsed && isDeferred();
      throw refusal(process, addOn);
    }
    if (process !== undefined && !process.addOns.includes(addOn.name)) checkSqliteCall(process, addOn.name, call);
    const real = (...args: readonly unknown[]): unknown => callNative(addOn, { ...call, args }, handle);
    return own === undefined ? real(...call.args) : callInOrder(own, { ...call, real });
  };
  return handle;
};

const addOnAt = (file: string, isEarly: boolean): AddOn => {
  const name = addOnName(file);
  return { file, name, kind: addOnKind(name), isEarly, isUsed: false, isCutOff: false };
};

const guard = (addOn: AddOn, module: object): void => {
  if (addOn.kind !== 'harmless') addOns.push(addOn);
  replaceMember(module, 'exports', handlerOf(addOn));
};

/** An earlier `require` of `node:sqlite` may have kept the original constructor, so each database is asked for its file. */
const guardBuiltInSqlite = (): void => {
  const exports = realProcess.getBuiltinModule('node:sqlite');
  if (exports === undefined) return;
  const { DatabaseSync } = exports;
  const location = originalOf(DatabaseSync.prototype.location);
  const handle = handlerOf(addOnAt('node:sqlite', false));
  const locate: NativeHandler = (call) => {
    const { self } = call;
    if (self instanceof DatabaseSync && self.isOpen && location.call(self)) addSqliteFile(self);
    return handle(call);
  };
  replaceMember({ exports }, 'exports', locate);
  syncExportsOf('sqlite');
};

let isInstalled = false;

export const interceptAddOns = (): void => {
  if (isInstalled) return;
  isInstalled = true;
  guardBuiltInSqlite();
  for (const [file, module] of Object.entries(loadedModules()))
    if (file.endsWith('.node')) guard(addOnAt(file, cache[file] !== undefined), module);
  replace(realProcess, 'dlopen', {
    apply: (dlopen, self, args: [object, string]) => {
      const [addOn, process] = [addOnAt(args[1], false), currentProcess()];
      if (process !== undefined && isRefused(process, addOn)) throw refusal(process, addOn);
      Reflect.apply(dlopen, self, args);
      guard(addOn, args[0]);
    },
  });
};

/** Prepares a run that allows these add-ons. Throws `ScenarioError` if another one cannot be guarded. */
export const guardAddOns = (allowed: readonly string[]): void => {
  for (const addOn of addOns) {
    const { name, kind, isEarly } = addOn;
    if (allowed.includes(name)) continue;
    if (isEarly)
      throw new ScenarioError(
        `simulate: the native add-on ${name} was loaded before Faultline, which therefore cannot keep a body from calling it; import 'faultline/test' first. With addOns: ['${name}'], a body can change real data through it`,
      );
    if (kind !== 'unknown') continue;
    const handle: NativeHandler = ({ args, real }) => {
      const process = currentProcess() ?? wakingProcess();
      if (process !== undefined && isRefused(process, addOn)) throw refusal(process, addOn);
      return real(...args);
    };
    for (const file of Object.keys(cache))
      if (!file.endsWith('.node') && isAround(file, addOn)) guardExports(file, cache[file] as NodeJS.Module, handle);
  }
};

/** Checks the file that has created a script's promise. It is too late to refuse, since a request may be queued. */
export const checkAddOnPromise = (process: ScriptProcess, file: string): void => {
  for (const addOn of addOns)
    if (addOn.isUsed && isRefused(process, addOn) && isAround(pathOf(file), addOn) && !process.isLoading()) {
      addOn.isCutOff = true;
      refusal(process, addOn);
    }
};
