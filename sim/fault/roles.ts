/**
 * Resolves the target of a fault, such as `the primary`, to process or machine names. Simulated runs and runs on real
 * Redis both use this resolver. `targetRows.ts` documents every role.
 *
 * Invariant: a name has precedence over a role with the same spelling.
 */
import { type Role, bytes, keySlot } from '../../engine/index.ts';

/** A data node or a sentinel. */
export interface RosterMember {
  readonly name: string;
  readonly machine: string;
  readonly isAlive: boolean;
}

export interface RosterDataNode extends RosterMember {
  readonly role: Role | null;
  readonly offset: number;
  /** When the node was last promoted, or 0 if never. Absent for real processes. */
  readonly promotedAt?: number;
  /** The address, as `address:port`. */
  readonly place: string;
  /** The `address:port` of the node's primary, or null if it has none or it is unknown. */
  readonly primary: string | null;
  /** False outside the main group of servers, where roles such as `the primary` do not match. */
  readonly hasRoles?: boolean;
}

/** The owners of a cluster's slots, whether they are running or not. */
export interface SlotOwners {
  owner(slot: number): string | null;
  /** Returns the names of all slot owners, sorted. */
  owners(): readonly string[];
}

/** What is known about a deployment when a fault is injected. */
export interface Roster {
  /** The data nodes, sorted by name, as are `sentinels`. */
  readonly nodes: readonly RosterDataNode[];
  readonly sentinels: readonly RosterMember[];
  /** The proxies, in topology order. */
  readonly proxies?: readonly RosterMember[];
  /** The sentinel that was elected last. */
  readonly leader: string | null;
  /** The `address:port` that a client or sentinel sees as the primary. */
  readonly beliefs: ReadonlyMap<string, string>;
  /** The machine of each process and client. */
  readonly processes: ReadonlyMap<string, string>;
  /** The processes of each machine, in order. */
  readonly machines: ReadonlyMap<string, readonly string[]>;
  /** The zone of each machine. */
  readonly zones: ReadonlyMap<string, string>;
  /** The zone of each client and probe. Each has a machine with its name. */
  readonly clients: ReadonlyMap<string, string>;
  /** The slot owners, or null if there is no cluster or its slots are not yet known. */
  readonly slots: SlotOwners | null;
  /** Returns the running nodes that are in a state from `nodeStates.ts`. Absent for real processes. */
  inState?(state: string): Names;
}

export const BELIEF: RegExp = /^the primary as (.+) believes$/;
export const ZONE: RegExp = /^(the clients of )?zone (.+)$/;
export const OF_SLOT: RegExp = /^(the primary|the replicas|a replica) of slot ([0-9]{1,9})$/;
export const OF_KEY: RegExp = /^the primary of key (.+)$/s;
export const PRIMARIES: RegExp = /^(?:the|a minority of the|a majority of the) primaries$/;
const IN_STATE = /^(a node|the nodes|the peer of a node) in state (.+)$/;
const NTH = /^(replica|sentinel|proxy) ([1-9][0-9]{0,2})$/;

type Names = readonly string[];

export const CURRENT_PRIMARY = 'the current primary';

const SHORT_ROLES: ReadonlyMap<string, string> = new Map([
  ['primary', CURRENT_PRIMARY],
  ...['primaries', 'sentinels', 'proxies', 'clients'].map((role) => [role, `the ${role}`] as const),
  ...['replica', 'sentinel', 'proxy'].map((role) => [role, `a ${role}`] as const),
  ['leader', 'the sentinel leader'],
]);

/** Spells out a role that lacks its article, such as `replica`. Other targets are returned unchanged. */
export const fullRole = (target: string): string =>
  SHORT_ROLES.get(target) ?? (target.startsWith('primary of ') ? `the ${target}` : target);

/**
 * Resolves `target` to process names. Returns an empty list if no process has the role, and null if it is neither a
 * name nor a role. A machine name resolves to its first process.
 */
export const processNames = (roster: Roster, target: string): Names | null => {
  if (roster.processes.has(target)) return [target];
  if (target === 'the dead nodes' && !roster.machines.has(target))
    return deployed(roster)
      .filter(({ isAlive }) => !isAlive)
      .map(({ name }) => name);
  return (
    roster.machines.get(target)?.slice(0, 1) ??
    machineGroup(roster, target)?.flatMap((machine) => roster.machines.get(machine) ?? []) ??
    nodeRole(roster, target) ??
    sentinelRole(roster, target) ??
    stateRole(roster, target) ??
    proxyRole(roster, target) ??
    clusterRole(roster, target) ??
    (fullRole(target) === target ? null : processNames(roster, fullRole(target)))
  );
};

/** Like `processNames`, but resolves `target` to distinct machine names. */
export const machineNames = (roster: Roster, target: string): Names | null => {
  if (roster.machines.has(target)) return [target];
  const group = roster.processes.has(target) ? null : machineGroup(roster, target);
  if (group !== null) return group;
  const processes = processNames(roster, target);
  return processes === null ? null : [...new Set(processes.flatMap((name) => roster.processes.get(name) ?? []))];
};

const living = (members: readonly (RosterMember | undefined)[]): Names =>
  members.flatMap((member) => (member?.isAlive === true ? [member.name] : []));

const deployed = ({ nodes, sentinels, proxies = [] }: Roster): readonly RosterMember[] =>
  [...nodes, ...sentinels, ...proxies].sort((left, right) => (left.name < right.name ? -1 : 1));

/**
 * Returns the part of `all` that `target` names. "A minority" is the largest possible minority, taken from the start of
 * the list, and "a majority" is the rest. Any other target gets the whole list.
 */
const partOf = <Item>(all: readonly Item[], target: string): readonly Item[] => {
  const minority = Math.max(0, Math.floor((all.length - 1) / 2));
  return target.startsWith('a minority')
    ? all.slice(0, minority)
    : target.startsWith('a majority')
      ? all.slice(minority)
      : all;
};

const nthOf = (names: Names, kind: string, target: string): Names | null => {
  const [, found, ordinal] = NTH.exec(target) ?? [];
  return found === kind ? names.slice(Number(ordinal) - 1, Number(ordinal)) : null;
};

const machineGroup = (roster: Roster, target: string): Names | null => {
  const { clients, zones } = roster;
  const machines = [...new Set(deployed(roster).map(({ machine }) => machine))].sort();
  if (target === 'the clients') return [...clients.keys()];
  if (target === 'a minority of the machines' || target === 'a majority of the machines')
    return partOf(machines, target);
  const [, ofClients, zone] = ZONE.exec(target) ?? [];
  if (zone === undefined) return null;
  return ofClients === undefined
    ? machines.filter((name) => zones.get(name) === zone)
    : [...clients.keys()].filter((name) => clients.get(name) === zone);
};

const currentPrimary = ({ nodes, sentinels, beliefs, slots }: Roster): RosterDataNode | undefined => {
  const primaries = nodes.filter(({ isAlive, role }) => isAlive && role === 'primary');
  const owner = slots?.owner(0) ?? null;
  if (nodes.some(({ name }) => name === owner)) return primaries.find(({ name }) => name === owner);
  const rank = ({ promotedAt, place }: RosterDataNode): number =>
    promotedAt ?? sentinels.filter(({ name }) => beliefs.get(name) === place).length;
  return primaries.find((node) => primaries.every((other) => rank(other) <= rank(node)));
};

const nodeRole = (roster: Roster, target: string): Names | null => {
  const nodes = roster.nodes.filter(({ hasRoles }) => hasRoles !== false);
  const replicas = nodes.filter(({ isAlive, role }) => isAlive && role === 'replica');
  const firstAt = (offset: number): Names => living([replicas.find((replica) => replica.offset === offset)]);
  const offsets = replicas.map(({ offset }) => offset);
  switch (target) {
    case 'the primary':
      return living(nodes.filter(({ role }) => role === 'primary')).slice(0, 1);
    case CURRENT_PRIMARY:
      return living([currentPrimary({ ...roster, nodes })]);
    case 'a replica':
      return living(replicas).slice(0, 1);
    case 'the most advanced replica':
      return firstAt(Math.max(...offsets));
    case 'the least advanced replica':
      return firstAt(Math.min(...offsets));
    default: {
      const believer = BELIEF.exec(target)?.[1];
      if (believer === undefined) return nthOf(living(replicas), 'replica', target);
      return roster.nodes
        .filter(({ place }) => place === roster.beliefs.get(believer))
        .slice(0, 1)
        .map(({ name }) => name);
    }
  }
};

const sentinelRole = ({ sentinels, leader }: Roster, target: string): Names | null => {
  switch (target) {
    case 'the sentinels':
    case 'a minority of the sentinels':
    case 'a majority of the sentinels':
      return living(partOf(sentinels, target));
    case 'a sentinel':
      return living(sentinels).slice(0, 1);
    case 'a voter':
      return living(sentinels)
        .filter((name) => name !== leader)
        .slice(0, 1);
    case 'the sentinel leader':
      return living(sentinels).filter((name) => name === leader);
    default:
      return nthOf(living(sentinels), 'sentinel', target);
  }
};

const stateRole = (roster: Roster, target: string): Names | null => {
  const [, who, state] = IN_STATE.exec(target) ?? [];
  if (state === undefined) return null;
  const names = roster.inState?.(state) ?? [];
  if (who !== 'the peer of a node') return who === 'a node' ? names.slice(0, 1) : names;
  const node = roster.nodes.find(({ name }) => name === names[0]);
  if (node === undefined) return [];
  const follows = ({ primary }: RosterDataNode, { name, place }: RosterDataNode): boolean =>
    primary === place || primary?.startsWith(`${name}:`) === true;
  const peers = roster.nodes.filter((other) => (node.role === 'replica' ? follows(node, other) : follows(other, node)));
  return living(peers).slice(0, 1);
};

const proxyRole = ({ proxies = [] }: Roster, target: string): Names | null => {
  if (proxies.length === 0) return null;
  if (target === 'the proxies') return living(proxies);
  return target === 'a proxy' ? living(proxies).slice(0, 1) : nthOf(living(proxies), 'proxy', target);
};

const clusterRole = ({ nodes, slots }: Roster, target: string): Names | null => {
  if (slots === null) return null;
  const nodeCalled = (name: string | null): RosterDataNode | undefined => nodes.find((node) => node.name === name);
  if (PRIMARIES.test(target)) return living(partOf(slots.owners(), target).map(nodeCalled));
  const key = OF_KEY.exec(target)?.[1];
  if (key !== undefined) return living([nodeCalled(slots.owner(keySlot(bytes(key))))]);
  const [, who, slot] = OF_SLOT.exec(target) ?? [];
  if (slot === undefined) return null;
  const owner = nodeCalled(slots.owner(Number(slot)));
  if (who === 'the primary') return living([owner]);
  const replicas = living(nodes.filter(({ role, primary }) => role === 'replica' && primary === owner?.place));
  return who === 'a replica' ? replicas.slice(0, 1) : replicas;
};
