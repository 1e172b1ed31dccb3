import { describe, expect, test } from 'vitest';
import { validateScenario } from '../../../../sim/run/validate/validateScenario.ts';
import {
  ACTIONS,
  type ActionTarget,
  type ActionValues,
  actionsAt,
  planStepsFor,
  quickActionsAt,
} from '../../../../viz/model/actions.ts';
import { KINDS } from '../../../../sim/fault/kinds.ts';
import { play } from '../../../../viz/model/play.ts';
import { resolvedScenario } from '../../../simulation/resolvedScenario.ts';
import { finished } from '../../../support/finished.ts';

const ACTION_NAMES = ACTIONS.map(({ name }) => name);

const at = 1_500_000.25;
const server: ActionTarget = { at, what: 'server', node: 'redis-main', from: '', to: '' };
const client: ActionTarget = { ...server, what: 'client', node: 'C1' };
const link: ActionTarget = { ...server, what: 'link', node: '', from: 'redis-main', to: 'redis-replica-1' };
const time: ActionTarget = { ...server, what: 'time', node: '' };
const FILLED: ActionValues = {
  ...Object.fromEntries(
    [server, client, link, time]
      .flatMap((place) => actionsAt(place))
      .flatMap(({ fields }) => fields)
      .map(({ name, initial }) => [name, initial]),
  ),
  forMs: '700',
  delayMs: '30',
  percent: '20',
  bytesPerSecond: '1000',
  times: '3',
  byMs: '-1',
  to: 'redis-replica-1',
  side: 'redis-main\nC1',
};

describe('actions of the timeline menu', () => {
  test('every action is offered in some menu, and is scheduled just after the displayed time', () => {
    const offered = [server, client, link, time].flatMap((place) => actionsAt(place).map(({ name }) => name));
    expect(new Set(offered)).toEqual(new Set(ACTION_NAMES));
    for (const name of ACTION_NAMES) {
      const place = [server, client, link, time].find((one) =>
        actionsAt(one).some((action) => action.name === name),
      ) as ActionTarget;
      const entries = planStepsFor(name, place, { ...FILLED, byMs: '5' });
      expect(entries.map(({ when }) => when)).toEqual([{ atMicros: 1_500_001 }]);
    }
  });

  test('every menu action produces a valid plan step that runs', () => {
    const scenario = {
      ...resolvedScenario('sentinel/primary-killed'),
      durationMs: 2500,
      settlingMs: 0,
      expects: { verdicts: {} },
    };
    const plan = [server, client, link, time].flatMap((place) =>
      actionsAt(place).flatMap(({ name }) => planStepsFor(name, place, { ...FILLED, byMs: '5' })),
    );
    expect(validateScenario({ ...scenario, plan }, 'menu').plan).toEqual(plan);
    // One action may kill the target of another, so only check that every step was attempted on time.
    const { report } = finished(play({ ...scenario, plan }, 1));
    expect(report.strikes.map(({ atMs }) => atMs)).toEqual(plan.map(() => 1500.001));
  });

  test('the isolate, cutOneWay and clog actions produce the expected plan steps', () => {
    expect(planStepsFor('isolate', client, { forMs: '' })[0]).toMatchObject({
      do: 'partition',
      with: { groups: [['C1'], ['the others']] },
    });
    expect(planStepsFor('isolate', client, {})[0]).not.toHaveProperty('forMs');
    expect(planStepsFor('cutOneWay', link, { forMs: '9' })[0]).toMatchObject({
      do: 'partition',
      forMs: 9,
      with: { groups: [['redis-main'], ['redis-replica-1']], oneWay: true },
    });
    expect(planStepsFor('clog', link, FILLED)[0]).toMatchObject({
      with: { from: 'redis-main', to: 'redis-replica-1', delayMs: 30 },
    });
    expect(planStepsFor('clog', server, FILLED)[0]).toMatchObject({
      target: 'redis-main',
      with: { to: 'redis-replica-1', delayMs: 30 },
    });
  });

  test.each([
    ['slow', server, {}, 'times: must be an integer from 1 to'],
    ['lossy', link, { percent: '101' }, 'percent: must be an integer from 0 to 100'],
    ['pause', server, { forMs: '1.5' }, 'forMs'],
    ['split', time, { side: '\n' }, 'side: select at least one node'],
    ['kill', time, {}, 'cannot be applied to a time'],
  ] as const)('the action %s reports which of its inputs is invalid', (name, place, values, message) => {
    expect(() => planStepsFor(name, place, values)).toThrow(message);
  });
});

test('every fault kind with a label is offered in the menu, with the limits of its parameters', () => {
  const labelled = KINDS.filter(({ label }) => label !== null);
  expect(labelled.length).toBeGreaterThan(10);
  expect(ACTION_NAMES).toEqual(expect.arrayContaining(labelled.map(({ name }) => name)));
  const narrow = actionsAt(link).find(({ name }) => name === 'bandwidth');
  expect(narrow?.fields[0]).toMatchObject({
    name: 'bytesPerSecond',
    min: 0,
    max: KINDS.find(({ name }) => name === 'bandwidth')?.takes['bytesPerSecond']?.max,
  });
});

test.each([
  ['running', ['kill', 'pause', 'restart', 'isolate'], ['start', 'boot', 'resume']],
  ['paused', ['resume', 'kill', 'restart', 'isolate'], ['start', 'boot', 'pause']],
  ['down', ['start', 'isolate'], ['kill', 'boot', 'pause', 'restart']],
  ['off', ['boot', 'isolate'], ['kill', 'start', 'power']],
] as const)('the menu of a primary that is %s offers only the actions that apply to it', (state, quick, absent) => {
  const place = { ...server, standing: { state, isReplica: false, isPod: false } };
  expect(quickActionsAt(place)).toEqual(quick);
  for (const name of quick) expect(planStepsFor(name, place, {})).toHaveLength(1);
  const never: readonly string[] = [...absent, 'promote', 'deletePod', 'rollingUpdate'];
  expect(actionsAt(place).filter(({ name }) => never.includes(name))).toEqual([]);
});
