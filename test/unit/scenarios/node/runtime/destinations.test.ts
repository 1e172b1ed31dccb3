/** Tests how an application's connections are routed, and the errors for unreachable destinations. */
import { expect, test } from 'vitest';
import type { AppSpec } from '../../../../../scenarios/node/runtime/spec.ts';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { resolvedScenario } from '../../../../simulation/resolvedScenario.ts';
import { createAppDirectory, linesOf, scenario } from '../../../../support/appRun.ts';
import { runAsync } from '../../../../../scenarios/node/runner/runAsync.ts';

const { write } = createAppDirectory();
const COMPOSE = 'replication/primary-power-loss';
const SENTINELS = 'sentinel/primary-killed';

const role = (place: string): string => `
  const socket = require('net').connect(${place}).on('error', () => {});
  socket.on('data', (data) => console.log(String(data).split('\\r\\n')[2])).write('ROLE\\r\\n');`;

const printed = async (name: string, text: string, more: Partial<AppSpec> = {}): Promise<readonly string[]> => {
  const workloads = appWorkloads({ ...(await loadApp(write('app.cjs', text))), ...more });
  const topology = name === '' ? scenario.topology : resolvedScenario(name).topology;
  return linesOf(await runAsync({ ...scenario, topology }, 1, { workloads }));
};

test.each([
  [COMPOSE, '6379'],
  [COMPOSE, '6379, "127.0.0.1"'],
  ['', '6379, "localhost"'],
])('localhost reaches the server that publishes the port: scenario %s, connect(%s)', async (name, place) => {
  expect(await printed(name, role(place))).toEqual(['master']);
});

test('for an application run as a Compose service, localhost is its own container', async () => {
  const service = { name: 'app', env: {}, instances: 1, host: null, zone: null };
  await expect(printed(COMPOSE, role('6379'), { service })).rejects.toThrow(
    /^app: connects to localhost:6379, which is its own container; use the address redis-main:6379$/,
  );
});

test.each([
  [COMPOSE, role('5432, "db"'), /^app: connects to db:5432, where nothing is simulated; provide a mock/],
  [COMPOSE, role('6379, "cache"'), /^app: connects to cache:6379, but the deployment has no such host; use the/],
  [SENTINELS, role('6379'), /but no server of the deployment publishes that port; use the sentinels at /],
  [SENTINELS, role('6379, process.env.REDIS_HOST'), /^app: reads REDIS_HOST, which is not set behind sentinels/],
  [SENTINELS, 'new URL(process.env.REDIS_URL)', /^app: reads REDIS_URL, .*\(TypeError.*Invalid URL\)$/],
  [
    '',
    'require("dns").promises.resolveSrv("a").catch(() => {})',
    /^dns\.resolve: the simulation does not support real DNS/,
  ],
])(
  'an unreachable destination ends the run with an explanatory error: scenario %s, code %s',
  async (name, text, message) => {
    await expect(printed(name, text)).rejects.toThrow(message);
  },
);

test('a password mistakenly used as a host name is redacted in the error', async () => {
  const env = { DB_PASSWORD: 'Example-4711' };
  await expect(printed('', role('5432, "example-4711"'), { env })).rejects.toThrow(/^app: connects to redacted, /);
});
