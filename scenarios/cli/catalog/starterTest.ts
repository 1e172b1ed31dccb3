/**
 * Generates the example tests that `faultline new NAME.test.ts` writes. They pass as written, and use the
 * project's test runner (Vitest or Jest).
 */
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { quoteArgument } from '../../../sim/base/text/command.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { speaksTls } from '../../../sim/model/topology/topology.ts';
import { serviceEnv } from '../../node/runtime/serviceEnv.ts';
import { ADVISED, type AdvisedOption, optionCode } from '../../node/script/everyFault/advisedOptions.ts';

export interface Starter {
  readonly text: string;
  readonly isJest: boolean;
  /** The commands that install any missing packages and run the test. */
  readonly commands: readonly string[];
}

export const isTestFile = (path: string): boolean => /\.[cm]?[jt]s$/i.test(path);

const isInstalled = (name: string, directory: string): boolean =>
  existsSync(join(directory, 'node_modules', name)) ||
  (dirname(directory) !== directory && isInstalled(name, dirname(directory)));

const TAKE_ONCE = "if redis.call('SADD', KEYS[2], ARGV[1]) == 1 then redis.call('DECR', KEYS[1]) end";

const SWEEP_BODY: readonly string[] = [
  "await redis.set('{shop}stock', 5);",
  "// Put your own code here. With redis.decr('{shop}stock') instead, a lost reply takes two items.",
  "await sim.everyFault(() => redis.eval(TAKE_ONCE, 2, '{shop}stock', '{shop}orders', 'order-1'));",
  '// The call can fail, and a failover can still lose the order.',
  "expect(['4', '5']).toContain(await redis.get('{shop}stock'));",
];

const CLUSTER_SETUP: readonly string[] = [
  '// While a slot moves, a script with a missing key gets TRYAGAIN, and ioredis can then crash.',
  "await redis.sadd('{shop}orders', 'order-0');",
];

const CLUSTER_OPTIONS: readonly AdvisedOption[] = [ADVISED.commandTimeoutIncludesOfflineQueue, ADVISED.maxRedirections];

/** Returns the statement that creates a client for the deployment. */
const clientFor = (topology: Topology): string => {
  const env = serviceEnv(topology);
  const login = [
    ...('REDIS_PASSWORD' in env ? ["password: sim.node('primary').password"] : []),
    ...(topology.processes.some((spec) => speaksTls(spec)) ? ['tls: {}'] : []),
  ];
  const client =
    'REDIS_NODES' in env
      ? `Redis.Cluster(sim.nodes, { ${CLUSTER_OPTIONS.map(optionCode).join(', ')}, redisOptions: { ${[...login, '...OPTIONS'].join(', ')} } })`
      : `Redis(${'REDIS_URL' in env ? 'sim.url, OPTIONS' : '{ ...sim.sentinel, ...OPTIONS }'})`;
  return `const redis = new ${client}.on('error', () => {});`;
};

const optionLines = (option: AdvisedOption, reason: string, isTyped: boolean): readonly string[] => [
  ...[reason, ...option.price].map((line) => `  // ${line}`),
  `  ${optionCode(option).replace('(error)', isTyped ? '(error: Error)' : '$&')},`,
];

/** Returns the declaration of the client options that the deployment's outages need. */
const optionsFor = (topology: Topology, isTyped: boolean): readonly string[] => [
  'const OPTIONS = {',
  ...optionLines(ADVISED.socketTimeout, 'Without this, ioredis hangs on a primary that has gone silent.', isTyped),
  ...optionLines(ADVISED.commandTimeout, 'Without this, a call waits for as long as Redis is away.', isTyped),
  ...('REDIS_URL' in serviceEnv(topology)
    ? optionLines(ADVISED.reconnectOnError, 'Without this, it stays on a primary that has become a replica.', isTyped)
    : []),
  '};',
];

/** Returns the body that waits for a failover if the deployment supports one, and otherwise for a fixed time. */
const partitionBodyFor = (topology: Topology): readonly string[] => {
  const env = serviceEnv(topology);
  const isCluster = 'REDIS_NODES' in env;
  return [
    "await redis.set('k', 'v');",
    'await sim.sleep(100); // Replication is asynchronous.',
    `await sim.partition('${isCluster ? 'primary of key k' : 'primary'}');`,
    'REDIS_SENTINELS' in env || (topology.cluster?.replicas ?? 0) > 0
      ? "await sim.wait('failover', { timeoutMs: 120_000 });"
      : 'await sim.sleep(10_000);',
    'await sim.heal();',
    "await sim.wait('healthy');",
    "expect(await redis.get('k')).toBe('v');",
  ];
};

/**
 * Builds the example test. `deployment` is the `deployment` option that the test passes to `simulate`, and `topology`
 * is that deployment, already loaded.
 */
export const starterTest = (path: string, deployment: string, topology: Topology): Starter => {
  const has = (name: string): boolean => isInstalled(name, resolve(dirname(path)));
  const isJest = has('jest') && !has('vitest');
  const load = (names: string, from: string): string =>
    isJest && /\.c?js$/i.test(path)
      ? `const { ${names} } = require('${from}');`
      : `import { ${names} } from '${from}';`;
  const missing = ['ioredis', isJest ? 'jest' : 'vitest'].filter((name) => !has(name));
  const testOf = (title: string, options: string, body: readonly string[]): readonly string[] => [
    '',
    `test('${title}', () =>`,
    `  simulate({ deployment: '${deployment.replace(/['\\]/g, '\\$&')}'${options} }, async (sim) => {`,
    ...[clientFor(topology), ...body].map((line) => `    ${line}`),
    '  }), 120_000);',
  ];
  return {
    isJest,
    text: [
      load('simulate', 'faultline/test'),
      load('Redis', 'ioredis'),
      load('expect, test', isJest ? '@jest/globals' : 'vitest'),
      '',
      ...optionsFor(topology, /ts$/i.test(path)),
      '',
      `const TAKE_ONCE = "${TAKE_ONCE}";`,
      ...testOf('no fault makes an order take two items', '', [
        ...(topology.cluster ? CLUSTER_SETUP : []),
        ...SWEEP_BODY,
      ]),
      ...testOf('a key survives a partition of the primary', ', seeds: 5', partitionBodyFor(topology)),
    ].join('\n'),
    commands: [
      ...(missing.length === 0 ? [] : [`npm install --save-dev ${missing.join(' ')}`]),
      `npx ${isJest ? 'jest' : 'vitest run'} ${quoteArgument(path)}`,
    ],
  };
};
