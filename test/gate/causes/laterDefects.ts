/** More configuration mistakes, which were held out as a test set during the development of `--why`. */
import { type ScenarioDefect, type ScenarioFile, dataNodes, replicas, sentinels, set } from './healthy.ts';

const step = (seconds: number, what: string, target: string, rest: object = {}) => ({
  when: { atMs: seconds * 1000 },
  do: what,
  target,
  ...rest,
});
const POWER = [step(15, 'power', 'n1')];

const each = (scenario: ScenarioFile, fields: object): void => {
  for (const node of dataNodes(scenario)) Object.assign(node, fields);
};
const unset = (scenario: ScenarioFile, directive: string): void => {
  for (const node of dataNodes(scenario)) node.directives = node.directives.filter(([name]) => name !== directive);
};
const editProxies = (scenario: ScenarioFile, edit: (config: string[]) => string[]): void => {
  for (const proxy of scenario.topology.proxies ?? []) proxy.config = edit(proxy.config);
};
const SENTINEL_USER =
  'user sentinel on >hunter2 allchannels +multi +slaveof +ping +exec +subscribe +config|rewrite +role +publish +info +client|setname +client|kill +script|kill';

export const LATER_DEFECTS: readonly ScenarioDefect[] = [
  {
    name: 'the grace period ends before the final save',
    shape: 'single',
    prepare: (one) => {
      one.topology['size'] = { data: '500MB' };
      set(dataNodes(one), 'appendonly no');
      each(one, { graceMs: 30_000 });
    },
    plant: (one) => each(one, { graceMs: 2000 }),
    plan: [step(25, 'terminate', 'n1', { forMs: 500 })],
    named: /grace ?(period|Ms)|grace_period/i,
  },
  {
    name: 'the memory limit leaves no room for copy-on-write',
    shape: 'single',
    prepare: (one) => {
      one.topology['size'] = { data: '1GB', writeRate: '10MB/s' };
      each(one, { restart: 'always', memoryBytesMax: 3 * 2 ** 30 });
    },
    plant: (one) => each(one, { memoryBytesMax: 1200 * 2 ** 20 }),
    plan: [step(20, 'command', 'n1', { with: { argv: ['BGSAVE'] } })],
    named: /memory limit|limit (on|of) (its |the )?memory|more memory|memoryBytesMax/i,
  },
  {
    name: 'a truncated AOF is refused',
    shape: 'single',
    prepare: (one) => each(one, { restart: 'always' }),
    plant: (one) => set(dataNodes(one), 'aof-load-truncated no'),
    plan: [step(15, 'power', 'n1', { forMs: 500 })],
    named: /aof-load-truncated/,
  },
  {
    name: 'a failed snapshot blocks writes',
    shape: 'single',
    prepare: (one) => {
      set(dataNodes(one), 'appendonly no');
      set(dataNodes(one), 'save 10 1');
      set(dataNodes(one), 'stop-writes-on-bgsave-error no');
    },
    plant: (one) => unset(one, 'stop-writes-on-bgsave-error'),
    plan: [step(15, 'fullDisk', 'n1', { forMs: 20_000 })],
    named: /stop-writes-on-bgsave-error/,
  },
  {
    name: 'maxclients leaves no room for a burst of connections',
    shape: 'replicated',
    prepare: (one) => {
      one['workload'] = {
        clients: Array.from({ length: 12 }, (_, index) => ({
          name: `C${index + 1}`,
          operationsPerSecond: 4,
          fromMs: index < 3 ? 0 : 15_000,
        })),
      };
    },
    plant: (one) => set(dataNodes(one), 'maxclients 10'),
    plan: [],
    named: /maxclients/,
  },
  {
    name: 'replicas announce an unreachable address',
    shape: 'sentinel',
    plant: (one) => replicas(one).forEach((node, index) => set([node], `replica-announce-ip 172.17.0.${index + 2}`)),
    plan: POWER,
    named: /(replica|slave)-announce-ip/,
  },
  {
    name: 'the ACL user of the sentinels may not promote a replica',
    shape: 'sentinel',
    prepare: (one) => {
      set(dataNodes(one), SENTINEL_USER, 2);
      set(sentinels(one), 'sentinel auth-user main sentinel', 2);
      set(sentinels(one), 'sentinel auth-pass main hunter2', 2);
    },
    plant: (one) => set(dataNodes(one), SENTINEL_USER.replace(' +slaveof', ''), 2),
    plan: POWER,
    named: /\bACL\b|user sentinel|\+slaveof|\+replicaof/,
  },
  {
    name: 'a primary and its replica share a machine',
    shape: 'cluster',
    prepare: (one) => {
      const primaries = [0, 5461, 10_922].map((first, index, all) => ({
        kind: 'primary',
        slots: [{ first, last: (all[index + 1] ?? 16_384) - 1 }],
      }));
      one.topology['cluster'] = {
        replicas: 1,
        parts: [...primaries, ...[0, 1, 2].map((primary) => ({ kind: 'replica', primary }))],
      };
    },
    plant: (one) => {
      for (const node of replicas(one).slice(0, 1)) {
        Object.assign(node, { machine: 'n1', port: 6380 });
        set([node], 'port 6380');
      }
    },
    plan: POWER,
    named:
      /(same|one|own|separate|different|another|shared?s?( an?| the)?) (physical )?(host|machine)|(host|machine) of (its|their) own|anti-affinity|co-?located/i,
  },
  {
    name: 'two of three primaries are in one zone',
    shape: 'cluster',
    prepare: (one) => {
      const zones: Record<string, string> = { n1: 'b', n2: 'a', n3: 'c', n4: 'a', n5: 'c', n6: 'c' };
      for (const node of dataNodes(one)) node['zone'] = `zone-${zones[node.name]}`;
    },
    plant: (one) => {
      for (const node of dataNodes(one)) if (node.name === 'n3') node['zone'] = 'zone-b';
    },
    plan: [step(15, 'power', 'zone zone-b')],
    named:
      /(same|one|single|own|separate|different|another|other|three|shares?( an?)?) (availability )?zones?|zone of (its|their) own|(across|over) (the )?zones|\bmov\w+ .*\bzone|spread/i,
  },
  {
    name: 'the validity factor disqualifies a replica after a short partition',
    shape: 'cluster',
    prepare: (one) => set(dataNodes(one), 'repl-ping-replica-period 1'),
    plant: (one) => set(dataNodes(one), 'cluster-replica-validity-factor 1'),
    plan: [
      { when: { atMs: 12_000 }, do: 'partition', forMs: 5000, with: { groups: [['n1'], ['n4', 'n5', 'n6']] } },
      step(16, 'power', 'n1'),
    ],
    named: /cluster-(replica|slave)-validity-factor/,
  },
  {
    name: 'the proxy resolves names only at startup',
    shape: 'proxy',
    prepare: (one) => {
      one.topology.processes = dataNodes(one);
      each(one, { restart: 'always' });
      // `follows` would replicate from a fixed address.
      for (const node of replicas(one)) delete node['follows'];
      set(replicas(one), 'replicaof n1 6379');
      editProxies(one, (config) => [
        'resolvers dns',
        'parse-resolv-conf',
        'hold valid 1s',
        ...config.map((line) => (line.startsWith('server ') ? `${line} resolvers dns` : line)),
      ]);
    },
    plant: (one) => editProxies(one, (config) => config.slice(3).map((line) => line.replace(' resolvers dns', ''))),
    plan: [step(15, 'newAddress', 'n1', { forMs: 2000, with: { address: '10.0.9.9' } })],
    named: /resolvers?\b|re-?resolv|resolv\w+ .*(again|once|at startup)/i,
  },
  {
    name: 'the proxy needs too many good checks to use a new primary',
    shape: 'proxy',
    plant: (one) => editProxies(one, (config) => config.map((line) => line.replace('inter 500', 'inter 500 rise 40'))),
    plan: POWER,
    named: /\brise\b/,
  },
];
