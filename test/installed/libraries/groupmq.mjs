import { broken, connect, guarantee, supervise, sweep } from './sweep.mjs';
import { Queue, Worker } from 'groupmq';

const accept = [
  broken('replyLost', 'EVAL groupmq:orders', 'a stalled job stays active'),
  broken('killed', 'EVAL groupmq:orders', 'a stalled job stays active'),
  broken('killed', 'SCRIPT', 'a stalled job stays active'),
];

sweep('a stalled job blocks its group in GroupMQ', { machines: ['worker'] }, async (sim) => {
  const open = () => new Queue({ redis: connect(sim), namespace: 'orders' });
  const [producer, started] = [open(), []];
  for (const data of [1, 2]) await producer.add({ groupId: 'user', data });
  await sim.everyFault(
    async () => {
      const handler = async ({ data }) => (started.push(data), sim.sleep(100));
      void supervise(sim, 'worker', () => new Worker({ queue: open(), handler }));
      await sim.sleep(1000);
    },
    { kinds: ['requestLost', 'replyLost', 'killed'], accept },
  );
  // The worker of a blocked group polls without pausing. Latency keeps the number of its commands small.
  await sim.clog('worker', { to: 'n1', delayMs: 200 });
  await sim.sleep(180_000);
  // A stalled job may be failed instead of run.
  const failed = await producer.getFailedCount();
  guarantee(new Set(started).size + failed >= 2 && `${started}` === `${started.toSorted()}`, `started [${started}]`);
});
