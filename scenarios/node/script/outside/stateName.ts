/** Names a piece of state by the variable through which the user's code reaches it. */
import { shownPath } from '../../io/files.ts';

export interface StateName {
  /** A variable and its members, such as `mailer.#sent`. */
  readonly path: string;
  /** The file of that variable, or '' for a global. */
  readonly file: string;
  /** The package that has created the object, if one has. */
  readonly maker?: string | undefined;
}

const PATH_LENGTH_MAX = 60;
const MEMBER = /^#?[\p{ID_Start}$_][\p{ID_Continue}$]*$/u;

/** Returns the name of a member. Entries, a length, and the members of a package's object, have the name of their holder. */
export const memberName = (name: StateName, key: unknown): StateName =>
  typeof key === 'string' &&
  key !== 'length' &&
  name.maker === undefined &&
  name.path.length < PATH_LENGTH_MAX &&
  MEMBER.test(key)
    ? { ...name, path: `${name.path}.${key}` }
    : name;

export const variableOf = ({ path }: StateName): string => path.replace(/^globalThis\./, '').replace(/\..*/, '');

export const nameText = ({ path, file, maker }: StateName): string => {
  const notes = [file === '' ? 'a global' : shownPath(file), ...(maker === undefined ? [] : [`an object of ${maker}`])];
  return `${path} (${notes.join(', ')})`;
};

/** Whether the option `shared` lists the state's variable, a path that leads to it, or its package. */
export const isShared = ({ path, maker }: StateName, shared: readonly string[]): boolean =>
  shared.some(
    (one) => one === maker || [path, path.replace(/^globalThis\./, '')].some((own) => `${own}.`.startsWith(`${one}.`)),
  );
