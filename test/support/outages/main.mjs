/**
 * Sweeps the probes with one outage, and prints the first and the last outcome of each, as JSON.
 *
 *     node main.mjs DEPLOYMENT OUTAGE PROBE…
 */
import { simulate } from 'faultline/test';

const LIMIT_MS = 60_000;
/** How long the first call is awaited, where the outage lasts longer. */
const FIRST_MS = { down: 12_000, frozen: 12_000, loading: 300 };
/** The short restart replies LOADING from 8 s to 11 s. By this time, node-redis has reconnected. */
const LOADING_AT_MS = 10_450;
const [deployment, outage, ...names] = process.argv.slice(2);
const { openProbe } = await import('./probes.ts');

const kind = outage === 'loading' ? 'restarted' : outage.split(' ')[0];
const isAfterBody = ['down', 'frozen', 'emptied'].includes(kind);
// The server is then full from the first write on.
if (kind === 'full') Object.assign(process.env, { FAULTLINE_SEED: '1', FAULTLINE_FAULT: '1' });

const runs = [];
// node-redis writes the address of its URL into the options that it is given.
await simulate({ deployment, saveTo: null, shared: ['OPTIONS'] }, async (sim) => {
  const place =
    deployment === 'cluster'
      ? { nodes: sim.nodes }
      : deployment === 'sentinel'
        ? { sentinel: sim.sentinel }
        : { url: sim.url };
  const probes = await Promise.all(names.map((name) => openProbe(name, place)));
  let first = [];
  const call = async () => {
    if (outage === 'loading') await sim.sleep(LOADING_AT_MS);
    const delayed = async (probe, index) => {
      if (kind === 'full') await sim.sleep(100 * index);
      return probe.first(FIRST_MS[outage] ?? LIMIT_MS);
    };
    first = await Promise.all(probes.map(delayed));
  };
  const finish = async () => {
    const last = await Promise.all(probes.map((probe) => probe.last(LIMIT_MS)));
    runs.push(Object.fromEntries(names.map((name, index) => [name, { first: first[index], last: last[index] }])));
  };
  if (!isAfterBody) return sim.everyFault(call, { kinds: [kind], recovery: false }).then(finish);

  // The first call after the body meets the outage. The recovery check then judges the others.
  let [hasBodyEnded, observed] = [false, null];
  const observe = async () => {
    await call();
    await sim.until(() => sim.state().servers.every(({ state }) => state === 'running'), { timeoutMs: 2 * LIMIT_MS });
    await finish();
  };
  const work = async () => {
    if (hasBodyEnded) await (observed ??= observe());
    await call();
  };
  await sim.everyFault(work, { kinds: [kind], withinMs: Infinity });
  hasBodyEnded = true;
});
// The outages are the last runs, and the short restart comes before the long one.
const index = outage === 'restarted briefly' || outage === 'loading' ? -2 : -1;
process.stdout.write(JSON.stringify(runs.at(index)), () => process.exit(0));
