/** Reads and changes the state of Node.js, in a program or in the test. */
'use strict';
const { builtinModules } = require('node:module');

const MARK = Symbol.for('leftover');
const DEPTH_MAX = 4;
/** Node.js keeps its live objects there. The others belong to the test runner, or are the program's own. */
const SKIPPED =
  /^(?:_http_common\.parsers\.|_http_agent\.globalAgent\.|https?\.globalAgent\.|node:test|domain\._stack|process\.(?:pid|std|env|_events|mainModule)|console\._|module\._|(?:global|globalThis|localStorage|sessionStorage)$)/;

const isObject = (value) => Object(value) === value;
const attempt = (call) => {
  try {
    return call();
  } catch {
    return undefined;
  }
};

/** Returns every module and global, with its members, their prototypes and all from which they inherit, by path. */
const reachable = () => {
  const paths = new Map();
  const add = (path, value) => {
    if (!isObject(value) || paths.has(value) || SKIPPED.test(path)) return false;
    paths.set(value, path);
    add(`${path}.__proto__`, Object.getPrototypeOf(value));
    return true;
  };
  const globals = Object.getOwnPropertyNames(globalThis).filter((name) => !name.startsWith('__'));
  const queue = [
    ...builtinModules.map((name) => [name, () => require(name), 0]),
    ...globals.map((name) => [name, () => globalThis[name], 0]),
    ['crypto.subtle', () => crypto.subtle, 0],
  ];
  for (const [path, read, depth] of queue) {
    const value = SKIPPED.test(path) ? undefined : attempt(read);
    if (add(path, value) && depth < DEPTH_MAX && !path.endsWith('.prototype'))
      for (const key of Object.getOwnPropertyNames(value)) queue.push([`${path}.${key}`, () => value[key], depth + 1]);
  }
  return paths;
};

/** Returns the properties that have a setter or a number, which are settings or constants. */
const settingsOf = (paths) =>
  [...paths].flatMap(([owner, path]) =>
    Object.entries(Object.getOwnPropertyDescriptors(owner))
      .filter(([, { set, value, writable }]) => set !== undefined || (writable && typeof value === 'number'))
      .map(([key]) => ({ owner, key, path: `${path}.${key}` }))
      .filter((one) => !/\.(?:prototype|__proto__|constants)\b|\.length$|^\w+$/.test(one.path) && owner !== globalThis)
      .filter((one) => !SKIPPED.test(one.path)),
  );

const changed = (value) => {
  if (typeof value === 'number') return value + 8;
  if (typeof value === 'boolean') return !value;
  return typeof value === 'string' ? 'leftover' : { leftover: true };
};

const shown = (value) => (isObject(value) ? Object.hasOwn(value, 'leftover') : value);

const dc = () => require('node:diagnostics_channel');
const tracing = () => dc().tracingChannel('leftover');
/** Counts the calls of a program's callbacks in a place that outlives it. */
const count = (name) => () => dc().channel('calls').publish(name);
const setting = (module, name, value, ...args) => ({
  change: () => require(module)[`set${name}`](...args, value),
  read: () => require(module)[`get${name}`](...args),
});
const promiseHook = (name) => ({
  change: () => {
    const call = () => tracing().start.hasSubscribers || count(name)();
    require('node:v8').promiseHooks[name](name === 'createHook' ? { init: call } : call);
  },
});
const call = (path, ...args) => ({
  change: () => {
    const [module, name] = path.split('.');
    return require(module)[name](...args);
  },
});
const refused = (path, ...args) => ({ ...call(path, ...args), isRefused: true });
const entries = () =>
  performance
    .getEntries()
    .map(({ name }) => name)
    .filter((name) => name.startsWith('leftover'));
const agents = () => ['http', 'https'].map((name) => require(name).globalAgent.maxSockets === 3);

/** The calls that change state. A case without `read` leaves a callback, or a state that only Node.js can read. */
const CALLS = {
  'async_hooks.createHook': {
    change: () =>
      require('node:async_hooks')
        .createHook({ init: count('init'), after: count('after') })
        .enable(),
  },
  'cluster.setupPrimary': {
    ...call('cluster.setupPrimary', { exec: 'x' }),
    read: () => require('cluster').settings.exec,
  },
  'cluster.setupMaster': {
    ...call('cluster.setupMaster', { exec: 'y' }),
    read: () => require('cluster').settings.exec,
  },
  'crypto.setEngine': refused('crypto.setEngine', 'none'),
  'crypto.setFips': refused('crypto.setFips', true),
  'diagnostics_channel.subscribe': {
    change: () => dc().subscribe('leftover', count('subscriber')),
    read: () => dc().hasSubscribers('leftover'),
  },
  'a subscriber of a tracing channel': {
    change: () => tracing().subscribe({ end: count('tracer') }),
    read: () => tracing().hasSubscribers,
  },
  'a store of a channel': {
    change: () => dc().channel('stored').bindStore(new (require('async_hooks').AsyncLocalStorage)(), count('store')),
    read: () => dc().hasSubscribers('stored'),
  },
  'dns.setDefaultResultOrder': setting('dns', 'DefaultResultOrder', 'ipv6first'),
  'dns.setServers': setting('dns', 'Servers', ['127.0.0.1:1053']),
  'dns/promises.setDefaultResultOrder': setting('dns/promises', 'DefaultResultOrder', 'ipv4first'),
  'dns/promises.setServers': setting('dns/promises', 'Servers', ['127.0.0.1:2053']),
  'the servers of dns.promises': {
    change: () => require('dns').promises.setServers(['127.0.0.1:3053']),
    read: () => require('dns').promises.getServers(),
  },
  'an entered domain': {
    change: () => require('domain').create().enter(),
    read: () => require('domain')._stack.length,
  },
  'events.setMaxListeners': {
    ...call('events.setMaxListeners', 77),
    read: () => require('events').defaultMaxListeners,
  },
  'the options of the global agents': {
    change: () => ['http', 'https'].forEach((name) => (require(name).globalAgent.maxSockets = 3)),
    read: agents,
  },
  'other global agents': {
    change: () =>
      ['http', 'https'].forEach((name) => (require(name).globalAgent = new (require(name).Agent)({ maxSockets: 3 }))),
    read: agents,
  },
  'http.setGlobalProxyFromEnv': refused('http.setGlobalProxyFromEnv', { HTTP_PROXY: 'http://127.0.0.1:1' }),
  'http.setMaxIdleHTTPParsers': {
    ...call('http.setMaxIdleHTTPParsers', 3),
    read: () => require('_http_common').parsers.max,
  },
  'inspector.open': refused('inspector.open', 0, '127.0.0.1'),
  'inspector/promises.open': refused('inspector/promises.open', 0, '127.0.0.1'),
  'a session of the inspector': {
    change: () => {
      const session = new (require('inspector').Session)();
      session.connect();
      session.post('Runtime.enable');
      session.on('Runtime.executionContextCreated', count('session'));
    },
  },
  'module.register': refused('module.register', 'none'),
  'module.registerHooks': refused('module.registerHooks', {}),
  'module.enableCompileCache': call('module.enableCompileCache'),
  'net.setDefaultAutoSelectFamily': setting('net', 'DefaultAutoSelectFamily', false),
  'net.setDefaultAutoSelectFamilyAttemptTimeout': setting('net', 'DefaultAutoSelectFamilyAttemptTimeout', 77),
  'os.setPriority': setting('os', 'Priority', 1),
  'performance.mark': { change: () => performance.mark('leftover'), read: entries },
  'performance.measure': { change: () => require('perf_hooks').performance.measure('leftover'), read: entries },
  'performance.addEventListener': { change: () => performance.addEventListener('leftover', count('listener')) },
  'an observer of marks': { change: () => new PerformanceObserver(count('observer')).observe({ type: 'mark' }) },
  'a broadcast channel': {
    change: () => new BroadcastChannel('leftover').addEventListener('message', count('broadcast')),
  },
  'a lock': {
    change: () =>
      navigator.locks.request('leftover', { ifAvailable: true }, (lock) => {
        if (lock?.name !== 'leftover') throw new Error('the lock is taken');
        return new Promise(() => {});
      }),
  },
  'repl.start': refused('repl.start'),
  'stream.setDefaultHighWaterMark': setting('stream', 'DefaultHighWaterMark', 77, false),
  'the high-water mark for objects': setting('stream', 'DefaultHighWaterMark', 77, true),
  'node:test': { change: () => require('node:test').test('leftover'), isRefused: true },
  'tls.setDefaultCACertificates': {
    ...call('tls.setDefaultCACertificates', []),
    read: () => require('tls').getCACertificates().length,
  },
  'trace_events.createTracing': refused('trace_events.createTracing', { categories: ['none'] }),
  'util.inspect.defaultOptions': {
    change: () => (require('util').inspect.defaultOptions = { depth: 9 }),
    read: () => require('util').inspect.defaultOptions.depth,
  },
  'util.setTraceSigInt': call('util.setTraceSigInt', true),
  'v8.setFlagsFromString': {
    ...call('v8.setFlagsFromString', '--expose-externalize-string'),
    read: () => require('vm').runInNewContext('typeof externalizeString'),
  },
  'v8.setHeapSnapshotNearHeapLimit': call('v8.setHeapSnapshotNearHeapLimit', 1),
  'v8.setHeapProfileNearHeapLimit': call('v8.setHeapProfileNearHeapLimit', 1, () => {}),
  'v8.startCpuProfile': refused('v8.startCpuProfile'),
  'v8.startHeapProfile': refused('v8.startHeapProfile'),
  'v8.stopCoverage': call('v8.stopCoverage'),
  ...Object.fromEntries(
    ['onInit', 'onSettled', 'onBefore', 'onAfter', 'createHook'].map((name) => [
      `v8.promiseHooks.${name}`,
      promiseHook(name),
    ]),
  ),
  'worker_threads.setEnvironmentData': setting('worker_threads', 'EnvironmentData', 1, 'leftover'),
  'zlib.ZipFile.open': { change: () => require('zlib').ZipFile.openSync('absent.zip'), isRefused: true },
  'zlib.setMaxZipContentSize': setting('zlib', 'MaxZipContentSize', 77),
};

/** The properties of everything reachable, as a further case. */
const PROPERTIES = {
  change: () => {
    const paths = reachable();
    for (const owner of paths.keys())
      attempt(() => Object.defineProperty(owner, MARK, { value: true, configurable: true }));
    for (const { owner, key } of settingsOf(paths)) attempt(() => (owner[key] = changed(owner[key])));
  },
  read: () => {
    const paths = reachable();
    const marked = [...paths].filter(([owner]) => Object.hasOwn(owner, MARK)).map(([, path]) => path);
    const settings = settingsOf(paths).map(({ owner, key, path }) => [path, attempt(() => shown(owner[key]))]);
    return { marked, ...Object.fromEntries(settings) };
  },
};

module.exports = { CALLS, CASES: { ...CALLS, 'every property': PROPERTIES }, reachable };
