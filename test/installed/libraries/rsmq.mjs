import { broken, guarantee, sweep, waits } from './sweep.mjs';
import RedisSMQ from 'rsmq';

const accept = [broken('delayed', 'EVAL rsmq:mail', 'the time is read in an earlier command'), waits()];

sweep('RSMQ gives a message to two recipients after a long delay', {}, async (sim) => {
  const [first, second] = [1, 2].map(() => new RedisSMQ({ ...sim.nodes[0] }));
  const qname = 'mail';
  await first.createQueueAsync({ qname, vt: 30 });
  await first.sendMessageAsync({ qname, message: 'hello' });
  const receivedAt = [];
  const receive = async (client) => {
    if ((await client.receiveMessageAsync({ qname })).id !== undefined) receivedAt.push(Date.now());
  };
  await sim.everyFault(() => receive(first), { accept });
  await receive(second);
  guarantee(receivedAt.length < 2 || receivedAt[1] - receivedAt[0] >= 30_000, 'two recipients');
});
