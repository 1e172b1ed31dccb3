/** Tests faults that replace or move containers and machines, or that stop processes. */
import { describe, expect, test } from 'vitest';
import { appendOnly, primaryWithReplicas } from '../../../../scenarios/catalog/persistence/deployment.ts';
import type { Topology } from '../../../../sim/index.ts';
import { KUBERNETES_DELAYS } from '../../../../sim/model/topology/platform.ts';
import { END_MS, FAULT_MS, completed, runFault } from '../../../support/sim/faultWorld.ts';

const volumes = (persistentData: boolean): Topology => {
  const topology = primaryWithReplicas(appendOnly('always'));
  return { ...topology, processes: topology.processes.map((process) => ({ ...process, persistentData })) };
};

describe('recreate', () => {
  const entry = { do: 'recreate', target: 'redis-main', forMs: 2000 };

  test('a recreated container keeps its data if it has a volume', () => {
    const { report, strike } = runFault(entry, volumes(true));
    expect(strike.outcome).toBe('container replaced; data kept on a volume');
    expect(report.ledger.lost).toBe(0);
  });

  test('a recreated primary without a volume loses its acknowledged writes', () => {
    const run = runFault(entry, volumes(false));
    expect(run.strike.outcome).toBe('container replaced; its disk is erased');
    // Three clients write ten times a second.
    expect(run.report.ledger.lost).toBeGreaterThan(50);
    expect(run.report.ledger.bugs).toBe(0);
  });

  test('a recreated container starts when the fault ends, regardless of its restart policy', () => {
    const run = runFault(entry, volumes(true));
    expect(run.between(FAULT_MS, END_MS, 'start').map(({ at, node }) => `${at / 1000} ${node}`)).toEqual([
      `${FAULT_MS + 2000} redis-main`,
    ]);
  });
});

describe('terminate', () => {
  const replica = { do: 'terminate', target: 'redis-replica-1', forMs: 2000 };

  test('a terminated server shuts down cleanly, loses nothing and restarts after forMs', () => {
    const run = runFault({ do: 'terminate', target: 'redis-main', forMs: 2000 });
    expect(run.strike.outcome).toMatch(/^exited with status 0, \d+ ms after SIGTERM$/);
    expect(run.between(FAULT_MS, END_MS, 'start').map(({ at, node }) => `${at / 1000} ${node}`)).toEqual([
      `${FAULT_MS + 2000} redis-main`,
    ]);
    expect(run.report.ledger.lost).toBe(0);
  });

  test("a paused server ignores SIGTERM, and restarts only after the grace period's kill", () => {
    const pause = { when: { atMs: FAULT_MS - 1000 }, do: 'pause', target: 'redis-replica-1', forMs: 5000 };
    const run = runFault([{ when: { atMs: FAULT_MS }, ...replica, with: { graceMs: 3000 } }, pause]);
    expect(run.strike.outcome).toBe('still running 3,000 ms after SIGTERM, so it was killed');
    expect(run.between(FAULT_MS, END_MS, 'start').map(({ at, node }) => `${at / 1000} ${node}`)).toEqual([
      `${FAULT_MS + 3000} redis-replica-1`,
    ]);
  });

  test('SIGTERM immediately ends a process with no signal handler, and does not affect a stopped process', () => {
    expect(runFault({ do: 'terminate', target: 'C1' }).strike.outcome).toBe(
      'exited with status 143, 0 ms after SIGTERM',
    );
    const stop = { when: { atMs: FAULT_MS - 1000 }, do: 'stop', target: 'redis-replica-1' };
    const run = runFault([{ when: { atMs: FAULT_MS }, ...replica }, stop]);
    expect([run.strike.outcome, run.report.nodes.find(({ name }) => name === 'redis-replica-1')?.state]).toEqual([
      'not running',
      'dead',
    ]);
  });
});

describe('stop', () => {
  test('a stopped process is not restarted by its restart policy', () => {
    const run = runFault({ do: 'stop', target: 'redis-replica-1' });
    expect(run.report.nodes.find(({ name }) => name === 'redis-replica-1')?.state).toBe('dead');
  });

  test('a stopped process stays down after a reboot, until a start step', () => {
    const stop = { when: { atMs: FAULT_MS }, do: 'stop', target: 'redis-replica-1' };
    const power = { when: { atMs: FAULT_MS + 1000 }, do: 'power', target: 'redis-replica-1', forMs: 1000 };
    const stateAfter = (...plan: Parameters<typeof runFault>[0] & readonly unknown[]): string | undefined =>
      runFault(plan as Parameters<typeof runFault>[0]).report.nodes.find(({ name }) => name === 'redis-replica-1')
        ?.state;
    expect(stateAfter(stop, power)).toBe('dead');
    expect(stateAfter(stop, power, { when: { atMs: FAULT_MS + 3000 }, do: 'start', target: 'the dead nodes' })).toBe(
      'running',
    );
  });
});

describe('newAddress', () => {
  const entry = { do: 'newAddress', target: 'redis-main', forMs: 2000, with: { address: '10.0.0.77' } };

  test('clients find a machine by name after it gets a new address', () => {
    const run = runFault(entry);
    expect(run.strike.outcome).toBe('goes down and comes back as 10.0.0.77');
    expect(completed(run, 'C1', END_MS - 2000, END_MS)).toBeGreaterThan(10);
    expect(run.between(FAULT_MS, END_MS, 'up').map(({ detail }) => detail?.['address'])).toEqual(['10.0.0.77']);
  });

  test('newAddress keeps the old address if the new one is in use', () => {
    const run = runFault({ ...entry, with: { address: '10.0.0.11' } });
    expect(run.strike.outcome).toBe('came back at its old address: 10.0.0.11 is in use');
    expect(run.between(FAULT_MS, END_MS, 'up').map(({ detail }) => detail?.['address'])).toEqual(['10.0.0.10']);
    expect(completed(run, 'C1', END_MS - 2000, END_MS)).toBeGreaterThan(10);
  });
});

test('a restart policy restarts a process at most restartsMax times', () => {
  const topology = primaryWithReplicas(appendOnly('always'));
  const limited: Topology = {
    ...topology,
    processes: topology.processes.map((process) => ({ ...process, restart: 'on-failure', restartsMax: 2 })),
  };
  const kills = [0, 1000, 2000].map((afterMs) => ({
    when: { atMs: FAULT_MS + afterMs },
    do: 'kill',
    target: 'redis-replica-1',
  }));
  const run = runFault(kills, limited);
  expect(run.between(FAULT_MS, END_MS, 'start').map(({ node }) => node)).toEqual([
    'redis-replica-1',
    'redis-replica-1',
  ]);
  expect(run.report.nodes.find(({ name }) => name === 'redis-replica-1')?.state).toBe('dead');
});

test.each([
  ['was running', [], 'running'],
  ['had exited with status 0', [{ do: 'command', with: { argv: ['SHUTDOWN'] } }], 'dead'],
  ['had used up its restarts', [{ do: 'kill' }, { do: 'kill' }], 'dead'],
  ['had been stopped', [{ do: 'stop' }], 'dead'],
] as const)(
  'after a power loss, an on-failure container restarts only if it was running (here it %s)',
  (_what, before, state) => {
    const topology = primaryWithReplicas(appendOnly('always'));
    const run = runFault(
      [...before, { do: 'power', forMs: 1000 }].map((entry, index) => ({
        when: { atMs: FAULT_MS + index * 1000 },
        target: 'redis-replica-1',
        ...entry,
      })),
      {
        ...topology,
        processes: topology.processes.map((process) => ({ ...process, restart: 'on-failure', restartsMax: 1 })),
      },
    );
    expect(run.report.nodes.find(({ name }) => name === 'redis-replica-1')?.state).toBe(state);
  },
);

test('a killed pod restarts immediately the first time, and after 10 s the second time', () => {
  const topology = primaryWithReplicas(appendOnly('always'));
  const pods: Topology = {
    ...topology,
    processes: topology.processes.map((process) => ({
      ...process,
      restart: 'always',
      restartDelays: KUBERNETES_DELAYS,
    })),
  };
  const kills = [0, 1000].map((afterMs) => ({
    when: { atMs: FAULT_MS + afterMs },
    do: 'kill',
    target: 'redis-replica-1',
  }));
  const starts = runFault(kills, pods)
    .between(FAULT_MS, FAULT_MS + 20_000, 'start')
    .filter(({ node }) => node === 'redis-replica-1')
    .map(({ at }) => at / 1000 - FAULT_MS);
  expect(starts).toEqual([0, 11_000]);
});

test("clockOffsetMs puts a machine's clock ahead, so that absolute expiry times pass earlier", () => {
  const topology = primaryWithReplicas(appendOnly('always'));
  const ahead: Topology = {
    ...topology,
    machines: topology.machines.map((machine) => ({ ...machine, clockOffsetMs: 3_600_000 })),
  };
  const argv = ['SET', 'k', 'v', 'EXAT', '1700000100'];
  const set = { when: { atMs: FAULT_MS }, do: 'command', target: 'redis-main', with: { argv } };
  const asked = { when: { atMs: FAULT_MS + 500 }, do: 'command', target: 'redis-main', with: { argv: ['GET', 'k'] } };
  const answers = (deployed: Topology): readonly string[] =>
    runFault([set, asked], deployed).report.strikes.map(({ outcome }) => outcome);
  expect(answers(topology)).toEqual(['OK', 'v']);
  expect(answers(ahead)).toEqual(['OK', 'nil']);
});
