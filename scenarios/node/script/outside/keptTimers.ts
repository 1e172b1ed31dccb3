/** Recognises a timer that a package keeps in one of its modules, rather than in an object that it has handed out. */
import { readFileSync } from 'node:fs';
import { types } from 'node:util';
import type { AnyNode } from 'acorn';
import { type Hidden, type Scope, fileOfScript, hiddenOf } from '../../internals/inspector.ts';
import type { Timeout } from '../../runtime/timers.ts';
import { ownerOfFile } from './owners.ts';
import { parentsIn, tryParsing } from './syntax.ts';

/** The variables that CommonJS and Jest give a module. */
const PARAMETERS = ['exports', 'require', 'module', '__filename', '__dirname', 'jest'];
/** A shorter text may be that of functions in several files. */
const TEXT_LENGTH_MIN = 24;

/** The texts of callbacks that belong to no package. The inspector is too slow to ask about them in each run. */
const foreignTexts = new Set<string>();
const topNames = new Map<string, ReadonlySet<string>>();

const declaredBy = (node: AnyNode): readonly AnyNode[] => {
  if (node.type === 'VariableDeclaration') return node.declarations.map(({ id }) => id);
  return (node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration') && node.id ? [node.id] : [];
};

const topNamesOf = (file: string): ReadonlySet<string> => {
  const program = tryParsing(readFileSync(file, 'utf8'));
  const patterns = program?.type === 'Program' ? program.body.flatMap(declaredBy) : [];
  const nodes = patterns.flatMap((pattern) => [pattern, ...parentsIn(pattern).keys()]);
  return new Set([...PARAMETERS, ...nodes.flatMap((node) => (node.type === 'Identifier' ? [node.name] : []))]);
};

/** V8 describes the scope of a CommonJS module as that of any anonymous function, so its names must show what it is. */
const isModuleScope = ({ description, object }: Scope, file: string): boolean =>
  description === 'Module' ||
  (description === 'Closure' &&
    Object.keys(object).length > 0 &&
    Object.keys(object).every((name) => topNames.getOrInsertComputed(file, topNamesOf).has(name)));

const holds = (value: unknown, timer: Timeout): boolean =>
  value === timer ||
  (Object(value) === value &&
    !types.isProxy(value) &&
    !Array.isArray(value) &&
    !ArrayBuffer.isView(value) &&
    Object.values(Object.getOwnPropertyDescriptors(value)).some((property) => property.value === timer));

const codeOf = (callback: object): Hidden & { readonly isBound: boolean } => {
  const hidden = hiddenOf(callback);
  const target = hidden.slots.get('[[TargetFunction]]') as object | undefined;
  return target === undefined ? { ...hidden, isBound: false } : { ...codeOf(target), isBound: true };
};

/**
 * Returns the name of the package that keeps the timer, or null. It does if a variable of the callback's module holds the
 * timer, directly or as a member. It also does if the timer fires once, and its callback can see nothing but that
 * module, as one does that empties a queue and resets a flag.
 */
export const keeperOf = (timer: Timeout): string | null => {
  const { origin } = timer;
  const text = origin === null ? '' : Function.prototype.toString.call(origin.callback);
  if (origin === null || foreignTexts.has(text)) return null;
  const { scriptId, scopes, isBound } = codeOf(origin.callback);
  const file = fileOfScript(scriptId);
  const { kind, name } = ownerOfFile(file);
  if (file === undefined || kind === 'user' || kind === 'closed' || file.startsWith('node:')) {
    if (text.length > TEXT_LENGTH_MIN && !text.endsWith('{ [native code] }')) foreignTexts.add(text);
    return null;
  }
  const [outermost, ...inner] = scopes.filter(({ description }) => description !== 'Script').toReversed();
  if (outermost === undefined) return null;
  // V8 does not show the `this` that an arrow function has captured.
  const hasOwner = isBound || origin.values.length > 0 || /\b(?:this|super|arguments)\b/.test(text);
  const isAlone = inner.length === 0 && !timer.repeats && !hasOwner;
  const isKept = isAlone || Object.values(outermost.object).some((value) => holds(value, timer));
  return isKept && isModuleScope(outermost, file) ? name : null;
};
