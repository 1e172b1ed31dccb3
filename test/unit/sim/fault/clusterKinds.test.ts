/**
 * Tests plan steps that run `redis-cli --cluster`: invalid parameters are rejected before the run, and the tool's
 * progress can trigger faults.
 */
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../engine/index.ts';
import { clusterClients, threeAndThree } from '../../../../scenarios/catalog/cluster/deployment.ts';
import { addNode, afterStep, at, fixSlots, kill, moveSlots, removeNode } from '../../../../scenarios/authoring/plan.ts';
import type { PlanEntry, ResolvedScenario } from '../../../../sim/model/scenario.ts';
import { World } from '../../../../sim/run/world.ts';
import { NO_ENGINE_BUGS } from '../../../../sim/world/machine/serverProgram.ts';
import { runScenario } from '../../../../sim/run/run.ts';

const topology = threeAndThree();

const scenario = (...plan: readonly PlanEntry[]): ResolvedScenario => ({
  name: 'move',
  teaches: 'x',
  topology,
  workload: clusterClients(topology),
  plan,
  durationMs: 12_000,
  settlingMs: 5000,
  expects: { verdicts: {} },
});

const refused = (entry: PlanEntry): string => {
  try {
    const {
      scenario: { plan },
    } = new World(scenario(entry), 1, NO_ENGINE_BUGS, null);
    return plan.length === 1 ? 'taken' : 'left out';
  } catch (failure) {
    if (failure instanceof ScenarioError) return failure.message;
    throw failure;
  }
};

describe('parameters of cluster plan steps', () => {
  test.each<readonly [string, PlanEntry, RegExp]>([
    ['no target', { when: at(1), do: 'moveSlots', with: { to: 'n2', slots: 1 } }, /requires a target/],
    [
      'slots are missing',
      { when: at(1), do: 'moveSlots', target: 'n1', with: { to: 'n2' } },
      /with.slots: is required/,
    ],
    ['a range that goes backwards', moveSlots(at(1), 'n1', 'n2', '9-3'), /with.slots must be a count/],
    ['a slot that does not exist', moveSlots(at(1), 'n1', 'n2', '16384'), /with.slots must be a count/],
    ['a slot count of zero', moveSlots(at(1), 'n1', 'n2', 0), /with.slots must be an integer from 1/],
    ['a pause of a day', moveSlots(at(1), 'n1', 'n2', 1, { pauseMs: 86_400_000 }), /with.pauseMs must be an integer/],
    [
      'a fractional number of keys per MIGRATE',
      moveSlots(at(1), 'n1', 'n2', 1, { perMigrate: 0.5 }),
      /with.perMigrate: must be a number from 1 to 10000/,
    ],
    [
      'a string instead of a boolean',
      { when: at(1), do: 'fixSlots', target: 'n1', with: { withUnreachable: 'yes' } },
      /true or false/,
    ],
    [
      'addNode without a cluster member to meet',
      { when: at(1), do: 'addNode', target: 'n1' },
      /with.member: is required/,
    ],
  ])('an invalid cluster plan step is rejected before the run: %s', (_, entry, message) =>
    expect(refused(entry)).toMatch(message),
  );

  test.each([
    moveSlots(at(1), 'n1', 'n2', '5'),
    moveSlots(at(1), 'n1', 'n2', 16_384, { replace: true }),
    fixSlots(at(1), 'n1'),
    addNode(at(1), 'n1', 'n2', 'n3'),
    removeNode(at(1), 'n1', 'n2'),
    kill(at(1), 'redis-cli'),
  ])('the cluster plan step %o is accepted', (entry) => expect(refused(entry)).toBe('taken'));
});

test('redis-cli can be killed after a chosen step of a slot move, and performs no further steps', () => {
  const steps: string[] = [];
  const report = runScenario(
    scenario(
      moveSlots(at(8000), 'n1', 'n2', 5, { pauseMs: 100 }),
      kill(afterStep('empty', 2), 'redis-cli'),
      kill(at(2000), 'redis-cli-2'),
    ),
    1,
    {
      sink: {
        record: ({ detail }) => {
          const note = detail?.['note'] as
            | { readonly kind: string; readonly step?: string; readonly slot?: number }
            | undefined;
          if (note?.kind === 'step') steps.push(`${note.step} ${note.slot}`);
        },
      },
    },
  );
  expect(steps).toEqual([
    ...['importing', 'migrating', 'empty', 'target', 'source', 'others'].map((step) => `${step} 0`),
    'importing 1',
    'migrating 1',
    'empty 1',
  ]);
  expect(report.strikes.map(({ resolved, outcome }) => [resolved, outcome])).toEqual([
    ['n1', 'redis-cli started'],
    ['redis-cli', 'killed'],
    [null, 'not exercised: the target matched nothing'],
  ]);
});
