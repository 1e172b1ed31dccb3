/** A check and a workload of somebody's own: one writer with a budget, and the check that counts what it was promised. */
import { bytes, micros, ms } from 'faultline/engine';
import { RedisClient } from 'faultline/sim';

const NAME = 'W1';
const KEY = bytes('own:writes');
const PERIOD_MS = 200;
const BUDGET = 20;

export const check = ({ history, scenario, views, now }) => {
  let roles = 0;
  return {
    name: 'within-budget', isSafety: true, hears: ['role'],
    note: () => {
      roles++;
    },
    finish: () => {
      const writes = history.operations.filter(({ client, outcome }) => client === NAME && outcome === 'ok').length;
      return {
        verdict: writes > BUDGET ? 'violated' : 'holds', comparisons: writes + roles,
        detail: `${BUDGET} writes are paid for, and more were made on ${views.length} nodes of ${scenario.name} until ${now() > 0 ? 'its end' : 'its beginning'}`,
      };
    },
  };
};

export const workload = ({ recorder: { history, now, stopAtMicros } }) => ({
  name: NAME, zone: 'zone-a', keys: [{ key: KEY, isSet: true }],
  program: (host) => {
    const client = new RedisClient(host, 1000, {});
    let sent = 0;
    const tick = () => {
      if (now() >= stopAtMicros) return;
      host.setTimer(ms(PERIOD_MS), tick);
      if (!client.isOpen) {
        if (!client.isOpening) client.open({ host: bytes('n1'), port: 6379 });
        return;
      }
      const token = bytes(`${NAME}:${sent++}`);
      const operation = history.invoke(NAME, 'setAdd', KEY, token, micros(now()), host.cause());
      client.send([bytes('SADD'), KEY, token], (reply) =>
        history.complete(operation, reply === undefined ? 'unknown' : reply === 1 ? 'ok' : 'failed', micros(now()), host.cause()));
    };
    tick();
  },
});
