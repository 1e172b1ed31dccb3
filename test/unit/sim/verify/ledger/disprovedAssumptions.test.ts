/**
 * Tests which explanations of lost writes a violated invariant invalidates, so that the loss is no longer permitted.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type CauseId, micros } from '../../../../../engine/index.ts';
import { disprovedAssumptionsOf, unlessDisproved } from '../../../../../sim/verify/ledger/disprovedAssumptions.ts';
import type { WriteRecord } from '../../../../../sim/verify/ledger/ledger.ts';
import type { LossStep } from '../../../../../sim/verify/ledger/loss.ts';
import { type LossExplanation, isReplacement } from '../../../../../sim/verify/ledger/lossExplanation.ts';
import type { LossRule } from '../../../../../sim/base/text/lossPhrases.ts';
import { phrase } from '../../../../../sim/base/text/phrase.ts';

const ASYNCHRONOUS = 'rule.asynchronous';
const DIED = 'rule.memoryOnly';

const step = (event: number, rule: LossRule): LossStep => ({
  node: 'n1',
  event,
  at: micros(1000),
  fate: 'died',
  what: phrase('step.kill'),
  rule,
});
const explanation = (...chain: LossStep[]): LossExplanation => ({
  permitted: true,
  cause: phrase('cause.died'),
  chain,
});
const replaced = explanation(step(50, DIED), step(60, ASYNCHRONOUS));
const died = explanation(step(50, DIED));

/** Returns a write that was executed in event 30, and that WAIT confirmed on `waitedFor` replicas. */
const write = (waitedFor = 0): WriteRecord =>
  ({
    executedIn: 30 as CauseId,
    operation: { waitReplicas: waitedFor, acknowledgedBy: waitedFor },
  }) as unknown as WriteRecord;

const violated = (name: string, event: number): Parameters<typeof disprovedAssumptionsOf>[0] => [
  { name, verdict: 'violated', detail: 'x', event: event as CauseId, events: new Set([event as CauseId]) },
];
const permitted = (name: string, event: number, given: LossExplanation, of: WriteRecord = write()): boolean =>
  unlessDisproved(given, of, disprovedAssumptionsOf(violated(name, event))).permitted;

test('isReplacement is true for a write lost by failover, and false for a write lost by a process kill', () => {
  expect(replaced.chain.map(isReplacement)).toEqual([false, true]);
});

describe('violated invariants about replication positions', () => {
  test('a write lost at or after a violation of the history-prefix invariant counts as a bug', () => {
    expect(permitted('history-prefix', 55, replaced)).toBe(false);
    expect(permitted('history-prefix', 50, died)).toBe(false);
  });
  test('an expected write loss is not turned into a bug by a later history-prefix violation', () =>
    expect(permitted('history-prefix', 61, replaced)).toBe(true));
  test('a write found lost only at the end of the run counts as a bug after a history-prefix violation', () =>
    expect(permitted('history-prefix', 61, explanation(step(0, DIED)))).toBe(false));
});

describe('violated invariants about promotions', () => {
  test('a write lost in a failover counts as a bug if a sentinel had voted twice in one epoch', () =>
    expect(permitted('one-vote-per-epoch', 60, replaced)).toBe(false));
  test('a one-vote-per-epoch violation does not affect earlier losses, or losses by a kill alone', () => {
    expect(permitted('one-vote-per-epoch', 61, replaced)).toBe(true);
    expect(permitted('one-vote-per-epoch', 1, died)).toBe(true);
  });
});

describe('violated invariants about writes that should be refused', () => {
  test('losing a write that the primary should have refused always counts as a bug', () => {
    expect(permitted('minority-stops-writes', 30, replaced)).toBe(false);
    expect(permitted('min-replicas-stop-writes', 30, died)).toBe(false);
  });
  test('one wrongly accepted write does not make the loss of other writes count as a bug', () => {
    for (const event of [1, 29, 31]) expect(permitted('minority-stops-writes', event, replaced)).toBe(true);
  });
});

describe('violated invariants about WAIT', () => {
  test('losing a write that WAIT confirmed counts as a bug if WAIT had miscounted replicas', () =>
    expect(permitted('wait-counts-replicas', 50, died, write(2))).toBe(false));
  test('a wait-counts-replicas violation does not affect writes without WAIT, or earlier losses', () => {
    expect(permitted('wait-counts-replicas', 50, died)).toBe(true);
    expect(permitted('wait-counts-replicas', 51, died, write(2))).toBe(true);
  });
});

test('violating any built-in safety invariant can turn an otherwise expected write loss into a bug', () => {
  const folder = new URL('../../../../../sim/verify/', import.meta.url);
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => {
      const text = readFileSync(new URL(file, folder), 'utf8');
      return text.includes('readonly isSafety = true') ? [/readonly name = '([a-z-]+)'/.exec(text)?.[1] ?? file] : [];
    });
  expect(names.length).toBeGreaterThan(15);
  expect(names.filter((name) => disprovedAssumptionsOf(violated(name, 1)).length === 0)).toEqual([]);
});

describe('verdicts that affect no explanation', () => {
  test("a lost write's classification is not changed by custom invariants or by invariants that hold", () => {
    expect(permitted('our-own-rule', 1, replaced)).toBe(true);
    expect(disprovedAssumptionsOf([{ name: 'history-prefix', verdict: 'holds', detail: 'x' }])).toEqual([]);
    const bug = { ...died, permitted: false };
    expect(unlessDisproved(bug, write(), disprovedAssumptionsOf(violated('history-prefix', 1)))).toBe(bug);
  });
});
