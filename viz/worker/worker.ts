/**
 * The worker that runs simulations, so that the web UI stays responsive. It uses the same modules as Node.js, so trace
 * hashes match.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { runFaultCase } from '../../scenarios/check/caseRun.ts';
import { findScenario } from '../../scenarios/index.ts';
import { runScenario } from '../../sim/run/run.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import type * as filesModule from './files.ts';
import { afterLua, withLua } from './lua.ts';
import type {
  MessageToWorker,
  Request,
  RunRequestName,
  WorkerRequestName,
  WorkerRequests,
  WorkerResponse,
} from './messages.ts';
import { findAnchors } from '../model/anchors.ts';
import { type Slice, buffersOf } from '../model/window/slice.ts';
import { type RunInProgress, RunStore } from '../model/runStore.ts';
import type { Language } from '../texts/language.ts';
import { SENTENCES } from '../texts/sentences.ts';
import { errorText, loadLocalizer } from '../texts/localizer.ts';
import { evidenceOfLoss } from '../model/story/evidence.ts';
import { readRange } from '../model/window/range.ts';
import { withRules } from '../../sim/fault/runRules.ts';

type Files = typeof filesModule;

/** Loads the file support module on first use. */
const files = (): Promise<Files> => import('./files.ts');

/** Returns a built-in scenario, synchronously unless it needs a deployment file. */
const named = (name: string): ResolvedScenario | Promise<ResolvedScenario> => {
  const known = findScenario(name);
  if (known === null) throw new ScenarioError(said`unknown scenario '${name.slice(0, NAME_SHOWN_MAX)}'`);
  const { topology } = known;
  return 'file' in topology ? files().then(({ scenarioWithFile }) => scenarioWithFile(name)) : { ...known, topology };
};

const NAME_SHOWN_MAX = 80;

const runStore = new RunStore();
let language: Language = 'en';

const timed = <Made extends { readonly wallMs: number }>(make: () => Made): Made => {
  const started = performance.now();
  return { ...make(), wallMs: Math.max(1, Math.round(performance.now() - started)) };
};

type ShortName = Exclude<WorkerRequestName, RunRequestName>;

type Maybe<Made> = Made | Promise<Made>;

type Handlers = {
  readonly [Name in ShortName]: (ask: WorkerRequests[Name]['ask'], id: number) => Maybe<WorkerRequests[Name]['answer']>;
};

type LongHandlers = { readonly [Name in RunRequestName]: (ask: WorkerRequests[Name]['ask']) => Maybe<RunInProgress> };

const handlers: Handlers = {
  report: async ({ scenario, seed }) => {
    const source = await named(scenario);
    return timed(() => runScenario(source, seed));
  },
  slice: ({ run, request }) => runStore.slice(run, request),
  record: ({ run, row }) => runStore.record(run, row),
  loss: ({ run, index }) => evidenceOfLoss(runStore.played(run, false), index),
  range: ({ run, request }) => readRange(runStore.played(run, false), request),
  console: ({ run, at, node, commands }) => runStore.ask(run, at, node, commands),
  consoleResult: ({ run, change }) => runStore.consoleResult(run, change),
  beliefs: ({ run, slot }) => runStore.beliefs(run, slot),
  anchors: ({ run, anchors }) => findAnchors(runStore.recording(run), anchors),
  difference: ({ left, right }) => runStore.difference(left, right),
  rowAt: ({ run, at }) => runStore.rowAt(run, at),
  search: ({ run, text }) => runStore.search(run, text),
  messageWords: ({ run }) => runStore.messageWords(run),
  presets: ({ run }) => runStore.presets(run),
  advice: ({ run }) => runStore.advice(run),
  export: async ({ run, format, from, to }) =>
    (await import('../model/export/exports.ts')).exportText(runStore.played(run, format === 'run'), format, from, to),
  outcome: ({ scenario, seed, endsEarly }) => runFaultCase(scenario, seed, {}, endsEarly),
  topology: async ({ scenario }) => (await named(scenario)).topology,
  quorumResult: async (cell) => (await import('./quorumRuns.ts')).simulatedResult(cell),
  quorumScenario: async (cell) => (await import('./quorumRuns.ts')).watchedScenario(cell),
  claim: async ({ n }, id) =>
    (await import('./measureClaim.ts')).measureClaim(n, (done) => respond({ id, kind: 'progress', done })),
  openRuns: () => runStore.openRuns(),
  speak: ({ language: chosen }) => {
    language = chosen;
    runStore.speak(SENTENCES[chosen]);
    return null;
  },
};

const longHandlers: LongHandlers = {
  open: ({ scenario, seed, rules }) => {
    const source = named(scenario);
    const open = (read: ResolvedScenario): RunInProgress =>
      runStore.open(rules === undefined ? read : withRules(read, rules), seed);
    return source instanceof Promise ? source.then(open) : open(source);
  },
  openText: async ({ text, name, seed }) => runStore.openSource((await files()).openedSource(text, name, seed)),
  fork: ({ parent, change }) => runStore.fork(parent, change),
};

const isLong = (name: WorkerRequestName): name is RunRequestName => name in longHandlers;

/** How long the worker computes before it checks for new requests. */
const TURN_MS = 30;

/** The queue of runs that are being computed or waiting. */
let openings: readonly {
  readonly id: number;
  readonly run: RunInProgress;
  readonly again: () => Maybe<RunInProgress>;
}[] = [];
/** The IDs of the run requests that are waiting for a module to load. */
let loading: readonly number[] = [];
let isAwake = false;
/**
 * The channel through which the worker schedules its next chunk of work. A message to itself arrives after pending
 * requests, but sooner than a timer.
 */
const turns = new MessageChannel();

const respond = (answer: WorkerResponse, given: Transferable[] = []): void => postMessage(answer, { transfer: given });

const fail = (id: number, error: unknown): void =>
  void loadLocalizer(language).then((localize) =>
    respond({ id, kind: 'failure', message: errorText(error, localize) }),
  );

const wake = (): void => {
  if (isAwake) return;
  isAwake = true;
  turns.port2.postMessage(null);
};

/**
 * Simulates the first queued run for up to `TURN_MS`. If none is queued, prepares replay checkpoints, which speed up
 * inspecting the displayed run.
 */
const turn = (): void => {
  const [first] = openings;
  const until = performance.now() + TURN_MS;
  if (first === undefined) {
    if (runStore.tend()) wake();
    return;
  }
  const { id, run, again } = first;
  runStore.onBegin = (outline) => respond({ id, kind: 'outline', outline });
  try {
    let step = run.next();
    while (step.done !== true && performance.now() < until) step = run.next();
    if (step.done === true) respond({ id, kind: 'answer', answer: step.value });
    else respond({ id, kind: 'progress', done: step.value });
    if (step.done === true) openings = openings.slice(1);
  } catch (error) {
    openings = openings.slice(1);
    const retry = afterLua(error, again);
    if (retry === null) fail(id, error);
    else load(id, retry, again);
  }
  wake();
};

turns.port1.addEventListener('message', () => {
  isAwake = false;
  turn();
});
turns.port1.start();

const handleRequest = ({ id, name, ask }: Request): void => {
  if (isLong(name)) {
    const begin = longHandlers[name] as (asked: Request['ask']) => Maybe<RunInProgress>;
    const again = (): Maybe<RunInProgress> => begin(ask);
    const run = again();
    if (run instanceof Promise) load(id, run, again);
    else openings = [...openings, { id, run, again }];
    return;
  }
  const handle = handlers[name] as (asked: Request['ask'], id: number) => Maybe<WorkerRequests[ShortName]['answer']>;
  const answer = withLua(() => handle(ask, id));
  if (answer instanceof Promise)
    answer.then(
      (made) => respond({ id, kind: 'answer', answer: made }),
      (error: unknown) => fail(id, error),
    );
  else respond({ id, kind: 'answer', answer }, name === 'slice' ? buffersOf(answer as Slice) : []);
};

/** Queues a run once its modules have loaded, unless it has been cancelled meanwhile. */
const load = (id: number, opening: Promise<RunInProgress>, again: () => Maybe<RunInProgress>): void => {
  loading = [...loading, id];
  const loaded = (then: () => void): void => {
    if (!loading.includes(id)) return;
    loading = loading.filter((other) => other !== id);
    then();
    wake();
  };
  opening.then(
    (run) =>
      loaded(() => {
        openings = [...openings, { id, run, again }];
      }),
    (error: unknown) => loaded(() => fail(id, error)),
  );
};

addEventListener('message', ({ data }: MessageEvent<MessageToWorker>) => {
  if (data.name === 'stop') {
    for (const id of [...loading, ...openings.map((opening) => opening.id)]) respond({ id, kind: 'stopped' });
    openings = [];
    loading = [];
    return;
  }
  try {
    handleRequest(data);
  } catch (error) {
    fail(data.id, error);
  }
  wake();
});
