/**
 * The worker that runs a sandbox session, or the mirror of a live deployment. It replies in the order of the requests.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { RecordingPart } from '../../sim/run/live/increments.ts';
import type { InteractiveRun } from '../../sim/run/live/interactiveRun.ts';
import { runScenario } from '../../sim/run/run.ts';
import type { ExpandedScenario } from '../../sim/model/scenario.ts';
import { forecast } from '../model/sandbox/forecast.ts';
import { grade } from '../model/sandbox/grade.ts';
import { Mirror } from '../model/sandbox/mirror.ts';
import { outcomeOf } from '../model/sandbox/outcome.ts';
import { Sandbox } from '../model/sandbox/sandbox.ts';
import { readScript } from '../model/sandbox/script.ts';
import { loadLua } from './lua.ts';
import type { SandboxRequest, SandboxRequests, SandboxResponse, SandboxSnapshot } from './sandboxMessages.ts';

type Handlers = {
  readonly [Name in keyof SandboxRequests]: (
    ask: Parameters<SandboxRequests[Name]>[0],
  ) => ReturnType<SandboxRequests[Name]> | Promise<ReturnType<SandboxRequests[Name]>>;
};

let current: Sandbox | Mirror | null = null;

const sandbox = (): Sandbox => {
  if (current instanceof Sandbox) return current;
  throw new Error('no session is open');
};

const snapshotAfter = (change: (session: Sandbox) => void): SandboxSnapshot => {
  change(sandbox());
  return { frame: sandbox().frames.next(), script: sandbox().script };
};

const recorded = (run: InteractiveRun | undefined): { readonly scenario: ExpandedScenario; readonly seed: number } => {
  const scenario = run?.recording() ?? null;
  if (run === undefined || scenario === null) throw new ScenarioError(said`the session is too large to be saved`);
  return { scenario, seed: run.world.kernel.seed };
};

const handlers: Handlers = {
  open: (script) => {
    current = new Sandbox(readScript(script));
    return snapshotAfter(() => undefined);
  },
  pass: (micros) => snapshotAfter((session) => session.goTo(session.run.nowMicros + micros)),
  goTo: (micros) => snapshotAfter((session) => session.goTo(micros)),
  act: (deed) => snapshotAfter((session) => session.act(deed)),
  hinder: ({ flight, how }) => snapshotAfter((session) => session.disruptMessage(flight, how)),
  forecast,
  outcome: outcomeOf,
  grade: (challenge) => grade(challenge, sandbox().script),
  follow: async (url) => {
    const query = current instanceof Mirror ? `?run=${current.number}&after=${current.run.nowMicros}` : '';
    const part = (await (await fetch(`${url}recording${query}`)).json()) as RecordingPart;
    if (part.start !== null) current = new Mirror(part.run, part.start);
    const state = (current as Mirror).follow(part);
    return { state, frame: (current as Mirror).frames.next() };
  },
  report: () => {
    const { scenario, seed } = recorded(current?.run);
    return runScenario(scenario, seed);
  },
  scenario: (reached) => {
    const { scenario, seed } = recorded(current instanceof Sandbox ? current.wholeRun(reached) : current?.run);
    return { text: `${JSON.stringify(scenario, null, 1)}\n`, seed };
  },
};

const answer = async ({ id, name, ask }: SandboxRequest): Promise<SandboxResponse> => {
  try {
    return { id, answer: await handlers[name](ask as never) };
  } catch (error) {
    return { id, failure: error instanceof ScenarioError ? error.said : String(error) };
  }
};

/**
 * The tail of the request queue. It starts by loading Lua, since a run cannot wait for Lua in the middle of a command.
 */
let last: Promise<unknown> = loadLua().catch(() => undefined);

addEventListener('message', ({ data }: MessageEvent<SandboxRequest>) => {
  last = last.then(async () => postMessage(await answer(data)));
});
