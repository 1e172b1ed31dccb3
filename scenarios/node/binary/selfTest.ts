/**
 * Tests a server binary before use. Two runs with the same seed must be identical, and Faultline must be able to track
 * the server's writes and replication offsets.
 */
import { parseLogLine } from '../../../engine/core/logLine.ts';
import { ConfigError, said, type VersionName } from '../../../engine/index.ts';
import { runScenario } from '../../../sim/run/run.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { topologyOf } from '../../authoring/topologies.ts';
import { type Binaries, readBinaries, type ServerFile } from './binaries.ts';
import { versionNameOf } from './binaryVersions.ts';
import { realServers, softwareIn } from './realServers.ts';

const SCENARIO: ResolvedScenario = {
  name: 'self-test',
  teaches: '',
  topology: topologyOf('self-test', [
    { name: 'primary', directives: [['repl-diskless-sync-delay', '0']] },
    { name: 'replica', follows: 'primary' },
  ]),
  workload: {
    clients: [
      {
        name: 'writer',
        zone: 'zone-a',
        kind: 'setAdd',
        operationsPerSecond: 20,
        timeoutMs: 500,
        server: 'primary:6379',
      },
    ],
    probes: [],
  },
  plan: [],
  durationMs: 2000,
  settlingMs: 1000,
  expects: { verdicts: { 'clients-served': 'holds', 'model-agrees': 'holds', convergence: 'holds' } },
};

/** The versions of the binaries that passed the self-test, keyed by the hashes of the server and its modules. */
const passed: Map<string, VersionName> = new Map();

const test = (server: ServerFile, modules: Binaries['modules']): VersionName => {
  const options = { realServers: realServers({ servers: [{ ...server, name: '' }], modules }) };
  const lines: string[] = [];
  const first = runScenario(SCENARIO, 1, { ...options, onServerLine: (_, line) => lines.push(line) });
  const [software] = lines.flatMap((line) => softwareIn(parseLogLine(line).message) ?? []);
  if (software === undefined || !lines.some((line) => /Ready to accept connections/.test(line)))
    throw new ConfigError(said`--binary: ${server.path} does not start as a server: ${lines.slice(-2).join(' ')}`);
  if (runScenario(SCENARIO, 1, options).traceHash !== first.traceHash)
    throw new ConfigError(said`--binary: ${server.path} is not deterministic here: two runs of one seed differ`);
  if (!first.ok)
    throw new ConfigError(
      said`--binary: the replication state of ${server.path} cannot be followed: ${first.failures[0] ?? ''}`,
    );
  return versionNameOf(software);
};

/** Reads the binaries and runs the self-test on each. Throws `ConfigError` with the reason if one cannot be used. */
export const testedBinaries = (words: readonly string[], moduleWords: readonly string[]): Binaries => {
  const { servers, modules } = readBinaries(words, moduleWords);
  const tested = servers.map((server) => {
    const key = [server, ...modules].map(({ sha256 }) => sha256).join();
    const version = passed.get(key) ?? test(server, modules);
    passed.set(key, version);
    return { ...server, version };
  });
  return { servers: tested, modules };
};
