/** Tests what the importers do differently for Redis 6.2. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  type DeploymentChoice,
  importDeployment,
  noOtherFiles,
} from '../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../../../sim/model/topology/topology.ts';

const imported = (text: string, choice: DeploymentChoice = {}): Topology =>
  importDeployment([{ file: 'a.yaml', text }], noOtherFiles, [], choice);

const pair = (tag: string, options = ''): string =>
  `services:\n  a: { image: "redis:${tag}", command: redis-server ${options} }\n` +
  `  b: { image: "redis:${tag}", command: redis-server --replicaof a 6379 }\n`;

test.each([
  ['5', 'Redis 5 or older'],
  ['6.0.20', 'Redis 6.0'],
  ['6.2.6-alpine', 'Redis 6.2.6 or older'],
  ['6.2.16', undefined],
  ['6', undefined],
])('the image redis:%s gets a version note only if it differs from the simulated 6.2 (note: %s)', (tag, named) => {
  const notes = (imported(pair(tag)).notes ?? []).filter((note) => note.includes(' is simulated as '));
  expect(notes.map((note) => note.split(' is simulated as ')[0])).toEqual(named === undefined ? [] : [named]);
});

test('a bind directive disables protected mode only before Redis 7.0', () => {
  const bound = '--protected-mode yes --bind 0.0.0.0';
  expect(imported(pair('6.2', bound)).processes).toHaveLength(2);
  expect(() => imported(pair('6.2', '--protected-mode yes'))).toThrow('protected mode');
  expect(() => imported(pair('6.2', bound), { as: 'redis-7.0' })).toThrow('protected mode');
  const files = [
    { file: 'a.conf', text: 'bind 10.0.0.1\n' },
    { file: 'b.conf', text: 'bind 10.0.0.2\nreplicaof 10.0.0.1 6379\n' },
  ];
  expect(importDeployment(files, noOtherFiles, [], { as: 'redis-6.2' }).processes).toHaveLength(2);
  expect(() => importDeployment(files, noOtherFiles)).toThrow('is on by default');
});

test('an image variable for a Redis 7.0 directive is ignored with a warning on 6.2', () => {
  const text = readFileSync(
    new URL('../../../../../scenarios/seeds/sentinel.compose.yaml', import.meta.url),
    'utf8',
  ).replace(
    /^( *- )REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS.*$/m,
    '$&\n$1REDIS_SENTINEL_MASTER_REBOOT_DOWN_AFTER_PERIOD=1000',
  );
  const directives = ({ processes }: Topology): string => JSON.stringify(processes.map((one) => one.directives));
  expect(directives(imported(text))).toContain('master-reboot-down-after-period');
  const old = imported(text.replaceAll(':7.2', ':6.2'));
  expect(directives(old)).not.toContain('master-reboot-down-after-period');
  expect(old.warnings.join('\n')).toContain('master-reboot-down-after-period is ignored');
});
