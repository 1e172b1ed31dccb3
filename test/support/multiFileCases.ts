/** Deployments of several files, with one case for each way in which an importer combines files or refers to them. */
import type { Texts } from './deploymentTexts.ts';

export interface MultiFileCase {
  readonly files: Texts;
  /** The arguments with which an operator checks these files, knowing their order and their roles. */
  readonly words: string;
}

export const DURABLE = `services:
  redis:
    image: redis:7.2
    command: redis-server --appendonly yes --appendfsync always
    restart: always
    volumes:
      - data:/data
volumes:
  data:
`;

export const VOLATILE = 'services:\n  redis:\n    command: redis-server --save "" --appendonly no\n';

export const TWO_GROUPS = DURABLE.replace('redis:\n', 'cache:\n').replace(
  '\nvolumes:',
  '\n  queue:\n    image: redis:7.2\n    command: redis-server --save ""\nvolumes:',
);

const redis = (...lines: readonly string[]): string =>
  `services:\n  redis:\n${lines.map((line) => `    ${line}\n`).join('')}`;

const MOUNTING = redis(
  'image: redis:7.2',
  'command: redis-server /etc/redis.conf',
  'volumes: ["./redis.conf:/etc/redis.conf"]',
);
const COMPLETE_OVERRIDE = redis('image: redis:7.0', 'command: redis-server --save ""');
const VALUES = 'architecture: replication\nauth:\n  enabled: false\nreplica:\n  replicaCount: 1\n';
const CONFIG_MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: conf }\ndata:\n  redis.conf: appendonly yes\n';
const STATEFUL_SET = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: store }
spec:
  serviceName: store
  selector: { matchLabels: { app: store } }
  template:
    metadata: { labels: { app: store } }
    spec:
      containers:
        - name: redis
          image: redis:7.2
          command: [redis-server, /conf/redis.conf]
          volumeMounts: [{ name: conf, mountPath: /conf }]
      volumes: [{ name: conf, configMap: { name: conf } }]
`;
const HAPROXY = `defaults
  mode tcp
  timeout connect 1s
  timeout client 30s
  timeout server 30s
listen redis
  bind *:6380
  server main 127.0.0.1:6379 check
`;

export const MULTI_FILE_CASES: Readonly<Record<string, MultiFileCase>> = {
  'an override file with its standard name': {
    files: { 'docker-compose.yml': DURABLE, 'docker-compose.override.yml': VOLATILE },
    words: 'docker-compose.yml -f docker-compose.override.yml',
  },
  'two independent servers': { files: { 'two.compose.yaml': TWO_GROUPS }, words: 'two.compose.yaml' },
  'an override file with another name': {
    files: { 'docker-compose.yml': DURABLE, 'prod.yml': VOLATILE },
    words: 'docker-compose.yml -f prod.yml',
  },
  'an override file whose name sorts before that of its base': {
    files: { 'stack.yml': DURABLE, 'prod.yml': VOLATILE },
    words: 'stack.yml -f prod.yml',
  },
  'an override file that names an image': {
    files: { 'compose.yaml': DURABLE, 'compose.override.yaml': COMPLETE_OVERRIDE },
    words: 'compose.yaml -f compose.override.yaml',
  },
  'two override files': {
    files: {
      'compose.yaml': DURABLE,
      'compose.override.yaml': VOLATILE,
      'compose.ci.yaml': redis('command: redis-server --appendonly yes'),
    },
    words: 'compose.yaml -f compose.override.yaml -f compose.ci.yaml',
  },
  'the files of COMPOSE_FILE': {
    files: { '.env': 'COMPOSE_FILE=z.yaml:a.yaml\n', 'z.yaml': DURABLE, 'a.yaml': COMPLETE_OVERRIDE },
    words: 'z.yaml -f a.yaml',
  },
  'a Compose file for each host': {
    files: {
      'a.yaml': redis('image: redis:7.2', 'ports: ["10.0.0.1:6379:6379"]'),
      'b.yaml': redis('image: redis:7.2', 'command: redis-server --replicaof 10.0.0.1 6379'),
    },
    words: 'a.yaml b.yaml',
  },
  'a mounted configuration file': {
    files: { 'compose.yaml': MOUNTING, 'redis.conf': 'appendonly yes\n' },
    words: 'compose.yaml',
  },
  'variables and an env_file': {
    files: {
      'compose.yaml': redis('image: bitnami/redis:${TAG}', 'env_file: redis.env'),
      '.env': 'TAG=7.2\n',
      'redis.env': 'ALLOW_EMPTY_PASSWORD=yes\nREDIS_AOF_ENABLED=no\n',
    },
    words: 'compose.yaml',
  },
  'the variables of another folder': {
    files: { 'compose.yaml': redis('image: redis:${TAG:-7.2}'), 'api/.env': 'TAG=6.2\n' },
    words: 'compose.yaml',
  },
  'an extended file': {
    files: {
      'compose.yaml': redis('extends: { file: common.yaml, service: redis }'),
      'common.yaml': COMPLETE_OVERRIDE,
    },
    words: 'compose.yaml',
  },
  'an included file': {
    files: { 'compose.yaml': 'include: [store.yaml]\nservices:\n  web:\n    image: nginx\n', 'store.yaml': DURABLE },
    words: 'compose.yaml',
  },
  'a Dockerfile and a start script': {
    files: {
      'compose.yaml': redis('build: .'),
      Dockerfile: 'FROM redis:7.2\nCOPY start.sh /start.sh\nCMD ["sh", "/start.sh"]\n',
      'start.sh': '#!/bin/sh\nexec redis-server --appendonly yes\n',
    },
    words: 'compose.yaml',
  },
  'Helm values with an override': {
    files: { 'values.yaml': VALUES, 'values-prod.yaml': 'replica:\n  replicaCount: 2\n' },
    words: 'values.yaml values-prod.yaml',
  },
  'several manifests': {
    files: { 'conf.yaml': CONFIG_MAP, 'store.yaml': STATEFUL_SET },
    words: 'conf.yaml store.yaml',
  },
  'a kustomization': {
    files: {
      'kustomization.yaml': 'resources: [store.yaml]\nconfigMapGenerator:\n  - name: conf\n    files: [redis.conf]\n',
      'store.yaml': STATEFUL_SET,
      'redis.conf': 'appendonly yes\n',
    },
    words: 'kustomization.yaml',
  },
  'configuration files with a sentinel': {
    files: {
      'redis.conf': 'port 6379\n',
      'replica.conf': 'port 6380\nreplicaof 127.0.0.1 6379\n',
      'sentinel.conf': 'port 26379\nsentinel monitor main 127.0.0.1 6379 1\n',
    },
    words: 'redis.conf replica.conf sentinel.conf',
  },
  'a configuration file that includes another': {
    files: { 'redis.conf': 'port 6379\ninclude common.inc\n', 'common.inc': 'appendonly yes\n' },
    words: 'redis.conf',
  },
  'a configuration file behind HAProxy': {
    files: { 'redis.conf': 'port 6379\n', 'haproxy.cfg': HAPROXY },
    words: 'redis.conf haproxy.cfg',
  },
};
