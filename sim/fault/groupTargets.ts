/** Targets that mean several machines by where they are or what has become of them: `targetRows.ts` has them all. */
import { unknownName } from '../text/nearest.ts';
import { said } from '../../engine/core/said.ts';
import type { Machine } from '../machine/machine.ts';
import type { SimProcess } from '../machine/simProcess.ts';
import { PlanError } from './planError.ts';
import type { WorldParts } from './worldParts.ts';

const ZONE = /^zone (.+)$/;
const CLIENTS_OF = /^the clients of zone (.+)$/;

/** Data nodes and sentinels, by name. */
const deployed = ({ views, sentinels }: WorldParts): readonly SimProcess[] =>
  [...views, ...sentinels].map(({ process }) => process).sort((left, right) => (left.name < right.name ? -1 : 1));

const machinesOf = (parts: WorldParts): readonly Machine[] =>
  [...new Set(deployed(parts).map(({ machine }) => machine))].sort((left, right) => (left.name < right.name ? -1 : 1));

const clientsOf = (parts: WorldParts): readonly Machine[] =>
  [...parts.clients].flatMap((name) => parts.machines.get(name) ?? []);

/** The machines that `target` means; null: it is no such group. */
export const groupOfMachines = (parts: WorldParts, target: string): readonly Machine[] | null => {
  const minority = (): number => Math.max(0, Math.floor((machinesOf(parts).length - 1) / 2));
  switch (target) {
    case 'the clients': return clientsOf(parts);
    case 'a minority of the machines': return machinesOf(parts).slice(0, minority());
    case 'a majority of the machines': return machinesOf(parts).slice(minority());
    default: {
      const clients = CLIENTS_OF.exec(target)?.[1];
      if (clients !== undefined) return clientsOf(parts).filter(({ zone }) => zone === clients);
      const zone = ZONE.exec(target)?.[1];
      return zone === undefined ? null : machinesOf(parts).filter((machine) => machine.zone === zone);
    }
  }
};

/** Throws `PlanError` for a zone without machines; clients' machines count. */
export const checkZone = ({ machines }: WorldParts, target: string): void => {
  const zone = CLIENTS_OF.exec(target)?.[1] ?? ZONE.exec(target)?.[1];
  const zones = new Set([...machines.values()].map((machine) => machine.zone));
  if (zone !== undefined && !zones.has(zone)) throw new PlanError(said`'${target}': ${unknownName(said`zone`, zone, [...zones])}`);
};

/** The processes that `target` means; null: it is no such group. */
export const groupOfProcesses = (parts: WorldParts, target: string): readonly SimProcess[] | null => {
  if (target === 'the dead nodes') return deployed(parts).filter(({ state }) => state === 'dead');
  return groupOfMachines(parts, target)?.flatMap(({ processes }) => processes) ?? null;
};
