/** Describes a row's fault, data loss and downtime for an operator, in sentences and in the short table. */
import { type Said, type Sentence, said } from '../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { DataLoss } from '../../../sim/model/results/outcome.ts';
import { type Phrase, type Wording, phrase } from '../../../sim/base/text/phrase.ts';
import { duration } from '../../../sim/base/text/formatValues.ts';
import { extentPhrase } from '../../../sim/model/results/outcomeText.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { type FailureFault, RESTART_MS } from '../failures.ts';
import type { CheckRow } from '../table.ts';
import { HARM, downtimeHarm } from './harms.ts';
import { dataNodesOf, sentinelsOf, isAssumedUnsupervised } from '../../../sim/inputs/importers/roles.ts';

const WHOLE_SECONDS_FROM = 10;
export const MINUTES_FROM_SECONDS = 180;

/** Formats a rounded duration, such as `0.6 s`, `24 s` or `5 minutes`. */
export const roughDuration = (ms: number): Wording => {
  const seconds = ms / MS_PER_SECOND;
  if (seconds < WHOLE_SECONDS_FROM) return duration(ms);
  return seconds < MINUTES_FROM_SECONDS
    ? said`${Math.floor(seconds + 0.5)} s`
    : said`${Math.floor(seconds / 60 + 0.5)} minutes`;
};

const EVENTS: Readonly<Record<FailureFault, Said>> = {
  kill: said`crashes`,
  restart: said`crashes and is back within ${duration(RESTART_MS)}`,
  replace: said`is replaced (as in an update)`,
  'rolling update': said`is updated`,
  drain: said`is drained`,
  power: said`loses power`,
  pause: said`hangs`,
  'lag then crash': said`loses power while replicas lag`,
  partition: said`is cut off`,
  'partition with clients': said`is cut off with some clients`,
};

/** Returns the subject and event of each fault in a row, such as `redis-main` and `crashes`. */
export const eventsOf = ({ failures, isSharedHost }: CheckRow): readonly (readonly [Sentence, Sentence])[] =>
  failures.map(({ component: name, kind, fault, ends }) => {
    if (ends !== undefined) return [said`the link between ${ends[0]} and ${ends[1]}`, said`is cut`];
    return [
      isSharedHost === true && name === 'docker-host'
        ? said`the Docker host`
        : kind === 'set'
          ? said`the set of pods ${name}`
          : name,
      Object.hasOwn(EVENTS, fault) ? EVENTS[fault] : fault,
    ];
  });

/** Describes a row's fault as a clause, such as `redis-main crashes`. */
export const faultClause = (row: CheckRow): Phrase =>
  eventsOf(row)
    .map(([subject, event]) => phrase('gate.fault', { subject, event }))
    .reduce((first, second) => said`${first} while ${second}`);

/**
 * Whether recovery needs manual action: the fault stopped the only primary or all servers, and nothing restarts them.
 */
export const needsOperator = ({ fault, isSharedHost }: CheckRow, topology: Topology): boolean =>
  ['kill', 'power', 'lag then crash'].includes(fault) &&
  (isSharedHost === true
    ? staysDown(dataNodesOf(topology)) || staysDown(sentinelsOf(topology))
    : staysDown(dataNodesOf(topology)) && sentinelsOf(topology).length === 0 && topology.cluster === undefined);

const staysDown = (processes: Topology['processes']): boolean =>
  processes.length > 0 && processes.every(({ restart }) => restart === 'no');

/**
 * Whether a row's permanent outage may be due only to an assumption. Servers that are defined by plain configuration
 * files are assumed to have no supervisor, such as systemd, that restarts them.
 */
export const mayBeSupervised = (row: CheckRow, topology: Topology): boolean =>
  downtimeHarm(row) === HARM.endless && dataNodesOf(topology).some(isAssumedUnsupervised);

/** Returns the duration that completes "writes fail …", or null if writes do not fail or that is unknown. */
export const outageText = (row: CheckRow, topology: Topology): Said | null => {
  const { downtime, discardedMs = 0 } = row.outcome;
  if (!downtime.measured) return row.availability === 'when repaired' ? said`while that lasts` : null;
  const { value } = downtime;
  if ('totalMs' in value)
    return value.totalMs <= discardedMs ? null : said`for ${roughDuration(value.totalMs - discardedMs)}`;
  if (value.recovery === 'afterRepair') return said`while that lasts`;
  return needsOperator(row, topology) ? said`until someone steps in` : said`to the end of the run`;
};

/** Describes a row's downtime as a clause, such as `writes fail for 24 s`, or returns null. */
export const downtimeClause = (row: CheckRow, topology: Topology): Said | null => {
  const [outage, app] = [outageText(row, topology), row.outcome.application];
  return outage && (app === null ? said`writes fail ${outage}` : said`the requests of ${app} fail ${outage}`);
};

/** Returns the short description of a loss for the "data lost" column. */
export const lostText = ({ extent, rpoMs, spanMs }: DataLoss): Said => {
  const time = roughDuration(rpoMs ?? spanMs);
  return {
    none: said`none`,
    recent: said`the last ${time}`,
    isolated: rpoMs === null ? said`all that they write` : said`${time} of their writes`,
    snapshot: said`all since a snapshot`,
    evicted: said`evicted keys`,
    scattered: said`scattered writes`,
    shard: said`A WHOLE SHARD`,
    dataset: said`EVERYTHING`,
  }[extent];
};

/** Describes a loss as a clause, such as `all data is lost`. */
export const lossClause = (loss: DataLoss): Said => {
  const { extent, rpoMs, atSize } = loss;
  if (atSize === undefined && extent === 'dataset') return said`all data is lost`;
  if (atSize === undefined && extent === 'shard') return said`all data of its shard is lost`;
  if (atSize === undefined && rpoMs !== null && extent === 'recent')
    return said`${roughDuration(rpoMs)} of writes are lost`;
  if (atSize === undefined && rpoMs !== null && extent === 'snapshot')
    return said`the writes since the last snapshot are lost (up to ${roughDuration(rpoMs)} at the simulated rate)`;
  if (atSize === undefined && extent === 'isolated')
    return rpoMs === null ? said`all their writes are lost` : said`${roughDuration(rpoMs)} of their writes are lost`;
  return said`you lose ${extentPhrase(loss)}`;
};
