/** Records a run's server logs together with what really happened, using the simulator's node names and times. */
import { realServers } from '../../../scenarios/node/binary/realServers.ts';
import { testedBinaries } from '../../../scenarios/node/binary/selfTest.ts';
import type { VersionName } from '../../../engine/versions.ts';
import type { DomainEvent } from '../../../sim/world/events/domainEvent.ts';
import { type ResolvedScenario, type RunReport, expandScenario } from '../../../sim/index.ts';
import { NO_ENGINE_BUGS } from '../../../sim/world/machine/serverProgram.ts';
import type { NodeHistory } from '../../../sim/model/results/outcome.ts';
import { finishInSteps } from '../../../sim/run/run.ts';
import { World } from '../../../sim/run/world.ts';
import type { ExpandedScenario } from '../../../sim/model/scenario.ts';
import { serverOf } from '../../support/versionPrograms.ts';

/** An acknowledged write, and the server that executed it. */
export interface ServedWrite {
  readonly node: string;
  readonly fromMs: number;
  readonly toMs: number;
  /** The availability probe that sent the write. Absent if a workload client sent it. */
  readonly probe?: string;
}

export interface Recording {
  readonly scenario: ExpandedScenario;
  /** The log lines of each server, with the simulated time at which each was written. */
  readonly logs: Record<string, { readonly text: string; readonly atMs: number }[]>;
  readonly events: readonly DomainEvent[];
  /** The servers that have had each address, host name or ID. */
  readonly owners: Record<string, string[]>;
  readonly states: readonly NodeHistory[];
  /** The number of slots that each cluster node considers its own, from `atMs` on. */
  readonly slots: readonly { readonly node: string; readonly atMs: number; readonly count: number }[];
  readonly served: readonly ServedWrite[];
  /** The periods in which each availability probe's writes failed. */
  readonly failing: readonly { readonly probe: string; readonly fromMs: number; readonly toMs: number }[];
  readonly endMs: number;
  readonly report: Pick<RunReport, 'strikes' | 'ledger' | 'outcome' | 'operator'>;
}

const servedIn = ({ history, observers, probes, probeWrites }: World): ServedWrite[] => [
  ...history.operations.flatMap((operation) => {
    const write = operation.outcome === 'ok' ? observers.ledger.write(operation) : undefined;
    if (write === undefined) return [];
    return { node: write.executedBy.name, fromMs: write.executedAt / 1000, toMs: (operation.completedAt ?? 0) / 1000 };
  }),
  ...probes.flatMap((probe) => {
    const { values, invokedAt, completedAt } = probe.acknowledged;
    return values.flatMap((value, index) => {
      const node = probeWrites.find(probe, value)?.executedBy.name;
      const [fromMs, toMs] = [(invokedAt[index] ?? 0) / 1000, (completedAt[index] ?? 0) / 1000];
      return node === undefined ? [] : { node, fromMs, toMs, probe: probe.spec.name };
    });
  }),
];

const failingIn = ({ probes, kernel }: World): Recording['failing'] =>
  probes.flatMap(({ spec, write: { spans, openSince } }) =>
    [...spans, ...(openSince === null ? [] : [[openSince, kernel.now] as const])].map(([from, to]) => ({
      probe: spec.name,
      fromMs: from / 1000,
      toMs: to / 1000,
    })),
  );

/** Runs the scenario and records it. `version` selects the real binary, or the engine if it is null. */
export const recorded = (given: ResolvedScenario, seed: number, version: VersionName | null): Recording => {
  const [logs, owners]: [Recording['logs'], Recording['owners']] = [{}, {}];
  const [events, slots]: [DomainEvent[], Recording['slots'][number][]] = [[], []];
  const ownSlots = new Map<string, Set<number>>();
  const own = (alias: string | null, name: string | undefined) => {
    if (alias !== null && name !== undefined) owners[alias] = [...new Set([...(owners[alias] ?? []), name])];
  };
  const onServerLine = (server: string, text: string) => {
    (logs[server] ??= []).push({ text, atMs: world.kernel.now / 1000 });
    const view = [...world.views, ...world.sentinels].find(({ name }) => name === server);
    for (const host of view === undefined ? [] : [view.process.machine.address, view.process.machine.name, server])
      own(`${host}:${view?.port}`, server);
    own(/(?:Sentinel ID is|I'm) (\w{40})/.exec(text)?.[1] ?? null, server);
  };
  const onEvent = (event: DomainEvent) => {
    const { node, atMs } = event;
    if (event.kind === 'role') own(event.address, world.views.find(({ name }) => name === event.primary)?.name);
    if (event.kind !== 'slotsAssigned') return void events.push(event);
    const mine = ownSlots.get(node) ?? new Set();
    const isOwn = owners[event.owner ?? '']?.includes(node) === true;
    for (const slot of event.slots) mine[isOwn ? 'add' : 'delete'](slot);
    ownSlots.set(node, mine);
    slots.push({ node, atMs, count: mine.size });
  };
  const real = version === null ? {} : { realServers: realServers(testedBinaries([serverOf(version)], [])) };
  const scenario = expandScenario(given, seed);
  const world: World = new World(scenario, seed, NO_ENGINE_BUGS, null, { ...real, onServerLine });
  try {
    world.observers.events.subscribe(onEvent);
    world.start();
    const steps = finishInSteps(world, {});
    let step = steps.next();
    while (step.done !== true) step = steps.next();
    const { strikes, ledger, outcome, operator } = step.value;
    return {
      ...{ scenario, logs, events, owners, slots, states: world.nodeLog.histories() },
      ...{ served: servedIn(world), failing: failingIn(world), endMs: world.kernel.now / 1000 },
      report: { strikes, ledger, ...(outcome && { outcome }), ...(operator && { operator }) },
    };
  } finally {
    world.binaries?.close();
  }
};
