/** Tests the commands that a search derives from a server's command documentation, by sending them to the server. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { runScenario } from '../../scenarios/api/runScenario.ts';
import { at, command } from '../../scenarios/authoring/plan.ts';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import { readSavedRun, saveRun, savedRunText } from '../../scenarios/index.ts';
import { withBinaryVersions } from '../../scenarios/node/binary/binaryVersions.ts';
import { serverCommandsOf } from '../../scenarios/node/binary/commands/serverCommands.ts';
import { testedBinaries } from '../../scenarios/node/binary/selfTest.ts';
import { expandPlaceholder } from '../../sim/world/client/work/placeholders.ts';
import type { Reached } from '../../sim/search/explore/reach.ts';
import { expandScenario } from '../../sim/fault/expandPlan.ts';
import type { ClientSpec, PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { faultlineJson } from '../support/inProcess.ts';
import { requireTool } from '../support/requireTool.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';

const single = (plan: PlanEntry[], clients: ClientSpec[] = []): ResolvedScenario => ({
  name: 'single',
  teaches: '',
  topology: topologyOf('single', [{ name: 'n1' }]),
  workload: { clients, probes: [] },
  plan,
  durationMs: 3000,
  settlingMs: 0,
  expects: { verdicts: {} },
});

const replies = (binary: string, commands: readonly (readonly string[])[]) =>
  runScenario(single(commands.map((words, index) => command(at(200 + index), 'n1', ...words))), 1, { binary }).strikes;

const FILLING = {
  below: () => 0,
  key: (name: string) => name,
  value: '1',
  valueBytes: 0,
  nowMs: 2e12,
  replies: new Map(),
};
const LEFT_OUT = ['FLUSHALL', 'FLUSHDB', 'MIGRATE', 'PFDEBUG', 'RESTORE-ASKING'];

const derived = (): void => {
  describe.for([
    ['redis-7.0', []],
    ['redis-8.8', ['TRIMSLOTS']],
    ['valkey-9', ['CLUSTER FLUSHSLOT']],
  ] as const)('commands derived from %s', ([version, leftOut]) => {
    const binary = serverOf(version);
    const commands = () => serverCommandsOf(testedBinaries([binary], []));

    test('the random search can generate every command in ACL CAT write, apart from listed exceptions', () => {
      const names = replies(binary, [['ACL', 'CAT', 'write']]).flatMap(({ reply }) => reply as string[]);
      const searched = commands().flatMap(({ name, forms }) => (forms.length > 0 ? name : []));
      const others = names
        .map((name) => name.toUpperCase().replace('|', ' '))
        .filter((name) => !searched.includes(name));
      expect(new Set(others)).toEqual(new Set([...LEFT_OUT, ...leftOut]));
    });

    test('the server accepts over 90% of the command variants generated from its command documentation', () => {
      // Skip FUNCTION LOAD, because a plan step cannot contain the line break that a library needs.
      const forms = commands().flatMap(({ name, forms: all }) =>
        name === 'FUNCTION LOAD' ? [] : all.slice(0, 8).map((form) => ({ name, form })),
      );
      const sent = replies(
        binary,
        forms.map(({ form }) => form.split(' ').flatMap((word) => expandPlaceholder(word, FILLING))),
      );
      const accepted = forms.filter(
        (_, index) => !/syntax|number of arg|unknown|invalid/i.test(sent[index]?.outcome ?? 'unknown'),
      );
      expect(new Set(accepted.map(({ name }) => name))).toEqual(new Set(forms.map(({ name }) => name)));
      expect(accepted.length / forms.length).toBeGreaterThan(0.9);
    });

    test(
      'at least 90% of the generated write commands change data within 200 random runs',
      { tags: 'nightly', timeout: 3_600_000 },
      async () => {
        const flags = ['--binary', binary, '--seeds', '200', '--no-mutate', '--no-shrink', '--out', scratch()];
        const reach = (await faultlineJson('explore', 'persistence/random', '--json', ...flags))['commands'] as Reached;
        expect(reach.reached.length).toBeGreaterThanOrEqual(9 * reach.missed.length);
      },
    );
  });

  test('changedData lists only the commands that changed data', () => {
    const commands = [
      'SET <a> <value>',
      'GET <a>',
      'DEL <b>',
      'LPOP <c>',
      'SET <d> 1 ; GET <d>',
      'INCR <e>',
      'HSET <f> odd',
    ];
    const client = {
      name: 'C1',
      zone: 'zone-a',
      kind: 'commands',
      operationsPerSecond: 100,
      timeoutMs: 500,
      server: 'n1:6379',
    } as const;
    const scenario = single([], [{ ...client, commands, countsChanges: true }]);
    expect(runScenario(scenario, 1, { binary: serverOf('valkey-9') }).changedData).toEqual(['INCR', 'SET']);
  });

  test('no commands are generated from Redis 6.2, and with two versions only their common commands are', () => {
    expect(serverCommandsOf(testedBinaries([serverOf('redis-6.2')], []))).toEqual([]);
    const both = serverCommandsOf(testedBinaries([serverOf('redis-7.0'), `redis-8.8=${serverOf('redis-8.8')}`], []));
    const text = both.flatMap(({ forms }) => forms).join('\n');
    expect(text).toContain('XAUTOCLAIM');
    expect(text).not.toMatch(/HSETEX|IFEQ/);
  });

  test('the bug of an undocumented module command is found, and the saved run contains that command', () => {
    const [binary, module] = [serverOf('valkey-9'), join(scratch(), 'notes.so')];
    execFileSync('gcc', ['-shared', '-fPIC', '-o', module, 'test/binary/programs/forgetful.c']);
    const scenario = withBinaryVersions(resolvedScenario('replication/random'), testedBinaries([binary], [module]));
    const isFound = (seed: number) => {
      const text = savedRunText(saveRun(expandScenario(scenario, seed), seed, ''));
      const saved = readSavedRun(JSON.parse(text), 'run.json').scenario;
      return (
        text.includes('NOTE.SET') &&
        runScenario(saved, seed, { binary, binaryModules: [module] })
          .failures.join()
          .includes(':notes:')
      );
    };
    expect([1, 2, 3, 4, 5, 6, 7, 8].some(isFound)).toBe(true);
  });
};

const scratch = (): string => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
};

requireTool('gcc', () => requireVersions(derived));
