/**
 * Validates and expands the proxies of a scenario file. A proxy that has only a name forwards connections to the data
 * node that reports `role:master`.
 *
 * Invariant: a haproxy.cfg line that cannot be simulated is rejected. Reading a scenario file produces no warnings, so
 * the user would not notice if the line were ignored.
 */
import { type Role, roleWord } from '../../../engine/index.ts';
import { said } from '../../../engine/core/said.ts';
import { configLines, escaped } from '../proxy/configWords.ts';
import { PROXY_LINES_MAX, readProxyConfig } from '../proxy/readConfig.ts';
import { type ObjectField, type ValidationContext, list, needed, object, or } from '../../base/schema/field.ts';
import { flag, name, text, whole, words } from '../../base/schema/parameters.ts';
import { MS_MAX, PRE_STOP, PROBES, RESTART_DELAYS } from './platformFields.ts';
import { freeAddress, portsOf, serversBehind } from './proxies.ts';
import { type ProcessSpec, RESTART_POLICIES, type Topology, isClusterNode, passwordOf } from './topology.ts';
import { quoteInlineArgument } from '../proxy/sentPasswords.ts';
import { unknownName } from '../../base/text/nearest.ts';
import { DOCKER_DNS } from './dns.ts';
import { REDIS_PORT } from './addresses.ts';

type Directives = ProcessSpec['directives'];

export interface WrittenProxy
  extends
    Pick<ProcessSpec, 'name' | 'aliases' | 'restart' | 'restartsMax' | 'restartDelays' | 'isContainer'>,
    Pick<ProcessSpec, 'probes' | 'preStop' | 'graceMs' | 'services' | 'dockerDns'>,
    Partial<Pick<ProcessSpec, 'kind' | 'machine' | 'port' | 'directives' | 'origin' | 'persistentData'>> {
  readonly zone?: string;
  readonly config?: readonly string[];
}

const PORT_MAX = 65_535;
const ALIASES_MAX = 16;
const RESTARTS_MAX = 1_000_000;

export const PROXY: ObjectField = object<WrittenProxy>('Proxy', 'an HAProxy between clients and the data nodes', {
  name: needed(name("the proxy's name, which clients also use as its hostname")),
  config: list(
    "the lines of the proxy's haproxy.cfg (default: the proxy checks each data node every second, and forwards connections to the one that is the primary)",
    PROXY_LINES_MAX,
    text('a line of haproxy.cfg'),
  ),
  port: whole(
    '',
    "the proxy's port to which clients send writes (default: the first port that a TCP frontend of the proxy binds)",
    { min: 1, max: PORT_MAX },
  ),
  zone: name(
    "the availability zone of the proxy's machine, if `machines` does not list that machine (default: `zone-a`)",
  ),
  machine: name('the name of the machine that the proxy runs on (default: a dedicated machine named after the proxy)'),
  aliases: or(
    [],
    list(
      'additional DNS names for the proxy; if several proxies have the same alias, clients that use it are spread over them',
      ALIASES_MAX,
      text('a DNS name'),
    ),
  ),
  restart: or('no', text("the restart policy of the proxy's container, as in Docker", RESTART_POLICIES)),
  restartsMax: whole('times', 'how many times the restart policy may restart the proxy (default: unlimited)', {
    min: 1,
    max: RESTARTS_MAX,
  }),
  restartDelays: RESTART_DELAYS,
  isContainer: flag(
    "whether the proxy runs in HAProxy's container image, whose stop signal lets open connections finish; otherwise, stopping the proxy closes them immediately",
  ),
  dockerDns: DOCKER_DNS,
  probes: PROBES,
  preStop: PRE_STOP,
  graceMs: whole(
    'ms',
    "the grace period between the stop signal and SIGKILL for the proxy's container; overrides the pod's `graceMs`",
    { max: MS_MAX },
  ),
  services: list(
    'the names in `aliases` that are Kubernetes Services, which route to the proxy only while its pod is ready',
    ALIASES_MAX,
    text('the DNS name of a Service'),
  ),
  directives: list(
    "the lines of the proxy's haproxy.cfg, each split into words; set by importers instead of `config`",
    PROXY_LINES_MAX,
    words('the words of one line of haproxy.cfg'),
  ),
  kind: text('the kind of process, which is always `proxy`; set by importers', ['proxy']),
  persistentData: flag('has no effect, because a proxy stores no data; set by importers'),
  origin: text('where the proxy is defined, such as a file and a key, for use in messages'),
});

/** Returns the `tcp-check` lines that test whether a server has the given role. */
export const roleCheck = (role: Role, password: string | null): Directives => [
  ...pingCheck(password),
  ['tcp-check', 'send', escaped('info replication\r\n')],
  ['tcp-check', 'expect', 'string', `role:${roleWord(role)}`],
  ['tcp-check', 'send', escaped('QUIT\r\n')],
  ['tcp-check', 'expect', 'string', '+OK'],
];

/** Returns the first lines of a `tcp-check` health check: AUTH if there is a password, then PING. */
export const pingCheck = (password: string | null): Directives => [
  ['option', 'tcp-check'],
  ...(password === null
    ? []
    : [
        ['tcp-check', 'send', escaped(`AUTH ${quoteInlineArgument(password)}\r\n`)],
        ['tcp-check', 'expect', 'string', '+OK'],
      ]),
  ['tcp-check', 'send', escaped('PING\r\n')],
  ['tcp-check', 'expect', 'string', '+PONG'],
];

const defaultProxyDirectives = (port: number, servers: readonly ProcessSpec[]): Directives => {
  const nodes = servers.filter(({ kind }) => kind === 'redis');
  return [
    ['listen', 'redis'],
    ['bind', `:${port}`],
    ['timeout', 'connect', '4s'],
    ['timeout', 'check', '2s'],
    ['default-server', 'check', 'inter', '1s', 'fall', '1', 'rise', '1'],
    ...roleCheck('primary', nodes[0] === undefined ? null : passwordOf(nodes[0])),
    ...nodes.map((node) => ['server', node.name, `${node.name}:${node.port}`]),
  ];
};

/**
 * Returns the topology with one HAProxy that forwards to the node that reports `role:master`. The proxy gets its own
 * machine in the first zone.
 */
export const withProxy = (topology: Topology, proxyName: string): Topology => {
  const { machines, processes } = topology;
  const proxy: ProcessSpec = {
    name: proxyName,
    kind: 'proxy',
    machine: proxyName,
    port: REDIS_PORT,
    aliases: [],
    directives: defaultProxyDirectives(REDIS_PORT, processes),
    restart: 'no',
    persistentData: false,
    origin: `${topology.name}: ${proxyName}`,
  };
  const machine = { name: proxyName, zone: machines[0]?.zone ?? '', address: freeAddress(machines) };
  return { ...topology, machines: [...machines, machine], proxies: [proxy] };
};

/** Fills in the defaults of the proxies that a scenario file defines, and reports their errors. */
export const expandProxies = (
  written: readonly WrittenProxy[],
  { name: topology, machines, processes: servers }: Pick<Topology, 'name' | 'machines' | 'processes'>,
  { reject }: ValidationContext,
): readonly ProcessSpec[] => {
  const names = new Set(servers.map((server) => server.name));
  const endpoints = new Set(servers.map(({ machine, port }) => `${machine}:${port}`));
  return written.map(({ config, zone: _zone, ...proxy }, index) => {
    const path = `proxies[${index}]`;
    const field = config === undefined ? 'directives' : 'config';
    if (config !== undefined && proxy.directives !== undefined)
      reject(`${path}.config`, said`cannot be combined with directives`);
    const directives =
      config?.map((line, at) => {
        const [{ words: found } = { words: [] }] = configLines(line, () => undefined);
        if (found === null) reject(`${path}.config[${at}]`, said`unterminated quote`);
        return found ?? [];
      }) ??
      proxy.directives ??
      defaultProxyDirectives(proxy.port ?? REDIS_PORT, servers);
    const { lines, frontends } = readProxyConfig(directives);
    for (const [at, { unmodelled }] of lines.entries())
      if (unmodelled.length > 0)
        reject(`${path}.${field}[${at}]`, said`is not valid, or is not modelled: ${unmodelled.join(', ')}`);
    const bound = frontends.flatMap(({ isHttp, ports }) => (isHttp ? [] : ports));
    const spec: ProcessSpec = {
      ...proxy,
      kind: 'proxy',
      machine: proxy.machine ?? proxy.name,
      port: proxy.port ?? bound[0] ?? REDIS_PORT,
      directives: lines.map(({ kept }) => kept).filter((kept) => kept.length > 0),
      persistentData: false,
      origin: proxy.origin ?? `${topology}: ${proxy.name}`,
    };
    if (!bound.includes(spec.port)) reject(`${path}.${field}`, said`has no TCP frontend that binds port ${spec.port}`);
    if (names.has(spec.name)) reject(`${path}.name`, said`'${spec.name}' is specified twice`);
    names.add(spec.name);
    const known = machines.map((machine) => machine.name);
    if (!known.includes(spec.machine)) reject(`${path}.machine`, unknownName(said`machine`, spec.machine, known));
    if (servers.some(isClusterNode)) reject(path, said`a proxy in front of a cluster is not modelled`);
    else if (bound.includes(spec.port) && serversBehind({ machines, processes: servers }, spec).length === 0)
      reject(`${path}.${field}`, said`no server behind port ${spec.port} is a process of the deployment`);
    for (const endpoint of portsOf(spec).map((port) => `${spec.machine}:${port}`)) {
      if (endpoints.has(endpoint))
        reject(`${path}.port`, said`${spec.name} cannot use ${endpoint}: it is already used by another process`);
      endpoints.add(endpoint);
    }
    return spec;
  });
};
