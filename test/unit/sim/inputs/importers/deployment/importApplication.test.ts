/** Tests the import of an application's container settings from Compose files, Helm values and manifests. */
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import { importApplication } from '../../../../../../sim/inputs/importers/deployment/importApplication.ts';
import { importDeployment } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { ReadText } from '../../../../../../sim/model/topology/topology.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const COMPOSE = `
services:
  main: { image: 'redis:7.0', networks: [back] }
  base: { image: node, environment: { QUEUE: mails, LEVEL: low } }
  worker:
    extends: base
    build: ./worker
    restart: on-failure:3
    deploy: { replicas: 3, labels: { faultline.machine: m1, faultline.zone: zone-b } }
    networks: [back]
    env_file: worker.env
    environment: { REDIS_URL: 'redis://main:\${PORT:-6379}', LEVEL: high, TOKEN: , GIVEN: }
  front: { image: web, networks: [front], environment: [TOKEN, 'A=1'] }
  idle: { image: web, scale: 0 }
networks: { back: {}, front: {} }
`;
const FILES: Readonly<Record<string, string>> = {
  '.env': 'GIVEN=yes\n',
  'worker.env': 'PREFIX=jobs-${QUEUE}\nLEVEL=middle\n',
  'worker/Dockerfile': 'FROM node:22\nENV NODE_OPTIONS=--no-warnings PREFIX=x\nCMD ["node", "worker.js"]\n',
};
const beside: ReadText = (file) => {
  const text = FILES[file];
  if (text === undefined) throw new ScenarioError(`${file}: file not found`);
  return text;
};
const compose = (service: string, text = COMPOSE) => importApplication([{ file: 'c.yaml', text }], service, beside);

describe('an application imported from a Compose service', () => {
  test("an application gets its Compose service's environment, replicas, restart policy and placement", () => {
    expect(compose('worker')).toEqual({
      environment: {
        NODE_OPTIONS: '--no-warnings',
        PREFIX: 'jobs-mails',
        QUEUE: 'mails',
        REDIS_URL: 'redis://main:6379',
        LEVEL: 'high',
        GIVEN: 'yes',
      },
      replicas: 3,
      restart: 'on-failure',
      zone: 'zone-b',
      host: 'm1',
    });
    expect(compose('front')).toEqual({ environment: { A: '1' }, replicas: 1, restart: 'no', zone: null, host: null });
  });

  test('a service that is selected as an application is not imported as a Redis server', () => {
    const topology = importDeployment(
      [{ file: 'c.yaml', text: COMPOSE.replace('build: ./worker', 'image: my-redis') }],
      beside,
      ['worker'],
    );
    expect(topology.processes.map(({ name }) => name)).toEqual(['main']);
    expect(topology.warnings.filter((warning) => warning.includes('worker'))).toEqual([]);
  });

  test.each<[string, string]>([
    ['wroker', "no service 'wroker' in c.yaml; did you mean worker?"],
    ['x', "no service 'x' in c.yaml; available services: main, base, worker, front, idle"],
    ['main', 'c.yaml:3: services.main: runs redis:7.0, so it cannot be replaced by an application'],
    ['idle', 'c.yaml:14: services.idle: has no replicas, so the application would not run'],
  ])('the Compose service name %s cannot be used for an application', (service, message) => {
    expect(refusalOf(() => compose(service))).toBe(message);
  });

  test("an application's service must share a network with Redis", () => {
    expect(refusalOf(() => importDeployment([{ file: 'c.yaml', text: COMPOSE }], beside, ['front']))).toBe(
      'c.yaml:13: services.front.networks: shares no network with main',
    );
  });
});

const VALUES = `
redis: { architecture: replication, auth: { enabled: false }, sentinel: { enabled: true }, replica: { replicaCount: 3 } }
worker:
  replicaCount: 2
  env: { QUEUE: mails, LIMIT: 5 }
  extraEnvVars: [{ name: REDIS, value: redis }, { name: SECRET, valueFrom: { secretKeyRef: { name: a } } }]
  nodeSelector: { topology.kubernetes.io/zone: zone-b }
web: { replicas: none }
`;
const values = (service: string, text = VALUES) => importApplication([{ file: 'v.yaml', text }], service, beside);

describe('an application imported from Helm values', () => {
  test('an application gets its environment, replica count and zone from its Helm values', () => {
    expect(values('worker')).toEqual({
      environment: { QUEUE: 'mails', LIMIT: '5', REDIS: 'redis' },
      replicas: 2,
      restart: 'always',
      zone: 'zone-b',
      host: null,
    });
  });

  test.each<[string, string, string]>([
    ['wroker', VALUES, "no service 'wroker' in v.yaml; did you mean worker?"],
    ['redis', VALUES, "no service 'redis' in v.yaml; available services: worker, web"],
    ['web', VALUES, 'v.yaml:8: web.replicas: must be an integer from 1 to 100'],
    ['replica', 'architecture: replication\nreplica: { replicaCount: 3 }\n', "no service 'replica' in v.yaml"],
  ])('the Helm values key %s cannot be used for an application', (service, text, message) => {
    expect(refusalOf(() => values(service, text))).toBe(message);
  });
});

test('importing an application from a redis.conf fails, because it has no services', () => {
  expect(refusalOf(() => importApplication([{ file: 'redis.conf', text: 'port 6379' }], 'worker', beside))).toMatch(
    /^no service 'worker' in redis\.conf: this kind of file has no services/,
  );
});

describe('an application imported from a Kubernetes Deployment', () => {
  const MANIFESTS = `apiVersion: apps/v1
kind: Deployment
metadata: { name: worker }
spec:
  replicas: 2
  template:
    spec:
      nodeSelector: { topology.kubernetes.io/zone: zone-b }
      containers:
        - name: jobs
          image: shop/worker
          envFrom: [{ configMapRef: { name: worker } }]
          env: [{ name: REDIS_URL, value: "redis://$(HOST):6379" }, { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: worker }
data: { HOST: cache }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cache }
spec: { template: { spec: { containers: [{ name: redis, image: "redis:7.0" }] } } }
`;
  const manifests = (service: string) => importApplication([{ file: 'k.yaml', text: MANIFESTS }], service, beside);

  test.each(['worker', 'jobs'])(
    'an application selected by the name %s gets the settings of its Deployment',
    (name) => {
      expect(manifests(name)).toEqual({
        environment: { HOST: 'cache', REDIS_URL: 'redis://cache:6379', POD: 'worker-0' },
        replicas: 2,
        restart: 'always',
        zone: 'zone-b',
        host: null,
      });
      expect(importDeployment([{ file: 'k.yaml', text: MANIFESTS }], beside, [name]).warnings).toEqual([]);
    },
  );

  test.each([
    ['x', "no service 'x' in k.yaml; available services: worker, cache"],
    ['cache', 'k.yaml:23: containers.redis: runs redis:7.0, so it cannot be replaced by an application'],
  ])('the Deployment name %s cannot be used for an application', (service, message) => {
    expect(refusalOf(() => manifests(service))).toBe(message);
  });
});
