/**
 * SAVE, BGSAVE, BGREWRITEAOF, LASTSAVE, FLUSHALL, SHUTDOWN. Source: rdb.c, aof.c and db.c of Redis 7.0, for behaviour.
 */
import type { Host } from '../../host.ts';
import { type Bytes, lower } from '../../core/bytes.ts';
import { type Call, type CommandRow, NO_KEYS } from '../../commands/command.ts';
import { flush } from '../../commands/keys/keys.ts';
import { fileProblem } from '../../persistence/aofLoader.ts';
import type { SnapshotSaver } from '../../persistence/snapshotSaver.ts';
import { type ErrorReply, NO_REPLY, OK, type Reply, SYNTAX_ERROR, Status, error } from '../../protocol/reply.ts';
import type { Persistence } from './persistence.ts';
import type { Shutdown } from '../shutdown.ts';
import { shutdownOptions } from './shutdownOptions.ts';

export interface PersistenceCommandDependencies {
  readonly host: Host;
  readonly saver: SnapshotSaver;
  readonly persistence: Persistence;
  readonly shutdown: Shutdown;
  readonly isCluster: boolean;
  /** Whether EXEC is running the commands of a transaction. */
  isInTransaction(): boolean;
  /** Returns the BUSY error while a slow script is running, or else null. */
  busyReply(): ErrorReply | null;
}

const SAVE_RUNS = error('ERR Background save already in progress');
const isRdb = (saver: SnapshotSaver): boolean => saver.activeKind === 'disk' || saver.activeKind === 'socket';

const save = ({ host, saver }: PersistenceCommandDependencies): Reply => {
  if (isRdb(saver)) return SAVE_RUNS;
  saver.stats.saves++;
  saver.spend('save');
  try {
    saver.saveNow();
    return OK;
  } catch (failure) {
    host.log('warning', `Error saving DB on disk: ${fileProblem(failure)}`);
    return error('ERR');
  }
};

const bgsave = (deps: PersistenceCommandDependencies, argv: readonly Bytes[]): Reply => {
  const { saver, persistence } = deps;
  const isScheduled = argv.length === 2 && lower(argv[1] as Bytes) === 'schedule';
  if (argv.length > 1 && !isScheduled) return SYNTAX_ERROR;
  if (isRdb(saver)) return SAVE_RUNS;
  const inTransaction = deps.isInTransaction();
  if (saver.activeKind !== null || inTransaction) {
    if (!isScheduled && !inTransaction) {
      return error(
        "ERR Another child process is active (AOF?): can't BGSAVE right now. Use BGSAVE SCHEDULE in order to " +
          'schedule a BGSAVE whenever possible.',
      );
    }
    persistence.isSaveScheduled = true;
    return new Status('Background saving scheduled');
  }
  saver.saveToFile(() => {});
  return new Status('Background saving started');
};

/** Handles FLUSHALL, which also saves an empty snapshot if there are save points. */
const flushall = ({ persistence }: PersistenceCommandDependencies, call: Call, argv: readonly Bytes[]): Reply => {
  const removed = flush(call, argv, -1);
  if (typeof removed !== 'number') return removed;
  if (!persistence.saveEmptied()) call.changed(removed);
  return OK;
};

const bgrewriteaof = (deps: PersistenceCommandDependencies): Reply => {
  const {
    saver,
    persistence: { aof },
  } = deps;
  if (saver.activeKind === 'rewrite') return error('ERR Background append only file rewriting already in progress');
  if (saver.activeKind !== null || deps.isInTransaction()) {
    aof.isRewriteScheduled = true;
    // A manually requested rewrite skips the back-off that follows failed rewrites.
    aof.limit.failures = 0;
    return new Status('Background append only file rewriting scheduled');
  }
  if (aof.rewrite()) return new Status('Background append only file rewriting started');
  return error("ERR Can't execute an AOF background rewriting. Please check the server logs for more information.");
};

const shutdown = (deps: PersistenceCommandDependencies, call: Call, argv: readonly Bytes[]): Reply => {
  const words = argv.slice(1).map((word) => lower(word) as string);
  const has = (word: string): boolean => words.includes(word);
  const later = call.keyspace.version.behaviour.failsOverAtShutdown ? ['safe', 'failover'] : [];
  const isKnown = words.every((word) => ['save', 'nosave', 'now', 'force', 'abort', ...later].includes(word));
  if (!isKnown || (has('save') && has('nosave')) || (has('abort') && words.some((word) => word !== 'abort'))) {
    return SYNTAX_ERROR;
  }
  const { waitsAtShutdown } = call.keyspace.version.behaviour;
  if (!waitsAtShutdown && (words.length > 1 || has('now') || has('force') || has('abort'))) return SYNTAX_ERROR;
  if (has('failover') && !deps.isCluster) return error('ERR SHUTDOWN FAILOVER is only supported in cluster mode.');
  if (has('abort')) return deps.shutdown.abort() ? OK : error('ERR No shutdown in progress.');
  if (waitsAtShutdown && !has('now') && call.denyBlocking) {
    return error("ERR SHUTDOWN without NOW or ABORT isn't allowed for DENY BLOCKING client");
  }
  const busy = deps.busyReply();
  // Saving is not possible in the middle of a slow script.
  if (busy !== null && !has('nosave')) return busy;
  deps.shutdown.request({ ...shutdownOptions(words), isNow: has('now') || busy !== null }, call.client);
  return NO_REPLY;
};

export const persistenceCommands = (deps: PersistenceCommandDependencies): readonly CommandRow[] => [
  {
    name: 'save',
    arity: 1,
    flags: ['admin', 'noscript', 'no_async_loading', 'no_multi'],
    keys: NO_KEYS,
    since: '1.0.0',
    handler: () => save(deps),
  },
  {
    name: 'bgsave',
    arity: -1,
    flags: ['admin', 'noscript', 'no_async_loading'],
    keys: NO_KEYS,
    since: '1.0.0',
    handler: (_call, argv) => bgsave(deps, argv),
  },
  {
    name: 'bgrewriteaof',
    arity: 1,
    flags: ['admin', 'noscript', 'no_async_loading'],
    keys: NO_KEYS,
    since: '1.0.0',
    handler: () => bgrewriteaof(deps),
  },
  {
    name: 'lastsave',
    arity: 1,
    flags: ['loading', 'stale', 'fast'],
    keys: NO_KEYS,
    since: '1.0.0',
    handler: () => deps.saver.stats.lastSaveUnixSeconds,
  },
  {
    name: 'flushall',
    arity: -1,
    flags: ['write'],
    keys: NO_KEYS,
    since: '1.0.0',
    handler: (call, argv) => flushall(deps, call, argv),
  },
  {
    name: 'shutdown',
    arity: -1,
    flags: ['admin', 'noscript', 'loading', 'stale', 'no_multi', 'allow_busy'],
    keys: NO_KEYS,
    since: '1.0.0',
    handler: (call, argv) => shutdown(deps, call, argv),
  },
];
