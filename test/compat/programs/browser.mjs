/** What a bundler for the browser takes: scenarios, lessons and saved runs, and nothing that needs Node. Run with --conditions=browser. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as faultline from 'faultline';
import { runScenario } from 'faultline/sim';

assert.equal(faultline.explore, undefined);
const saved = faultline.readSavedRun(JSON.parse(readFileSync('runs/drawn.json', 'utf8')), 'drawn.json');
assert.ok(runScenario(saved.scenario, saved.seed).ok);
const lesson = faultline.findLesson(faultline.lessons[0].name);
assert.ok(
  faultline.resolve(lesson.scenario, () => assert.fail('a lesson needs no file')).topology.processes.length > 0,
);
