/**
 * Says which options bound the waits of a service's client library.
 *
 * Invariants: neither a name that a client has announced nor a word of the command is printed, since both may contain
 * secrets. `serviceSweepAdvice.test.ts` pastes the indented lines into a service, and keeps the manual equal to them.
 */
import {
  ADVISED,
  type AdvisedOption,
  TIMEOUT_MS,
  nodeRedisTimeout,
  optionCode,
} from '../script/everyFault/advisedOptions.ts';

interface Library {
  /** Its value of CLIENT SETINFO LIB-NAME, apart from case and a wrapper's suffix. */
  readonly name: string;
  /** For a library that may announce no name: the programs and files of a command that suggest it. */
  readonly suggestedBy?: RegExp;
  readonly code: readonly string[];
  /** What the code costs, and what it does not cover. */
  readonly notes: readonly string[];
}

const NO_RETRY = 'A call then fails although its command may have run, so a retry can run a write twice.';
const BLOCKING = 'A command that blocks needs its own client, with a longer timeout.';

const subscriberNote = (wait: string): string =>
  `A subscriber must use ${wait}, and subscribe on a new connection when that expires.`;

const pricesOf = (options: readonly AdvisedOption[]): readonly string[] =>
  options.flatMap(({ name, price }) => (options.some(({ covers }) => covers === name) ? [] : price));

const ioredis = (name: string): Library => {
  const options = [ADVISED.socketTimeout, ADVISED.commandTimeout, ADVISED.maxRetriesPerRequest, ADVISED.retryStrategy];
  return {
    name,
    code: options.map((option) => `${optionCode(option)},`),
    notes: [
      ...pricesOf(options),
      "Do not give these timeouts to a client that blocks, such as that of BullMQ's Worker.",
      'A subscriber needs these options too, and a PING every second.',
    ],
  };
};

const nodeRedis = (): Library => {
  const options = [ADVISED.disableOfflineQueue, ADVISED.pingInterval];
  const ofSocket = [nodeRedisTimeout(TIMEOUT_MS), ADVISED.reconnectStrategy];
  return {
    name: 'node-redis',
    code: [...options.map((option) => `${optionCode(option)},`), `socket: { ${ofSocket.map(optionCode).join(', ')} },`],
    notes: [...pricesOf([...options, ...ofSocket]), 'A subscriber needs these options too.'],
  };
};

const LIBRARIES: readonly Library[] = [
  {
    name: 'redis-py',
    suggestedBy: /^(?:python[\d.]*|gunicorn|uvicorn|flask|celery|.+\.py)$/,
    code: ['client = redis.Redis(host, port, socket_timeout=1, socket_connect_timeout=1, retry=Retry(NoBackoff(), 0))'],
    notes: [
      'Import Retry from redis.retry, and NoBackoff from redis.backoff. Each retry would wait for a whole timeout again.',
      NO_RETRY,
      BLOCKING,
      subscriberNote('get_message(timeout=5)'),
    ],
  },
  {
    name: 'go-redis',
    code: [
      'options.DialTimeout, options.PoolTimeout = time.Second, time.Second',
      'options.ReadTimeout, options.WriteTimeout = time.Second, time.Second',
      'options.DialerRetries, options.MaxRetries = 1, -1',
    ],
    notes: [
      'In these options, -1 disables the retries, and 0 selects the default.',
      NO_RETRY,
      subscriberNote('ReceiveTimeout(ctx, 5*time.Second)'),
    ],
  },
  {
    name: 'Jedis',
    code: [
      'var config = DefaultJedisClientConfig.builder().timeoutMillis(1000).build();',
      'var pool = new ConnectionPoolConfig();',
      'pool.setMaxWait(Duration.ofSeconds(1));',
      'var client = RedisClient.builder().hostAndPort(host, port).clientConfig(config).poolConfig(pool).build();',
    ],
    notes: [
      NO_RETRY,
      'A command that blocks has no timeout, unless you set blockingSocketTimeoutMillis above its longest wait.',
      subscriberNote('blockingSocketTimeoutMillis(5000)'),
    ],
  },
  {
    name: 'Lettuce',
    code: [
      'var resources = ClientResources.builder()',
      '    .reconnectDelay(Delay.constant(Duration.ofSeconds(1)))',
      '    .nettyCustomizer(new NettyCustomizer() {',
      '      @Override public void afterChannelInitialized(Channel channel) {',
      '        channel.pipeline().addFirst(new ReadTimeoutHandler(3));',
      '      }',
      '    }).build();',
      'uri.setTimeout(Duration.ofSeconds(1));',
      'var client = RedisClient.create(resources, uri);',
      'var socket = SocketOptions.builder().connectTimeout(Duration.ofSeconds(1)).build();',
      'client.setOptions(ClientOptions.builder().socketOptions(socket).replayFilter(_ -> true).build());',
      'var connection = client.connect();',
      'resources.eventExecutorGroup().scheduleAtFixedRate(connection.async()::ping, 1, 1, TimeUnit.SECONDS);',
    ],
    notes: [
      'A timeout alone leaves a silent connection open. The handler closes it after 3 s, and replayFilter prevents retries.',
      NO_RETRY,
      'Each connection of this client needs the PING, also that of a subscriber.',
      'A transaction or a command that blocks needs its own client, without the handler and the PING.',
    ],
  },
  {
    name: 'redis-rb',
    suggestedBy: /^(?:ruby[\d.]*|bundle|rails|rackup|puma|unicorn|sidekiq|.+\.r[bu])$/,
    code: ['Redis.new(url: url, timeout: 1, reconnect_attempts: 0)'],
    notes: [NO_RETRY, subscriberNote('subscribe_with_timeout(5, …)')],
  },
  {
    name: 'phpredis',
    suggestedBy: /^(?:php(?:-fpm|-cgi)?[\d.]*|frankenphp|artisan|.+\.php)$/,
    code: [
      '$redis->pconnect($host, $port, 1.0, null, 0, 1.0); // or connect; the timeouts to connect and to read',
      '$redis->setOption(Redis::OPT_MAX_RETRIES, 1);',
    ],
    notes: [NO_RETRY, BLOCKING, subscriberNote('setOption(Redis::OPT_READ_TIMEOUT, 5)')],
  },
  ioredis('ioredis'),
  { ...ioredis('iovalkey'), suggestedBy: /^(?:node|npm|npx|pnpm|yarn|tsx|.+\.[cm]?[jt]s)$/ },
  nodeRedis(),
];

const GENERAL: readonly string[] = [
  'Look for its timeouts for connecting, reading, writing and waiting for a pool, and for the number of its retries.',
  'Each retry waits for a whole timeout again, and can run a write twice.',
  'After a timeout, the client must close the connection. A subscriber needs a timeout too, and must subscribe again.',
];

/** A wrapper adds its own name in parentheses, as in `redis-py(django-redis_v5)`. redis-rb 6 wraps redis-client. */
const isAnnouncedAs = ({ name }: Library, announced: string): boolean =>
  (announced.startsWith('redis-client(redis-rb_v') ? 'redis-rb' : announced.split('(', 1)[0]?.toLowerCase()) ===
  name.toLowerCase();

/** The command may be a shell with a whole line as one argument. */
const suggestedLibrary = (command: readonly string[]): Library | undefined =>
  command
    .flatMap((argument) => argument.split(/[\s;&|'"]+/))
    .map((word) => word.split(/[/\\]/).at(-1) ?? '')
    .flatMap((file) => LIBRARIES.filter(({ suggestedBy }) => suggestedBy?.test(file)))[0];

const linesOf = ({ code, notes }: Library): readonly string[] => [...code.map((line) => `  ${line}`), ...notes];

/** Returns the lines of one paragraph. `libraries` are the names that the clients have announced. */
export const libraryAdvice = (libraries: readonly string[], command: readonly string[]): readonly string[] => {
  const known = LIBRARIES.filter((library) => libraries.some((announced) => isAnnouncedAs(library, announced)));
  const advice = known.flatMap((library) => [`Bound the waits and retries of ${library.name}:`, ...linesOf(library)]);
  if (known.length > 0)
    return libraries.every((announced) => known.some((library) => isAnnouncedAs(library, announced)))
      ? advice
      : [...advice, 'Another client is not recognised.', ...GENERAL];
  const suggested = libraries.length === 0 ? suggestedLibrary(command) : undefined;
  return suggested === undefined
    ? ['The client is not recognised.', ...GENERAL]
    : [
        `If the client is ${suggested.name}, bound its waits and retries:`,
        ...linesOf(suggested),
        'The client has not announced its name, so it may be another one.',
        ...GENERAL,
      ];
};
