/**
 * Runs one test in a Vitest of its own, for one part of a divided sweep. It has the configuration of the Vitest that has
 * started it, but reports nothing, and writes no snapshot. `scenarios/node/script/division/messages.ts` describes the files.
 *
 *     node vitestPart.mjs FOLDER
 */
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { createVitest } from 'vitest/node';

const QUIET = { run: true, watch: false, standalone: false, ui: false, open: false, api: false, cache: false };

const [folder] = process.argv.slice(2);
const job = deserialize(readFileSync(join(folder, 'job')));
let vitest;

const firstLine = (error) => String(error?.message ?? error).split('\n', 1)[0];

/** Runs the test, and returns why it has not passed, or null. */
const runTest = async () => {
  const { options } = job.provided['faultline:settings'];
  vitest = await createVitest({ ...options, ...QUIET, update: 'none', reporters: [{}] });
  const project = vitest.getProjectByName(job.project);
  // The global setup has run once already, and the job has what it provided.
  for (const { config } of [vitest.getRootProject(), project]) config.globalSetup = [];
  for (const [key, value] of Object.entries({ ...job.provided, 'faultline:job': job })) project.provide(key, value);
  const id = project.createSpecification(job.file).taskId + job.idSuffix;
  const specification = project.createSpecification(job.file, { testIds: [id] });
  const { testModules, unhandledErrors } = await vitest.runTestSpecifications([specification]);
  const test = testModules.flatMap(({ children }) => [...children.allTests()]).find((one) => one.id === id);
  const owners = testModules.flatMap((module) => [module, ...module.children.allSuites()]);
  const [error] = [...(test?.result().errors ?? []), ...owners.flatMap((one) => one.errors()), ...unhandledErrors];
  if (error !== undefined) return firstLine(error);
  return test?.result().state === 'passed' && test.diagnostic().retryCount === 0 ? null : 'its test has not run';
};

// The worker stops when the folder is gone.
process.stdin.resume().on('close', () => {
  rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  if (vitest === undefined) process.exit();
  else void vitest.exit(true);
});

const problem = await runTest().catch(firstLine);
try {
  writeFileSync(join(folder, 'ending.new'), serialize({ problem }));
  renameSync(join(folder, 'ending.new'), join(folder, 'ending'));
} finally {
  await vitest?.close();
  process.exit();
}
