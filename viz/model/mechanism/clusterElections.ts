/** Reconstructs the elections in a Redis Cluster from the vote requests and votes on the cluster bus. */
import type { Flight } from '../story/flights.ts';
import { type OwnedSlots, ownersAt, votersIn } from '../story/ownedSlots.ts';
import type { Change } from './gauges.ts';
import type { Suspicion, Suspicions } from './suspicions.ts';
import { BUS_TEXTS } from '../../../engine/cluster/busText.ts';

/** How long the diagram shows an election. A replica's vote requests within this time count as one election. */
const SHOWN_MICROS = 3_000_000;

export const buildClusterElections = (
  flights: readonly Flight[],
  slots: readonly OwnedSlots[],
): readonly Suspicions[] => {
  const elections = new Map<string, { readonly at: number; readonly votes: Flight[] }[]>();
  for (const flight of slots.length === 0 ? [] : flights) {
    const { text, from, to, sentAt } = flight;
    if (text === BUS_TEXTS['auth-ack']) elections.get(to)?.at(-1)?.votes.push(flight);
    const own = elections.get(from) ?? [];
    if (text === BUS_TEXTS['auth-req'] && sentAt - (own.at(-1)?.at ?? -Infinity) >= SHOWN_MICROS)
      elections.set(from, [...own, { at: sentAt, votes: [] }]);
  }
  return [...elections].map(([node, own]) => ({
    node,
    changes: own.flatMap(({ at, votes }): readonly Change<Suspicion>[] => {
      const needed = Math.floor(votersIn(ownersAt(slots, at)).length / 2) + 1;
      const state = (election: Suspicion['election'], count: number): Suspicion => ({
        suspect: null,
        isOdown: false,
        quorum: needed,
        needed,
        election,
        epoch: at,
        voters: votes.slice(0, count).map(({ from }) => from),
      });
      const wonAt = slots
        .find((slot) => slot.node === node)
        ?.changes.find(
          (change) => change.at >= at && change.at < at + SHOWN_MICROS && change.value.ranges.length > 0,
        )?.at;
      const stateAt = (time: number): Change<Suspicion> => ({
        at: time,
        value: state(time >= (wonAt ?? Infinity) ? 'won' : 'running', votes.filter((vote) => vote.at <= time).length),
      });
      const times = [at, ...votes.map((vote) => vote.at), wonAt ?? at].filter((time) => time < at + SHOWN_MICROS);
      return [
        ...times.sort((one, other) => one - other).map(stateAt),
        { at: at + SHOWN_MICROS, value: state('none', 0) },
      ];
    }),
  }));
};
