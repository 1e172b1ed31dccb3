/** Reads the servers' replies and disk contents at one instant of a run, independently of the web UI's code. */
import { type Bytes, bytes } from '../../engine/index.ts';
import { partition } from '../../scenarios/authoring/plan.ts';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import { consoleProgram, newConsoleAnswers } from '../../sim/world/client/console.ts';
import { SimDirectory } from '../../sim/world/disk/simDirectory.ts';
import type { SimProcess } from '../../sim/world/machine/simProcess.ts';
import { SteppedRun, queryServer } from '../../sim/run/steppedRun.ts';
import type { ExpandedScenario } from '../../sim/model/scenario.ts';
import { passwordOf } from '../../sim/model/topology/topology.ts';

/** How long to wait for a reply. A paused or busy server does not reply in this time. */
export const REPLY_MICROS = 20_000;

const fieldsOf = (reply: unknown): Record<string, string> =>
  Object.fromEntries([...String(reply).matchAll(/^(\w+):(.*?)\r?$/gm)].map(([, name, value]) => [name, value]));

const bytesOf = (directory: SimDirectory, pattern: RegExp): number | null => {
  const files = directory.paths().flatMap((path) => (pattern.test(path) ? (directory.find(path) ?? []) : []));
  return files.length === 0 ? null : files.reduce((sum, { size }) => sum + size, 0);
};

/** Starts another server on a copy of the files, and returns its strings as `key = value`. */
export const keysOnDisk = (directory: SimDirectory, file: 'rdb' | 'aof'): string[] => {
  const topology = topologyOf('copy', [{ name: 'n', directives: [['appendonly', file === 'aof' ? 'yes' : 'no']] }]);
  const times = { durationMs: 5000, settlingMs: 1000 };
  const rest = {
    name: 'copy',
    teaches: '',
    workload: { clients: [], probes: [] },
    plan: [],
    expects: { verdicts: {} },
  };
  const visit = new SteppedRun({ ...rest, ...times, topology }, 1);
  visit.world.process('n')?.directory.copyFrom(directory);
  visit.advance(1e6);
  const keys = queryServer(visit.world, 'n', [['KEYS', '*']]).replies[0] as Bytes[];
  return keys
    .map((key) => `${key} = ${(queryServer(visit.world, 'n', [['GET', key]]).replies[0] as string).slice(0, 40)}`)
    .sort();
};

export interface ServerTruth {
  readonly name: string;
  readonly directory: SimDirectory;
  readonly rdbBytes: number | null;
  readonly aofBytes: number | null;
  /** The fields of INFO and CLUSTER INFO. Empty if the server does not reply. */
  readonly info: Record<string, string>;
  /** The lines of CLUSTER NODES. */
  readonly nodes: readonly { name: string; flags: string[]; busPort: number; epoch: number; slots: string[] }[];
}

/** Returns each server's state at the time `at`. All links are then cut, so that no message in transit changes it. */
export const truthAt = (scenario: ExpandedScenario, seed: number, at: number): ServerTruth[] => {
  const { topology, workload, plan } = scenario;
  const everyone = [...topology.machines, ...workload.clients, ...workload.probes, ...(workload.outside ?? [])];
  const cut = partition(
    { atMicros: at + 1 },
    everyone.map(({ name }) => [name]),
  );
  const visit = new SteppedRun({ ...scenario, plan: [...plan, cut] }, seed);
  const { world } = visit;
  visit.advance(at);
  const nameAt = (place: string) => world.observers.places.node(bytes(place))?.name ?? place;
  const asked = topology.processes.map((spec) => {
    const { directory: changing, machine } = world.process(spec.name) as SimProcess;
    const directory = new SimDirectory(spec.name);
    directory.copyFrom(changing);
    const answers = newConsoleAnswers();
    const commands = [['INFO'], ['CLUSTER', 'INFO'], ['CLUSTER', 'NODES']];
    const program = consoleProgram(
      { host: machine.address, port: spec.port },
      passwordOf(spec) ?? undefined,
      commands,
      answers,
    );
    const zone = topology.machines.find(({ name }) => name === spec.machine)?.zone ?? '';
    world.addClientProcess(world.freeName('console'), zone, program).start();
    const sizes = {
      rdbBytes: bytesOf(directory, /^dump\.rdb$/),
      aofBytes: bytesOf(directory, /\/appendonly\.aof\.\d/),
    };
    return { name: spec.name, directory, ...sizes, answers };
  });
  visit.advance(at + REPLY_MICROS);
  return asked.map(
    ({
      answers: {
        replies: [info, cluster, nodes],
      },
      ...server
    }) => ({
      ...server,
      info: nodes === undefined ? {} : { ...fieldsOf(info), ...fieldsOf(cluster) },
      nodes: (typeof nodes === 'string' ? nodes.trim().split('\n') : []).map((line) => {
        const [, address = '', flags = '', , , , epoch, , ...slots] = line.split(' ');
        const [place = '', bus = ''] = address.split('@');
        const name = flags.includes('myself') ? server.name : nameAt(place);
        return { name, flags: flags.split(','), busPort: parseInt(bus), epoch: Number(epoch), slots };
      }),
    }),
  );
};
