/** Lets a dry run go on after a failed assertion, so that its later assertions are compared too. */
import assert from 'node:assert';
import { syncBuiltinESMExports } from 'node:module';
import { withLongStacks } from '../../runtime/longStacks.ts';
import { currentProcess } from '../../loop/context.ts';
import type { AnyFunction } from '../../loop/replace.ts';
import { jestMatchers } from './expectState.ts';
import { isJest } from './jestTests.ts';

/** Matches the functions of `node:assert` that compare values. */
const COMPARISON = /^(?:ok|match|doesNotMatch|.*[eE]qual)$/;

/** Matches the methods of Vitest's `expect` that throw, and the one with which Chai's own do. */
const MATCHER = /^(?:to[A-Z]|assert$)/;

const matchersOf = (prototype: object): readonly string[] =>
  Object.entries(Object.getOwnPropertyDescriptors(prototype)).flatMap(([name, { value }]) =>
    MATCHER.test(name) && typeof value === 'function' ? [name] : [],
  );

type Around = (real: () => unknown, self: unknown) => unknown;

/** Puts `around` between scripts and the named functions. Returns the functions that remove it. */
const wrap = (owner: object, names: readonly string[], around: Around): readonly (() => void)[] =>
  names.map((name) => {
    const original = Reflect.get(owner, name) as AnyFunction;
    // A module that is loaded meanwhile can keep the proxy.
    const isActive = (): boolean => currentProcess() !== undefined && Reflect.get(owner, name) === proxy;
    const apply = (_: unknown, self: unknown, args: unknown[]): unknown =>
      isActive() ? around(() => original.apply(self, args), self) : original.apply(self, args);
    const proxy: AnyFunction = new Proxy<AnyFunction>(original, { apply });
    Reflect.set(owner, name, proxy);
    return () => void Reflect.set(owner, name, original);
  });

/**
 * Makes the failed assertions of scripts be added to `errors` instead of being thrown, for `node:assert` and the `expect`
 * of Vitest. Those of Jest are added to its `suppressedErrors`. Returns a function that ends this.
 */
export const deferAssertions = (errors: unknown[]): (() => void) => {
  const catching: Around = (real) => {
    try {
      return withLongStacks(Error, real);
    } catch (error) {
      return void errors.push(error);
    }
  };
  const suppressing: Around = (real, context) => {
    (context as { dontThrow?(): void } | undefined)?.dontThrow?.();
    return real();
  };
  const { chai } = (Reflect.get(globalThis, '__vitest_index__') ?? {}) as {
    chai?: { Assertion: { prototype: object } };
  };
  const comparisons = Object.keys(assert).filter((name) => COMPARISON.test(name));
  const removers = [
    ...[assert, assert.strict].flatMap((owner) => wrap(owner, comparisons, catching)),
    ...(chai === undefined ? [] : wrap(chai.Assertion.prototype, matchersOf(chai.Assertion.prototype), catching)),
    ...(isJest() ? wrap(jestMatchers(), Object.keys(jestMatchers()), suppressing) : []),
  ];
  syncBuiltinESMExports();
  return () => {
    for (const remove of removers) remove();
    syncBuiltinESMExports();
  };
};
