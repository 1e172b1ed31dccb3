/** The lines of a check's summary about DNS behaviour, which no deployment file describes. */
import { type Phrase, phrase } from '../../../sim/base/text/phrase.ts';
import { duration } from '../../../sim/base/text/formatValues.ts';
import { ownNamesOf } from '../../../sim/model/topology/dns.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { Finding } from '../findings/finding.ts';
import { SLOW_DNS_MS, hostsOf, slowDns } from '../findings/slowDns.ts';
import { isPod } from '../../../sim/inputs/importers/roles.ts';

/**
 * Returns a summary line for the advisory finding about slow DNS. The results table does not show that problem, because
 * its runs assume fast DNS.
 */
export const slowDnsPhrases = (findings: readonly Finding[]): readonly Phrase[] =>
  findings
    .filter(({ id, isAdvisory }) => id === slowDns.id && isAdvisory === true)
    .map(({ id }) => phrase('gate.slowDns', { id, seconds: SLOW_DNS_MS / MS_PER_SECOND }));

/** Describes the DNS settings of the runs, and the assumption of no caching if servers use pod names. */
export const dnsScopePhrases = (topology: Topology): readonly Phrase[] => {
  const { ttlMs, unknownNameMs } = topology.dns ?? {};
  const hosts = hostsOf(topology);
  const usesPodNames = topology.processes.some(
    (process) => isPod(topology, process) && ownNamesOf(topology, process).some((name) => hosts.includes(name)),
  );
  return [
    ...(unknownNameMs === undefined ? [] : [phrase('gate.dnsDelay', { time: duration(unknownNameMs) })]),
    ...(ttlMs === undefined ? [] : [phrase('gate.dnsTtl', { time: duration(ttlMs) })]),
    ...(ttlMs === undefined && usesPodNames ? [phrase('gate.dnsUncached')] : []),
  ];
};
