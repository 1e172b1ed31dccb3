/**
 * Runs an application as an ordinary process against real Redis, in both network modes. Checks its output and the
 * effects of injected faults.
 */
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { RealReport } from '../../scenarios/node/real/realReport.ts';
import { at, kill, pause } from '../../scenarios/authoring/plan.ts';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import type { Scenario } from '../../sim/model/scenario.ts';
import { COMMAND, faultline } from '../support/programs.ts';
import { requireRedis } from '../support/requireRedis.ts';

const APP = join(import.meta.dirname, '../support/apps/counting.ts');
const scenario: Scenario = {
  name: 'real/app',
  teaches: 'An application is killed, and then stands still.',
  topology: topologyOf('one server', [{ name: 'redis' }]),
  workload: { clients: [], probes: [{ name: 'P1', zone: 'zone-a', server: 'redis:6379' }] },
  plan: [kill(at(2500), 'counting'), pause(at(5000), 'counting', 2000)],
  durationMs: 9000,
  settlingMs: 500,
  expects: { verdicts: {} },
};
const directory = mkdtempSync(join(tmpdir(), 'real-apps-test-'));
const file = join(directory, 'app.json');
writeFileSync(file, JSON.stringify(scenario));
afterAll(() => rmSync(directory, { recursive: true }));

const run = (network: string): Promise<RealReport> =>
  new Promise((resolve, reject) => {
    const words = [
      COMMAND,
      'run',
      file,
      '--world',
      'real',
      '--network',
      network,
      '--app',
      APP,
      '--env',
      'COLOUR=red',
      '--json',
    ];
    const child = spawn(process.execPath, words, { stdio: ['ignore', 'pipe', 'inherit'] });
    let output = '';
    child.stdout.on('data', (chunk: Buffer) => {
      output += chunk.toString();
    });
    child.on('close', () =>
      output === '' ? reject(new Error('no report')) : resolve(JSON.parse(output) as RealReport),
    );
  });

/** The network modes to test. Namespaces need root with permission to create them. */
const networks =
  process.getuid?.() === 0 && spawnSync('unshare', ['--net', 'true']).status === 0
    ? ['proxies', 'namespaces']
    : ['proxies'];

requireRedis(() =>
  describe.concurrent('an application on real Redis', () => {
    it.each(networks)(
      'a real application restarts after a kill and resumes after a pause, with --network %s',
      { tags: 'nightly' },
      async (network) => {
        const { applications: [app] = [], notDone } = await run(network);
        expect(notDone).toEqual([]);
        expect(app).toMatchObject({ name: 'counting', starts: 2, linesLeftOut: 0 });
        const lines = app?.output ?? [];
        expect(lines.map(({ text }) => text)).toEqual(lines.map((_, index) => `${index + 1} from red`));
        const pauses = lines.map(({ atMs }, index) => atMs - (lines[index - 1]?.atMs ?? atMs));
        expect(Math.max(...pauses)).toBeGreaterThan(1900);
        expect(lines.at(-1)?.atMs).toBeGreaterThan(8000);
      },
    );

    it('--mocks is rejected with --world real', () => {
      expect(faultline('run', file, '--world', 'real', '--app', APP, '--mocks', APP)).toMatchObject({
        status: 2,
        errors: 'faultline: --mocks: supported only in the simulation; a real process uses the real modules\n',
      });
    });
  }),
);
