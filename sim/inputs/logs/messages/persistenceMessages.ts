/**
 * Explanations of log messages about snapshots and the AOF. Each comment names the C function that logs the message.
 */
import { said } from '../../../../engine/core/said.ts';
import type { MessageExplanation, MessageRow } from './messageRow.ts';

/**
 * Describes the effect of a failed background save (see writeCommandsDeniedByDiskError in Redis). A failed SAVE or
 * diskless sync does not have this effect.
 */
const MISCONF = said`By default, a failed background save to disk makes writes fail with MISCONF until a save succeeds.`;
const AOF_GROWS = said`An existing AOF stays valid, but does not shrink until a rewrite succeeds.`;

const DISK_TROUBLE = said`The disk is full, a quota is used up, or the storage has failed.`;
const NOT_WRITABLE = said`The directory or its files belong to another user, the volume is read-only, or dir points to the wrong place.`;
const CHILD_FAILED = said`The disk is full or not writable, or the child process crashed or was stopped.`;
const OOM_KILLER = said`The OOM killer of Linux ended it. While the child runs, each changed memory page is copied, which can double the memory in use.`;
const NEWER_WRITER = said`A newer version or another product wrote the snapshot. The formats of Redis and Valkey differ from Redis 7.4 on.`;
const CUT_WRITE = said`A power loss, a kill or a full disk interrupted a write, or the file was copied while it was being written.`;

const CHECK_OOM = said`Look for the kill in dmesg on the host. Give the host or the container more memory, or store less data.`;
const READ_CHILD = said`Look for the reason in the preceding lines of the child process, which have a C after the process ID. Check the free disk space, permissions and memory.`;
const CHECK_SNAPSHOT = said`Keep the file, run redis-check-rdb on it, and look for the newest intact copy in a replica or a backup. A primary that starts with older data, or none, overwrites that of its replicas.`;
const REPAIR_AOF = said`Look for an intact replica first, because this server would overwrite its data when it starts. If there is none, copy all files of the AOF, and then run redis-check-aof --fix on its manifest (before Redis 7, on the file). That discards every write from the unreadable command on, and says how many bytes before it asks.`;
const RETURN_TO_WRITER = said`Return to the product and version that wrote the data file. To start without the data instead, move the snapshot and the whole AOF directory away; a primary that starts empty also empties its replicas.`;

const forkFailureAdvice = (error: string): Omit<MessageExplanation, 'meaning'> =>
  /memory/.test(error)
    ? {
        causes: said`Linux refuses to reserve memory for a copy of the process, because vm.overcommit_memory is not 1.`,
        next: said`Set vm.overcommit_memory to 1 on the server's host, or give it more memory.`,
      }
    : {
        causes: said`The user or the container has reached its limit on processes.`,
        next: said`Check ulimit -u, TasksMax in systemd, and pids.max of the container.`,
      };

const CRASH_SIGNALS: Readonly<Record<string, string>> = {
  4: 'SIGILL',
  6: 'SIGABRT',
  7: 'SIGBUS',
  8: 'SIGFPE',
  11: 'SIGSEGV',
};

export const PERSISTENCE_MESSAGES: readonly MessageRow[] = [
  // Redis logs this message in rdbSaveBackground and rdbSaveToSlavesSockets.
  {
    id: 'save-fork-failed',
    names: ['saveFailed'],
    words: /^Can't save in background: fork: (.*)/,
    weight: 'problem',
    example: "Can't save in background: fork: Cannot allocate memory",
    explain: (_, error) => ({
      meaning: said`This server could not start the child process for a snapshot or a full sync. ${MISCONF}`,
      ...forkFailureAdvice(error),
    }),
  },
  // Redis logs this message in rdbSaveInternal and rdbSave.
  {
    id: 'save-in-system-directory',
    names: ['saveError'],
    words:
      /^(?:Failed opening|Error moving) [^(]*\(in server root dir (\/etc|\/etc\/cron\S*|\/var\/spool\/cron\S*|\S*\/\.ssh)\)/,
    weight: 'problem',
    example: 'Failed opening the RDB file root (in server root dir /etc/cron.d) for saving: Permission denied',
    explain: (_, directory) => ({
      meaning: said`This server tried to save a snapshot in ${directory}, which is a place for system settings, cron jobs or SSH keys.`,
      causes: said`An attacker reached the port, and changed dir with CONFIG SET to take over the host. Such attacks often delete all keys too.`,
      next: said`Do not make ${directory} writable. If you did not choose it, close the port, set a password, and inspect the host. Copy the snapshot in the former directory, since the next save there replaces it.`,
    }),
  },
  // Redis logs this message in rdbSaveInternal.
  {
    id: 'save-not-permitted',
    names: ['saveError'],
    words:
      /^Failed opening [^(]*\(in server root dir (.*)\) for saving: (?:Permission denied|Read-only file system|Operation not permitted)/,
    weight: 'problem',
    example: 'Failed opening the temp RDB file temp-90.rdb (in server root dir /data) for saving: Permission denied',
    explain: (_, directory) => ({
      meaning: said`This server is not allowed to create a snapshot in ${directory}. ${MISCONF}`,
      causes: NOT_WRITABLE,
      next: said`If ${directory} is the intended data directory, make it writable for the server's user, and send BGSAVE. Otherwise, find out who changed dir.`,
    }),
  },
  // Redis logs this message in rdbSaveInternal and rdbSave.
  {
    id: 'save-disk-full',
    names: ['saveError'],
    words: /: (?:No space left on device|(?:Dis[ck] q|Q)uota exceeded)/,
    weight: 'problem',
    example: 'Write error saving DB on disk: No space left on device',
    explain: () => ({
      meaning: said`This server had no disk space for a snapshot. ${MISCONF}`,
      causes: said`The volume cannot hold the old and the new snapshot together, or logs and leftover temp-*.rdb files have filled it.`,
      next: said`Check the data directory with df -h and df -i, free some space, and send BGSAVE. A restart before that loses the writes that are not on disk.`,
    }),
  },
  // Redis logs this message in rdbSave.
  {
    id: 'save-rename-failed',
    names: ['saveError'],
    words: /^Error moving temp DB file \S+ on the final destination (\S+)/,
    weight: 'problem',
    example:
      'Error moving temp DB file temp-90.rdb on the final destination dump.rdb (in server root dir /data): Device or resource busy',
    explain: (_, file) => ({
      meaning: said`This server wrote a snapshot, but could not rename it to ${file}. ${MISCONF}`,
      causes: said`The file is mounted into the container separately, is a directory, or belongs to another user.`,
      next: said`Check ${file} with ls -ld, and mount the data directory instead of the file. Before a restart, copy the data out with redis-cli --rdb and repl-diskless-sync yes.`,
    }),
  },
  // Redis logs this message in rdbSaveInternal.
  {
    id: 'save-file-error',
    names: ['saveError'],
    weight: 'problem',
    example:
      'Failed opening the temp RDB file temp-90.rdb (in server root dir unknown) for saving: No such file or directory',
    explain: () => ({
      meaning: said`This server could not create or write a snapshot file. ${MISCONF}`,
      causes: said`The data directory was deleted or unmounted while the server ran, or the storage has failed.`,
      next: said`Check the directory that CONFIG GET dir names, and dmesg. Before a restart, copy the data out with redis-cli --rdb and repl-diskless-sync yes.`,
    }),
  },
  // Redis logs this message in backgroundSaveDoneHandlerDisk.
  {
    id: 'save-child-killed',
    names: ['saveFailed'],
    words: /by signal 9\b/,
    weight: 'problem',
    example: 'Background saving terminated by signal 9',
    explain: () => ({
      meaning: said`The child process that was writing a snapshot was killed with SIGKILL. ${MISCONF}`,
      causes: OOM_KILLER,
      next: CHECK_OOM,
    }),
  },
  // Redis logs this message in backgroundSaveDoneHandlerDisk.
  {
    id: 'save-child-crashed',
    names: ['saveFailed'],
    words: /by signal ([4678]|11)\b/,
    weight: 'problem',
    example: 'Background saving terminated by signal 11',
    explain: (_, signal) => ({
      meaning: said`The child process that was writing a snapshot crashed (${CRASH_SIGNALS[signal] ?? signal}). ${MISCONF}`,
      causes: said`The server or a module has a bug, or data in memory is corrupt.`,
      next: said`Look for the child's BUG REPORT earlier in the log, and try BGSAVE again. Once the data is saved, upgrade the server and its modules.`,
    }),
  },
  // Redis logs this message in backgroundSaveDoneHandlerDisk.
  {
    id: 'save-failed',
    names: ['saveFailed'],
    weight: 'problem',
    example: 'Background saving error',
    explain: () => ({
      meaning: said`The child process did not complete its snapshot. ${MISCONF}`,
      causes: CHILD_FAILED,
      next: READ_CHILD,
    }),
  },
  // Redis logs this message in rewriteAppendOnlyFileBackground.
  {
    id: 'rewrite-fork-failed',
    words: /^Can't rewrite append only file in background: fork: ([\w ]+)/,
    weight: 'problem',
    example: "Can't rewrite append only file in background: fork: Cannot allocate memory",
    explain: (_, error) => ({
      meaning: said`This server could not start the child process for an AOF rewrite. ${AOF_GROWS}`,
      ...forkFailureAdvice(error),
    }),
  },
  // Redis logs this message in backgroundRewriteDoneHandler.
  {
    id: 'rewrite-child-killed',
    words: /^Background AOF rewrite terminated by signal 9\b/,
    weight: 'problem',
    example: 'Background AOF rewrite terminated by signal 9',
    explain: () => ({
      meaning: said`The child process that was rewriting the AOF was killed with SIGKILL. ${AOF_GROWS}`,
      causes: OOM_KILLER,
      next: CHECK_OOM,
    }),
  },
  // Redis logs this in backgroundRewriteDoneHandler. SIGUSR1, which is 10 or 30, cancels a rewrite without an error.
  {
    id: 'rewrite-failed',
    words: /^Background AOF rewrite terminated (?:with error|by signal (?![13]0\b)\d+)/,
    weight: 'problem',
    example: 'Background AOF rewrite terminated with error',
    explain: () => ({
      meaning: said`The child process did not complete its AOF rewrite. ${AOF_GROWS}`,
      causes: CHILD_FAILED,
      next: READ_CHILD,
    }),
  },
  // Redis logs this message in flushAppendOnlyFile, bioProcessBackgroundJobs and finishShutdown.
  {
    id: 'aof-write-failed',
    names: ['aofFailed'],
    weight: 'problem',
    example: 'Error writing to the AOF file: No space left on device',
    explain: () => ({
      meaning: said`This server could not get recent writes into its AOF on disk. While that lasts, a primary rejects writes with MISCONF; with appendfsync always, it exits.`,
      causes: DISK_TROUBLE,
      next: said`Check the data directory with df -h, and dmesg. A running server retries a failed write automatically; a restart before that loses the write.`,
    }),
  },
  // Redis logs this message in flushAppendOnlyFile.
  {
    id: 'aof-write-fatal',
    names: ['fatal'],
    words: /^Can't (?:recover from|persist) AOF/,
    weight: 'problem',
    example: "Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting...",
    explain: () => ({
      meaning: said`This server exited because it could not write or fsync its AOF. With appendfsync always, it must not acknowledge a write that is not on disk.`,
      causes: DISK_TROUBLE,
      next: said`Check the data directory with df -h, and dmesg. Start the server when the disk accepts writes again.`,
    }),
  },
  // Redis logs this message in flushAppendOnlyFile.
  {
    id: 'aof-slow-fsync',
    names: ['slowFsync'],
    weight: 'problem',
    example:
      'Asynchronous AOF fsync is taking too long (disk is busy?). Writing the AOF buffer without waiting for fsync to complete, this may slow down Redis.',
    explain: () => ({
      meaning: said`This server put off an AOF write for about 2 s because an fsync was still running, and then wrote anyway. That write can block all clients until the disk catches up.`,
      causes: said`A snapshot, an AOF rewrite or another process keeps the disk busy, or a network volume is slow or throttled.`,
      next: said`Watch iostat -x, and aof_delayed_fsync in INFO. Use a faster disk, or set no-appendfsync-on-rewrite yes, which risks more writes in a power loss.`,
    }),
  },
  // Redis logs this message in loadSingleAppendOnlyFile.
  {
    id: 'aof-truncated',
    names: ['aofTruncated'],
    words: /at offset (\d+)/,
    weight: 'step',
    example: '!!! Truncating the AOF appendonly.aof.1.incr.aof at offset 4096 !!!',
    explain: (_, offset) => ({
      meaning: said`The end of the AOF was incomplete or damaged. This server keeps the first ${offset} bytes of that file, and discards the rest.`,
      causes: CUT_WRITE,
      next: said`If the server then became ready, its AOF needs no repair. Check whether the last writes are present, and look in journalctl for why it had stopped.`,
    }),
  },
  // Redis logs this message in loadSingleAppendOnlyFile.
  {
    id: 'aof-unexpected-end',
    names: ['aofTailRefused'],
    weight: 'problem',
    example: 'Unexpected end of file reading the append only file appendonly.aof.1.incr.aof.',
    explain: () => ({
      meaning: said`The AOF ends inside a command or a transaction, so this server cannot start. Either aof-load-truncated is no, or the file could not be shortened.`,
      causes: CUT_WRITE,
      next: REPAIR_AOF,
    }),
  },
  // Redis logs this in loadSingleAppendOnlyFile, which reads a file as commands unless it has a known signature.
  {
    id: 'aof-base-unreadable',
    names: ['fatal'],
    words: /^Bad file format reading the append only file (\S*\.base\.rdb)/,
    weight: 'problem',
    example:
      'Bad file format reading the append only file appendonly.aof.2.base.rdb: make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>',
    explain: (_, file) => ({
      meaning: said`This server cannot start, because ${file}, the snapshot with which its AOF begins, has no signature that it knows.`,
      causes: said`Valkey 9 or later wrote the file, which is then intact. Less often, its first bytes are damaged.`,
      next: said`Do not run the repair that this line suggests: it can empty the file. If head -c 6 on ${file} prints VALKEY, start Valkey 9 or later on the unchanged files.`,
    }),
  },
  // Redis logs this message in loadSingleAppendOnlyFile.
  {
    id: 'aof-base-failed',
    words: /^Error reading the RDB (?:base file|preamble of the AOF file)/,
    weight: 'step',
    example: 'Error reading the RDB base file appendonly.aof.1.base.rdb, AOF loading aborted',
    explain: () => ({
      meaning: said`This server cannot start, because it could not load the snapshot with which its AOF begins.`,
      causes: said`The file is from a newer version or another product, or it is damaged.`,
      next: said`Look for the reason in the preceding line. Keep the files of the AOF together: the server does not start if one is missing.`,
    }),
  },
  // Redis logs this message in getAppendOnlyFileSize and loadAppendOnlyFiles.
  {
    id: 'aof-file-missing',
    words: /^Unable to obtain the AOF file (\S+) length\. stat: No such file/,
    weight: 'problem',
    example: 'Unable to obtain the AOF file appendonly.aof.2.base.rdb length. stat: No such file or directory',
    explain: (_, file) => ({
      meaning: said`The manifest of the AOF lists ${file}, which does not exist. A server that is starting exits.`,
      causes: said`The file was moved or deleted alone, or the directory was copied during a rewrite.`,
      next: said`Look for ${file} where it was moved or backed up. The other files of the AOF hold only a part of the data.`,
    }),
  },
  // Redis logs this in loadSingleAppendOnlyFile. Valkey 8.1 and later also log the arguments, which are not kept.
  {
    id: 'aof-unknown-command',
    names: ['fatal'],
    words: /[Uu]nknown command '(\S+)'/,
    weight: 'problem',
    example: "Unknown command 'hsetex' reading the append only file appendonly.aof.1.incr.aof",
    explain: (_, command) => ({
      meaning: said`This server cannot start, because its AOF has the command ${command}, which it does not know.`,
      causes: said`A newer version or another product wrote the AOF, a module is not loaded, or rename-command has changed. The file is then intact.`,
      next: said`Start the product and version that wrote the AOF, with the same modules and rename-command settings.`,
    }),
  },
  // Redis logs this message in loadSingleAppendOnlyFile.
  {
    id: 'aof-corrupt',
    names: ['fatal'],
    words: /^Bad file format/,
    weight: 'problem',
    example:
      'Bad file format reading the append only file appendonly.aof.1.incr.aof: make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>',
    explain: () => ({
      meaning: said`The AOF contains bytes that are not a command, so this server cannot start. The setting aof-load-truncated does not cover this.`,
      causes: said`A power loss or a storage fault damaged the file, or two servers wrote to it.`,
      next: REPAIR_AOF,
    }),
  },
  // Redis logs this message in aofOpenIfNeededOnServerStart, openNewIncrAofForAppend, rewriteAppendOnlyFileBackground
  // and loadSingleAppendOnlyFile.
  {
    id: 'aof-open-failed',
    words:
      /^(?:Can't open (?:the append-only file|or create append-only dir)|Fatal error: can't open the append log file)[^:]*: [\w /-]+/,
    weight: 'problem',
    example: "Can't open or create append-only dir appendonlydir: Permission denied",
    explain: () => ({
      meaning: said`This server could not open its AOF or the directory for it. At startup it exits; later, the AOF rewrite fails.`,
      causes: NOT_WRITABLE,
      next: said`Check the data directory with ls -l and df -h, and give it to the server's user with chown -R. In Kubernetes, set fsGroup in the pod's securityContext.`,
    }),
  },
  // Redis logs this message in rdbLoadRioWithLoadingCtx, when called from loadDataFromDisk.
  {
    id: 'rdb-version-at-start',
    names: ['syncFailed'],
    words: /Can't handle RDB format version (\d+)/,
    states: ['starting'],
    weight: 'problem',
    example: "Can't handle RDB format version 12",
    explain: (_, version) => ({
      meaning: said`This server cannot start, because it cannot read RDB format ${version} of its data file.`,
      causes: NEWER_WRITER,
      next: RETURN_TO_WRITER,
    }),
  },
  // Redis logs this message in rdbLoadRioWithLoadingCtx, when called from readSyncBulkPayload.
  {
    id: 'rdb-version-in-sync',
    names: ['syncFailed'],
    words: /Can't handle RDB format version (\d+)/,
    states: ['replica'],
    weight: 'problem',
    example: "Can't handle RDB format version 12",
    explain: ({ itsPrimary }, version) => ({
      meaning: said`This replica cannot read RDB format ${version}, so a full sync from ${itsPrimary} in that format fails at every retry. It may already have discarded its own data.`,
      causes: NEWER_WRITER,
      next: said`Upgrade that replica to the product and version of its primary, and do not let it be promoted before it has synced.`,
    }),
  },
  // Redis logs this message in rdbLoadRioWithLoadingCtx.
  {
    id: 'rdb-version',
    names: ['syncFailed'],
    words: /Can't handle RDB format version (\d+)/,
    weight: 'problem',
    example: "Can't handle RDB format version 12",
    explain: (_, version) => ({
      meaning: said`This server cannot read a snapshot in RDB format ${version}. At startup it exits; in a full sync, the sync fails.`,
      causes: NEWER_WRITER,
      next: RETURN_TO_WRITER,
    }),
  },
  // Redis logs this message in rdbLoadRioWithLoadingCtx.
  {
    id: 'rdb-signature',
    words: /^Wrong signature trying to load DB from file/,
    weight: 'problem',
    example: 'Wrong signature trying to load DB from file',
    explain: () => ({
      meaning: said`The data does not begin like a snapshot that this server knows. At startup it exits; in a full sync, the sync fails.`,
      causes: said`The file is compressed, damaged or from Valkey 9 or later. In a sync, an attacker may be posing as the primary.`,
      next: said`Run head -c 9 on the snapshot, which should begin with REDIS or VALKEY. On a replica, check that ROLE names a primary of yours.`,
    }),
  },
  // Redis logs this message in rdbLoadRioWithLoadingCtx.
  {
    id: 'rdb-checksum',
    words: /^Wrong RDB checksum/,
    weight: 'problem',
    example: 'Wrong RDB checksum expected: (5c1d3e0f7a9b2468) but got (91e4b7a2c3d5f608). Aborting now.',
    explain: () => ({
      meaning: said`The contents of a snapshot do not match its checksum, so this server refused to load it.`,
      causes: said`The file was changed after it was written, or faulty storage or RAM damaged it.`,
      next: CHECK_SNAPSHOT,
    }),
  },
  // Redis logs this message in rdbLoadRioWithLoadingCtx and rdbReportError.
  {
    id: 'rdb-short-read',
    names: ['fatal'],
    words: /^Short read or OOM/,
    weight: 'problem',
    example: 'Short read or OOM loading DB. Unrecoverable error, aborting now.',
    explain: () => ({
      meaning: said`This server could not read a snapshot to its end. If that was a file, it exits; if the connection broke during a diskless load, it retries the sync.`,
      causes: said`A copy or a transfer was cut short, or the storage damaged the file. A lack of memory is less common.`,
      next: CHECK_SNAPSHOT,
    }),
  },
  // Redis logs this message in loadDataFromDisk.
  {
    id: 'load-failed',
    names: ['fatal'],
    words: /^Fatal error loading the DB/,
    weight: 'problem',
    example: 'Fatal error loading the DB: Invalid argument. Exiting.',
    explain: () => ({
      meaning: said`This server could not load its snapshot file, and exited during its start.`,
      causes: said`The file is from a newer version or another product, the server's user may not read it, or it is damaged.`,
      next: said`Look for the reason in the preceding line, and check the snapshot with ls -l and redis-check-rdb. Keep the file: it may be the only copy of the data.`,
    }),
  },
  // Redis logs this message in loadDataFromDisk.
  {
    id: 'data-loaded',
    names: ['loaded'],
    words: /^DB loaded from [a-z ]+: (\d+(?:\.\d+)?) seconds/,
    weight: 'notice',
    example: 'DB loaded from append only file: 106.987 seconds',
    explain: (_, seconds) => ({
      meaning: said`This server started from existing files, and took ${seconds} s to load them. During a load, reads and writes wait or get a LOADING error.`,
      causes: said`Every start with saved data does this. The time grows with the data, and with the writes in an AOF since its last rewrite.`,
      next: said`If the restart was unexpected, read the earlier log, as with kubectl logs --previous. Let startup probes outlast the load, and shorten a long AOF with BGREWRITEAOF.`,
    }),
  },
];
