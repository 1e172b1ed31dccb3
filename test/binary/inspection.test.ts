/** The inspection at the end of a run finds real bugs of real servers, and changes that scripts hide from replication. */
import { expect, test } from 'vitest';
import { readBinaries } from '../../scenarios/node/binary/binaries.ts';
import { realServers } from '../../scenarios/node/binary/realServers.ts';
import { runScenario } from '../../sim/run/run.ts';
import { failureClasses } from '../../sim/search/explore/failureClass.ts';
import { type InspectedScenarioOptions, inspectedScenario, verdictNamed } from '../support/inspectedScenario.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';

const run = (given: InspectedScenarioOptions) =>
  runScenario(inspectedScenario(given), 1, {
    realServers: realServers(readBinaries([serverOf(given.version ?? 'redis-8.8')], [])),
  });

const persisted = (key: string, fields: string) => [
  `HSET ${key} ${fields}`,
  `HPEXPIRE ${key} 500 FIELDS 1 f`,
  `HPERSIST ${key} FIELDS 1 f`,
];

/** Wraps commands in a script that propagates them to neither the AOF nor replicas. */
const hidden = (commands: string) =>
  `EVAL redis.set_repl(0);${commands
    .split(' ; ')
    .map((one) => `redis.call('${one.replaceAll(' ', "','")}')`)
    .join(';')} 0`;

const DATA = [
  'SET s v',
  'SET expired v PX 300',
  'ZADD z inf m',
  'HSET h f v g w',
  'HPEXPIRE h 6000 FIELDS 1 g',
  'ARSET a 9007199254740995 x',
  'VADD v VALUES 2 1 3 e',
  'XADD x 5-0 f v',
  'XGROUP CREATE x g 0',
  'XREADGROUP GROUP g c STREAMS x >',
  "FUNCTION LOAD #!lua_name=l\nredis.register_function('f',function()end)",
];

requireVersions(() => {
  test('Redis 8.8 loses a hash field after HPERSIST when it reloads its AOF, and Valkey 9 does not', () => {
    const steps = persisted('h', 'f v g w');
    const report = run({ steps });
    expect(report.failures).toEqual([
      expect.stringContaining('from its AOF: fields of a hash are missing; the key is h'),
    ]);
    expect(failureClasses(run({ steps: [...persisted('one', 'f v'), ...persisted('two', 'f v')] }))).toEqual(
      failureClasses(report),
    );
    expect(verdictNamed(run({ steps, version: 'valkey-9' }), 'aof-data-matches')).toMatchObject({
      verdict: 'holds',
      comparisons: 2,
    });
  });

  test.for(['PING', 'BGREWRITEAOF'])(
    'the final inspection reports no difference for equal data of all types after %s',
    (command) => {
      const report = run({ steps: DATA, later: [command], hasReplica: true });
      expect(report.failures).toEqual([]);
      expect(verdictNamed(report, 'aof-data-matches')?.comparisons).toBe(14);
    },
  );

  test.for([
    ['SELECT 3 ; SET s v', 'a key of type string is missing; the key is s in database 3'],
    ['ZADD z -inf m', 'a key of type zset has another value'],
    ['HEXPIRE h 600 FIELDS 1 f', 'a field of a hash has another expiry time'],
    ['ARSET a 9007199254740995 y', 'a key of type array has another value'],
    ['ARSEEK a 7', 'another insert index'],
    ['VADD v VALUES 2 3 1 e', 'a key of type vectorset has another value'],
    ['VADD v VALUES 2 1 3 e SETATTR {}', 'other attributes'],
    ['XACK x g 5-0', 'other pending entries'],
    ['XREADGROUP GROUP g c STREAMS x 0', 'another delivery count'],
    ['XSETID x 5-0 ENTRIESADDED 9', 'entries-added'],
    ['XSETID x 5-0 MAXDELETEDID 2-0', 'max-deleted-entry-id'],
    ['XCFGSET x IDMP-MAXSIZE 7', 'IDMP settings'],
  ] as const)(
    'a command hidden from the replica and the AOF (%s) is detected as a data mismatch in both',
    ([command, difference]) => {
      const report = run({ steps: DATA, later: [hidden(command)], hasReplica: true });
      for (const name of ['replica-data-matches', 'aof-data-matches'])
        expect(verdictNamed(report, name)?.detail).toContain(difference);
    },
  );

  test('Valkey 9 leaves a BLPOP client blocked when SORT STORE replaces a string with a list', () => {
    const after = (...later: string[]) =>
      run({ version: 'valkey-9', steps: ['RPUSH l 1'], waits: 'BLPOP q 0', later }).failures;
    expect(after('SORT l STORE q')).toEqual([]);
    expect(after('SET q v', 'SORT l STORE q')).toEqual([expect.stringContaining('its list has data for it')]);
  });
});
