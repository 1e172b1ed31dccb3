/** Imports and starts one deployment of each format. Detailed tests are in `test/unit/sim/inputs/importers`. */
import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { expect, test } from 'vitest';
import { readerBeside } from '../../scenarios/node/io/files.ts';
import { InteractiveRun, idleScenario, importDeployment, openScenario } from '../../sim/index.ts';

test.each([
  ['Compose', 'scenarios/seeds/replication.compose.yaml'],
  ['Helm values', 'scenarios/seeds/kubernetes.values.yaml'],
  ['Kubernetes manifests', 'test/gate/cases/asks-sentinel.yaml'],
  ["a Kubernetes operator's resource", 'test/gate/cases/operator.yaml'],
  ['Compose with HAProxy', 'test/gate/cases/proxy/compose.yaml'],
  ['redis.conf', 'test/gate/cases/loopback/main.conf'],
  ['nodes.conf', 'test/compat/v1/data/nodes.conf'],
])('a deployment imported from %s starts and has a primary', (_format, path) => {
  const files = [{ file: basename(path), text: readFileSync(path, 'utf8') }];
  const run = new InteractiveRun(openScenario(idleScenario(importDeployment(files, readerBeside(dirname(path))))), 1);
  expect(run.warmUp()).toBe(true);
  expect(run.state().servers.map(({ role }) => role)).toContain('primary');
});
