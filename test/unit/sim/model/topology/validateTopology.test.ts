/**
 * Tests the validation of user-supplied topologies: the fields that data nodes and sentinels accept, and the errors for
 * the rest.
 */
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../engine/core/errors.ts';
import { sentinelTopology } from '../../../../../scenarios/authoring/topologies.ts';
import type { ProcessSpec } from '../../../../../sim/model/topology/topology.ts';
import { configFileOf, directiveOf, passwordOf } from '../../../../../sim/model/topology/topology.ts';
import { validateTopology } from '../../../../../sim/model/topology/validateTopology.ts';

const ask = {
  primaryName: 'mymain',
  sentinels: ['s1:26379'],
  password: null,
  tries: 2,
  pauseMs: 5000,
  otherwise: 'exit',
};
const redis = {
  name: 'n1',
  kind: 'redis',
  machine: 'n1',
  port: 6379,
  aliases: [],
  directives: [['save', '']],
  restart: 'no',
  persistentData: true,
  origin: 'here',
};
const sentinel = {
  ...redis,
  name: 's1',
  kind: 'sentinel',
  port: 26379,
  configFile: 'kept',
  directives: [['sentinel', 'monitor', 'mymain', '10.0.0.1', '6379', '2']],
  entrypoint: { ask, waitForPrimaryMs: 0 },
};

const topology = (...processes: readonly unknown[]): unknown => ({
  name: 't',
  machines: [{ name: 'n1', zone: 'a', address: '10.0.0.1' }],
  processes,
  warnings: [],
});

describe('validateTopology', () => {
  test('validateTopology accepts data nodes and sentinels, with or without optional fields', () => {
    expect(validateTopology(topology(redis, sentinel), 'topology')).toEqual(topology(redis, sentinel));
    for (const configFile of ['none', 'rewritten', 'set', 'kept']) {
      const given = topology(
        { ...redis, configFile },
        { ...sentinel, entrypoint: { ask: null, waitForPrimaryMs: 30_000 } },
      );
      expect(validateTopology(given, 'topology')).toEqual(given);
    }
  });

  test('a topology from sentinelTopology is valid after a JSON round trip', () => {
    const built = sentinelTopology({ replicas: 4, sentinels: 5, quorum: 3, placement: 'beside' });
    expect(validateTopology(JSON.parse(JSON.stringify(built)), 'topology')).toEqual(built);
  });

  test.each<[string, unknown, RegExp]>([
    [
      'an unknown kind',
      { ...redis, kind: 'cluster' },
      /^t\.processes\[0\]\.kind: must be one of redis, sentinel, not "cluster"$/,
    ],
    [
      'an unknown configFile mode',
      { ...redis, configFile: 'anew' },
      /configFile: must be one of none, rewritten, set, kept, ofPod, not "anew"$/,
    ],
    [
      'a sentinel without a configuration file',
      { ...sentinel, configFile: 'none' },
      /configFile: must not be none: a sentinel does not start/,
    ],
    [
      'sentinel lines for a data node',
      { ...sentinel, kind: 'redis' },
      /directives: has 'sentinel' lines, but kind is redis$/,
    ],
    [
      'an empty directive',
      { ...redis, directives: [[]] },
      /directives\[0\]: must be a list of strings, not an empty list$/,
    ],
    [
      'multi-byte characters in a directive',
      { ...redis, directives: [['requirepass', '€']] },
      /directives\[0\]: must be a list of strings of single-byte characters, not a list$/,
    ],
    [
      'too many directives',
      { ...redis, directives: Array.from({ length: 513 }, () => ['a']) },
      /directives: must have at most 512 items$/,
    ],
    [
      'an entrypoint that is a string',
      { ...redis, entrypoint: 'run.sh' },
      /entrypoint: must be an object, not "run\.sh"$/,
    ],
    [
      'an unknown entrypoint field',
      { ...redis, entrypoint: { ask: null, waitForPrimaryMs: 0, x: 1 } },
      /entrypoint\.x: no field named 'x'/,
    ],
    [
      'a missing entrypoint.ask',
      { ...redis, entrypoint: { waitForPrimaryMs: 0 } },
      /entrypoint\.ask: is required and must be an object or null$/,
    ],
    [
      'a waitForPrimaryMs above the limit',
      { ...redis, entrypoint: { ask: null, waitForPrimaryMs: 3_600_001 } },
      /waitForPrimaryMs: must be an integer/,
    ],
    [
      'an empty list of sentinels to query',
      { ...redis, entrypoint: { ask: { ...ask, sentinels: [] }, waitForPrimaryMs: 0 } },
      /ask\.sentinels: must not be empty$/,
    ],
    [
      'a sentinel without a port',
      { ...redis, entrypoint: { ask: { ...ask, sentinels: ['s1'] }, waitForPrimaryMs: 0 } },
      /ask\.sentinels\[0\]: must be host:port, not "s1"$/,
    ],
    [
      'a sentinel with an out-of-range port',
      { ...redis, entrypoint: { ask: { ...ask, sentinels: ['s1:65536'] }, waitForPrimaryMs: 0 } },
      /ask\.sentinels\[0\]: must be host:port, not "s1:65536"/,
    ],
    [
      'a password that is a number',
      { ...redis, entrypoint: { ask: { ...ask, password: 1 }, waitForPrimaryMs: 0 } },
      /ask\.password: must be text or null, not 1$/,
    ],
    [
      'ask.tries set to zero',
      { ...redis, entrypoint: { ask: { ...ask, tries: 0 }, waitForPrimaryMs: 0 } },
      /ask\.tries: must be an integer/,
    ],
    [
      'an unknown value of ask.otherwise',
      { ...redis, entrypoint: { ask: { ...ask, otherwise: 'wait' }, waitForPrimaryMs: 0 } },
      /ask\.otherwise: must be one of exit, primary, directives, not "wait"$/,
    ],
  ])('validateTopology rejects an invalid process: %s', (_name, process, message) => {
    let said: unknown;
    try {
      validateTopology(topology(process), 't');
    } catch (error) {
      said = error;
    }
    expect(said).toBeInstanceOf(ScenarioError);
    expect((said as ScenarioError).message).toMatch(message);
  });

  test('a distance with only one zone is rejected with the number of zones that it needs', () =>
    expect(() =>
      validateTopology({ ...(topology(redis) as object), distances: [{ zones: ['a'], ms: 5 }] }, 't'),
    ).toThrow(/zones: must have at least 2 items$/));
});

describe('accessors of a process specification', () => {
  const spec = (directives: ProcessSpec['directives'], kind: ProcessSpec['kind'] = 'redis'): ProcessSpec => ({
    ...redis,
    restart: 'no',
    kind,
    directives,
  });

  test('configFile defaults to none for a data node, and to kept for a sentinel', () => {
    expect(configFileOf(spec([]))).toBe('none');
    expect(configFileOf(spec([], 'sentinel'))).toBe('kept');
    expect(configFileOf({ ...spec([]), configFile: 'set' })).toBe('set');
  });

  test('directiveOf returns the last occurrence of a directive', () => {
    expect(
      directiveOf(
        spec([
          ['port', '1'],
          ['port', '2'],
        ]),
        'port',
      ),
    ).toEqual(['2']);
    expect(directiveOf(spec([]), 'port')).toBeNull();
  });

  test('passwordOf treats an empty requirepass as no password', () => {
    expect(passwordOf(spec([['requirepass', 'a']]))).toBe('a');
    expect(passwordOf(spec([['requirepass', '']]))).toBeNull();
    expect(passwordOf(spec([]))).toBeNull();
  });
});
