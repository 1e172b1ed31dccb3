import { describe, expect, test } from 'vitest';
import { renderMessage } from '../../../../../sim/base/text/phrase.ts';
import type { AdminTask } from '../../../../../sim/world/client/cluster/clusterAdmin.ts';
import { DnsRecords } from '../../../../../scenarios/node/real/net/dnsRecords.ts';
import { Holds } from '../../../../../sim/fault/holds.ts';
import { type RealFaultDependencies, inject } from '../../../../../scenarios/node/real/realFaults.ts';
import { RealHost } from '../../../../../scenarios/node/real/realHost.ts';
import type { RealProcess } from '../../../../../scenarios/node/real/realProcess.ts';
import { ms } from '../../../../../engine/core/units.ts';

const process = (name: string, address: string): RealProcess =>
  ({ name, machine: { address }, spec: { name, port: 6379, directives: [] } }) as unknown as RealProcess;

describe('redis-cli plan steps on real Redis', () => {
  const tasks: AdminTask[] = [];
  const killed: string[] = [];
  const sent: string[] = [];
  const known = new Map([
    ['n1', process('n1', '10.0.0.1')],
    ['n2', process('n2', '10.0.0.2')],
  ]);
  const processes = (target: string): readonly RealProcess[] | null =>
    target === 'the owner of slot 7' ? null : [known.get(target) ?? []].flat();
  const deps: RealFaultDependencies = {
    processes,
    everyProcess: processes,
    machineNames: () => [],
    machine: () => undefined,
    everyone: [],
    holds: new Holds('independent'),
    addEffect: () => () => undefined,
    network: { names: new DnsRecords(), reset: () => '0 connections reset', hasOwnDisks: true },
    operate: ({ name }, words) => void sent.push(`${name}: ${words.join(' ')}`),
    clusterPassword: 'secret',
    nodeIdOf: ({ name }) => (name === 'n2' ? 'f00d' : null),
    startTool: (task) => `redis-cli-${tasks.push(task)}`,
    killTool: (name) => name.startsWith('redis-cli') && killed.push(name) > 0,
  };
  const at = { atMs: 0 };

  test('moveSlots starts a redis-cli task that contacts the nodes by address and reports its outcome', () => {
    const outcomes: string[] = [];
    const found = inject(
      deps,
      { when: at, do: 'moveSlots', target: 'n1', with: { to: 'n2', slots: '0-9' } },
      (outcome) => outcomes.push(renderMessage(outcome)),
    );
    expect(found).toEqual({ resolved: 'n1', outcome: 'redis-cli-1 started' });
    expect(tasks[0]).toMatchObject({ name: 'moveSlots', password: 'secret' });
    const first = tasks[0]?.script().next(undefined as never);
    expect(first?.value).toMatchObject({ kind: 'ask', node: expect.stringMatching(/^10\.0\.0\.[12]:6379$/) as string });
    tasks[0]?.ended('moved', false);
    expect(outcomes).toEqual(['moved']);
  });

  test('moveSlots and fixSlots do nothing if their target node is unknown or cannot be determined', () => {
    expect(
      inject(deps, { when: at, do: 'moveSlots', target: 'n1', with: { to: 'n9', slots: 1 } }, () => undefined),
    ).toBe('nobody');
    expect(inject(deps, { when: at, do: 'fixSlots', target: 'n9' }, () => undefined)).toBe('nobody');
    expect(inject(deps, { when: at, do: 'fixSlots', target: 'the owner of slot 7' }, () => undefined)).toHaveProperty(
      'notDone',
    );
  });

  test('a planned command gets the cluster node ID in place of idOf, and is not sent if the ID is unknown', () => {
    const replicate = (idOf: string): ReturnType<typeof inject> =>
      inject(
        deps,
        { when: at, do: 'command', target: 'n1', with: { argv: ['CLUSTER', 'REPLICATE', { idOf }] } },
        () => undefined,
      );
    expect(replicate('n2')).toMatchObject({ resolved: 'n1' });
    expect(replicate('n1')).toBe('nobody');
    expect(replicate('the owner of slot 7')).toHaveProperty('notDone');
    expect(sent).toEqual(['n1: CLUSTER REPLICATE f00d']);
  });

  test('a kill step can target redis-cli by name', () => {
    expect(inject(deps, { when: at, do: 'kill', target: 'redis-cli' }, () => undefined)).toEqual({
      resolved: 'redis-cli',
      outcome: 'killed',
    });
    expect(killed).toEqual(['redis-cli']);
  });

  test('a killed RealHost fires no more timers', async () => {
    const newHost = (): RealHost =>
      new RealHost({ address: '127.0.0.1', lookUp: () => ({ addresses: [], delayMs: 0 }) });
    const fired: string[] = [];
    const dead = newHost();
    dead.setTimer(ms(1), () => fired.push('of the dead'));
    dead.kill();
    newHost().setTimer(ms(1), () => fired.push('of the living'));
    await new Promise<void>((resolve) => {
      newHost().setTimer(ms(20), resolve);
    });
    expect(fired).toEqual(['of the living']);
  });
});
