/**
 * Finds out from a function's text how it uses the variables around it.
 *
 * Invariant: a use counts as a read, unless it is recognised as one whose result cannot depend on the old value.
 */
import type { AnyNode } from 'acorn';
import { analyze } from 'eslint-scope';
import { type Parents, parentsIn, tryParsing, wordsIn } from './syntax.ts';

export interface Use {
  /** The name of a variable, or `this`. */
  readonly variable: string;
  /** The members that follow it, as far as the text names them. */
  readonly path: readonly string[];
  /** `call` calls the last member, `assign` assigns it, and `store` assigns one of its members that has no fixed name. */
  readonly action: 'get' | 'call' | 'assign' | 'store';
  /** Whether the function ignores the result of the call, or the value that it replaces. */
  readonly isBlind: boolean;
}

export interface FunctionUses {
  readonly uses: readonly Use[];
  /** Whether it is an arrow function that uses the `this` of its surroundings, which V8 does not show. */
  readonly capturesThis: boolean;
}

/** Matches the functions and methods that ignore what their callbacks return. */
const IGNORES_RESULT = /^(?:on|once|add(?:Event)?Listener|forEach|finally|set(?:Timeout|Interval|Immediate)|nextTick)$/;

/** Returns the fixed name of a member, or undefined if it is computed. */
const keyOf = (member: AnyNode): string | undefined => {
  if (member.type !== 'MemberExpression') return undefined;
  const { property, computed } = member;
  if (property.type === 'Literal') return String(property.value);
  if (property.type === 'PrivateIdentifier') return `#${property.name}`;
  return property.type === 'Identifier' && !computed ? property.name : undefined;
};

/** Whether the value of an expression is dropped. `isTrivial` is true if it may be returned by a short arrow function. */
const isDropped = (node: AnyNode, parents: Parents, isTrivial: boolean): boolean => {
  const parent = parents.get(node) as AnyNode;
  const isParentDropped = (): boolean => isDropped(parent, parents, isTrivial);
  if (parent.type === 'ExpressionStatement') return parents.get(parent)?.type !== 'Program';
  if (parent.type === 'UnaryExpression') return parent.operator === 'void';
  if (parent.type === 'ForStatement') return parent.test !== node;
  if (parent.type === 'SequenceExpression') return parent.expressions.at(-1) !== node || isParentDropped();
  if (parent.type === 'LogicalExpression') return parent.right === node && isParentDropped();
  if (parent.type === 'ConditionalExpression') return parent.test !== node && isParentDropped();
  if (parent.type === 'AwaitExpression' || parent.type === 'ChainExpression') return isParentDropped();
  if (parent.type !== 'ArrowFunctionExpression') return false;
  const call = parents.get(parent) as AnyNode;
  if (isTrivial || call.type !== 'CallExpression' || call.callee === parent) return isTrivial;
  const name = call.callee.type === 'Identifier' ? call.callee.name : (keyOf(call.callee) ?? '');
  return IGNORES_RESULT.test(name) || (/^(?:then|catch)$/.test(name) && isDropped(call, parents, false));
};

const hasEffects = (node: AnyNode): boolean =>
  [node, ...parentsIn(node).keys()].some(({ type }) => /^(?:Call|New|Await|Yield|Assignment|Update|Tagged)/.test(type));

/** Returns whether an assignment to `target` ignores its old value, or undefined if `target` is not assigned. */
const isAssignedBlindly = (target: AnyNode, parents: Parents): boolean | undefined => {
  const parent = parents.get(target) as AnyNode;
  if (parent.type === 'UpdateExpression') return isDropped(parent, parents, false);
  if (parent.type === 'ArrayPattern') return true;
  if (parent.type === 'Property' && parent.value === target && parents.get(parent)?.type === 'ObjectPattern')
    return true;
  if (parent.type !== 'AssignmentExpression' || parent.left !== target) return undefined;
  if (parent.operator === '=') return true;
  // With `client ??= connect()`, the old value decides whether the right side runs.
  const isShortCircuit = /^(?:\|\||&&|\?\?)=$/.test(parent.operator);
  return isDropped(parent, parents, false) && !(isShortCircuit && hasEffects(parent.right));
};

const useAt = (start: AnyNode, variable: string, parents: Parents): Use => {
  const path: string[] = [];
  for (let node = start; ;) {
    const parent = parents.get(node) as AnyNode;
    if (parent.type === 'CallExpression' && parent.callee === node)
      return { variable, path, action: 'call', isBlind: isDropped(parent, parents, true) };
    const isMember = parent.type === 'MemberExpression' && parent.object === node;
    const key = isMember ? keyOf(parent) : undefined;
    if (key === undefined) {
      const isBlind = isAssignedBlindly(isMember ? parent : node, parents);
      const action = isBlind === undefined ? 'get' : isMember ? 'store' : 'assign';
      return { variable, path, action, isBlind: isBlind === true };
    }
    path.push(key);
    node = parent;
  }
};

/** Returns the function or class member whose `this` a node has. */
const ownerOfThis = (node: AnyNode, parents: Parents): AnyNode | undefined => {
  const parent = parents.get(node);
  return parent === undefined || /^(?:Function|PropertyDefinition|StaticBlock)/.test(parent.type)
    ? parent
    : ownerOfThis(parent, parents);
};

const analysed = (text: string): FunctionUses => {
  // The text of a function is an expression, or else a method.
  const tree = tryParsing(`(${text})`) ?? tryParsing(`({${text}})`) ?? tryParsing(`(class {${text}})`);
  if (tree === undefined) {
    const names = [...new Set(wordsIn(text))];
    return {
      uses: names.map((variable) => ({ variable, path: [], action: 'get', isBlind: false })),
      capturesThis: false,
    };
  }
  const parents = parentsIn(tree);
  const free = analyze(tree as never, { ecmaVersion: 2025, fallback: 'iteration' }).globalScope?.through ?? [];
  const selves = [...parents.keys()].filter(({ type }) => type === 'ThisExpression');
  return {
    uses: [
      ...free.map(({ identifier }) => useAt(identifier as AnyNode, identifier.name, parents)),
      ...selves.map((self) => useAt(self, 'this', parents)),
    ],
    capturesThis: selves.some((self) => ownerOfThis(self, parents) === undefined),
  };
};

const known = new Map<string, FunctionUses>();

export const usesIn = (text: string): FunctionUses => known.getOrInsertComputed(text, analysed);
