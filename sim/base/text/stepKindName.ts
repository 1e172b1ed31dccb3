/**
 * The names of all kinds of plan step: faults and operator actions. Every table that has a row per kind uses these
 * names as its key type. If you add a name here, the compiler reports each table that lacks it.
 */

export type FaultName =
  | ('power' | 'kill' | 'pause' | 'slow' | 'clockJump' | 'drift')
  | ('partition' | 'clog' | 'jitter' | 'lossy' | 'bandwidth' | 'reset' | 'atCommand')
  | ('silentNames' | 'slowNames' | 'wrongName')
  | ('slowDisk' | 'stuckDisk' | 'fullDisk' | 'ioError' | 'lyingFsync' | 'tornWrites' | 'undoneRename' | 'bitRot')
  | ('recreate' | 'newAddress' | 'terminate');

export type ActionName =
  | ('boot' | 'start' | 'stop' | 'upgrade' | 'command' | 'promote' | 'follow' | 'point' | 'heal' | 'repair')
  | ('deletePod' | 'rollingUpdate' | 'drain' | 'scale')
  | ('moveSlots' | 'fixSlots' | 'addNode' | 'moveReplica' | 'removeNode');

/** What the step `atCommand` can do to a command. */
export type CommandFault =
  | 'requestLost'
  | 'replyLost'
  | 'delayed'
  | 'paused'
  | 'killed'
  | 'killedBefore'
  | 'primaryLost'
  | 'full';

export type StepKindName = FaultName | ActionName;

/**
 * Evaluates to `Keys`, but compiles only if `Keys` includes every member of `_Needed`. Use it to check that a table has
 * all required keys when it may also have others.
 */
export type Covering<Keys, _Needed extends Keys> = Keys;
