/**
 * Compares the built-in clients that imitate a library with the library's own results under the same faults. These
 * results are listed in `docs/reference/clients.md`, and reproduced by `clients.test.ts`.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { scenarioOf } from '../../../../tools/clients/clientRuns.ts';
import { readRecord } from '../../../../tools/clients/clientsRecord.ts';
import { isWithin } from '../../../../../scenarios/cli/compare/comparison.ts';
import type { History } from '../../../../../sim/world/client/history.ts';
import { CLIENT_LIBRARIES, type ClientLibrary } from '../../../../../sim/model/scenario.ts';
import { runScenario } from '../../../../../sim/index.ts';

const RECORD = readRecord(readFileSync(new URL('../../../../measurements/clients.jsonl', import.meta.url), 'utf8'));
const FAILURES = ['killed', 'power', 'paused', 'isolated', 'failover'] as const;
/** The imitation does not back off between attempts to reconnect, as ioredis 6 does by default. */
const SETTINGS = { ioredis: 'retryStrategy: () => 100', 'node-redis': '' };
/** How long the client writes. This and the next two constants match `scenarios/clients/measured.mjs`. */
const WRITE_MS = 48_000;
const PAUSE_MS = 500;
const PER_SECOND = 20;

/** Runs the imitating client, and returns its time without acknowledged writes and its percentage of lost writes. */
const figuresOf = (
  like: ClientLibrary,
  failure: string,
): { readonly outageMs: number; readonly lostPercent: number } => {
  const scenario = scenarioOf(failure);
  const [{ sentinel } = {}] = scenario.workload.probes;
  if (sentinel === undefined) return expect.fail('its probe asks the sentinels');
  const histories: History[] = [];
  const { ledger } = runScenario(
    {
      ...scenario,
      workload: {
        ...scenario.workload,
        clients: [
          {
            name: 'C1',
            zone: 'zone-a',
            kind: 'setAdd',
            operationsPerSecond: PER_SECOND,
            timeoutMs: 1000,
            like,
            sentinel,
          },
        ],
      },
    },
    1,
    { onEnd: ({ history }) => histories.push(history) },
  );
  const answered = (histories[0]?.operations ?? [])
    .flatMap(({ client, outcome, completedAt }) =>
      client === 'C1' && outcome === 'ok' ? [(completedAt ?? 0) / 1000] : [],
    )
    .filter((atMs) => atMs <= WRITE_MS)
    .sort((left, right) => left - right);
  const pauses = answered
    .map((atMs, place) => atMs - (answered[place - 1] ?? atMs))
    .filter((pause) => pause > PAUSE_MS);
  return {
    outageMs: pauses.reduce((sum, pause) => sum + pause, 0),
    lostPercent: (ledger.lost * 100) / ledger.acknowledged,
  };
};

describe.each(CLIENT_LIBRARIES)('a built-in client that imitates %s', (like) => {
  test.each(FAILURES)(
    'a simulated client has about the downtime and loss of the library that it models (fault: %s)',
    (failure) => {
      const {
        runs: [first],
      } =
        RECORD.find(
          (cell) =>
            cell.world === 'virtual' &&
            cell.library === like &&
            cell.settings === SETTINGS[like] &&
            cell.failure === failure,
        ) ?? expect.fail('not measured');
      const { outageMs, lostPercent } = figuresOf(like, failure);
      // Compare with the library's run of the same seed, because the seed decides how long the failover takes.
      const itself =
        first === undefined
          ? expect.fail('not measured')
          : { outageMs: first.outageMs, lostPercent: (first.lost * 100) / first.asked };
      const isAlike = isWithin(itself.outageMs, outageMs, 'ms') && isWithin(itself.lostPercent, lostPercent, '%');
      expect(isAlike, `${JSON.stringify(itself)}, and ${JSON.stringify({ outageMs, lostPercent })}`).toBe(true);
    },
  );
});
