/** Tests that passwords in every kind of deployment file are replaced on loading, and appear in no error or warning. */
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { readSavedRun, readScenario, saveRun, savedRunText, scenarioFor } from '../../../../../../scenarios/index.ts';
import { ScenarioError } from '../../../../../../engine/index.ts';
import {
  type ResolvedScenario,
  type Topology,
  importDeployment,
  noOtherFiles,
  passwordOf,
  redactSecrets,
  runScenario,
} from '../../../../../../sim/index.ts';
import { isSecretName } from '../../../../../../sim/model/secrets/secretNames.ts';
import { mapCommand, passwordsOf } from '../../../../../../sim/model/secrets/mapPasswords.ts';
import { revealSecrets } from '../../../../../../sim/model/secrets/placeholders.ts';
import { Redactor } from '../../../../../../sim/model/secrets/redactor.ts';
import { MARKER, leakIn } from '../../../../../support/marker.ts';

type Files = Readonly<Record<string, string>>;

/** Imports the first file as a deployment. It may refer to the other files. */
const load = (files: Files): Topology => {
  const [file = ''] = Object.keys(files);
  return importDeployment([{ file, text: files[file] ?? '' }], (name) => files[name] ?? noOtherFiles(name), [], {
    variables: { FROM_SHELL: MARKER },
  });
};

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const official = (command: string): string => `services:\n  redis:\n    image: redis:7.0\n    command: ${command}\n`;
const secret = (value: string): string =>
  `apiVersion: v1\nkind: Secret\nmetadata: {name: login}\ndata: {word: ${base64(value)}}\n---\n`;
const operated = (value: string): string => `${secret(value)}apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisReplication
metadata: {name: shop}
spec:
  clusterSize: 2
  kubernetesConfig: {image: 'opstree/redis:v7.0.15', redisSecret: {name: login, key: word}}
`;
const pod = (value: string): string => `${secret(value)}apiVersion: v1
kind: Pod
metadata: {name: redis}
spec:
  containers:
    - {name: redis, image: 'redis:7.0', args: [--requirepass, $(WORD)], env: [{name: WORD, valueFrom: {secretKeyRef: {name: login, key: word}}}]}
`;
const short = (scenario: ResolvedScenario): ResolvedScenario => ({
  ...scenario,
  plan: [],
  durationMs: 2000,
  settlingMs: 2000,
  expects: { verdicts: {} },
});

test('the leak detector finds the test password in Base64, hex and URL encoding', () => {
  const encoded = [
    base64(`x${MARKER}`),
    Buffer.from(MARKER).toString('hex'),
    `%5A${MARKER.slice(1)}`,
    base64(base64(MARKER)),
  ];
  expect(encoded.filter((text) => leakIn(`a ${text} b`) === null)).toEqual([]);
});

test.each<[string, Files]>([
  [
    'a command',
    {
      'c.yaml': official(
        `redis-server --requirepass "a ${MARKER}" --tls-key-file-pass ${MARKER}2 --tls-client-key-file-pass ${MARKER}3`,
      ),
    },
  ],
  ['a shell variable', { 'c.yaml': official('redis-server --requirepass ${FROM_SHELL}') }],
  ['.env', { 'c.yaml': official('redis-server --requirepass ${WORD}'), '.env': `WORD=${MARKER}` }],
  [
    'an ACL file',
    {
      'redis.conf': 'aclfile users.acl\nbind 0.0.0.0\n',
      'users.acl': `user default on >${MARKER} ~* &* +@all\nuser app on >${MARKER}2 >x${MARKER} <x${MARKER} ~* +@all\n`,
    },
  ],
  [
    'Bitnami variables',
    {
      'c.yaml': `services:\n  redis:\n    image: bitnami/redis:7.0\n    environment: [REDIS_PASSWORD=${MARKER}]
  watcher:\n    image: bitnami/redis-sentinel:7.0
    environment: [REDIS_MASTER_HOST=redis, REDIS_MASTER_PASSWORD=${MARKER}, REDIS_SENTINEL_PASSWORD=${MARKER}2, REDIS_SENTINEL_QUORUM=1]\n`,
    },
  ],
  [
    'Helm values',
    { 'values.yaml': `architecture: replication\nauth: {password: ${MARKER}}\nsentinel: {enabled: true}\n` },
  ],
  ['a Secret of an operator', { 'm.yaml': operated(MARKER) }],
  ["an operator's Secret with a trailing newline", { 'm.yaml': operated(`${MARKER}\n`) }],
  ["a pod's Secret with a trailing newline", { 'm.yaml': pod(`${MARKER}\n`) }],
])('a password from %s is in no report, trace or saved run, and the saved run still replays', (_, files) => {
  const plain = short(scenarioFor(load(files)));
  expect(leakIn(JSON.stringify(plain))).not.toBeNull();
  const scenario = redactSecrets(plain);
  const trace: string[] = [];
  const report = runScenario(scenario, 1, { writeTrace: (line) => void trace.push(line) });
  const saved = savedRunText(saveRun(scenario, 1, report.traceHash));
  expect(leakIn([JSON.stringify(report), saved, ...trace].join('\n'))).toBeNull();
  expect(report.ledger.acknowledged).toBeGreaterThan(0);
  expect(runScenario(readSavedRun(JSON.parse(saved), 'saved').scenario, 1).traceHash).toBe(report.traceHash);
  expect(revealSecrets(scenario)).toEqual(plain);
});

test("a trailing newline in a Secret's password gives a warning, and an inner newline is an error", () => {
  const topology = load({ 'm.yaml': operated('example\n') });
  expect(topology.processes.map(passwordOf)).toEqual(['example', 'example']);
  expect(topology.warnings).toContainEqual(
    expect.stringMatching(/^m\.yaml:4: word: the value in Secret login ends with a newline/),
  );
  expect(() => load({ 'm.yaml': operated('one\ntwo') })).toThrow(/the password in Secret login contains a line break/);
});

test.each<[string, Files]>([
  ['a misspelt directive', { 'r.conf': `requirepas ${MARKER}\n` }],
  ['too many arguments', { 'r.conf': `requirepass my long ${MARKER}\n` }],
  ['unbalanced quotes', { 'r.conf': `masterauth "${MARKER}\n` }],
  ['a wrong ACL rule', { 'r.conf': `user app on >${MARKER} nonsense\n` }],
  ['an unknown primary', { 's.conf': `sentinel monitor a 10.0.0.1 6379 1\nsentinel auth-pass b ${MARKER}\n` }],
  ['a missing primary name', { 's.conf': `sentinel monitor a 10.0.0.1 6379 1\nsentinel auth-pass ${MARKER}\n` }],
  ['an unknown program', { 'c.yaml': official('[mystery, --requirepass, "a b ${FROM_SHELL}"]') }],
  ["a command with a variable's default value", { 'c.yaml': official(`mystery \${REDIS_PASSWORD:-${MARKER}}`) }],
  ['a command with a URL', { 'c.yaml': official(`mystery redis://:${MARKER}@redis`) }],
  [
    'a command with a variable',
    { 'c.yaml': official('mystery ${REDIS_PASSWORD}'), '.env': `REDIS_PASSWORD=${MARKER}` },
  ],
  ['a control character', { 'm.yaml': pod(`${MARKER}\n${MARKER}`) }],
  ['a long password', { 'r.conf': `requirepass ${MARKER.repeat(40)}\n` }],
  [
    'a command too long to show in full',
    { 'c.yaml': official(`mystery ${'x'.repeat(290)} --requirepass ${MARKER.repeat(10)}`) },
  ],
  [
    'two conflicting password variables',
    {
      'c.yaml': `services:\n  redis:\n    image: bitnami/redis:7.0\n    environment: [REDIS_PASSWORD=${MARKER}, VALKEY_PASSWORD=${MARKER}2]\n`,
    },
  ],
  [
    'a command of a Bitnami image',
    { 'c.yaml': `services:\n  redis:\n    image: bitnami/redis:7.0\n    command: mine --requirepass ${MARKER}\n` },
  ],
])('the error about %s does not quote the password', (_, files) => {
  let error: unknown;
  try {
    load(files);
  } catch (thrown) {
    error = thrown;
  }
  expect(error).toBeInstanceOf(ScenarioError);
  expect(leakIn(`${(error as Error).stack} ${JSON.stringify(error)}`)).toBeNull();
});

test('a warning does not quote a password', () => {
  const { warnings, phrases, omissions } = load({
    'c.yaml': `${official('redis-server --requirepass ${FROM_SHELL}')}    deploy: {placement: {constraints: ['node.id == \${FROM_SHELL}']}}\n`,
  });
  expect(warnings.join()).toContain('node.id == [redacted]');
  expect(leakIn(JSON.stringify([warnings, phrases, omissions]))).toBeNull();
});

test('the redacted scenario is the same for any password, even one equal to the service name', () => {
  const saved = ['redis', '1', 'password', MARKER].map((password) =>
    JSON.stringify(redactSecrets(scenarioFor(load({ 'c.yaml': official(`redis-server --requirepass ${password}`) })))),
  );
  expect(new Set(saved).size).toBe(1);
});

test('redaction gives equal passwords the same placeholder, including in planned commands and ACL hashes', () => {
  const hash = (text: string): string => `#${createHash('sha256').update(text).digest('hex')}`;
  const scenario = redactSecrets(
    readScenario(
      {
        name: 'a',
        durationMs: 2000,
        topology: {
          processes: [
            {
              name: 'a',
              kind: 'redis',
              directives: [
                ['requirepass', 'one'],
                ['masterauth', 'two'],
                ['user', 'app', 'on', hash('one'), hash('three')],
              ],
            },
          ],
        },
        workload: { clients: [{ name: 'C1', kind: 'setAdd' }], probes: [] },
        plan: [
          {
            when: { atMs: 1000 },
            do: 'command',
            target: 'a',
            with: { argv: ['CONFIG', 'SET', 'masterauth', 'three', 'requirepass', 'four'] },
          },
        ],
      },
      'a.json',
      noOtherFiles,
    ),
  );
  expect(scenario.topology.processes[0]?.directives).toEqual([
    ['requirepass', 'redacted-1'],
    ['masterauth', 'redacted-2'],
    ['user', 'app', 'on', '>redacted-1', '>redacted-3'],
  ]);
  expect(passwordsOf(scenario.workload)).toEqual(['redacted-1']);
  expect(passwordsOf(scenario.plan)).toEqual(['redacted-3', 'redacted-4']);
  expect(redactSecrets(scenario)).toEqual(scenario);
});

test.each([
  'AUTH *',
  'auth app *',
  'HELLO 3 AUTH app * SETNAME x',
  'MIGRATE h 1 auth 0 5 COPY AUTH *',
  'MIGRATE h 1 k 0 5 AUTH2 app * KEYS a',
  'MIGRATE h 1 k 0 5 KEYS auth b',
  'ACL SETUSER app on >* <* ~k',
  'CONFIG SET maxmemory 1 requirepass *',
  'SENTINEL SET a auth-pass *',
  'SENTINEL CONFIG SET sentinel-pass *',
  'SET requirepass x',
  'CONFIG GET requirepass port',
])('mapCommand replaces exactly the password arguments (shown as *) in %s', (command) => {
  expect(mapCommand(command.replaceAll('*', 'word').split(' '), () => '*').join(' ')).toBe(command);
});

describe('redaction of free text', () => {
  test.each([
    [
      'redis',
      'redis is ready at redis://:redis@redis:6379, password=redis',
      'redis is ready at redis://:[redacted]@redis:6379, password=[redacted]',
    ],
    ['1', 'job 1 of 10 at 10.0.0.1, AUTH 1', 'job 1 of 10 at 10.0.0.1, AUTH [redacted]'],
    ['password', 'wrong password: {"password":"password"}', 'wrong password: {"password":"[redacted]"}'],
    ['hunter2', 'using hunter2, not hunter25 (aHVudGVyMg==)', 'using [redacted], not hunter25 ([redacted])'],
    ['p@ss "wörd"/1', 'p%40ss%20%22w%C3%B6rd%22%2F1 "p@ss \\"wörd\\"/1"', '[redacted] "[redacted]"'],
  ])('the password %s is redacted from free text without changing unrelated words', (password, text, wanted) =>
    expect(new Redactor([password]).text(text)).toBe(wanted),
  );

  test('isSecretName recognises the names of secret variables, and not similar names', () => {
    const secrets = [
      'REDIS_PASSWORD',
      'REDIS_PASS',
      'REDISCLI_AUTH',
      'PAYMENT_KEY',
      'apiToken',
      'JWT_SECRET',
      'DB_PWD',
      'TLS_KEY_FILE_PASS',
    ];
    const others = [
      'PWD',
      'KEY_PREFIX',
      'QUEUE_KEY',
      'TOKEN_TTL',
      'REDIS_PASSWORD_FILE',
      'ALLOW_EMPTY_PASSWORD',
      'BYPASS',
      'existingSecret',
    ];
    expect([...secrets, ...others].filter(isSecretName)).toEqual(secrets);
  });
});
