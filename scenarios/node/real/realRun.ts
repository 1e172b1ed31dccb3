/**
 * Executes one run on real processes: setup, faults, recovery, the final read, the verdicts and the report. The phases
 * are those of `sim/run/run.ts`, timed by the wall clock.
 */
import { mkdirSync } from 'node:fs';
import { type ELDHistogram, monitorEventLoopDelay } from 'node:perf_hooks';
import { finalReaderFor } from '../../../sim/verify/ledger/clusterFinalRead.ts';
import { recordFinalReads } from '../../../sim/verify/consistency/keyHistories.ts';
import {
  type FinalReadResult,
  type KeyToRead,
  newFinalRead,
  readCommandOf,
  valueOf,
} from '../../../sim/verify/ledger/finalRead.ts';
import { observedLedger } from '../../../sim/verify/ledger/observedLedger.ts';
import { finalReadKeys } from '../../../sim/world/client/work/keys.ts';
import { isWriter } from '../../../sim/world/client/workload.ts';
import { zoneOutages } from '../../../sim/analysis/outcome/releasedMetrics.ts';
import { ErrorReply, type Reply, micros } from '../../../engine/index.ts';
import type { ExpandedScenario } from '../../../sim/model/scenario.ts';
import { FrameSwitch } from './net/frameSwitch.ts';
import { LinkRules } from './net/linkRules.ts';
import { withAppMachines } from './realApp.ts';
import type { AppSpec } from '../runtime/spec.ts';
import { publicAddressesOf, withAddresses } from './net/loopbackAddresses.ts';
import { DnsRecords } from './net/dnsRecords.ts';
import type { RunNames } from './names.ts';
import type { Programs } from './programs.ts';
import { type EndNode, disagreements } from './realChecks.ts';
import { ProxyNetwork, takeBlock } from './net/proxyNetwork.ts';
import { RealNetwork } from './net/realNetwork.ts';
import { RealPlan } from './realPlan.ts';
import type { RealProcess } from './realProcess.ts';
import { type RealEnd, type RealReport, realReport } from './realReport.ts';
import { RealWorld, type RealWorldOptions } from './realWorld.ts';
import type { NetworkKind, WorldNetwork } from './net/worldNetwork.ts';
import { MICROS_PER_MS, NANOS_PER_MS } from '../../../engine/core/units.ts';

const FINAL_READ_MS = 10_000;
/** How long to wait for the nodes to converge at the end, since a replication PING may be in flight. */
const AGREEMENT_MS = 2000;
const STEP_MS = 50;
const IPV4 = /^[0-9]{1,3}(?:\.[0-9]{1,3}){3}$/;
const PROGRESS_MS = 1000;
const STALL_RESOLUTION_MS = 20;

export interface RealRunOptions {
  readonly scenario: ExpandedScenario;
  readonly apps: readonly AppSpec[];
  /** The seed from which the plan was generated, if it is a random plan. */
  readonly seed: number;
  readonly programs: Programs;
  readonly names: RunNames;
  readonly network: NetworkKind;
  /** The command that repeats this run. */
  readonly replay: string;
  /** Called about once a second with the milliseconds of the run so far. */
  onProgress(ms: number): void;
}

/** Runs a scenario on real processes. Rejects with a `ConfigError` if the run is invalid. The caller cleans up. */
export const realRun = async (options: RealRunOptions): Promise<RealReport> => {
  const { apps, seed, programs, names, replay } = options;
  mkdirSync(names.directory, { recursive: true });
  let fail: (error: unknown) => void = () => undefined;
  const failure = new Promise<never>((_, reject) => {
    fail = reject;
  });
  // Prevent an unhandled rejection when nothing is awaiting `failure`.
  failure.catch(() => undefined);
  const failed = (error: unknown): void => fail(error);
  const { scenario, network, rules, faces } = await createNetwork(
    { ...options, scenario: withAppMachines(options.scenario, apps) },
    failed,
  );
  const world = new RealWorld({ scenario, apps, programs, names, network, rules, failed });
  try {
    await Promise.race([failure, world.prepare()]);
    await Promise.race([failure, world.startServers()]);
    const started = performance.now();
    const stalls = monitorEventLoopDelay({ resolution: STALL_RESOLUTION_MS });
    stalls.enable();
    const plan = new RealPlan(world);
    world.begin();
    plan.start();
    const progress = setInterval(() => options.onProgress(Math.floor(world.now() / MICROS_PER_MS)), PROGRESS_MS);
    try {
      await Promise.race([failure, waitUntil(world, scenario.durationMs)]);
      plan.settle();
      await Promise.race([failure, waitUntil(world, scenario.durationMs + scenario.settlingMs)]);
      const end = await Promise.race([failure, endOf(world, performance.now() - started, stalls)]);
      const report = realReport(scenario, end, plan, { versions: programs.versions, seed, replay, network });
      return withAddresses(report, new Map([...faces].map(([address, face]) => [face, address])));
    } finally {
      stalls.disable();
      clearInterval(progress);
    }
  } finally {
    world.close();
  }
};

/** Creates the network, and returns it with the scenario translated to that network's addresses. */
const createNetwork = async (
  { scenario, names, network: kind }: RealRunOptions,
  failed: (error: unknown) => void,
): Promise<
  Pick<RealWorldOptions, 'scenario' | 'rules'> & {
    readonly network: WorldNetwork;
    readonly faces: ReadonlyMap<string, string>;
  }
> => {
  const rules = new LinkRules();
  const book = new DnsRecords();
  if (kind === 'namespaces')
    return { scenario, rules, network: new RealNetwork(book, names, new FrameSwitch(rules)), faces: new Map() };
  const { block, close } = await takeBlock(process.pid);
  const network = new ProxyNetwork(book, rules, { block, release: close, failed });
  const faces = publicAddressesOf(scenario, block);
  return { scenario: withAddresses(scenario, faces), rules, network, faces };
};

const sleep = (ms: number): Promise<void> =>
  new Promise((resolve) => {
    setTimeout(resolve, ms);
  });

const waitUntil = (world: RealWorld, atMs: number): Promise<void> =>
  sleep(Math.max(0, atMs - world.now() / MICROS_PER_MS));

const endOf = async (world: RealWorld, ranMs: number, stalls: ELDHistogram): Promise<RealEnd> => {
  const { scenario, history, probes } = world;
  const outageEnd = world.now();
  stalls.disable();
  const read = await readBack(world);
  if (read.isPrimary) recordFinalReads(history, scenario.workload.clients, read, micros(world.now()));
  const failingZones = probes.filter(({ write }) => write.isOpen).map(({ spec }) => spec.zone);
  const rest = {
    history,
    probes,
    read,
    ledger: observedLedger(history, read),
    lines: world.lines,
    failingZones,
    isCluster: scenario.topology.cluster !== undefined,
    apps: [...world.apps.values()].map((app) => app.report()),
    hasSentinels: scenario.topology.processes.some(({ kind }) => kind === 'sentinel'),
    zones: zoneOutages(probes, outageEnd),
    omissions: [...new Set([...world.processes.values()].flatMap(({ omissions }) => [...omissions]))],
    ranMs: Math.round(ranMs),
    stallMs: Math.round(stalls.max / NANOS_PER_MS),
    states: new Map([...world.processes.values()].map((process) => [process.name, process.state] as const)),
  };
  const until = performance.now() + AGREEMENT_MS;
  for (;;) {
    await world.refreshNodeStates();
    const [nodes, beliefs, slotMaps] = await Promise.all([
      endNodes(world, read),
      sentinelViewsOf(world),
      slotMapsOf(world),
    ]);
    const end: RealEnd = { ...rest, nodes, beliefs, slotMaps, wallMs: Math.round(performance.now()) };
    if (performance.now() > until || disagreements(end).length === 0) return end;
    await sleep(STEP_MS);
  }
};

const readBack = async (world: RealWorld): Promise<FinalReadResult> => {
  const result = newFinalRead();
  const { clients, probes } = world.scenario.workload;
  const writers = clients.filter(isWriter);
  const way = writers[0] ?? probes[0];
  if (way === undefined) return result;
  const keys = wantedKeys(world);
  await world.run(
    'reader',
    finalReaderFor(way, keys, result, () => world.now()),
  );
  const until = performance.now() + FINAL_READ_MS;
  while (!result.done && performance.now() < until) await sleep(STEP_MS);
  return result;
};

const wantedKeys = (world: RealWorld): readonly KeyToRead[] =>
  finalReadKeys(world.scenario.workload.clients.filter(isWriter));

const runningProcesses = (world: RealWorld, kind: 'redis' | 'sentinel'): readonly RealProcess[] =>
  [...world.processes.values()].filter((process) => process.spec.kind === kind && process.state === 'running');

const endNodes = (world: RealWorld, read: FinalReadResult): Promise<readonly EndNode[]> =>
  Promise.all(
    [...world.processes.values()]
      .filter(({ spec }) => spec.kind === 'redis')
      .map(async (process): Promise<EndNode> => {
        const { name, machine, spec } = process;
        const isAlive = process.state !== 'dead';
        return {
          name,
          isAlive,
          places: [machine.address, spec.name, ...spec.aliases].map((host) => `${host}:${spec.port}`),
          answer: isAlive ? world.answerOf(process) : null,
          differingKeys: isAlive ? await differingKeys(world, process, read) : null,
        };
      }),
  );

/**
 * Returns the keys whose values on this node differ from those read back from the primary after the run. Keys of other
 * shards are ignored.
 */
const differingKeys = async (
  world: RealWorld,
  process: RealProcess,
  { values }: FinalReadResult,
): Promise<readonly string[] | null> => {
  const keys = wantedKeys(world).filter(({ key }) => values.has(key));
  const isCluster = world.scenario.topology.cluster !== undefined;
  const replies = await world.observing.ask(world.endpointOf(process), [
    [isCluster ? 'READONLY' : 'PING'],
    ...keys.map((wanted) => readCommandOf(wanted)),
  ]);
  if (replies === null) return null;
  return keys.flatMap((wanted, index) => {
    const reply = replies[index + 1] as Reply;
    const isElsewhere = reply instanceof ErrorReply;
    return isElsewhere || isSame(values.get(wanted.key) ?? null, valueOf(reply, wanted)) ? [] : [wanted.key];
  });
};

type Value = ReturnType<typeof valueOf>;

const isSame = (left: Value, right: Value): boolean => {
  if (left instanceof Set && right instanceof Set)
    return left.size === right.size && [...left].every((member) => right.has(member));
  if (Array.isArray(left) && Array.isArray(right))
    return left.length === right.length && left.every((element, index) => element === right[index]);
  return left === right;
};

const sentinelViewsOf = (world: RealWorld): Promise<RealEnd['beliefs']> =>
  Promise.all(
    runningProcesses(world, 'sentinel').map(async (process) => {
      const name = process.spec.directives.find(([, word]) => word === 'monitor')?.[2] ?? '';
      return { sentinel: process.name, place: await world.observing.reportedPrimary(world.endpointOf(process), name) };
    }),
  );

const slotMapsOf = async (world: RealWorld): Promise<RealEnd['slotMaps']> => {
  if (world.scenario.topology.cluster === undefined) return [];
  return Promise.all(
    runningProcesses(world, 'redis').map(async (process) => ({
      node: process.name,
      map: await world.observing.slotMap(world.endpointOf(process)),
    })),
  );
};

/** Returns why the scenario cannot run on real processes, or null if it can. */
export const whyNotReal = ({ topology }: ExpandedScenario): string | null => {
  const wrong = topology.machines.find(
    ({ address }) => !IPV4.test(address) || address.startsWith('127.') || address.startsWith('169.254.'),
  );
  return wrong === undefined ? null : `${wrong.name}: '${wrong.address}' is not a valid machine address for a real run`;
};
