/**
 * Undoes what programs change in the classes that they share with Node.js, such as a patch of `EventEmitter.prototype`.
 *
 * Invariant: when a run ends, each class that its programs could reach has the properties that it had when they first
 * could.
 */

type Properties = Readonly<Record<string | symbol, PropertyDescriptor>>;

const isObject = (value: unknown): value is object => Object(value) === value;

const isSame = (left: PropertyDescriptor, right: PropertyDescriptor): boolean =>
  Object.is(left.value, right.value) && left.get === right.get && left.set === right.set;

/** A test runner restores its own mocks, and may have done so by the end of the run. */
const isMock = ({ value }: PropertyDescriptor): boolean =>
  typeof value === 'function' && Boolean(Reflect.get(value, 'mock'));

export class SharedClasses {
  /** The owners are held weakly, because a program's own copy of a module would keep it in memory after its end. */
  private readonly owners: WeakRef<object>[] = [];
  private originals: WeakMap<object, Properties> = new WeakMap();

  /** Remembers a global or a built-in module, with the classes that it exports. Returns it. */
  share<Value>(value: Value): Value {
    if (!isObject(value)) return value;
    this.remember(value);
    for (const [name, { value: member }] of Object.entries(Object.getOwnPropertyDescriptors(value)))
      if (typeof member === 'function' && /^[A-Z]/.test(name)) this.remember(member);
    return value;
  }

  restore(): void {
    const living = this.owners.splice(0).map((reference) => reference.deref());
    for (const owner of living.filter(isObject)) {
      const originals = this.originals.get(owner) as Properties;
      for (const key of Reflect.ownKeys(owner)) if (!Object.hasOwn(originals, key)) Reflect.deleteProperty(owner, key);
      for (const key of Reflect.ownKeys(originals)) {
        const [original, current] = [originals[key] as PropertyDescriptor, Object.getOwnPropertyDescriptor(owner, key)];
        if ((current === undefined || !isSame(original, current)) && !isMock(original))
          Reflect.defineProperty(owner, key, original);
      }
    }
    this.originals = new WeakMap();
  }

  /** Remembers an object, its `prototype`, and all from which they inherit. */
  private remember(owner: unknown): void {
    if (!isObject(owner) || this.originals.has(owner)) return;
    const properties = Object.getOwnPropertyDescriptors(owner) as Properties;
    this.originals.set(owner, properties);
    this.owners.push(new WeakRef(owner));
    this.remember(Object.getPrototypeOf(owner));
    this.remember(properties['prototype']?.value);
  }
}
