import { expect, test } from 'vitest';
import {
  configAlias,
  configName,
  infoReplicaIndex,
  infoReplicaName,
  roleOfWord,
  roleWord,
} from '../../../../engine/protocol/wireNames.ts';

test('roles are converted to their protocol names and back', () => {
  expect(roleOfWord(roleWord('primary'))).toBe('primary');
  expect(roleOfWord(roleWord('replica'))).toBe('replica');
  expect(roleOfWord('replica')).toBe('replica');
  expect(roleOfWord('sentinel')).toBeNull();
});

test('a setting is recognised by both its replica- and its slave- name', () => {
  expect(configName('slave-priority')).toBe('replica-priority');
  expect(configName('replica-priority')).toBe('replica-priority');
  expect(configAlias('replica-priority')).toBe('slave-priority');
  expect(configAlias('maxmemory')).toBeNull();
});

test("a replica's index is parsed from its slaveN field name in INFO", () => {
  expect(infoReplicaIndex(infoReplicaName(12))).toBe(12);
  expect(infoReplicaIndex('slave_priority')).toBeNull();
});
