/** A queue and its worker, with BullMQ: counts mails that are sent twice. */
import { Queue, Worker } from 'bullmq';

const sentinels = (process.env['REDIS_SENTINELS'] ?? '').split(',').map((place) => {
  const [host = '', port] = place.split(':');
  return { host, port: Number(port) };
});
const connection = { sentinels, name: process.env['REDIS_SENTINEL_NAME'] ?? '', maxRetriesPerRequest: null };
const queue = new Queue('mails', { connection });
const times = new Map<string, number>();
const worker = new Worker(
  'mails',
  async ({ data }: { data: { id: string } }) => {
    times.set(data.id, (times.get(data.id) ?? 0) + 1);
  },
  { connection },
);
queue.on('error', () => {});
worker.on('error', () => {});

let asked = 0;
setInterval(() => {
  asked++;
  void queue.add('send', { id: `mail-${asked}` });
}, 200);
setTimeout(
  () =>
    console.log(
      JSON.stringify({ asked, sent: times.size, twice: [...times.values()].filter((count) => count > 1).length }),
    ),
  50_000,
);
