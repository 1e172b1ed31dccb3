/** Tests the log of nodes' replication positions, which records jumps but not ordinary advances of the offset. */
import { expect, test } from 'vitest';
import { type Note, bytes, causeId, micros, replOffset } from '../../../../../engine/index.ts';
import { PositionLog } from '../../../../../sim/verify/ledger/positionLog.ts';
import { A, B, history, stream, view } from '../fixtures.ts';

test("each position change records the node's previous replication ID and latest offset", () => {
  const log = new PositionLog();
  const node = view('node');
  const tell = (event: number, at: number, note: Note): void => {
    node.note(note);
    log.note(node, note, causeId(event), micros(at));
  };
  tell(1, 10, history('start', A, 0));
  tell(2, 20, stream('primary', A, 50, 'x'.repeat(50)));
  tell(3, 30, stream('primary', A, 80, 'x'.repeat(30)));
  tell(4, 35, { kind: 'role', role: 'replica', primary: bytes('h:1'), because: [] });
  tell(5, 40, history('full-sync', B, 7));
  log.ended(node, 'kill', causeId(6), micros(50));
  expect(log.changes(node)).toMatchObject([
    { event: 1, at: 10, what: { kind: 'history', reason: 'start' }, fromId: null, fromOffset: 0, toId: A, toOffset: 0 },
    {
      event: 5,
      at: 40,
      what: { kind: 'history', reason: 'full-sync' },
      fromId: A,
      fromOffset: 80,
      toId: B,
      toOffset: 7,
    },
    { event: 6, at: 50, what: { kind: 'ended', how: 'kill' }, fromId: B, fromOffset: 7, toId: null, toOffset: 0 },
  ]);
});

test('the replication offsets of RDB saves are recorded separately for each node', () => {
  const log = new PositionLog();
  const node = view('node');
  log.note(node, { kind: 'saved', id: A, offset: replOffset(9) }, causeId(4), micros(1));
  expect(log.saved(node)).toEqual([{ event: 4, at: 1, id: A, offset: 9 }]);
  expect(log.saved(view('other'))).toEqual([]);
  expect(log.changes(view('other'))).toEqual([]);
});
