/** Lists the outages that apply to each group of servers that a round without a fault has used. */
import { groupBy } from '../../../sim/base/groupBy.ts';
import type { World } from '../../../sim/run/world.ts';
import type { Outage, PlannedOutage } from './outages.ts';
import type { Round } from './round.ts';
import { liveConnections } from './wire.ts';
import { patternFor } from '../../../sim/applications/traps/passage.ts';
import { type Bytes, keySlot } from '../../../engine/index.ts';

/** A call that begins during a short restart meets code that waits for its connection. */
const SHORT_RESTART_MS = 8000;
/**
 * A client may stop reconnecting after a minute. This restart is over before the call, since correct clients give up on
 * the commands that wait so long.
 */
const LONG_RESTART_MS = 120_000;
/** The length of `down`, `frozen` and `downAtStart`. */
const AWAY_MS = 120_000;

/** Returns the server if it is a primary, and otherwise the primary that it follows. */
export const primaryOf = ({ views, observers }: World, server: string): string => {
  const { primary } = views.find(({ name }) => name === server) ?? {};
  return (primary && observers.places.node(primary)?.name) || server;
};

/** Returns the number of the clients' connections to the server's group. */
export const connectionsTo = (world: World, server: string): number =>
  liveConnections(world).filter((one) => world.groups.of(one.server ?? '') === world.groups.of(server)).length;

/** Returns the first of each group of items. */
const firstsBy = <Item>(items: readonly Item[], keyOf: (item: Item) => unknown): readonly Item[] =>
  groupBy(items, keyOf).map(([first]) => first);

/** A command of the tested code, as far as it decides where an outage strikes. */
export interface ServerUse {
  /** The primary that has served it, or whose replica has. */
  readonly primary: string;
  readonly key: Bytes | null;
  readonly machine: string;
  readonly pattern?: string | undefined;
  readonly connection?: object | undefined;
}

export const usesOf = ({ world, own }: Pick<Round, 'world' | 'own'>): readonly ServerUse[] =>
  own.flatMap(({ command, subjects }) => {
    const view = world.views.find(({ name }) => name === command?.connection.server);
    if (view === undefined) return [];
    const keyed = subjects.find(({ name, keys }) => !/^(?:publish|subscribe|script)$/.test(name) && keys.length > 0);
    const [key = null, pattern] = [keyed?.keys[0], keyed && patternFor(keyed)];
    return {
      key,
      pattern,
      connection: command?.connection,
      machine: command?.by ?? '',
      primary: primaryOf(world, view.name),
    };
  });

/** `isProgram` says whether a machine runs a program that can be started again. */
export const planOutages = (
  world: World,
  uses: readonly ServerUse[],
  isProgram: (machine: string) => boolean,
): readonly PlannedOutage[] => {
  const groups = groupBy(uses, ({ primary }) => world.groups.of(primary));
  return groups.flatMap((same): readonly PlannedOutage[] => {
    const group = world.groups.of(same[0].primary);
    const isCluster = group.topology.cluster !== undefined;
    const keyed = same.filter(({ key }) => key !== null);
    const first = keyed[0] ?? same[0];
    // In a cluster, each kind of command may come from another client. Keys that differ only in IDs do not.
    const kinds = isCluster && keyed.length > 0 ? firstsBy(keyed, ({ pattern }) => pattern) : [first];
    const shards = firstsBy(kinds, ({ primary }) => primary).filter(
      ({ primary }) => world.applications.traps.world.replicasOf(primary).length > 0,
    );
    // Each connection gets a slot, also if another client has sent the same kind of command before it.
    const ofConnections = (all: typeof kinds): typeof kinds => firstsBy(all, ({ connection }) => connection);
    const moved = [...ofConnections(kinds), ...firstsBy(ofConnections(keyed), ({ pattern }) => pattern)];
    const slots = firstsBy(isCluster && keyed.length > 0 ? moved : [], ({ key }) => keySlot(key as Bytes));
    const at = (places: typeof kinds, fault: Outage, isBefore: boolean): readonly PlannedOutage[] =>
      places.map(({ primary, key }) => ({
        ...{ fault, primary, key, isBefore, connections: connectionsTo(world, primary) },
        connectionsToPrimary: liveConnections(world).filter(({ server }) => server === primary).length,
        group: groups.length > 1 ? group.name : null,
        ...(places.length > 1 && { shard: primary }),
      }));
    const connected = world.applications.runs.filter(({ traffic }) =>
      traffic.openConnections().some(({ server }) => server !== null && world.groups.of(server) === group),
    );
    const programs = [...new Set([...same.map(({ machine }) => machine), ...connected.map(({ name }) => name)])].filter(
      isProgram,
    );
    const away = (fault: Outage): readonly PlannedOutage[] =>
      at([first], fault, false).map((outage) => ({ ...outage, forMs: AWAY_MS }));
    return [
      ...at([first], 'restarted', false).map((outage) => ({ ...outage, forMs: SHORT_RESTART_MS })),
      ...at([first], 'restarted', true).map((outage) => ({ ...outage, forMs: LONG_RESTART_MS })),
      ...at([first], 'resetTwice', false),
      ...at(shards, 'demoted', true),
      // A cluster's client may connect to a node only at its first command there, so that must still find the old one.
      ...at(shards, 'silent', !isCluster),
      ...at(slots, 'resharded', false),
      ...away('down'),
      ...away('frozen'),
      ...at([first], 'emptied', true),
      ...(programs.length === 0 ? [] : away('downAtStart').map((outage) => ({ ...outage, programs }))),
    ];
  });
};
