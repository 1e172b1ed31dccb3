/**
 * Models the network steps of an image's entrypoint before its server starts: it asks sentinels for the primary, and
 * waits until the primary's port is open. The result is the directives for this start.
 *
 * Invariant: `start` is called at most once. If it is not called, the process has exited with status 1, and its restart
 * policy applies. The first start never fails, since it uses the topology's directives unchanged.
 *
 * Source: bitnami/containers, `libredis.sh` (REDIS_SENTINEL_HOST, wait-for-port); bitnami/charts, `start-node.sh` and
 * `start-sentinel.sh` of the chart `redis`, read for their behaviour.
 */
import { type Bytes, type Connection, type Host, type NetError, type Timer, bytes, ms } from '../../../engine/index.ts';
import { type ServerName, parseServerName } from '../client/redisClient.ts';
import { Sentinels } from '../client/sentinels.ts';
import { type EntrypointContainer, prepareNodes, rememberNodes } from '../../model/topology/nodeAddresses.ts';
import { monitoredServer, withMonitored } from '../../model/topology/sentinelDirectives.ts';
import type { AskSentinels, ProcessSpec } from '../../model/topology/topology.ts';
import { searchPrimary } from './primarySearch.ts';
import { HaScript, INIT_DONE_EVERY_MS, decidedDirectives } from './haInit.ts';

type Directives = ProcessSpec['directives'];

/** Pause between two attempts to reach the primary's port. */
const WAIT_FOR_PORT_EVERY_MS = 1000;
/** How long the primary that the sentinels report may take to accept a connection. */
const ANSWERS_WITHIN_MS = 1000;

const INIT_BACKOFF_MS = 10_000;

const REPLICAOF = 'replicaof';

/**
 * Runs the entrypoint, and calls `start` with the resulting directives. If `isPrepared` is set, `spec.directives` are
 * used unchanged, without any network step. It is set for the first start of the deployment's initial processes, and
 * for a restart in a pod whose init container has already run.
 */
export const runEntrypoint = (
  host: Host,
  spec: ProcessSpec,
  container: EntrypointContainer,
  isPrepared: boolean,
  start: (directives: Directives) => void,
): void => {
  const { entrypoint } = spec;
  const { address } = container;
  if (entrypoint === undefined || isPrepared) {
    if (entrypoint?.nodes !== undefined) rememberNodes(container, entrypoint.nodes);
    start(spec.directives);
    return;
  }
  if (entrypoint.nodes !== undefined) {
    prepareNodes(host, container, entrypoint.nodes, () => start(spec.directives));
    return;
  }
  const proceed = (directives: Directives): void => {
    const primary = configuredPrimary(directives);
    if (primary === null || entrypoint.waitForPrimaryMs === 0) start(directives);
    else {
      waitForPort(host, primary, entrypoint.waitForPrimaryMs, (isOpen) =>
        isOpen ? start(directives) : fail(host, `${primary.host}:${primary.port} does not open`),
      );
    }
  };
  const { ask } = entrypoint;
  if (ask === null) proceed(withPrimary(spec.directives, entrypoint.follows));
  else if (ask.forcesFailover === true) initPod(host, spec, ask, container, start);
  else
    findPrimary(host, spec, ask, container, (answer) => {
      if (answer === 'dead') fail(host, 'the primary that the sentinels name does not answer');
      else if (answer !== null) proceed(directivesForPrimary(spec, address, answer));
      else if (ask.otherwise === 'primary')
        proceed(directivesForPrimary(spec, address, earlierPrimary(container) ?? ownServer(spec, address)));
      else if (ask.otherwise === 'directives') proceed(spec.directives);
      else fail(host, 'no sentinel knows the primary');
    });
};

/**
 * Runs redis-ha's init container once per pod, and again if it fails. The pod's data node runs the init script, and the
 * pod's sentinel then monitors the primary that the script chose.
 */
const initPod = (
  host: Host,
  spec: ProcessSpec,
  ask: AskSentinels,
  container: EntrypointContainer,
  start: (directives: Directives) => void,
): void => {
  const again = (delayMs: number): void =>
    void host.setTimer(ms(delayMs), () => initPod(host, spec, ask, container, start));
  const script = new HaScript(host, spec, ask, container.routedEndpoints);
  if (spec.kind === 'redis')
    script.init((decision) =>
      decision === 'failed' ? again(INIT_BACKOFF_MS) : start(decidedDirectives(spec, decision)),
    );
  else if (container.serverConf === undefined)
    script.findPrimary((primary) =>
      start(primary === null ? spec.directives : directivesForPrimary(spec, container.address, primary)),
    );
  else {
    const conf = container.serverConf();
    const [, primary, port] = /^replicaof (\S+) (\d+)$/m.exec(conf ?? '') ?? [];
    if (conf === null) again(INIT_DONE_EVERY_MS);
    else start(primary === undefined ? spec.directives : withMonitored(spec.directives, primary, Number(port)));
  }
};

/** Returns the directives with `replicaof` set to `primary`. Null removes it, and undefined leaves it unchanged. */
export const withPrimary = (directives: Directives, primary: string | null | undefined): Directives => {
  if (primary === undefined) return directives;
  const server = primary === null ? null : parseServerName(primary);
  return [
    ...directives.filter(([name]) => name !== REPLICAOF),
    ...(server === null ? [] : [[REPLICAOF, server.host, String(server.port)]]),
  ];
};

const fail = (host: Host, reason: string): void => {
  host.log('warning', `The entrypoint gives up: ${reason}`);
  host.exit(1);
};

/**
 * The primary that the sentinels report, `dead` if it is unreachable, or null if no sentinel has reported a primary.
 */
type PrimaryLookup = ServerName | 'dead' | null;

const findPrimary = (
  host: Host,
  spec: ProcessSpec,
  ask: AskSentinels,
  container: EntrypointContainer,
  done: (answer: PrimaryLookup) => void,
): void => {
  const starting = {
    host,
    spec,
    ask,
    container,
    isOwn: (server: ServerName) => isOwn(spec, container.address, server),
  };
  askPrimary(host, ask, container, ask.service?.questions ?? 1, (answer) =>
    answer === 'dead' ? done(answer) : searchPrimary(starting, answer, done),
  );
};

/** Asks the sentinels for the primary `questions` times, each time with retries. The last result is used. */
const askPrimary = (
  host: Host,
  ask: AskSentinels,
  container: EntrypointContainer,
  questions: number,
  done: (answer: PrimaryLookup) => void,
): void => {
  askOnce(host, ask, container, ask.tries, (answer) => {
    if (questions <= 1 || answer === null) done(answer);
    else askPrimary(host, ask, container, questions - 1, done);
  });
};

const askOnce = (
  host: Host,
  ask: AskSentinels,
  container: EntrypointContainer,
  triesLeft: number,
  done: (answer: PrimaryLookup) => void,
): void => {
  const { primaryName: name, password, service } = ask;
  const again = (answer: PrimaryLookup): void => {
    if (triesLeft <= 1) done(answer);
    else host.setTimer(ms(ask.pauseMs), () => askOnce(host, ask, container, triesLeft - 1, done));
  };
  const sentinels = service === undefined ? ask.sentinels : oneOf(host, container.routedEndpoints(ask.sentinels));
  const sentinelClient = new Sentinels(
    host,
    { name, sentinels, ...(password === null ? {} : { password }) },
    service?.timeoutMs,
  );
  sentinelClient.askPrimary((server) => {
    if (server === null) again(null);
    else if (ask.mustAnswer !== true) done(server);
    else waitForPort(host, server, ANSWERS_WITHIN_MS, (isOpen) => (isOpen ? done(server) : again('dead')));
  });
};

/** Picks one address at random, as a Service does. Returns none if no pod is ready: the connection is refused. */
const oneOf = (host: Host, addresses: readonly string[]): readonly string[] => {
  const chosen = addresses.length === 0 ? undefined : addresses[host.entropy(1).charCodeAt(0) % addresses.length];
  return chosen === undefined ? [] : [chosen];
};

/** Returns the process's directives for the case that the primary is at `server`. */
const directivesForPrimary = (spec: ProcessSpec, address: Bytes, server: ServerName): Directives => {
  if (spec.kind === 'sentinel') return withMonitored(spec.directives, server.host, server.port);
  const others = spec.directives.filter(([name]) => name !== REPLICAOF);
  return isOwn(spec, address, server) ? others : [...others, [REPLICAOF, server.host, String(server.port)]];
};

const isOwn = (spec: ProcessSpec, address: Bytes, server: ServerName): boolean =>
  server.port === spec.port && [address, spec.name, ...spec.aliases].includes(server.host);

/**
 * Returns the primary named in the configuration file that the pod's sentinel last wrote, or null if there is none. The
 * Helm charts' start scripts read it there too. The file lives as long as the pod.
 */
const earlierPrimary = (container: EntrypointContainer): ServerName | null => {
  const [, host, port] = /^sentinel monitor \S+ (\S+) (\d+)/m.exec(container.sentinelConf() ?? '') ?? [];
  return host === undefined ? null : parseServerName(`${host}:${port}`);
};

/**
 * Returns this machine's data node, which becomes the primary if no other is found. If `spec` is a sentinel, the host
 * is its `announce-ip`, if it has one.
 */
const ownServer = (spec: ProcessSpec, address: Bytes): ServerName => {
  if (spec.kind === 'redis') return { host: address, port: spec.port };
  const announced = spec.directives.find(([, word]) => word === 'announce-ip')?.[2];
  return { host: bytes(announced ?? address), port: monitoredServer(spec.directives)?.port ?? 0 };
};

const configuredPrimary = (directives: Directives): ServerName | null => {
  const words = directives.findLast(([name]) => name === REPLICAOF);
  return words === undefined ? null : parseServerName(`${words[1]}:${words[2]}`);
};

/** Tries to connect until the port is open or `limitMs` has passed, and reports to `done` whether it opened. */
const waitForPort = (host: Host, server: ServerName, limitMs: number, done: (isOpen: boolean) => void): void => {
  let attempt: { cancel(): void } | null = null;
  let retry: Timer | null = null;
  let isOver = false;
  const over = (): void => {
    isOver = true;
    attempt?.cancel();
    if (retry !== null) host.clearTimer(retry);
    host.clearTimer(deadline);
  };
  const deadline = host.setTimer(ms(limitMs), () => {
    over();
    done(false);
  });
  const connected = (result: Connection | NetError): void => {
    if (isOver) return;
    if (typeof result === 'string') retry = host.setTimer(ms(WAIT_FOR_PORT_EVERY_MS), tryConnect);
    else {
      result.close();
      over();
      done(true);
    }
  };
  const tryConnect = (): void =>
    host.resolve(server.host, ([address]) => {
      if (isOver) return;
      if (address === undefined) retry = host.setTimer(ms(WAIT_FOR_PORT_EVERY_MS), tryConnect);
      else
        attempt = host.connect(address, server.port, { keepAliveMs: ms(0), bind: null }, IGNORING_HANDLERS, connected);
    });
  tryConnect();
};

/** Connection handlers that ignore everything, for a connection that only tests whether a port is open. */
const IGNORING_HANDLERS = Object.freeze({
  onData: (): void => {},
  onWritable: (): void => {},
  onClose: (): void => {},
});
