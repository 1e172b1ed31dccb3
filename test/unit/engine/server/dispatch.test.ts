/** Tests command dispatch: the order of its checks, EXEC after a role change, and what is propagated to replicas. */
import { describe, expect, test } from 'vitest';
import {
  EngineDeployment,
  type Node,
  type Session,
  takeStream,
  textOf,
  writesOf,
} from '../../../support/engineDeployment.ts';

const single = (configuration = ''): { deployment: EngineDeployment; node: Node; session: Session } => {
  const deployment = new EngineDeployment();
  const node = deployment.server('node', configuration);
  return { deployment, node, session: deployment.session(node) };
};

const READONLY = "READONLY You can't write against a read only replica.";

describe('rejected commands', () => {
  test('a command is checked for existence, then arity, then authentication, then server state', () => {
    const { session } = single('requirepass secret\nreplicaof 10.9.9.9 6379\nreplica-serve-stale-data no');
    expect(textOf(session.ask('NOTHING'))).toBe("ERR unknown command 'NOTHING', with args beginning with: ");
    expect(textOf(session.ask('GET'))).toBe("ERR wrong number of arguments for 'get' command");
    expect(textOf(session.ask('SET', 'a', '1'))).toBe('NOAUTH Authentication required.');
    expect(textOf(session.ask('AUTH', 'secret'))).toBe('OK');
    expect(textOf(session.ask('SET', 'a', '1'))).toBe(READONLY);
    expect(textOf(session.ask('GET', 'a'))).toMatch(/^MASTERDOWN /);
    expect(textOf(session.ask('REPLICAOF', 'NO', 'ONE'))).toBe('OK');
    expect(textOf(session.ask('SET', 'a', '1'))).toBe('OK');
  });

  test("a command that is not allowed in MULTI is rejected before the server's state is checked", () => {
    const { session } = single('min-replicas-to-write 1');
    session.ask('MULTI');
    expect(textOf(session.ask('PSYNC', '?', '-1'))).toBe('ERR Command not allowed inside a transaction');
    expect(textOf(session.ask('EXEC'))).toBe('EXECABORT Transaction discarded because of previous errors.');
    expect(textOf(session.ask('SET', 'a', '1'))).toBe('NOREPLICAS Not enough good replicas to write.');
  });

  test('a rejected command inside MULTI makes EXEC abort', () => {
    const { session } = single();
    for (const spoiler of [['NOTHING'], ['GET'], ['CONFIG', 'NOTHING']]) {
      session.ask('MULTI');
      session.ask(...spoiler);
      expect(textOf(session.ask('EXEC'))).toBe('EXECABORT Transaction discarded because of previous errors.');
      expect(textOf(session.ask('EXEC'))).toBe('ERR EXEC without MULTI');
    }
  });

  test('an error in EXEC itself discards the transaction, and the reply gives the reason', () => {
    const { session } = single();
    session.ask('MULTI');
    expect(textOf(session.ask('EXEC', 'now'))).toBe(
      "EXECABORT Transaction discarded because of: wrong number of arguments for 'exec' command",
    );
    expect(textOf(session.ask('EXEC'))).toBe('ERR EXEC without MULTI');
  });

  test('EXEC with writes is aborted if the node became a replica after MULTI', () => {
    const { session, deployment, node } = single();
    session.ask('SET', 'a', '1');
    session.ask('WATCH', 'a');
    session.ask('MULTI');
    session.ask('SET', 'a', '2');
    expect(textOf(deployment.session(node).ask('REPLICAOF', '10.9.9.9', '6379'))).toBe('OK');
    expect(textOf(session.ask('EXEC'))).toBe(`EXECABORT Transaction discarded because of: ${READONLY}`);
    expect(session.ask('GET', 'a')).toBe('1');
    // A transaction with only reads still succeeds.
    session.ask('MULTI');
    session.ask('GET', 'a');
    expect(session.ask('EXEC')).toEqual(['1']);
  });

  test('a client that has sent PSYNC is disconnected if it tries to read a key', () => {
    const { session } = single();
    session.send('PSYNC', '?', '-1');
    session.send('GET', 'a');
    expect(session.isLost).toBe(true);
  });
});

describe('propagation to the replication stream', () => {
  test('a transaction is propagated with MULTI and EXEC only if it has several writes', () => {
    const { session, node } = single();
    takeStream(node);
    session.ask('SET', 'a', '1');
    session.ask('MULTI');
    session.ask('GET', 'a');
    session.ask('SET', 'b', '1');
    session.ask('EXEC');
    expect(takeStream(node)).toEqual(['SELECT 0 | SET a 1', 'SET b 1']);
    session.ask('SELECT', '3');
    session.ask('MULTI');
    session.ask('SET', 'c', '1');
    session.ask('SET', 'd', '1');
    session.ask('EXEC');
    expect(takeStream(node)).toEqual(['SELECT 3 | MULTI | SET c 1 | SET d 1 | EXEC']);
  });

  test('a SELECT inside a transaction is propagated between MULTI and EXEC', () => {
    const { session, node } = single();
    session.ask('SET', 'a', '1');
    takeStream(node);
    session.ask('MULTI');
    session.ask('SET', 'b', '1');
    session.ask('SELECT', '1');
    session.ask('SET', 'c', '1');
    session.ask('EXEC');
    expect(takeStream(node)).toEqual(['MULTI | SET b 1 | SELECT 1 | SET c 1 | EXEC']);
  });

  test('no-op writes are not propagated, and writes in MULTI report the replication offset of EXEC', () => {
    const { session, node } = single();
    session.ask('SADD', 's', '1');
    takeStream(node);
    session.ask('SADD', 's', '1');
    session.ask('DEL', 'nothing');
    session.ask('EXPIRE', 'nothing', '10');
    expect(node.notes).toEqual([]);
    session.ask('MULTI');
    session.ask('SADD', 's', '2');
    session.ask('SADD', 's', '3');
    session.ask('EXEC');
    const stream = node.notes.find((note) => note.kind === 'stream');
    expect(writesOf(node).map(({ argv, offset }) => [argv.join(' '), offset])).toEqual([
      ['SADD s 2', stream?.offset],
      ['SADD s 3', stream?.offset],
    ]);
  });

  test('a write to an expired key is propagated as one transaction: DEL, then the write', () => {
    const { session, node, deployment } = single();
    session.ask('DEBUG', 'SET-ACTIVE-EXPIRE', '0');
    for (const key of ['a', 'b', 'c']) session.ask('SET', key, '1', 'PX', '50');
    deployment.world.run(0.2);
    takeStream(node);
    expect(session.ask('GET', 'a')).toBeNull();
    expect(takeStream(node)).toEqual(['DEL a']);
    session.ask('APPEND', 'b', 'x');
    expect(takeStream(node)).toEqual(['MULTI | DEL b | APPEND b x | EXEC']);
    session.ask('SCAN', '0');
    const [scanned] = takeStream(node);
    expect(scanned).toBe('DEL c');
  });

  test('a relative expiry is propagated as an absolute PXAT time', () => {
    const { session, node } = single();
    takeStream(node);
    session.ask('SET', 'a', '1', 'EX', '100');
    expect(takeStream(node)[0]).toMatch(/^SELECT 0 \| SET a 1 PXAT \d{13}$/);
  });
});
