/** Tests the expiry times that are derived from commands alone, as for a real server. */
import { expect, test } from 'vitest';
import { type WriteNote, bytes } from '../../../../../engine/index.ts';
import { Expiries } from '../../../../../sim/verify/ledger/expiries.ts';
import { HistoryTree } from '../../../../../sim/verify/views/historyTree.ts';
import type { NodeView } from '../../../../../sim/verify/views/nodeView.ts';
import type { Operation } from '../../../../../sim/world/client/history.ts';
import { A, history } from '../fixtures.ts';

const clock = { virtualDelay: (micros: number) => micros, wallMicros: (now: number) => now };
const REAL = { process: { server: {}, machine: { clock } } } as unknown as NodeView;

/** Returns the second in which each command's write expires, or `-`. */
const secondsOf = (lines: string): string => {
  const tree = new HistoryTree();
  tree.add(history('start', A, 0));
  const expiries = new Expiries(tree);
  const operations = lines.split('; ').map((line, index) => {
    const operation = { index } as Operation;
    const note = { id: A, offset: index + 1, database: 0, argv: line.split(' ').map(bytes) } as unknown as WriteNote;
    expiries.note(REAL, note, operation, 0);
    return operation;
  });
  return operations.map((one) => String(expiries.of(one) / 1e6).replace('Infinity', '-')).join(' ');
};

test.each([
  ['MSET a 1 b 2; EXPIRE a 1; PEXPIREAT b 2000', '2 1 2'],
  ['MSETEX 2 a ex b 2 EX 3', '3'],
  ['SETEX a 9 v; SET a w PX 1000; SET a x', '1 1 -'],
  ['SET a v EX 1; SETNX a w; GETEX a; SET a x KEEPTTL; EXPIRE a 5 NX', '1 1 1 1 1'],
  ['SET a v EX 1; PERSIST a', '- -'],
  ['SET a v EX 1; RENAME a b; EXPIRE b 2; SET a w', '2 2 2 -'],
  ['SET a v EX 1; COPY a b; EXPIRE b 2', '1 2 2'],
  ['SADD a x; SADD b x; EXPIRE b 1; SUNIONSTORE b a', '- 1 1 -'],
  ['RESTORE a 1000 payload; RESTORE b 0 payload; RESTORE c 2000 payload ABSTTL', '1 - 2'],
  ['RPUSH a x; EXPIRE a 1; LPOP a; RPUSH a y', '- - - -'],
  ['RPUSH a x; LPOP a; RPUSH a y; EXPIRE a 1; RPUSH a z', '1 1 1 1 1'],
  ['EXPIRE a 1; RPUSH a x', '- -'],
  ['SET a v; DEL a; EXPIRE a 1; RPUSH a x', '- - - -'],
  ['HSET a f 1; HSET a g 1; HEXPIRE a 1 FIELDS 2 f h; HINCRBY a f 1; HINCRBY a h 1', '1 - 1 1 -'],
  ['HSETEX a EX 1 FIELDS 1 ex 5; HSET a ex 2', '1 -'],
  ['HSETEX a EX 1 FIELDS 1 f v; RENAME a b; HGETEX b EX 2 FIELDS 1 f', '2 2 2'],
  ['HSETEX a EX 1 FIELDS 1 f v; HPERSIST a FIELDS 1 f', '- -'],
  ['SET a v EX 1; FLUSHALL; APPEND a w', '1 - -'],
])('the writes of "%s" expire at %s', (lines, seconds) => {
  expect(secondsOf(lines)).toBe(seconds);
});
