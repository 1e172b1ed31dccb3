/**
 * Tests the library in a user's project: plain JavaScript, `node --test`, the manual's example under Vitest, strict
 * TypeScript, custom checks and workloads on worker threads, and failure messages.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, inject, test } from 'vitest';
import { packageRoot } from '../../engine/node/packageRoot.ts';

/** A TypeScript module that uses named imports from four entry points of the package. */
const TYPED = `
import { type Exploration, type RunReport, explore, sentinelTopology } from 'faultline';
import { scenarios } from 'faultline/arbitraries';
import { ScenarioError, bytes } from 'faultline/engine';
import { type CheckFactory, type Scenario, type Topology, runScenario } from 'faultline/sim';
const topology: Topology = sentinelTopology({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart', restart: 'always' });
const check: CheckFactory = ({ history }) => ({
  name: 'writes', isSafety: true, finish: () => ({ verdict: 'holds', detail: String(history.operations.length) }),
});
export const found: Promise<Exploration> = explore({ topology, seeds: 1, checks: [check], property: ({ ledger }: RunReport) => (ledger.lost > 0 ? 'lost' : null) });
export const others: readonly unknown[] = [scenarios, ScenarioError, bytes('x'), runScenario, null as Scenario | null];
// @ts-expect-error: seeds are numbers
void explore({ topology, seeds: 'many' });
`;

const SCENARIO = 'replication/primary-power-loss';
const EXAMPLE = /<!-- example: [^>]+ -->\n```ts\n([\s\S]*?)```/;

describe('the installed library', () => {
  const directory = inject('fromTarball');

  const run = (file: string, text: string): string => {
    writeFileSync(join(directory, file), text);
    const { stdout, stderr, status } = spawnSync(process.execPath, [file], { cwd: directory, encoding: 'utf8' });
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    return stdout;
  };

  test("the manual's example passes and compiles in a project with the installed package", () => {
    const [, example] = EXAMPLE.exec(readFileSync(join(packageRoot(), 'docs/reference/library.md'), 'utf8')) ?? [];
    if (example === undefined) throw new Error('the manual has no example');
    writeFileSync(join(directory, 'example.test.ts'), example);
    const vitest = spawnSync(
      process.execPath,
      ['node_modules/vitest/vitest.mjs', 'run', '--root', '.', 'example.test.ts'],
      { cwd: directory, encoding: 'utf8', env: { ...process.env, NO_COLOR: '1' } },
    );
    expect(vitest.stdout + vitest.stderr).toContain('1 passed');
    expect(vitest.status).toBe(0);
    writeFileSync(
      join(directory, 'typed.test.ts'),
      `${example}\n// @ts-expect-error: a time has a unit\nexpect(null).toRecoverWithin(10);\n`,
    );
    const flags = '--noEmit --strict --skipLibCheck --module nodenext --target es2023'.split(' ');
    const { stdout } = spawnSync(process.execPath, ['node_modules/typescript/bin/tsc', ...flags, 'typed.test.ts'], {
      cwd: directory,
      encoding: 'utf8',
    });
    expect(stdout).toBe('');
  });

  test.each([
    ['nodenext', 'nodenext'],
    ['node16', 'node16'],
    ['esnext', 'bundler'],
  ])("the library's types compile in strict mode with module %s and resolution %s", (module, resolution) => {
    writeFileSync(join(directory, 'types.ts'), TYPED);
    const { stdout } = spawnSync(
      process.execPath,
      [
        join(directory, 'node_modules/typescript/bin/tsc'),
        '--noEmit',
        '--strict',
        '--module',
        module,
        '--moduleResolution',
        resolution,
        '--target',
        'es2023',
        '--types',
        '',
        'types.ts',
      ],
      { cwd: directory, encoding: 'utf8' },
    );
    expect(stdout).toBe('');
  });

  test('the library bundles for browsers without Node.js modules and gives the same trace hash', () => {
    writeFileSync(
      join(directory, 'page.js'),
      [
        "import { findScenario, resolve } from 'faultline';",
        "import { runScenario } from 'faultline/sim';",
        'console.log(runScenario(resolve(findScenario(NAME), () => FILE), 1).traceHash);',
      ].join('\n'),
    );
    writeFileSync(
      join(directory, 'vite.config.mjs'),
      `export default ${JSON.stringify({
        define: {
          NAME: JSON.stringify(SCENARIO),
          FILE: JSON.stringify(
            readFileSync(join(directory, 'node_modules/faultline/scenarios/seeds/replication.compose.yaml'), 'utf8'),
          ),
        },
        build: {
          outDir: 'page',
          chunkSizeWarningLimit: 3180,
          rolldownOptions: { input: 'page.js', output: { entryFileNames: 'page.js' } },
        },
      })}`,
    );
    const built = spawnSync(
      process.execPath,
      [join(packageRoot(), 'node_modules/vite/bin/vite.js'), 'build', '--logLevel', 'warn'],
      { cwd: directory, encoding: 'utf8' },
    );
    expect(built.stdout + built.stderr).toBe('');
    const { stdout } = spawnSync(process.execPath, ['page/page.js'], { cwd: directory, encoding: 'utf8' });
    const onNode = run(
      'onNode.js',
      `import { explore } from 'faultline';
      let hash = ''; await explore({ scenario: '${SCENARIO}', seeds: 1, property: (report) => { hash = report.traceHash; } }); console.log(hash);`,
    );
    expect(stdout).toBe(onNode);
  });

  test('the library works under node --test', () => {
    writeFileSync(
      join(directory, 'survives.test.js'),
      [
        "import assert from 'node:assert/strict';",
        "import test from 'node:test';",
        "import { explore } from 'faultline';",
        "test('survives', async () => assert.deepEqual((await explore({ scenario: 'sentinel/primary-killed', seeds: 2 })).failed, []));",
      ].join('\n'),
    );
    const { status, stdout } = spawnSync(process.execPath, ['--test', 'survives.test.js'], {
      cwd: directory,
      encoding: 'utf8',
      env: { ...process.env, NODE_OPTIONS: '' },
    });
    expect(stdout).toMatch(/pass 1\b/);
    expect(status).toBe(0);
  });

  test('workers load custom checks and workloads, and a failure prints its plan and replay command', () => {
    writeFileSync(
      join(directory, 'own.mjs'),
      [
        'export const check = ({ history }) => ({',
        "  name: 'nobody-ever-writes', isSafety: true,",
        "  finish: () => ({ verdict: history.operations.length > 0 ? 'violated' : 'holds', detail: `${history.operations.length} writes`, comparisons: 1 }),",
        '});',
      ].join('\n'),
    );
    writeFileSync(
      join(directory, 'work.mjs'),
      "export const workload = () => ({ name: 'idler', zone: 'zone-a', keys: [], program: () => { throw new Error('idle'); } });",
    );
    const text = run(
      'own.js',
      [
        "import { expectHolds, explore } from 'faultline';",
        "const found = await explore({ scenario: 'replication/link-cut', seeds: [3, 5], workers: 2,",
        "  checks: [new URL('./own.mjs', import.meta.url)], saveTo: 'kept' });",
        'let message = null;',
        'try { expectHolds(found); } catch (failure) { message = `${failure.name} ${failure.message}`; }',
        "const work = await explore({ scenario: 'replication/link-cut', seeds: 2, workers: 2, saveTo: 'kept', workloads: [new URL('./work.mjs', import.meta.url)] });",
        'const worked = work.failed.map(({ failures, replay }) => [...failures, replay]);',
        'console.log(JSON.stringify({ message, worked, notes: found.notes, failed: found.failed.map(({ seed }) => seed) }));',
      ].join('\n'),
    );
    const told = JSON.parse(text) as { message: string; worked: unknown; notes: string[]; failed: number[] };
    expect(told.worked).toEqual(
      [1, 2].map((seed) => [
        'Error: idle',
        `npx --no -- faultline replay kept/replication-link-cut-seed-${seed}.json --module work.mjs`,
      ]),
    );
    expect(told.failed).toEqual([3, 5]);
    expect(told.notes).toEqual([]);
    for (const part of [
      'FoundFailure',
      '2 of 2 runs',
      'seed 3',
      'nobody-ever-writes: violated',
      '\n  plan:',
      'npx --no -- faultline replay kept/replication-link-cut-seed-3.json --module own.mjs',
    ]) {
      expect(told.message).toContain(part);
    }
    const replayed = spawnSync(
      process.execPath,
      [
        'node_modules/faultline/bin/faultline',
        'replay',
        'kept/replication-link-cut-seed-3.json',
        '--module',
        'own.mjs',
        '--quiet',
      ],
      { cwd: directory, encoding: 'utf8' },
    );
    // The replay must fail with the same violation.
    expect(replayed.stdout + replayed.stderr).toContain('nobody-ever-writes');
    expect(replayed.status).toBe(1);
  });

  test('explore uses one thread for custom checks passed as functions, and rejects invalid options', () => {
    const text = run(
      'closures.js',
      [
        "import { explore } from 'faultline';",
        'let seen = 0;',
        "const check = () => ({ name: 'counts', isSafety: true, finish: () => { seen++; return { verdict: 'holds', detail: 'counted' }; } });",
        "const { notes, failed, never } = await explore({ scenario: 'replication/link-cut', seeds: 2, workers: 2, checks: [check] });",
        'const refused = await explore({ seeds: 1 }).catch((failure) => `${failure.name}: ${failure.message}`);',
        "const missing = await explore({ scenario: 'replication/link-cut', seeds: 2, checks: [new URL('./none.mjs', import.meta.url)] }).catch((failure) => failure.name);",
        'console.log(JSON.stringify({ seen, notes, failed: failed.length, marks: never.marks.length, refused, missing }));',
      ].join('\n'),
    );
    expect(JSON.parse(text)).toMatchObject({
      seen: 2,
      notes: [expect.stringContaining('one thread')],
      failed: 0,
      missing: 'ScenarioError',
      refused: 'ScenarioError: explore: specify exactly one of scenario and topology',
    });
  });

  test('faultline/arbitraries generates runnable scenarios with fast-check', () => {
    const text = run(
      'arbitraries.js',
      [
        "import * as fc from 'fast-check';",
        "import { scenarios } from 'faultline/arbitraries';",
        "import { runScenario } from 'faultline';",
        'let runs = 0;',
        'await fc.assert(fc.property(scenarios({ durationMs: 8000 }), fc.nat(1000), (scenario, seed) => {',
        '  runs++;',
        '  return runScenario({ ...scenario, settlingMs: 5000 }, seed).ledger.bugs === 0;',
        '}), { numRuns: 5, seed: 42 });',
        'console.log(runs);',
      ].join('\n'),
    );
    expect(Number(text)).toBe(5);
  });
});
