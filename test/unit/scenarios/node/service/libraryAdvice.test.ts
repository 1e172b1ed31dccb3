import { describe, expect, test } from 'vitest';
import { libraryAdvice } from '../../../../../scenarios/node/service/libraryAdvice.ts';

const GENERAL = 'Look for its timeouts';
const textOf = (libraries: readonly string[], command: readonly string[] = ['./server']): string =>
  libraryAdvice(libraries, command).join('\n');

describe('the advice for the client of a service', () => {
  test.each([
    ['redis-py', 'redis-py'],
    ['redis-py(django-redis_v5)', 'redis-py'],
    ['go-redis(,go1.27.5)', 'go-redis'],
    ['jedis', 'Jedis'],
    ['Lettuce(spring-data-redis_v4.0.0)', 'Lettuce'],
    ['redis-rb', 'redis-rb'],
    ['redis-client(redis-rb_v6.1.1)', 'redis-rb'],
    ['ioredis', 'ioredis'],
    ['node-redis(tag)', 'node-redis'],
  ])('the name %s selects %s, whatever the command suggests', (announced, library) => {
    expect(libraryAdvice([announced], ['php'])[0]).toBe(`Bound the waits and retries of ${library}:`);
    expect(textOf([announced], ['php'])).not.toContain(GENERAL);
  });

  test.each([
    ['/usr/bin/php8.2 -S 127.0.0.1:{port}', 'phpredis'],
    ['bundle exec puma', 'redis-rb'],
    ['node server.mjs', 'iovalkey'],
    ['./app.rb', 'redis-rb'],
    ['.venv/bin/python3.15 -m app', 'redis-py'],
    ['ruby app.rb --template page.php', 'redis-rb'],
  ])('without a name, %s gets conditional advice for %s, and the general text', (line, library) => {
    for (const command of [line.split(' '), ['sh', '-c', `cd app && ${line}`]]) {
      expect(libraryAdvice([], command)[0]).toBe(`If the client is ${library}, bound its waits and retries:`);
      expect(textOf([], command)).toContain(GENERAL);
    }
  });

  test.each([
    [[], []],
    [[], ['java', '-jar', 'app.jar']],
    [[], ['/srv/php/server', '--rubygems']],
    [['predis'], ['php']],
    [['redis-python', 'other(redis-py)', '', 'constructor'], []],
  ])('the names %j and the command %j get only the general text', (libraries, command) => {
    expect(libraryAdvice(libraries, command)[0]).toBe('The client is not recognised.');
    expect(textOf(libraries, command)).toContain(GENERAL);
  });

  test('each of several clients gets its advice once', () => {
    const lines = libraryAdvice(['jedis', 'redis-py', 'redis-py(rq_v3)', 'other'], []);
    expect(lines.filter((line) => /^(?:Bound|Another) /.test(line))).toEqual([
      'Bound the waits and retries of redis-py:',
      'Bound the waits and retries of Jedis:',
      'Another client is not recognised.',
    ]);
  });

  test.each([[['redis-py(hunter2)']], [['hunter2']], [[]]])(
    'neither the names %j nor the command is printed',
    (names) => {
      expect(textOf(names, ['ruby', 'hunter2.rb', '--password=hunter2'])).not.toContain('hunter2');
    },
  );
});
