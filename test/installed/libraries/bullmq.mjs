import { broken, guarantee, quiet, sweep, waits } from './sweep.mjs';
import { FlowProducer, Queue } from 'bullmq';

const accept = [broken('replyLost', 'EXEC', 'the flow was added'), waits()];

sweep('BullMQ adds a flow whole, but can fail although it has added it', {}, async (sim) => {
  const options = { connection: { url: sim.url } };
  const [flows, queue] = [quiet(new FlowProducer(options)), quiet(new Queue('steps', options))];
  await Promise.all([flows.waitUntilReady(), queue.waitUntilReady()]);
  const job = (name) => ({ name, queueName: 'steps' });
  const { status } = await sim.everyFault(() => flows.add({ ...job('parent'), children: [job('child')] }), { accept });
  const jobs = await queue.getJobCountByTypes('waiting', 'waiting-children');
  guarantee(jobs === (status === 'fulfilled' ? 2 : 0), `${status} with ${jobs} jobs`);
});
