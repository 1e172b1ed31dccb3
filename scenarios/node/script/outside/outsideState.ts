/**
 * Keeps the runs of one `simulate()` call from seeing each other through state outside the body. That state is recorded
 * before the first run, and compared after each. Only `process.env` and HTTP mocks are restored: a variable of a closure
 * cannot be set.
 *
 * Invariant: no run begins once one has changed state that the body can read.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { hasInspector } from '../../internals/inspector.ts';
import { shownPath } from '../../io/files.ts';
import { listText } from '../../sweep/sweepText.ts';
import { runOutsideScript } from '../../loop/context.ts';
import { withText } from '../../errors/errorText.ts';
import type { EventLoop } from '../../loop/eventLoop.ts';
import { saveEnvironment } from './environment.ts';
import { Globals } from './globals.ts';
import { saveHttpMock } from './httpMocks.ts';
import { watchKeptModules } from '../modules/keptModules.ts';
import { ownerOfFile } from './owners.ts';
import { Reach } from './reach.ts';
import { readByRealCallbacks } from './realCallbacks.ts';
import { type StateName, isShared, nameText, variableOf } from './stateName.ts';
import { WrittenFiles } from './writtenFiles.ts';
import type { ScriptFailure } from '../../loop/loopHooks.ts';
import { type Remark, notJudged } from '../../sweep/remarks.ts';

const NAMES_MAX = 5;

const textsOf = (names: readonly StateName[]): readonly string[] => {
  const all = [...new Set(names.map(nameText))];
  return all.length <= NAMES_MAX ? all : [...all.slice(0, NAMES_MAX), `${all.length - NAMES_MAX} more`];
};

const sharedOption = (names: readonly string[]): string =>
  `shared: [${[...new Set(names)].map((name) => `'${name}'`).join(', ')}]`;

const problemText = (headline: string, names: readonly StateName[], harmless: string): string =>
  [
    `simulate: ${headline}:`,
    ...textsOf(names).map((text) => `  ${text}`),
    'Do one of these:',
    '  - Create it inside the body.',
    '  - Import its module only inside the body, with await import(). Each run then gets a fresh copy.',
    ...(names.some(({ maker }) => maker !== undefined && maker !== 'Node.js')
      ? ['  - Run the application with sim.start, which also loads its packages again.']
      : []),
    `  - If ${harmless}, list it in the options: ${sharedOption(names.map(variableOf))}`,
  ].join('\n');

const fileError = (path: string): Error =>
  new ScenarioError(
    [
      `simulate: the body reads the file ${path}, which an earlier run has changed, so the test could pass on what that run has left. Do one of these:`,
      '  - Create it inside the body: in a new folder from fs.mkdtemp(), or by overwriting or removing it before the first read.',
      `  - If no result depends on it, list it in the options: ${sharedOption([path])}`,
    ].join('\n'),
  );

export class OutsideState {
  /** Says which state a run has changed, once one has. */
  problem: string | null = null;
  readonly shared: readonly string[];
  readonly #body: unknown;
  readonly #reach = new Reach();
  readonly #files: WrittenFiles;
  readonly #modules = new Set<unknown>();
  readonly #httpMocks: (() => void)[] = [];
  /** The number of the reach's objects that have been searched for HTTP mocks. */
  #searched = 0;
  #globals: Globals | undefined;
  /** The error for a file that a run has read, or for a module that it has imported. It ends the test. */
  #refusal: Error | null = null;
  /** How the run that has changed the state has failed, if it has. */
  #failure: ScriptFailure | null = null;

  constructor(body: unknown, shared: readonly string[]) {
    this.#body = body;
    this.shared = shared;
    this.#files = new WrittenFiles(shared, (path) => (this.#refusal ??= fileError(path)));
  }

  /** Call it before each run. Throws if the run must not begin. */
  prepare(): void {
    this.check();
    for (const restore of this.#httpMocks) restore();
    if (this.#globals !== undefined) return;
    const refusal = this.#add(this.#body, { path: 'the body', file: '' });
    if (refusal !== null) throw refusal;
    this.#globals = new Globals(this.#reach);
  }

  /** Follows what a run does to the environment, to files, and to the modules that it imports. */
  watch(loop: EventLoop): Disposable {
    const stops = [saveEnvironment(), this.#files.watch(), () => watchKeptModules(null)];
    watchKeptModules((file, exports) => {
      const { kind, name } = ownerOfFile(file);
      if (this.#modules.has(exports) || kind === 'closed' || kind === 'harmless') return;
      this.#modules.add(exports);
      const own = kind === 'user' ? { path: 'exports', file } : { path: name, file, maker: name };
      const add = (): void => {
        this.#refusal ??= runOutsideScript(() => this.#add(exports, own));
        // Throwing makes the import fail, so that the body cannot go on to use the module.
        if (this.#refusal !== null) throw loop.fail(this.#refusal);
      };
      // A module may configure a package while it loads, as with `dayjs.extend`.
      if (kind === 'package' && loop.waits.hasImports)
        loop.when(
          () => !loop.waits.hasImports,
          () => loop.guard(add),
        );
      else add();
    });
    return { [Symbol.dispose]: () => stops.forEach((stop) => stop()) };
  }

  /** Call it after each run, with the run's own failure. Throws if the run was refused a file or a module. */
  compare(failure: ScriptFailure | null): void {
    if (this.#refusal !== null) throw this.#refusal;
    const changed = this.#unshared([...this.#reach.read.changes(), ...(this.#globals?.changes() ?? [])]);
    if (changed.length === 0) return;
    this.#failure = failure;
    this.problem = problemText(
      'a run has changed state outside the body, so a later run could pass on what it has left there',
      changed,
      'no result depends on it',
    );
  }

  /** Throws if a run has changed the state. */
  check(): void {
    if (this.problem === null) return;
    if (this.#failure === null) throw new ScenarioError(this.problem);
    throw withText(this.#failure.error, this.problem);
  }

  /** Names the collectors that runs have changed, apart from those in `shared`. */
  collectors(): readonly string[] {
    return textsOf(this.#unshared(this.#reach.written.changes()));
  }

  /** Returns what a pass leaves open. */
  remarks(): readonly Remark[] {
    if (!hasInspector()) return [notJudged("state outside the body, since that needs Node's inspector")];
    const files = [...new Set(this.#reach.hiddenSelves.values())].map(shownPath);
    const remark = (start: string, list: readonly string[]): readonly Remark[] =>
      list.length === 0 ? [] : [notJudged(`${start} ${listText(list, 'and')}`)];
    return [
      ...remark('what all runs have collected in', this.collectors()),
      ...remark('what all runs share in', this.shared),
      ...remark("the state that an arrow function reaches through 'this' in", files),
    ];
  }

  #unshared(names: readonly StateName[]): readonly StateName[] {
    return names.filter((name) => !isShared(name, this.shared));
  }

  /** Records what `value` leads to. Returns an error if a real callback could pass on what a run puts there. */
  #add(value: unknown, name: StateName): Error | null {
    const known = this.#reach.writes.length;
    this.#reach.add(value, name);
    for (const holder of this.#reach.holders.drop(this.#searched)) {
      const restore = saveHttpMock(holder);
      if (restore !== undefined) this.#httpMocks.push(restore);
      this.#searched++;
    }
    const exposed =
      this.#reach.writes.length > known ? this.#unshared(readByRealCallbacks(this.#reach, this.#body)) : [];
    if (exposed.length === 0) return null;
    return new ScenarioError(
      problemText(
        'the body writes to state that a real timer or listener reads, which could send its data to a real server during the test',
        exposed,
        'that callback sends nothing',
      ),
    );
  }
}
