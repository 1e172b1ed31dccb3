/** Lists the outages that apply to each group of servers that a round without a fault has used. */
import { groupBy } from '../../../sim/base/groupBy.ts';
import { directiveOf } from '../../../sim/model/topology/topology.ts';
import type { World } from '../../../sim/run/world.ts';
import { isShape } from '../../authoring/shapes.ts';
import type { PlannedOutage } from './outages.ts';
import type { Round } from './round.ts';
import { liveConnections } from './wire.ts';

/** A call that begins during a short restart meets code that waits for its connection. */
const SHORT_RESTART_MS = 8000;
/**
 * A client may stop reconnecting after a minute. This restart is over before the call, since correct clients give up on
 * the commands that wait so long.
 */
const LONG_RESTART_MS = 120_000;

/** Returns the server if it is a primary, and otherwise the primary that it follows. */
export const primaryOf = ({ views, observers }: World, server: string): string => {
  const { primary } = views.find(({ name }) => name === server) ?? {};
  return (primary && observers.places.node(primary)?.name) || server;
};

/** Returns the number of the clients' connections to the server's group. */
export const connectionsTo = (world: World, server: string): number =>
  liveConnections(world).filter((one) => world.groups.of(one.server ?? '') === world.groups.of(server)).length;

export const planOutages = ({ world, own }: Round): readonly PlannedOutage[] => {
  const uses = own.flatMap(({ command, subjects }) => {
    const view = world.views.find(({ name }) => name === command?.connection.server);
    const keys = subjects.flatMap((subject) =>
      /^(?:publish|subscribe|script)$/.test(subject.name) ? [] : subject.keys,
    );
    return view === undefined ? [] : [{ view, key: keys[0] ?? null, group: world.groups.of(view.name) }];
  });
  const groups = groupBy(uses, ({ group }) => group);
  return groups.flatMap((same): readonly PlannedOutage[] => {
    const { view, key, group } = same.find((use) => use.key !== null) ?? same[0];
    const primary = primaryOf(world, view.name);
    const shared = {
      primary,
      key,
      group: groups.length > 1 ? group.name : null,
      connections: connectionsTo(world, primary),
    };
    const failsOver = world.applications.traps.world.replicasOf(primary).length > 0;
    const isSharded = group.topology.cluster !== undefined && key !== null;
    return [
      { ...shared, fault: 'restarted', forMs: SHORT_RESTART_MS, isBefore: false },
      { ...shared, fault: 'restarted', forMs: LONG_RESTART_MS, isBefore: true },
      { ...shared, fault: 'resetTwice', isBefore: false },
      ...(failsOver ? [{ ...shared, fault: 'demoted', isBefore: true } as const] : []),
      // A cluster's client may connect to a node only at its first command there, so that must still find the old one.
      ...(failsOver ? [{ ...shared, fault: 'silent', isBefore: group.topology.cluster === undefined } as const] : []),
      ...(isSharded ? [{ ...shared, fault: 'resharded', isBefore: false } as const] : []),
    ];
  });
};

/** Returns the primaries of the user's own deployment that `restarted` makes save, although they are set not to. */
export const unpersistedIn = (
  { scenario: { topology } }: World,
  outages: readonly PlannedOutage[],
): readonly string[] =>
  topology.processes
    .filter(
      ({ name }) => !isShape(topology.name) && outages.some((one) => one.fault === 'restarted' && one.primary === name),
    )
    .filter((spec) => directiveOf(spec, 'save')?.join('') === '' && directiveOf(spec, 'appendonly')?.[0] !== 'yes')
    .map(({ name }) => name);
