/** Tests hash field expiry: what is propagated, and what replicas return before they receive the deletion. */
import { beforeEach, expect, test } from 'vitest';
import { EngineDeployment, type Node, PORT, type Session, takeStream } from '../../../support/engineDeployment.ts';

const FAR = 4_102_444_800_000;
let deployment: EngineDeployment;
let primary: Node;
let session: Session;
beforeEach(() => {
  deployment = new EngineDeployment();
  primary = deployment.server('primary', '', undefined, 'redis-8.2');
  deployment.server('replica', `replicaof ${primary.machine.address} ${PORT}`, undefined, 'redis-8.2');
  deployment.world.run(2);
  session = deployment.session(primary);
  session.ask('HSET', 'h', 'a', '1', 'b', '2', 'c', '3');
  takeStream(primary);
});

test.each<[string, readonly string[]]>([
  [`HPEXPIREAT h ${FAR} FIELDS 1 a`, ['HEXPIREAT', 'h', String(FAR / 1000), 'GT', 'FIELDS', '2', 'a', 'b']],
  ['HDEL h b', ['HEXPIREAT', 'h', '1', 'FIELDS', '2', 'b', 'none']],
  ['HPERSIST h FIELDS 1 a', ['HPERSIST', 'h', 'FIELDS', '2', 'a', 'c']],
  [`HSETEX h PXAT ${FAR} FIELDS 1 b 7`, ['HSETEX', 'h', 'FXX', 'EXAT', String(FAR / 1000), 'FIELDS', '1', 'b', '7']],
  ['HSETEX h KEEPTTL FIELDS 1 a 2.5', ['HINCRBYFLOAT', 'h', 'a', '1.5']],
  ['HDEL h a', ['HGETDEL', 'h', 'FIELDS', '2', 'a', 'none']],
  ['', ['HGETEX', 'h', 'FIELDS', '1', 'a']],
])('a command on a hash with field TTLs is propagated as "%s"', (stream, words) => {
  session.ask('HPEXPIREAT', 'h', '4102444700000', 'FIELDS', '1', 'a');
  takeStream(primary);
  session.ask(...words);
  const told = takeStream(primary)
    .join(' | ')
    .replace(/^MULTI \| (.*) \| EXEC$/, '$1');
  expect(told.replace(/(?: \| )?PING/g, '')).toBe(stream);
});

test('an expired hash field is deleted on access or by active expiry, and propagated as HDEL', () => {
  session.ask('HPEXPIRE', 'h', '50', 'FIELDS', '1', 'a');
  session.ask('HPEXPIRE', 'h', '2000', 'FIELDS', '2', 'b', 'c');
  takeStream(primary);
  deployment.world.run(0.055);
  expect(session.ask('HMGET', 'h', 'a', 'b')).toEqual([null, '2']);
  expect(takeStream(primary)).toContain('HDEL h a');
  deployment.world.run(2.2);
  expect(takeStream(primary).some((unit) => unit.includes('HDEL h b c'))).toBe(true);
  expect(session.ask('EXISTS', 'h')).toBe(0);
});

test('a replica hides an expired hash field even while its primary is paused', () => {
  const replica = deployment.server('other', `replicaof ${primary.machine.address} ${PORT}`, undefined, 'redis-8.2');
  deployment.world.run(2);
  session.ask('HPEXPIRE', 'h', '500', 'FIELDS', '1', 'a');
  deployment.world.run(0.1);
  primary.process.pause();
  deployment.world.run(1);
  const reader = deployment.session(replica);
  expect(reader.ask('HGETALL', 'h')).toMatchObject(['b', '2', 'c', '3']);
  expect(reader.ask('HTTL', 'h', 'FIELDS', '1', 'a')).toEqual([-2]);
  primary.process.resume();
  deployment.world.run(0.5);
  expect(reader.ask('HLEN', 'h')).toBe(2);
});

test('COPY and RENAME keep the expiry times of hash fields', () => {
  session.ask('HPEXPIREAT', 'h', String(FAR), 'FIELDS', '1', 'a');
  session.ask('COPY', 'h', 'copy');
  session.ask('RENAME', 'h', 'renamed');
  for (const key of ['copy', 'renamed'])
    expect(session.ask('HPEXPIRETIME', key, 'FIELDS', '2', 'a', 'b')).toEqual([FAR, -1]);
});
