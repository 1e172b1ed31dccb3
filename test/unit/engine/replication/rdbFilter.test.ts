import { expect, test } from 'vitest';
import { bytes } from '../../../../engine/core/bytes.ts';
import { ErrorReply } from '../../../../engine/protocol/reply.ts';
import { filteredParts, switchError } from '../../../../engine/replication/rdbFilter.ts';

test('rdb-filter-only keeps only the named parts of a snapshot, and rejects unknown names', () => {
  expect(filteredParts(bytes('functions'))).toEqual({ hasKeys: false, hasFunctions: true });
  expect(filteredParts(bytes('Functions functions'))).toEqual({ hasKeys: false, hasFunctions: true });
  expect(filteredParts(bytes(''))).toEqual({ hasKeys: false, hasFunctions: false });
  expect(filteredParts(bytes('functions data'))).toEqual({ problem: 'ERR Unsupported rdb-filter-only option: data' });
  expect(filteredParts(bytes('"functions'))).toEqual({ problem: 'ERR Missing rdb-filter-only values' });
});

test('a boolean REPLCONF option rejects values other than 0 and 1', () => {
  expect(switchError(bytes('2'))).toEqual(new ErrorReply('ERR value is out of range, value must between 0 and 1'));
  expect(switchError(bytes('yes'))).toEqual(new ErrorReply('ERR value is not an integer or out of range'));
});
