/** Tests passwords that are set through ACL users rather than `requirepass`. */
import { describe, expect, test } from 'vitest';
import { suspectsOf } from '../../../../../../scenarios/check/findings/findingRules.ts';
import { scenarioFor } from '../../../../../../scenarios/index.ts';
import { runScenario } from '../../../../../../sim/run/run.ts';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { type Topology, passwordOf } from '../../../../../../sim/model/topology/topology.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const load = (files: Readonly<Record<string, string>>): Topology =>
  importDeployment(
    Object.entries(files).map(([file, text]) => ({ file, text })),
    noOtherFiles,
  );

const loadOne = (text: string): Topology => load({ 'redis.conf': text });

/** SHA-256 of `geheim`. */
const HASH = 'addb0f5e7826c857d7376d1bd9bc33c0c544790a2eac96144a8af22b1298c940';

describe('the default user', () => {
  test('a password set by "user default" is used by clients, and raises no empty-password finding', () => {
    const topology = loadOne('appendonly yes\nuser default on >secret ~* &* +@all\n');
    expect(topology.processes.map(passwordOf)).toEqual(['secret']);
    expect(suspectsOf(topology).map(({ id }) => id)).not.toContain('empty-password');
    const report = runScenario(scenarioFor(topology), 1);
    expect(report.failures).toEqual([]);
    expect(report.ledger.acknowledged).toBeGreaterThan(500);
  });

  test.each<[string, string | null]>([
    ['user default on nopass ~* &* +@all', null],
    ['requirepass other\nuser default on nopass ~* +@all', null],
    ['requirepass other\nuser default on >secret ~* +@all', 'secret'],
    ['user default on nopass >secret +@all ~*', 'secret'],
    [`masterauth geheim\nuser default on #${HASH} ~* +@all`, 'geheim'],
    ['requirepass other\nuser app on >secret ~* +@all', 'other'],
  ])('the importer derives the client password from the configuration %s', (text, password) =>
    expect(loadOne(text).processes.map(passwordOf)).toEqual([password]),
  );

  test('a password hash whose plain text appears nowhere is replaced by a placeholder, with a warning', () => {
    const topology = loadOne(`user default on #${HASH} ~* +@all`);
    expect(topology.processes.map(passwordOf)).toEqual(['given-as-a-hash']);
    expect(topology.warnings).toEqual([
      "redis.conf:1: user: the password is given as a hash; using 'given-as-a-hash' as a placeholder",
    ]);
  });

  test.each(['user default off', 'user default >secret ~* +@all'])(
    'a configuration that disables the default user is rejected: %s',
    (text) => {
      expect(refusalOf(() => loadOne(text))).toBe(
        'redis.conf:1: user: disables the default user; clients that authenticate as another user are not supported yet',
      );
    },
  );
});

test("replicas and sentinels need the default user's password, unless they log in as another user", () => {
  const files = (replica: string, sentinel: string): Readonly<Record<string, string>> => ({
    'main.conf': 'user default on >secret ~* &* +@all\nuser copy on >other +psync +replconf +ping\n',
    'replica.conf': `port 6380\nreplicaof 127.0.0.1 6379\nrequirepass secret\n${replica}\n`,
    'sentinel.conf': `sentinel monitor m 127.0.0.1 6379 1\n${sentinel}\n`,
  });
  const said = 'sentinel auth-pass m secret';
  expect(load(files('masterauth secret', said)).processes).toHaveLength(3);
  expect(
    load(files('masteruser copy\nmasterauth other', `sentinel auth-user m copy\nsentinel auth-pass m other`)).processes,
  ).toHaveLength(3);
  expect(refusalOf(() => load(files('masterauth other', said)))).toBe(
    'replica.conf:4: masterauth: does not match the password of main.conf',
  );
});
