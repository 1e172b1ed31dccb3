/** Published services, unmodified, serve a request that needs Redis before and after a failover. */
import assert from 'node:assert/strict';
import { simulate } from 'faultline/test';
import { Queue } from 'bullmq';

const get = async (url) => {
  const response = await fetch(url);
  assert.equal(response.status, 200);
  return response.text();
};

const SERVICES = {
  'redis-commander': {
    deployment: 'sentinel',
    start: (sim) => {
      const sentinels = sim.sentinel.sentinels.map(({ host, port }) => `${host}:${port}`).join(',');
      const args = ['--sentinels', sentinels, '--sentinel-name', sim.sentinel.name];
      return sim.start('web', 'node_modules/redis-commander/bin/redis-commander.js', { args, port: 8081 });
    },
    shows: async (sim, mark) => {
      await sim.node('primary').call('SET', 'k', mark);
      const { connections } = JSON.parse(await get('http://web:8081/connections'));
      return get(`http://web:8081/apiv2/key/${encodeURIComponent(connections[0].conId)}/k`);
    },
  },
  'bull-arena': {
    deployment: 'sentinel',
    start: (sim) => sim.start('web', 'arena.cjs', { port: 4567 }),
    shows: async (sim, mark) => {
      await new Queue('mail', { connection: sim.sentinel }).on('error', () => {}).add('job', { mark });
      return get('http://web:4567/main/mail/waiting');
    },
  },
  hubot: {
    deployment: 'managed',
    start: (sim) =>
      sim.start('web', 'node_modules/hubot/bin/Hubot.mjs', {
        args: ['--file', `${process.cwd()}/hubot/Silent.mjs`, '--require', `${process.cwd()}/hubot/scripts`],
        env: { PORT: '8080' },
        port: 8080,
      }),
    shows: async (sim, mark) => {
      await get(`http://web:8080/remember/${mark}`);
      await sim.sleep(6000);
      return sim.node('primary').call('GET', 'hubot:storage');
    },
  },
};

for (const [name, { deployment, start, shows }] of Object.entries(SERVICES)) {
  const traces = new Set();
  await simulate({ deployment, machines: ['web'], seeds: [1, 2, 2, 1], saveTo: null }, async (sim) => {
    await start(sim);
    await sim.sleep(1000);
    assert.match(await shows(sim, 'mark-before'), /mark-before/);
    await sim.kill('primary');
    await sim.wait('failover');
    await sim.sleep(10_000);
    assert.match(await shows(sim, 'mark-after'), /mark-after/);
    traces.add(sim.report().traceHash);
  });
  assert.equal(traces.size, 2, name);
}
