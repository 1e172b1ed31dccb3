import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { MessageDecoder } from '../../sim/world/trace/messageDecoder.ts';

const wire = (words: readonly string[]) =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

const cuts = fc.array(fc.tuple(fc.nat(), fc.boolean()), { maxLength: 12 });

/**
 * Splits the stream into segments and decodes them. Some segments are dropped once before they arrive. Returns the
 * texts of the delivered segments, and of all segments.
 */
const decodeInParts = (stream: string, places: readonly (readonly [number, boolean])[], secrets: string[] = []) => {
  const decoder = new MessageDecoder(secrets);
  const ends = [...new Set([...places.map(([at]) => 1 + (at % stream.length)), stream.length])].sort((a, b) => a - b);
  const dropped: string[] = [];
  const arrived = ends.map((end, index) => {
    const payload = stream.slice(ends[index - 1] ?? 0, end);
    if (places[index]?.[1]) dropped.push(decoder.decode({ connection: 1, from: 'a', dropped: 'cut' }, payload));
    return decoder.decode({ connection: 1, from: 'a' }, payload);
  });
  return { arrived, all: [...arrived, ...dropped] };
};

test('the trace shows each command once and in order, however segments are split and retransmitted', async () => {
  const word = fc.stringMatching(/^[a-z0-9*$:+-]{1,20}$/);
  const command = fc.array(word, { minLength: 1, maxLength: 4 }).map((words) => ['SADD', ...words]);
  await fc.assert(
    fc.property(fc.array(command, { minLength: 1, maxLength: 6 }), cuts, (commands, places) => {
      const { arrived } = decodeInParts(commands.map(wire).join(''), places);
      const whole = arrived.flatMap((text) => text.split('; ')).filter((text) => !/…|newline/.test(text));
      expect(whole).toEqual(commands.map((words) => words.join(' ')));
    }),
  );
});

test('the trace shows no part of a password, wherever the stream is split', async () => {
  const secret = 'QZXJ7QZXJ8QZXJ9';
  const byPosition = [
    wire(['AUTH', secret]),
    wire(['auth', 'user', secret]),
    wire(['HELLO', '3', 'AUTH', 'default', secret]),
    wire(['CONFIG', 'SET', 'masterauth', secret]),
    wire(['ACL', 'SETUSER', 'u', 'on', `>${secret}`]),
    wire(['MIGRATE', 'h', '1', 'k', '0', '5', 'AUTH', secret]),
    wire(['port', '6379', 'requirepass', secret]),
    wire(['SET', 'url', `redis://:${secret}@host`]),
    `AUTH ${secret}\r\n`,
  ].map((stream) => [stream, []] as [string, string[]]);
  const byValue = [wire(['SET', 'k', 'x'.repeat(52) + secret]), `-ERR unknown command '${secret}'\r\n`].map(
    (stream) => [stream, [secret]] as [string, string[]],
  );
  await fc.assert(
    fc.property(fc.constantFrom(...byPosition, ...byValue), cuts, ([stream, known], places) => {
      const text = decodeInParts(stream, places, known).all.join('\n');
      expect(text).not.toMatch(/QZ|ZX|XJ/);
      expect(text).toContain('redac');
    }),
    { numRuns: 500 },
  );
});

test.each([
  [wire(['GET', 'k']), '$-1\r\n', '(nil)'],
  [wire(['GET', 'k']), '$0\r\n\r\n', '""'],
  [wire(['GET', 'k']), '-MOVED 7629 10.0.0.2:7000\r\n', '-MOVED 7629 10.0.0.2:7000'],
  [wire(['INCR', 'k']), ':5\r\n', '(integer) 5'],
  [wire(['HGETALL', 'k']), '%1\r\n+a\r\n*2\r\n:1\r\n_\r\n', '[a 1 (nil)]'],
  [
    wire(['PSYNC', '?', '-1']),
    `+FULLRESYNC a 0\r\n\n$9\r\nREDIS0010${wire(['DEL', 'k'])}`,
    'FULLRESYNC a 0; RDB; DEL k',
  ],
  [wire(['SYNC']), `$EOF:${'e'.repeat(40)}\r\nREDIS\r\n*9${'e'.repeat(40)}${wire(['PING'])}`, 'RDB; PING'],
  [
    wire(['SENTINEL', 'is-master-down-by-addr', 'h', '1', '4', 'b']),
    '*3\r\n:1\r\n$1\r\nb\r\n:4\r\n',
    'vote=b epoch=4 down=yes',
  ],
])('MessageDecoder summarises the reply to %j', (request, reply, text) => {
  const decoder = new MessageDecoder([]);
  decoder.decode({ connection: 1, from: 'a' }, request);
  expect(decoder.decode({ connection: 1, from: 'b' }, reply)).toBe(text);
});
