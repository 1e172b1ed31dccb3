/** The implementation of `Simulation`. Its methods are bound, so that a test body can destructure them. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { CLUSTER_KINDS } from '../../../../sim/fault/clusterKinds.ts';
import type { InteractiveRun, RunReport, Step, StrikeReport } from '../../../../sim/index.ts';
import { SETTLED_MICROS, type ServerState, isHealthy } from '../../../../sim/run/live/liveState.ts';
import { DURATION_MS_MAX } from '../../../../sim/model/scenario.ts';
import { isMissed } from '../../../../sim/run/live/steps.ts';
import { FREE_TEXT } from '../../../../sim/base/schema/stored.ts';
import { FUNCTION, checkArgument, checkOptions, integer, predicateField } from '../../../authoring/checkOptions.ts';
import { Faults } from '../../session/faults.ts';
import { WAIT_OPTIONS } from '../../session/waits.ts';
import { Waits } from '../../session/waits.ts';
import { addressOf, sentinelOf, urlOf } from './access.ts';
import { framesOf, withFrames } from '../../errors/callSites.ts';
import type { Chaos } from './chaos.ts';
import { currentProcess, runInScript, runOutsideScript } from '../../loop/context.ts';
import type { ScriptDatabases } from '../database/databases.ts';
import { NodeCalls } from './nodeCalls.ts';
import type { ScriptPrograms } from '../programs/programs.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';
import type { NodeAddress, SentinelAccess, Simulation } from '../body/simulation.ts';
import type { EveryFault } from '../everyFault/everyFault.ts';
import { SpareNeeded, isUnusedSpare, needsSpare } from '../everyFault/spareNode.ts';
import { runOutage } from '../everyFault/singleOutage.ts';
import type { RoundClock } from '../../sweep/outageSteps.ts';
import type { Tasks } from '../body/tasks.ts';
import type { TestSteps } from '../body/testSteps.ts';
import type { Harness } from '../body/harness.ts';

const POLL_MS = 50;
const TIMEOUT_MS = 60_000;
/** The actions for which `sim.inject` resolves only when they are complete. */
const AWAITED_ACTIONS = new Set(['command', 'promote', 'follow', ...CLUSTER_KINDS.map(({ name }) => name)]);

const BOOLEAN = predicateField('true or false', (value) => typeof value === 'boolean');
const DURATION = predicateField(
  'a number of milliseconds',
  (value) => Number.isFinite(value) && (value as number) >= 0,
);

/** Returns a label for a plan step, which may not have been validated yet. */
const stepText = (step: Step | undefined): string => [step?.do, step?.target].join(' ').trim();

export interface ScriptDependencies {
  readonly harness: Harness;
  readonly tasks: Tasks;
  readonly programs: ScriptPrograms;
  readonly databases: ScriptDatabases;
  readonly chaos: Chaos;
  readonly sweep: EveryFault;
  readonly steps: TestSteps;
  /** The map in which the script records whether each `sometimes` assertion has been true. */
  readonly sometimes: Map<string, boolean>;
  /** Replays the run so far. */
  readonly replay: () => RunReport;
}

export class Script extends Faults implements Simulation {
  readonly seed: number;
  readonly #parts: ScriptDependencies;
  readonly #run: InteractiveRun;
  readonly #waits: Waits;
  readonly #calls = new NodeCalls();

  constructor(deps: ScriptDependencies) {
    super((step) => this.inject(step));
    this.#parts = deps;
    this.#run = deps.harness.loop.run;
    this.#waits = new Waits(this.#run);
    this.seed = this.#run.world.kernel.seed;
    deps.harness.loop.afterEachTurn(() => this.#waits.poll());
  }

  get url(): string {
    return urlOf(this.#run.world.scenario.topology);
  }

  get sentinel(): SentinelAccess {
    return sentinelOf(this.#run.world.scenario.topology);
  }

  get nodes(): NodeAddress[] {
    const { topology } = this.#run.world.scenario;
    const isListed = ({ name, kind }: ServerState): boolean =>
      kind === 'redis' && !isUnusedSpare(this.#run.world, name);
    return this.state().servers.flatMap((server) => (isListed(server) ? [addressOf(topology, server.name)] : []));
  }

  readonly state: Simulation['state'] = () => this.#run.state();

  readonly node: Simulation['node'] = (target) => {
    checkArgument('sim.node', 'target', target, FREE_TEXT);
    const { plan, scenario } = this.#run.world;
    const [server] = plan.resolve(target);
    if (server === undefined) throw new ScenarioError(`sim.node: nothing matches '${target}' now`);
    const address = addressOf(scenario.topology, server.name);
    return {
      ...address,
      call: <Reply>(...words: readonly unknown[]) =>
        this.#await(`call ${server.name} ${String(words[0])}`, (caller) => {
          const { traffic } = this.#parts.harness;
          traffic.queued(caller.simulated.name, 'call', [words]);
          const reply = this.#calls.call(caller, server, address, words);
          traffic.announce(reply, words);
          return reply as Promise<Reply>;
        }),
    };
  };

  readonly inject = (step: Step): Promise<StrikeReport> =>
    this.#await(stepText(step), async () => {
      const run = this.#run;
      if (needsSpare(run.world, step)) throw this.#parts.harness.loop.fail(new SpareNeeded());
      this.#waits.mark();
      const injected = runOutsideScript(() => run.inject(step));
      const { resolved, entry } = injected;
      if (isMissed(injected))
        throw new ScenarioError(`${entry.do}: nothing matches ${JSON.stringify(entry.target ?? entry.with)} now`);
      const index = run.world.plan.length - 1;
      const report = (): StrikeReport => run.world.plan.report(index);
      if (AWAITED_ACTIONS.has(entry.do)) while (report().endedMs === undefined) await this.#sleep(1);
      if (report().refused === true) throw new ScenarioError(`${entry.do} ${resolved}: ${report().outcome}`);
      return report();
    });

  readonly chaos: Simulation['chaos'] = (count, options = {}) =>
    this.#await('chaos', async () => {
      const { harness, chaos } = this.#parts;
      const lengthMs = chaos.schedule(count, options) + SETTLED_MICROS / MICROS_PER_MS;
      harness.extendLimit(lengthMs + TIMEOUT_MS);
      await this.#sleep(lengthMs);
      for (let ms = 0; ms < TIMEOUT_MS && !isHealthy(this.#run.world); ms += POLL_MS) await this.#sleep(POLL_MS);
    });

  readonly everyFault: Simulation['everyFault'] = (work, options = {}) =>
    this.#underFault('everyFault', (caller, origin, clock) =>
      this.#parts.sweep.run({ caller, origin }, work, options, clock),
    );

  readonly outage: Simulation['outage'] = (kind, work, options = {}) =>
    this.#underFault(`outage ${String(kind)}`, (caller, origin, clock) => {
      this.#waits.mark();
      return runOutage({ ...this.#parts, machine: caller.simulated.name, origin, clock }, kind, work, options);
    });

  readonly spawn: Simulation['spawn'] = (machine, task) =>
    this.#await(`spawn ${machine}`, () => {
      checkArgument('sim.spawn', 'task', task, FUNCTION);
      const occupant = this.#parts.tasks.reserved.get(machine);
      if (occupant !== undefined)
        throw new ScenarioError(`sim.spawn: '${machine}' runs a ${occupant}; add another machine for the task`);
      return new Promise((resolve) => this.#parts.tasks.start(machine, task, (result) => resolve(result?.value)));
    });

  readonly start: Simulation['start'] = (machine, file, options = {}) =>
    this.#await(`start ${machine}`, (caller) => this.#parts.programs.start(caller, machine, file, options));

  readonly startDatabase: Simulation['startDatabase'] = (machine, database) =>
    this.#await(`startDatabase ${machine}`, async () => {
      const served = await this.#parts.databases.start(machine, database);
      return { ...served, query: (sql, parameters) => this.#await('query', () => served.query(sql, parameters)) };
    });

  readonly sleep: Simulation['sleep'] = (ms) =>
    new Promise((resolve) => {
      checkArgument('sim.sleep', 'ms', ms, DURATION);
      const end = this.#begin(`sleep ${ms}`, new Error());
      this.#setTimer(ms, () => resolve(end()));
    });

  readonly wait: Simulation['wait'] = (event, options = {}) =>
    this.#await(`wait ${event}`, () => {
      checkOptions('sim.wait', options, WAIT_OPTIONS);
      return this.#waits.wait(event, options);
    });

  /** It makes no promises while it polls, since each costs a stack trace. */
  readonly until: Simulation['until'] = <Value>(
    condition: () => Value,
    options: { readonly timeoutMs?: number } = {},
  ): Promise<NonNullable<Awaited<Value>>> =>
    new Promise((resolve, reject) => {
      checkArgument('sim.until', 'condition', condition, FUNCTION);
      checkOptions('sim.until', options, { timeoutMs: integer(1) });
      const { timeoutMs = TIMEOUT_MS } = options;
      const error = new ScenarioError(`sim.until: the condition did not become true in ${timeoutMs / MS_PER_SECOND} s`);
      const ends = [this.#begin('until', error), this.#parts.sweep.waits.beginUntil()];
      let isOver = false;
      const settle = (how: () => void): void => {
        if (!isOver) for (const end of ends) end();
        isOver = true;
        how();
      };
      const fail = (reason: unknown): void => settle(() => reject(reason));
      const judge = (value: unknown): void => {
        if (value) settle(() => resolve(value as NonNullable<Awaited<Value>>));
        else if (!isOver) this.#setTimer(POLL_MS, poll);
      };
      const poll = (): void => {
        try {
          const value = isOver ? null : (condition() as Partial<PromiseLike<unknown>> | null);
          if (typeof value?.then === 'function') Promise.resolve(value).then(judge).catch(fail);
          else judge(value);
        } catch (thrown) {
          fail(thrown);
        }
      };
      this.#setTimer(timeoutMs, () => fail(error));
      poll();
    });

  readonly always: Simulation['always'] = (name, condition, detail) => {
    const caller = this.#caller();
    if (condition === true) return;
    const violation = new Error(`'${name}' is violated${detail === undefined ? '' : `: ${detail}`}`);
    const check = (): void => {
      const holds: unknown = typeof condition === 'function' ? runInScript(caller, condition) : condition;
      if (holds === true) return;
      caller.loop.guard(() => checkArgument('sim.always', 'condition', holds, BOOLEAN));
      throw caller.loop.fail(violation);
    };
    check();
    caller.loop.afterEachTurn(check);
  };

  readonly sometimes: Simulation['sometimes'] = (name, condition) => {
    const { sometimes } = this.#parts;
    this.#caller().loop.guard(() => checkArgument('sim.sometimes', 'condition', condition, BOOLEAN));
    sometimes.set(name, condition || sometimes.get(name) === true);
  };

  readonly report: Simulation['report'] = () => {
    this.#begin('report', new Error())();
    return runOutsideScript(this.#parts.replay);
  };

  /** Like `#await`, for a method that calls a function under a fault. Its errors fail the test, also if they are caught. */
  #underFault<Result>(
    text: string,
    work: (caller: ScriptProcess, origin: Error, clock: RoundClock) => Promise<Result>,
  ): Promise<Result> {
    const [origin, sleep] = [new Error(), (ms: number): Promise<void> => this.#sleep(ms)];
    const clock = { nowMs: () => this.#run.nowMicros / MICROS_PER_MS, sleep, skip: sleep, act: runOutsideScript };
    return this.#await(text, (caller) =>
      work(caller, origin, clock).catch((error: Error) =>
        Promise.reject(caller.loop.fail(withFrames(error, framesOf(origin)))),
      ),
    );
  }

  /** Waits like `sleep`, but is not recorded as a step of the test. */
  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.#setTimer(ms, resolve));
  }

  /** Node.js would fire a timer of more than 24 days at once. No run lasts longer than a day, so that one never fires. */
  #setTimer(ms: number, call: () => void): void {
    const { timers } = this.#caller();
    if (ms <= DURATION_MS_MAX) timers.set(ms, call);
  }

  #begin(text: string, origin: Error): () => void {
    return this.#parts.steps.begin(this.#caller().simulated.name, text, origin);
  }

  #caller(): ScriptProcess {
    const caller = currentProcess();
    if (caller?.loop === this.#parts.harness.loop && caller.loop.state !== 'ended') return caller;
    throw new ScenarioError('sim can be used only inside the body of simulate() that received it');
  }

  /**
   * Returns a promise with the result of `work`. It does not settle while the calling process is paused, and never
   * settles if that process has been killed. An error gets the caller's stack, since the error's own stack often begins
   * at a timer.
   */
  #await<Result>(text: string, work: (caller: ScriptProcess) => Promise<Result>): Promise<Result> {
    const origin = new Error();
    return new Promise((resolve, reject) => {
      const caller = this.#caller();
      const end = this.#begin(text, origin);
      const working = work(caller);
      working.then(end, end);
      working.then(
        (result) => caller.enter(() => resolve(result)),
        (error: Error) => caller.enter(() => reject(withFrames(error, framesOf(origin)))),
      );
    });
  }
}
