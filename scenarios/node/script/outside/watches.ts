/** Remembers the values of variables and objects, and names those that have changed since. */
import { type Scope, hiddenOf, valueIn } from '../../internals/inspector.ts';
import { isJournalled } from '../testRunner/mockJournal.ts';
import { MISSING, type Members, changedKey, isSame, memberOf, membersOf, weakEntriesOf } from './members.ts';
import { type StateName, memberName } from './stateName.ts';

/** A variable, as one function sees it. */
export interface Variable {
  readonly name: string;
  /** The function, and the position of the variable's scope among those of the function. */
  readonly holder: object;
  readonly index: number;
  readonly scope: Scope;
  /** Stands for the scope. V8 gives scopes no identity, so the calls of one function share it. */
  readonly identity: object;
}

/** Variables that are read again together, since each call of the inspector copies a whole scope. */
interface Group {
  readonly first: Variable;
  readonly names: Map<string, StateName>;
}

export class Watches {
  readonly #checks: (() => StateName | undefined)[] = [];
  readonly #groups = new Map<object, Group[]>();

  /** `isExact` reads the variable through its own function. Otherwise any function that sees the same value will do. */
  addVariable(variable: Variable, name: StateName, isExact: boolean): void {
    const groups = this.#groups.getOrInsert(variable.identity, []);
    const fits = ({ first }: Group): boolean =>
      isExact
        ? first.holder === variable.holder
        : variable.name in first.scope.object &&
          Object.is(valueIn(first.scope, variable.name), valueIn(variable.scope, variable.name));
    const group = groups.findLast(fits) ?? { first: variable, names: new Map() };
    if (group.names.size === 0) groups.push(group);
    group.names.set(variable.name, name);
  }

  addMember(object: object, key: string, name: StateName): void {
    const before = memberOf(object, key);
    this.#checks.push(() => (isJournalled(object) || isSame(before, memberOf(object, key)) ? undefined : name));
  }

  addObject(object: object, name: StateName, before: Members, isLeaf: boolean = false): void {
    this.#checks.push(() => {
      const key = changedKey(before, membersOf(object, isLeaf));
      return key === MISSING || isJournalled(object) ? undefined : memberName(name, key);
    });
  }

  /** An entry whose key a run has created is left out, since no later run can look it up. */
  addWeakEntries(object: object, name: StateName, isOutside: (key: unknown) => boolean): void {
    const before = weakEntriesOf(object) ?? new Map<unknown, unknown>();
    this.#checks.push(() => {
      const after = weakEntriesOf(object) ?? before;
      const keys = [...before.keys(), ...after.keys().filter(isOutside)];
      const differs = (key: unknown): boolean =>
        before.has(key) !== after.has(key) || !Object.is(before.get(key), after.get(key));
      return keys.some(differs) ? name : undefined;
    });
  }

  changes(): readonly StateName[] {
    const variables = [...this.#groups.values()].flat().flatMap(({ first: { holder, index, scope }, names }) => {
      const now = hiddenOf(holder).scopes[index] as Scope;
      return [...names].flatMap(([key, name]) => (isSame(valueIn(scope, key), valueIn(now, key)) ? [] : [name]));
    });
    return [...variables, ...this.#checks.flatMap((check) => check() ?? [])];
  }
}
