/**
 * Holds generated conversations with a simulated database, and prints as JSON the steps in the order of their ends.
 *
 *     node main.mjs LENGTH SEED…
 */
import { postgres, simulate } from 'faultline/test';

const { ROLES, SCHEMA, conversationOf, openClient, perform } = await import('./conversations.ts');
const [length, ...seeds] = process.argv.slice(2).map(Number);
const STEP_MS = 50;
/** Values that only the same state, clock and randomness give again. */
const FINGERPRINT =
  "CREATE TABLE probe (); SELECT 'probe'::regclass::oid, txid_current()::text, now()::text, random(), gen_random_uuid(), (SELECT array_agg(ctid::text) FROM items)";

const database = await postgres({
  setUp: async (url) => {
    const client = await openClient(url, 0);
    await client.query(`${ROLES}; ${SCHEMA}`);
    client.end();
  },
});

const converse = async (sim, seed, result) => {
  const { startups, steps } = conversationOf(seed, length);
  const db = await sim.startDatabase('db', database);
  const clients = await Promise.all(startups.map((startup) => openClient(db.url, startup)));
  const take = async (step) => {
    result.waiting[step.client] = step;
    const beganMs = Date.now();
    const answers = await perform(clients[step.client], step);
    // The reply to a step that has waited can overtake that of the step before it.
    if (Date.now() - beganMs > STEP_MS / 2) await sim.sleep(STEP_MS / 10);
    result.done.push({ step, answers });
    result.statuses[step.client] = step.do === 'break' ? 'I' : clients[step.client].status;
    if (step.do === 'break') clients[step.client] = await openClient(db.url, step.startup);
    result.waiting[step.client] = null;
  };
  // A client that waits leaves out its steps.
  const offer = async (step) => {
    if (result.waiting[step.client] === null) void take(step);
    await sim.sleep(STEP_MS);
  };
  for (const step of steps) await offer(step);
  // One conversation in eight leaves a transaction open, if it has one.
  if (seed % 8 === 0) await sim.sleep(40_000);
  for (const client of [0, 1, 0, 1]) await offer({ client, do: 'break', how: 'terminate', startup: 0 });
  // Each client may wait for a lock of the other.
  if (result.waiting.includes(null))
    await offer({ client: 0, do: 'query', sql: 'TABLE cache; SELECT * FROM items ORDER BY id' });
  result.fingerprint = (await db.query(FINGERPRINT)).rows;
  result.traceHash = sim.report().traceHash;
};

const results = [];
for (const seed of seeds) {
  const result = { seed, done: [], waiting: [null, null], statuses: ['I', 'I'], error: null };
  let isFirst = true;
  // A failing seed is run again.
  const body = (sim) =>
    converse(
      sim,
      seed,
      ([isFirst] = [false, isFirst])[1] ? result : { ...result, done: [], waiting: [null, null], statuses: [] },
    );
  await simulate(
    { deployment: 'standalone', machines: ['db'], seeds: [seed], saveTo: null, shared: ['isFirst', 'result'] },
    body,
  ).catch((error) => (result.error = error.message));
  results.push(result);
}
console.log(JSON.stringify(results));
