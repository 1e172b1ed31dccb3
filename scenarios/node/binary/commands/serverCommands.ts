/** Asks binaries for their write commands, in a short simulated run. */
import { runScenario } from '../../../../sim/run/run.ts';
import type { ResolvedScenario, ServerCommand } from '../../../../sim/model/scenario.ts';
import { at, command } from '../../../authoring/plan.ts';
import { topologyOf } from '../../../authoring/topologies.ts';
import type { Binaries, ServerFile } from '../binaries.ts';
import { realServers } from '../realServers.ts';
import { readWriteCommands } from './commandDocs.ts';
import { deriveCommand } from './deriveCommands.ts';

const SCENARIO: ResolvedScenario = {
  name: 'commands',
  teaches: '',
  topology: topologyOf('commands', [{ name: 'n1' }]),
  workload: { clients: [], probes: [] },
  plan: [command(at(200), 'n1', 'COMMAND'), command(at(200), 'n1', 'COMMAND', 'DOCS')],
  durationMs: 1000,
  settlingMs: 0,
  expects: { verdicts: {} },
};

/** A cache of each binary's commands, keyed by the hashes of the server and its modules. */
const known: Map<string, readonly ServerCommand[]> = new Map();

const commandsOf = (server: ServerFile, modules: Binaries['modules']): readonly ServerCommand[] => {
  const key = [server, ...modules].map(({ sha256 }) => sha256).join();
  if (!known.has(key)) {
    const options = { realServers: realServers({ servers: [{ ...server, name: '' }], modules }) };
    const [commands, docs] = runScenario(SCENARIO, 1, options).strikes;
    const all = readWriteCommands(commands?.reply, docs?.reply).map(deriveCommand);
    const builtIn = new Set((modules.length === 0 ? all : commandsOf(server, [])).map(({ name }) => name));
    known.set(
      key,
      all.map((one) => (builtIn.has(one.name) ? one : { ...one, isPreferred: true })),
    );
  }
  return known.get(key) ?? [];
};

/**
 * Returns the write commands that all the binaries support, each with the command templates (`forms`) that they have in
 * common. Returns none if any binary lacks COMMAND DOCS.
 */
export const serverCommandsOf = ({ servers, modules }: Binaries): readonly ServerCommand[] =>
  servers
    .map((server) => commandsOf(server, modules))
    .reduce((common, next) =>
      common.flatMap((one) => {
        const other = next.find(({ name }) => name === one.name);
        return other === undefined ? [] : { ...one, forms: one.forms.filter((form) => other.forms.includes(form)) };
      }),
    );
