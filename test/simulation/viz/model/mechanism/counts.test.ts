/** Compares the write counts that the web UI draws on nodes with the ledger and the explanation of the same run. */
import { expect, test } from 'vitest';
import { scenarios } from '../../../../../scenarios/index.ts';
import type { NodeWrites } from '../../../../../viz/model/mechanism/nodeWrites.ts';
import { type RunView, RunStore } from '../../../../../viz/model/runStore.ts';
import { Board } from '../../../../../viz/model/story/boardState.ts';
import { finished } from '../../../../support/finished.ts';
import { resolvedScenario } from '../../../resolvedScenario.ts';
import { fewerInCi } from '../../../../support/tiers.ts';

/** Scenarios whose explanation reports a loss, so that the comparison cannot pass vacuously. */
const WITH_LOSS = ['sentinel/minority-primary', 'cluster/minority-partition', 'replication/primary-power-loss'];
const CATALOGUE = scenarios.map(({ name }) => name).filter((name) => !WITH_LOSS.includes(name));

const open = (name: string): RunView => finished(new RunStore().open(resolvedScenario(name), 1));

const holdingAt = (run: RunView, node: string, ms: number): NodeWrites | undefined =>
  new Board(run).stateAt(ms * 1000).servers.find(({ name }) => name === node)?.holding;

/** Returns the drawn and the reported number of writes for each loss in the run's explanation. */
const lossesOf = (run: RunView): readonly { readonly drawn: number; readonly told: number; readonly at: string }[] =>
  (run.report.explanation?.steps ?? []).flatMap(({ code, facts, atMs }) =>
    facts.flatMap((fact) => {
      if (fact.is !== 'dropped' || fact.isMinimum === true || !code.startsWith('discarded')) return [];
      const { diverged = NaN } = holdingAt(run, fact.node, fact.sinceMs) ?? {};
      return [{ drawn: diverged, told: fact.writes, at: `${fact.node} at ${atMs} ms` }];
    }),
  );

/**
 * Returns the number of writes on the primaries at the end, as drawn and according to the ledger. Returns null if the
 * two are not comparable, such as after a loss that leaves the replication history unchanged.
 */
const keptOf = (run: RunView): { readonly drawn: number; readonly told: number } | null => {
  const { acknowledged, lost, unknown, lostWrites } = run.report.ledger;
  const isInHistory = lostWrites.every(({ chain }) =>
    chain.every(({ fate = '' }) => ['promoted', 'discarded', 'died'].includes(fate)),
  );
  const primaries = new Board(run).stateAt(run.endAt - 1).servers.filter(({ state }) => state === 'primary');
  const isOneEach = primaries.length === 1 || primaries.every(({ slots }) => slots !== '');
  // A replica that was promoted with the data of another shard has those writes a second time.
  const origins = primaries.flatMap(({ holding }) => holding?.parts[0]?.term ?? []);
  if (!isInHistory || !isOneEach || unknown > 0 || new Set(origins).size < origins.length) return null;
  return { drawn: primaries.reduce((sum, { holding }) => sum + (holding?.count ?? 0), 0), told: acknowledged - lost };
};

const expectAgreement = (run: RunView): void => {
  for (const { drawn, told, at } of lossesOf(run)) expect(drawn, `diverged on ${at}`).toBe(told);
  const kept = keptOf(run);
  expect(kept?.drawn, 'on the primaries at the end').toBe(kept?.told);
};

test.each(WITH_LOSS)('in %s, the board shows the lost writes on the node that discards them', (name) => {
  const run = open(name);
  expect(lossesOf(run)).not.toEqual([]);
  expect(keptOf(run)).not.toBeNull();
  expectAgreement(run);
});

test.each(fewerInCi(CATALOGUE, { every: 48 }))('in %s, the write counts on the board match the report', (name) => {
  expectAgreement(open(name));
});

test("during a split brain, the diagram counts the old primary's writes that will later be lost", () => {
  const run = open('sentinel/minority-primary');
  const { lostWrites } = run.report.ledger;
  for (const ms of [19_203, 40_003, 85_003])
    expect(holdingAt(run, 'n1', ms)?.diverged).toBe(lostWrites.filter(({ invokedMs }) => invokedMs < ms).length);
});

test('when the new primary of a split brain dies, its replica is not said to diverge from the old one', () => {
  const store = new RunStore();
  const { id } = finished(store.open(resolvedScenario('lessons/split-brain'), 1));
  const run = finished(
    store.fork(id, { kind: 'plan', entries: [{ when: { atMicros: 17e6 }, do: 'kill', target: 'n2' }] }),
  );
  expect(holdingAt(run, 'n1', 16_900)?.diverged).toBeGreaterThan(0);
  expect(holdingAt(run, 'n3', 18_000)).toMatchObject({ diverged: 0, newest: null });
});
