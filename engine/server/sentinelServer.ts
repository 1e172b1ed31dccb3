/**
 * A sentinel process: its clients, its commands and its configuration file. The logic of Sentinel is in
 * engine/sentinel.
 *
 * Invariant: a sentinel starts only if it can write its configuration file, because votes and epochs must survive a
 * restart.
 * Source: sentinel.c and server.c of Redis 7.0 (sentinel mode).
 */
import { type Host, HostFileError, type LogLevel } from '../host.ts';
import { type Bytes, EMPTY, bytes, lower } from '../core/bytes.ts';
import { ConfigError } from '../core/errors.ts';
import { mark } from '../core/marks.ts';
import { Random } from '../core/random.ts';
import { ms, MS_PER_SECOND } from '../core/units.ts';
import type { Client } from '../commands/client.ts';
import { type CommandRow, NO_KEYS } from '../commands/command.ts';
import { PubSub, refusalWhileSubscribed } from '../commands/pubsub/pubsub.ts';
import { pubsubCommands } from '../commands/pubsub/pubsubCommands.ts';
import { Keyspace } from '../keyspace/keyspace.ts';
import { type RewrittenOption, readWhole, replaceFile, rewriteConfig } from '../persistence/configRewrite.ts';
import { ErrorReply, NO_REPLY, type Reply, SYNTAX_ERROR, error } from '../protocol/reply.ts';
import { NO_SENTINEL_BUGS, Sentinel, type SentinelBugs } from '../sentinel/sentinel.ts';
import { sentinelConfigLines, sentinelOptionOf } from '../sentinel/sentinelConfigLines.ts';
import { sentinelCommands } from '../sentinel/sentinelCommands.ts';
import { applySentinelDirectives } from '../sentinel/sentinelDirectives.ts';
import { prepareSentinel } from '../sentinel/startup.ts';
import { startTicking } from '../sentinel/tick.ts';
import { aclCommands } from './access/aclCommands.ts';
import { NO_AUTH, refusalByAcl } from './access/aclGate.ts';
import { CallContext } from './state/callContext.ts';
import { clientCommands } from './clients/clientCommands.ts';
import { commandCommands } from './catalogue/commandCommands.ts';
import { arityError, lookUpCommand } from './catalogue/commandLookup.ts';
import { CommandTable } from './catalogue/commandTable.ts';
import { Config } from './config/config.ts';
import type { Directive } from './config/configFile.ts';
import { directiveError } from './config/configFile.ts';
import { directiveLines, optionOf, userLines } from './config/configLines.ts';
import { HeldHost } from './cluster/heldHost.ts';
import { ListeningSockets } from './clients/listeningSockets.ts';
import { bindProcessTitle, bindWorkingDirectory, logStart, startAccess } from './startup.ts';
import { Networking } from './clients/networking.ts';
import { Pause } from './clients/pause.ts';
import { PostponedRequests } from './clients/postponedRequests.ts';
import { Tracking } from './clients/tracking.ts';
import { trackingCommands } from './clients/trackingCommands.ts';
import { sentinelWaitCommands } from './clients/waitCommands.ts';
import { type MachineFigures, ThroughputMeter } from './observe/machineInfo.ts';
import { ProcessState } from './state/processState.ts';
import { reportInternalError } from './state/internalError.ts';
import { knownToSentinels, sentinelCommandMetadata } from './catalogue/sentinelCommandMetadata.ts';
import { sentinelInfoText } from './observe/sentinelInfo.ts';
import type { ServerHandle } from './serverHandle.ts';
import { sessionCommands } from './clients/sessionCommands.ts';
import { type VersionName, versionOf } from '../versions.ts';

export interface SentinelOptions {
  /** The path of the sentinel's configuration file, absolute or relative to the data directory. */
  readonly configFile: Bytes;
  /** The absolute path of the data directory, for `dir`. Default: the configured directory. */
  readonly dataDirectory?: Bytes;
  /** When the sentinel first connects to its primaries, in ms after the start. Default: 1. */
  readonly firstTickMs?: number | undefined;
  /** Whether the sentinel resolves each hostname only once, as before Redis 6.2. Default: at every reconnect. */
  readonly resolvesOnce?: boolean;
  /** Called when the sockets are open. */
  readonly listens?: () => void;
  /** Called when the sockets are open, and whenever the process title may have changed. */
  readonly titled?: (config: Config) => void;
  /** Returns process metrics for INFO. Omit it if there is no real machine. */
  readonly machine?: () => MachineFigures;
  /** Called before a graceful exit. */
  readonly leaves?: () => void;
  /**
   * If set, an unexpected error fails only the request that caused it. Otherwise the error is thrown to the code that
   * runs the host.
   */
  readonly outlivesErrors?: boolean;
  /** Bugs injected for testing. */
  readonly bugs?: SentinelBugs;
  /** The version to run as. Default: Redis 7.0. */
  readonly version?: VersionName;
}

const RUN_ID_LENGTH = 40;
const ENTROPY_BYTES = 12;
const DEFAULT_PORT = bytes('26379');

/** The directives whose defaults differ between sentinels and data servers. */
const SENTINEL_DEFAULTS: readonly Directive[] = [
  { name: bytes('port'), values: [DEFAULT_PORT], place: 'the defaults of a sentinel' },
  { name: bytes('protected-mode'), values: [bytes('no')], place: 'the defaults of a sentinel' },
];

/** The directive omitted when a sentinel rewrites its configuration file, because it has no data to save. */
const NEVER_WRITTEN = 'save';

/** The data server commands that sentinels also support. */
const SHARED_COMMANDS: readonly string[] = [
  'auth',
  'command',
  'hello',
  'ping',
  'psubscribe',
  'punsubscribe',
  'subscribe',
  'unsubscribe',
];

const SHUTDOWN_OPTIONS: readonly string[] = ['nosave', 'save', 'now', 'force', 'abort'];

/** Builds a sentinel's configuration, excluding the `sentinel` lines. Throws `ConfigError` for an invalid directive. */
export const sentinelConfig = (directives: readonly Directive[], version?: VersionName): Config => {
  const known = versionOf(version);
  const config = new Config(() => sentinelCommandMetadata(known.behaviour), known);
  config.load([...SENTINEL_DEFAULTS, ...directives.filter((directive) => !isSentinelLine(directive))]);
  return config;
};

/** Starts a sentinel on a host. Throws `ConfigError` for an invalid directive. */
export const startSentinel = (host: Host, directives: readonly Directive[], options: SentinelOptions): ServerHandle => {
  const server = new SentinelServer(new HeldHost(host), sentinelConfig(directives, options.version), options);
  server.start(directives.filter(isSentinelLine));
  return server;
};

const SENTINEL = 'sentinel';
/** Returns whether a directive is a `sentinel …` setting. `sentinel` without arguments only selects sentinel mode. */
const isSentinelLine = ({ name, values }: Directive): boolean => name === SENTINEL && values.length > 0;

class SentinelServer implements ServerHandle {
  private readonly host: Host;
  private readonly config: Config;
  private readonly options: SentinelOptions;
  private readonly state: ProcessState;
  private readonly pubsub: PubSub = new PubSub();
  private readonly networking: Networking;
  private readonly listening: ListeningSockets;
  private readonly sentinel: Sentinel;
  private readonly table: CommandTable;
  private readonly context: (client: Client) => CallContext;
  private readonly pause: Pause = new Pause();
  private readonly postponed: PostponedRequests;
  private readonly throughput: ThroughputMeter = new ThroughputMeter();
  /** The lines of the server's directives. A sentinel has no CONFIG SET, so they are the same in each rewrite. */
  private fixedLines: readonly RewrittenOption[] | null = null;

  constructor(host: Host, config: Config, options: SentinelOptions) {
    this.host = host;
    this.config = config;
    this.options = options;
    if (options.configFile === EMPTY) {
      throw new ConfigError('Sentinel needs config file on disk to save state. Exiting...');
    }
    const { dataDirectory } = options;
    bindWorkingDirectory(host, config, dataDirectory ?? null);
    const random = new Random(host.entropy(ENTROPY_BYTES));
    this.state = new ProcessState(random.hex(RUN_ID_LENGTH), host.wallMs(), options.configFile);
    this.networking = new Networking(host, config, this.state, {
      onReplicaActivity: () => {},
      handle: (client, argv) => {
        if (!this.postponed.postpones(client, argv)) this.handle(client, argv);
      },
      handled: () => true,
      writable: () => {},
      removed: (client) => this.pubsub.forget(client),
    });
    this.postponed = new PostponedRequests(host, this.pause, (client, argv) => this.handle(client, argv));
    this.listening = new ListeningSockets(host, config, (connection) => this.networking.accept(connection));
    this.sentinel = new Sentinel({
      host,
      resolvesOnce: options.resolvesOnce,
      random,
      settings: config,
      bugs: options.bugs ?? NO_SENTINEL_BUGS,
      publish: (channel, message) => {
        this.pubsub.publish(channel, message);
      },
      answerLater: (client) => this.answerLater(client),
      saveConfig: () => this.saveConfig(),
    });
    const drop = (client: Client, reason: string): void => this.networking.drop(client, reason);
    // Command handlers expect a keyspace. As in Redis, a sentinel's keyspace is always empty.
    const keyspace = new Keyspace(1, { touched: () => {}, expired: () => {} }, false);
    const tracking = new Tracking(this.state.clients, keyspace);
    this.table = new CommandTable(
      [
        this.sharedCommands(),
        clientCommands(config.acl, this.state, drop),
        sentinelWaitCommands(this.pause),
        trackingCommands(tracking),
        sentinelCommands(this.sentinel),
        this.ownCommands(),
        aclCommands({ host, config, state: this.state, commands: () => this.table.commands, drop }),
      ],
      knownToSentinels(config.version.behaviour),
    );
    let context: CallContext | null = null;
    this.context = (client) => (context ??= new CallContext(host, keyspace, random, client));
  }

  start(directives: readonly Directive[]): void {
    if (!startAccess(this.host, this.config)) return;
    applySentinelDirectives(this.sentinel, directives, directiveError);
    this.host.onTurnEnd(() => this.networking.flushOutput());
    this.resolveNames(() =>
      this.listening.open(() => {
        this.options.listens?.();
        bindProcessTitle(this.config, this.listening, this.options.titled);
        logStart(this.host, this.config, 'sentinel');
        if (!prepareSentinel(this.sentinel)) return;
        startTicking(this.sentinel, this.options.firstTickMs);
        this.scheduleCron();
      }),
    );
  }

  /** Resolves the hostnames of all monitored primaries, before clients are accepted. */
  private resolveNames(done: () => void): void {
    const primaries = [...this.sentinel.primaries.values()];
    let waiting = primaries.length;
    if (waiting === 0) done();
    for (const primary of primaries) {
      this.sentinel.resolve(primary, () => {
        waiting--;
        if (waiting === 0) done();
      });
    }
  }

  /** Exits the process. Nothing needs saving, because a sentinel saves each change immediately. */
  shutdown(): void {
    this.host.log('warning', 'User requested shutdown...');
    this.options.leaves?.();
    this.listening.close();
    this.host.log('warning', 'Sentinel is now ready to exit, bye bye...');
    this.host.exit(0);
  }

  phase(): 'serving' {
    return 'serving';
  }

  roleLetter(): string {
    return 'X';
  }

  logLevel(): LogLevel {
    return this.config.text('loglevel') as string as LogLevel;
  }

  private handle(client: Client, argv: readonly Bytes[]): void {
    const reply = this.executeGuarded(client, argv);
    if (reply instanceof ErrorReply) this.state.countError(reply);
    client.reply(reply);
  }

  private answerLater(client: Client): (reply: Reply) => void {
    client.blocked = { kind: 'host' };
    return (reply) => {
      client.blocked = null;
      if (client.closed) return;
      if (reply instanceof ErrorReply) this.state.countError(reply);
      client.reply(reply);
      this.networking.processInput(client);
    };
  }

  /**
   * Executes a request. With `outlivesErrors`, an exception becomes an error reply, which is always safe because a
   * sentinel has no data that could be half changed.
   */
  private executeGuarded(client: Client, argv: readonly Bytes[]): Reply {
    try {
      return this.execute(client, argv);
    } catch (failure) {
      if (this.options.outlivesErrors !== true) throw failure;
      return reportInternalError(this.host, failure);
    }
  }

  private execute(client: Client, argv: readonly Bytes[]): Reply {
    const command = lookUpCommand(this.table, argv);
    if (command instanceof ErrorReply) return command;
    client.lastCommand = command.name;
    const refusal =
      arityError(command, argv.length) ??
      (command.needsNoAuth || !this.config.acl.mustAuthenticate(client) ? null : NO_AUTH) ??
      refusalByAcl(this.config.acl, client, command, argv, () => this.host.wallMs()) ??
      refusalWhileSubscribed(client, command.name);
    if (refusal !== null) {
      command.rejected++;
      return refusal;
    }
    command.calls++;
    this.state.stats.commands++;
    this.host.cost('command', 1);
    const context = this.context(client);
    context.begin(client, this.host.wallMs());
    const reply = command.handler(context, argv);
    if (reply instanceof ErrorReply) command.failed++;
    return reply;
  }

  private sharedCommands(): readonly CommandRow[] {
    const session = sessionCommands({
      config: this.config,
      pubsub: this.pubsub,
      watches: null,
      mode: 'sentinel',
      role: () => null,
    });
    const families = [...session, ...pubsubCommands(this.pubsub), ...commandCommands(() => this.table.commands, [])];
    // Redis 7.0 made QUIT an ordinary command, and did not give it to sentinels.
    const shared = this.config.version.behaviour.hasRedis7Commands ? SHARED_COMMANDS : [...SHARED_COMMANDS, 'quit'];
    return families.filter(({ name }) => shared.includes(name) || name.startsWith('command|'));
  }

  private ownCommands(): readonly CommandRow[] {
    return [
      {
        name: 'info',
        arity: -1,
        flags: ['loading', 'stale'],
        keys: NO_KEYS,
        since: '1.0.0',
        // A sentinel's INFO is a bulk string even in RESP3, whereas a data server's is a verbatim string.
        handler: (_call, argv) =>
          sentinelInfoText(
            {
              host: this.host,
              config: this.config,
              state: this.state,
              pubsub: this.pubsub,
              sentinel: this.sentinel,
              machine: this.options.machine ?? null,
              throughput: this.throughput,
            },
            argv.slice(1),
          ),
      },
      {
        name: 'shutdown',
        arity: -1,
        flags: ['admin', 'noscript', 'loading', 'stale', 'no_multi', 'allow_busy'],
        keys: NO_KEYS,
        since: '1.0.0',
        handler: (_call, argv) => this.handleShutdownCommand(argv.slice(1).map(lower)),
      },
    ];
  }

  /** Handles SHUTDOWN. Sentinels ignore the save options and exit immediately, so ABORT always fails. */
  private handleShutdownCommand(words: readonly Bytes[]): Reply {
    const isAbort = words.includes(bytes('abort'));
    const contradicts =
      (isAbort && words.some((word) => word !== 'abort')) ||
      (words.includes(bytes('save')) && words.includes(bytes('nosave')));
    if (contradicts || words.some((word) => !SHUTDOWN_OPTIONS.includes(word))) return SYNTAX_ERROR;
    if (isAbort) return error('ERR No shutdown in progress.');
    this.shutdown();
    return NO_REPLY;
  }

  /**
   * Rewrites the configuration file, keeping comments and order. Returns false if that failed; the reason is logged.
   */
  private saveConfig(): boolean {
    const path = this.state.configFile;
    const isOwn = optionOf(this.config);
    const owner = (words: readonly Bytes[]): string | null =>
      words[0] === SENTINEL ? sentinelOptionOf(words) : isOwn(words);
    try {
      this.fixedLines ??= directiveLines(this.config).filter(({ name }) => name !== NEVER_WRITTEN);
      const lines = [...this.fixedLines, userLines(this.config), ...sentinelConfigLines(this.sentinel)];
      replaceFile(this.host, path, rewriteConfig(readWhole(this.host, path), lines, owner));
    } catch (failure) {
      if (!(failure instanceof HostFileError)) throw failure;
      this.host.log(
        'warning',
        `WARNING: Sentinel was not able to save the new configuration on disk!!!: ${failure.message}`,
      );
      mark(this.host, 'sentinelConfigNotSaved');
      return false;
    }
    this.host.log('notice', 'Sentinel new configuration saved on disk');
    mark(this.host, 'sentinelConfigRewritten');
    return true;
  }

  private scheduleCron(): void {
    this.host.setTimer(ms(MS_PER_SECOND), () => {
      this.networking.cron(1);
      if (this.options.machine !== undefined) this.throughput.take({ atMs: this.host.wallMs(), ...this.state.stats });
      this.scheduleCron();
    });
  }
}
