/**
 * Tests that the importer keeps the directives of the server's version, and reports unknown or unmodelled directives.
 */
import { expect, test } from 'vitest';
import { checkDeployment } from '../../../../../../scenarios/api/libraryCheck.ts';
import { importDeployment } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { withKnownDirectives } from '../../../../../../sim/inputs/importers/conf/knownDirectives.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';

const filesOf = (image: string, options: string) => {
  const command = `${image.includes('valkey') ? 'valkey' : 'redis'}-server ${options}`;
  const text = `services:\n  db: { image: "${image}", command: "${command}", volumes: ["data:/data"] }\nvolumes: { data: {} }\n`;
  return [{ file: 'c.yaml', text }];
};

const imported = (image: string, options: string): Topology => importDeployment(filesOf(image, options), () => '');

const linesOf = ({ processes }: Topology): readonly string[] =>
  processes.flatMap(({ directives }) => directives.map((words) => words.join(' ')));

test.each([
  ['valkey/valkey:9', 'dual-channel-replication-enabled yes'],
  ['valkey/valkey:9', 'shutdown-on-sigterm failover'],
  ['valkey/valkey:8.1', 'log-format logfmt'],
  ['valkey/valkey:8.0', 'cluster-blacklist-ttl 60'],
  ['redis:8.8', 'maxmemory-policy allkeys-lrm'],
  ['redis:6.2', 'hash-max-ziplist-entries 100'],
])('importing %s keeps the directive %s without a warning', (image, line) => {
  const topology = imported(image, `--${line}`);
  expect(linesOf(topology)).toContain(line);
  expect([topology.warnings, topology.omissions]).toEqual([[], undefined]);
});

test.each([
  ['redis:8', 'dual-channel-replication-enabled', 'yes', ['setting']],
  ['redis:6.0', 'locale-collate', 'C', []],
  ['redis:6.0', 'shutdown-timeout', '20', ['setting']],
  ['redis:8.12', 'setting-of-the-future', 'yes', ['setting']],
])(
  'for the image %s, the setting %s is dropped with a warning because the simulated version lacks it',
  (image, name, value, omissions) => {
    const topology = imported(image, `--${name} ${value}`);
    expect(linesOf(topology).join()).not.toContain(name);
    expect(topology.warnings).toEqual([expect.stringContaining(`${name} is ignored`)]);
    expect((topology.omissions ?? []).map((one) => one.name)).toEqual(omissions);
  },
);

test('the invalid setting "import-mode maybe" is rejected with Valkey\'s own error message', () => {
  expect(() => imported('valkey/valkey:9', '--import-mode maybe')).toThrow(/c\.yaml:2.*must be 'yes' or 'no'/);
});

test('switching to another version drops the directives that it lacks, with a warning', () => {
  const valkey = imported('valkey/valkey:9', '--availability-zone a');
  const topology = withKnownDirectives({
    ...valkey,
    processes: valkey.processes.map((one) => ({ ...one, version: 'redis-7.0' })),
  });
  expect(linesOf(topology).join()).not.toContain('availability-zone');
  expect(topology.warnings).toEqual([expect.stringContaining('availability-zone is ignored')]);
});

test('a setting that is not modelled gives a warning, and is listed in the scope of the check', async () => {
  const files = filesOf('valkey/valkey:9', '--import-mode yes');
  const { topology, report } = await checkDeployment(files, { only: 'db/kill', seeds: 1, findings: false, workers: 1 });
  expect(topology.warnings).toEqual([expect.stringContaining('import-mode is not modelled')]);
  const { outcome } = report;
  expect(outcome.scope).toMatchObject({ omissions: [{ name: 'setting' }], unmodelled: ['import-mode'] });
  expect(outcome.summary.at(-1)?.text).toBe(
    'Server behaviour not modelled (docs/reference/versions.md): import-mode. --binary runs the real server instead',
  );
});
