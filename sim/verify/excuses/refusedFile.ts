/** Why a server does not start with the files that it has: it would have to be helped. */
import { bytes, readsSnapshot } from '../../../engine/index.ts';
import { type Phrase, phrase } from '../../text/phrase.ts';
import { type Topology, directiveOf } from '../../topology/topology.ts';
import type { NodeView } from '../views/nodeView.ts';
import { versionOf } from './versionExcuse.ts';

const SNAPSHOT_FILE = 'dump.rdb';
/** `REDIS0011`, or `VALKEY080`. */
const SIGNATURE_LENGTH = 9;

/** Null: nothing is wrong with them, as far as that can be seen. */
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
