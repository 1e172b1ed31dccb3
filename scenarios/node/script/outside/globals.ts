/**
 * Watches the globals that a body does not name itself, since a module that it imports can. Packages and Node.js set
 * globals too, so only those count whose names occur in the user's code.
 */
import { fileOfScript, scriptIds, sourceOfScript } from '../../internals/inspector.ts';
import { isObject, isSame, ownValue } from './members.ts';
import { ownerOfFile } from './owners.ts';
import { Reach } from './reach.ts';
import { type StateName, variableOf } from './stateName.ts';

/** Matches the globals of Faultline, test runners and coverage tools, whose names can occur in the user's code. */
const OF_RUNNER = /^_*(?:vi_|vite|coverage|jest|faultline)/i;

const textOf = (key: string | symbol): string => (typeof key === 'string' ? key : (key.description ?? ''));

const isInUserCode = (name: string): boolean => {
  const word = new RegExp(`(?<![\\w$])${RegExp.escape(name)}(?![\\w$])`);
  return [...scriptIds()].some((id) => ownerOfFile(fileOfScript(id)).kind === 'user' && word.test(sourceOfScript(id)));
};

export class Globals {
  readonly #body: Reach;
  readonly #contents = new Reach();
  readonly #before = new Map<string | symbol, PropertyDescriptor | undefined>();
  readonly #isUsers = new Map<string, boolean>();

  constructor(body: Reach) {
    this.#body = body;
    for (const key of this.#keys()) {
      const descriptor = Object.getOwnPropertyDescriptor(globalThis, key);
      const value: unknown = descriptor?.value;
      this.#before.set(key, descriptor);
      if (typeof key === 'string' && descriptor?.enumerable === true && isObject(value) && typeof value !== 'function')
        this.#contents.add(value, { path: key, file: '' });
    }
  }

  changes(): readonly StateName[] {
    // Node.js replaces the getter of a global with its value at the first use.
    const replaced = [...new Set([...this.#before.keys(), ...this.#keys()])].filter((key) => {
      const before = this.#before.get(key);
      return before?.get === undefined && !isSame(before?.value, ownValue(globalThis, key));
    });
    const isUsers = (word: string): boolean => this.#isUsers.getOrInsertComputed(word, isInUserCode);
    return [
      ...replaced.map(textOf).flatMap((path) => (isUsers(path) ? [{ path, file: '' }] : [])),
      ...this.#contents.read.changes().filter((name) => name.file === '' && isUsers(variableOf(name))),
    ];
  }

  #keys(): readonly (string | symbol)[] {
    return Reflect.ownKeys(globalThis).filter(
      (key) => textOf(key) !== '' && !OF_RUNNER.test(textOf(key)) && !this.#body.uses(globalThis, textOf(key)),
    );
  }
}
