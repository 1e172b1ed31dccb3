/**
 * Converts what a violated invariant observed into the evidence shown in a report. Node IDs and addresses are replaced
 * with server names.
 */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { LedgerReport, ViolationReport } from '../model/report.ts';
import { type Phrase, type Wording, phrase, phraseOf, renderMessage } from '../base/text/phrase.ts';
import type { Observation } from '../verify/check.ts';
import { CHECKS } from '../verify/checkRows.ts';
import { lossEvidence } from '../verify/evidence/lossEvidence.ts';
import { positionPhrase, shortId } from '../verify/evidence/observations.ts';
import type { NamedResult } from '../verify/excuses/excuses.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import type { SentinelView } from '../verify/views/sentinelView.ts';
import type { World } from './world.ts';

/** The names of the message values that identify a server. */
const SERVER_VALUES: readonly string[] = ['candidate', 'voter', 'owner', 'replica', 'primary'];
const FINAL_SERVERS_MAX = 12;

/**
 * Returns the evidence of a violation, or null if there is no violation or a custom invariant recorded no observations.
 * `endAt` is the end of the run, in microseconds.
 */
export const violationOf = (
  world: World,
  result: NamedResult,
  { lostWrites }: LedgerReport,
  endAt: number,
): ViolationReport | null => {
  if (result.verdict !== 'violated') return null;
  const lost = result.name === 'ledger-no-bugs' ? lostWrites.find(({ permitted }) => !permitted) : undefined;
  if (lost !== undefined) return lossEvidence(lost);
  const isBuiltIn = CHECKS.some(({ name }) => name === result.name);
  const observations = (result.observations ?? (isBuiltIn ? observeEnd(world, result, endAt) : []))
    .map((observation) => ({ ...observation, what: withNames(world, observation.what) }))
    .sort((left, right) => left.at - right.at);
  const last = observations.at(-1);
  if (last === undefined) return null;
  const mentioned = observations.flatMap(({ what }) => serversIn(world, what).map(({ name }) => name));
  return {
    atMs: last.at / MICROS_PER_MS,
    nodes: [...new Set([...observations.map(({ node }) => node), ...mentioned])],
    events: observations.map(({ at, node, event = 0, what }) => ({
      atMs: at / MICROS_PER_MS,
      node,
      event,
      text: renderMessage(what),
      ...phraseOf(what),
    })),
  };
};

const withNames = ({ places, sentinels, observers }: World, what: Wording): Wording => {
  if (typeof what === 'string') return what;
  const nameOf = (value: string): string =>
    places.get(value) ??
    [...sentinels, ...observers.clusterWatch.views].find(({ id }) => id === value)?.name ??
    (/^[0-9a-f]{40}$/.test(value) ? shortId(value) : value);
  const values = Object.entries(what.values).map(([name, value]) => [
    name,
    typeof value === 'string' && SERVER_VALUES.includes(name) ? nameOf(value) : value,
  ]);
  return { code: what.code, values: Object.fromEntries(values) as Phrase['values'] };
};

const valuesIn = (what: Wording | number): readonly string[] =>
  typeof what === 'object' ? Object.values(what.values).flatMap(valuesIn) : String(what).split(', ');

const serversIn = ({ views, sentinels }: World, what: Wording): readonly (NodeView | SentinelView)[] => {
  const values = valuesIn(what);
  return [...views, ...sentinels].filter(({ name }) => values.includes(name));
};

/**
 * Returns the servers' final states. The list is capped, so it begins with the servers that the violation names,
 * followed by those that are down.
 */
const observeEnd = (world: World, result: NamedResult, at: number): readonly Observation[] => {
  const all = [...world.views, ...world.sentinels].filter(({ process }) => process.starts > 0);
  return [...new Set([...serversIn(world, result.phrase ?? ''), ...all.filter(({ isAlive }) => !isAlive), ...all])]
    .slice(0, FINAL_SERVERS_MAX)
    .flatMap((view) => finalStateOf(view).map((what) => ({ at, node: view.name, what })));
};

const finalStateOf = (view: NodeView | SentinelView): readonly Phrase[] => {
  const node = view.name;
  if (!view.isAlive) return [phrase('seen.endsDown', { node })];
  if ('watched' in view)
    return [...view.watched.values()].map(({ name, primary, currentEpoch: epoch, isOdown, isSdown }) => {
      const state = isOdown ? 'ODOWN' : isSdown ? 'SDOWN' : 'ok';
      return phrase('seen.endsWatching', { node, name, primary: primary ?? phrase('found.nobody'), epoch, state });
    });
  const { id, offset, primary, sync } = view;
  if (id === null) return [phrase('seen.endsLoading', { node })];
  if (primary === null) return [phrase('seen.endsPrimary', { node, place: positionPhrase(id, offset) })];
  if (sync !== 'connected') return [phrase('seen.endsUnlinked', { node, primary })];
  return [phrase('seen.endsReplica', { node, primary, place: positionPhrase(id, offset) })];
};
