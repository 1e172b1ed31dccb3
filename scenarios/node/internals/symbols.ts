/** Finds the properties that Node.js hides behind symbols. */

/** Returns the symbols of an object's own properties that have this description. */
export const symbolsOf = (owner: object, name: string): readonly symbol[] =>
  Object.getOwnPropertySymbols(owner).filter(({ description }) => description === name);

export const hiddenValueOf = (owner: object, name: string): unknown =>
  symbolsOf(owner, name).map((key) => Reflect.get(owner, key))[0];
