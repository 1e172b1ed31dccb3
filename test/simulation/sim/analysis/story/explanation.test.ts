/** The explanations of runs whose causes are known. `test/simulation/stories.test.ts` checks those of all scenarios. */
import { describe, expect, test } from 'vitest';
import { at, kill, partition } from '../../../../../scenarios/authoring/plan.ts';
import { operationText } from '../../../../../sim/world/client/operationText.ts';
import type { ExplanationStep } from '../../../../../sim/model/results/explanation.ts';
import { type RunReport, runScenario } from '../../../../../sim/index.ts';
import { resolvedScenario, withPlan } from '../../../resolvedScenario.ts';
import { cachedRuns } from '../../../everyScenario.ts';
import { falseSteps } from '../../../../support/stepFacts.ts';

const run = cachedRuns();

const whyOf = ({ explanation }: RunReport): readonly ExplanationStep[] =>
  explanation?.why.flatMap((index) => explanation.steps[index] ?? []) ?? [];

const textsOf = ({ explanation }: RunReport): string => explanation?.steps.map(({ text }) => text).join('\n') ?? '';

const CHAINS: Readonly<Record<string, string>> = {
  'lessons/split-brain': 'partition agreed elected promoted.rival.two healed demoted discarded',
  'cluster/minority-partition': 'partition failed elected.cluster promoted.rival.slots healed demoted discarded',
  'sentinel/two-sentinels': 'power suspected agreed.alone notElected back.primary discarded',
  'sentinel/primary-paused': 'command.slow suspected agreed elected promoted.rival.two served',
  'sentinel/manual-failover-under-load': 'command forced promoted.rival.two demoted discarded',
  'sentinel/lock-held-twice': 'clog clog lockTaken power agreed promoted lockHeld',
  'lessons/quorum-and-majority': 'kill kill suspected noQuorum back.primary served',
};

describe.each(Object.entries(CHAINS))('the explanation of %s', (name, chain) => {
  test('the explanation has the expected chain of causes', () => {
    expect(
      whyOf(run(name, 1))
        .map(({ code }) => code)
        .join(' '),
    ).toBe(chain);
  });

  test('every fact in the explanation agrees with the state of the nodes', () => {
    expect(falseSteps(resolvedScenario(name), run(name, 1))).toEqual([]);
  });
});

test('a lost election is explained with its vote counts, and mentions no new primary', () => {
  const texts = textsOf(run('sentinel/two-sentinels', 1));
  expect(texts).toContain('n2-sentinel has 1 vote and needs 2 of the 2 sentinels that it knows');
  expect(texts).not.toMatch(/new primary|promoted/);
});

test('the explanation of a manual SENTINEL FAILOVER mentions no election votes', () => {
  expect(textsOf(run('sentinel/manual-failover-under-load', 1))).not.toMatch(/of 3 votes/);
});

test('operations are shown as Redis commands', () => {
  expect(['setAdd set:C1 C1:7', '12: set mine hello', 'acquire lock:0 C1:1'].map(operationText)).toEqual([
    'SADD set:C1 C1:7',
    'SET mine hello',
    'acquire lock:0 C1:1',
  ]);
});

describe('the fact check of explanations, falseSteps', () => {
  const name = 'lessons/split-brain';
  const altered = (code: string, change: (step: ExplanationStep) => Partial<ExplanationStep>): readonly string[] => {
    const report = run(name, 1);
    const { steps = [], why = [] } = report.explanation ?? {};
    const [step] = steps.filter((one) => one.code === code);
    if (step === undefined) throw new Error(`no step is ${code}`);
    return falseSteps(resolvedScenario(name), {
      ...report,
      explanation: { steps: [{ ...step, ...change(step) }], why },
    });
  };

  test('falseSteps rejects an explanation step that is dated too early', () => {
    expect(altered('promoted.rival.two', ({ atMs }) => ({ atMs: atMs - 1 }))).not.toEqual([]);
  });

  test('falseSteps rejects a wrong count of discarded writes', () => {
    const facts = ({ facts: all }: ExplanationStep): ExplanationStep['facts'] =>
      all.map((fact) => ({ ...fact, writes: 1 }));
    expect(
      altered('discarded', (step) => ({ facts: facts(step), values: { ...step.values, writes: 1 } })),
    ).toHaveLength(1);
  });

  test('the fact check rejects an explanation step that names a node missing from its evidence', () => {
    expect(altered('agreed', ({ values }) => ({ values: { ...values, other: 'n9' } }))).toEqual([
      expect.stringContaining('No fact has n9'),
    ]);
  });
});

describe('a run with little to measure', () => {
  const failover = withPlan('lessons/two-sentinels', [kill(at(8000), 'n1')], 16_000, 2000);

  test('a run without clients explains the failover, and reports loss and downtime as not measured', () => {
    const scenario = { ...failover, workload: { clients: [], probes: [] } };
    const report = runScenario(scenario, 1);
    expect(whyOf(report).map(({ code }) => code)).toEqual(['kill', 'suspected', 'agreed.alone', 'elected', 'promoted']);
    expect(report.explanation?.steps.at(-1)?.text).toMatch(/Data loss: not measured.*Downtime: not measured/);
    expect(falseSteps(scenario, report)).toEqual([]);
  });

  test("the explanation follows a run's only write from its acknowledgement until it is discarded", () => {
    const split = resolvedScenario('lessons/split-brain');
    const client = { name: 'C1', zone: 'zone-a', kind: 'setAdd', server: 'n1:6379', timeoutMs: 1000 } as const;
    const clients = [{ ...client, operationsPerSecond: 1, fromMs: 16_000, untilMs: 17_000 }];
    const plan = [
      partition(
        at(10_000),
        [
          ['n1', 'C1'],
          ['n2', 'n3', 's1', 's2', 's3'],
        ],
        10_000,
      ),
    ];
    const scenario = { ...split, plan, workload: { clients, probes: [] } };
    const report = runScenario(scenario, 1);
    expect(report.ledger).toMatchObject({ acknowledged: 1, lost: 1 });
    expect(textsOf(report)).toMatch(/n1 replies OK to a write that will be lost\. The write comes from the client C1/);
    expect(whyOf(report).at(-1)?.text).toContain('discards 1 acknowledged write.');
    expect(falseSteps(scenario, report)).toEqual([]);
  });
});

describe('the end of plan steps in explanations', () => {
  const repair = (atMs: number, target?: string) =>
    ({ when: at(atMs), do: 'repair', ...(target && { target }) }) as const;
  const cut = partition(at(10_000), [['n1'], ['the others']]);

  test.each([
    ['n2', 20_000],
    [undefined, 12_000],
  ])(
    "with a repair step targeting %s, the run's explanation says that the partition heals at %i ms",
    (target, atMs) => {
      const scenario = withPlan('lessons/split-brain', [cut, repair(12_000, target)], 20_000, 20_000);
      const report = runScenario(scenario, 1);
      expect(report.explanation?.steps.find(({ code }) => code === 'healed')?.atMs).toBe(atMs);
      expect(falseSteps(scenario, report)).toEqual([]);
    },
  );

  test('a finished slot migration is not listed as a cause of a later outage', () => {
    const move = { when: at(10_000), do: 'moveSlots', target: 'n1', with: { to: 'n2', slots: 5 } } as const;
    const report = runScenario(withPlan('cluster/primary-killed', [move, kill(at(20_000), 'n3')], 40_000, 10_000), 1);
    expect(whyOf(report).map(({ code }) => code)).toContain('kill');
    expect(whyOf(report).map(({ code }) => code)).not.toContain('moveSlots');
  });
});

test('without availability probes, an outage that outlasts the clients is reported as not measured', () => {
  const base = withPlan(
    'replication/primary-power-loss',
    [{ when: at(10_000), do: 'power', target: 'the primary', forMs: 6000 }],
    15_000,
    20_000,
  );
  const report = runScenario({ ...base, workload: { ...base.workload, probes: [] } }, 1);
  expect(report.outcome?.availability.downtime.measured).toBe(false);
});

test("an outage that ends before an operator's action is not described as waiting for the operator", () => {
  const plan = [kill(at(10_000), 'n1'), { when: at(39_000), do: 'fixSlots', target: 'n2' } as const];
  const report = runScenario(withPlan('cluster/primary-killed', plan, 40_000, 10_000), 1);
  const text = report.outcome?.summary.map((line) => line.text).join(' ');
  expect(text).toContain('to detect the failure');
  expect(text).not.toContain('operator');
});
