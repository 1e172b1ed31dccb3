/**
 * Tests the entry point of all importers: detecting each file's format, which files can be combined, and one-line
 * errors for bad input.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import { deploymentKind } from '../../../../../../sim/inputs/importers/deployment/deploymentFile.ts';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { splitShellWords } from '../../../../../../sim/world/shell/shellWords.ts';
import { resolveFromFile } from '../../../../../../sim/inputs/importers/sourceLocation.ts';
import { versionNotes } from '../../../../../../sim/inputs/importers/versionNotes.ts';

const SEEDS = [
  'standalone.compose.yaml',
  'replication.compose.yaml',
  'sentinel.compose.yaml',
  'cluster.compose.yaml',
  'kubernetes.values.yaml',
];

const readSeed = (name: string): string =>
  readFileSync(new URL(`../../../../../../scenarios/seeds/${name}`, import.meta.url), 'utf8');

describe('importDeployment', () => {
  test.each(SEEDS)('the example deployment %s is imported as Redis 7.2', (name) => {
    const topology = importDeployment([{ file: name, text: readSeed(name) }], noOtherFiles);
    expect(topology.processes.length).toBeGreaterThan(0);
    expect(topology.notes?.[0]).toBe('the images correspond to Redis 7.2');
  });

  test.each<[string, string, string]>([
    ['x', 'services:\n  a: {}', 'yaml'],
    ['x', '# comment\n---\na: 1', 'yaml'],
    ['x', '{"services": {}}', 'yaml'],
    ['x', 'port 6379', 'conf'],
    ['x', '\n# comment\nsentinel monitor a b 1 1', 'conf'],
    ['x', `${'a'.repeat(40)} 1.2.3.4:1@10001 master - 0 0 0 connected`, 'nodes'],
    ['x.yaml', 'broken', 'yaml'],
    ['x.conf', '', 'conf'],
    ['x', 'rename-command A "b: c"', 'conf'],
    ['x', '"services": {}', 'yaml'],
  ])('a file named %s that contains %j is detected as the format %s', (file, text, kind) =>
    expect(deploymentKind({ file, text })).toBe(kind),
  );

  test.each<[string, readonly (readonly [string, string])[], RegExp]>([
    ['no file', [], /^no deployment file was given$/],
    [
      'one file twice',
      [
        ['a.conf', ''],
        ['a.conf', ''],
      ],
      /^a\.conf: is specified twice$/,
    ],
    [
      'two Compose files without Redis',
      [
        ['a.yaml', 'services: {}'],
        ['b.yaml', 'services: {}'],
      ],
      /^a\.yaml:1: services: no Redis or Valkey container found in any of the files/,
    ],
    [
      'Compose and a redis.conf',
      [
        ['a.yaml', 'services: {}'],
        ['redis.conf', 'port 1'],
      ],
      /^redis\.conf:1: file: cannot be combined with a\.yaml/,
    ],
    [
      'a manifest without Redis',
      [['a.yaml', '# rendered\napiVersion: apps/v1\nkind: StatefulSet\n']],
      /^a\.yaml:3: kind: no pod in these files runs Redis or Valkey: nothing to run$/,
    ],
    [
      'a manifest and a Compose file',
      [
        ['a.yaml', 'apiVersion: v1\nkind: Service\n'],
        ['b.yaml', 'services: {}\n'],
      ],
      /^b\.yaml:1: file: cannot be combined with a\.yaml/,
    ],
    ['broken YAML', [['a.yaml', 'services:\n  a: [\n']], /^a\.yaml:\d+: YAML: /],
    [
      'a YAML alias bomb',
      [
        [
          'a.yaml',
          `services: {}\nx: &a [${'z,'.repeat(40)}]\n${'bcdefgh'
            .split('')
            .map((name, index) => `x-${name}: &${name} [${`*${'abcdefgh'[index]},`.repeat(9)}]\n`)
            .join('')}`,
        ],
      ],
      /^a\.yaml:\d+: x-\w\S*: more than 50000 values once aliases are expanded$/,
    ],
    [
      'a huge file',
      [['a.yaml', `services: {}\n#${' '.repeat(1_048_577)}`]],
      /^a\.yaml:1: file: larger than 1048576 characters$/,
    ],
  ])('importDeployment gives a specific error for invalid input: %s', (_what, files, message) => {
    const act = (): unknown =>
      importDeployment(
        files.map(([file, text]) => ({ file, text })),
        noOtherFiles,
      );
    expect(act).toThrow(ScenarioError);
    expect(act).toThrow(message);
  });
});

describe('helpers shared by the importers', () => {
  test.each([
    ['a/b.yaml', './c.conf', 'a/c.conf'],
    ['b.yaml', '../c', '../c'],
    ['a/b/c.yaml', '../../d', 'd'],
    ['/x/c.yaml', 'd/e', '/x/d/e'],
    ['c.yaml', '/etc/x', '/etc/x'],
    ['../a/c.yaml', '../d', '../d'],
  ])('relative to the file %s, the path %s resolves to %s', (file, path, found) => {
    expect(resolveFromFile(file, path)).toBe(found);
  });

  test('splitShellWords handles quotes and escapes, and returns null for an unclosed quote', () => {
    expect(splitShellWords(`a 'b c' "d \\"e" f\\ g ""`)).toEqual(['a', 'b c', 'd "e', 'f g', '']);
    expect(splitShellWords('a "b')).toBeNull();
  });

  test('versionNotes mentions each version once, and flags image tags that name no version', () => {
    const redis = (tag: string): { product: 'redis'; tag: string } => ({ product: 'redis', tag });
    const named = (...tags: string[]): string[] =>
      versionNotes(tags.map(redis))
        .slice(1)
        .map((note) => String(note).split(/ differs| does not/)[0] ?? '');
    expect(
      named('7.0', '7.0.15-alpine', '7.2.4', '7.2', '6', '6.0.9', '7', '7.4-bookworm', '8', '8.0.1', '5.0'),
    ).toEqual(['Redis 7.2', 'Redis 6.2', 'Redis 6.0', 'Redis 7.4', 'Redis 8', 'Redis 5 or older']);
    expect(named('', 'latest')).toEqual(['redis without a tag', 'redis:latest']);
    expect(
      versionNotes([
        { product: 'valkey', tag: '8' },
        { product: 'valkey', tag: '7.2-alpine' },
      ]).map((note) => String(note).slice(0, 10)),
    ).toEqual(['everything', 'Valkey 8.1', 'Valkey 7.2']);
  });
});
