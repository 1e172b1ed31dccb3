/** Runs the examples in `docs/reference/scenarios.md`. */
import { describe, expect, test } from 'vitest';
import { scenarioPage } from '../tools/reference/scenarioPage.ts';
import { readerIn } from '../../scenarios/node/io/files.ts';
import { readScenario } from '../../scenarios/index.ts';
import { scriptedClient } from '../../sim/applications/outside/scriptedClient.ts';
import { KINDS } from '../../sim/fault/kinds.ts';
import { runScenario } from '../../sim/index.ts';

describe('the examples in the scenario reference', () => {
  const blocks = [...scenarioPage().matchAll(/```json\n(.*?)```/gs)].map(
    ([, text = '']) => JSON.parse(text) as { readonly name: string },
  );

  test.each(blocks.map((block) => [block.name, block] as const))(
    'the example scenario %s meets its expectations',
    (name, block) => {
      expect(runScenario(readScenario(block, name, readerIn(null)), 1).failures).toEqual([]);
    },
  );

  const data = [{ name: 'n1' }, { name: 'n2', follows: 'n1' }, { name: 'n3', follows: 'n1' }];
  const sentinels = ['s1', 's2', 's3'].map((name) => ({ name, kind: 'sentinel' }));
  const nodes = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];
  const cluster = {
    processes: [...nodes.map((name) => ({ name })), { name: 'n7', directives: [['cluster-enabled', 'yes']] }],
    cluster: { create: nodes, replicas: 1 },
  };

  test.each(KINDS.map((kind) => [kind.name, kind] as const))(
    'the documented example of the step %s finds a target and is not refused',
    (name, { example }) => {
      const isOfCluster = /Slots|Node$|moveReplica/.test(name);
      const faultMs = isOfCluster ? 12_000 : 4000;
      const isForDead = example.target === 'the dead nodes';
      const scenario = readScenario(
        {
          name,
          topology: isOfCluster ? cluster : { processes: [...data, ...sentinels] },
          durationMs: faultMs + 2000,
          settlingMs: 0,
          expects: {},
          plan: [
            ...(isForDead ? [{ when: { atMs: faultMs - 1000 }, do: 'power', target: 'n2' }] : []),
            { when: { atMs: faultMs }, ...example },
          ],
        },
        name,
        readerIn(null),
      );
      const outside = [scriptedClient('shop', scenario.topology, 10, [[faultMs, 'n1', 'INCR stock']])];
      const workload = { ...scenario.workload, ...(name === 'atCommand' && { outside }) };
      const { strikes } = runScenario({ ...scenario, workload }, 1);
      expect(strikes.at(-1)).toMatchObject({ atMs: faultMs, resolved: expect.any(String) as unknown });
      expect(strikes.at(-1)).not.toHaveProperty('refused');
    },
  );
});
