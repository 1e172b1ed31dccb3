/** Fields of hashes that expire: what goes into the stream, and what replicas show until they hear of it. */
import { beforeEach, expect, test } from 'vitest';
import { Deployment, type Node, PORT, type Session, takeStream } from './deployment.ts';

const FAR = 4_102_444_800_000;
let deployment: Deployment;
let primary: Node;
let session: Session;
beforeEach(() => {
  deployment = new Deployment();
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
])('%s', (stream, words) => {
  session.ask('HPEXPIREAT', 'h', '4102444700000', 'FIELDS', '1', 'a');
  takeStream(primary);
  session.ask(...words);
  const told = takeStream(primary)
    .join(' | ')
    .replace(/^MULTI \| (.*) \| EXEC$/, '$1');
  expect(told.replace(/(?: \| )?PING/g, '')).toBe(stream);
});

test('a field whose time has passed is removed by whoever comes, or by nobody but the clock', () => {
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

test('a replica shows no field whose time has passed, although its primary stands still', () => {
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

test('a copy has the same times, also under another name', () => {
  session.ask('HPEXPIREAT', 'h', String(FAR), 'FIELDS', '1', 'a');
  session.ask('COPY', 'h', 'copy');
  session.ask('RENAME', 'h', 'renamed');
  for (const key of ['copy', 'renamed'])
    expect(session.ask('HPEXPIRETIME', key, 'FIELDS', '2', 'a', 'b')).toEqual([FAR, -1]);
});
