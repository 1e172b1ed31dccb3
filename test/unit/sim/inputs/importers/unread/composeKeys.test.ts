/** Tests that a key which Compose refuses is an error. `test/interop/renderedFiles.test.ts` compares the keys. */
import { expect, test } from 'vitest';
import { loadTexts } from '../../../../../support/deploymentTexts.ts';

const REDIS = 'services:\n  redis:\n    image: redis:7.4\n';
const REFUSED = 'Docker Compose does not accept this key';

test.each([
  ['    comand: redis-server', 'services.redis.comand', 'command'],
  ['    Restart: always', 'services.redis.Restart', 'restart'],
  ['    volume: [./data:/data]', 'services.redis.volume', 'volumes'],
  ['    port: [6379]', 'services.redis.port', 'ports'],
  ['    env: { A: b }', 'services.redis.env', 'environment'],
  ['    deploy: { replica: 2 }', 'services.redis.deploy.replica', 'replicas'],
  ['    volumes: [{ type: volume, target: /data, readonly: true }]', 'services.redis.volumes.readonly', 'read_only'],
  ['  web: { image: shop, profiles: [a], depends-on: [redis] }', 'services.web.depends-on', 'depends_on'],
  ['network: {}', 'network', 'networks'],
  ['volumes: { data: { extrnal: true } }', 'volumes.data.extrnal', 'external'],
])('%j is an error at %s that suggests %s', (line, key, meant) =>
  expect(() => loadTexts({ 'c.yaml': `${REDIS}${line}\n` })).toThrow(
    new RegExp(`^c.yaml:4: ${key}: ${REFUSED}; did you mean (?:\\w+ or )*${meant}\\b`),
  ),
);

test('a key from an override file or an extended service is an error too', () => {
  const other = 'services:\n  redis:\n    comand: redis-server\n';
  expect(() => loadTexts({ 'c.yaml': REDIS, 'o.yaml': other })).toThrow(`o.yaml:3: services.redis.comand: ${REFUSED}`);
  expect(() =>
    loadTexts({ 'c.yaml': `${REDIS}    extends: { file: o.yaml, service: redis }\n` }, { 'o.yaml': other }),
  ).toThrow(`c.yaml:4: services.redis.comand: ${REFUSED}`);
});

test.each([
  '    x-note: { comand: 1 }',
  '    environment: { comand: a }',
  '    deploy: { x-note: 1 }',
  '    pull_refresh_after: 1h',
  'x-base: { comand: 1 }',
  'models: { small: { model: ai/small } }',
])('%j is accepted', (line) => expect(loadTexts({ 'c.yaml': `${REDIS}${line}\n` }).processes).toHaveLength(1));
