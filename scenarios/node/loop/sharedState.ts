/**
 * Undoes what programs change in the objects that they share with Node.js, such as a patch of `EventEmitter.prototype`,
 * and in the settings of Node.js.
 *
 * Changes are found by comparison, which is too slow for every callback. So the authors of a change are all processes
 * that have run since the last comparison, unless its value shows which program has made it.
 *
 * Invariant: a change is undone when all its authors have ended. When a run ends, all that its programs could reach is
 * as it was when they first could.
 */
import type { ScriptProcess } from './scriptProcess.ts';

type Key = string | symbol;
type Property = PropertyDescriptor | undefined;
type Properties = Record<Key, Property>;

/** A state of Node.js that is hidden behind two functions. Its value is compared by identity. */
export interface Setting {
  get(): unknown;
  set(value: never): void;
}

interface Change {
  readonly key: Key;
  before: Property;
  readonly authors: Set<ScriptProcess>;
}

/** How many members deep the objects of a module are followed, as to `util.inspect.colors.red`. */
const DEPTH_MAX = 4;

const isObject = (value: unknown): value is object => Object(value) === value;

/** Whether an object only groups its members. An instance of a class may hold live objects, such as sockets. */
const isGroup = (value: object): boolean =>
  typeof value === 'function' ||
  Array.isArray(value) ||
  Object.getPrototypeOf(Object.getPrototypeOf(value) ?? Object.prototype) === null;

const isSame = (left: Property, right: Property): boolean =>
  left === undefined || right === undefined
    ? left === right
    : Object.is(left.value, right.value) && left.get === right.get && left.set === right.set;

/** A test runner restores its own mocks, and may have done so by the end of the run. */
const isMock = (property: Property): boolean =>
  typeof property?.value === 'function' && Boolean(Reflect.get(property.value, 'mock'));

const isMadeBy = ({ program }: ScriptProcess, property: Property): boolean =>
  program !== null &&
  Object.prototype.isPrototypeOf.call(Object.getPrototypeOf(program.Error.prototype), property?.value ?? property?.get);

/** Returns an object whose one property is the setting. */
const viewOf = (setting: Setting): object =>
  new Proxy(
    { value: null },
    {
      getOwnPropertyDescriptor: () => ({ value: setting.get(), writable: true, configurable: true }),
      defineProperty: (_, __, { value }) => (setting.set(value as never), true),
    },
  );

/** The changes of one object's properties. */
class History {
  private readonly owner: object;
  private readonly known: Properties;
  private count: number;
  private changes: Change[] = [];

  constructor(owner: object, properties: Properties = Object.getOwnPropertyDescriptors(owner)) {
    this.owner = owner;
    this.known = Object.setPrototypeOf(properties, null) as Properties;
    this.count = Reflect.ownKeys(properties).length;
  }

  /** Notes what has changed since the last call. */
  compare(suspects: ReadonlySet<ScriptProcess>): void {
    const keys = Reflect.ownKeys(this.owner);
    let kept = 0;
    for (const key of keys) {
      if (this.known[key] !== undefined) kept++;
      this.note(key, Object.getOwnPropertyDescriptor(this.owner, key), suspects);
    }
    if (kept < this.count)
      for (const key of Reflect.ownKeys(this.known)) if (!keys.includes(key)) this.note(key, undefined, suspects);
    this.count = keys.length;
  }

  /** Takes what has changed since the last comparison as the original state. */
  accept(): void {
    const { length } = this.changes;
    this.compare(new Set());
    this.changes.length = length;
  }

  /** Undoes the changes that have no author left after `ended`, or all if that is null. */
  undo(ended: ScriptProcess | null): void {
    for (const change of this.changes.toReversed()) {
      if (ended !== null && !(change.authors.delete(ended) && change.authors.size === 0)) continue;
      const { key, before } = change;
      const next = this.changes.slice(this.changes.indexOf(change) + 1).find((later) => later.key === key);
      this.changes = this.changes.filter((other) => other !== change);
      if (next !== undefined) next.before = before;
      else if (!isMock(before)) this.write(key, before);
    }
  }

  private note(key: Key, current: Property, suspects: ReadonlySet<ScriptProcess>): void {
    const before = this.known[key];
    if (isSame(before, current)) return;
    const maker = [...suspects].find((process) => isMadeBy(process, current));
    this.changes.push({ key, before, authors: new Set(maker === undefined ? suspects : [maker]) });
    this.known[key] = current;
  }

  private write(key: Key, property: Property): void {
    if (property === undefined) Reflect.deleteProperty(this.owner, key);
    else Reflect.defineProperty(this.owner, key, property);
    this.known[key] = Object.getOwnPropertyDescriptor(this.owner, key);
    this.count = Reflect.ownKeys(this.owner).length;
  }
}

export class SharedState {
  private readonly objects: Map<object, History> = new Map();
  /** The settings are few, so they are compared whenever another process runs. */
  private readonly settings: Map<unknown, History> = new Map();
  private readonly followed: Set<object> = new Set();
  /** The processes that have run since the objects were last compared. */
  private readonly suspects: Set<ScriptProcess> = new Set();
  private running: ScriptProcess | null = null;

  /** Remembers an object of Node.js, with its members and their settings. Returns it. */
  share<Value>(value: Value, depth: number = 0): Value {
    if (!isObject(value) || this.followed.has(value)) return value;
    this.remember(value);
    if (depth >= DEPTH_MAX || (depth > 0 && !isGroup(value))) return value;
    this.followed.add(value);
    for (const key of Object.getOwnPropertyNames(value)) {
      if (key === 'prototype') continue;
      const { get, set, value: member } = Object.getOwnPropertyDescriptor(value, key) as PropertyDescriptor;
      if (get !== undefined && set !== undefined)
        this.shareSetting({ get: get.bind(value), set: set.bind(value) }, set);
      this.share(get === undefined ? member : get.call(value), depth + 1);
    }
    return value;
  }

  shareSetting(setting: Setting, identity: unknown = setting): void {
    if (!this.settings.has(identity)) this.settings.set(identity, new History(viewOf(setting)));
  }

  /** Call it before each callback of a process. */
  enter(process: ScriptProcess): void {
    if (process === this.running || process.hasEnded) return;
    this.compareSettings();
    this.running = process;
    this.suspects.add(process);
  }

  /** Finds the changes so far, so that the processes that run from now on are not taken for their authors. */
  compare(): void {
    this.compareSettings();
    for (const history of this.objects.values()) history.compare(this.suspects);
    this.suspects.clear();
    if (this.running !== null) this.suspects.add(this.running);
  }

  /** Calls `load`, which loads a module of Node.js for the first time. What that changes stays, as the module does. */
  adopt(load: () => void): void {
    this.compare();
    load();
    for (const history of this.objects.values()) history.accept();
  }

  /** Undoes the changes of a process that has ended, or of all if that is null. */
  undo(ended: ScriptProcess | null): void {
    this.compare();
    for (const history of [...this.objects.values(), ...this.settings.values()]) history.undo(ended);
    if (ended === null || ended === this.running) this.running = null;
    if (ended !== null) return void this.suspects.delete(ended);
    for (const all of [this.objects, this.settings, this.followed, this.suspects]) all.clear();
  }

  private compareSettings(): void {
    if (this.settings.size === 0) return;
    const suspects = new Set(this.running === null ? [] : [this.running]);
    for (const history of this.settings.values()) history.compare(suspects);
  }

  /** Remembers an object, its `prototype`, and all from which they inherit. */
  private remember(owner: unknown): void {
    if (!isObject(owner) || this.objects.has(owner)) return;
    const properties = Object.getOwnPropertyDescriptors(owner) as Properties;
    this.objects.set(owner, new History(owner, properties));
    this.remember(Object.getPrototypeOf(owner));
    this.remember(properties['prototype']?.value);
  }
}
