/**
 * Finds what some code can read and write outside itself. It follows the variables that the user's functions name, and
 * the members of objects. Of a package, it enters only the functions that the user's code holds, since its modules are
 * large, and fill caches of their own.
 *
 * Invariant: what is only written is not entered, so a collector costs the same however much it holds.
 */
import { types } from 'node:util';
import { listenersOf } from '../../internals/emitters.ts';
import { type Hidden, hiddenOf, valueIn } from '../../internals/inspector.ts';
import { realProcess } from '../../internals/process.ts';
import { exportName, isClass, isCollection, makersOf, mayUseReceiver, ownerOfFunction, textOf } from './makers.ts';
import {
  GUARDED,
  isMock,
  isModule,
  isObject,
  memberOf,
  membersOf,
  ownValue,
  prototypesOf,
  targetOf,
  weakEntriesOf,
} from './members.ts';
import { HARMLESS_MODULES, type Owner } from './owners.ts';
import { type StateName, memberName } from './stateName.ts';
import { type Use, usesIn } from './variableUses.ts';
import { type Variable, Watches } from './watches.ts';

/** How a value was reached. */
interface Way {
  readonly name: StateName;
  /** Whether it lies inside a harmless object, and so may change. */
  readonly isHarmless: boolean;
  /** Whether a package's function is entered here. */
  readonly enters: boolean;
}

/** A variable or member that the code can change. Without a key, it is the contents of `holder`. */
export interface Write {
  readonly holder: object;
  readonly key?: string;
  readonly name: StateName;
}

/** An object with more members is a library, whose functions are not entered. */
const MEMBERS_MAX = 64;
/** Matches the counters of Istanbul, and the helpers in which Babel caches modules. */
const GENERATED = /^(?:cov_\w+|_interop\w+|_getRequireWildcardCache|_getJestObj)$/;
const APPENDS = /^(?:push|unshift|add|set)$/;
const ALL = Symbol('all members');

const identities = new Map<string, object>();

export class Reach {
  /** What the code reads. A change there can mislead a later run. */
  readonly read: Watches = new Watches();
  /** What it writes without reading. */
  readonly written: Watches = new Watches();
  readonly writes: Write[] = [];
  /** The IDs of the user's scripts that the code comes from. */
  readonly scripts: Set<string> = new Set();
  /** The arrow functions whose `this` is hidden, each with its file. */
  readonly hiddenSelves: Map<object, string> = new Map();
  /** The objects that the `this` of a file's functions can be, by that file. */
  readonly instances: Map<string, Map<object, StateName>> = new Map();
  readonly #reads = new Map<object, Set<string | typeof ALL>>();
  readonly #written = new Map<object, Set<string | typeof ALL>>();
  /** For each value, whether it was found only inside harmless objects. */
  readonly #visited = new Map<unknown, boolean>();
  readonly #entered = new Set<object>();
  /** The arrow functions that are fields of the object to which their `this` refers. */
  readonly #fields = new Set<unknown>();
  /** The variables that are assigned, and not yet known to be read. */
  readonly #assigned = new Map<Variable, StateName>();
  readonly #queue: (readonly [object, Way])[] = [];

  /** Adds all that code can do with `value`. */
  add(value: unknown, name: StateName): void {
    this.#push(value, { name, isHarmless: false, enters: true });
    for (const [next, way] of this.#queue) this.#visit(next, way);
    this.#queue.length = 0;
    for (const field of this.#fields) this.hiddenSelves.delete(field as object);
    for (const [variable, own] of this.#assigned) {
      if (!this.reads({ holder: variable.identity, key: variable.name })) continue;
      this.read.addVariable(variable, own, true);
      this.#assigned.delete(variable);
    }
  }

  /** The objects of which the code reads anything, in the order in which they were found. */
  get holders(): IteratorObject<object> {
    return this.#reads.keys();
  }

  reads({ holder, key }: Omit<Write, 'name'>): boolean {
    const keys = this.#reads.get(holder);
    return keys !== undefined && (key === undefined || keys.has(ALL) || keys.has(key));
  }

  /** Whether the code reads or writes a member by its name. */
  uses(holder: object, key: string): boolean {
    return [this.#reads, this.#written].some((all) => all.get(holder)?.has(key));
  }

  #push(value: unknown, way: Way): void {
    if (isObject(value) && value !== globalThis && value !== process && value !== realProcess)
      this.#queue.push([value, way]);
  }

  /** Notes a use in one of the tables, and returns whether it is new. */
  #note(table: Map<object, Set<string | typeof ALL>>, holder: object, key: string | typeof ALL): boolean {
    const keys = table.getOrInsertComputed(holder, () => new Set());
    return keys.size < keys.add(key).size;
  }

  #visit(value: object, way: Way): void {
    const isNew = !this.#visited.has(value) || (this.#visited.get(value) === true && !way.isHarmless);
    if (isNew) this.#visited.set(value, way.isHarmless);
    const isWrapper = types.isProxy(value)
      ? !isModule(value)
      : typeof value === 'function' && String(ownValue(value, 'name')).startsWith('bound ');
    if (isWrapper) {
      // The handlers of Faultline's own proxies change when it replaces their traps.
      for (const [slot, part] of isNew ? hiddenOf(value).slots : [])
        this.#push(part, slot === '[[Handler]]' ? { ...way, isHarmless: true } : way);
    } else if (isMock(value)) {
      if (isNew) this.#push((value as { getMockImplementation?(): unknown }).getMockImplementation?.(), way);
    } else if (typeof value === 'function') this.#visitFunction(value, way, isNew);
    else if (isNew) this.#visitObject(value, way, makersOf(targetOf(value) as object));
  }

  #visitFunction(call: object, way: Way, isNew: boolean): void {
    let known: Hidden | undefined;
    const hidden = (): Hidden => (known ??= hiddenOf(call));
    const owner = ownerOfFunction(call, hidden);
    if (owner.kind === 'closed') return;
    const enters = owner.kind === 'user' || (way.enters && !isClass(call) && !owner.name.startsWith('node:'));
    if (enters && !this.#entered.has(call)) this.#enter(call, hidden(), owner, way);
    if (!isNew) return;
    // The static members of a package's class are entered only where the user's code names them.
    this.#visitObject(call, { ...way, enters: way.enters && (owner.kind === 'user' || !isClass(call)) }, [owner]);
    if (owner.kind === 'user')
      for (const part of [ownValue(call, 'prototype'), Object.getPrototypeOf(call)]) this.#push(part, way);
  }

  #visitObject(object: object, given: Way, makers: readonly Owner[]): void {
    const [first] = makers;
    if (makers.some(({ kind }) => kind === 'closed')) {
      for (const listener of listenersOf(object) ?? [])
        this.#push(listener, { ...given, isHarmless: true, enters: false });
      return;
    }
    const isHarmless = makers.some(({ kind }) => kind === 'harmless') || (given.isHarmless && first?.kind !== 'user');
    const isOfNode = first?.name.startsWith('node:') === true;
    const maker =
      first === undefined || first.kind === 'user'
        ? given.name.maker
        : (given.name.maker ?? (isOfNode ? 'Node.js' : first.name));
    const name = { ...given.name, maker };
    const isLeaf = isOfNode && typeof object !== 'function' && listenersOf(object) === undefined;
    const [members, weak] = [membersOf(object, isLeaf), weakEntriesOf(object)];
    this.#note(this.#reads, object, ALL);
    if (!isHarmless) this.read.addObject(object, name, members, isLeaf);
    if (!isHarmless && weak !== undefined) this.read.addWeakEntries(object, name, (key) => this.#visited.has(key));
    const [enters, hasExports] = [given.enters && !isHarmless && members.length <= 2 * MEMBERS_MAX, isModule(object)];
    for (let index = 0; index < members.length; index += 2) {
      const [key, value] = [members[index], members[index + 1]];
      if (!isObject(value)) continue;
      this.#push(value, {
        name: hasExports ? exportName(object, String(key), name) : memberName(name, key),
        isHarmless,
        enters,
      });
      if (typeof value === 'function' && first?.kind === 'user') this.#fields.add(value);
      if (typeof value === 'function' && maker === undefined && !isHarmless) this.#noteMethods(object, value, name);
    }
    for (const value of weak?.values() ?? []) this.#push(value, { name, isHarmless, enters });
    if (typeof object === 'function' || ArrayBuffer.isView(object)) return;
    for (const prototype of prototypesOf(object)) {
      const own = targetOf(ownValue(prototype, 'constructor'));
      if (typeof own === 'function' ? !this.#noteMethods(object, own, name) : first !== undefined) continue;
      this.#push(prototype, { name, isHarmless, enters });
    }
  }

  /** Notes the collections of `self` that a method or class of the user's fills. Returns whether it is the user's. */
  #noteMethods(self: object, code: object, name: StateName): boolean {
    const owner = types.isProxy(code) ? undefined : ownerOfFunction(code);
    if (owner?.kind !== 'user') return false;
    const uses = usesIn(textOf(code)).uses.filter(({ variable }) => variable === 'this');
    if (uses.length > 0) this.instances.getOrInsert(owner.name, new Map()).set(self, name);
    for (const { path, action } of uses) {
      const [key, method] = [path[0] ?? '', path.at(-1) ?? ''];
      if (action !== 'store' && !(action === 'call' && path.length > 1 && APPENDS.test(method))) continue;
      const member = key.startsWith('#') ? hiddenOf(self).slots.get(key) : memberOf(self, key);
      if (isObject(member) && makersOf(member).length === 0)
        this.writes.push({ holder: member, name: memberName(name, key) });
    }
    return true;
  }

  /** Follows the variables that a function names. */
  #enter(call: object, { scopes, scriptId }: Hidden, owner: Owner, given: Way): void {
    this.#entered.add(call);
    const { uses, capturesThis } = usesIn(textOf(call));
    const isUsers = owner.kind === 'user';
    if (isUsers) this.scripts.add(scriptId as string);
    if (isUsers && capturesThis) this.hiddenSelves.set(call, owner.name);
    const isHarmless = given.isHarmless || owner.kind === 'harmless' || HARMLESS_MODULES.test(owner.name);
    const inPackage = { name: { ...given.name, maker: given.name.maker ?? owner.name }, isHarmless, enters: false };
    for (const use of uses) {
      const { variable: name } = use;
      const index = scopes.findIndex(({ object }) => name in object);
      const scope = scopes[index];
      if (name === 'this' || GENERATED.test(name) || (scope === undefined && !isUsers)) continue;
      const own = {
        name: { path: name, file: scope === undefined ? '' : owner.name },
        isHarmless: false,
        enters: true,
      };
      if (scope === undefined) this.#follow(globalThis, { ...use, path: [name, ...use.path] }, own);
      else {
        const identity = identities.getOrInsert(`${scriptId} ${scopes.length - index} ${scope.description}`, {});
        this.#useVariable({ name, holder: call, index, scope, identity }, use, isUsers ? own : inPackage);
      }
    }
  }

  #useVariable(variable: Variable, use: Use, way: Way): void {
    const { name: key, identity: holder, scope } = variable;
    const value = valueIn(scope, key);
    const isAssigned = use.action === 'assign' && use.path.length === 0;
    // A compiler's helper, such as `_extends`, replaces itself at its first call.
    const isHelper = key.startsWith('_') && typeof value === 'function' && textOf(value).includes(`${key} =`);
    const isWatched = !way.isHarmless && !isHelper;
    if (isAssigned && isWatched) {
      this.writes.push({ holder, key, name: way.name });
      this.written.addVariable(variable, way.name, true);
      this.#assigned.set(variable, way.name);
    }
    if (isAssigned && use.isBlind) return;
    this.#note(this.#reads, holder, key);
    if (isWatched && way.name.maker === undefined) this.read.addVariable(variable, way.name, false);
    this.#follow(value, use, way);
  }

  /** Follows the members of a use from `start`, and notes what the use does at their end. */
  #follow(start: unknown, { path, action, isBlind }: Use, given: Way): void {
    let [value, way] = [start, given];
    for (const [index, key] of path.entries()) {
      if (!isObject(value) || value === process || value === realProcess) return;
      if (isMock(value)) return this.#push(value, way);
      const [holder, isLast] = [value, index === path.length - 1];
      if (isLast && action === 'call' && APPENDS.test(key) && isCollection(holder))
        return this.#fill(holder, way, isBlind);
      const member = memberOf(holder, key);
      const isForeign =
        typeof holder === 'object' &&
        holder !== globalThis &&
        !types.isProxy(holder) &&
        makersOf(holder).some(({ kind }) => kind !== 'user');
      if (member === GUARDED || isForeign) return this.#push(holder, way);
      if (isLast && action === 'call' && mayUseReceiver(holder, key, member)) this.#push(holder, way);
      const name =
        holder === globalThis
          ? { path: key, file: '' }
          : isModule(holder)
            ? exportName(holder, key, way.name)
            : memberName(way.name, key);
      const isAssigned = isLast && action === 'assign';
      if (isAssigned && !way.isHarmless && this.#note(this.#written, holder, key)) {
        this.writes.push({ holder, key, name });
        this.written.addMember(holder, key, name);
      }
      if (isAssigned && isBlind) return;
      if (!way.isHarmless && this.#note(this.#reads, holder, key)) this.read.addMember(holder, key, name);
      [value, way] = [member, { ...way, name }];
    }
    if (action === 'store' && isObject(value) && !types.isProxy(value) && makersOf(value).length === 0)
      this.#fill(value, way, isBlind);
    else this.#push(value, way);
  }

  #fill(holder: object, way: Way, isBlind: boolean): void {
    if (!isBlind) this.#push(holder, way);
    if (way.isHarmless || holder === globalThis || !this.#note(this.#written, holder, ALL)) return;
    this.writes.push({ holder, name: way.name });
    this.written.addObject(holder, way.name, membersOf(holder, false));
  }
}
