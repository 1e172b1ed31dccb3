/**
 * Explanations of log messages about starts, shutdowns, crashes and clients. Each comment names the C function that
 * logs the message.
 */
import { said } from '../../../../engine/core/said.ts';
import { amountText } from '../../../base/text/formatValues.ts';
import type { MessageRow } from './messageRow.ts';

const REPORT_CRASH = said`Keep the log from BUG REPORT START on, and search the issues of Redis or Valkey for its stack trace. Upgrade the server and its modules to their latest patch releases.`;
const KERNEL_DEFAULT = said`The host still has the default setting of its Linux distribution. Containers share this setting with their host.`;

export const PROCESS_MESSAGES: readonly MessageRow[] = [
  // Redis logs this message in sigShutdownHandler.
  {
    id: 'shutdown-signal',
    names: ['signalled'],
    words: /^Received (\w+)/,
    weight: 'step',
    example: 'Received SIGTERM scheduling shutdown...',
    explain: (_, signal) => ({
      meaning: said`This server received ${signal}, which asks it to shut down cleanly. It is not a crash, and not the OOM killer of Linux, which sends SIGKILL.`,
      causes:
        signal === 'SIGINT'
          ? said`A user pressed Ctrl+C in its terminal, or a process manager stopped it.`
          : said`Docker, systemd or Kubernetes stopped it, as for a deployment, a reboot, an eviction or a failed liveness probe.`,
      next: said`To find the sender of the signal, look up its time in kubectl get events, docker events or journalctl.`,
    }),
  },
  // Redis logs this message in prepareForShutdown.
  {
    id: 'shutdown-requested',
    names: ['shutdownRequested'],
    weight: 'step',
    example: 'User requested shutdown...',
    explain: () => ({
      meaning: said`This server began a clean shutdown. It logs these words after a signal too, so they do not show that a person asked for it.`,
      causes: said`A process manager sent SIGTERM, or a client sent SHUTDOWN.`,
      next: said`Look for a signal in the lines just before the shutdown. If there is none, look for SHUTDOWN in stop scripts and preStop hooks.`,
    }),
  },
  // Redis logs this message in finishShutdown, or before Redis 7 in prepareForShutdown and serverCron.
  {
    id: 'shutdown-failed',
    names: ['shutdownFailed'],
    weight: 'problem',
    example: "Error trying to save the DB, can't exit.",
    explain: () => ({
      meaning: said`This server cancelled its shutdown and kept running, because its data was not saved.`,
      causes: said`The disk is full, or the data directory is not writable. A server also refuses to exit while it writes its first AOF.`,
      next: said`Fix the error in the preceding lines, and send SHUTDOWN again. SHUTDOWN NOSAVE and SIGKILL lose the writes that are not on disk.`,
    }),
  },
  // Redis logs this message in sigsegvHandler.
  {
    id: 'crash-signal',
    names: ['fatal'],
    words: /crashed by signal: (\d+)/,
    weight: 'problem',
    example: 'Redis 7.0.15 crashed by signal: 11, si_code: 1',
    explain: (_, signal) => ({
      meaning: said`The process that wrote this line crashed with signal ${signal}. A server does not save its data when it crashes.`,
      causes:
        signal === '4'
          ? said`The server or a module was built for instructions that this CPU lacks.`
          : said`The server or a module has a bug. Faulty RAM is less common.`,
      next: REPORT_CRASH,
    }),
  },
  // Redis logs this message in redisOutOfMemoryHandler.
  {
    id: 'out-of-memory',
    names: ['fatal', 'crashed'],
    words: /^Out Of Memory allocating (\d+)|aborting for OUT OF MEMORY(?:\. Allocating (\d+))?/,
    weight: 'problem',
    example: 'Out Of Memory allocating 1073741824 bytes!',
    explain: (_, ...sizes) => ({
      meaning:
        sizes.join('') === ''
          ? said`The process could not allocate memory, and aborted without saving.`
          : said`The process could not allocate ${amountText(Number(sizes.join('')))} of memory, and aborted without saving.`,
      causes: said`The data or the client buffers outgrew the available memory. An impossibly large size points to corrupt data or a bug.`,
      next: said`Add memory, or set maxmemory well below the host's RAM. At maxmemory, the server evicts keys or rejects writes, depending on maxmemory-policy.`,
    }),
  },
  // Redis logs this message in processCommand.
  {
    id: 'replica-disk-panic',
    names: ['crashed'],
    words: /Replica was unable to write command to disk/,
    weight: 'problem',
    example: 'Guru Meditation: Replica was unable to write command to disk. #server.c:3920',
    explain: ({ itsPrimary }) => ({
      meaning: said`This replica aborted on purpose: it received a write from ${itsPrimary} after its last snapshot or AOF write had failed.`,
      causes: said`Its disk is full or not writable, or a background save ran out of memory.`,
      next: said`Fix the save error that precedes the crash report. With replica-ignore-disk-write-errors yes, a replica keeps running, but its files fall behind.`,
    }),
  },
  // Redis logs this message in _serverAssert and _serverPanic.
  {
    id: 'assertion-failed',
    names: ['crashed'],
    words: /^Guru Meditation(?!.*corrupted cluster config)|' is not true/,
    weight: 'problem',
    example: "==> networking.c:1026 'ln != NULL' is not true",
    explain: () => ({
      meaning: said`An internal check failed, so the process aborted without saving.`,
      causes: said`The server or a module has a bug, or the server has loaded corrupt data.`,
      next: REPORT_CRASH,
    }),
  },
  // Redis logs this message in listenToPort.
  {
    id: 'address-in-use',
    words:
      /^(?:(?:Warning: )?Could not create server|Creating Server) TCP listening socket (\S+): (?:bind|listen): Address (?:already )?in use/,
    weight: 'problem',
    example: 'Warning: Could not create server TCP listening socket *:6379: bind: Address already in use',
    explain: (_, address) => ({
      meaning: said`This server could not listen on ${address}, because another socket has that port. If it was starting, it exits.`,
      causes: said`Another Redis is already running, often as a system service, or the previous process has not exited yet.`,
      next: said`Find the process on ${address} with ss -ltnp. Use that server, or choose another port.`,
    }),
  },
  // Redis logs this in listenToPort. The pattern excludes IPv6 addresses, because healthy servers log this message for
  // the optional IPv6 address in the default redis.conf.
  {
    id: 'address-not-local',
    words:
      /^(?:(?:Warning: )?Could not create server|Creating Server) TCP listening socket ([\w.-]+):\d+: (?:bind|listen): (?:Can(?:not|'t) assign requested address|Address not available)/,
    weight: 'problem',
    example:
      'Warning: Could not create server TCP listening socket 10.0.0.5:6379: bind: Cannot assign requested address',
    explain: (_, host) => ({
      meaning: said`This server could not listen on ${host}, because no network interface of its host or container has that address.`,
      causes: said`The bind setting names a client's address, a public address behind NAT, or an old address. At boot, the network may not be up yet.`,
      next: said`Set bind to addresses that ip addr lists where the server runs.`,
    }),
  },
  // Redis logs this message in initListeners and clusterInitLast.
  {
    id: 'listen-failed',
    names: ['fatal'],
    words: /^Failed listening on port (\d+)/,
    weight: 'problem',
    example: 'Failed listening on port 6379 (TCP), aborting.',
    explain: (_, port) => ({
      meaning: said`This server could not open port ${port}, and exited during its start.`,
      causes: said`Another process has the port, or bind names an address that the host lacks.`,
      next: said`Read the reason in the preceding line. Look for port ${port} in ss -ltnp, and compare bind with ip addr.`,
    }),
  },
  // Redis logs this message in loadServerConfigFromString.
  {
    id: 'config-invalid',
    words: /^FATAL CONFIG FILE ERROR/,
    weight: 'problem',
    example: 'FATAL CONFIG FILE ERROR (Redis 7.0.15) ***',
    explain: () => ({
      meaning: said`This server rejected a setting in its configuration file or on its command line, and did not start.`,
      causes: said`A directive is misspelled or needs a newer version, an empty variable left it without a value, or a path in it is not accessible.`,
      next: said`Read the lines after the configuration error. They give the reason, and usually quote the directive after >>>.`,
    }),
  },
  // Redis logs this in loadServerConfig. The path is not kept: wrong quoting can put a whole command line there, with
  // its password.
  {
    id: 'config-unreadable',
    words: /^Fatal error, can't open config file/,
    weight: 'problem',
    example: "Fatal error, can't open config file '/etc/redis/redis.conf': No such file or directory",
    explain: () => ({
      meaning: said`This server could not open its configuration file, or a file that it includes, and did not start.`,
      causes: said`The path or the volume mount is wrong, or the server's user may not read the file. A first argument without leading dashes is read as a file name.`,
      next: said`Run ls -l on the configuration file as the server's user, inside the container if there is one.`,
    }),
  },
  // Redis logs this message in configRewriteCommand.
  {
    id: 'config-rewrite-failed',
    words: /^CONFIG REWRITE failed: [\w /-]+/,
    weight: 'problem',
    example: 'CONFIG REWRITE failed: Permission denied',
    explain: () => ({
      meaning: said`This server could not write its current settings to its configuration file. A restart can undo changes, including a role that Sentinel gave it.`,
      causes: said`The file or its directory is not writable, as with a ConfigMap, or the file is mounted separately.`,
      next: said`Keep the configuration file in a writable directory, and mount that directory instead of the file. Then send CONFIG REWRITE.`,
    }),
  },
  // Redis logs this message in main.
  {
    id: 'no-config-file',
    words: /^Warning: [Nn]o config file specified/,
    weight: 'notice',
    example:
      'Warning: no config file specified, using the default config. In order to specify a config file use redis-server /path/to/redis.conf',
    explain: () => ({
      meaning: said`This server uses the default settings: periodic snapshots, no AOF and no password. This is not an error.`,
      causes: said`It was started without arguments. A server does not look for a configuration file automatically.`,
      next: said`If a configuration file should apply, pass its path as the server's first argument.`,
    }),
  },
  // Redis logs this message in linuxMemoryWarnings.
  {
    id: 'overcommit-disabled',
    words: /^WARNING (?:overcommit_memory is set to 0|Memory overcommit must be enabled)/,
    weight: 'notice',
    example:
      'WARNING Memory overcommit must be enabled! Without it, a background save or replication may fail under low memory condition.',
    explain: () => ({
      meaning: said`When memory is short, Linux may refuse the fork for a snapshot, an AOF rewrite or a full sync. This is advice at startup, not a failure.`,
      causes: KERNEL_DEFAULT,
      next: said`Run sysctl vm.overcommit_memory=1 on the host, and add the setting to /etc/sysctl.conf.`,
    }),
  },
  // Redis logs this message in linuxMemoryWarnings.
  {
    id: 'transparent-huge-pages',
    words: /^WARNING [Yy]ou have Transparent Huge Pages/,
    weight: 'notice',
    example: 'WARNING You have Transparent Huge Pages (THP) support enabled in your kernel.',
    explain: () => ({
      meaning: said`Huge pages can make writes slower and use more memory during a background save. This is advice at startup, not a failure.`,
      causes: KERNEL_DEFAULT,
      next: said`Write never to /sys/kernel/mm/transparent_hugepage/enabled on the host before the server's next start.`,
    }),
  },
  // Redis logs this message in checkTcpBacklogSettings.
  {
    id: 'tcp-backlog',
    words:
      /^WARNING: The TCP backlog setting of (\d+) cannot be enforced because \S+ is set to the lower value of (\d+)/,
    weight: 'notice',
    example:
      'WARNING: The TCP backlog setting of 511 cannot be enforced because /proc/sys/net/core/somaxconn is set to the lower value of 128.',
    explain: (_, wanted, limit) => ({
      meaning: said`The kernel queues only ${limit} new connections for this server, instead of ${wanted}. That matters only when connections arrive faster than it accepts them.`,
      causes: said`The kernel limit somaxconn is lower than tcp-backlog. Its default was 128 before Linux 5.4.`,
      next: said`If bursts of connections time out, raise net.core.somaxconn to ${wanted} before the next start. A container usually has its own value.`,
    }),
  },
  // Redis logs this message in adjustOpenFilesLimit.
  {
    id: 'maxclients-reduced',
    words: /^Current maximum open files is (\d+)\. maxclients has been reduced to (\d+)/,
    weight: 'notice',
    example:
      "Current maximum open files is 4096. maxclients has been reduced to 4064 to compensate for low ulimit. If you need higher maxclients increase 'ulimit -n'.",
    explain: (_, files, clients) => ({
      meaning: said`This server may open only ${files} files, so it accepts at most ${clients} clients at a time.`,
      causes: said`Its limit on open files is below maxclients plus 32, and it is not allowed to raise the limit that far.`,
      next: said`If you need more connections, raise LimitNOFILE in systemd, --ulimit nofile in Docker, or ulimit -n in the shell.`,
    }),
  },
  // Redis logs this message in securityWarningCommand.
  {
    id: 'http-request',
    words: /^Possible SECURITY ATTACK detected/,
    weight: 'problem',
    example: 'Possible SECURITY ATTACK detected. It looks like somebody is sending POST or Host: commands to Redis.',
    explain: () => ({
      meaning: said`This server received what looks like an HTTP request, and closed that connection. It logs this at most once a minute.`,
      causes: said`An HTTP health check, a metrics scraper or a browser uses the Redis port. A scanner or an attacker can also be the sender.`,
      next: said`Use redis-cli ping for health checks, and an exporter for metrics. Check that the port is closed to the internet, and that a password is set.`,
    }),
  },
  // Redis logs this message in closeClientOnOutputBufferLimitReached.
  {
    id: 'subscriber-output-buffer',
    words:
      /^Client id=\d+ addr=(\S+) (?:\S+ ){0,8}flags=O?P\w* (?:\S+ ){0,24}omem=(\d+) .*for overcoming of output buffer limits/,
    weight: 'problem',
    example:
      'Client id=21 addr=10.0.0.9:50312 fd=9 name= age=200 idle=0 flags=P db=0 sub=1 psub=0 multi=-1 qbuf=0 qbuf-free=0 obl=0 oll=1637 omem=33565048 events=rw cmd=subscribe scheduled to be closed ASAP for overcoming of output buffer limits.',
    explain: (_, address, bytes) => ({
      meaning: said`This server dropped the subscriber ${address}, whose ${amountText(Number(bytes))} of unsent messages reached client-output-buffer-limit pubsub. They are not sent again.`,
      causes: said`The subscriber hangs or reads too slowly, or a burst of large messages was published.`,
      next: said`Watch omem in CLIENT LIST TYPE pubsub. Speed up the subscriber, or raise client-output-buffer-limit pubsub, which is 32mb 8mb 60 by default.`,
    }),
  },
  // Redis logs this in closeClientOnOutputBufferLimitReached. The pattern checks the first letter of `flags=`, so that
  // it matches only ordinary clients.
  {
    id: 'client-output-buffer',
    words:
      /^Client id=\d+ addr=(\S+) (?:\S+ ){0,8}flags=[NOxbtrdcuUeT]\w* (?:\S+ ){0,24}omem=(\d+) .*for overcoming of output buffer limits/,
    weight: 'problem',
    example:
      'Client id=21 addr=10.0.0.9:50312 fd=9 name= age=200 idle=0 flags=N db=0 sub=0 psub=0 multi=-1 qbuf=0 qbuf-free=0 obl=0 oll=1637 omem=33565048 events=rw cmd=lrange scheduled to be closed ASAP for overcoming of output buffer limits.',
    explain: (_, address, bytes) => ({
      meaning: said`This server dropped the client ${address}, which had ${amountText(Number(bytes))} of unsent replies. Its commands may have run although it got no reply.`,
      causes: said`A large reply, a long pipeline or MONITOR reached client-output-buffer-limit normal. Recent versions also limit clients that have not authenticated.`,
      next: said`Read large values in parts, as with HSCAN, and shorten pipelines. Or raise client-output-buffer-limit normal, which is unlimited by default.`,
    }),
  },
  // Redis logs this in readQueryFromClient. The rest of the line has the bytes of the request, and is not kept.
  {
    id: 'query-buffer',
    words: /^Closing client that reached max query buffer length(?:: id=\d+ addr=\S+)?/,
    weight: 'problem',
    example: 'Closing client that reached max query buffer length: id=21 addr=10.0.0.9:50312',
    explain: () => ({
      meaning: said`This server dropped a client that had sent more unprocessed input than it allows. That input was not executed.`,
      causes: said`A value or a transaction is very large, or the client kept sending while it was blocked. Recent versions allow only 1 MB before authentication.`,
      next: said`Send smaller values and batches, or raise client-query-buffer-limit, which is 1gb by default.`,
    }),
  },
  // Redis logs this message in scriptInterrupt, or before Redis 7 in luaMaskCountHook.
  {
    id: 'slow-script',
    names: ['slowScript'],
    words: /after (\d+)/,
    weight: 'problem',
    example:
      'Slow script detected: still in execution after 5000 milliseconds. You can try killing the script using the SCRIPT KILL command.',
    explain: (_, elapsedMs) => ({
      meaning: said`A script had blocked this server for ${elapsedMs} ms. Until the script ends, almost all commands get a BUSY error.`,
      causes: said`The script calls KEYS, works through a large collection, or loops forever.`,
      next: said`Split the script into shorter ones. SCRIPT KILL or FUNCTION KILL stops it unless it has written; then wait. SHUTDOWN NOSAVE NOW (before Redis 7, without NOW) loses unsaved writes, also on its replicas if it restarts as their primary.`,
    }),
  },
];
