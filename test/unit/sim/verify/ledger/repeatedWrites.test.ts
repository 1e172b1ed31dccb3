/**
 * Tests writes that are executed more than once: a client retries them, and a paused node executes the original request
 * when it resumes.
 */
import { expect, test } from 'vitest';
import { type Bytes, bytes, causeId, micros, replOffset } from '../../../../../engine/index.ts';
import type { FinalState } from '../../../../../sim/verify/check.ts';
import { DefectTracker } from '../../../../../sim/verify/excuses/defects.ts';
import { Ledger } from '../../../../../sim/verify/ledger/ledger.ts';
import { HistoryTree } from '../../../../../sim/verify/views/historyTree.ts';
import { servedByOne } from '../../../../../sim/verify/views/serving.ts';
import { History } from '../../../../../sim/world/client/history.ts';
import { A, B, history, stream, view } from '../fixtures.ts';

const KEY = bytes('register');
const tree = new HistoryTree();
const clients = new History();
const views = [view('first'), view('second')] as const;
const ledger = new Ledger(clients, tree, views, new DefectTracker(true));
let event = 0;

const executed = (node: 0 | 1, id: Bytes, offset: number, token: Bytes): void => {
  event++;
  views[node].note(stream('primary', id, offset, ''));
  ledger.note(
    views[node],
    {
      kind: 'write',
      id,
      offset: replOffset(offset),
      database: 0,
      address: bytes('10.0.0.9'),
      port: 1,
      request: event,
      argv: [bytes('SET'), KEY, token],
    },
    causeId(event),
    micros(event),
  );
};

test('a retried write that executes twice is listed twice among the surviving writes, in execution order', () => {
  for (const [node, id] of [
    [0, A],
    [1, B],
  ] as const) {
    tree.add(history('start', id, 0));
    views[node].note(history('start', id, 0));
  }
  const [old, later] = ['C:1', 'C:2'].map((token) =>
    clients.invoke('C', 'register', KEY, bytes(token), micros(0), causeId(0)),
  );
  if (old === undefined || later === undefined) throw new Error('nothing was invoked');
  // Executions of one write at the same replication position count once.
  executed(1, B, 10, old.token);
  executed(1, B, 10, old.token);
  clients.complete(old, 'ok', micros(20), causeId(1));
  executed(1, B, 20, later.token);
  clients.complete(later, 'ok', micros(30), causeId(2));
  // The first node resumes, and executes the original request that it had received earlier.
  executed(0, A, 50, old.token);
  const surviving = (node: 0 | 1): readonly string[] =>
    ledger.surviving({ serving: servedByOne(views[node]) } as FinalState).map(({ operation }) => operation.token);
  expect(surviving(1)).toEqual(['C:1', 'C:2']);
  expect(surviving(0)).toEqual(['C:1']);
  // The old write is executed again in history B, so it becomes the register's value.
  executed(1, B, 30, old.token);
  expect(surviving(1)).toEqual(['C:1', 'C:2', 'C:1']);
});
