/** Tests the inputs of `check`: `faultline.yaml`, the files that it finds in a folder, and standard input. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { afterAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { checkSettings, readPlacement } from '../../../../../scenarios/cli/ci/checkSettings.ts';
import { readConfig } from '../../../../../scenarios/cli/ci/configFile.ts';
import { findDeployment, pathArguments } from '../../../../../scenarios/check/inputs/findDeployment.ts';
import { DISK } from '../../../../../scenarios/cli/ci/diskTree.ts';
import { configText } from '../../../../../scenarios/cli/ci/initTexts.ts';
import { readStandardInput } from '../../../../../scenarios/cli/ci/standardInput.ts';
import { sizeChoiceOf } from '../../../../../scenarios/cli/options/sizeFlags.ts';
import { applySize } from '../../../../../sim/inputs/importers/deployment/applySize.ts';
import { applyPlacement } from '../../../../../sim/inputs/importers/deployment/placement.ts';
import { COMPOSE, topologyOf } from './checkResultFixtures.ts';

const root = mkdtempSync(join(tmpdir(), 'faultline-ci-')).replaceAll('\\', '/');
afterAll(() => rmSync(root, { recursive: true }));

let count = 0;
const folderWith = (files: Readonly<Record<string, string>>): string => {
  const folder = `${root}/${count++}`;
  mkdirSync(folder);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
};

const FULL = `files: [compose.yaml]
overrides: [prod.yaml]
profiles: [ha]
env: {TAG: '7.2', MODE: a}
as: valkey-9
placement:
  machines:
    m1: [main]
    m2:
      - copy
  zones: {a: [m1], b: [m2]}
spread: true
require: [survives=1machine, rto<=15s]
failOn: high
accept:
  omissions: [proxy]
  findings:
    - id: no-volume
      reason: |
        A cache.
        It is refilled.
baseline: base.json
seeds: 3
pairs: true
within: 90s
budget: 5m
`;

describe('faultline.yaml', () => {
  const schema = JSON.parse(readFileSync(new URL('../../../../../faultline.schema.json', import.meta.url), 'utf8'));
  const fitsSchema = new Ajv2020().compile(schema as object);
  const initial = configText({ files: ['true', 'a b.yaml'], overrides: ['../c.yaml'] }, './schema.json');

  test.each([FULL, initial, initial.replace(/^# (?=require|accept|baseline| )/gm, '')])(
    'a valid faultline.yaml is accepted by readConfig and by the JSON Schema (case %#)',
    (text) => {
      expect(readConfig('faultline.yaml', text).values.failOn).toBe('high');
      expect(fitsSchema(parse(text)) || fitsSchema.errors).toBe(true);
    },
  );

  test.each([
    ['files: [a]\nfailon: high', /^f\.yaml:2: failon: no field named 'failon'; did you mean failOn/],
    ['\nfailOn: urgent', /^f\.yaml:2: failOn: must be one of critical, high, medium, low, none/],
    ['failOn:', /^f\.yaml:1: failOn: must be one of/],
    ['accept:\n  findings:\n    - id: no-volume', /^f\.yaml:3: accept\.findings\[0\]\.reason: is required/],
    ['accept:\n  findings:\n    - id: no-volume\n      reason: " "', /^f\.yaml:4: .*reason: must not be empty/],
    ['accept:\n  findings:\n    - {id: no-volumes, reason: x}', /^f\.yaml:3: .*\.id: .*did you mean no-volume/],
    ['accept: {omissions: [nginx]}', /^f\.yaml:1: accept\.omissions\[0\]: must be one of proxy/],
    ['env:\n  PASSWORD: 123456', /^f\.yaml:2: env\.PASSWORD: must be text; put the value in quotes$/],
    ['- a', /^f\.yaml:1: file: must be an object/],
  ])('the configuration %j is rejected with its line number, and also fails the JSON Schema', (text, message) => {
    expect(() => readConfig('f.yaml', text)).toThrow(message);
    expect(fitsSchema(parse(text))).toBe(false);
  });

  test.each([
    ['require:\n  - rpo<=1s\n  - rto<15s', /^f\.yaml:3: require\[1\]: invalid or repeated requirement in 'rto<15s'/],
    ['seeds: 1\nwithin: soon', /^f\.yaml:2: within: must be a duration/],
    ['budget: 1y', /^f\.yaml:1: budget: must be a duration/],
    ['accept:\n  findings:\n    - &a {id: no-volume, reason: x}\n    - *a', /findings\[1\]\.id: is specified twice/],
  ])('the configuration %j is rejected with its line number', (text, message) =>
    expect(() => readConfig('f.yaml', text)).toThrow(message),
  );

  test('faultline.yaml provides defaults for flags, with paths relative to the file', () => {
    const folder = folderWith({ 'ci.yaml': FULL, 'compose.yaml': COMPOSE, 'prod.yaml': '' });
    const config = `${folder}/ci.yaml`;
    expect(checkSettings([], { config, seeds: '1', spread: false, env: ['MODE=b'] })).toMatchObject({
      paths: { files: [`${folder}/compose.yaml`], overrides: [`${folder}/prod.yaml`] },
      flags: {
        seeds: '1',
        spread: false,
        env: ['TAG=7.2', 'MODE=a', 'MODE=b'],
        require: 'survives=1machine,rto<=15s',
        accept: ['proxy'],
        baseline: `${folder}/base.json`,
        profile: ['ha'],
      },
    });
    expect(checkSettings(['other.yaml'], { config }).paths).toEqual({
      files: ['other.yaml'],
      overrides: [],
      below: [],
    });
    const { flags } = checkSettings([], { config, show: 'main/kill' });
    expect([flags.within, flags.failOn, flags.baseline]).toEqual(['90s', undefined, undefined]);
  });

  test('errors for a missing file or an unknown process give the line in faultline.yaml', () => {
    const folder = folderWith({ 'ci.yaml': FULL.replace('- copy', '- kopy'), 'compose.yaml': COMPOSE });
    const config = `${folder}/ci.yaml`;
    expect(() => checkSettings([], { config })).toThrow(/ci\.yaml:2: overrides\[0\]: .*prod\.yaml: no such file/);
    const { file = '', text = '' } = readPlacement(checkSettings(['a.yaml'], { config })) ?? {};
    expect(() => applyPlacement(topologyOf(), text, file)).toThrow(
      /ci\.yaml:10: machines\.m2: 'kopy' is not a process/,
    );
  });
});

describe('discovery of the deployment in a folder', () => {
  const WEB = 'services:\n  web: {image: nginx}\n';
  const VALUES = 'architecture: replication\nsentinel: {enabled: true}\n';
  const MANIFEST = 'apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: redis}\n';
  const found = (files: Readonly<Record<string, string>>): string => {
    const folder = folderWith(files);
    return pathArguments(findDeployment(folder, DISK)).replaceAll(`${folder}/`, '');
  };

  test.each<readonly [Readonly<Record<string, string>>, string]>([
    [{ 'docker-compose.yml': COMPOSE, 'compose.yaml': COMPOSE, 'compose.mended.yaml': COMPOSE }, 'compose.yaml'],
    [
      { 'docker-compose.yml': WEB, 'docker-compose.override.yml': COMPOSE },
      'docker-compose.yml -f docker-compose.override.yml',
    ],
    [{ 'compose.yaml': WEB, 'ha.compose.yaml': COMPOSE, 'ha.compose.mended.yaml': COMPOSE }, 'ha.compose.yaml'],
    [{ 'compose.yaml': `${COMPOSE}    volumes: [./redis.conf:/r.conf]`, 'redis.conf': '' }, 'compose.yaml'],
    [
      { 'values.yaml': VALUES, 'values.mended.yaml': VALUES, 'Chart.yaml': 'apiVersion: v2', 'x.yaml': '{[' },
      'values.yaml',
    ],
    [{ 'compose.yaml': COMPOSE, 'compose.prod.yaml': COMPOSE }, 'compose.yaml'],
    [{ 'values.yaml': 'services: { port: 80 }\nredis: { architecture: standalone }\n' }, 'values.yaml'],
    [{ 'compose.yaml': WEB, 'cache.yml': COMPOSE }, 'cache.yml'],
    [{ 'kustomization.yaml': 'resources: [a.yaml]', 'a.yaml': MANIFEST }, 'kustomization.yaml'],
    [{ 'a.yaml': MANIFEST, 'b.yml': MANIFEST, 'a.mended.yaml': MANIFEST }, 'a.yaml b.yml'],
    [{ 'redis.conf': '', 'two.conf': 'replicaof a 1', 'nginx.conf': 'events {}' }, 'redis.conf two.conf'],
  ])('findDeployment selects the files of the deployment in a folder (case %#)', (files, words) =>
    expect(found(files)).toBe(words),
  );

  test('findDeployment fails if a folder has several deployments or none', () => {
    expect(() => found({ 'compose.yaml': COMPOSE, 'values.yaml': VALUES })).toThrow(
      /^2 deployments found in .*compose\.yaml; .*values\.yaml\); specify one/,
    );
    expect(() => found({ 'values.yaml': VALUES, 'values-prod.yaml': VALUES })).toThrow(/^2 deployments/);
    expect(() => found({ 'compose.mended.yaml': COMPOSE, 'notes.yaml': 'a: 1' })).toThrow(/^no deployment found/);
  });
});

describe('standard input', () => {
  test('UTF-16 on standard input is decoded correctly across chunk boundaries', async () => {
    const bytes = Buffer.from('\ufeffname: 캐시\n', 'utf16le');
    expect(await readStandardInput(Readable.from([bytes.subarray(0, 5), bytes.subarray(5)]))).toBe(
      '\ufeffname: 캐시\n',
    );
  });

  test("Helm's notice of a pulled chart is removed from standard input without shifting line numbers", async () => {
    const text = 'Pulled: registry.example/redis:20.1.0\nDigest: sha256:abc\n---\nkind: Pod\n';
    expect(await readStandardInput(Readable.from([Buffer.from(text)]))).toBe('\n\n---\nkind: Pod\n');
  });

  test('standard input is rejected if it is empty, endless or a terminal', async () => {
    const endless = function* (): Generator<Buffer> {
      for (;;) yield Buffer.alloc(1024 * 1024);
    };
    await expect(readStandardInput(Readable.from([Buffer.from('\ufeff \n')]))).rejects.toThrow(/is empty/);
    await expect(readStandardInput(Readable.from(endless()))).rejects.toThrow(/larger than/);
    await expect(readStandardInput(Object.assign(Readable.from([]), { isTTY: true }))).rejects.toThrow(/is a terminal/);
  });
});

test('size.keys accepts the same count formats as --keys', () => {
  const textOf = (keys: string): string => `size:\n  data: 1GB\n  keys: ${keys}\n`;
  const keysOf = (keys: string): unknown =>
    applySize(topologyOf(), { size: readConfig('f.yaml', textOf(keys)).values.size ?? {} }).size?.keys;
  expect(['2M', '1.5k', '500,000', '42'].map(keysOf)).toEqual([2_000_000, 1500, 500_000, 42]);
  for (const wrong of ['many', '0k', '2G', '9999999M'])
    expect(() => keysOf(wrong)).toThrow(`f.yaml:3: size.keys: expected a count such as 500000 or 20M, got '${wrong}'`);
  expect(() => keysOf('200M')).toThrow('size.keys: is too many for this dataset size');
  expect(() => applySize(topologyOf(), sizeChoiceOf({ data: '1GB', keys: 'many' }))).toThrow(
    /^--keys: expected a count/,
  );
});
