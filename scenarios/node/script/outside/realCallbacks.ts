/** Finds the state that a body can fill while the user's real timers and listeners read it, and could send it on. */
import type { AnyNode } from 'acorn';
import { listenersOf } from '../../internals/emitters.ts';
import { fileOfFunction, sourceOfScript } from '../../internals/inspector.ts';
import { activeHandles, realProcess } from '../../internals/process.ts';
import { pendingTimeouts } from '../../internals/timers.ts';
import { isGuarded } from '../../loop/intercept/realLibraries.ts';
import { ownerOfFile } from './owners.ts';
import { Reach } from './reach.ts';
import type { StateName } from './stateName.ts';
import { parentsIn, tryParsing, wordsIn } from './syntax.ts';

/** Matches a loop that has no fixed end, and waits. One that waits for `sim` belongs to a body. */
const WAITING_LOOP = /^(?![^]*\bsim\.)(?:while|do|for\s*\(\s*;|for await)[^]*\bawait\b/;

/**
 * Returns the words of a script's waiting loops, and of the functions and methods that they name. V8 does not show what
 * a sleeping loop will go on to use, so only its text can tell.
 */
const wordsOfWaitingLoops = (source: string, body: string): ReadonlySet<string> => {
  const tree = /\bawait\b/.test(source) ? tryParsing(source) : undefined;
  const nodes = tree === undefined ? [] : [...parentsIn(tree).keys()];
  const textOf = ({ start, end }: AnyNode): string => source.slice(start, end);
  const definitions = Map.groupBy(nodes, (node) => {
    const { id, key, init, value } = node as unknown as Partial<
      Record<string, { type?: string; name?: string } | null>
    >;
    return /Function/.test((init ?? value ?? node).type ?? '') ? (id ?? key)?.name : undefined;
  });
  const loops = nodes.filter(({ type }) => /^(?:While|DoWhile|For|ForOf)Statement$/.test(type)).map(textOf);
  const words = new Set(loops.filter((text) => WAITING_LOOP.test(text) && !body.includes(text)).flatMap(wordsIn));
  for (const word of words)
    for (const other of (definitions.get(word) ?? []).map(textOf).flatMap(wordsIn)) words.add(other);
  return words;
};

/** `reach` is that of `body`. */
export const readByRealCallbacks = (reach: Reach, body: unknown): readonly StateName[] => {
  const [real, timeouts] = [new Reach(), pendingTimeouts()];
  const listeners = [realProcess, ...activeHandles()].flatMap((emitter) => listenersOf(emitter as object) ?? []);
  const name = { path: '', file: '' };
  for (const root of [...timeouts.flatMap(({ call, args }) => [call, ...args]), ...listeners]) real.add(root, name);
  // In `setInterval(() => this.flush())`, the hidden `this` may be any object whose methods come from the same file.
  for (const file of real.hiddenSelves.values())
    for (const instance of reach.instances.get(file)?.keys() ?? []) real.add(instance, name);
  // The function that resolves a promise has no file.
  const maySleep = timeouts
    .map(({ call }) => fileOfFunction(call))
    .some((file) => !file || ownerOfFile(file).kind === 'user');
  const words = new Set(
    (maySleep ? [...reach.scripts] : []).flatMap((id) => [...wordsOfWaitingLoops(sourceOfScript(id), String(body))]),
  );
  // A pool with real connections refuses a body's call itself.
  return reach.writes
    .filter(({ name: { maker } }) => maker === undefined || !isGuarded(maker))
    .flatMap((write) => (real.reads(write) || words.has(wordsIn(write.name.path).at(-1) ?? '') ? [write.name] : []));
};
