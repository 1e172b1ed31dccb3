/** The outages of a sweep: faults of a whole group of servers, which are tried once or twice rather than at each command. */
import { type Bytes, keySlot } from '../../../engine/index.ts';
import { HANDSHAKES_MS } from '../../../sim/fault/linkKinds.ts';
import { sentinelServices } from '../../../sim/model/topology/sentinelService.ts';
import { isHealthy } from '../../../sim/run/live/liveState.ts';
import type { World } from '../../../sim/run/world.ts';
import type { GroupView } from '../../../sim/verify/views/groupViews.ts';
import type { NodeView } from '../../../sim/verify/views/nodeView.ts';
import { extendExpiries, freezeExpiries, primariesOf } from './expiries.ts';
import { OutageError, type OutageSteps, commandStep } from './outageSteps.ts';
import { primaryOf } from './planOutages.ts';

/** A fault of a whole group of servers, which `sim.everyFault` tries once or twice. */
export type Outage =
  | 'restarted'
  | 'resetTwice'
  | 'demoted'
  | 'silent'
  | 'resharded'
  | 'down'
  | 'frozen'
  | 'emptied'
  | 'downAtStart';

/** The outages that would disturb a test's assertions. Where the function can be called again, they follow those. */
const AFTER_BODY: readonly Outage[] = ['down', 'frozen', 'emptied', 'downAtStart'];

export const OUTAGE_NAMES: readonly Outage[] = [
  'restarted',
  'resetTwice',
  'demoted',
  'silent',
  'resharded',
  ...AFTER_BODY,
];

export const comesAfterBody = ({ fault }: { readonly fault: string }): boolean =>
  AFTER_BODY.some((one) => one === fault);

/** Whether the outage tests how long a caller waits. */
export const isAway = ({ fault }: { readonly fault: string }): boolean => fault === 'down' || fault === 'frozen';

/** One outage of the group that a function uses. */
export interface PlannedOutage {
  readonly fault: Outage;
  /** The primary that has served the function's first command to the group, or whose replica has. */
  readonly primary: string;
  /** The name of the group, if the function uses several. */
  readonly group: string | null;
  /** The primary again, if several shards of a cluster get this outage. */
  readonly shard?: string;
  /** The first key that the function has used there. */
  readonly key: Bytes | null;
  /** How long the servers are away. Without it, `down` and `frozen` last until the tested code has ended. */
  readonly forMs?: number;
  /** The machines whose programs `downAtStart` starts again. */
  readonly programs?: readonly string[];
  /** Whether the outage is over before the function begins. */
  readonly isBefore: boolean;
  /** The number of connections to the group that the clients had after the function, without a fault. */
  readonly connections: number;
  /** How many of them led to the primary. */
  readonly connectionsToPrimary: number;
}

/** The name of the node that `resharded` adds to a cluster, if the deployment has such a node. */
export const SPARE_NODE = 'spare';

/** How long a lost primary may stay unreplaced before the deployment is found not to fail over. */
export const FAILOVER_MS_MAX = 180_000;
export const UNREPLACED = 'the deployment did not fail over within 180 s';
/** How long a server replies LOADING after a restart. */
const LOADING_MS = 3000;
const EMPTY_RESTART_MS = 1000;
const READY_MS_MAX = 5000;
/** The set-up's last writes reach the replicas within this time. */
const REPLICATION_MS = 50;
/** Redis acts on SIGTERM in its next cron, which runs ten times a second. */
const STOPPING_MS = 150;
/** After a promotion, the other replicas and the sentinels learn of it within this time. */
const SPREADING_MS = 3000;
const GOSSIP_MS = 3000;
/** How long a silent primary without clients still accepts connections once the function has begun. */
const FROZEN_AFTER_CALL_MS = 1000;
/** The pause between the steps of a slot's migration. Its keys have moved after two, and ASK is replied for two more. */
const MIGRATION_PAUSE_MS = 500;

/** Begins an outage, and returns a function that waits for its end. */
type OutageScript = (steps: OutageSteps, outage: PlannedOutage, group: GroupView) => Promise<() => Promise<void>>;

const runningNames = ({ views }: GroupView): readonly string[] =>
  views.flatMap(({ name, process }) => (process.state === 'running' ? name : []));

const viewOf = ({ views }: World, name: string): NodeView => views.find((view) => view.name === name) as NodeView;

const replicasOf = (world: World, primary: string): readonly [NodeView, ...NodeView[]] => {
  const [first, ...others] = world.applications.traps.world.replicasOf(primary);
  if (first === undefined) throw new OutageError(`${primary} had no replica`);
  return [first, ...others];
};

/** Returns a function that waits until the servers are back. Without a length, it brings them back itself. */
const awaitingReturn = (
  steps: OutageSteps,
  names: readonly string[],
  forMs: number | undefined,
): (() => Promise<void>) => {
  const endMs = steps.nowMs + (forMs ?? 0);
  return async () => {
    if (forMs === undefined) steps.inject({ do: 'repair' }, names, 'chores');
    if (steps.nowMs < endMs) await steps.clock.skip(Math.ceil(endMs - steps.nowMs));
    await steps.healthy();
  };
};

/** Stops the data nodes cleanly, so that they return with what they have. */
const stop = async (
  steps: OutageSteps,
  group: GroupView,
  forMs: number | undefined,
  loadMs = 0,
): ReturnType<OutageScript> => {
  const names = runningNames(group);
  // With a save point, Redis saves when it is terminated.
  await steps.perform(commandStep('CONFIG', 'SET', 'save', '3600 1'), names, 'chores');
  steps.inject(
    { do: 'terminate', ...(forMs !== undefined && { forMs }), ...(loadMs > 0 && { with: { loadMs } }) },
    names,
  );
  const end = awaitingReturn(steps, names, forMs && forMs + loadMs);
  await steps.clock.skip(STOPPING_MS);
  return end;
};

const checkKeepsData = ({ topology }: GroupView): void => {
  const forgetful = topology.processes.find(
    ({ kind, persistentData, dataDirectory }) => kind === 'redis' && !persistentData && dataDirectory?.isLostAtRestart,
  );
  if (forgetful !== undefined) throw new OutageError(`${forgetful.name} cannot keep its data`);
};

const restarted: OutageScript = async (steps, { forMs = 0, isBefore }, group) => {
  const loadMs = Math.min(LOADING_MS, forMs);
  checkKeepsData(group);
  if (!isBefore) await extendExpiries(steps, forMs + loadMs);
  return stop(steps, group, forMs, loadMs);
};

const down: OutageScript = (steps, { forMs }, group) => {
  checkKeepsData(group);
  return stop(steps, group, forMs);
};

const frozen: OutageScript = async (steps, { forMs }, group) => {
  const names = runningNames(group);
  steps.inject({ do: 'pause', ...(forMs !== undefined && { forMs }) }, names);
  return awaitingReturn(steps, names, forMs);
};

/** The files of a deployment that persists must be empty too, so the data is deleted before the restart. */
const emptied: OutageScript = async (steps, _, group) => {
  const primaries = primariesOf(steps.world).filter((name) => runningNames(group).includes(name));
  await steps.perform(commandStep('FLUSHALL'), primaries);
  // Redis 6 has no functions, and refuses this.
  for (const name of primaries) await steps.ask(name, 'FUNCTION', 'FLUSH');
  return stop(steps, group, EMPTY_RESTART_MS);
};

const downAtStart: OutageScript = async (steps, outage, group) => {
  const { programs = [] } = outage;
  checkKeepsData(group);
  steps.inject({ do: 'kill' }, programs);
  const end = await stop(steps, group, outage.forMs);
  steps.inject({ do: 'start' }, programs);
  return end;
};

const resetTwice: OutageScript = async (steps, _, group) => {
  const proxies = group.topology.proxies?.map(({ name }) => name) ?? [];
  steps.inject({ do: 'reset', with: { to: 'the clients', twice: true } }, [...runningNames(group), ...proxies]);
  const endMs = steps.nowMs + HANDSHAKES_MS;
  return async () => {
    if (steps.nowMs < endMs) await steps.clock.skip(Math.ceil(endMs - steps.nowMs));
  };
};

const demoted: OutageScript = async (steps, { primary }, { topology, sentinels: [sentinel] }) => {
  const [[replica], former] = [replicasOf(steps.world, primary), viewOf(steps.world, primary)];
  const [service] = sentinelServices(topology);
  if (topology.cluster !== undefined) await steps.perform(commandStep('CLUSTER', 'FAILOVER'), [replica.name]);
  else if (sentinel === undefined || service === undefined) await steps.perform(commandStep('FAILOVER'), [primary]);
  else await steps.perform(commandStep('SENTINEL', 'FAILOVER', service.name), [sentinel.name]);
  return async () => {
    await steps.until(() => former.role === 'replica', `${primary} did not become a replica within a minute`);
    await steps.healthy();
  };
};

/** Returns an address next to the machine's own that no machine has. */
export const freeAddressNear = (address: string, taken: readonly string[]): string => {
  const candidates = Array.from({ length: 253 }, (_, index) => address.replace(/\d+$/, String(254 - index)));
  return candidates.find((one) => !taken.includes(one)) ?? address;
};

/** Starts a replica in place of a silent primary. On a machine of its own, it gets a new address, as a new pod would. */
const replace = async (
  steps: OutageSteps,
  former: NodeView,
  promoted: NodeView,
  { topology }: GroupView,
): Promise<void> => {
  const { name, process } = former;
  const { machines } = steps.world.scenario.topology;
  steps.inject({ do: 'kill', with: { silently: true } }, [name], 'chores');
  const { pod } = machines.find((machine) => machine.name === process.machine.name) ?? {};
  if (process.machine.processes.length === 1 && pod === undefined) {
    const taken = [...machines, ...steps.world.servers.map(({ machine }) => machine)].map(({ address }) => address);
    steps.inject(
      { do: 'newAddress', with: { address: freeAddressNear(process.machine.address, taken) } },
      [name],
      'chores',
    );
  }
  steps.inject({ do: 'repair' }, [name], 'chores');
  if ((topology.cluster ?? topology.managed) !== undefined) return;
  await steps.until(() => former.role !== null, `${name} did not start again within a minute`);
  // Its configuration may name a primary of earlier times.
  if (primaryOf(steps.world, name) !== promoted.name)
    await steps.perform({ do: 'follow', with: { primary: promoted.name } }, [name], 'chores');
};

/**
 * The primary is frozen until it is replaced, so its kernel acknowledges data and keepalive probes. After that, nothing
 * does. A call that begins during the outage meets the state that its client is less likely to survive: an open
 * connection leads to a machine that is gone, and a new one is accepted by the frozen primary.
 */
const silent: OutageScript = async (steps, { primary, isBefore, connectionsToPrimary }, group) => {
  const replicas = replicasOf(steps.world, primary);
  const promoted = (): NodeView | undefined => replicas.find(({ role }) => role === 'primary');
  const thaw = isBefore ? null : await freezeExpiries(steps);
  steps.inject({ do: 'pause' }, [primary]);
  await steps.until(() => promoted() !== undefined, UNREPLACED, FAILOVER_MS_MAX);
  const successor = promoted() as NodeView;
  await steps.clock.skip(SPREADING_MS);
  await thaw?.();
  const connections = (): number =>
    steps.world.applications.runs.flatMap(({ traffic }) =>
      traffic.openConnections().filter(({ server }) => server === primary),
    ).length;
  // The replica returns even if the function is still running, since that may wait for it.
  const restored = (async (): Promise<void> => {
    if (!isBefore && connections() === 0) await steps.clock.skip(FROZEN_AFTER_CALL_MS);
    steps.isTooEarly ||= !isBefore && connections() < connectionsToPrimary;
    await replace(steps, viewOf(steps.world, primary), successor, group);
    await steps.healthy();
  })();
  restored.catch(() => {});
  return () => restored;
};

const resharded: OutageScript = async (steps, { key }) => {
  const { clusterWatch } = steps.world.observers;
  const slot = keySlot(key as Bytes);
  const from = clusterWatch.owner(slot)?.name;
  const hasSpare = clusterWatch.views.some(({ name, isOutside }) => name === SPARE_NODE && isOutside);
  const to = hasSpare ? SPARE_NODE : clusterWatch.owners().find(({ name }) => name !== from)?.name;
  if (from === undefined || to === undefined) throw new OutageError('the cluster had no other node for the slot');
  const thaw = await freezeExpiries(steps);
  if (hasSpare) {
    await steps.perform({ do: 'addNode', with: { member: from } }, [to]);
    await steps.clock.skip(GOSSIP_MS);
  }
  await thaw();
  const move = { to, slots: `${slot}-${slot}`, pauseMs: MIGRATION_PAUSE_MS, perMigrate: 10_000 };
  const moved = steps.start({ do: 'moveSlots', target: from, with: move });
  await steps.clock.skip(2 * MIGRATION_PAUSE_MS + STOPPING_MS);
  return moved;
};

const SCRIPTS: Readonly<Record<Outage, OutageScript>> = {
  restarted,
  resetTwice,
  demoted,
  silent,
  resharded,
  down,
  frozen,
  emptied,
  downAtStart,
};

/** Waits until the deployment is ready for an outage. Rejects with `OutageError`. */
export const awaitReady = async (steps: OutageSteps): Promise<void> => {
  await steps.clock.skip(REPLICATION_MS);
  await steps.until(() => isHealthy(steps.world), 'the deployment was not healthy before the call', READY_MS_MAX);
};

/**
 * Takes an outage to the point at which the function begins, and returns a function that waits for its end.
 * `awaitClients` waits for the clients to reconnect. Rejects with `OutageError`.
 */
export const beginOutage = async (
  steps: OutageSteps,
  outage: PlannedOutage,
  awaitClients: () => Promise<void>,
): Promise<() => Promise<void>> => {
  const { world } = steps;
  const begin = (): ReturnType<OutageScript> => SCRIPTS[outage.fault](steps, outage, world.groups.of(outage.primary));
  const thaw = outage.isBefore || comesAfterBody(outage) ? await freezeExpiries(steps) : null;
  const finish = await begin();
  const end = async (): Promise<void> => {
    await finish();
    steps.endedMs = steps.nowMs;
    if (outage.isBefore) await awaitClients();
    await thaw?.();
  };
  if (!outage.isBefore) return end;
  await end();
  return async () => {};
};
