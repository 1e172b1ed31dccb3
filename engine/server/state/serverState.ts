/** State that the parts of a data node share. */
import type { Bytes } from '../../core/bytes.ts';
import type { SnapshotSaver } from '../../persistence/snapshotSaver.ts';
import type { ReplicationHistory } from '../../replication/history.ts';
import { ProcessState } from './processState.ts';

export class ServerState extends ProcessState {
  readonly history: ReplicationHistory;
  readonly saver: SnapshotSaver;
  loading = false;
  /** Whether the old dataset is still served while `loading`. The new one replaces it when loading ends. */
  asyncLoading = false;
  /** Whether the active expiry cycle runs. Set by DEBUG SET-ACTIVE-EXPIRE. */
  activeExpiry = true;
  /** Whether DEBUG PAUSE-CRON has paused the cron. */
  isCronPaused = false;
  /** The delay before each AOF write. Set by DEBUG AOF-FLUSH-SLEEP. */
  aofFlushSleepMicros = 0;
  /** Whether scripts may run `noscript` commands. Set by DEBUG SET-DISABLE-DENY-SCRIPTS. */
  scriptsMayRunAll = false;
  loadingStartedMs = 0;
  /** Whether a shutdown was requested. */
  exiting = false;

  constructor(runId: Bytes, history: ReplicationHistory, saver: SnapshotSaver, startedMs: number, configFile: Bytes) {
    super(runId, startedMs, configFile);
    this.history = history;
    this.saver = saver;
  }

  dirty(changes: number): void {
    this.saver.stats.dirty += changes;
  }
}
