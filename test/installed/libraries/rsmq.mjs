import { guarantee, sweep } from './sweep.mjs';
import RedisSMQ from 'rsmq';

const brokenBy = ["'EVAL rsmq:mail', 'delayed', { forMs: 40000 }"];

sweep('RSMQ gives a message to two recipients after a long delay', { brokenBy }, async (sim) => {
  const [first, second] = [1, 2].map(() => new RedisSMQ({ ...sim.nodes[0] }));
  const qname = 'mail';
  await first.createQueueAsync({ qname, vt: 30 });
  await first.sendMessageAsync({ qname, message: 'hello' });
  const receivedAt = [];
  const receive = async (client) => {
    if ((await client.receiveMessageAsync({ qname })).id !== undefined) receivedAt.push(Date.now());
  };
  await sim.everyFault(() => receive(first));
  await receive(second);
  guarantee(receivedAt.length < 2 || receivedAt[1] - receivedAt[0] >= 30_000, 'two recipients');
});
