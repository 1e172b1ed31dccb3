/** Tests the outcome that the sandbox's header, console and report share, and that a session is kept whole. */
import { expect, test } from 'vitest';
import { runScenario } from '../../../../../sim/index.ts';
import type { ExpandedScenario } from '../../../../../sim/model/scenario.ts';
import { outcomeOf } from '../../../../../viz/model/sandbox/outcome.ts';
import { SEED, START_MICROS } from '../../../../../viz/model/sandbox/script.ts';
import { SETUP_PRESETS } from '../../../../../viz/model/sandbox/setup.ts';
import { HEAL, isolate, kill, runSandboxScript } from '../../../../support/runSandboxScript.ts';

const ISOLATED = ['n1 SET kept 1', isolate('n1', 'cli1')];

test.each([
  [
    'a node is down',
    [...ISOLATED, 'n1 SET a 1', 'n1 GET a', 'n1 SET b 1', 8, kill('n3'), HEAL, 15],
    { 1: 'lost', 3: 'lost' },
  ],
  ['the partition lasts', [...ISOLATED, 'n1 SET a 1', 8], { 1: 'lost' }],
  ['a key expires', [...ISOLATED, 'n1 SET t 1 EX 1', 'n1 SET a 1', 8, HEAL, 15], { 1: 'expired', 2: 'lost' }],
  ['nothing fails over', [...ISOLATED, 'n1 SET a 1', 0.5, HEAL, 5], {}],
])('the commands that are marked as lost are those of the report when %s', (_, lines, expected) => {
  const { script, run } = runSandboxScript(SETUP_PRESETS.sentinel, ...lines);
  const { fates, report } = outcomeOf(script);
  expect(Object.fromEntries(fates)).toEqual(expected);
  expect(report.ledger.lost).toBe([...fates.values()].filter((fate) => fate === 'lost').length);
  expect(report.traceHash).toBe(runScenario(run.recording() as ExpandedScenario, SEED).traceHash);
});

test('a rewound session is exported as it was before the rewind', () => {
  const sandbox = runSandboxScript(SETUP_PRESETS.sentinel, ...ISOLATED, 'n1 SET a 1', 8);
  const [before, reached] = [sandbox.run.recording(), sandbox.run.nowMicros];
  sandbox.goTo(START_MICROS);
  expect(sandbox.wholeRun(reached).recording()).toEqual(before);
  expect(sandbox.wholeRun(START_MICROS).recording()?.plan).toEqual(before?.plan);
});
