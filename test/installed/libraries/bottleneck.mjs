import { guarantee, quiet, sweep } from './sweep.mjs';
import Bottleneck from 'bottleneck';

const brokenBy = ["'EVAL b_api_settings', 'replyLost', { nth: 2 }"];

sweep("Bottleneck keeps an expired job's slot after a lost reply", { brokenBy }, async (sim) => {
  const limiter = quiet(new Bottleneck({ id: 'api', maxConcurrent: 2, datastore: 'ioredis', clientOptions: sim.url }));
  await limiter.ready();
  await sim.everyFault(async () => {
    limiter.schedule({ expiration: 1000 }, () => sim.sleep(100)).catch(() => {});
    await sim.sleep(1000);
  });
  await sim.sleep(120_000);
  const running = await limiter.running();
  guarantee(running === 0, `${running} running`);
});
