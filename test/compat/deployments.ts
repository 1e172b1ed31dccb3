/** Summarises the imported deployment files of the compatibility corpus: each process, its location and directives. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readerBeside } from '../../scenarios/node/io/files.ts';
import { type ClusterSetup, type ProcessSpec, importDeployment } from '../../sim/index.ts';

export interface DeploymentSummary {
  readonly processes: readonly (Pick<ProcessSpec, 'name' | 'kind' | 'machine' | 'port' | 'restart'> & {
    readonly zone: string;
    /** The configuration directives, each as one line of text. */
    readonly directives: readonly string[];
  })[];
  readonly cluster: ClusterSetup | null;
}

/** The groups of files that each form one deployment, relative to a generation's folder. */
const TOGETHER: readonly (readonly string[])[] = [
  ['deployments/shop.compose.yaml'],
  ['deployments/shop.values.yaml'],
  ['deployments/alone.conf'],
  ['deployments/primary.conf', 'deployments/replica.conf', 'deployments/sentinel.conf'],
  ['data/nodes.conf'],
  ['deployments/mixed.compose.yaml'],
  ['deployments/store.manifests.yaml'],
];

const presentIn = (directory: string): typeof TOGETHER =>
  TOGETHER.filter((paths) => paths.every((path) => existsSync(join(directory, path))));

/** Imports the deployments in `directory`. Returns their summaries, keyed by their file names. */
export const summarizeDeployments = (directory: string): Readonly<Record<string, DeploymentSummary>> =>
  Object.fromEntries(
    presentIn(directory).map((paths) => {
      const files = paths.map((path) => ({
        file: path.slice(path.indexOf('/') + 1),
        text: readFileSync(join(directory, path), 'utf8'),
      }));
      const {
        processes,
        machines,
        cluster = null,
      } = importDeployment(files, readerBeside(join(directory, paths[0] ?? '', '..')));
      return [
        paths.join(' '),
        {
          cluster,
          processes: processes.map(({ name, kind, machine, port, restart, directives }) => ({
            name,
            kind,
            machine,
            zone: machines.find((one) => one.name === machine)?.zone ?? '',
            port,
            restart,
            directives: directives.map((words) => words.join(' ')),
          })),
        },
      ];
    }),
  );
