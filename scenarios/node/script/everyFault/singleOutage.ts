/** `sim.outage`: calls a function once during one outage of a sweep, within the current run. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';
import { type Bytes, keySlot } from '../../../../engine/index.ts';
import type { FieldDescriptions } from '../../../../sim/base/schema/field.ts';
import { FLAG, FREE_TEXT } from '../../../../sim/base/schema/stored.ts';
import type { World } from '../../../../sim/run/world.ts';
import { FUNCTION, checkArgument, checkOptions, oneOfNames } from '../../../authoring/checkOptions.ts';
import { framesOf, withFrames } from '../../errors/callSites.ts';
import { inexcusableIn } from '../../errors/errorKinds.ts';
import { runOutsideScript } from '../../loop/context.ts';
import { PHASE } from '../../loop/eventLoop.ts';
import { ownerOf } from '../../sweep/expiries.ts';
import type { RoundClock } from '../../sweep/outageSteps.ts';
import { OUTAGE_NAMES, type Outage, type PlannedOutage, SPARE_NODE } from '../../sweep/outages.ts';
import { planOutages, primaryOf, usesOf } from '../../sweep/planOutages.ts';
import { slownessText } from '../../sweep/recoveryText.ts';
import { Round, recoveryMsMax } from '../../sweep/round.ts';
import { WITHIN_FIELD } from '../../sweep/sweepPlan.ts';
import { needsOf } from '../../sweep/sweepText.ts';
import type { Harness } from '../body/harness.ts';
import type { OutageOptions } from '../body/simulation.ts';
import type { ScriptPrograms } from '../programs/programs.ts';
import { Floods } from './floods.ts';
import { limitSettling } from './limitSettling.ts';
import { SpareNeeded, needsSpare } from './spareNode.ts';

const KIND = oneOfNames(said`fault`, OUTAGE_NAMES);
const OPTIONS: FieldDescriptions<OutageOptions> = {
  key: FREE_TEXT,
  target: FREE_TEXT,
  long: FLAG,
  withinMs: WITHIN_FIELD,
};

/** In a cluster, these strike only one shard. */
const AT_SHARD: readonly Outage[] = ['demoted', 'silent', 'resharded'];

interface OutageCall {
  readonly harness: Harness;
  readonly programs: ScriptPrograms;
  readonly sweep: { readonly singleOutages: Round[] };
  readonly clock: RoundClock;
  /** The machine that calls the function. */
  readonly machine: string;
  /** An error whose stack leads to the call. */
  readonly origin: Error;
}

const outageError = (text: string): Error => new ScenarioError(`sim.outage: ${text}`);

const needsKey = (world: World, { fault, primary }: Pick<PlannedOutage, 'fault' | 'primary'>): boolean =>
  AT_SHARD.includes(fault) && world.groups.of(primary).topology.cluster !== undefined;

/** Returns the options with which `sim.outage` repeats an outage of a sweep. */
export const optionsFor = (world: World, outage: PlannedOutage): OutageOptions => ({
  ...(world.groups.of(outage.primary) !== world.groups.main && { target: outage.primary }),
  ...(needsKey(world, outage) && { key: Buffer.from(outage.key ?? '', 'latin1').toString() }),
  ...(outage.fault === 'restarted' && outage.isBefore && { long: true }),
});

const planOne = ({ harness, programs, machine }: OutageCall, fault: Outage, options: OutageOptions): PlannedOutage => {
  const [{ world }, { target, long = false }] = [harness.loop.run, options];
  const names = target === undefined ? world.groups.main.views : world.plan.resolve(target);
  const server = world.views.find(({ name }) => name === names[0]?.name)?.name;
  if (server === undefined) throw outageError(`no data node matches '${target}' now`);
  if (long && fault !== 'restarted') throw outageError('the option long applies only to restarted');
  const isAtShard = needsKey(world, { fault, primary: server });
  if (isAtShard && options.key === undefined)
    throw outageError(
      `in a cluster, ${fault} strikes one shard; name a key that the function uses, as in { key: 'stock' }`,
    );
  const key = isAtShard ? (Buffer.from(options.key ?? '').toString('latin1') as Bytes) : null;
  const primary = (key === null ? undefined : ownerOf(world, { group: server, key })) ?? primaryOf(world, server);
  const outage = planOutages(
    world,
    [{ primary, key, machine }],
    (one) => one !== machine && programs.isRunningOn(one),
  ).find((one) => one.fault === fault && (fault !== 'restarted' || one.isBefore === long));
  if (outage === undefined) throw outageError(`${fault} needs ${needsOf(fault)}`);
  return { ...outage, isBefore: outage.isBefore || fault === 'downAtStart' };
};

/** Throws if the outage has not happened as planned, or has missed the function. */
const checkFelt = (round: Round, isFulfilled: boolean): void => {
  const { fault, key } = round.outage as PlannedOutage;
  if (round.whyVoid !== null) throw outageError(`${fault} could not be tried, since ${round.whyVoid}`);
  const slots = usesOf(round).flatMap((use) => (use.key === null ? [] : keySlot(use.key)));
  if (isFulfilled && key !== null && slots.length > 0 && !slots.includes(keySlot(key)))
    throw outageError(`the function did not use the slot of the option key, so ${fault} may have missed it`);
};

/** Resolves to the result of `work` when the outage is over, and the clients have had their time to reconnect. */
export const runOutage = async <Result>(
  call: OutageCall,
  kind: Outage,
  work: () => Result,
  options: OutageOptions,
): Promise<PromiseSettledResult<Awaited<Result>>> => {
  checkArgument('sim.outage', 'the first argument', kind, KIND);
  checkArgument('sim.outage', 'the second argument', work, FUNCTION);
  checkOptions('sim.outage', options, OPTIONS);
  const [{ harness, programs, clock, origin }, { withinMs = Infinity }] = [call, options];
  const [{ loop }, outage] = [harness, planOne(call, kind, options)];
  if (kind === 'resharded' && needsSpare(loop.run.world, { do: 'addNode', target: SPARE_NODE }))
    throw new SpareNeeded();
  harness.extendLimit((outage.forMs ?? 0) + recoveryMsMax(outage));
  const round = runOutsideScript(() => new Round(loop.run, outage));
  call.sweep.singleOutages.push(round);
  const stopWatching = new Floods(harness).watch(null, 'after the fault, a client');
  const awaitPrograms = programs.allowExits(outage.programs ?? []);
  await round.begin(clock);
  checkFelt(round, false);
  await awaitPrograms();
  let hasSettled = false;
  limitSettling(harness, round, { origin, tookMs: 0 }, () => hasSettled);
  const failSlow = (): void =>
    void (hasSettled || loop.fail(withFrames(new Error(slownessText(withinMs, null)), framesOf(origin))));
  if (withinMs < Infinity) loop.schedule(Math.ceil(withinMs * MICROS_PER_MS), failSlow, PHASE.timers);
  const [settled] = await Promise.allSettled([(async (): Promise<Awaited<Result>> => await work())()]);
  hasSettled = true;
  const inexcusable = settled.status === 'rejected' ? inexcusableIn(settled.reason) : undefined;
  if (inexcusable !== undefined) loop.fail(inexcusable);
  await round.finish(clock);
  stopWatching();
  programs.forbidExits();
  checkFelt(round, settled.status === 'fulfilled');
  return settled;
};
