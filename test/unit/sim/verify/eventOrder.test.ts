/** Tests a scenario's expected order of events: events that are in order, missing, too early, or impossible. */
import { describe, expect, test } from 'vitest';
import { defineScenario } from '../../../../scenarios/index.ts';
import { type EventPattern, type ScenarioFile, runScenario } from '../../../../sim/index.ts';
import { EventOrder } from '../../../../sim/verify/evidence/eventOrder.ts';
import { renderMessage } from '../../../../sim/base/text/phrase.ts';

type Order = NonNullable<NonNullable<ScenarioFile['expects']>['order']>;

const failures = (order: Order): readonly string[] =>
  runScenario(
    defineScenario({
      name: 'x',
      topology: {
        processes: [{ name: 'n1' }, { name: 'n2', follows: 'n1' }, { name: 's1', kind: 'sentinel' }],
        watch: { downAfterMs: 2000 },
      },
      plan: [{ when: { atMs: 10_000 }, do: 'stop', target: 'n1' }],
      durationMs: 20_000,
      settlingMs: 5000,
      expects: { order },
    }),
    1,
  ).failures;

const ODOWN = { kind: 'note.odown' } as const;
const PROMOTED = { kind: 'note.role', node: 'n2', fields: { role: 'primary' } } as const;
const FOLLOWS = { kind: 'note.role', node: 'n2', fields: { role: 'replica' } } as const;

describe('a run with an expected order of events', () => {
  test('a run passes if its events occur in the expected order', () => {
    expect(failures([FOLLOWS, ODOWN, { kind: 'note.leader', node: 's1' }, PROMOTED])).toEqual([]);
  });

  test('if events do not occur in the expected order, the failure names the early or missing event', () => {
    expect(failures([ODOWN, FOLLOWS])[0]).toMatch(
      /^expected order: note\.role of n2 \(role replica\) occurred too early, at [\d,]+ ms; note\.odown occurred at 1[2-4],\d{3} ms$/,
    );
    expect(failures([PROMOTED, { kind: 'note.slots' }])[0]).toMatch(
      /^expected order: note\.slots did not occur after note\.role of n2 \(role primary\), which occurred at 1\d,\d{3} ms$/,
    );
    expect(failures([{ kind: 'note.slots' }, ODOWN])).toEqual(['expected order: note.slots never occurred']);
  });
});

test('an event that is expected twice must occur twice, and extra events do not break the expected order', () => {
  const heard = (events: string): string | null => {
    const order = new EventOrder(['a', 'b', 'b'].map((kind): EventPattern => ({ kind })));
    [...events].forEach((event, index) => order.happened(index, ({ kind }) => kind === event));
    const failure = order.failure();
    return failure === null ? null : renderMessage(failure);
  };
  expect(['abb', 'babxb', 'abba'].map(heard)).toEqual([null, null, null]);
  expect(heard('ab')).toBe('expected order: b did not occur after b, which occurred at 1 ms');
  expect(heard('bba')).toBe('expected order: b occurred too early, at 1 ms; a occurred at 2 ms');
});

test.each<readonly [string, unknown, string]>([
  ['an event that does not exist', [ODOWN, { kind: 'note.odwn' }], "expects.order[1].kind: no event named 'note.odwn'"],
  [
    'a field that the event does not have',
    [{ kind: 'note.odown', fields: { role: 'primary' } }],
    'expects.order[0].fields: ',
  ],
  [
    'a process that does not exist',
    [{ kind: 'note.odown', node: 's9' }],
    "expects.order[0].node: no process named 's9'",
  ],
  ['an empty list', [], 'expects.order: must not be empty'],
])('an invalid expects.order is rejected: %s', (_, order, message) =>
  expect(() => failures(order as Order)).toThrow(message),
);
