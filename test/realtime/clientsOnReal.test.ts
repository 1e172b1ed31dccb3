/** A share of the rows of `docs/reference/clients.md`: the same programs as ordinary processes on real Redis show the same. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { CELLS, differencesOf, isSameCell, medianOf, nameOf } from '../tools/clients/clientFigures.ts';
import { runReal } from '../tools/clients/clientRuns.ts';
import { readRecord } from '../tools/clients/clientsRecord.ts';
import { requireRedis } from '../support/requireRedis.ts';

/**
 * One run cannot match this row's median downtime within 20%. It varies from 5.0 to 6.8 s with the seed, and reaches
 * 8.6 s on a busy machine. A client that misses the failover is down for 25 s.
 */
const VARYING = 'node-redis defaults power';
const ROWS = [
  'ioredis defaults power',
  'ioredis defaults paused',
  'ioredis failoverDetector: true power',
  'ioredis commandTimeout: 2000 power',
  VARYING,
];
const TEST_MS = 600_000;

requireRedis(() =>
  it(
    'shows the same on real Redis',
    async () => {
      const virtual = readRecord(
        readFileSync(join(packageRoot(), 'test', 'measurements', 'clients.jsonl'), 'utf8'),
      ).filter(({ world }) => world === 'virtual');
      const cells = CELLS.filter((cell) => ROWS.includes(nameOf(cell)));
      expect(cells.length).toBe(ROWS.length);
      for (const cell of await runReal(cells, { runs: 1, parallel: cells.length, onProgress: () => undefined })) {
        const name = nameOf(cell);
        const { runs } = virtual.find(isSameCell(cell)) ?? expect.fail(`${name} is not recorded`);
        const differences = differencesOf(runs, cell.runs).filter(
          (line) => name !== VARYING || !line.startsWith('outageMs'),
        );
        expect(differences, `${name}: ${differences.join(', ')}`).toEqual([]);
        const ratio = medianOf(cell.runs, 'outageMs') / medianOf(runs, 'outageMs');
        expect(ratio, name).toBeGreaterThan(0.7);
        expect(ratio, name).toBeLessThan(2);
      }
    },
    TEST_MS,
  ),
);
