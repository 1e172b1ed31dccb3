/** Tests the import of HAProxy from each kind of deployment file. */
import { describe, expect, test } from 'vitest';
import { serviceEnv } from '../../../../../../scenarios/node/runtime/serviceEnv.ts';
import { redactTopology } from '../../../../../../sim/model/secrets/placeholders.ts';
import { serversBehind } from '../../../../../../sim/model/topology/proxies.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';
import {
  MOUNTED,
  ROLE_CHECK,
  composeWith,
  haproxyCfg,
  importFiles,
  podsWith,
} from '../../../../../support/proxyFiles.ts';

const BOTH = ['main:6379', 'copy:6379'];
const CONFIG = haproxyCfg(BOTH);

const compose = (config: string, lb?: string, more: Readonly<Record<string, string>> = {}): Topology =>
  importFiles({ 'compose.yaml': composeWith(lb), 'haproxy.cfg': config, ...more });
const routes = (topology: Topology): readonly string[] =>
  (topology.proxies ?? []).map(
    (proxy) => `${proxy.name}:${proxy.port} ${serversBehind(topology, proxy).map(({ name }) => name)}`,
  );
const omissions = ({ omissions: all = [] }: Topology): readonly string[] =>
  all.map(({ name, text }) => `${name}: ${text}`);
const linesOf = ({ proxies }: Topology): readonly string[] =>
  proxies?.[0]?.directives.map((words) => words.join(' ')) ?? [];

describe('HAProxy in a Compose file', () => {
  test.each([
    ['mounted', MOUNTED, {}],
    ['in a mounted folder', 'image: haproxy, volumes: [".:/usr/local/etc/haproxy"]', {}],
    ['named by -f', 'image: haproxytech/haproxy-alpine, command: -f /c.cfg, volumes: ["./haproxy.cfg:/c.cfg"]', {}],
    ['built into the image', 'build: .', { Dockerfile: 'FROM haproxy:2.8\nCOPY haproxy.cfg /usr/local/etc/haproxy/' }],
  ])('HAProxy is imported when its configuration is %s', (_, lb, more) => {
    const topology = compose(CONFIG, lb, more);
    expect([routes(topology), topology.warnings]).toEqual([['lb:6379 main,copy'], []]);
    expect(serviceEnv(topology)['REDIS_URL']).toBe('redis://lb:6379');
    expect(topology.unplaced).toEqual(['main', 'copy', 'lb']);
  });

  test.each([
    ['edge', ['lb:6379 main,copy']],
    ['*', ['lb:6379 main,copy']],
    ['other', []],
  ])('with COMPOSE_PROFILES=%s, an HAProxy of the profile edge has the routes %j', (profiles, expected) => {
    const topology = compose(CONFIG, `${MOUNTED}, profiles: [edge]`, { '.env': `COMPOSE_PROFILES=${profiles}\n` });
    expect(routes(topology)).toEqual(expected);
  });

  test('HAProxy replicas share the name of their service, and published ports are resolved', () => {
    expect(routes(compose(CONFIG, `${MOUNTED}, scale: 2`))).toEqual(['lb-1:6379 main,copy', 'lb-2:6379 main,copy']);
    expect(serviceEnv(compose(CONFIG, `${MOUNTED}, scale: 2`))['REDIS_HOST']).toBe('lb');
    expect(compose(CONFIG, `${MOUNTED}, ports: ["9000:6379"]`).published).toContainEqual({ port: 9000, process: 'lb' });
    expect(routes(compose(haproxyCfg(['host.docker.internal:7001'])))).toEqual(['lb:6379 main']);
  });

  test('writes use the HAProxy frontend that checks for the primary, and non-Redis sections are dropped', () => {
    const reads = haproxyCfg(BOTH, ROLE_CHECK.replace('master', 'slave')).replace(
      'redis\n  bind :6379',
      'reads\n  bind :6380',
    );
    const topology = compose(`${reads}listen web\n  bind :80\n  stick on src\n  server w web:80\n${CONFIG}`);
    expect([routes(topology), topology.warnings]).toEqual([['lb:6379 main,copy'], []]);
    expect(linesOf(topology).filter((line) => line.startsWith('listen'))).toEqual(['listen reads', 'listen redis']);
  });

  test("HAProxy's default balance algorithm is random from version 3.3", () => {
    const isRandom = (tag: string) => linesOf(compose(CONFIG, MOUNTED.replace('2.8', tag))).includes('balance random');
    expect(['2.8', '3.2-alpine', '3.3.1', 'latest'].map(isRandom)).toEqual([false, false, true, true]);
  });

  test.each([
    [haproxyCfg(BOTH, ''), MOUNTED, /^client: haproxy.cfg:4: listen: does not check the role/],
    [haproxyCfg(BOTH, 'option redis-check'), MOUNTED, /^client: /],
    [`${CONFIG}  stick on dst\n`, MOUNTED, /^setting: haproxy.cfg:11: stick: is not modelled/],
    [`${CONFIG}  server x gone:6379 check\n`, MOUNTED, /^file: haproxy.cfg:11: server: gone:6379 is not a server/],
    [CONFIG, `${MOUNTED}, entrypoint: /start.sh`, /^script: compose.yaml:4: services.lb: its start script/],
    [CONFIG, 'image: haproxy', /^proxy: compose.yaml:4: .*haproxy.cfg is neither mounted nor copied/],
    [CONFIG.replace('mode tcp', 'mode http'), MOUNTED, /^proxy: .*no TCP frontend leads to the primary/],
    ['listen "redis', MOUNTED, /^proxy: .*haproxy.cfg:1: line: unterminated quote/],
  ])('an HAProxy setup that cannot be fully simulated is flagged as unmodelled (case %#)', (config, lb, omission) =>
    expect(omissions(compose(config, lb))).toEqual([expect.stringMatching(omission)]),
  );

  test('an HAProxy that does not lead to Redis is ignored with a warning', () => {
    const topology = compose(haproxyCfg(['db:5432']));
    expect([topology.proxies, omissions(topology)]).toEqual([undefined, []]);
    expect(topology.warnings).toEqual([expect.stringContaining('does not lead to Redis')]);
  });

  test.each([String.raw`"AUTH $PW"\r\n`, String.raw`AUTH\ hunter22\r\n`, 'AUTH\\ \n  tcp-check send hunter22\\r\\n'])(
    'the password in the HAProxy health check %s gets the same placeholder as the Redis password',
    (sent) => {
      const topology = importFiles({
        'compose.yaml': composeWith(
          `${MOUNTED}, environment: {PW: hunter22}`,
          '--requirepass hunter22 --masterauth hunter22',
        ),
        'haproxy.cfg': haproxyCfg(
          BOTH,
          `tcp-check send ${sent}\n  tcp-check expect string +OK\n  stats auth a:hunter22\n  ${ROLE_CHECK}`,
        ),
      });
      expect(JSON.stringify(redactTopology(topology))).not.toContain('hunter22');
      expect(linesOf(redactTopology(topology))).toContain(String.raw`tcp-check send AUTH redacted-1\r\n`);
    },
  );
});

test("clients reach HAProxy pods through their Service, and the pods' HTTP probes are imported", () => {
  const topology = importFiles({ 'pods.yaml': podsWith(haproxyCfg(['store:6379'])) });
  expect([routes(topology), omissions(topology)]).toEqual([['lb-0:6379 store-0', 'lb-1:6379 store-0'], []]);
  expect(serviceEnv(topology)['REDIS_HOST']).toBe('front');
  expect(topology.proxies?.[0]?.probes?.liveness).toMatchObject({
    everyMs: 2000,
    asks: [{ server: '127.0.0.1:8404' }],
  });
  expect(JSON.stringify(topology)).not.toContain('hidden');
});

test('HAProxy manifests are also imported alongside a Helm release', () => {
  const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: redis}
spec: {chart: {spec: {chart: redis, sourceRef: {name: bitnami}}}, values: {fullnameOverride: redis, auth: {enabled: false}, sentinel: {enabled: true}}}
---
`;
  const beside = (servers: readonly string[]): Topology =>
    importFiles({ 'all.yaml': release + podsWith(haproxyCfg(servers)).split('---\n').slice(2).join('---\n') });
  expect(routes(beside([0, 1].map((pod) => `redis-node-${pod}.redis-headless.prod.svc.cluster.local:6379`)))[0]).toBe(
    'lb-0:6379 redis-node-0,redis-node-1',
  );
  expect(omissions(beside(['elsewhere:6379']))).toEqual([expect.stringMatching(/^proxy: /)]);
});

describe('HAProxy with redis.conf files', () => {
  const servers = { 'one.conf': 'protected-mode no\n', 'two.conf': 'protected-mode no\nreplicaof 192.0.2.1 6379\n' };

  test('an undeclared HAProxy backend address is assigned to the only Redis server without a known address', () => {
    const topology = importFiles({ ...servers, 'haproxy.cfg': haproxyCfg(['192.0.2.1:6379', '192.0.2.2:6379']) }, 3);
    expect([routes(topology), omissions(topology)]).toEqual([['haproxy:6379 one,two'], []]);
    expect(topology.warnings.at(-1)).toMatch(/^haproxy.cfg:10: server: assuming that 192.0.2.2:6379 is two/);
  });

  test('HAProxy with loopback backends runs on their machine, so it cannot use their ports', () => {
    const local = (port: number) => ({
      'one.conf': `protected-mode no\nport ${port}\n`,
      'two.conf': `protected-mode no\nport 7002\nreplicaof 127.0.0.1 ${port}\n`,
      'haproxy.cfg': haproxyCfg([`127.0.0.1:${port}`, 'localhost:7002']),
    });
    expect(routes(importFiles(local(7001), 3))).toEqual(['haproxy:6379 one,two']);
    expect(() => importFiles(local(6379), 3)).toThrow('haproxy.cfg:1: file: haproxy cannot use localhost:6379');
  });

  test("an haproxy.cfg without the servers' configuration files is rejected", () =>
    expect(() => importFiles({ 'haproxy.cfg': CONFIG })).toThrow('pass it with the redis.conf files of its servers'));
});

describe('HAProxy in the redis-ha chart', () => {
  const chart = (haproxy: string): Topology =>
    importFiles({ 'values.yaml': `hardAntiAffinity: true\nhaproxy: {enabled: true, ${haproxy}}\n` });
  const PODS = 'redis-ha-server-0,redis-ha-server-1,redis-ha-server-2';

  test('redis-ha runs three HAProxy pods that health-check both the servers and the sentinels', () => {
    const topology = chart('checkFall: 4, timeout: {check: 5s}, readOnly: {enabled: true}');
    expect([routes(topology), omissions(topology)]).toEqual([
      [0, 1, 2].map((pod) => `redis-ha-haproxy-${pod}:6379 ${PODS}`),
      [],
    ]);
    expect(linesOf(topology)).toEqual(
      expect.arrayContaining([
        'timeout check 5s',
        'bind :6380',
        'server R1 redis-ha-announce-1:6379 check inter 1s fall 4 rise 1',
        'server R1 redis-ha-announce-1:26379 check inter 1s',
        'use-server R1 if { nbsrv(names-1) ge 2 }',
      ]),
    );
  });

  test('a custom HAProxy configuration in redis-ha is read, unless it is a template', () => {
    const custom = (text: string): Topology =>
      chart(`replicas: 1, customConfig: ${JSON.stringify(`${text}listen h\n mode http\n bind :8888`)}`);
    expect(routes(custom(haproxyCfg(['mine-announce-0.prod.svc:6379'])))).toEqual([
      'redis-ha-haproxy-0:6379 redis-ha-server-0',
    ]);
    expect(omissions(custom('{{ .Values.x }}'))).toEqual([expect.stringMatching(/^proxy: .*helm template/)]);
    expect(() => chart('checkInterval: often')).toThrow("haproxy.checkInterval: 'often' is not a valid duration");
  });
});
