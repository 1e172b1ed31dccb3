import { expect, test } from 'vitest';
import { shapeTopology } from '../../../../../scenarios/authoring/shapes.ts';
import { mapCommand } from '../../../../../sim/model/secrets/mapPasswords.ts';
import { redactTopology } from '../../../../../sim/model/secrets/placeholders.ts';

const redacted = (directives: readonly (readonly string[])[]) => {
  const topology = shapeTopology('standalone');
  const processes = topology.processes.map((spec) => ({ ...spec, directives }));
  return redactTopology({ ...topology, processes } as typeof topology).processes[0]?.directives;
};

test('data nodes and sentinels get one placeholder for the new name of a command, in whatever case', () =>
  expect(
    redacted([
      ['rename-command', 'CONFIG', 'Guessme'],
      ['sentinel', 'rename-command', 'mymaster', 'CONFIG', 'GUESSME'],
    ])?.map((words) => words.at(-1)),
  ).toEqual(['redacted-1', 'redacted-1']));

test('a disabled command, and a name that Redis has anyway, are no secrets', () => {
  const directives = [
    ['rename-command', 'FLUSHALL', ''],
    ['sentinel', 'rename-command', 'mymaster', 'SLAVEOF', 'REPLICAOF'],
    ['sentinel', 'rename-command', 'mymaster', 'CONFIG', 'config'],
  ];
  expect(redacted(directives)).toEqual(directives);
});

test('SENTINEL SET has the new name of a command too', () =>
  expect(
    mapCommand(['SENTINEL', 'SET', 'mymaster', 'rename-command', 'CONFIG', 'guessme'], () => '?').slice(4),
  ).toEqual(['CONFIG', '?']));

test('the new name of a command does not change the placeholder of a later password', () =>
  expect(
    redacted([
      ['rename-command', 'CONFIG', 'guessme'],
      ['requirepass', 'hunter2'],
    ])?.map((words) => words.at(-1)),
  ).toEqual(['redacted-2', 'redacted-1']));
