/** The library in plain JavaScript: every way to search, every part of one's own, and a run kept and run again. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import {
  FoundFailure,
  at,
  chaosOn,
  client,
  deployment,
  expandScenario,
  expectHolds,
  explore,
  failureClasses,
  findScenario,
  isSavedRun,
  kill,
  pause,
  readSavedRun,
  runScenario,
  sameFailure,
  saveRun,
  scenarioFor,
  scenarios,
  sentinelTopology,
  shrink,
  start,
  threeClients,
  topologyOf,
  validateScenario,
  verifyScenario,
} from 'faultline';
import { check, workload } from '../v2/programs/own.mjs';

const short = JSON.parse(readFileSync('scenarios/short.json', 'utf8'));
/** Where failures are kept. */
const saveTo = process.argv[2] ?? 'kept';
const own = new URL('../v2/programs/own.mjs', import.meta.url);

// Modules on several threads; a property; runs that fail are kept.
let progress = 0;
const found = await explore({
  scenario: { ...short, durationMs: 6000 },
  seeds: [2, 3],
  workers: 2,
  checks: [own],
  workloads: [own],
  bugs: [],
  saveTo,
  property: ({ ledger }) => (ledger.acknowledged > 5 ? `${ledger.acknowledged} writes are too many` : null),
  onProgress: (done) => {
    progress = done;
  },
});
assert.equal(progress, 2);
assert.deepEqual([found.scenario, found.runs, found.notes], ['compat/short', 2, []]);
assert.deepEqual(Object.keys(found.never), ['marks', 'kinds', 'checks']);
assert.deepEqual(
  found.failed.map(({ seed }) => seed),
  [2, 3],
);
const [{ failures, plan, replay, hasOwn }] = found.failed;
assert.match(failures.join('\n'), /within-budget: violated[\s\S]*property: \d+ writes are too many/);
assert.equal(plan[0].do, 'pause');
assert.ok(
  replay.startsWith(`npx --no -- faultline replay ${saveTo}/compat-short-seed-2.json --module programs/own.mjs`),
);
assert.equal(hasOwn, true);
assert.ok(existsSync(`${saveTo}/compat-short-seed-2.json`));
assert.throws(
  () => expectHolds(found),
  (failure) => failure instanceof FoundFailure && failure.exploration === found && failure.message.includes('seed 2'),
);

// Functions, on this thread.
const functions = await explore({ scenario: short, seeds: 1, checks: [check], workloads: [workload], saveTo: null });
expectHolds(functions);
assert.equal(functions.notes.length, 1);

// By name, from a topology of one's own, and from a file.
expectHolds(await explore({ scenario: 'persistence/power-loss-always', seeds: 1, workers: 1 }));
const topology = topologyOf('a pair', [
  { name: 'n1', directives: [['repl-diskless-sync-delay', '0']] },
  { name: 'n2', follows: 'n1' },
]);
assert.equal(chaosOn(topology).plan.generate, 'chaos');
assert.equal(deployment('scenarios/by-hand.compose.yaml').processes.length, 3);
assert.equal(
  deployment('deployments/primary.conf', 'deployments/replica.conf', 'deployments/sentinel.conf').processes.length,
  3,
);
assert.equal(
  sentinelTopology({ replicas: 2, sentinels: 3, quorum: 2, placement: 'beside', restart: 'always' }).machines.length,
  3,
);
assert.ok(scenarios.includes(findScenario('replication/link-cut')));
assert.equal(scenarioFor(deployment('scenarios/by-hand.compose.yaml')).topology.name, 'by-hand.compose.yaml');

// A run by hand: kept, read and run again; verified; made smaller.
const scenario = {
  name: 'compat/by-program',
  teaches: 'Nothing.',
  topology,
  durationMs: 5000,
  settlingMs: 3000,
  plan: [kill(at(3000), 'n2'), pause(at(3500), 'n1', 100), start(at(4000), 'n2')],
  workload: {
    clients: [
      ...threeClients('n1:6379').clients,
      client('C4', 'counter', { server: 'n1:6379', operationsPerSecond: 2 }),
    ],
    probes: [],
  },
  expects: { verdicts: { convergence: 'holds' }, lost: { max: 0 } },
};
assert.deepEqual(validateScenario(structuredClone(scenario), 'program'), scenario);
const report = runScenario(scenario, 7);
assert.deepEqual([report.ok, report.failures, report.seed], [true, [], 7]);
const saved = JSON.parse(JSON.stringify(saveRun(expandScenario(scenario, 7), 7, report.traceHash)));
assert.ok(isSavedRun(saved));
const read = readSavedRun(saved, 'kept');
assert.equal(runScenario(read.scenario, read.seed).traceHash, report.traceHash);
assert.deepEqual(verifyScenario(scenario, 7).equal, true);
const wrong = { ...scenario, expects: { ...scenario.expects, fullSyncs: { max: 0 } } };
const [failure] = failureClasses(runScenario(wrong, 7));
const smaller = shrink(expandScenario(wrong, 7), 7, failure, runScenario, { runsMax: 6 });
assert.ok(sameFailure(smaller, failure) && smaller.scenario.plan.length <= 3);
