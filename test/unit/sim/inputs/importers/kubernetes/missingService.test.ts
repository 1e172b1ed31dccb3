import { expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/index.ts';

const SERVICE = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'store' },
  spec: { selector: { app: 'store' } },
};
const PROBED = { readinessProbe: { exec: { command: ['redis-cli', 'ping'] }, initialDelaySeconds: 5 } };

const setOf = (more: object) => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'store' },
  spec: {
    serviceName: 'store',
    template: {
      metadata: { labels: { app: 'store' } },
      spec: { containers: [{ name: 'redis', image: 'redis:7.0', ...more }] },
    },
  },
});

test.each([
  ['a readiness probe without a Service', [setOf(PROBED)], true],
  ['a readiness probe with its Service', [setOf(PROBED), SERVICE], false],
  ['no readiness probe and no Service', [setOf({})], false],
])('a missing Service is reported only if the pods have a readiness probe: %s', (_, manifests, isMissing) => {
  const text = manifests.map((one) => JSON.stringify(one)).join('\n---\n');
  const { omissions = [] } = importDeployment([{ file: 'store.yaml', text }], noOtherFiles);
  expect(omissions.some(({ name }) => name === 'file')).toBe(isMissing);
});
