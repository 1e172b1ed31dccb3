/**
 * Topology data about DNS: caching, and the names of Docker containers.
 *
 * Docker's embedded DNS server knows a container's names only while it runs. It forwards an unknown name to the host's
 * resolver, which may take seconds to report that the name does not exist. Nothing is forwarded from an internal
 * network. If the container sets `ndots`, names without a dot are not forwarded either. Source: Docker, "Networking
 * overview"; libnetwork's resolver, read for its behaviour.
 */
import { type ObjectField, list, object } from '../../base/schema/field.ts';
import { text, whole } from '../../base/schema/parameters.ts';
import { MS_MAX } from './platformFields.ts';
import type { ProcessSpec, Topology } from './topology.ts';

/** How DNS behaves without a fault. */
export interface Dns {
  /**
   * How long each machine caches the result of looking up a server's name, including a negative result. Kubernetes
   * Services are not affected, since their addresses never change. Default: 0.
   */
  readonly ttlMs?: number;
  /** How long the lookup of a name that does not exist takes. Default: 0. */
  readonly unknownNameMs?: number;
}

const FORWARDED = ['all', 'dotted', 'none'] as const;

/** The DNS settings of a container in a Docker network. The container's names resolve only while it runs. */
export interface DockerDns {
  /** The names in the container's `/etc/hosts` (`extra_hosts`), which resolve without DNS. */
  readonly hosts?: readonly string[];
  /**
   * Which unknown names Docker forwards to the host's resolver. Lookups of other unknown names fail immediately.
   * Default: `all`.
   */
  readonly forwards?: (typeof FORWARDED)[number];
}

/** The maximum number of names in `DockerDns.hosts`. */
export const HOSTS_MAX = 512;

export const DNS: ObjectField = object<Dns>('Dns', 'how DNS behaves while no DNS fault is injected', {
  ttlMs: whole(
    'ms',
    "how long each machine caches the result of a DNS lookup of a server's name; does not apply to Kubernetes Services (default: 0)",
    { max: MS_MAX },
  ),
  unknownNameMs: whole('ms', 'how much longer a DNS lookup takes if the name does not exist (default: 0)', {
    max: MS_MAX,
  }),
});

export const DOCKER_DNS: ObjectField = object<DockerDns>(
  'DockerDns',
  "the DNS settings of a container in a Docker network; with this field, the container's names resolve only while the container runs",
  {
    hosts: list(
      "the names in the container's /etc/hosts (`extra_hosts`), which the container resolves without DNS",
      HOSTS_MAX,
      text('a hostname'),
    ),
    forwards: text(
      "which unknown names Docker forwards to the host's resolver, so that their lookups take `dns.unknownNameMs` longer: `all`, only names with a dot (`dotted`), or `none` (default: `all`)",
      FORWARDED,
    ),
  },
);

/** Returns the DNS settings of a process. Containers that share a network have the same settings. */
export const resolverOf = ({ processes }: Topology, { machine }: ProcessSpec): DockerDns =>
  Object.assign({}, ...processes.filter((process) => process.machine === machine).map(({ dockerDns }) => dockerDns));

/**
 * Returns the names that resolve directly to a process's address. For a pod, this excludes the names of Kubernetes
 * Services.
 */
export const ownNamesOf = (
  { machines }: Topology,
  { name, aliases, machine, services = [] }: ProcessSpec,
): readonly string[] => {
  const pod = machines.find((candidate) => candidate.name === machine)?.pod;
  const all = [name, ...aliases];
  if (pod === undefined) return all;
  const isOfPod = (one: string): boolean => one === name || one.split('.')[0] === machine;
  return pod.keepsAddress === true ? [] : all.filter((one) => isOfPod(one) && !services.includes(one));
};

/** Returns a copy of the topology with its DNS settings overridden by `dns`. */
export const withDns = (topology: Topology, dns: Dns | undefined): Topology =>
  dns === undefined || Object.keys(dns).length === 0 ? topology : { ...topology, dns: { ...topology.dns, ...dns } };
