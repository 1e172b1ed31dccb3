/**
 * Models how start scripts choose the primary after asking the sentinels. Without a reply, they ask the data nodes, or
 * keep the last role. If the reply names the starting server itself, they wait for a failover, since that server may
 * have lost writes that its replicas have.
 *
 * Source: CloudPirates-io/helm-charts, the sentinel's command in `redis` and `valkey`; valkey-io/valkey-helm,
 * `docs/internals.md`; read for their behaviour.
 */
import { type Host, bytes, ms } from '../../../engine/index.ts';
import { authGreetings, roleGreeting } from '../client/greetings.ts';
import { RedisClient, type ServerName, parseServerName } from '../client/redisClient.ts';
import { Sentinels } from '../client/sentinels.ts';
import type { EntrypointContainer } from '../../model/topology/nodeAddresses.ts';
import { type AskSentinels, type AskedServers, type ProcessSpec, directiveOf } from '../../model/topology/topology.ts';
import { CONFIG_FILE } from './configFile.ts';

const RETRY_MS = 1000;
const ROLE_TIMEOUT_MS = 3000;

export interface StartContext {
  readonly host: Host;
  readonly spec: ProcessSpec;
  readonly container: EntrypointContainer;
  readonly ask: AskSentinels;
  isOwn(server: ServerName): boolean;
}

type Done = (primary: ServerName | null) => void;

/** Chooses the primary for a starting server. `answer` is the primary that the sentinels report, or null. */
export const searchPrimary = (starting: StartContext, answer: ServerName | null, done: Done): void => {
  const { servers, keepsRole, failoverWaitMs = 0 } = starting.ask;
  const orLast: Done = (found) => done(found ?? (keepsRole === true ? lastPrimary(starting) : null));
  if (answer !== null) awaitFailover(starting, answer, failoverWaitMs, done);
  else if (servers === undefined) orLast(null);
  else askServers(starting, servers, 0, orLast);
};

const awaitFailover = (starting: StartContext, primary: ServerName, leftMs: number, done: Done): void => {
  if (leftMs <= 0 || !starting.isOwn(primary)) {
    done(primary);
    return;
  }
  const {
    host,
    ask: { primaryName: name, sentinels, password },
  } = starting;
  const sentinelClient = new Sentinels(host, { name, sentinels, ...(password === null ? {} : { password }) });
  sentinelClient.askReplicas((replicas) => {
    // Stop waiting if the sentinels list no replica to promote. The starting server counts as a replica too: after a
    // promotion, it may be the only one listed.
    const left = replicas === null || replicas.length === 0 ? 0 : leftMs - RETRY_MS;
    host.setTimer(ms(left === 0 ? 0 : RETRY_MS), () =>
      sentinelClient.askPrimary((now) => awaitFailover(starting, now ?? primary, left, done)),
    );
  });
};

const askServers = (starting: StartContext, { places, waitMs }: AskedServers, index: number, done: Done): void => {
  const { host, spec } = starting;
  const place = places[index];
  if (place === undefined) {
    if (waitMs <= 0) done(null);
    else host.setTimer(ms(RETRY_MS), () => askServers(starting, { places, waitMs: waitMs - RETRY_MS }, 0, done));
    return;
  }
  const server = parseServerName(place);
  let isOver = false;
  const client: RedisClient = new RedisClient(
    host,
    ROLE_TIMEOUT_MS,
    {
      opened: () => {
        isOver = true;
        client.close('answered');
        done(server);
      },
      lost: () => {
        if (!isOver) askServers(starting, { places, waitMs }, index + 1, done);
      },
    },
    [...loginOf(spec), roleGreeting('primary')],
  );
  client.open(server);
};

/** Returns the AUTH commands with the credentials that the process itself uses for data nodes. */
const loginOf = (spec: ProcessSpec): ReturnType<typeof authGreetings> => {
  const valueOf = (own: string, ofSentinel: string): string | undefined =>
    directiveOf(spec, own)?.[0] ??
    spec.directives.find(([word, option]) => word === 'sentinel' && option === ofSentinel)?.[3];
  const user = valueOf('masteruser', 'auth-user');
  return authGreetings(valueOf('masterauth', 'auth-pass')).map((greeting) =>
    user === undefined ? greeting : { ...greeting, argv: [bytes('AUTH'), bytes(user), ...greeting.argv.slice(1)] },
  );
};

/** Returns the primary according to the server's existing configuration file, or null if there is no file. */
const lastPrimary = ({ container, spec }: StartContext): ServerName | null => {
  const text = container.read(CONFIG_FILE);
  if (text === null) return null;
  const [, host = container.address, port = spec.port] = /^replicaof "?([^\s"]+)"? (\d+)/m.exec(text) ?? [];
  return parseServerName(`${host}:${port}`);
};
