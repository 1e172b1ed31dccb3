/** Tests PUBLISH on simulated servers: its propagation, its instrumentation events and which subscribers receive it. */
import { describe, expect, test } from 'vitest';
import { bytes } from '../../../../engine/core/bytes.ts';
import { ms } from '../../../../engine/core/units.ts';
import { EngineDeployment, type Node, PORT, takeStream, textOf, writesOf } from '../../../support/engineDeployment.ts';

/** Opens a connection and sends `line`. Returns an array that collects the chunks that it receives. */
const listen = (deployment: EngineDeployment, node: Node, line: string): string[] => {
  const heard: string[] = [];
  deployment.world
    .process('listener', (host) => {
      const handlers = { onData: (chunk: string) => void heard.push(chunk), onWritable: () => {}, onClose: () => {} };
      host.connect(node.machine.address, PORT, { keepAliveMs: ms(0), bind: null }, handlers, (result) => {
        if (typeof result !== 'string') result.write(bytes(line));
      });
    })
    .start();
  deployment.world.run(0.1);
  return heard;
};

describe('PUBLISH', () => {
  test('PUBLISH is propagated only if there is a backlog, and never counts as a write', () => {
    const deployment = new EngineDeployment();
    const primary = deployment.server('primary');
    const session = deployment.session(primary);
    session.ask('PUBLISH', 'c', 'one');
    expect(takeStream(primary)).toEqual([]);
    const replica = deployment.server('replica', `replicaof ${primary.machine.address} 6379`);
    deployment.world.run(2);
    takeStream(primary);
    session.ask('PUBLISH', 'c', 'two');
    session.pipeline(['MULTI'], ['SET', 'k', '1'], ['PUBLISH', 'c', 'three'], ['EXEC']);
    expect(writesOf(primary).map(({ argv }) => argv.join(' '))).toEqual(['SET k 1']);
    // Ignore the primary's periodic PINGs in the stream.
    expect(
      takeStream(primary)
        .map((unit) => unit.replace(/^SELECT 0 \| /, ''))
        .filter((unit) => unit !== 'PING'),
    ).toEqual(['PUBLISH c two', 'MULTI | SET k 1 | PUBLISH c three | EXEC']);
    expect(replica.process.state).toBe('running');
  });

  test('a subscriber on a replica receives messages published on the primary', () => {
    const deployment = new EngineDeployment();
    const primary = deployment.server('primary');
    const replica = deployment.server('replica', `replicaof ${primary.machine.address} 6379`);
    deployment.world.run(2);
    const heard = listen(deployment, replica, 'SUBSCRIBE c\r\n');
    const asker = deployment.session(replica);
    expect(asker.ask('PUBSUB', 'NUMSUB', 'c')).toEqual(['c', 1]);
    expect(deployment.session(primary).ask('PUBLISH', 'c', 'there')).toBe(0);
    deployment.world.run(0.1);
    expect(asker.ask('PUBLISH', 'c', 'here')).toBe(1);
    deployment.world.run(0.1);
    expect(
      heard
        .join('')
        .replace(/[*$:]\d+\r\n/g, '')
        .split('\r\n')
        .join(' '),
    ).toBe('subscribe c message c there message c here ');
  });

  test('a killed client leaves no subscription behind', () => {
    const deployment = new EngineDeployment();
    const node = deployment.server('node');
    const [killed, gone] = [deployment.session(node), deployment.session(node)];
    for (const session of [killed, gone]) session.send('SSUBSCRIBE', 'c');
    const asker = deployment.session(node);
    expect(asker.ask('PUBSUB', 'SHARDNUMSUB', 'c')).toEqual(['c', 2]);
    expect(asker.ask('CLIENT', 'KILL', 'TYPE', 'pubsub')).toBe(2);
    expect(asker.ask('PUBSUB', 'SHARDCHANNELS')).toEqual([]);
    deployment.world.run(0.1);
    expect(killed.isLost).toBe(true);
  });
});

test('SCRIPT KILL and FUNCTION KILL reply NOTBUSY when no script is running', () => {
  const deployment = new EngineDeployment();
  const session = deployment.session(deployment.server('node'));
  expect(textOf(session.ask('SCRIPT', 'KILL'))).toBe('NOTBUSY No scripts in execution right now.');
  expect(textOf(session.ask('FUNCTION', 'KILL'))).toBe('NOTBUSY No scripts in execution right now.');
  expect(session.ask('SCRIPT', 'EXISTS', 'a', 'b')).toEqual([0, 0]);
  expect(textOf(session.ask('SCRIPT', 'FLUSH', 'SYNC'))).toBe('OK');
  expect(textOf(session.ask('SCRIPT', 'FLUSH', 'x'))).toContain('SYNC|ASYNC');
  expect(session.ask('SCRIPT', 'LOAD', 'return 1')).toBe('e0e1f9fabfc9d4800c877a703b823ac0578ff8db');
});

test('a renamed command works only under its new name, and renaming it to "" disables it', () => {
  const deployment = new EngineDeployment();
  const session = deployment.session(
    deployment.server('node', 'rename-command CONFIG hidden\nrename-command FLUSHALL ""'),
  );
  expect(textOf(session.ask('CONFIG', 'GET', 'hz'))).toMatch(/^ERR unknown command 'CONFIG'/);
  expect(session.ask('HIDDEN', 'GET', 'hz')).toEqual(['hz', '10']);
  expect(textOf(session.ask('FLUSHALL'))).toMatch(/^ERR unknown command/);
  expect(textOf(session.ask('HIDDEN', 'REWRITE'))).toBe('ERR The server is running without a config file');
});
