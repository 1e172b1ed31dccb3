/**
 * Names the namespaces and directory of a real run, so that a later process can identify their owner and clean them up.
 */
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The names of one run's resources: `fl-PID-ORDINAL-…`, where PID is the process that started the run. */
export interface RunNames {
  /** The run's ID, `fl-PID-ORDINAL`. It prefixes every namespace name, and is the name of the run's directory. */
  readonly id: string;
  /** The network namespace that holds the kernel's end of all VXLAN devices. */
  readonly tunnel: string;
  /** The network namespace that holds the switch and the clients. */
  readonly world: string;
  readonly directory: string;
}

const RUN_ID = /^fl-([1-9][0-9]*)-[0-9]+(?:-|$)/;

export const runNames = (pid: number, ordinal: number): RunNames => {
  const id = `fl-${pid}-${ordinal}`;
  return { id, tunnel: `${id}-t`, world: `${id}-w`, directory: join(tmpdir(), id) };
};

export const machineNamespace = ({ id }: Pick<RunNames, 'id'>, index: number): string => `${id}-m${index}`;

/** Returns the owner's PID from the name of a run's namespace or directory, or null if the name is not Faultline's. */
export const ownerOf = (name: string): number | null => {
  const match = RUN_ID.exec(name);
  return match === null ? null : Number(match[1]);
};

/** Whether a namespace or directory name belongs to the run `id`. */
export const belongsToRun = (id: string, name: string): boolean => name === id || name.startsWith(`${id}-`);
