/** Known configuration mistakes that `--why` must find. `laterDefects.ts` has more. */
import { type ScenarioDefect, type ScenarioFile, dataNodes, replicas, sentinels, set } from './healthy.ts';

const step = (seconds: number, what: string, target: string, rest: object = {}) => ({
  when: { atMs: seconds * 1000 },
  do: what,
  target,
  ...rest,
});
const STOP = [step(15, 'stop', 'n1')];
const POWER = [step(15, 'power', 'n1')];

const withPasswords = (scenario: ScenarioFile): void => {
  set(dataNodes(scenario), 'requirepass hunter2');
  set(dataNodes(scenario), 'masterauth hunter2');
  set(sentinels(scenario), 'sentinel auth-pass main hunter2', 2);
};
const each = (scenario: ScenarioFile, fields: object): void => {
  for (const node of dataNodes(scenario)) Object.assign(node, fields);
};
const editServers = (scenario: ScenarioFile, from: string, to: string): void => {
  for (const proxy of scenario.topology.proxies ?? []) proxy.config = proxy.config.map((one) => one.replace(from, to));
};
const liveness = (everyMs: number, failures: number) => ({
  liveness: {
    asks: [{ command: ['PING'], wants: ['PONG'] }],
    delayMs: 1000,
    everyMs,
    timeoutMs: 1000,
    failures,
    successes: 1,
  },
});

export const DEFECTS: readonly ScenarioDefect[] = [
  {
    name: 'CONFIG is renamed',
    shape: 'sentinel',
    plant: (one) => set(dataNodes(one), 'rename-command CONFIG hidden-config', 2),
    plan: STOP,
    named: /rename-command CONFIG/,
  },
  {
    name: 'replicas have priority 0',
    shape: 'sentinel',
    plant: (one) => set(replicas(one), 'replica-priority 0'),
    plan: POWER,
    named: /replica-priority/,
  },
  {
    name: 'the old primary has no masterauth',
    shape: 'sentinel',
    prepare: withPasswords,
    plant: (one) => {
      const [primary] = dataNodes(one);
      if (primary !== undefined) primary.directives = primary.directives.filter(([name]) => name !== 'masterauth');
    },
    plan: [step(15, 'stop', 'n1'), step(30, 'start', 'n1')],
    named: /masterauth/,
  },
  {
    name: 'the quorum is all sentinels',
    shape: 'sentinel',
    plant: (one) => set(sentinels(one), 'sentinel monitor main 10.0.0.1 6379 3', 2),
    plan: [step(12, 'stop', 's3'), ...STOP],
    named: /quorum/,
  },
  {
    name: 'down-after-milliseconds is a minute',
    shape: 'sentinel',
    plant: (one) => set(sentinels(one), 'sentinel down-after-milliseconds main 60000', 2),
    plan: POWER,
    named: /down-after-milliseconds/,
  },
  {
    name: 'two sentinels share the machine of the primary',
    shape: 'sentinel',
    plant: (one) =>
      sentinels(one)
        .slice(0, 2)
        .forEach((sentinel, index) => {
          Object.assign(sentinel, { machine: 'n1', port: 26_379 + index });
          set([sentinel], `port ${26_379 + index}`);
        }),
    plan: POWER,
    named: /machine of its own/,
  },
  {
    name: 'min-replicas-to-write needs every replica',
    shape: 'sentinel',
    plant: (one) => set(dataNodes(one), `min-replicas-to-write ${replicas(one).length}`),
    plan: [step(15, 'stop', 'n2')],
    named: /min-replicas-to-write/,
  },
  {
    name: 'a primary without persistence restarts',
    shape: 'sentinel',
    prepare: (one) => each(one, { restart: 'always' }),
    plant: (one) => {
      set(dataNodes(one), 'appendonly no');
      set(dataNodes(one), ['save', '']);
    },
    plan: [step(15, 'kill', 'n1')],
    named: /appendonly/,
  },
  {
    name: 'the data is on no volume',
    shape: 'single',
    plant: (one) => each(one, { persistentData: false }),
    plan: [step(15, 'recreate', 'n1', { forMs: 500 })],
    named: /volume/,
  },
  {
    name: 'appendfsync no',
    shape: 'single',
    plant: (one) => set(dataNodes(one), 'appendfsync no'),
    plan: [step(25, 'power', 'n1', { forMs: 500 }), step(26, 'start', 'n1', { mayMiss: true })],
    named: /appendfsync/,
  },
  {
    name: 'there is no restart policy',
    shape: 'single',
    prepare: (one) => each(one, { restart: 'always' }),
    plant: (one) => each(one, { restart: 'no' }),
    plan: [step(15, 'kill', 'n1')],
    named: /restart policy/,
  },
  {
    name: 'an update switches the AOF on',
    shape: 'single',
    prepare: (one) => set(dataNodes(one), 'appendonly no'),
    plant: (one) => {
      for (const node of dataNodes(one))
        node['next'] = {
          directives: node.directives.map((words) => (words[0] === 'appendonly' ? ['appendonly', 'yes'] : words)),
        };
    },
    plan: [step(15, 'recreate', 'n1', { forMs: 500, with: { graceMs: 10_000 } })],
    named: /appendonly/,
  },
  {
    name: 'the liveness probe is eager',
    shape: 'single',
    prepare: (one) => {
      set(dataNodes(one), 'appendonly no');
      set(dataNodes(one), ['save', '']);
      each(one, { restart: 'always', probes: liveness(10_000, 5) });
    },
    plant: (one) => each(one, { probes: liveness(1000, 1) }),
    plan: [step(15, 'pause', 'n1', { forMs: 4000 })],
    named: /liveness probe/,
  },
  {
    name: 'the output buffer of replicas is small',
    shape: 'replicated',
    prepare: (one) => {
      one.topology['size'] = { data: '1GB', writeRate: '5MB/s' };
      set(dataNodes(one), 'repl-diskless-sync-delay 0');
    },
    plant: (one) => set(dataNodes(one), 'client-output-buffer-limit replica 16mb 8mb 5', 2),
    plan: [step(20, 'stop', 'n2'), step(25, 'start', 'n2')],
    named: /client-output-buffer-limit/,
  },
  {
    name: 'maxmemory evicts',
    shape: 'single',
    prepare: (one) => {
      one['workload'] = { clients: [{ name: 'C1', kind: 'register', keys: 1000, valueBytes: 10_000 }] };
    },
    plant: (one) => {
      set(dataNodes(one), 'maxmemory 3mb');
      set(dataNodes(one), 'maxmemory-policy allkeys-lru');
    },
    plan: [],
    named: /maxmemory/,
  },
  {
    name: 'nodes.conf is lost with the container',
    shape: 'cluster',
    plant: (one) => each(one, { persistentData: false }),
    plan: [step(15, 'recreate', 'n1', { forMs: 500 })],
    named: /volume/,
  },
  {
    name: 'replicas may not fail over',
    shape: 'cluster',
    plant: (one) => set(dataNodes(one), 'cluster-replica-no-failover yes'),
    plan: POWER,
    named: /cluster-replica-no-failover/,
  },
  {
    name: 'cluster-node-timeout is half a minute',
    shape: 'cluster',
    plant: (one) => set(dataNodes(one), 'cluster-node-timeout 30000'),
    plan: POWER,
    named: /cluster-node-timeout/,
  },
  {
    name: 'the proxy keeps connections to a demoted primary',
    shape: 'proxy',
    prepare: (one) => {
      one['workload'] = { clients: [{ name: 'app', like: 'ioredis', fromMs: 5000 }] };
      one.topology.processes = dataNodes(one);
    },
    plant: (one) => editServers(one, ' on-marked-down shutdown-sessions', ''),
    plan: [step(15, 'command', 'n1', { with: { argv: ['FAILOVER'] } })],
    named: /shutdown-sessions/,
  },
  {
    name: 'the proxy checks rarely',
    shape: 'proxy',
    plant: (one) => editServers(one, 'inter 500', 'inter 10s'),
    plan: [step(35, 'power', 'n1')],
    named: /inter /,
  },
  {
    name: 'the sentinels lack the password',
    shape: 'proxy',
    prepare: (one) => {
      withPasswords(one);
      editServers(one, 'tcp-check send info', 'tcp-check send AUTH\\ hunter2\\r\\ninfo');
    },
    plant: (one) => {
      for (const sentinel of sentinels(one))
        sentinel.directives = sentinel.directives.filter(([, name]) => name !== 'auth-pass');
    },
    plan: POWER,
    named: /auth-pass/,
  },
  {
    name: 'CONFIG is renamed, and replicas have priority 0',
    shape: 'sentinel',
    plant: (one) => {
      set(replicas(one), 'replica-priority 0');
      set(dataNodes(one), 'rename-command CONFIG hidden-config', 2);
    },
    plan: STOP,
    named: /rename-command CONFIG.*replica-priority|replica-priority.*rename-command CONFIG/,
  },
];
