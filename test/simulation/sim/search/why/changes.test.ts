/** Tests that the changes which `--why` tries on built-in scenarios are valid, uniquely named and free of secrets. */
import { expect, test } from 'vitest';
import { scenarios } from '../../../../../scenarios/index.ts';
import { expandScenario } from '../../../../../sim/index.ts';
import { renderMessage } from '../../../../../sim/base/text/phrase.ts';
import { checkScenario } from '../../../../../sim/run/validate/checkScenario.ts';
import { changesById, changesOf, withChanges } from '../../../../../sim/search/why/changes.ts';
import { locateSettings } from '../../../../../sim/search/why/locateSettings.ts';
import { healthy, set } from '../../../../gate/causes/healthy.ts';
import { loaded } from '../../../../gate/causes/search.ts';
import { resolvedScenario } from '../../../resolvedScenario.ts';
import { fewerInCi } from '../../../../support/tiers.ts';

test.each(fewerInCi(scenarios, { every: 8 }).map(({ name }) => name))(
  'every change that --why tries on %s is valid and has a unique ID',
  (name) => {
    const scenario = expandScenario(resolvedScenario(name), 1);
    const changes = changesOf(scenario);
    expect(new Set(changes.map(({ id }) => id)).size).toBe(changes.length);
    for (const change of changes) {
      const changed = withChanges(scenario, [change]);
      expect(change.id).toMatch(/^[\w.=-]+$/);
      expect([changed.topology, changed.plan], change.id).not.toEqual([scenario.topology, scenario.plan]);
      expect(() => checkScenario(changed), change.id).not.toThrow();
    }
  },
);

test('the labels of --why changes contain no passwords or renamed command names', () => {
  const file = healthy('sentinel', 1);
  const [nodes, sentinels] = [file.topology.processes.slice(0, 2), file.topology.processes.slice(-3)];
  for (const line of ['requirepass hunter2', 'user app on >hunter2 ~*', 'rename-command CONFIG hunter2'])
    set(nodes, line);
  for (const line of ['sentinel auth-pass main hunter2', 'sentinel rename-command main CONFIG hunter2'])
    set(sentinels, line, 2);
  const labels = changesOf(loaded(file)).map(({ label }) => renderMessage(label));
  expect(labels).toContain('without `requirepass` on n1, n2');
  expect(labels.join()).not.toMatch(/hunter2|redacted/);
});

test('--why skips directives that repeat the default, and --change rejects an unknown name', () => {
  const file = healthy('single', 1, 0);
  for (const line of ['hz 10', 'maxmemory 0', 'repl-backlog-size 1mb', 'timeout 5']) set(file.topology.processes, line);
  const scenario = loaded(file);
  expect(changesOf(scenario).flatMap(({ id, kind }) => (kind === 'setting' ? id : []))).toEqual([
    'no-appendonly',
    'no-timeout',
  ]);
  expect(() => changesById(scenario, ['no-timeuot'])).toThrow(/--change: no change named 'no-timeuot'.*no-timeout/);
});

test.each([
  ['# replica-priority 0\nreplica-priority 01\n  slave-priority "0"\r\n', ['f:3']],
  ['command: redis-server --replica-priority 0 # --replica-priority 0', ['f:1']],
  ['args:\n  - --replica-priority\n  - "0"\n', ['f:2']],
  ['[\n  [\n    "replica-priority",\n    "0"\n  ]\n]', ['f:3']],
  ['my-replica-priority 0\nreplica-priority\n0 is another line', []],
])('only the lines that set replica-priority 0 are found in %j', (text, places) => {
  expect(locateSettings([['replica-priority', '0']], [{ file: 'f', text }])).toEqual(places);
});
