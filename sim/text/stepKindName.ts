/**
 * The names of all kinds of plan step. Every table with a row per kind is typed by them, so after a name is added here,
 * the compiler lists the places that it needs.
 */

export type FaultName =
  | ('power' | 'kill' | 'pause' | 'slow' | 'clockJump' | 'drift')
  | ('partition' | 'clog' | 'jitter' | 'lossy' | 'bandwidth' | 'reset')
  | ('silentNames' | 'slowNames' | 'wrongName')
  | ('slowDisk' | 'stuckDisk' | 'fullDisk' | 'ioError' | 'lyingFsync' | 'tornWrites' | 'undoneRename' | 'bitRot')
  | ('recreate' | 'newAddress' | 'terminate');

export type ActionName =
  | ('boot' | 'start' | 'stop' | 'upgrade' | 'command' | 'promote' | 'follow' | 'point' | 'heal' | 'repair')
  | ('deletePod' | 'rollingUpdate' | 'drain' | 'scale')
  | ('moveSlots' | 'fixSlots' | 'addNode' | 'moveReplica' | 'removeNode');

export type StepKindName = FaultName | ActionName;

/** Evaluates to `Keys`, but compiles only if they include all of `_Needed`. For tables that also have other keys. */
export type Covering<Keys, _Needed extends Keys> = Keys;
