import { broken, guarantee, quiet, sweep } from './sweep.mjs';
import Bottleneck from 'bottleneck';

const accept = [broken('replyLost', 'EVAL b_api_settings', 'a job is registered twice')];

sweep("Bottleneck keeps an expired job's slot after a lost reply", {}, async (sim) => {
  const limiter = quiet(new Bottleneck({ id: 'api', maxConcurrent: 2, datastore: 'ioredis', clientOptions: sim.url }));
  await limiter.ready();
  await sim.everyFault(
    async () => {
      limiter.schedule({ expiration: 1000 }, () => sim.sleep(100)).catch(() => {});
      await sim.sleep(1000);
    },
    { accept },
  );
  await sim.sleep(120_000);
  const running = await limiter.running();
  guarantee(running === 0, `${running} running`);
});
