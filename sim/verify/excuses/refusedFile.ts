/** Determines why a server cannot start with its current files without manual recovery. */
import { bytes, readsSnapshot } from '../../../engine/index.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { type Topology, directiveOf } from '../../model/topology/topology.ts';
import type { NodeView } from '../views/nodeView.ts';
import { versionOf } from './versionExcuse.ts';

const SNAPSHOT_FILE = 'dump.rdb';
/** The length of an RDB file's signature, such as `REDIS0011` or `VALKEY080`. */
const SIGNATURE_LENGTH = 9;

/** Returns why the server rejects its files, or null if no problem is visible. */
export const refusedFile = (topology: Topology, view: NodeView): Phrase | null => {
  if (view.hasRefusedFile) return phrase('dead.truncated');
  const { process } = view;
  const spec = topology.processes.find(({ name }) => name === process.name);
  if (spec === undefined || process.startsWithAof === true) return null;
  const version = versionOf({ topology }, view);
  const file = process.directory.find(bytes(directiveOf(spec, 'dbfilename')?.[0] ?? SNAPSHOT_FILE));
  return file === null || file.size < SIGNATURE_LENGTH || readsSnapshot(version, file.read(0, SIGNATURE_LENGTH))
    ? null
    : phrase('dead.newerSnapshot', { version });
};
