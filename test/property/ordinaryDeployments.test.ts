/** Checks that unrelated services and passwords missing from a repository do not change what is simulated. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { isRoutine } from '../../sim/inputs/importers/warnings.ts';
import { ASSUMED_PASSWORDS, type Topology } from '../../sim/model/topology/topology.ts';
import { type Texts, linesOf, loadTexts, withoutOrigins } from '../support/deploymentTexts.ts';
import { fewerInCi } from '../support/tiers.ts';

const RUNS = { numRuns: fewerInCi(1000, 80) };

const haproxy = (mode: string, port: number): string =>
  `defaults\n mode ${mode}\n option redispatch\nfrontend in\n bind *:${port}\n default_backend out\nbackend out\n server one api:${port} check\n`;

const FILES: Texts = {
  '.env': 'SITE_URL=https://${DOMAIN}/\n',
  'api/Dockerfile': 'FROM node:22\nARG REVISION\n',
  'http.conf': '# stream { }\nhttp { upstream api { server api:80; } tcp_nodelay on; }\n',
  'stream.conf': 'stream {\n server { listen 7000; proxy_pass redis:6379; }\n}\n',
  'http.yaml': 'filters: [{ name: envoy.filters.network.http_connection_manager }]\n',
  'plain.yaml': 'filters: [{ name: envoy.filters.network.tcp_proxy }]\n',
  'http.cfg': haproxy('http', 80),
  'sql.cfg': haproxy('tcp', 5432),
  'start.sh': '#!/bin/sh\nexec redis-server --requirepass "$STORE_PASSWORD"\n',
};

const load = (services: object, top: object = {}): Topology =>
  loadTexts({ 'compose.yaml': stringify({ services, ...top }) }, FILES);

const shownWarnings = ({ warnings, phrases = {} }: Topology): readonly string[] =>
  warnings.filter((warning) => !isRoutine(phrases[warning]));

const omitted = ({ omissions = [] }: Topology): readonly string[] => omissions.map(({ name }) => name);

const serversOf = (image: string) => ({
  redis: { image, command: '--appendonly yes' },
  copy: { image, command: '--replicaof redis 6379' },
});
const SERVERS = serversOf('redis:7.4');
const PROXY_FILE = '/usr/local/etc/haproxy/haproxy.cfg';

const unrelated = fc
  .tuple(
    fc.constantFrom<object>(
      { image: 'postgres:17', env_file: 'absent.env' },
      { image: 'example/api:${TAG:?}' },
      { image: 'oliver006/redis_exporter' },
      { image: 'nginx:1.27' },
      { image: 'nginx/nginx-prometheus-exporter' },
      { image: 'prom/haproxy-exporter' },
      { image: 'nginx', volumes: ['./http.conf:/etc/nginx/nginx.conf:ro', './certs:/etc/nginx/certs'] },
      { image: 'nginx', volumes: [{ type: 'bind', source: './upstreams', target: '/etc/nginx/conf.d' }] },
      { image: 'traefik:v3', command: ['--entrypoints.web.address=:80/tcp'] },
      { image: 'envoyproxy/envoy:v1.31', volumes: ['./http.yaml:/etc/envoy/envoy.yaml'] },
      { image: 'haproxy:2.8', volumes: [`./http.cfg:${PROXY_FILE}`], env_file: 'absent.env' },
      { image: 'haproxy:2.8', volumes: [`./sql.cfg:${PROXY_FILE}`] },
      { build: { context: './api', args: ['REVISION=${REVISION}', 'REDIS_URL=${REDIS_URL:?}'] } },
      { build: './absent' },
    ),
    fc.subarray<object>([
      { ports: ['8080:80/tcp', '${SITE_PORT:?}:443'] },
      { depends_on: ['redis'] },
      { environment: { REDIS_URL: 'redis://:${KEY:?}@redis:6379', REDIS_DB: '${DB:?}', URL: '${SITE_URL}' } },
      { restart: '${POLICY:-always}', cpus: 0.1, pids_limit: 10 },
      { container_name: '${PROJECT}-other' },
    ]),
  )
  .map(([service, keys]): object => Object.assign({}, service, ...keys));

test('unrelated Compose services change neither the imported model nor its warnings', async () => {
  const seen = (one: Topology) => [withoutOrigins(one), one.proxies, one.leftOut, one.omissions, shownWarnings(one)];
  await fc.assert(
    fc.property(fc.array(unrelated, { minLength: 1, maxLength: 5 }), (others) => {
      const added = Object.fromEntries(others.map((service, index) => [`other-${index}`, service]));
      expect(seen(load({ ...SERVERS, ...added }))).toEqual(seen(load(SERVERS)));
    }),
    RUNS,
  );
});

test.each([
  { image: 'nginx', volumes: ['./stream.conf:/etc/nginx/nginx.conf'] },
  { image: 'nginx', volumes: ['./absent.conf:/etc/nginx/nginx.conf'], depends_on: ['redis'] },
  { image: 'nginx', configs: ['own'], depends_on: ['redis'] },
  { image: 'example/nginx', ports: ['6379:6379'] },
  { image: 'traefik', command: ['--entrypoints.redis.address=:7000'] },
  { image: 'envoyproxy/envoy', volumes: ['./plain.yaml:/etc/envoy/envoy.yaml'] },
  { image: 'haproxy', volumes: [`./absent.cfg:${PROXY_FILE}`] },
  { image: 'example/twemproxy' },
])('a proxy that may route to Redis is reported as not modelled: %j', (front) => {
  expect(omitted(load({ ...SERVERS, front }))).toEqual(['proxy']);
});

test("a Traefik TCP route in a server's labels is reported as not modelled", () => {
  const redis = { ...SERVERS.redis, labels: ['traefik.tcp.routers.store.entrypoints=plain'] };
  expect(omitted(load({ redis, front: { image: 'traefik' } }))).toContain('proxy');
});

const inShell = (value: string) => ['sh', '-c', `exec redis-server --requirepass "${value}"`];
const BITNAMI = 'bitnami/redis:7.4';

const withoutPassword = fc
  .tuple(
    fc.constantFrom('STORE_PASSWORD', 'REDIS_PASS', 'CACHE_SECRET', 'OPEN_SESAME'),
    fc.constantFrom('$#', '${#}', '${#:?is required}', '${#?}', '${OTHER:-${#}}'),
  )
  .map(([name, form]) => form.replace('#', name))
  .chain((value) =>
    fc.constantFrom<object>(
      { command: `redis-server --requirepass "${value}"` },
      { command: ['redis-server', '--requirepass', value] },
      { command: inShell('$$PASSWORD'), environment: { PASSWORD: value } },
      { command: inShell('$$PASSWORD'), environment: ['PASSWORD'] },
      { command: inShell('$$PASSWORD'), env_file: 'absent.env' },
      { command: 'sh /start.sh', volumes: ['./start.sh:/start.sh'], env_file: ['absent.env'] },
      { command: inShell('$$(cat /run/secrets/store)'), secrets: ['store'] },
      { command: inShell('$$(cat /etc/password.txt)'), volumes: ['./absent.txt:/etc/password.txt'] },
      { image: BITNAMI, environment: [`REDIS_PASSWORD=${value}`] },
      { image: BITNAMI, env_file: 'absent.env' },
      { image: BITNAMI, environment: { REDIS_PASSWORD_FILE: '/run/secrets/store' }, secrets: ['store'] },
      { image: BITNAMI, environment: { REDIS_PASSWORD_FILE: '/keys/one' }, volumes: ['./keys:/keys'] },
    ),
  );

test("if a password's variable or file is missing, the importer uses a placeholder and warns about it", async () => {
  const secrets = fc.constantFrom<object>({ file: './absent.txt' }, { external: true }, { environment: 'UNSET' });
  await fc.assert(
    fc.property(withoutPassword, secrets, (service, store) => {
      const copy = { image: 'redis:7.4', command: '--replicaof redis 6379 --masterauth ${UPSTREAM}' };
      const topology = load({ redis: { image: 'redis:7.4', ...service }, copy }, { secrets: { store } });
      expect(linesOf(topology, 'redis')).toContain(`requirepass ${ASSUMED_PASSWORDS.ofSecret}`);
      expect(shownWarnings(topology)).toContainEqual(expect.stringMatching(/services\.redis.*assuming .* password/));
      expect(omitted(topology)).toEqual('env_file' in service ? ['file'] : []);
    }),
    RUNS,
  );
});

test("an unset variable that changes the server's behaviour makes the import fail", () => {
  const redis = { image: 'redis', command: '--requirepass ${PASSWORD} --appendonly ${BYPASS_AOF}' };
  expect(() => load({ redis })).toThrow('variable BYPASS_AOF is not set');
});

test('an official image is recognised under any registry path', async () => {
  const paths = fc.subarray(['registry.example:5000', 'platform', 'hub', 'arm64v8', 'chainguard'], { minLength: 1 });
  const images = fc.constantFrom('redis:7.4', 'redis:8-alpine', 'valkey:8.1', 'valkey-bundle:9');
  await fc.assert(
    fc.property(paths, images, fc.constantFrom('', '@sha256:0123'), (path, image, digest) => {
      const copied = load(serversOf([...path, image + digest].join('/')));
      expect(withoutOrigins(copied)).toEqual(withoutOrigins(load(serversOf(image.replace('-bundle', '')))));
      expect(omitted(copied)).toEqual([]);
      if (path.at(-1) === 'platform') expect(shownWarnings(copied).join()).toContain('assumed to be a copy');
    }),
    RUNS,
  );
});
