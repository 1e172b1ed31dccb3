/** Tests that an `ExecutionUnit` returns its commands once, in canonical RESP whatever the form of the request. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Bytes, bytes } from '../../../../../engine/core/bytes.ts';
import { encodeCommand } from '../../../../../engine/protocol/encode.ts';
import { RequestDecoder } from '../../../../../engine/protocol/requestDecoder.ts';
import { ExecutionUnit } from '../../../../../engine/server/state/executionUnit.ts';

const word = fc.string({ unit: 'binary-ascii', maxLength: 120 }).map(bytes);
const argument = fc.oneof(word, fc.constantFrom('', '\r\n', '$3\r\n', '*1\r\n').map(bytes));

test('an ExecutionUnit returns its commands in order with their databases, and is then empty', () => {
  const unit = new ExecutionUnit();
  expect(unit.isEmpty).toBe(true);
  unit.add(0, [bytes('SET'), bytes('a'), bytes('1')]);
  unit.add(3, [bytes('DEL'), bytes('b')]);
  expect(unit.isEmpty).toBe(false);
  expect(unit.take(true).commands).toEqual([
    { database: 0, argv: ['SET', 'a', '1'] },
    { database: 3, argv: ['DEL', 'b'] },
  ]);
  expect(unit.isEmpty).toBe(true);
  expect(unit.take(true).commands).toEqual([]);
});

/** Decodes one request from these chunks, and returns an execution unit that contains it. */
const unitOf = (...chunks: readonly string[]): { readonly unit: ExecutionUnit; readonly argv: readonly Bytes[] } => {
  const decoder = new RequestDecoder();
  let argv: readonly Bytes[] | null = null;
  for (const chunk of chunks) {
    decoder.push(bytes(chunk));
    argv = decoder.next();
  }
  if (argv === null) throw new Error('the request is not complete');
  const unit = new ExecutionUnit();
  unit.addRequest(0, argv, decoder);
  return { unit, argv };
};

const SELECT_0 = encodeCommand([bytes('SELECT'), bytes('0')]);

describe('a propagated request', () => {
  test('a well-formed RESP request is propagated byte for byte, even if it arrived in two chunks', async () => {
    await fc.assert(
      fc.property(fc.array(argument, { minLength: 1, maxLength: 12 }), fc.nat(), (argv, cut) => {
        const wire = encodeCommand(argv);
        const at = 1 + (cut % (wire.length - 1));
        const { unit } = unitOf(wire.slice(0, at), wire.slice(at));
        expect(unit.take(true).encode(0)).toEqual({ text: wire, database: 0 });
      }),
    );
  });

  test.each([
    ['an inline command of the same length as its RESP array', 'set k   v                  \r\n'],
    ['an inline command', 'set k v\r\n'],
    ['wrong bytes in place of the CRLF after a bulk string', '*3\r\n$3\r\nsetXX$1\r\nk\r\n$1\r\nv\r\n'],
    ['a wrong byte in place of the LF after a bulk length', '*3\r\n$3\rXset\r\n$1\r\nk\r\n$1\r\nv\r\n'],
    ['a wrong byte in place of the LF after the argument count', '*3\rX$3\r\nset\r\n$1\r\nk\r\n$1\r\nv\r\n'],
    ['wrong bytes in place of the final CRLF', '*3\r\n$3\r\nset\r\n$1\r\nk\r\n$1\r\nv\n\r'],
  ])('a request in irregular RESP or inline form is propagated as standard RESP: %s', (_, wire) => {
    const { unit, argv } = unitOf(wire);
    expect(argv).toEqual(['set', 'k', 'v']);
    expect(unit.take(true).encode(0).text).toBe(encodeCommand(argv));
  });

  test('a request is preceded by SELECT in a stream that has another database selected', () => {
    const wire = encodeCommand(['set', 'k', 'v'].map(bytes));
    const { unit } = unitOf(wire);
    const taken = unit.take(true);
    expect(taken.encode(3)).toEqual({ text: SELECT_0 + wire, database: 0 });
    expect(taken.encode(0)).toEqual({ text: wire, database: 0 });
    expect(taken.forFile()).toBe(taken);
  });

  test("a client's request is propagated once, in the same batch as the commands added after it", () => {
    const { unit, argv } = unitOf(encodeCommand(['set', 'k', 'v'].map(bytes)));
    unit.add(0, [bytes('del'), bytes('x')]);
    expect(unit.take(false).encode(0).text).toBe(encodeCommand(argv) + encodeCommand(['del', 'x'].map(bytes)));
    expect(unit.isEmpty).toBe(true);
    unit.add(0, [bytes('del'), bytes('y')]);
    expect(unit.take(false).encode(0).text).toBe(encodeCommand(['del', 'y'].map(bytes)));
  });
});
