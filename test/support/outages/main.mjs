/**
 * Sweeps the probes with one outage, and prints the first and the last outcome of each, as JSON.
 *
 *     node main.mjs DEPLOYMENT OUTAGE PROBE…
 */
import { simulate } from 'faultline/test';

const LIMIT_MS = 60_000;
const [deployment, outage, ...names] = process.argv.slice(2);
const { openProbe } = await import('./probes.ts');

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
  const work = async () => (first = await Promise.all(probes.map((probe) => probe.first(LIMIT_MS))));
  await sim.everyFault(work, { kinds: [outage.split(' ')[0]], recovery: false });
  const last = await Promise.all(probes.map((probe) => probe.last(LIMIT_MS)));
  runs.push(Object.fromEntries(names.map((name, index) => [name, { first: first[index], last: last[index] }])));
});
// The outages are the last runs, and the short restart comes before the long one.
process.stdout.write(JSON.stringify(runs.at(outage === 'restarted briefly' ? -2 : -1)), () => process.exit(0));
