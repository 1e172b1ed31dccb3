/** Tests WAIT and the REPLCONF GETACK that it adds to the replication stream. */
import { expect, test } from 'vitest';
import { EngineDeployment, takeStream } from '../../../../support/engineDeployment.ts';

const GETACK = 'REPLCONF GETACK *';

test('GETACK is sent when CLIENT PAUSE ends, even if the WAIT timed out during the pause', () => {
  const deployment = new EngineDeployment();
  const node = deployment.server('node');
  deployment.server('replica', `replicaof ${node.machine.address} 6379`);
  deployment.world.run(5);
  const session = deployment.session(node);
  session.ask('SET', 'k', '1');
  session.ask('CLIENT', 'PAUSE', '2000', 'WRITE');
  takeStream(node);
  expect(session.ask('WAIT', '2', '100')).toBeLessThan(2);
  expect(takeStream(node)).toEqual([]);
  deployment.world.run(3);
  expect(takeStream(node).filter((text) => text === GETACK)).toEqual([GETACK]);
});
