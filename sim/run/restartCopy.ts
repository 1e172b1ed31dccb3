/**
 * Starts a second instance of a server on a copy of its files, and reads the data that it loads. That instance runs
 * alone in a separate simulation, with the original server's clock, so it can neither resync nor affect the run.
 */
import { type Bytes, bytes, micros } from '../../engine/index.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { type AdminScript, adminProgram, sleepFor } from '../world/client/cluster/clusterAdmin.ts';
import { Machine } from '../world/machine/machine.ts';
import { serverProgram } from '../world/machine/serverProgram.ts';
import { SimProcess } from '../world/machine/simProcess.ts';
import { Network } from '../world/net/network.ts';
import { Kernel } from '../base/time/kernel.ts';
import { type ProcessSpec, passwordOf } from '../model/topology/topology.ts';
import type { AofCopy, Restarted } from '../verify/inspection/aofData.ts';
import { type Dataset, readDataset, readInfo } from '../verify/inspection/readDataset.ts';
import type { World } from './world.ts';

const STEP_MS = 20;
const RESTART_MS_MAX = 30_000;

/**
 * Directives that make the second instance load its AOF without delay, evict nothing and serve reads while isolated.
 */
const OVERRIDES: ProcessSpec['directives'] = [
  ['appendonly', 'yes'],
  ['key-load-delay', '0'],
  ['maxmemory', '0'],
  ['replica-serve-stale-data', 'yes'],
  ['cluster-allow-reads-when-down', 'yes'],
];
const CRASH = /is not true|^Guru Meditation|crashed by signal/;
const ABOUT_DATA = /\bAOF\b|\bRDB\b|append.only/i;

function* readWhenLoaded(endpoint: Bytes): AdminScript<Dataset | null> {
  for (let waitedMs = 0; waitedMs < RESTART_MS_MAX; waitedMs += STEP_MS) {
    yield* sleepFor(STEP_MS);
    if ((yield* readInfo(endpoint)).get('loading') === '0') return yield* readDataset(endpoint);
  }
  return null;
}

/**
 * Restarts a server on a copy of its AOF, and returns its data or the log line of its failure. Returns null if a start
 * script determines its configuration, or if reading fails for a reason other than the AOF.
 */
export const restartCopy = (world: World, { view, data, files }: AofCopy): Restarted | null => {
  const original = view.process;
  if (original.spec === null) return null;
  const { entrypoint, ...given } = { ...original.spec, ...original.revision };
  if (entrypoint?.script !== undefined) return null;
  const spec: ProcessSpec = { ...given, configFile: 'none', directives: [...given.directives, ...OVERRIDES] };
  const kernel = new Kernel(world.kernel.seed);
  const { name, zone, address } = original.machine;
  const clockOffsetMicros = data.clockMs * MICROS_PER_MS - kernel.startMicros;
  const machine = new Machine(kernel, new Network(kernel), { name, zone, address, clockOffsetMicros });
  const server: SimProcess = new SimProcess(machine, {
    name: original.name,
    program: serverProgram(spec, world.bugs, () => server, {
      isAdded: false,
      binaries: world.binaries,
      configured: () => spec,
      addressOf: () => null,
      routedEndpoints: (places) => places,
    }),
  });
  server.version = original.version;
  server.starts = original.starts;
  server.directory.copyFrom(files);
  const log: string[] = [];
  server.onLog = (message) => log.push(message);
  const read: { data?: Dataset | null } = {};
  const program = adminProgram({
    name: 'inspection',
    password: passwordOf(spec) ?? undefined,
    *script() {
      read.data = yield* readWhenLoaded(bytes(`${address}:${view.port}`));
      return 'read';
    },
    ended: () => undefined,
  });
  server.start();
  new SimProcess(machine, { name: `${original.name}/reader`, program }).start();
  while (read.data === undefined && server.state !== 'dead' && kernel.now < RESTART_MS_MAX * MICROS_PER_MS)
    kernel.runUntil(micros(kernel.now + STEP_MS * MICROS_PER_MS));
  const hasExited = server.lastEnd?.kind === 'exit';
  server.killWithChildren();
  if (!hasExited) return read.data ?? null;
  const line = log.find((one) => CRASH.test(one)) ?? log.findLast((one) => ABOUT_DATA.test(one));
  return line === undefined ? null : { line };
};
