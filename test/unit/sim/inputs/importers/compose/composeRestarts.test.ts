/** Tests restart policies: Docker follows the service's policy, and Swarm restarts containers by default. */
import { expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';

const PLACED = 'deploy: {placement: {constraints: [node.hostname == m1]}}';

test.each([
  ['', '', 'no', undefined, false],
  ['deploy: {replicas: 1}', '', 'no', undefined, false],
  [PLACED, '', 'always', 5000, true],
  ['deploy: {mode: replicated}', '', 'always', 5000, true],
  ['', PLACED, 'always', 5000, true],
  ['', 'deploy: {mode: replicated}', 'no', undefined, false],
  ['restart: "no"', PLACED, 'no', 5000, false],
  ['deploy: {restart_policy: {condition: none}}', PLACED, 'no', 5000, false],
  ['deploy: {restart_policy: {delay: 20s}}', PLACED, 'always', 20_000, false],
  ['restart: always, deploy: {restart_policy: {condition: none}}', '', 'no', undefined, false],
])(
  'a server with {%s} next to a service with {%s} gets the restart policy %s',
  (own, other, restart, delayMs, isAssumed) => {
    const text = `services:\n  db: {image: "redis:7.2", ${own}}\n  web: {image: "node:22", ${other}}\n`;
    const { processes, warnings } = importDeployment([{ file: 'a.yaml', text }], noOtherFiles);
    expect(processes.map((one) => [one.restart, one.restartDelays?.firstMs])).toEqual([[restart, delayMs]]);
    expect(warnings.some((warning) => warning.includes('assuming a swarm'))).toBe(isAssumed);
  },
);
