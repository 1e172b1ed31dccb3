/** Tests how the entrypoint prepares the configuration file at each start. */
import { describe, expect, test } from 'vitest';
import { bytes } from '../../../../../engine/core/bytes.ts';
import { CONFIG_FILE, configText, prepareConfigFile } from '../../../../../sim/world/machine/configFile.ts';
import { SimDirectory } from '../../../../../sim/world/disk/simDirectory.ts';
import { RandomStreams } from '../../../../../sim/base/random/streams.ts';

const DIRECTIVES = [
  ['save', ''],
  ['maxclients', '500'],
  ['replicaof', 'main', '6379'],
];
const FIRST = 'save ""\nmaxclients 500\nreplicaof main 6379\n';

/** Returns a data directory whose configuration file contains `text`, as if left by an earlier start. */
const leftBehind = (text: string): SimDirectory => {
  const directory = new SimDirectory('data');
  const inode = directory.open(CONFIG_FILE, true);
  inode.append(bytes(text));
  return directory;
};

describe('the configuration file at the first start', () => {
  test.each(['rewritten', 'set', 'kept'] as const)(
    'with configFile "%s", the configuration written at the first start survives a power loss',
    (keeping) => {
      const directory = new SimDirectory('data');
      expect(prepareConfigFile(directory, keeping, DIRECTIVES)).toBe(FIRST);
      directory.losePower(new RandomStreams(1).named('power'), false);
      expect(directory.find(CONFIG_FILE)?.content.read()).toBe(FIRST);
    },
  );
});

describe('the configuration file at a restart', () => {
  const rewritten = '# mine\nmaxclients 600\n\nReplicaof other 1\nreplicaof other 2\nhz 20\n';

  test('with configFile "rewritten", a restart discards all changes to the configuration file', () => {
    const directory = leftBehind(rewritten);
    expect(prepareConfigFile(directory, 'rewritten', DIRECTIVES)).toBe(FIRST);
    expect(directory.find(CONFIG_FILE)?.content.read()).toBe(FIRST);
  });

  test('with configFile "kept", a restart leaves the configuration file unchanged', () =>
    expect(prepareConfigFile(leftBehind(rewritten), 'kept', DIRECTIVES)).toBe(rewritten));

  test('with configFile "set", a restart restores the original values of directives still in the file', () => {
    expect(prepareConfigFile(leftBehind(rewritten), 'set', DIRECTIVES)).toBe(
      '# mine\nmaxclients 500\n\nreplicaof main 6379\nhz 20\n',
    );
    expect(prepareConfigFile(leftBehind('hz 20\n'), 'set', DIRECTIVES)).toBe('hz 20\n');
  });
});

test('configText quotes arguments that contain spaces, quotes or backslashes', () => {
  expect(
    configText([
      ['requirepass', 'a b"c\\'],
      ['masterauth', "it's"],
    ]),
  ).toBe('requirepass "a b\\"c\\\\"\nmasterauth "it\'s"\n');
});
