/** Turns an instrumentation event into a trace record, and selects which of its values enter the trace hash. */
import { hashText } from '../../../engine/core/hash.ts';
import type {
  EvictedNote,
  LoggedNote,
  MovedNote,
  Note,
  RedirectNote,
  SlotsNote,
  StepNote,
} from '../../../engine/core/notes.ts';
import type { CauseId } from '../../../engine/core/units.ts';
import type { Kernel } from '../../base/time/kernel.ts';
import { KIND } from '../../base/time/kinds.ts';

/** The precomputed hashes of the AOF states in `logged` events, which are very frequent. */
const LOGGED_HASH: Readonly<Record<LoggedNote['state'], number>> = Object.freeze({
  written: hashText('written'),
  synced: hashText('synced'),
  failed: hashText('failed'),
  stopped: hashText('stopped'),
});

/**
 * Records an instrumentation event, and returns the record's ID. The causing events in `because` are listed in the
 * record, but do not enter the trace hash. Offsets and digests enter it in full, as do the texts of rare events.
 */
export const observeNote = (kernel: Kernel, node: number, note: Note, because: readonly CauseId[]): CauseId => {
  let a = 0;
  let b = 0;
  switch (note.kind) {
    case 'stream':
    case 'history':
      a = note.offset;
      b = note.digestLo ^ note.digestHi;
      break;
    case 'write':
    case 'saved':
      a = note.offset;
      break;
    case 'logged':
      a = note.offset;
      b = note.state === 'written' ? LOGGED_HASH.written : LOGGED_HASH[note.state];
      break;
    case 'replica':
      a = note.offset;
      b = hashText(note.event);
      break;
    case 'role':
    case 'belief':
      b = hashText(note.primary ?? '');
      break;
    case 'sync':
      b = hashText(note.state);
      break;
    case 'mark':
      b = hashText(note.name);
      break;
    case 'sentinel':
      a = hashText(note.event);
      b = hashText(note.detail);
      break;
    case 'vote':
      a = note.epoch;
      b = hashText(note.candidate);
      break;
    case 'leader':
      a = note.epoch;
      b = note.votes;
      break;
    case 'odown':
      a = note.agreeing;
      b = note.quorum;
      break;
    case 'epoch':
      a = note.current;
      b = note.config;
      break;
    case 'selected':
      a = note.replOffset;
      b = hashText(note.replica);
      break;
    case 'slots':
    case 'moved':
    case 'evicted':
    case 'step':
    case 'redirect':
      [a, b] = integersOf(note);
      break;
    case 'cluster':
      a = hashText(note.event);
      b = hashText(note.node);
      break;
    default:
      b = hashText((note as { readonly kind: string }).kind);
  }
  return kernel.observe(
    KIND.note,
    node,
    a,
    b,
    !kernel.tracing ? null : because.length === 0 ? { note } : { note, because },
  );
};

/** Returns the two integers to hash for events about slots, moved or evicted keys, migration steps and redirects. */
const integersOf = (note: SlotsNote | MovedNote | EvictedNote | StepNote | RedirectNote): readonly [number, number] => {
  switch (note.kind) {
    case 'slots':
      return [note.configEpoch, hashText(`${note.owner ?? ''} ${note.slots.length} ${note.slots[0] ?? ''}`)];
    case 'moved':
      return [note.offset, hashText(`${note.stage} ${note.keys.length} ${note.keys[0] ?? ''}`)];
    case 'evicted':
      return [note.offset, hashText(note.key)];
    case 'step':
      return [note.number, hashText(`${note.step} ${note.slot ?? ''}`)];
    case 'redirect':
      return [note.slot, note.hops];
  }
};
