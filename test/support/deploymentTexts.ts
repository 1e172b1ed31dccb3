/** Imports deployments from in-memory file contents, keyed by file name. */
import { ScenarioError } from '../../engine/core/errors.ts';
import { type DeploymentChoice, importDeployment } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import type { ProcessSpec, Topology } from '../../sim/model/topology/topology.ts';

export type Texts = Readonly<Record<string, string>>;

/** Imports a deployment. `given` has the files named on the command line, and `others` the files they may refer to. */
export const loadTexts = (given: Texts, others: Texts = {}, choice: DeploymentChoice = {}): Topology =>
  importDeployment(
    Object.entries(given).map(([file, text]) => ({ file, text })),
    (file) => {
      const text = others[file] ?? given[file];
      if (text === undefined) throw new ScenarioError(`${file}: file not found`);
      return text;
    },
    [],
    choice,
  );

/** Returns the machines, cluster and processes of a topology, without the processes' source locations. */
export const withoutOrigins = ({ machines, processes, cluster }: Topology): unknown => ({
  machines,
  cluster,
  processes: processes.map(({ origin: _origin, ...process }) => process),
});

export const processNamed = ({ processes }: Topology, name: string): ProcessSpec => {
  const found = processes.find((process) => process.name === name);
  if (found === undefined) throw new Error(`no process ${name} among ${processes.map((one) => one.name).join(', ')}`);
  return found;
};

/** The directives of a process, one line each. */
export const linesOf = (topology: Topology, name: string): readonly string[] =>
  processNamed(topology, name).directives.map((words) => words.join(' '));
