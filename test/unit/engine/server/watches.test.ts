/** Tests which operations count as a change to a key under WATCH. */
import { beforeEach, describe, expect, test } from 'vitest';
import { NULL_ARRAY } from '../../../../engine/index.ts';
import { EngineDeployment, type Session, textOf } from '../../../support/engineDeployment.ts';

let deployment: EngineDeployment;
let watcher: Session;
let other: Session;

beforeEach(() => {
  deployment = new EngineDeployment();
  const node = deployment.server('node');
  watcher = deployment.session(node);
  other = deployment.session(node);
});

/** Watches `key` and calls `act`. Returns whether EXEC still succeeds. */
const survives = (key: string, act: () => void): boolean => {
  watcher.ask('WATCH', key);
  act();
  watcher.ask('MULTI');
  watcher.ask('PING');
  return watcher.ask('EXEC') !== NULL_ARRAY;
};

describe('WATCH', () => {
  test.each([
    ['SET k 1'],
    ['APPEND k 1'],
    ['EXPIRE held 100'],
    ['DEL held'],
    ['RENAME held k'],
    ['FLUSHALL'],
    ['FLUSHDB'],
  ])('%s aborts a transaction that watches the affected key', (command) => {
    other.ask('SET', 'held', '1');
    const key = command.includes('held') || command.startsWith('FLUSH') ? 'held' : 'k';
    expect(survives(key, () => void other.ask(...command.split(' ')))).toBe(false);
  });

  test.each([['GET held'], ['SET another 1'], ['DEL nothing'], ['SADD s 1'], ['TTL held']])(
    '%s leaves the watched key unchanged, so EXEC succeeds',
    (command) => {
      other.ask('SET', 'held', '1');
      other.ask('SADD', 's', '1');
      expect(survives(command.startsWith('SADD') ? 's' : 'held', () => void other.ask(...command.split(' ')))).toBe(
        true,
      );
    },
  );

  test('WATCH ignores a write to a key of the same name in another database', () => {
    expect(
      survives('k', () => {
        other.ask('SELECT', '1');
        other.ask('SET', 'k', '1');
      }),
    ).toBe(true);
  });

  test('SWAPDB aborts a transaction if the watched key exists in either database', () => {
    other.ask('SET', 'here', '1');
    other.ask('SELECT', '1');
    other.ask('SET', 'there', '1');
    expect(survives('here', () => void other.ask('SWAPDB', '0', '1'))).toBe(false);
    other.ask('SWAPDB', '0', '1');
    expect(survives('there', () => void other.ask('SWAPDB', '0', '1'))).toBe(false);
    expect(survives('nowhere', () => void other.ask('SWAPDB', '0', '1'))).toBe(true);
  });

  test('a key that expires after WATCH aborts EXEC, but a key that had already expired does not', () => {
    other.ask('DEBUG', 'SET-ACTIVE-EXPIRE', '0');
    other.ask('SET', 'k', '1', 'PX', '50');
    expect(survives('k', () => deployment.world.run(0.1))).toBe(false);
    other.ask('SET', 'old', '1', 'PX', '50');
    deployment.world.run(0.1);
    expect(survives('old', () => void other.ask('GET', 'old'))).toBe(true);
    other.ask('SET', 'old', '1', 'PX', '50');
    deployment.world.run(0.1);
    expect(survives('old', () => void other.ask('SET', 'old', '2'))).toBe(false);
  });

  test('EXEC, DISCARD, UNWATCH and RESET unwatch all keys', () => {
    for (const release of ['DISCARD', 'UNWATCH', 'RESET']) {
      watcher.ask('WATCH', 'k');
      if (release === 'DISCARD') watcher.ask('MULTI');
      watcher.ask(release);
      expect(survives('other', () => void other.ask('SET', 'k', release))).toBe(true);
    }
    expect(survives('k', () => void other.ask('SET', 'k', '2'))).toBe(false);
    expect(survives('another', () => void other.ask('SET', 'k', '3'))).toBe(true);
  });

  test('inside MULTI, WATCH is rejected and UNWATCH is only queued', () => {
    watcher.ask('WATCH', 'k');
    watcher.ask('MULTI');
    expect(textOf(watcher.ask('WATCH', 'j'))).toBe('ERR WATCH inside MULTI is not allowed');
    expect(textOf(watcher.ask('UNWATCH'))).toBe('QUEUED');
    other.ask('SET', 'k', '1');
    expect(watcher.ask('EXEC')).toBe(NULL_ARRAY);
  });
});
