/**
 * Tests Lua scripts on simulated servers: their propagation, their duration, and the replies to other clients during a
 * long script. test/interop/scripting.test.ts compares the exact replies with redis-server.
 */
import { describe, expect, test } from 'vitest';
import { ErrorReply, type Reply, Status } from '../../../../engine/protocol/reply.ts';
import { EngineDeployment, type Node, type Session, takeStream } from '../../../support/engineDeployment.ts';

const LOOP = 'while true do end';
const SLOW = 'busy-reply-threshold 5';
const BUSY = 'BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.';

const textOf = (reply: Reply | undefined): string =>
  reply instanceof ErrorReply || reply instanceof Status ? reply.text : String(reply);

const started = (
  configuration = '',
): { readonly deployment: EngineDeployment; readonly node: Node; readonly session: Session } => {
  const deployment = new EngineDeployment();
  const node = deployment.server('node', configuration);
  return { deployment, node, session: deployment.session(node) };
};

test("a script's writes are propagated, with MULTI and EXEC only if there are several", () => {
  const { deployment, node, session } = started();
  const replica = deployment.server('replica', `replicaof ${node.machine.address} 6379`);
  deployment.world.run(3);
  takeStream(node);
  session.ask('EVAL', 'return redis.call("set", KEYS[1], 1)', '1', 'a');
  session.ask('EVAL', 'redis.call("set", "a", 1) return redis.call("incr", "a")', '0');
  session.ask('EVAL', 'return redis.call("get", "a")', '0');
  expect(
    takeStream(node)
      .join(' | ')
      .replace(/(?:REPLCONF GETACK \* \| )|(?: \| )?PING/g, ''),
  ).toBe('SELECT 0 | set a 1 | MULTI | set a 1 | incr a | EXEC');
  deployment.world.run(1);
  expect(deployment.session(replica).ask('GET', 'a')).toBe('2');
});

describe('a long-running script', () => {
  test('other clients get BUSY during a long script, and never see its partial writes', () => {
    const { deployment, session, node } = started(SLOW);
    const other = deployment.session(node);
    session.send(
      'EVAL',
      'redis.call("set", "a", 1) local n = 0 while n < 400000 do n = n + 1 end redis.call("set", "a", 2) return n',
      '0',
    );
    expect(textOf(other.ask('GET', 'a'))).toBe(BUSY);
    expect(textOf(other.ask('PING'))).toBe(BUSY);
    expect(textOf(other.ask('SCRIPT', 'KILL'))).toMatch(/^UNKILLABLE /);
    deployment.world.run(1);
    expect(other.ask('GET', 'a')).toBe('2');
    // The next command on the script's connection gets its own reply, in order.
    expect(session.ask('GET', 'a')).toBe('2');
  });

  test('SCRIPT KILL stops a script that has not written', () => {
    const { deployment, session, node } = started(SLOW);
    const other = deployment.session(node);
    session.send('EVAL', LOOP, '0');
    expect(textOf(other.ask('SCRIPT', 'KILL'))).toBe('OK');
    expect(textOf(other.ask('PING'))).toBe('PONG');
    expect(textOf(session.ask('PING'))).toBe('PONG');
    expect(textOf(other.ask('SCRIPT', 'KILL'))).toMatch(/^NOTBUSY /);
  });

  test.each([
    ['a coroutine', `local co = coroutine.wrap(function() ${LOOP} end) co()`],
    ['pcall', `pcall(function() ${LOOP} end) ${LOOP}`],
    [
      'a coroutine in pcall in a coroutine',
      `coroutine.wrap(function() pcall(coroutine.wrap(function() ${LOOP} end)) end)()`,
    ],
  ])('SCRIPT KILL stops a loop inside %s', (_name, script) => {
    const { deployment, session, node } = started(SLOW);
    const other = deployment.session(node);
    session.send('EVAL', script, '0');
    expect(textOf(other.ask('PING'))).toBe(BUSY);
    expect(textOf(other.ask('SCRIPT', 'KILL'))).toBe('OK');
    expect(textOf(other.ask('PING'))).toBe('PONG');
  });

  test('a transaction waits for its long script, and its other writes still take effect', () => {
    const { deployment, session, node } = started(SLOW);
    const other = deployment.session(node);
    session.ask('MULTI');
    session.ask('SET', 'before', '1');
    session.ask('EVAL', LOOP, '0');
    session.ask('EVAL', 'local n = 0 while n < 400000 do n = n + 1 end return n', '0');
    session.ask('SET', 'after', '1');
    session.send('EXEC');
    expect(textOf(other.ask('GET', 'before'))).toBe(BUSY);
    expect(textOf(other.ask('SCRIPT', 'KILL'))).toMatch(/^UNKILLABLE |^OK$/);
    deployment.world.run(1);
    expect(other.ask('MGET', 'before', 'after')).toEqual(['1', '1']);
    expect(textOf(session.ask('PING'))).toBe('PONG');
  });

  test('during a long script, SHUTDOWN is accepted only with NOSAVE', () => {
    const { deployment, session, node } = started(SLOW);
    const other = deployment.session(node);
    session.send('EVAL', `redis.call("set", "a", 1) ${LOOP}`, '0');
    expect(textOf(other.ask('SHUTDOWN'))).toBe(BUSY);
    expect(textOf(other.ask('SHUTDOWN', 'SAVE'))).toBe(BUSY);
    other.send('SHUTDOWN', 'NOSAVE');
    expect(other.isLost).toBe(true);
  });

  test('during a long EVAL, CLIENT LIST and FUNCTION KILL get BUSY, but SCRIPT KILL works', () => {
    const { deployment, session, node } = started(SLOW);
    const other = deployment.session(node);
    session.send('EVAL', LOOP, '0');
    expect(textOf(other.ask('CLIENT', 'LIST'))).toBe(BUSY);
    expect(textOf(other.ask('FUNCTION', 'KILL'))).toBe(BUSY);
    expect(textOf(other.ask('SCRIPT', 'KILL'))).toBe('OK');
    expect(textOf(other.ask('PING'))).toBe('PONG');
  });

  test("a replica applies the primary's writes only after its long script has ended", () => {
    const { deployment, node, session } = started();
    const replica = deployment.server('replica', `replicaof ${node.machine.address} 6379\n${SLOW}`);
    deployment.world.run(3);
    const reader = deployment.session(replica);
    const other = deployment.session(replica);
    reader.send('EVAL', LOOP, '0');
    session.ask('SET', 'late', '1');
    deployment.world.run(0.1);
    expect(textOf(other.ask('GET', 'late'))).toBe(BUSY);
    expect(textOf(other.ask('SCRIPT', 'KILL'))).toBe('OK');
    deployment.world.run(0.1);
    expect(other.ask('GET', 'late')).toBe('1');
  });
});

test('a client blocked on a list is served only after the script that pushed to it has ended', () => {
  const { deployment, session, node } = started();
  const waiting = deployment.session(node);
  waiting.send('BLPOP', 'list', '0');
  expect(session.ask('EVAL', 'redis.call("rpush", "list", "a", "b") return redis.call("llen", "list")', '0')).toBe(2);
  expect(session.ask('LRANGE', 'list', '0', '-1')).toEqual(['b']);
});

test('keys do not expire during a script, although the script takes time', () => {
  const { session } = started();
  session.ask('SET', 'soon', 'gone', 'PX', '20');
  expect(
    session.ask('EVAL', 'local n = 0 while n < 80000 do n = n + 1 end return redis.call("get", "soon")', '0'),
  ).toBe('gone');
  expect(session.ask('GET', 'soon')).toBeNull();
});

test('INFO counts scripts and libraries', () => {
  const { session } = started();
  session.ask('EVAL', 'return 1', '0');
  session.ask(
    'FUNCTION',
    'LOAD',
    '#!lua name=one\nredis.register_function("f", function() end) redis.register_function("g", function() end)',
  );
  const info = textOf(
    (session.ask('INFO', 'memory') as { readonly text?: Reply }).text ?? session.ask('INFO', 'memory'),
  );
  expect(info).toContain('number_of_cached_scripts:1\r\nnumber_of_functions:2\r\nnumber_of_libraries:1\r\n');
});
