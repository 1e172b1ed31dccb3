/**
 * Compares the formatting of scores with a real server of each version, in ZSCORE replies and in ZSCAN, which shows the
 * stored text.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { RawClient } from '../support/rawClient.ts';
import { startServerProcess, withServers } from '../support/redisServer.ts';
import { REAL_VERSIONS, requireVersions } from '../support/versionPrograms.ts';
import { sample } from '../support/sample.ts';

const CORNERS: readonly string[] = [
  '-0',
  '0.1',
  '-0',
  '0',
  '-0',
  '0.3',
  '1.1',
  '-2.5',
  '1e5',
  '1e15',
  '1e16',
  '1e17',
  '1e20',
  '1e21',
  '1e22',
  '1.5e21',
  '123456789.987654321',
  '1e-4',
  '1e-5',
  '1e-6',
  '1e-7',
  '1.5e-7',
  '0.000123456',
  '0.00001234567',
  '4611686018427387904',
  '9223372036854775807',
  '9007199254740993',
  '3.0000000000000004',
  '1e300',
  '1.7976931348623157e308',
  '5e-324',
  'inf',
  '-inf',
  '1234567890123456789012',
  '12345678901234567890123456',
];
/** Generates scores with few significant digits, as people write them. */
const written = fc
  .tuple(fc.integer({ min: -(10 ** 9), max: 10 ** 9 }), fc.integer({ min: -12, max: 12 }))
  .map(([digits, power]) => `${digits}e${power}`);

requireVersions(() =>
  describe.each(REAL_VERSIONS)('score formatting of %s', (version) => {
    test('the engine formats sorted set scores exactly like the real server', async () => {
      await withServers(
        [startServerProcess(`real ${version}`), startServerProcess(`our ${version}`)],
        async (...servers) => {
          const clients = await Promise.all(servers.map(({ port }) => RawClient.open(port)));
          const scores = [...CORNERS, ...sample(written, 2000)];
          const answers = await Promise.all(
            clients.map(async (client) => {
              const said = scores.map(async (score) => [
                await client.run('ZADD', 'z', score, 'm'),
                await client.run('ZSCORE', 'z', 'm'),
                await client.run('ZSCAN', 'z', '0'),
              ]);
              return Promise.all(said);
            }),
          );
          for (const client of clients) client.close();
          const [theirs = [], ours = []] = answers.map((said) =>
            said.map((replies, index) => JSON.stringify([scores[index], replies])),
          );
          expect(ours).toEqual(theirs);
        },
      );
    });
  }),
);
