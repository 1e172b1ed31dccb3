/**
 * The finding rule for sentinels that look up the names of Docker containers. The name of a stopped container no longer
 * resolves, and Sentinel blocks on looking it up at every reconnect. If the lookup takes more than two seconds, it
 * renews TILT mode, in which a sentinel starts no failover. How long it takes depends on the host's resolver, which no
 * deployment file shows.
 *
 * Source: `sentinelReconnectInstance` and `sentinelCheckTiltCondition` in Redis; `test/realtime/silentNames.test.ts`.
 */
import { said } from '../../../engine/core/said.ts';
import { duration } from '../../../sim/base/text/formatValues.ts';
import { isForwarded } from '../../../sim/world/net/dnsServer.ts';
import { resolverOf, withDns } from '../../../sim/model/topology/dns.ts';
import { type ProcessSpec, type Topology, directiveOf } from '../../../sim/model/topology/topology.ts';
import type { CaseOutcome } from '../caseRun.ts';
import type { FindingRule } from './finding.ts';
import { describeOutage, isDown, originsOf, planProof } from './proofs.ts';
import { isOlderThan } from '../../../sim/inputs/importers/versionNotes.ts';
import { dataNodeAt } from '../../../sim/model/topology/serverGroups.ts';
import { dataNodesOf, sentinelsOf, serviceOf } from '../../../sim/inputs/importers/roles.ts';

/** The assumed time that DNS takes to report an unknown name, unless the user specifies it. */
export const SLOW_DNS_MS = 3000;

const settingsOf = ({ directives }: ProcessSpec, option: string): readonly (readonly string[])[] =>
  directives
    .filter(([name, word]) => name?.toLowerCase() === 'sentinel' && word?.toLowerCase() === option)
    .map((words) => words.slice(2));

const isOn = (sentinel: ProcessSpec, option: string): boolean =>
  settingsOf(sentinel, option).at(-1)?.[0]?.toLowerCase() === 'yes';

const firstOf = (process: ProcessSpec, name: string): readonly string[] =>
  directiveOf(process, name)?.slice(0, 1) ?? [];

/** The hosts that sentinels are configured with or learn, those of primaries first. */
export const hostsOf = (topology: Topology): readonly string[] => [
  ...sentinelsOf(topology).flatMap((process) => settingsOf(process, 'monitor').flatMap((words) => words.slice(1, 2))),
  ...dataNodesOf(topology).flatMap((node) => firstOf(node, 'replicaof')),
  ...sentinelsOf(topology).flatMap((process) => settingsOf(process, 'announce-ip').flat()),
  ...dataNodesOf(topology).flatMap((node) => firstOf(node, 'replica-announce-ip')),
];

/**
 * Returns the Docker container that has this DNS name, or null unless exactly one has it. Such a name resolves only
 * while its container runs.
 */
const ownerOf = ({ processes }: Topology, host: string): ProcessSpec | null => {
  const [owner, other] = processes.filter(({ name, aliases }) => name === host || aliases.includes(host));
  return owner?.dockerDns === undefined || other !== undefined ? null : owner;
};

/** Returns the hosts whose lookup would block this process while their container is stopped. */
const slowFor = (topology: Topology, process: ProcessSpec, hosts: readonly string[]): readonly string[] =>
  hosts.filter((host) => ownerOf(topology, host) !== null && isForwarded(resolverOf(topology, process), host));

const isBad = (outcome: CaseOutcome): boolean => isDown(outcome) && outcome.hasTilted === true;

export const slowDns: FindingRule = {
  id: 'slow-dns-blocks-failover',
  severity: 'high',
  meaning:
    "Sentinels look up the name of a stopped container. If the host's DNS is slow to deny it, they stay in TILT mode and do not fail over. This fails a check only with `--slow-dns`.",
  fix: 'Set `dns_opt` `ndots:1` and no search domain, or use fixed IP addresses.',
  isAdvisory: ({ dns }) => dns?.unknownNameMs === undefined,
  suspect: (topology) => {
    // Before Redis 6.2.7, a sentinel resolves a name only once.
    if (isOlderThan('6.2.7', topology)) return null;
    const hosts = hostsOf(topology);
    const sentinels = sentinelsOf(topology).filter(
      (sentinel) => isOn(sentinel, 'resolve-hostnames') && slowFor(topology, sentinel, hosts).length > 0,
    );
    const [first] = sentinels;
    if (first === undefined) return null;
    const names = slowFor(topology, first, hosts);
    const [name = ''] = names;
    const [, host, port] = settingsOf(first, 'monitor')[0] ?? [];
    const [owner, primary] = [ownerOf(topology, name), dataNodeAt(topology, host, port)];
    const stopped = [...new Set([owner, primary].flatMap((process) => process?.name ?? []))];
    const unknownNameMs = topology.dns?.unknownNameMs ?? SLOW_DNS_MS;
    const time = duration(unknownNameMs);
    const proof = planProof(said`stop ${stopped.join(', ')}, with DNS taking ${time} to deny a name`, () =>
      stopped.map((target) => ({ do: 'stop', target })),
    );
    // A replica also blocks on looking up its primary, and sentinels do not promote a replica that seems down.
    const learned = sentinels.some((sentinel) => isOn(sentinel, 'announce-hostnames')) ? hosts : [];
    const nodes = dataNodesOf(topology).filter((node) =>
      slowFor(topology, node, [...firstOf(node, 'replicaof'), ...learned]).some((one) => {
        const other = ownerOf(topology, one);
        return other !== node && other?.kind === 'redis';
      }),
    );
    // The `dns_opt` fix has two limits. Swarm does not support the option, and Docker forwards names with a dot to the
    // host's DNS server in any case.
    const isFixable = first.restartDelays === undefined && !names.some((candidate) => candidate.includes('.'));
    return {
      says: said`while ${name} is stopped, a DNS server that takes ${time} to deny its name blocks the failover`,
      where: originsOf(sentinels),
      proof: (one) => proof(withDns(one, { unknownNameMs })),
      control: (one) => proof(withDns(one, { unknownNameMs: 0 })),
      isBad,
      shows: (run) => (isBad(run) ? said`sentinels enter TILT mode, and writes do not recover` : describeOutage(run)),
      mayCause: ({ runs }) => topology.dns?.unknownNameMs !== undefined && runs.some(({ hasTilted }) => hasTilted),
      mend: !isFixable ? null : { kind: 'resolver', services: [...new Set([...sentinels, ...nodes].map(serviceOf))] },
      advice: said`give the servers fixed IP addresses, and use these in place of the names or list them in extra_hosts`,
    };
  },
};
